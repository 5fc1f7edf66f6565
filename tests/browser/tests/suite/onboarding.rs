//! What a new user sees: the tagline, the three-step tutorial, the legend, and screen reader announcements.

use consistory_browser_tests::{Browser, Engine, Key, Page, sites, strings};
use serde_json::json;

/// The page's tagline.
const TAGLINE: &str = "Watch, break and rewind protocols.";

/// Returns the text of the welcome banner, or an empty string if there is none.
fn welcome(browser: &Browser) -> String {
    let script = "return document.querySelector('.welcome')?.innerText ?? ''";
    browser.execute(script, &[]).as_str().unwrap_or_default().to_owned()
}

/// Returns whether each of the three tutorial steps is ticked.
fn ticked(browser: &Browser) -> Vec<bool> {
    let script = "return [...document.querySelectorAll('.welcome-number')].map((one) => one.textContent)";
    strings(&browser.execute(script, &[])).iter().map(|number| number == "✓").collect()
}

pub(crate) fn first_visit_shows_tutorial(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let address = format!("{}?lang=en&autoplay=0&stops=0", site.address());
    let page = Page::open(&browser, &address);
    assert!(welcome(&browser).contains(TAGLINE), "{}", welcome(&browser));
    browser.wait_until("the tutorial", || browser.has("button", "Skip").then_some(()));
    assert_eq!(ticked(&browser), [false; 3]);

    page.play();
    let leader = page.wait_for_leader_except(&[]);
    page.pause();
    browser.wait_until("the first tick", || (ticked(&browser) == [true, false, false]).then_some(()));
    assert!(welcome(&browser).contains(&format!("Select {leader}, then “Crash”.")), "{}", welcome(&browser));
    page.click_on_card(&leader, "Crash");
    browser.wait_until("the second tick", || (ticked(&browser) == [true, true, false]).then_some(()));

    browser.click("button", "Skip");
    browser.wait_until("the tutorial to disappear", || welcome(&browser).is_empty().then_some(()));
    browser.reload();
    let page = Page::attach(&browser);
    assert_eq!(welcome(&browser), "", "skipping is remembered");
    page.command("Help and shortcuts");
    browser.click("button", "Restart tutorial");
    browser.wait_until("the tutorial to reappear", || browser.has("button", "Skip").then_some(()));
    page.assert_no_errors();
}

/// After the crash that the tutorial suggests, the election is seen without another click.
pub(crate) fn tutorial_plays_on_after_a_fault(engine: Engine) {
    let (site, browser) = (sites::strict(), Browser::start(engine));
    let page = Page::open(&browser, &format!("{}?lang=en&stops=0", site.address()));
    let leader = page.wait_for_leader_except(&[]);
    page.pause();
    page.click_on_card(&leader, "Crash");
    assert_ne!(page.wait_for_leader_except(&[&leader]), leader);
    page.assert_no_errors();
}

/// A shared link shows only the tagline, and an embed shows no banner at all.
pub(crate) fn shared_link_shows_no_tutorial(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0", site.address()));
    page.click_on_card("n1", "Crash");
    let link = browser.wait_until("the link", || page.attribute("data-link").filter(|link| link.starts_with("#/s/")));
    let page = Page::open(&browser, &format!("{}?lang=en{link}", site.address()));
    browser.wait_until("the button that hides the tagline", || browser.has("button", "Hide this line").then_some(()));
    assert!(welcome(&browser).contains(TAGLINE), "{}", welcome(&browser));
    assert!(!browser.has("button", "Skip"));
    page.assert_no_errors();
    Page::open(&browser, &format!("{}?lang=en&embed=1", site.address()));
    assert_eq!(welcome(&browser), "");
}

/// The tutorial can be skipped even if the browser denies access to storage.
pub(crate) fn tutorial_works_without_storage(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let refuse = "Object.defineProperty(window, 'localStorage', { get() { throw new Error('refused'); } });";
    browser.cdp("Page.addScriptToEvaluateOnNewDocument", json!({ "source": refuse }));
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0", site.address()));
    browser.click("button", "Skip");
    browser.wait_until("the tutorial to disappear", || welcome(&browser).is_empty().then_some(()));
    page.assert_no_errors();
}

/// The legend lists the symbols that are on the stage first.
pub(crate) fn legend_explains_visible_symbols(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0#/p/raft/leader-election?t=12ms", site.address()));
    page.wait_for_position("the scenario", |position| position.steps > 5);
    browser.focus("button", "Legend");
    browser.press_key(&Key::Enter);
    browser.wait_until("the legend", || browser.has("dialog", "Legend").then_some(()));
    let script = "const all = document.querySelector('.legend-all');
        const rest = [...all.querySelectorAll('h3')][1];
        const isHere = (line) => line.compareDocumentPosition(rest) & Node.DOCUMENT_POSITION_FOLLOWING;
        return [...all.querySelectorAll('li')].map((line) => (isHere(line) ? 'here: ' : 'rest: ') + line.innerText.trim());";
    let lines = strings(&browser.execute(script, &[]));
    for line in [
        "here: RequestVote Requests a vote for the candidate.",
        "here: Dashed border: Candidate",
        "rest: AppendEntries Replicates log entries from the leader to a follower.",
        "rest: A network partition: no messages cross it.",
    ] {
        assert!(lines.iter().any(|known| known == line), "{engine:?}: no “{line}” in {lines:#?}");
    }
    // Symbols from the stage's canvas are painted in the legend too.
    let script = "return [...document.querySelectorAll('.legend-canvas')].filter((canvas) =>
        !canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height).data.some((byte) => byte)).length;";
    assert_eq!(browser.execute(script, &[]), json!(0), "{engine:?}: empty canvases");
    browser.press_key(&Key::Escape);
    let script = "return document.activeElement.textContent";
    browser.wait_until("the focus on the button", || (browser.execute(script, &[]) == json!("Legend")).then_some(()));
    page.assert_no_errors();
}

/// Leader changes and commits are announced to screen readers, at a limited rate.
pub(crate) fn key_events_are_announced(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0&stops=0#/p/raft/start?t=100ms", site.address()));
    let region = "div.sr-only[role=status]";
    let is_there = "return Boolean(document.querySelector(arguments[0]))";
    browser
        .wait_until("the live region", || (browser.execute(is_there, &[json!(region)]) == json!(true)).then_some(()));
    let watch = "window.said = [];
        const region = document.querySelector(arguments[0]);
        const hear = () => window.said.push([region.textContent, performance.now()]);
        new MutationObserver(hear).observe(region, { childList: true, characterData: true, subtree: true });";
    browser.execute(watch, &[json!(region)]);
    page.play();
    let announced = || browser.execute("return window.said.map(([text]) => text)", &[]);
    browser.wait_until("the announcements", || {
        let announced = strings(&announced()).join(" ");
        (announced.contains("n4: Leader, term 1.") && announced.contains("Committed up to entry 1: no-op."))
            .then_some(())
    });
    let gaps = "return window.said.slice(1).map(([, time], place) => time - window.said[place][1])";
    let gaps = browser.execute(gaps, &[]);
    let gaps: Vec<f64> = gaps.as_array().into_iter().flatten().filter_map(serde_json::Value::as_f64).collect();
    assert!(gaps.iter().all(|gap| *gap > 1_500.0), "{engine:?}: announced every {gaps:?} ms");
}
