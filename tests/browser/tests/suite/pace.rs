//! Playback pauses at each story line, fast-forwards through idle periods, and pauses while a dialog is open.

use consistory_browser_tests::{Browser, Engine, Page, sites};

/// Returns the story line shown below the stage.
const TOLD: &str = "return document.querySelector('.telling-text')?.textContent ?? '';";

pub(crate) fn the_story_waits_for_its_reader(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0#/p/raft/start", site.address()));
    let told = || browser.script(TOLD, &[]).as_str().map(str::to_owned).unwrap_or_default();
    let before = page.rest();
    browser.choose("Speed", "1/10×");

    // The button resumes playback, which pauses exactly at the time of the next line.
    browser.click("button", "Go on");
    let first = page.rest_where("the first line", |rest| rest.time_us > before.time_us);
    assert_eq!(first.time_us, 170_175, "the election, as the transcript has it");
    let line = browser.until("the line", || Some(told()).filter(|line| line.contains("asks the other four")));
    // The space bar also resumes playback.
    browser.script("document.activeElement?.blur()", &[]);
    browser.keys(" ");
    let second = page.rest_where("the second line", |rest| rest.time_us > first.time_us);
    assert_eq!(second.time_us, 195_208);
    browser.until("another line", || (told() != line).then_some(()));

    // A dialog pauses the run, which resumes when the dialog closes.
    browser.click("switch", "Stop at each step");
    browser.until("no caption", || told().is_empty().then_some(()));
    page.play();
    browser.click("button", "Help and keys");
    let held = page.rest();
    browser.script_later("setTimeout(arguments[0], 300)", &[]);
    assert_eq!(page.rest(), held);
    browser.click("button", "Close");
    browser.until("the run to go on", || page.plays().then_some(()));
    page.pause();

    // The setting persists across page loads.
    let again = Page::open(&browser, &format!("{}?lang=en&autoplay=0#/p/raft/start", site.address()));
    assert_eq!(told(), "");
    again.assert_well();
}

/// Without fast-forwarding, the first election timeout would take minutes at 1/1000 speed.
pub(crate) fn nobody_waits_for_nothing(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0&stops=0#/p/raft/start?t=0ms", site.address()));
    browser.choose("Speed", "1/1,000×");
    // The indicator is shown for less than a second, so polling could miss it.
    let watch = "const root = document.documentElement;
        const look = () => { if (document.querySelector('.hurries')) root.dataset.hurried = 'true'; };
        new MutationObserver(look).observe(document.body, { subtree: true, childList: true });";
    browser.script(watch, &[]);
    page.play();
    browser.until("the sign that time runs ahead", || page.fact("data-hurried"));
    browser.until("an election", || (!page.nodes("Candidate").is_empty()).then_some(()));
    page.pause();
    // Fast-forwarding has not changed the run.
    browser.click("button", "Next notable event");
    page.rest_where("the leader", |rest| rest.time_us == 195_208);
    browser.click("button", "Next notable event");
    page.rest_where("the commit", |rest| rest.time_us == 221_729);
    page.assert_well();
}

/// An embed that plays automatically continues past story lines without user input.
pub(crate) fn a_run_on_a_wall_goes_on_by_itself(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&embed=1&story=1&autoplay=1#/p/raft/start", site.address()));
    browser.until("the leader", || (!page.nodes("Leader").is_empty()).then_some(()));
    page.pause();
    page.assert_well();
}
