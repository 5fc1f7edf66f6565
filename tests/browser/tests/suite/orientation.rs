//! What a new user sees: the tagline, the three-step tutorial, the legend, and screen reader announcements.

use consistory_browser_tests::{Browser, Engine, Key, Page, sites, texts};
use serde_json::json;

/// The page's tagline.
const LINE: &str = "Simulated servers try to agree. Watch, break, rewind.";

/// Returns the text of the welcome banner, or an empty string if there is none.
fn welcome(browser: &Browser) -> String {
    let script = "return document.querySelector('.welcome')?.innerText ?? ''";
    browser.script(script, &[]).as_str().unwrap_or_default().to_owned()
}

/// Returns whether each of the three tutorial steps is ticked.
fn ticked(browser: &Browser) -> Vec<bool> {
    let script = "return [...document.querySelectorAll('.welcome-number')].map((one) => one.textContent)";
    texts(&browser.script(script, &[])).iter().map(|number| number == "✓").collect()
}

pub(crate) fn a_first_visit_has_a_start(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let address = format!("{}?lang=en&autoplay=0&stops=0", site.address());
    let page = Page::open(&browser, &address);
    assert!(welcome(&browser).contains(LINE), "{}", welcome(&browser));
    browser.until("the start", || browser.has("button", "Skip").then_some(()));
    assert_eq!(ticked(&browser), [false; 3]);

    page.play();
    let leader = page.leader_beside(&[]);
    page.pause();
    browser.until("the first tick", || (ticked(&browser) == [true, false, false]).then_some(()));
    assert!(welcome(&browser).contains(&format!("Press {leader}, then “Crash”.")), "{}", welcome(&browser));
    page.press_on_card(&leader, "Crash");
    browser.until("the second tick", || (ticked(&browser) == [true, true, false]).then_some(()));

    browser.click("button", "Skip");
    browser.until("the start to go", || welcome(&browser).is_empty().then_some(()));
    browser.reload();
    let page = Page::here(&browser);
    assert_eq!(welcome(&browser), "", "it is remembered");
    browser.click("button", "Help and keys");
    browser.click("button", "Show the start again");
    browser.until("the start again", || browser.has("button", "Skip").then_some(()));
    page.assert_well();
}

/// A shared link shows only the tagline, and an embed shows no banner at all.
pub(crate) fn a_link_has_no_start(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0", site.address()));
    page.press_on_card("n1", "Crash");
    let link = browser.until("the link", || page.fact("data-link").filter(|link| link.starts_with("#/s/")));
    let page = Page::open(&browser, &format!("{}?lang=en{link}", site.address()));
    browser.until("what closes the line", || browser.has("button", "Hide this line").then_some(()));
    assert!(welcome(&browser).contains(LINE), "{}", welcome(&browser));
    assert!(!browser.has("button", "Skip"));
    page.assert_well();
    Page::open(&browser, &format!("{}?lang=en&embed=1", site.address()));
    assert_eq!(welcome(&browser), "");
}

/// The tutorial can be skipped even if the browser denies access to storage.
pub(crate) fn works_without_storage(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let refuse = "Object.defineProperty(window, 'localStorage', { get() { throw new Error('refused'); } });";
    browser.chromium("Page.addScriptToEvaluateOnNewDocument", json!({ "source": refuse }));
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0", site.address()));
    browser.click("button", "Skip");
    browser.until("the start to go", || welcome(&browser).is_empty().then_some(()));
    page.assert_well();
}

/// The legend lists the symbols that are on the stage first.
pub(crate) fn the_legend_explains_what_is_there(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0#/p/raft/leader-election?t=12ms", site.address()));
    page.rest_where("the scenario", |rest| rest.steps > 5);
    browser.focus("button", "Legend");
    browser.key(&Key::Enter);
    browser.until("the legend", || browser.has("dialog", "Legend").then_some(()));
    let script = "const all = document.querySelector('.legend-all');
        const rest = [...all.querySelectorAll('h3')][1];
        const isHere = (line) => line.compareDocumentPosition(rest) & Node.DOCUMENT_POSITION_FOLLOWING;
        return [...all.querySelectorAll('li')].map((line) => (isHere(line) ? 'here: ' : 'rest: ') + line.innerText.trim());";
    let lines = texts(&browser.script(script, &[]));
    for line in [
        "here: RequestVote A candidate asks for a vote.",
        "here: Dashed border: Candidate",
        "rest: AppendEntries The leader sends entries of its log.",
        "rest: A partition: nothing gets through.",
    ] {
        assert!(lines.iter().any(|known| known == line), "{engine:?}: no “{line}” in {lines:#?}");
    }
    // Symbols from the stage's canvas are painted in the legend too.
    let script = "return [...document.querySelectorAll('.legend-canvas')].filter((canvas) =>
        !canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height).data.some((byte) => byte)).length;";
    assert_eq!(browser.script(script, &[]), json!(0), "{engine:?}: empty canvases");
    browser.key(&Key::Escape);
    let script = "return document.activeElement.textContent";
    browser.until("the focus on the button", || (browser.script(script, &[]) == json!("Legend")).then_some(()));
    page.assert_well();
}

/// Leader changes and commits are announced to screen readers, at a limited rate.
pub(crate) fn what_matters_is_announced(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0&stops=0#/p/raft/start?t=100ms", site.address()));
    let region = "div.sr-only[role=status]";
    let is_there = "return Boolean(document.querySelector(arguments[0]))";
    browser.until("the live region", || (browser.script(is_there, &[json!(region)]) == json!(true)).then_some(()));
    let watch = "window.said = [];
        const region = document.querySelector(arguments[0]);
        const hear = () => window.said.push([region.textContent, performance.now()]);
        new MutationObserver(hear).observe(region, { childList: true, characterData: true, subtree: true });";
    browser.script(watch, &[json!(region)]);
    page.play();
    let said = || browser.script("return window.said.map(([text]) => text)", &[]);
    browser.until("the news", || {
        let said = texts(&said()).join(" ");
        (said.contains("n4: Leader, term 1.") && said.contains("Committed up to entry 1: no-op.")).then_some(())
    });
    let gaps = "return window.said.slice(1).map(([, time], place) => time - window.said[place][1])";
    let gaps = browser.script(gaps, &[]);
    let gaps: Vec<f64> = gaps.as_array().into_iter().flatten().filter_map(serde_json::Value::as_f64).collect();
    assert!(gaps.iter().all(|gap| *gap > 1_500.0), "{engine:?}: announced every {gaps:?} ms");
}
