//! Lazy loading: a protocol is downloaded when the user opens or points at it. Only the tools are downloaded
//! unprompted.

use consistory_browser_tests::{Browser, Engine, Page, sites, texts};

/// Returns the sorted names of the lazily loaded modules that the page has requested.
fn crossed(browser: &Browser) -> Vec<String> {
    let script = "return performance.getEntriesByType('resource')
        .map((entry) => /split_(\\w+)\\.wasm/.exec(entry.name)?.[1])
        .filter((name) => name);";
    let mut names = texts(&browser.script(script, &[]));
    names.sort();
    names
}

fn wait_for(browser: &Browser, border: &str) {
    browser.until(format!("the file of {border}"), || crossed(browser).iter().any(|name| name == border).then_some(()));
}

pub(crate) fn protocols_come_when_they_are_opened(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0", site.address()));
    browser.click("button", "Choose a protocol");
    wait_for(&browser, "tools");
    let epidemics =
        browser.until("the menu", || browser.names("button").into_iter().find(|name| name.starts_with("Epidemics")));
    wait_for(&browser, "raft_asked");
    assert_eq!(crossed(&browser), ["raft_asked", "tools"], "{engine:?}: what everybody gets");
    browser.focus("button", &epidemics);
    wait_for(&browser, "epidemics");
    wait_for(&browser, "epidemics_asked");
    browser.click("button", &epidemics);
    browser.until("the run", || page.fact("data-link").filter(|link| link.starts_with("#/p/epidemics")));
    page.assert_well();
    let known = crossed(&browser);
    assert!(known.iter().all(|name| !name.starts_with("paxos") && name != "history"), "{engine:?}: {known:?}");
}

pub(crate) fn an_embed_needs_one_protocol(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?embed=1&lang=en&autoplay=0#/p/paxos/one-round", site.address()));
    assert!(!page.cards().is_empty());
    wait_for(&browser, "tools");
    let order =
        "const of = (name) => performance.getEntriesByType('resource').find((entry) => entry.name.includes(name));
        return of('split_paxos.').responseEnd < of('split_tools.').startTime;";
    assert_eq!(browser.script(order, &[]), serde_json::json!(true), "{engine:?}: the protocol comes alone");
    wait_for(&browser, "paxos_asked");
    assert!(crossed(&browser).iter().all(|name| !name.starts_with("raft")), "{engine:?}");
}
