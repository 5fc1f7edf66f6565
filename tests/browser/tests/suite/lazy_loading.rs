//! Lazy loading: a protocol is downloaded when the user opens or points at it. Only the tools, the texts and the
//! panels are downloaded unprompted.

use crate::text_face::assert_text_is_as_measured;
use consistory_browser_tests::{Browser, Engine, Page, sites, strings};

/// Returns the sorted names of the lazily loaded modules that the page has requested, leaving out shared code.
pub(crate) fn requested_modules(browser: &Browser) -> Vec<String> {
    let script = "return performance.getEntriesByType('resource')
        .map((entry) => /-[0-9a-f]{16}-(\\w+)\\.wasm/.exec(entry.name)?.[1])
        .filter((name) => name && !name.startsWith('shared_'));";
    let mut names = strings(&browser.execute(script, &[]));
    names.sort();
    names
}

fn wait_for(browser: &Browser, module: &str) {
    browser.wait_until(format!("the file of {module}"), || {
        requested_modules(browser).iter().any(|name| name == module).then_some(())
    });
}

pub(crate) fn protocols_load_on_demand(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0", site.address()));
    browser.click("button", "Choose a protocol*");
    wait_for(&browser, "tools");
    let epidemics = browser.wait_until("the menu", || {
        browser.names("button").into_iter().find(|name| name.starts_with("Gossip protocols"))
    });
    let mut unprompted = requested_modules(&browser);
    // Raft is the protocol of the open run.
    unprompted.retain(|name| name != "protocol_raft");
    assert_eq!(unprompted, ["panels", "texts", "tools"], "{engine:?}: modules loaded without user action");
    browser.focus("button", &epidemics);
    wait_for(&browser, "protocol_epidemics");
    browser.click("button", &epidemics);
    browser.wait_until("the run", || page.attribute("data-link").filter(|link| link.starts_with("#/p/epidemics")));
    page.assert_no_errors();
    let requested = requested_modules(&browser);
    assert!(
        requested.iter().all(|name| !name.starts_with("protocol_paxos") && name != "analysis"),
        "{engine:?}: {requested:?}"
    );
}

pub(crate) fn embed_loads_only_its_protocol(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?embed=1&lang=en&autoplay=0#/p/paxos/one-round", site.address()));
    assert!(!page.cards().is_empty());
    assert_text_is_as_measured(&browser);
    wait_for(&browser, "tools");
    let order =
        "const of = (name) => performance.getEntriesByType('resource').find((entry) => entry.name.includes(name));
        return of('-protocol_paxos.').responseEnd < of('-tools.').startTime;";
    assert_eq!(browser.execute(order, &[]), serde_json::json!(true), "{engine:?}: the protocol loads before the tools");
    browser.wait_until("the tools to start", || page.attribute("data-link"));
    assert!(requested_modules(&browser).iter().all(|name| !name.starts_with("protocol_raft")), "{engine:?}");
}
