//! Custom comparisons, in which the user chooses the protocols, parameters and script; and keyboard navigation in
//! menus.

use consistory_browser_tests::{Browser, Engine, Key, Page, sites};
use serde_json::json;

/// Returns the titles of the compared runs.
fn runs(browser: &Browser) -> Vec<String> {
    let script = "return [...document.querySelectorAll('.versus-run-title')].map((one) => one.textContent);";
    let found = browser.script(script, &[]);
    found.as_array().into_iter().flatten().filter_map(|one| one.as_str().map(str::to_owned)).collect()
}

/// Sets the comparison's script directly, because not every driver can type a line break.
fn write(browser: &Browser, text: &str) {
    let script = "const field = document.getElementById('own-script');
        field.value = arguments[0];
        field.dispatchEvent(new Event('input', { bubbles: true }));";
    browser.script(script, &[json!(text)]);
}

pub(crate) fn protocols_are_chosen(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let start = format!("{}?lang=en&autoplay=0", site.address());
    let page = Page::open(&browser, &start);
    browser.click("button", "Choose a protocol");
    browser.click("button", "Compare protocols…*");
    browser.choose("Protocol 2", "Multi-Paxos");
    browser.click("button", "Add a protocol");
    browser.choose("Protocol 3", "Raft");
    // The third run is the same protocol as the first, with a different parameter.
    let open = "const side = document.querySelectorAll('.own-side')[2]; side.querySelector('details').open = true;";
    browser.script(open, &[]);
    let set = "const field = document.getElementById('own-2-nodes-0');
        field.value = arguments[0];
        field.dispatchEvent(new Event('input', { bubbles: true }));
        field.dispatchEvent(new Event('change', { bubbles: true }));";
    browser.script(set, &[json!("3")]);
    browser.until("the change to be counted", || {
        let script = "return document.querySelectorAll('.own-side summary')[2]?.textContent";
        (browser.script(script, &[]) == json!("Parameters (changed: 1)")).then_some(())
    });

    // A syntax error is reported with its position, and the offending text is selected.
    write(&browser, "set nodes=5\nat 20ms crush n1\nrun 1s");
    browser.click("button", "Compare");
    browser.until("the mistake", || {
        let said = browser.script("return document.getElementById('own-problem').textContent", &[]);
        said.as_str().is_some_and(|said| said.starts_with("Line 2, column 9: ")).then_some(())
    });
    let selected = "const field = document.activeElement;
        return field.value?.slice(field.selectionStart, field.selectionEnd);";
    assert_eq!(browser.script(selected, &[]), json!("crush n1"));

    write(&browser, "set nodes=5\nat 20ms crash n1\nrun 1s");
    browser.click("button", "Compare");
    let expected = ["Raft", "Multi-Paxos", "Raft, nodes=3"];
    browser.until("three runs", || (runs(&browser) == expected).then_some(()));
    let link = browser.until("the address", || {
        let hash = browser.script("return location.hash", &[]);
        hash.as_str().filter(|hash| hash.starts_with("#/v/1")).map(str::to_owned)
    });
    page.assert_well();

    // The link opens the same comparison, and the dialog starts from it.
    let page = Page::open(&browser, &format!("{start}{link}"));
    browser.until("the same runs", || (runs(&browser) == expected).then_some(()));
    browser.click("button", "Compare protocols…");
    assert_eq!(browser.value("combobox", "Protocol 2"), "multi-paxos");
    assert_eq!(
        browser.value("textbox", "What happens, in the scenario language"),
        "set nodes=5\nat 20ms crash n1\nrun 1s\n"
    );
    browser.key(&Key::Escape);
    page.assert_well();
}

/// A menu opens at the current item and supports keyboard navigation.
pub(crate) fn keys_move_in_menus(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    keys_move(&browser, &site.address());
}

/// Checks keyboard navigation in the protocol menu of the page at `address`.
pub(crate) fn keys_move(browser: &Browser, address: &str) {
    let page = Page::open(browser, &format!("{address}?lang=en&autoplay=0#/p/paxos/one-round"));
    let focused = |begins: &str| {
        browser.until(format!("the focus on {begins}"), || {
            let script = "const one = document.activeElement; return one.getAttribute('aria-label') ?? one.textContent";
            browser.script(script, &[]).as_str().is_some_and(|name| name.starts_with(begins)).then_some(())
        });
    };
    let open = || {
        browser.focus("button", "Choose a protocol");
        browser.key(&Key::Enter);
    };
    open();
    focused("Paxos");
    browser.key(&Key::Home);
    focused("Which one do I need?");
    browser.key(&Key::Down);
    focused("Raft");
    browser.keys("t");
    focused("T");
    browser.keys("wo");
    focused("Two-phase commit");
    browser.key(&Key::End);
    focused("Compare protocols…");
    browser.key(&Key::Down);
    focused("Which one do I need?");
    browser.key(&Key::Up);
    focused("Compare protocols…");
    browser.key(&Key::Escape);
    focused("Choose a protocol");
    // Reopening the menu focuses the current item, not the one that was focused last.
    open();
    focused("Paxos");
    browser.key(&Key::Escape);
    focused("Choose a protocol");
    page.assert_well();
}
