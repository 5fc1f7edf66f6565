//! The user disables a protocol rule, and the page finds a counterexample that shows why the rule is needed.

use consistory_browser_tests::{Browser, Engine, Key, Page, sites};

/// The label of the rule's switch, which describes what happens without the rule.
const VOTE_TWICE: &str = "A server may vote for several candidates in one term, so two of them can win it.";

/// Returns the last line of the story.
const TOLD: &str = "return [...document.querySelectorAll('.story-text')].at(-1)?.textContent ?? '';";

/// Returns the text of the stage's badge for disabled rules.
const BADGE: &str = "return document.querySelector('.stage-rules')?.textContent ?? '';";

pub(crate) fn a_broken_rule_is_hunted_down(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0#/p/raft/start?t=100ms", site.address()));
    browser.click("tab", "Rules");
    browser.until("the rules", || browser.has("switch", VOTE_TWICE).then_some(()));
    let has_badge = || browser.script(BADGE, &[]) == "Rules switched off: 1";
    assert!(!has_badge());

    // The search can be cancelled.
    browser.click("button", "Find what goes wrong");
    browser.click("button", "Cancel");
    browser.until("the end of the hunt", || browser.has("button", "Find what goes wrong").then_some(()));

    browser.click("switch", VOTE_TWICE);
    browser.until("the badge on the stage", || has_badge().then_some(()));
    browser.click("button", "Find what goes wrong");
    // The counterexample opens just before the violation.
    let told = || browser.script(TOLD, &[]).as_str().map(str::to_owned).unwrap_or_default();
    let before = page.rest_where("the run that was found", |rest| rest.time_us != 100_000);
    assert!(has_badge(), "the run is without the rule");
    let is_before = || !["", "Election Safety is broken"].contains(&told().as_str());
    browser.until("the story of what was done", || is_before().then_some(()));
    browser.script("document.activeElement?.blur()", &[]);
    browser.key(&Key::Right);
    page.rest_where("the event that breaks it", |rest| rest.steps == before.steps + 1);
    browser.until("the story to tell it", || (told() == "Election Safety is broken").then_some(()));
    page.assert_well();
}
