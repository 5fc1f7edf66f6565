//! The compare panel shows two instants or two branches of a run side by side and lists the differences.

use consistory_browser_tests::{Browser, Engine, Key, Page, sites};
use serde_json::{Value, json};

/// An election followed by two writes.
const RUN: &str = "protocol raft
set nodes=3 clients=1 seed=3
at 0ms timeout n1
await leader within 1s
client c1 via n1 write x 1
run 150ms
client c1 via n1 write x 2
run 250ms
";

/// Returns the nodes in the table of differences.
const NODES: &str = "return [...document.querySelectorAll('.compare-node')].map((node) => node.textContent);";

/// Waits until the compare panel contains a text.
fn wait_for_text(browser: &Browser, expected: &str) {
    let script = "return document.querySelector('.comparison')?.textContent ?? '';";
    let has_text = || browser.execute(script, &[]).as_str().is_some_and(|text| text.contains(expected)).then_some(());
    browser.wait_until(expected, has_text);
}

fn wait_for_differences(browser: &Browser, nodes: &Value) {
    browser.wait_until(format!("{nodes} to differ"), || (browser.execute(NODES, &[]) == *nodes).then_some(()));
}

pub(crate) fn instants_and_branches_are_compared(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0", site.address()));
    page.open_scenario(RUN);
    page.show_panel("Compare");
    wait_for_text(&browser, "This run has one branch.");
    assert!(!browser.has("combobox", "Compare"), "there are no branches to choose");

    // A pinned instant survives switching to another panel.
    browser.focus("slider", "Simulation time");
    browser.press_key(&Key::Home);
    browser.click("button", "Pin current time");
    wait_for_text(&browser, "No differences in node state.");
    page.show_panel("Log");
    browser.focus("slider", "Simulation time");
    browser.press_key(&Key::End);
    page.show_panel("Compare");
    wait_for_differences(&browser, &json!(["n1", "n2", "n3"]));
    browser.click("button", "Unpin");
    wait_for_text(&browser, "Nothing is pinned.");

    let end = page.position();
    browser.drag_along("slider", "Simulation time", [0.7, 0.4]);
    page.wait_for_position("the cursor to go back", |position| position.time_us > 0 && position.time_us < end.time_us);
    page.click_on_card("n1", "Crash");
    browser.wait_until("another branch", || (page.branches() == [2, 2]).then_some(()));
    browser.select("Compare", "two branches");
    wait_for_text(&browser, "Branch 2: n1 crashes");
    // The histories of both branches are checked in the background.
    wait_for_text(&browser, "Linearizable");
    wait_for_differences(&browser, &json!(["n1"]));

    // Clicking the event at which a branch diverges switches to that branch.
    browser.call_on(".compare-parting button", "click()");
    browser.wait_until("the first branch", || (page.branches() == [1, 2]).then_some(()));
    assert!(browser.has("combobox", "First branch") && browser.has("combobox", "Second branch"));
    browser.select("Second branch", "1. the original run");
    wait_for_text(&browser, "No differences in the time simulated on both.");
    page.assert_no_errors();
}
