//! The unsplit page that stock Trunk builds.

use consistory_browser_tests::{Browser, Engine, Page, sites};

/// Also exercises code that the split page loads lazily, since Trunk links it into the one wasm file.
pub(crate) fn unsplit_page_works(engine: Engine) {
    let site = sites::trunk();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&stops=0#/p/raft", site.address()));
    browser.select("Speed", "1/10×");
    page.wait_for_leader_except(&[]);
    page.pause();

    browser.click("button", "Choose a protocol*");
    browser.click("button", "Multi-Paxos*");
    browser
        .wait_until("Multi-Paxos", || page.attribute("data-link").filter(|link| link.starts_with("#/p/multi-paxos")));
    assert!(!page.cards().is_empty());

    page.show_panel("Space-time");
    browser.wait_until("the space-time diagram", || browser.has("button", "Enlarge").then_some(()));

    page.assert_no_errors();
    assert_eq!(browser.console_problems(), [""; 0]);
    let mut wasm_files = site.log();
    wasm_files.retain(|path| path.rsplit('.').next() == Some("wasm"));
    wasm_files.dedup();
    assert_eq!(wasm_files.len(), 1, "the page is not split: {wasm_files:?}");
}
