//! Start-up: the page explains why it cannot start, and it works on unusual hosts, as a single file, and offline.

use crate::failure::said;
use consistory_browser_tests::{Browser, Engine, Page, sites};
use serde_json::json;

fn wait_for(browser: &Browser, what: &str, sentence: &str) {
    browser.until(what, || said(browser).starts_with(sentence).then_some(()));
}

pub(crate) fn says_why_it_does_not(engine: Engine) {
    let browser = Browser::start(engine);
    // geckodriver lets a `file:` page read other files, which Firefox does not allow by default.
    if engine != Engine::Firefox {
        browser.load(&sites::on_a_disk());
        wait_for(&browser, "a file on a disk", "Consistory was opened as a file");
    }

    // Without its stylesheets and scripts the page shows only its static HTML.
    let alone = sites::alone();
    browser.load(&alone.address());
    let late = "const [late] = document.getElementsByClassName('skeleton-late');
        return late.checkVisibility({ visibilityProperty: true }) && late.textContent;";
    let told = browser.script(late, &[]);
    assert!(told.as_str().is_some_and(|told| told.contains("a slash at the end of the address")), "{engine:?}: {told}");

    // A sandboxed frame whose host does not allow opaque origins to read its files.
    let site = sites::plain();
    let frame =
        format!("<iframe src='{}?embed=1' sandbox='allow-scripts' width=640 height=400></iframe>", site.address());
    let host = sites::Host::new(&format!("<!doctype html><html lang=en><title>Host</title>{frame}"));
    browser.load(&host.address());
    browser.enter_frame();
    wait_for(&browser, "a frame in a sandbox", "This frame is in a sandbox");
}

pub(crate) fn starts_where_wasm_is_unknown(engine: Engine) {
    let site = sites::unaware();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0", site.address()));
    browser.click("button", "Share link");
    browser.until("a dialog, which is loaded later", || browser.has("dialog", "Share this run").then_some(()));
    page.assert_well();
}

pub(crate) fn says_that_the_browser_is_too_old(engine: Engine) {
    let site = sites::plain();
    let browser = Browser::start(engine);
    let script = "delete window.WebAssembly;";
    browser.chromium("Page.addScriptToEvaluateOnNewDocument", json!({ "source": script }));
    browser.load(&site.address());
    wait_for(&browser, "a browser without wasm", "This browser is too old");
}

/// The single-file page contains everything, including the lazily loaded modules.
pub(crate) fn works_as_one_file(engine: Engine) {
    let file = sites::OneFile::written();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0#/p/paxos/one-round", file.address()));
    let is_there = || (page.fact("data-link").as_deref() == Some("#/p/paxos/one-round")).then_some(());
    browser.until("the tools, which write the link", is_there);
    browser.click("button", "Share link");
    browser.until("a dialog", || browser.has("dialog", "Share this run").then_some(()));
    page.assert_well();
}

/// After the first visit the page works without its host, for the protocols that were opened.
pub(crate) fn works_offline(engine: Engine) {
    let site = sites::plain();
    let address = site.address();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{address}?lang=en&autoplay=0#/p/paxos/one-round"));
    let wait_for = |run: &str| browser.until(run, || (page.fact("data-link").as_deref() == Some(run)).then_some(()));
    // The link appears once the tools have loaded.
    wait_for("#/p/paxos/one-round");
    page.go("#/p/raft/start");
    wait_for("#/p/raft/start");
    browser.script_later("const done = arguments[0]; navigator.serviceWorker.ready.then(() => done());", &[]);
    // Files that were loaded before the service worker started are cached too.
    let kept = "const done = arguments[0];
        const look = async () => {
          const names = ['split_paxos.', 'split_paxos_asked.', 'split_raft_asked.'];
          const urls = (await (await caches.open((await caches.keys())[0])).keys()).map((request) => request.url);
          if (names.every((name) => urls.some((url) => url.includes(name)))) done(urls.some((url) => url.includes('epidemics')));
          else setTimeout(look, 50);
        };
        look();";
    assert_eq!(browser.script_later(kept, &[]), json!(false), "nothing is kept that nobody has opened");
    drop(site);
    let page = Page::open(&browser, &format!("{address}?lang=zh&autoplay=0#/p/paxos/one-round"));
    browser.until("the page in Chinese", || (page.fact("lang").as_deref() == Some("zh-Hans")).then_some(()));
    browser.click("button", "分享链接");
    browser.until("a dialog", || browser.has("dialog", "分享此次模拟").then_some(()));
}

/// An open page keeps using the version that it started with, even for files that it has not requested yet.
pub(crate) fn outlives_an_update(engine: Engine) {
    let site = sites::Renewed::first();
    let address = format!("{}?lang=en&autoplay=0", site.address());
    let browser = Browser::start(engine);
    Page::open(&browser, &address);
    browser.script_later("const done = arguments[0]; navigator.serviceWorker.ready.then(() => done());", &[]);
    let page = Page::open(&browser, &address);
    site.renew("split_chinese");
    let update = "const done = arguments[0];
        navigator.serviceWorker.ready.then(async (registration) => {
          await registration.update();
          const look = () => (registration.waiting ? done(true) : requestAnimationFrame(look));
          look();
        });";
    assert_eq!(browser.script_later(update, &[]), json!(true), "the new version waits");
    browser.click("button", "中文 (switch the page to Chinese)");
    browser.until("the page in Chinese", || (page.fact("lang").as_deref() == Some("zh-Hans")).then_some(()));
    page.assert_well();
}
