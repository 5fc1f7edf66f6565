//! Network failures: the page reports them as such, retries lazy loads later, and loses no state.

use crate::fatal_errors::failure_headline;
use crate::weak_consistency::wait_for_text;
use consistory_browser_tests::{Browser, Engine, Key, Page, sites, untranslated};
use serde_json::json;
use std::io::{Read, Write};
use std::net::TcpListener;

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

    browser.click("button", "Share link");
    retry(&browser, || browser.has("button", "Share link"));
    browser.wait_until("the dialog", || browser.has("dialog", "Share this run").then_some(()));
    browser.press_key(&Key::Escape);

    // A page that would replace the view does so only when its code has arrived.
    block(&browser, &["*.wasm"]);
    page.click_on_card("n2", "View as n2");
    retry(&browser, || page.cards().len() == 5);
    browser.wait_for_element(".node-own");
    block(&browser, &["*.wasm"]);
    browser.click("link", "Course");
    retry(&browser, || browser.has("button", "Reveal the cluster"));
    browser.wait_for_element(".course-start");
    block(&browser, &["*-editor.js"]);
    Page::attach(&browser).command("Write code");
    retry(&browser, || browser.has("link", "Course"));
    browser.wait_for_element(".program-run");
}

/// The strings and style sheets of the panels come after the captions, so these must not use them.
pub(crate) fn a_run_is_explained_before_the_panels_arrive(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    block(&browser, &["*-texts.wasm"]);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0#/p/raft/start?t=200ms", site.address()));
    let check = |caption: &str| {
        browser.wait_until(caption, || page.step_text().contains(caption).then_some(()));
        assert_eq!(untranslated(&browser), [""; 0], "{caption}");
    };
    page.click_on_card("n4", "Crash");
    check("n4 (Leader) crashes");
    browser.click("button", "Next");
    check("starts an election");
    browser.click("button", "By hand");
    browser.wait_for_element(".hand-readout");
    assert_eq!(untranslated(&browser), [""; 0], "by hand");
    assert_eq!(page.error_notices(), [""; 0]);
}

/// The print layout is preloaded last, so a user can ask for a print before it has arrived.
pub(crate) fn a_figure_is_printed_before_the_preload_ends(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    block(&browser, &["*-panels.wasm"]);
    Page::open(&browser, &format!("{}?lang=en&autoplay=0#/p/raft/start?t=200ms", site.address()));
    browser.execute("window.print = () => dispatchEvent(new Event('beforeprint'))", &[]);
    browser.click("button", "Share link");
    browser.click("button", "Print an exam figure");
    browser.wait_for_element("#still.sheet-figure svg");
}

/// Waits for a download to fail, checks that the page is still usable, and retries with a working connection.
#[track_caller]
fn retry(browser: &Browser, has_view: impl Fn() -> bool) {
    browser.wait_until("the offer to retry", || browser.has("button", "Retry").then_some(()));
    assert!(has_view(), "the view stays");
    block(browser, &[]);
    browser.click("button", "Retry");
}

/// Replaces the server at `address` by one that sends `response` to every request, and keeps the connection open.
fn replace_server(address: &str, response: &'static str) {
    let host = address.split('/').nth(2).expect("a host and a port");
    let listener = TcpListener::bind(host).expect("the port is free");
    std::thread::spawn(move || {
        let mut connections = Vec::new();
        for mut connection in listener.incoming().flatten() {
            // The browser may have closed the connection already.
            let _ = connection.read(&mut [0; 4096]).and_then(|_| connection.write_all(response.as_bytes()));
            connections.push(connection);
        }
    });
}

/// The host is reachable, but reports an error or never responds.
pub(crate) fn offline_copy_replaces_a_failing_host(engine: Engine) {
    let browser = Browser::start(engine);
    for response in ["HTTP/1.1 503 Unavailable\r\nConnection: close\r\nContent-Length: 0\r\n\r\n", ""] {
        let site = sites::plain();
        let address = site.address();
        Page::open(&browser, &format!("{address}?lang=en&autoplay=0"));
        assert_eq!(browser.execute_async("consistoryKeep().then(arguments[0])", &[]), json!(true));
        drop(site);
        replace_server(&address, response);
        let page = Page::open(&browser, &format!("{address}?lang=en&autoplay=0&again"));
        page.wait_for_role("n1", "Follower");
    }
}

/// The server of a lesson sends a part of it, and then nothing.
pub(crate) fn stalled_download_shows_its_progress_and_fails(engine: Engine) {
    let other_site = sites::plain().address();
    replace_server(
        &other_site,
        "HTTP/1.1 200 OK\r\nAccess-Control-Allow-Origin: *\r\nContent-Length: 99\r\n\r\n# Title",
    );
    let site = sites::plain();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en#/course/editor", site.address()));
    browser.wait_for_element(".course-source");
    // The test runs the long timer itself, instead of waiting for it.
    let keep_timer = "const set = setTimeout;
        window.setTimeout = (expire, delay, ...rest) => (delay === 30000 ? ((window.expire = expire), 0) : set(expire, delay, ...rest))";
    browser.execute(keep_timer, &[]);
    page.set_fragment(&format!("#/course/open?url={other_site}lesson.md"));
    let progress = "return document.querySelector('.download-progress')?.value > 0";
    browser.wait_until("progress", || (browser.execute(progress, &[]) == true).then_some(()));
    browser.execute("expire()", &[]);
    wait_for_text(&browser, ".course-page", "Could not download the file");
    assert!(browser.has("button", "Retry"));
    assert_eq!(browser.execute(progress, &[]), false);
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

    // Once the script runs, it reports failures itself, so a slow download is never called unreachable.
    assert_eq!(browser.execute("return document.querySelector('.skeleton-late')", &[]), json!(null));

    // The URL is valid, but its protocol cannot be downloaded.
    block(&browser, &LAZY_FILES);
    let page = Page::open(&browser, &format!("{start}#/p/paxos/one-round"));
    browser.wait_until("the notice about the failed download", || {
        page.error_notices().iter().any(|notices| notices.starts_with(MISSING)).then_some(())
    });
    retry(&browser, || !page.cards().is_empty());
    browser.wait_until("the run", || page.attribute("data-link").filter(|link| link.starts_with("#/p/paxos")));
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
