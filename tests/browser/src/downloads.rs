//! Captures the files that the page downloads.

use crate::browser::Browser;

/// Suppresses downloads of generated files, and queues the name of each with its content in hexadecimal.
const CAPTURE: &str = "
    window.downloads = [];
    const create = URL.createObjectURL;
    let latest;
    URL.createObjectURL = (blob) => create(latest = blob);
    HTMLAnchorElement.prototype.click = async function () {
        const inline = this.href.startsWith('data:') && atob(this.href.split(',')[1]);
        const bytes = inline ? Array.from(inline, (one) => one.charCodeAt(0)) : new Uint8Array(await latest.arrayBuffer());
        window.downloads.push([this.download, Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('')]);
    };";

/// The downloads of the current document.
pub struct Downloads<'browser> {
    browser: &'browser Browser,
}

impl<'browser> Downloads<'browser> {
    /// Starts to capture downloads instead of saving them.
    pub fn capture(browser: &'browser Browser) -> Self {
        browser.execute(CAPTURE, &[]);
        Self { browser }
    }

    /// Removes the oldest download, and returns its name and content. Returns `None` if there is none yet.
    pub fn take(&self) -> Option<(String, Vec<u8>)> {
        let file = self.browser.execute("return window.downloads.shift() ?? null;", &[]);
        let (name, digits) = (file[0].as_str()?, file[1].as_str()?);
        let byte = |start: usize| u8::from_str_radix(&digits[start..start + 2], 16).expect("hexadecimal digits");
        Some((name.to_owned(), (0..digits.len()).step_by(2).map(byte).collect()))
    }

    /// Waits for the next download, asserts its name and returns its content.
    pub fn wait_for(&self, name: &str) -> Vec<u8> {
        let (actual, content) = self.browser.wait_until(name, || self.take());
        assert_eq!(actual, name);
        content
    }
}
