//! The popover polyfill, for browsers such as Chrome 111, Safari 16.4 and Firefox 115.

use crate::own_contests::keys_move;
use consistory_browser_tests::{Browser, Engine, Key, Page, sites};
use serde_json::json;

/// Returns the id or label of each open menu.
fn shown(browser: &Browser) -> Vec<String> {
    let script = "const all = [...document.querySelectorAll('[popover]')];
        return all.filter((one) => one.getClientRects().length).map((one) => one.id || one.getAttribute('aria-label'));";
    let found = browser.script(script, &[]);
    found.as_array().into_iter().flatten().filter_map(|one| one.as_str().map(str::to_owned)).collect()
}

fn wait_for(browser: &Browser, menus: &[&str]) {
    browser.until(format!("{menus:?} to be open"), || (shown(browser) == menus).then_some(()));
}

/// Returns whether the open menu is next to its button, inside the window and on top of everything else.
fn is_in_place(browser: &Browser) -> bool {
    let script = "const menu = [...document.querySelectorAll('.menu')].find((one) => one.offsetWidth);
        const [at, button] = [menu, menu.previousElementSibling].map((one) => one.getBoundingClientRect());
        const gap = at.top > button.top ? at.top - button.bottom : button.top - at.bottom;
        const corners = [[at.left + 4, at.top + 4], [at.right - 4, at.bottom - 4]];
        return gap >= 0 && gap < 8 && corners.every(([x, y]) => menu.contains(document.elementFromPoint(x, y)));";
    browser.script(script, &[]) == json!(true)
}

pub(crate) fn menus_open_without_popovers(engine: Engine) {
    let site = sites::older();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0#/p/paxos/one-round", site.address()));
    assert_eq!(shown(&browser), [""; 0], "{engine:?}: nothing lies open");

    browser.click("button", "Choose a protocol");
    wait_for(&browser, &["protocol-menu"]);
    browser.until("the menu beside its button", || is_in_place(&browser).then_some(()));
    // Opening another menu closes the first, and a menu's button toggles it.
    browser.click("button", "Branches: *");
    wait_for(&browser, &["branch-menu"]);
    browser.until("the menu beside its button", || is_in_place(&browser).then_some(()));
    browser.click("button", "Branches: *");
    wait_for(&browser, &[]);
    // A click outside also closes the menu.
    browser.click("button", "Choose a protocol");
    wait_for(&browser, &["protocol-menu"]);
    browser.click("button", "Next notable event");
    wait_for(&browser, &[]);
    browser.click("button", "Choose a protocol");
    browser.click_inside("button", "Raft*", "Choose a protocol");
    wait_for(&browser, &[]);
    browser.until("Raft", || page.fact("data-link").filter(|link| link.starts_with("#/p/raft/")).map(|_| ()));

    // Open one node's menu, then another's without closing the first.
    page.press_on_card("n2", "More for n2");
    wait_for(&browser, &["Node n2"]);
    page.press_on_card("n5", "More for n5");
    wait_for(&browser, &["Node n5"]);
    browser.key(&Key::Escape);
    wait_for(&browser, &[]);
    let focused = browser.script("return document.activeElement.getAttribute('aria-label')", &[]);
    assert_eq!(focused, json!("More for n5"), "{engine:?}");
    page.press_on_card("n5", "More for n5");
    browser.click("button", "Crash and lose the disk");
    page.wait_for("n5", "Crashed");
    page.assert_well();
}

pub(crate) fn keys_move_in_menus(engine: Engine) {
    let site = sites::older();
    keys_move(&Browser::start(engine), &site.address());
}

/// The single-file page includes the polyfill.
pub(crate) fn one_file_has_its_menus(engine: Engine) {
    let file = sites::OneFile::older();
    let browser = Browser::start(engine);
    Page::open(&browser, &format!("{}?lang=en&autoplay=0", file.address()));
    assert_eq!(shown(&browser), [""; 0]);
    browser.click("button", "Choose a protocol");
    wait_for(&browser, &["protocol-menu"]);
}
