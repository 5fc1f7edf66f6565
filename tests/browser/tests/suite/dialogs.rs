//! Input that arrives right after a dialog has closed.
//!
//! A browser fires a dialog's `close` event in a later task, and on a busy page it handles input first. These tests force
//! that order by closing the dialog and sending the next input within one task.

use consistory_browser_tests::{Browser, Engine, Page, sites};

/// Opens the faults dialog, closes it, and runs `next_input` before the browser can fire `close`.
fn close_dialog_then(browser: &Browser, next_input: &str) {
    browser.click("button", "Faults");
    browser.wait_until("the dialog", || browser.has("button", "Apply").then_some(()));
    let script = format!(
        "const done = arguments[arguments.length - 1];
        const dialog = document.querySelector('dialog[open]');
        const closed = new Promise((resolve) => dialog.addEventListener('close', resolve));
        (async () => {{
            dialog.querySelector('.dialog-head button').click();
            // Lets the page render, as it does between two input events, without ending the task.
            for (let turn = 0; turn < 100; turn += 1) await null;
            {next_input}
            await closed;
        }})().then(() => done(null), (error) => done(String(error)));"
    );
    assert_eq!(browser.execute_async(&script, &[]).as_str(), None);
    browser.settle();
}

pub(crate) fn input_right_after_closing_is_not_lost(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0#/p/raft/start?t=400ms", site.address()));

    let speed = browser.value("combobox", "Speed");
    close_dialog_then(
        &browser,
        "document.body.dispatchEvent(new KeyboardEvent('keydown', { key: ']', bubbles: true }));",
    );
    let is_key_handled = browser.value("combobox", "Speed") != speed;

    let open_next =
        "[...document.querySelectorAll('button')].find((one) => one.textContent.trim() === 'Request').click();";
    close_dialog_then(&browser, open_next);
    let is_next_dialog_open = browser.has("tab", "Workload");

    assert_eq!(
        (is_key_handled, is_next_dialog_open),
        (true, true),
        "the shortcut works, and the next dialog stays open"
    );
    page.assert_no_errors();
}
