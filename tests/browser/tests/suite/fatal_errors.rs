//! After an uncaught error the page shows an error box with a link to the run.

use consistory_browser_tests::{Browser, Engine, Page, sites};
use serde_json::json;

/// Returns the visible headlines of the fatal error box, or an empty string if the box is hidden.
pub(crate) fn failure_headline(browser: &Browser) -> String {
    let script = "const box = document.getElementById('failure');
        const shown = [...box.querySelectorAll('strong')].filter((one) => one.checkVisibility());
        return box.hidden ? '' : shown.map((one) => one.textContent).join('\\n');";
    browser.execute(script, &[]).as_str().unwrap_or_default().to_owned()
}

/// The wasm traps without a panic message and cannot be called afterwards.
pub(crate) fn trap_preserves_the_run(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0", site.address()));
    page.click_on_card("n1", "Crash");
    page.wait_for_role("n1", "Crashed");
    let link = browser
        .wait_until("the edited run's link", || page.attribute("data-link").filter(|link| link.starts_with("#/s/1")));

    // Errors from other scripts, such as browser extensions, are ignored.
    let foreign_error = "const error = new Error('of another');
        dispatchEvent(new ErrorEvent('error', { error, filename: 'extension://another/script.js' }));
        return 0;";
    browser.execute(foreign_error, &[]);
    assert_eq!(failure_headline(&browser), "", "{engine:?}");

    // Scripts run by geckodriver cannot import modules, so in Firefox the test only dispatches the error event.
    let trap = if engine == Engine::Firefox {
        "const error = new WebAssembly.RuntimeError('index out of bounds');
         dispatchEvent(new ErrorEvent('error', { error }));
         arguments[0]();"
    } else {
        "const done = arguments[0];
         const name = document.querySelector('script[data-js]').dataset.js;
         import(new URL(name, document.baseURI)).then(({ initSync }) => {
           const wasm = initSync();
           setTimeout(() => wasm.__wbindgen_realloc(-16, 8, 64, 4));
           done();
         });"
    };
    browser.execute_async(trap, &[]);
    browser.wait_until("the fatal error box", || (!failure_headline(&browser).is_empty()).then_some(()));
    assert_eq!(
        failure_headline(&browser),
        "Consistory stopped because of an internal error.\nConsistory 因内部错误而停止。"
    );
    let target = browser.execute("return document.getElementById('failure-link').hash", &[]);
    assert_eq!(target, json!(link), "{engine:?}");

    // The link opens the same run.
    let again = Page::open(&browser, &format!("{}?lang=en&autoplay=0{link}", site.address()));
    again.wait_for_role("n1", "Crashed");
    again.assert_no_errors();
}
