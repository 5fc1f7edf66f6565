//! Custom comparisons, in which the user chooses the protocols, parameters and script; and keyboard navigation in
//! menus.

use consistory_browser_tests::{Browser, Engine, Key, Page, sites};
use serde_json::json;

/// Returns the titles of the compared runs.
fn runs(browser: &Browser) -> Vec<String> {
    let script = "return [...document.querySelectorAll('.versus-run-title')].map((one) => one.textContent);";
    let found = browser.execute(script, &[]);
    found.as_array().into_iter().flatten().filter_map(|one| one.as_str().map(str::to_owned)).collect()
}

/// Sets the comparison's script directly, because not every driver can type a line break.
fn set_script(browser: &Browser, text: &str) {
    let script = "const field = document.getElementById('own-script');
        field.value = arguments[0];
        field.dispatchEvent(new Event('input', { bubbles: true }));";
    browser.execute(script, &[json!(text)]);
}

pub(crate) fn user_builds_a_comparison(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let start = format!("{}?lang=en&autoplay=0", site.address());
    let page = Page::open(&browser, &start);
    browser.click("button", "Choose a protocol*");
    browser.click("button", "Compare protocols…*");
    browser.select("Protocol 2", "Multi-Paxos");
    browser.click("button", "Add a protocol");
    browser.select("Protocol 3", "Raft");
    // The third run is the same protocol as the first, with a different parameter.
    let open = "const side = document.querySelectorAll('.own-side')[2]; side.querySelector('details').open = true;";
    browser.execute(open, &[]);
    let set = "const field = document.getElementById('own-2-nodes-0');
        field.value = arguments[0];
        field.dispatchEvent(new Event('input', { bubbles: true }));
        field.dispatchEvent(new Event('change', { bubbles: true }));";
    browser.execute(set, &[json!("3")]);
    browser.wait_until("the change to be counted", || {
        let script = "return document.querySelectorAll('.own-side summary')[2]?.textContent";
        (browser.execute(script, &[]) == json!("Parameters (changed: 1)")).then_some(())
    });

    // A syntax error is reported with its position, and the offending text is selected.
    set_script(&browser, "set nodes=5\nat 20ms crush n1\nrun 1s");
    browser.click("button", "Compare");
    browser.wait_until("the syntax error", || {
        let text = browser.execute("return document.getElementById('own-problem').textContent", &[]);
        text.as_str().is_some_and(|text| text.starts_with("Line 2, column 9: ")).then_some(())
    });
    let selected = "const field = document.activeElement;
        return field.value?.slice(field.selectionStart, field.selectionEnd);";
    assert_eq!(browser.execute(selected, &[]), json!("crush n1"));

    set_script(&browser, "set nodes=5\nat 20ms crash n1\nrun 1s");
    browser.click("button", "Compare");
    let expected = ["Raft", "Multi-Paxos", "Raft, 3 nodes"];
    browser.wait_until("three runs", || (runs(&browser) == expected).then_some(()));
    let link = browser.wait_until("the address", || {
        let hash = browser.execute("return location.hash", &[]);
        hash.as_str().filter(|hash| hash.starts_with("#/v/1")).map(str::to_owned)
    });
    page.assert_no_errors();

    // The link opens the same comparison, and the dialog starts from it.
    let page = Page::open(&browser, &format!("{start}{link}"));
    browser.wait_until("the same runs", || (runs(&browser) == expected).then_some(()));
    browser.click("button", "Compare protocols…");
    assert_eq!(browser.value("combobox", "Protocol 2"), "multi-paxos");
    assert_eq!(browser.value("textbox", "Script in the scenario language"), "set nodes=5\nat 20ms crash n1\nrun 1s\n");
    browser.press_key(&Key::Escape);
    page.assert_no_errors();
}

/// A menu opens at the current item and supports keyboard navigation.
pub(crate) fn menus_support_keyboard_navigation(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    check_menu_keys(&browser, &site.address());
}

/// Checks keyboard navigation in the protocol menu of the page at `address`.
pub(crate) fn check_menu_keys(browser: &Browser, address: &str) {
    let page = Page::open(browser, &format!("{address}?lang=en&autoplay=0#/p/paxos/one-round"));
    let wait_for_focus = |prefix: &str| {
        browser.wait_until(format!("the focus on {prefix}"), || {
            let script = "const one = document.activeElement; return one.getAttribute('aria-label') ?? one.textContent";
            browser.execute(script, &[]).as_str().is_some_and(|name| name.starts_with(prefix)).then_some(())
        });
    };
    let open = || {
        browser.focus("button", "Choose a protocol*");
        browser.press_key(&Key::Enter);
    };
    open();
    wait_for_focus("Paxos");
    browser.press_key(&Key::Home);
    wait_for_focus("Protocol guide");
    browser.press_key(&Key::Down);
    wait_for_focus("Raft");
    browser.send_keys("t");
    wait_for_focus("T");
    browser.send_keys("wo");
    wait_for_focus("Two-phase commit");
    browser.press_key(&Key::End);
    wait_for_focus("Compare protocols…");
    browser.press_key(&Key::Down);
    wait_for_focus("Protocol guide");
    browser.press_key(&Key::Up);
    wait_for_focus("Compare protocols…");
    browser.press_key(&Key::Escape);
    wait_for_focus("Choose a protocol");
    // Reopening the menu focuses the current item, not the one that was focused last.
    open();
    wait_for_focus("Paxos");
    browser.press_key(&Key::Escape);
    wait_for_focus("Choose a protocol");
    page.assert_no_errors();
}
