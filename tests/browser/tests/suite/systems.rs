//! The protocol guide, and the widgets of MapReduce, load balancing, Chord and data placement.

use crate::converging::says;
use consistory_browser_tests::{Browser, Engine, Key, Page, sites, violations};
use serde_json::json;

fn is_so(browser: &Browser, condition: &str) {
    browser.until(condition, || (browser.script(&format!("return !!({condition})"), &[]) == json!(true)).then_some(()));
}

pub(crate) fn the_guide_advises_and_shows_why(engine: Engine) {
    let (site, browser) = (sites::strict(), Browser::start(engine));
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0&guide=members.many", site.address()));
    says(&browser, ".guide-advice h3", "Take: SWIM");
    browser.focus("checkbox", "A crash is noticed at once");
    browser.keys(" ");
    says(&browser, ".guide-advice h3", "Nothing meets all these needs");
    is_so(&browser, "location.search.endsWith('guide=members.quick.many')");
    assert_eq!(violations(&browser), [""; 0], "{engine:?}");
    browser.on(".guide-advice button", "click()");
    says(&browser, ".versus-title", "A crash is noticed at once");
    says(&browser, ".versus-table", "False alarms");
    is_so(&browser, "!location.search.includes('guide')");
    browser.script("history.back()", &[]);
    says(&browser, ".guide-advice h3", "Nothing meets all these needs");
    page.assert_well();

    let page = Page::open(&browser, &format!("{}?lang=zh&autoplay=0&guide=placement.crash", site.address()));
    says(&browser, ".guide-advice h3", "两个副本");
    page.assert_well();
}

pub(crate) fn orders_queues_and_fingers_are_seen(engine: Engine) {
    let (site, browser) = (sites::strict(), Browser::start(engine));
    let page = Page::open(
        &browser,
        &format!("{}?lang=en&autoplay=0&stops=0#/p/map-reduce/count-words?t=500ms", site.address()),
    );
    says(&browser, ".exhibit-table", "was4");
    browser.choose("Speed", "1×");
    browser.focus("textbox", "A text of your own");
    browser.keys("<b>Tea</b> \"tea\"");
    browser.key(&Key::Enter);
    browser.keys("tea");
    browser.on(".paste button", "click()");
    says(&browser, ".exhibit-table", "tea3b2");
    page.pause();
    assert_eq!(violations(&browser), [""; 0], "{engine:?}");

    page.go("#/p/load-balancing/old-news?t=1s");
    says(&browser, ".figures", "p99");
    is_so(&browser, "document.querySelector('.piles').getBBox().height > 50");
    assert_eq!(violations(&browser), [""; 0], "{engine:?}");

    page.go("#/p/chord/path-of-a-key?t=200ms");
    says(&browser, ".plot", "The owner is n2");
    browser.choose("Speed", "1×");
    browser.click("button", "Look up 100");
    says(&browser, ".figures", "Lookups102");
    page.pause();
    is_so(&browser, "!document.querySelector('.ties')");
    browser.on(".card", "focus()");
    browser.key(&Key::Enter);
    is_so(&browser, "document.querySelector('.ties')");
    page.assert_well();
}

pub(crate) fn a_turned_dial_plays_the_scenario_anew(engine: Engine) {
    let (site, browser) = (sites::strict(), Browser::start(engine));
    let page = Page::open(
        &browser,
        &format!("{}?lang=en&autoplay=0&stops=0#/p/placement/one-more?loss=1%25&t=1s", site.address()),
    );
    browser.click("tab", "Dials");
    browser.choose("Scheme", "jump");
    browser.click("button", "From the start: Scheme");
    is_so(&browser, "/one-more.loss=1%(25)?&scheme=jump/.test(location.hash) && !document.querySelector('.dial-anew')");
    page.assert_well();
}

pub(crate) fn a_run_leaves_the_address_to_one_that_is_loaded(engine: Engine) {
    let (site, browser) = (sites::strict(), Browser::start(engine));
    let page =
        Page::open(&browser, &format!("{}?lang=en&autoplay=0&stops=0#/p/chord/path-of-a-key?t=200ms", site.address()));
    says(&browser, ".plot", "The owner is n2");
    browser.script(
        "const real = fetch, held = new Promise(go => window.release = go);
        localStorage.removeItem('consistory.runs');
        window.fetch = (...what) => held.then(() => real(...what));
        location.hash = '#/p/leases'",
        &[],
    );
    browser.click("button", "Look up 100");
    is_so(&browser, "localStorage.getItem('consistory.runs')");
    browser.script("release()", &[]);
    is_so(
        &browser,
        "location.hash.startsWith('#/p/leases') && document.documentElement.dataset.link.startsWith('#/p/leases')",
    );
    page.assert_well();
}
