//! Network failures: the page reports them as such, retries lazy loads later, and loses no state.

use crate::failure::said;
use consistory_browser_tests::{Browser, Engine, Page, sites};
use serde_json::json;

/// The start of the notice about a lazily loaded file that could not be fetched.
const MISSING: &str = "A part of Consistory could not be loaded";

/// Makes requests fail from now on if their URL matches one of the patterns.
fn block(browser: &Browser, patterns: &[&str]) {
    browser.chromium("Network.enable", json!({}));
    browser.chromium("Network.setBlockedURLs", json!({ "urls": patterns }));
}

/// The lazily loaded files are temporarily unavailable.
pub(crate) fn lost_after_the_start(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    block(&browser, &["*split_*"]);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0", site.address()));
    browser.click("button", "Share link");
    browser.until("what is missing", || {
        let said = page.complaints();
        said.iter().any(|sentence| sentence.starts_with(MISSING)).then_some(())
    });
    assert!(!browser.has("dialog", "Share this run"), "a dialog that is not there is not open");
    browser.click("button", "Dismiss");
    // The Chinese translation is unavailable too, so the page stays in English.
    browser.click("button", "中文 (switch the page to Chinese)");
    browser.until("what is missing of the language", || (!page.complaints().is_empty()).then_some(()));
    assert!(browser.has("button", "Share link"), "the page still speaks English");
    browser.click("button", "Dismiss");
    // Features that need no further download still work.
    page.press_on_card("n1", "Crash");
    page.wait_for("n1", "Crashed");

    block(&browser, &[]);
    browser.click("button", "Share link");
    browser.until("the dialog", || browser.has("dialog", "Share this run").then_some(()));
}

/// The HTML loads, but the files that it needs do not.
pub(crate) fn lost_at_the_start(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let start = format!("{}?lang=en&autoplay=0", site.address());
    let not_loaded = "Consistory could not be loaded.\nConsistory 未能加载。";
    for file in ["*_bg.wasm", "*consistory-*.js"] {
        block(&browser, &[file]);
        browser.load(&start);
        browser.until(format!("the page without {file} to say so"), || (said(&browser) == not_loaded).then_some(()));
    }

    // The URL is valid, but its protocol cannot be downloaded.
    block(&browser, &["*split_*"]);
    let page = Page::open(&browser, &format!("{start}#/p/paxos/one-round"));
    browser.until("what is missing", || page.complaints().iter().any(|said| said.starts_with(MISSING)).then_some(()));
}

/// A slow download shows a notice, which disappears when the download completes.
pub(crate) fn slow_connection(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0", site.address()));
    browser.until("the tools", || page.fact("data-link"));
    browser.chromium("Network.enable", json!({}));
    let slow = json!({ "offline": false, "latency": 1500, "downloadThroughput": -1, "uploadThroughput": -1 });
    browser.chromium("Network.emulateNetworkConditions", slow);
    browser.click("button", "Choose a protocol");
    browser.click("button", "Epidemics*");
    let told = "return [...document.querySelectorAll('.notice-text')].some((notice) => notice.textContent.startsWith('Loading'));";
    let says = |expected: bool| browser.script(told, &[]) == json!(expected);
    browser.until("a word about it", || says(true).then_some(()));
    browser.until("the run", || page.fact("data-link").filter(|link| link.starts_with("#/p/epidemics")));
    browser.until("the word to go", || says(false).then_some(()));
}
