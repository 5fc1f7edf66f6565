//! Checks that everything on the page is legible and clickable.

use crate::browser::Browser;
use crate::page::texts;

const FITS: &str = include_str!("fits.js");

/// Returns one line for each element that is clipped, covered, outside the window or too small to click.
pub fn misfits(browser: &Browser) -> Vec<String> {
    browser.settle();
    texts(&browser.script(FITS, &[]))
}
