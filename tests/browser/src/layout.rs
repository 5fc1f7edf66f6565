//! Checks that everything on the page is legible and clickable.

use crate::browser::Browser;
use crate::page::strings;

const CHECK_LAYOUT: &str = include_str!("fits.js");

/// Returns one line for each element that is clipped, covered, outside the window or too small to click.
pub fn layout_problems(browser: &Browser) -> Vec<String> {
    browser.settle();
    strings(&browser.execute(CHECK_LAYOUT, &[]))
}
