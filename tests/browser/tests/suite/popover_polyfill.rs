//! The popover polyfill, for browsers such as Chrome 111, Safari 16.4 and Firefox 115.

use crate::custom_comparisons::check_menu_keys;
use consistory_browser_tests::{Browser, Engine, Key, Page, sites};
use serde_json::json;

/// Returns the id or label of each open menu.
fn open_menus(browser: &Browser) -> Vec<String> {
    let script = "const all = [...document.querySelectorAll('[popover]')];
        return all.filter((one) => one.getClientRects().length).map((one) => one.id || one.getAttribute('aria-label'));";
    let found = browser.execute(script, &[]);
    found.as_array().into_iter().flatten().filter_map(|one| one.as_str().map(str::to_owned)).collect()
}

fn wait_for_menus(browser: &Browser, menus: &[&str]) {
    browser.wait_until(format!("{menus:?} to be open"), || (open_menus(browser) == menus).then_some(()));
}

/// Returns whether the open menu is next to its button, inside the window and on top of everything else.
fn is_in_place(browser: &Browser) -> bool {
    let script = "const menu = [...document.querySelectorAll('.menu')].find((one) => one.offsetWidth);
        const [at, button] = [menu, menu.previousElementSibling].map((one) => one.getBoundingClientRect());
        const gap = at.top > button.top ? at.top - button.bottom : button.top - at.bottom;
        const corners = [[at.left + 4, at.top + 4], [at.right - 4, at.bottom - 4]];
        return gap >= 0 && gap < 8 && corners.every(([x, y]) => menu.contains(document.elementFromPoint(x, y)));";
    browser.execute(script, &[]) == json!(true)
}

pub(crate) fn menus_open_without_popovers(engine: Engine) {
    let site = sites::without_popovers();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0#/p/paxos/one-round", site.address()));
    assert_eq!(open_menus(&browser), [""; 0], "{engine:?}: no menu is open at first");
    page.show_event_controls();

    browser.click("button", "Choose a protocol*");
    wait_for_menus(&browser, &["protocol-menu"]);
    browser.wait_until("the menu beside its button", || is_in_place(&browser).then_some(()));
    // Opening another menu closes the first, and a menu's button toggles it.
    browser.click("button", "Branches: *");
    wait_for_menus(&browser, &["branch-menu"]);
    browser.wait_until("the menu beside its button", || is_in_place(&browser).then_some(()));
    browser.click("button", "Branches: *");
    wait_for_menus(&browser, &[]);
    // A click outside also closes the menu.
    browser.click("button", "Choose a protocol*");
    wait_for_menus(&browser, &["protocol-menu"]);
    page.step("Next notable event");
    wait_for_menus(&browser, &[]);
    browser.click("button", "Choose a protocol*");
    browser.click_within("button", "Raft*", "Choose a protocol*");
    wait_for_menus(&browser, &[]);
    browser.wait_until("Raft", || page.attribute("data-link").filter(|link| link.starts_with("#/p/raft/")).map(|_| ()));

    // Open one node's menu, then another's without closing the first.
    page.click_on_card("n2", "More actions for n2");
    wait_for_menus(&browser, &["Node n2"]);
    page.click_on_card("n1", "More actions for n1");
    wait_for_menus(&browser, &["Node n1"]);
    browser.press_key(&Key::Escape);
    wait_for_menus(&browser, &[]);
    let focused = browser.execute("return document.activeElement.getAttribute('aria-label')", &[]);
    assert_eq!(focused, json!("More actions for n1"), "{engine:?}");
    page.click_on_card("n1", "More actions for n1");
    browser.click("button", "Crash and lose disk");
    page.wait_for_role("n1", "Crashed");
    page.assert_no_errors();
}

pub(crate) fn menus_support_keyboard_navigation(engine: Engine) {
    let site = sites::without_popovers();
    check_menu_keys(&Browser::start(engine), &site.address());
}

/// The single-file page includes the polyfill.
pub(crate) fn single_file_includes_polyfill(engine: Engine) {
    let file = sites::SingleFile::without_popovers();
    let browser = Browser::start(engine);
    Page::open(&browser, &format!("{}?lang=en&autoplay=0", file.address()));
    assert_eq!(open_menus(&browser), [""; 0]);
    browser.click("button", "Choose a protocol*");
    wait_for_menus(&browser, &["protocol-menu"]);
}
