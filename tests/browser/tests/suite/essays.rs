//! Tests of essays, which are lessons shown as one page. An essay is either part of the course, or a static page whose
//! pre-rendered ("still") body is replaced by an interactive ("live") one.

use crate::weak_consistency::wait_for_text;
use crate::widgets::wait_for_condition;
use consistory_browser_tests::{Browser, Engine, Key, Page, accessibility_violations, sites, strings};
use serde_json::{Value, json};

/// A lesson of three sections: one with a figure, a slider and a task, one of text only, and one with a question.
const LESSON: &str = "# Majorities
## Crashes
```scenario skip
protocol raft
set nodes=3 clients=1 seed=1
timeout n1
run 80ms
crash n2
crash n3
client c1 via n1 write x 1
run 100ms
```
```slider
Servers
nodes=[3 5]
```
```task
Commit the write.
expect outcome c1 ok
```
## Text
FILLER
## Restart
n2 returns.
```scenario
restart n2
run 2ms
```
### Does it lead?
- [ ] Yes
  > It has won no election.
- [x] No `expect not leader n2`
```scenario
run 3ms
```
";

/// Returns the top and the height of each heading, text, figure, question and list of tasks in the essay.
const GEOMETRY: &str = "const parts = '.essay-step > :is(h2, .prose, figure, .essay-question, .essay-tasks)';
    return [...document.querySelector('article').querySelectorAll(parts)]
      .map((part) => part.getBoundingClientRect()).flatMap((box) => [box.top + scrollY, box.height]);";

/// Returns whether any of the given files contains the Markdown of a built-in lesson, recognised by its `{#summary}`
/// marker.
const HAS_OTHER_LESSONS: &str = "const [files, done] = arguments;
    Promise.all(files.map(async (file) => (await (await fetch(file)).text()).includes('{#summary}')))
      .then((found) => done(found.includes(true)));";

/// Replaces the live body with the pre-rendered body, which a reader without scripts sees.
const SHOW_STILL_BODY: &str = "const done = arguments[0];
    fetch(location.href).then((response) => response.text()).then((text) => {
      document.body.replaceWith(new DOMParser().parseFromString(text, 'text/html').body);
      document.adoptedStyleSheets = [];
      done();
    });";

/// Whether the bottom of the figure that shows a question's outcome is in the window.
const IS_OUTCOME_IN_VIEW: &str =
    "document.querySelector('.essay-outcome .essay-stage').getBoundingClientRect().bottom <= innerHeight + 1";
/// The description of n1's card in that figure.
const OUTCOME_OF_N1: &str = "document.querySelector('.essay-outcome .card[aria-label^=n1]').ariaLabel";

/// Waits until the sections show these numbers of cards.
fn wait_for_cards(browser: &Browser, expected: [usize; 3]) {
    let counts =
        "return [...document.querySelectorAll('.essay-step')].map((step) => step.querySelectorAll('.card').length)";
    browser
        .wait_until(format!("{expected:?} cards"), || (browser.execute(counts, &[]) == json!(expected)).then_some(()));
}

/// The reader can change a figure's run with the slider and by crashing a node. The page drops a figure that is
/// scrolled far out of view.
pub(crate) fn figures_are_played_varied_and_dropped(engine: Engine) {
    let text = LESSON.replace("FILLER", &"A paragraph.\n\n".repeat(60));
    let allows_other_origins = true;
    let host = sites::Host::with_files(&[("lesson.md".to_owned(), text.into_bytes())], allows_other_origins);
    let site = sites::plain();
    let browser = Browser::start(engine);
    browser.resize(1280, 900);
    let page =
        Page::open(&browser, &format!("{}?lang=en#/course/read?url={}lesson.md", site.address(), host.address()));
    wait_for_cards(&browser, [3, 0, 0]);
    wait_for_text(&browser, ".essay-tasks li", "Not done yet");
    // Move the slider from three to five servers. With five, the write commits although two servers have crashed.
    browser.focus("slider", "Servers*");
    browser.press_key(&Key::Right);
    wait_for_cards(&browser, [5, 0, 0]);
    wait_for_text(&browser, ".essay-done", "Commit the write.");

    // Scroll to the end, so that the first figure is dropped. Its slider has the focus, but the page must not scroll
    // back.
    browser.call_on(".essay-step:last-child", "scrollIntoView()");
    // The last section has two figures of three nodes: the situation, which ends at 182 ms, and the outcome, at 185 ms.
    wait_for_cards(&browser, [0, 0, 6]);
    wait_for_text(&browser, ".readout", "182.0");
    // The word "n2" in the text is linked to the figure.
    wait_for_text(&browser, ".prose .linked", "n2");
    // Give the wrong answer. The page explains it, and scrolls to the outcome.
    browser.click("button", "Yes");
    wait_for_text(&browser, ".course-feedback", "It has won no election.");
    wait_for_text(&browser, ".essay-outcome .readout", "185.0");
    wait_for_condition(&browser, IS_OUTCOME_IN_VIEW);
    // Crash n1 with its first action button, and then undo that with the Reset button.
    browser.call_on(".essay-outcome [aria-label='Actions for n1'] button", "click()");
    wait_for_condition(&browser, &format!("{OUTCOME_OF_N1}.includes('Crashed')"));
    browser.call_on(".essay-outcome .essay-actions > [aria-disabled=false]", "click()");
    wait_for_condition(&browser, &format!("{OUTCOME_OF_N1}.includes('Leader')"));
    assert_eq!(accessibility_violations(&browser), Vec::<String>::new());

    // Back at the top, the first figure is created again with three servers.
    browser.call_on("h1", "scrollIntoView()");
    wait_for_cards(&browser, [3, 0, 0]);
    // The step-by-step form of the lesson knows the answer that was given in the essay.
    browser.click("link", "Go step by step");
    browser.click("button", "3. Restart (answered wrongly)");
    page.assert_no_errors();
}

pub(crate) fn a_reader_who_scrolls_past_a_question_sees_its_outcome(engine: Engine) {
    let site = sites::plain();
    let browser = Browser::start(engine);
    browser.resize(1280, 900);
    let page = Page::open(&browser, &format!("{}?lang=en#/course/read/raft-elections/two-votes", site.address()));
    let section =
        "[...document.querySelectorAll('.essay-step')].find((step) => step.innerText.includes('How many leaders'))";
    let scroll_to = |selector: &str, block: &str| {
        browser.execute(&format!("{section}.querySelector('{selector}').scrollIntoView({{ block: '{block}' }})"), &[]);
    };
    wait_for_condition(&browser, &format!("{section}?.querySelector('.card')"));
    scroll_to(".essay-question", "center");
    // The outcome's figure is drawn, but it is `inert` while the question is open.
    wait_for_condition(&browser, &format!("{section}.querySelector('.essay-outcome [inert] .card')"));
    let before = browser.execute(&format!("return {section}.querySelector('figure').textContent"), &[]);
    let before = before.as_str().expect("text");
    // While the question is open, the figure shows the vote count, but no words that give the answer away.
    assert!(before.contains("3 of 5") && !before.contains("majority") && !before.contains("intersect"), "{before}");

    scroll_to(".essay-outcome", "start");
    let leaders = format!("{section}.querySelectorAll('.essay-outcome .card[aria-label*=Leader]').length");
    wait_for_condition(&browser, &format!("{leaders} === 2 && !{section}.querySelector('.essay-blurred, [inert]')"));
    page.assert_no_errors();
}

pub(crate) fn static_essay_comes_alive_in_place(engine: Engine) {
    let site = sites::with_essays(Some("kafka-replication"));
    let browser = Browser::start(engine);
    for (language, width) in [("zh", 390), ("en", 1280)] {
        browser.resize(width, 800);
        browser.load(&format!("{}lessons/{language}/kafka-replication.html", site.address()));
        // Wait until the live body has replaced the still body.
        browser.wait_for_element(".essay-live:only-child .linked");
        let live = geometry(&browser);
        // Choose the first option of the first question, and wait for the verdict.
        browser.call_on(".course-option", "click()");
        browser.wait_for_element(".course-verdict");
        let downloaded_urls = strings(
            &browser.execute("return performance.getEntriesByType('resource').map((entry) => entry.name)", &[]),
        );
        // The page downloads one protocol, none of the course's code, and the Chinese texts only if it needs them. Each
        // of these is a separate file, which is recognised by a part of its name.
        let chinese_downloads = usize::from(language == "zh");
        let downloads_named = |part: &str| downloaded_urls.iter().filter(|url| url.contains(part)).count();
        assert_eq!(downloads_named("-protocol_"), 1);
        assert_eq!(downloads_named("-course."), 0);
        assert_eq!(downloads_named("-chinese."), chinese_downloads);
        assert_eq!(browser.execute_async(HAS_OTHER_LESSONS, &[json!(downloaded_urls)]), false);

        browser.execute_async(SHOW_STILL_BODY, &[]);
        let still = geometry(&browser);
        // Both bodies have the same parts, at the same positions to within a pixel. The minimum length guards against a
        // selector that matches too little.
        assert!(live.len() > 40 && live.len() == still.len(), "{live:?} {still:?}");
        assert!(live.iter().zip(&still).all(|(live, still)| (live - still).abs() < 1.0), "{live:?} {still:?}");
        // Read the browser's storage, and clear it for the next language. The saved progress must say that the question
        // "majority" was answered with its first option, which has the index 0.
        let progress = browser.execute("const kept = { ...localStorage }; localStorage.clear(); return kept", &[]);
        assert!(progress["consistory.course.progress"].as_str().unwrap().contains(r#""answers":{"majority":0}"#));
    }
}

fn geometry(browser: &Browser) -> Vec<f64> {
    browser.execute(GEOMETRY, &[]).as_array().unwrap().iter().filter_map(Value::as_f64).collect()
}
