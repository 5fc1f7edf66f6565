//! Gives the page a file.

use crate::Browser;
use serde_json::json;

/// Drops a file, with its name and its text, on the element that a selector matches.
pub fn drop_file(browser: &Browser, selector: &str, name: &str, text: &str) {
    let script = "const [selector, name, text] = arguments, dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File([text], name));
        const event = new DragEvent('drop', { bubbles: true, cancelable: true, dataTransfer });
        return document.querySelector(selector)?.dispatchEvent(event) === false;";
    let arguments = [json!(selector), json!(name), json!(text)];
    browser.wait_until(selector, || (browser.execute(script, &arguments) == json!(true)).then_some(()));
}
