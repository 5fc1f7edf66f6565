//! The URL tracks the run: reload, back and forward lose nothing, even if storage is unavailable.

use consistory_browser_tests::{Browser, Engine, Page, Position, sites};
use serde_json::json;

/// Returns the fragment of the current URL.
fn hash(browser: &Browser) -> String {
    browser.execute("return location.hash", &[]).as_str().unwrap_or_default().to_owned()
}

/// Waits until the URL's fragment starts with `prefix`, and returns it.
fn wait_for_address(page: &Page, prefix: &str) -> String {
    page.browser().wait_until(format!("the URL fragment to start with {prefix}"), || {
        Some(hash(page.browser())).filter(|hash| hash.starts_with(prefix))
    })
}

/// Creates a branch by crashing a node in the run's past, and waits until the URL reflects it.
fn create_branch(page: &Page) -> Position {
    let browser = page.browser();
    browser.click("button", "Next notable event");
    browser.click("button", "Next notable event");
    let ahead = page.wait_for_position("some events", |position| position.steps > 6);
    browser.click("button", "Previous notable event");
    page.wait_for_position("an earlier event", |position| position.steps < ahead.steps);
    let before = hash(browser);
    page.click_on_card("n1", "Crash");
    browser.wait_until("another branch", || (page.branches() == [2, 2]).then_some(()));
    browser.wait_until("another address", || {
        let hash = hash(browser);
        (hash != before && hash.starts_with("#/s/1") && page.attribute("data-link").is_some()).then_some(())
    });
    // URL updates are throttled, so another one may follow.
    browser.wait_until("the URL to stop changing", || {
        let script = "const [done] = arguments; const one = location.hash;
            setTimeout(() => done(one === location.hash), 1500);";
        (browser.execute_async(script, &[]) == json!(true)).then_some(())
    });
    page.position()
}

pub(crate) fn reload_keeps_all_branches(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0#/p/raft/stale-leader", site.address()));
    let title = "return document.title";
    assert_eq!(browser.execute(title, &[]), json!("Stale leader in a minority partition – Raft – Consistory"));
    let branched = create_branch(&page);
    browser.reload();
    let page = Page::attach(&browser);
    assert_eq!((page.position(), page.branches()), (branched.clone(), [2, 2]));
    // The first branch is intact too, and has the scenario's URL again.
    browser.click("button", "Branches: *");
    browser.click("button", "1. *");
    browser.wait_until("the first branch", || (page.branches() == [1, 2]).then_some(()));
    wait_for_address(&page, "#/p/raft/stale-leader?t=");
    let first = page.position();
    assert_ne!(first, branched);
    browser.reload();
    let page = Page::attach(&browser);
    assert_eq!((page.position(), page.branches()), (first, [1, 2]));
    // The share dialog says which branch its link contains.
    browser.click("button", "Share link");
    browser.wait_until("the note about the branch", || {
        let text = browser.execute("return document.querySelector('.dialog-body .note')?.textContent ?? ''", &[]);
        text.as_str().is_some_and(|text| text.starts_with("The link contains branch 1 of 2")).then_some(())
    });
    page.assert_no_errors();
    // The URL is also updated during playback.
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=1&stops=0#/p/raft/start", site.address()));
    browser.wait_until("the URL to follow playback", || {
        (page.is_playing() && hash(&browser).contains("?t=")).then_some(())
    });
}

pub(crate) fn back_returns_to_previous_run(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0#/p/raft/stale-leader", site.address()));
    let entries = "return history.length";
    let first = create_branch(&page);
    let before = browser.execute(entries, &[]).as_u64().unwrap_or_default();
    browser.click("button", "Choose a scenario");
    browser.click("button", "Split vote*");
    let title = |prefix: &'static str| {
        browser.wait_until(prefix, || {
            let title = browser.execute("return document.title", &[]);
            title.as_str().is_some_and(|title| title.starts_with(prefix)).then_some(())
        });
    };
    title("Split vote");
    browser.click("button", "Next notable event");
    let second =
        page.wait_for_position("another run", |position| position.time_us > 0 && position.digest != first.digest);
    // The cursor is between two simultaneous events, which a gallery URL cannot express.
    wait_for_address(&page, "#/s/1");
    assert_eq!(browser.execute(entries, &[]).as_u64(), Some(before + 1), "one entry for another run, none for a step");
    browser.execute("history.back()", &[]);
    page.wait_for_position("the run before", |position| *position == first);
    assert_eq!(page.branches(), [2, 2]);
    title("Stale leader in a minority partition");
    browser.execute("history.forward()", &[]);
    page.wait_for_position("the run after it", |position| *position == second);
    assert_eq!(page.branches(), [1, 1]);
    page.assert_no_errors();
}

/// Storage and the History API both throw, and the page keeps working.
pub(crate) fn works_without_storage_or_history(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0#/p/raft/stale-leader", site.address()));
    let no_storage = "Storage.prototype.setItem = () => { throw new DOMException('no', 'QuotaExceededError'); };";
    browser.execute(no_storage, &[]);
    let branched = create_branch(&page);
    browser.reload();
    let page = Page::attach(&browser);
    assert_eq!((page.position(), page.branches()), (branched.clone(), [1, 1]), "the link has its branch");

    let no_history = "for (const name of ['pushState', 'replaceState']) {
        History.prototype[name] = () => { throw new DOMException('no', 'SecurityError'); };
    }";
    browser.execute(no_history, &[]);
    let shown = hash(&browser);
    page.click_on_card("n2", "Crash");
    page.wait_for_position("the edit", |position| position.digest != branched.digest);
    browser.click("button", "Choose a scenario");
    browser.click("button", "Split vote*");
    page.wait_for_position("the other run", |position| position.time_us == 100_000);
    assert_eq!(hash(&browser), shown);
    page.assert_no_errors();
}

/// A run that is too long for a URL is saved in local storage, and a notice says so.
pub(crate) fn very_long_run_is_stored_locally(engine: Engine) {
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
    let statements: Vec<String> = (0..900)
        .map(|time| format!("at {}us client c1 write x {}\n", time * 1_000 + number() % 999, number()))
        .collect();
    page.paste(&format!("protocol raft\n{}cursor 5ms\n", statements.concat()));
    browser.click("button", "Open");
    let long = page.wait_for_position("the long run", |position| position.time_us == 5_000);
    browser.wait_until("an explanatory message", || {
        let text =
            browser.execute("return document.querySelector('.notice-info .notice-text')?.textContent ?? ''", &[]);
        text.as_str().is_some_and(|text| text.starts_with("This run is too long for a URL")).then_some(())
    });
    assert_eq!(hash(&browser), "#/p/raft");
    browser.reload();
    assert_eq!(Page::attach(&browser).position(), long);
}
