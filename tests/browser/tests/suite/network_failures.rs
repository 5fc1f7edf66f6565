//! Network failures: the page reports them as such, retries lazy loads later, and loses no state.

use crate::fatal_errors::failure_headline;
use consistory_browser_tests::{Browser, Engine, Page, sites};
use serde_json::json;

/// The start of the notice about a lazily loaded file that could not be fetched.
const MISSING: &str = "Part of Consistory could not be loaded";

/// URL patterns of the lazily loaded files that these tests need.
const LAZY_FILES: [&str; 4] = ["*-tools.wasm", "*-dialogs.wasm", "*-chinese.wasm", "*-protocol_paxos.wasm"];

/// Makes requests fail from now on if their URL matches one of the patterns.
fn block(browser: &Browser, patterns: &[&str]) {
    browser.cdp("Network.enable", json!({}));
    browser.cdp("Network.setBlockedURLs", json!({ "urls": patterns }));
}

/// The lazily loaded files are temporarily unavailable.
pub(crate) fn lazy_loads_are_retried(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    block(&browser, &LAZY_FILES);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0", site.address()));
    browser.click("button", "Share link");
    browser.wait_until("the notice about the failed download", || {
        let notices = page.error_notices();
        notices.iter().any(|sentence| sentence.starts_with(MISSING)).then_some(())
    });
    assert!(!browser.has("dialog", "Share this run"), "the dialog cannot open without its code");
    browser.click("button", "Dismiss");
    // The Chinese translation is unavailable too, so the page stays in English.
    page.command("中文");
    browser.wait_until("the notice about the missing translation", || (!page.error_notices().is_empty()).then_some(()));
    assert!(browser.has("button", "Share link"), "the page stays in English");
    browser.click("button", "Dismiss");
    // Features that need no further download still work.
    page.click_on_card("n1", "Crash");
    page.wait_for_role("n1", "Crashed");

    block(&browser, &[]);
    browser.click("button", "Share link");
    browser.wait_until("the dialog", || browser.has("dialog", "Share this run").then_some(()));
}

/// The HTML loads, but the files that it needs do not.
pub(crate) fn failed_start_is_reported(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let start = format!("{}?lang=en&autoplay=0", site.address());
    let not_loaded = "Consistory could not be loaded.\nConsistory 未能加载。";
    for file in ["*_bg.wasm", "*consistory-*.js"] {
        block(&browser, &[file]);
        browser.load(&start);
        browser.wait_until(format!("the page to report that {file} is missing"), || {
            (failure_headline(&browser) == not_loaded).then_some(())
        });
    }

    // The URL is valid, but its protocol cannot be downloaded.
    block(&browser, &LAZY_FILES);
    let page = Page::open(&browser, &format!("{start}#/p/paxos/one-round"));
    browser.wait_until("the notice about the failed download", || {
        page.error_notices().iter().any(|notices| notices.starts_with(MISSING)).then_some(())
    });
}

/// A slow download shows a notice, which disappears when the download completes.
pub(crate) fn slow_download_shows_a_notice(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0", site.address()));
    browser.wait_until("the tools", || page.attribute("data-link"));
    browser.cdp("Network.enable", json!({}));
    let slow = json!({ "offline": false, "latency": 1500, "downloadThroughput": -1, "uploadThroughput": -1 });
    browser.cdp("Network.emulateNetworkConditions", slow);
    browser.click("button", "Choose a protocol*");
    browser.click("button", "Gossip protocols*");
    let text = "return [...document.querySelectorAll('.notice-text')].some((notice) => notice.textContent.startsWith('Loading'));";
    let is_loading_notice = |expected: bool| browser.execute(text, &[]) == json!(expected);
    browser.wait_until("the loading notice", || is_loading_notice(true).then_some(()));
    browser.wait_until("the run", || page.attribute("data-link").filter(|link| link.starts_with("#/p/epidemics")));
    browser.wait_until("the loading notice to disappear", || is_loading_notice(false).then_some(()));
}
