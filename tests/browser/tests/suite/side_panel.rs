//! The one side panel: the room that it leaves, the state of its tabs, and the status of the properties.

use consistory_browser_tests::{Browser, Engine, Page, sites};
use serde_json::{Value, json};

use crate::weak_consistency::wait_for_text;

fn read(browser: &Browser, expression: &str) -> Value {
    browser.execute(&format!("return {expression}"), &[])
}

/// Returns the share of the window that the diagram's view takes.
fn diagram_share(browser: &Browser) -> f64 {
    browser.settle();
    let script = "const { width, height } = document.querySelector('.stage-viewport').getBoundingClientRect();
        return (width * height) / (innerWidth * innerHeight);";
    browser.execute(script, &[]).as_f64().unwrap_or_default()
}

pub(crate) fn first_screen_is_calm(engine: Engine) {
    let (site, browser) = (sites::strict(), Browser::start(engine));
    browser.resize(1440, 900);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0", site.address()));
    wait_for_text(&browser, ".side-status", "All safety properties hold");
    browser.wait_until("the tutorial", || browser.has("button", "Skip").then_some(()));
    let share = diagram_share(&browser);
    assert!(share >= 0.55, "the diagram has {share} of the window");

    let occurrences = |text: &str| read(&browser, &format!("document.body.innerText.split({text:?}).length - 1"));
    assert_eq!(occurrences("All five servers start as followers"), 1, "the step appears once");
    assert_eq!(occurrences("Election Safety"), 0, "the properties are collapsed");
    let hint = "Send a write from c1";
    assert_eq!(occurrences(hint), 0, "the tutorial is the only hint");
    browser.click("button", "Skip");
    browser.wait_until("the scenario's own hint", || (occurrences(hint) == 1).then_some(()));

    browser.click("button", "Side panel");
    browser.wait_until("the diagram to widen", || (diagram_share(&browser) > 0.8).then_some(()));
    page.assert_no_errors();
}

pub(crate) fn panels_keep_their_state(engine: Engine) {
    let (site, browser) = (sites::strict(), Browser::start(engine));
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0#/p/raft/stale-leader?t=600ms", site.address()));
    page.show_panel("Events");
    browser.click("switch", "All events");
    wait_for_text(&browser, ".feed", "Show earlier events");
    let panel = "document.querySelector('.feed').closest('.tab-panel')";
    read(&browser, &format!("{panel}.scrollTop = 300"));
    let newest = || read(&browser, "document.querySelector('.feed .event').textContent");
    let before = newest();

    page.show_panel("Messages");
    page.show_panel("Events");
    browser.settle();
    assert_eq!(read(&browser, &format!("{panel}.scrollTop")), 300, "{engine:?}");
    assert_eq!(read(&browser, "document.querySelector('.feed [role=switch]').checked"), true);

    // A hidden panel costs nothing while the run moves, and catches up when it is shown.
    page.show_panel("Walkthrough");
    browser.click("button", "Previous notable event");
    page.wait_for_position("an earlier event", |position| position.time_us < 600_000);
    browser.settle();
    assert_eq!(newest(), before);
    page.show_panel("Events");
    browser.wait_until("the feed to catch up", || (newest() != before).then_some(()));
    page.assert_no_errors();
}

/// Turning a tablet hides the column. `WebKit` hangs if that happens to an anchored menu, whether open or closed.
pub(crate) fn panel_can_be_hidden_with_its_menu(engine: Engine) {
    let (site, browser) = (sites::strict(), Browser::start(engine));
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0", site.address()));
    browser.click("button", "More panels");
    browser.resize(900, 900);
    browser.wait_until("the panel to become a drawer", || (!browser.has("tab", "*")).then_some(()));
    browser.click("button", "Side panel");
    page.show_panel("Messages");
    browser.click("button", "Close");
    browser.wait_until("the drawer to close", || (!browser.has("tab", "*")).then_some(()));
    page.assert_no_errors();
}

/// A phone that is turned, and an embed that becomes narrow, have no room for the branch menu's button.
pub(crate) fn branch_button_can_be_hidden_with_its_menu(engine: Engine) {
    let (site, browser) = (sites::strict(), Browser::start(engine));
    let is_shown = |selector: &str| {
        browser.execute("return document.querySelector(arguments[0]).offsetHeight > 0", &[selector.into()]) == true
    };
    for (query, before, after) in [("", (500, 800), (640, 360)), ("&embed=1", (760, 585), (500, 585))] {
        browser.resize(before.0, before.1);
        let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0{query}", site.address()));
        browser.call_on(".branch-button", "click()");
        browser.wait_until("the menu", || is_shown("#branch-menu").then_some(()));
        browser.resize(after.0, after.1);
        browser.wait_until("the button to be hidden", || (!is_shown(".branch-button")).then_some(()));
        browser.resize(before.0, before.1);
        browser.wait_until("the button to return", || is_shown(".branch-button").then_some(()));
        page.assert_no_errors();
    }
}

pub(crate) fn status_line_expands_on_a_violation(engine: Engine) {
    let (site, browser) = (sites::strict(), Browser::start(engine));
    let address = format!("{}?lang=en&autoplay=0#/p/raft/figure-8?mutant=count-old-terms&t=490ms", site.address());
    let page = Page::open(&browser, &address);
    wait_for_text(&browser, ".side-status .check", "Leader Completeness");
    let status = read(&browser, "document.querySelector('.side-status').innerText");
    assert!(
        status.as_str().is_some_and(|text| text.contains("Failed: ") && !text.contains("Election Safety")),
        "{status}"
    );
    browser.click("button", "✗Failed: *");
    wait_for_text(&browser, ".checks", "Election Safety");
    browser.click("button", "Back to the walkthrough");
    wait_for_text(&browser, ".side-status", "All safety properties hold");
    page.assert_no_errors();
}

/// In a very low window the diagram scrolls, and the sentence is at its end, also if the view shrinks after the violation.
pub(crate) fn violation_is_scrolled_into_sight(engine: Engine) {
    let (site, browser) = (sites::strict(), Browser::start(engine));
    let address = format!("{}?lang=en&autoplay=0#/p/raft/figure-8?mutant=count-old-terms&t=490ms", site.address());
    let script = "const line = [...document.querySelectorAll('.drawing text')].find((one) => one.textContent.includes('violated'));
        const view = document.querySelector('.stage-scrolls');
        return Boolean(line && view) && line.getBoundingClientRect().bottom <= view.getBoundingClientRect().bottom;";
    let is_in_sight = || (browser.execute(script, &[]) == true).then_some(());

    browser.resize(390, 844);
    Page::open(&browser, &address);
    wait_for_text(&browser, ".drawing", "violated");
    browser.resize(390, 540);
    browser.wait_until("the sentence after a resize", is_in_sight);

    browser.resize(360, 540);
    Page::open(&browser, &address);
    browser.wait_until("the sentence", is_in_sight);
}

/// A share link opens the panel that was active, including the log, whose number is 0.
pub(crate) fn links_open_their_panel(engine: Engine) {
    let (site, browser) = (sites::strict(), Browser::start(engine));
    let active = || read(&browser, "document.querySelector('.side [aria-selected=true]')?.textContent ?? null");
    for panel in ["Log", "Events", "Details", "Properties", "History"] {
        let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0#/p/raft/start?t=200ms", site.address()));
        browser.wait_until("the walkthrough panel", || (active() == "Walkthrough").then_some(()));
        page.show_panel(panel);
        page.click_on_card("n1", "Crash");
        let link = browser.wait_until("a link", || page.attribute("data-link").filter(|link| link.starts_with("#/s/")));
        Page::open(&browser, &format!("{}?lang=en&theme=light{link}", site.address()));
        browser.wait_until(panel, || (active() == json!(panel)).then_some(()));
    }
}
