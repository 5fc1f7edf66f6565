//! The large-cluster view with ten thousand nodes: legend, search, keyboard navigation and zoom.

use consistory_browser_tests::{Browser, Engine, Key, Page, sites, violations};

/// The label of the search field.
const FIND: &str = "Find a node";

/// Returns the legend's total number of nodes and the number that have not heard the rumour.
fn counts(browser: &Browser) -> Option<(u64, u64)> {
    let script = "return [...document.querySelectorAll('.crowd-row dd')].map((count) => count.textContent)";
    let counts = browser.script(script, &[]);
    let number = |text: &serde_json::Value| text.as_str()?.replace(',', "").parse::<u64>().ok();
    let counts: Vec<u64> = counts.as_array()?.iter().filter_map(number).collect();
    Some((counts.iter().sum(), *counts.first()?))
}

pub(crate) fn is_counted_and_walked_through(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page =
        Page::open(&browser, &format!("{}?lang=en&autoplay=0&stops=0#/p/epidemics/crowd?t=1250ms", site.address()));
    let (all, before) = browser.until("the crowd", || counts(&browser).filter(|(all, _)| *all > 0));
    assert_eq!(all, 10_000);
    assert!((5_000..9_000).contains(&before), "{before} have not heard after eleven rounds");

    browser.choose("Colours", "When it heard");
    let script = "return document.querySelector('.crowd-legend').textContent";
    browser.until("the rounds", || browser.script(script, &[]).as_str()?.contains("Rounds 5").then_some(()));
    assert_eq!(counts(&browser), Some((all, before)), "{engine:?}: the same nodes, seen otherwise");
    browser.choose("Colours", "How it is now");

    browser.fill(FIND, "n467");
    browser.key(&Key::Enter);
    let selected = |name: &str| {
        browser.until(name, || {
            let said = browser.script("return document.querySelector('.crowd-square')?.ariaValueText", &[]);
            said.as_str()?.starts_with(name).then_some(())
        });
    };
    selected("n467: ");
    browser.on(".crowd-square", "focus()");
    browser.key(&Key::Right);
    selected("n468: ");
    browser.key(&Key::Down);
    selected("n568: ");
    browser.until("the details to say what can be done to it", || browser.has("button", "Crash").then_some(()));
    browser.click("button", "Crash");
    selected("n568: Crashed");

    page.play();
    browser.until("more to have heard", || counts(&browser).filter(|(_, left)| left + 500 < before));
    page.pause();
    let wrong = violations(&browser);
    assert!(wrong.is_empty(), "{engine:?}\n{}", wrong.join("\n"));
    page.assert_well();
}

pub(crate) fn has_flows_from_afar_and_cards_from_near(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page =
        Page::open(&browser, &format!("{}?lang=en&autoplay=0&stops=0#/p/epidemics/crowd?t=1205ms", site.address()));
    let shown = |selector: &str| {
        let script =
            "return [...document.querySelectorAll(arguments[0])].filter((one) => one.getClientRects().length).length";
        browser.script(script, &[selector.into()]).as_u64().unwrap_or(0)
    };
    browser.until("the crowd", || counts(&browser).filter(|(all, _)| *all > 0));
    assert_eq!(shown(".crowd-flow, .crowd-overview, .crowd-cards .card"), 0);
    browser.click("button", "Flows");
    browser.until("a flow from each ninth to each other", || (shown(".crowd-flow") == 72).then_some(()));
    browser.click("button", "Flows");

    browser.fill(FIND, "n467");
    browser.key(&Key::Enter);
    browser.until("its card", || {
        browser.on(".crowd-square", "dispatchEvent(new KeyboardEvent('keydown', { key: '+', bubbles: true }))");
        let card = browser.script("return document.querySelector('.crowd-cards .card-selected')?.textContent", &[]);
        card.as_str()?.contains("n467").then_some(())
    });
    assert_eq!(shown(".crowd-overview"), 1);
    assert!(shown(".crowd-cards .card") < 100, "{engine:?}: only those in view");

    browser.click("tab", "Copies");
    browser.until("the board", || (shown(".board tbody tr") == 12).then_some(()));
    page.assert_well();
}
