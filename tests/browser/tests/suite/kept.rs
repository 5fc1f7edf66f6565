//! The URL tracks the run: reload, back and forward lose nothing, even if storage is unavailable.

use consistory_browser_tests::{Browser, Engine, Page, Rest, sites};
use serde_json::json;

/// Returns the fragment of the current URL.
fn hash(browser: &Browser) -> String {
    browser.script("return location.hash", &[]).as_str().unwrap_or_default().to_owned()
}

/// Waits until the URL's fragment starts with `prefix`, and returns it.
fn wait_for_address(page: &Page, begins: &str) -> String {
    page.browser().until(format!("the address to begin with {begins}"), || {
        Some(hash(page.browser())).filter(|hash| hash.starts_with(begins))
    })
}

/// Creates a branch by crashing a node in the run's past, and waits until the URL reflects it.
fn branch(page: &Page) -> Rest {
    let browser = page.browser();
    browser.click("button", "Next notable event");
    browser.click("button", "Next notable event");
    let later = page.rest_where("some events", |rest| rest.steps > 6);
    browser.click("button", "Previous notable event");
    page.rest_where("an earlier event", |rest| rest.steps < later.steps);
    let before = hash(browser);
    page.press_on_card("n1", "Crash");
    browser.until("another branch", || (page.branches() == [2, 2]).then_some(()));
    browser.until("another address", || {
        let hash = hash(browser);
        (hash != before && hash.starts_with("#/s/1") && page.fact("data-link").is_some()).then_some(())
    });
    // URL updates are throttled, so another one may follow.
    browser.until("the address to come to rest", || {
        let script = "const [done] = arguments; const one = location.hash;
            setTimeout(() => done(one === location.hash), 1500);";
        (browser.script_later(script, &[]) == json!(true)).then_some(())
    });
    page.rest()
}

pub(crate) fn a_reload_keeps_all_branches(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0#/p/raft/stale-leader", site.address()));
    let title = "return document.title";
    assert_eq!(browser.script(title, &[]), json!("A leader that does not know – Raft – Consistory"));
    let there = branch(&page);
    browser.reload();
    let page = Page::here(&browser);
    assert_eq!((page.rest(), page.branches()), (there.clone(), [2, 2]));
    // The first branch is intact too, and has the scenario's URL again.
    browser.click("button", "Branches: *");
    browser.click("button", "1. *");
    browser.until("the first branch", || (page.branches() == [1, 2]).then_some(()));
    wait_for_address(&page, "#/p/raft/stale-leader?t=");
    let first = page.rest();
    assert_ne!(first, there);
    browser.reload();
    let page = Page::here(&browser);
    assert_eq!((page.rest(), page.branches()), (first, [1, 2]));
    // The share dialog says which branch its link contains.
    browser.click("button", "Share link");
    browser.until("a sentence about the branch", || {
        let said = browser.script("return document.querySelector('.dialog-body .note')?.textContent ?? ''", &[]);
        said.as_str().is_some_and(|said| said.starts_with("The link carries branch 1 of 2")).then_some(())
    });
    page.assert_well();
    // The URL is also updated during playback.
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=1&stops=0#/p/raft/start", site.address()));
    browser.until("the address to follow", || (page.plays() && hash(&browser).contains("?t=")).then_some(()));
}

pub(crate) fn back_leads_to_the_run_before(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0#/p/raft/stale-leader", site.address()));
    let entries = "return history.length";
    let first = branch(&page);
    let before = browser.script(entries, &[]).as_u64().unwrap_or_default();
    browser.click("button", "Choose a scenario");
    browser.click("button", "A split vote*");
    let title = |begins: &'static str| {
        browser.until(begins, || {
            let title = browser.script("return document.title", &[]);
            title.as_str().is_some_and(|title| title.starts_with(begins)).then_some(())
        });
    };
    title("A split vote");
    browser.click("button", "Next notable event");
    let second = page.rest_where("another run", |rest| rest.time_us > 0 && rest.digest != first.digest);
    // The cursor is between two simultaneous events, which a gallery URL cannot express.
    wait_for_address(&page, "#/s/1");
    assert_eq!(browser.script(entries, &[]).as_u64(), Some(before + 1), "one entry for another run, none for a step");
    browser.script("history.back()", &[]);
    page.rest_where("the run before", |rest| *rest == first);
    assert_eq!(page.branches(), [2, 2]);
    title("A leader that does not know");
    browser.script("history.forward()", &[]);
    page.rest_where("the run after it", |rest| *rest == second);
    assert_eq!(page.branches(), [1, 1]);
    page.assert_well();
}

/// Storage and the History API both throw, and the page keeps working.
pub(crate) fn works_where_nothing_is_kept(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0#/p/raft/stale-leader", site.address()));
    let no_storage = "Storage.prototype.setItem = () => { throw new DOMException('no', 'QuotaExceededError'); };";
    browser.script(no_storage, &[]);
    let there = branch(&page);
    browser.reload();
    let page = Page::here(&browser);
    assert_eq!((page.rest(), page.branches()), (there.clone(), [1, 1]), "the link has its branch");

    let no_history = "for (const name of ['pushState', 'replaceState']) {
        History.prototype[name] = () => { throw new DOMException('no', 'SecurityError'); };
    }";
    browser.script(no_history, &[]);
    let shown = hash(&browser);
    page.press_on_card("n2", "Crash");
    page.rest_where("the edit", |rest| rest.digest != there.digest);
    browser.click("button", "Choose a scenario");
    browser.click("button", "A split vote*");
    page.rest_where("the other run", |rest| rest.time_us == 100_000);
    assert_eq!(hash(&browser), shown);
    page.assert_well();
}

/// A run that is too long for a URL is saved in local storage, and a notice says so.
pub(crate) fn a_very_long_run_is_kept_here(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0", site.address()));
    browser.click("button", "Share link");
    // Random requests, so that the link cannot be compressed.
    let mut seed = 7_u64;
    let mut number = || {
        seed = seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        seed >> 34
    };
    let acts: Vec<String> = (0..900)
        .map(|time| format!("at {}us client c1 write x {}\n", time * 1_000 + number() % 999, number()))
        .collect();
    page.paste(&format!("protocol raft\n{}cursor 5ms\n", acts.concat()));
    browser.click("button", "Open");
    let long = page.rest_where("the long run", |rest| rest.time_us == 5_000);
    browser.until("a sentence", || {
        let said = browser.script("return document.querySelector('.notice-info .notice-text')?.textContent ?? ''", &[]);
        said.as_str().is_some_and(|said| said.starts_with("This run is too long for an address")).then_some(())
    });
    assert_eq!(hash(&browser), "#/p/raft");
    browser.reload();
    assert_eq!(Page::here(&browser).rest(), long);
}
