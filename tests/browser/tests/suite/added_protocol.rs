//! The page of `examples/mutex`, a protocol that is not built in.

use crate::counterexamples::go_to_violation;
use consistory_browser_tests::{Browser, Engine, Page, sites};

/// The page draws the added protocol, and finds a counterexample for one of its rules. That search runs in a web
/// worker, so this also checks that the worker knows the protocol.
pub(crate) fn page_draws_it_and_finds_its_counterexample(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0", site.address()));
    page.wait_for_role("n1", "Idle");
    // The page has started. Now open a scenario at a time when n1 holds the lock.
    page.set_fragment("#/p/mutex/tie?t=40ms");
    page.wait_for_role("n1", "Has lock");
    assert_eq!(browser.execute("return document.body.textContent.includes('Waits for')", &[]), true);

    page.show_panel("Rules");
    let rule = "Of two equal sequence numbers, the lower node id goes first.";
    browser.wait_until("the rule", || browser.has("switch", rule).then_some(()));
    browser.click_within("button", "Counterexample", rule);
    go_to_violation(&browser, "Mutual exclusion");
    page.assert_no_errors();
}
