//! The benchmark of the settings above the diagram.

use crate::responses::{for_each_protocol, open_introduction, seek_late};
use consistory_browser_tests::Browser;
use serde_json::json;

/// Changes the setting with the index `arguments[0]`. Returns the milliseconds until the replay has been painted, or `null`
/// if there is no such setting. A list or a slider moves to a neighbouring value, and other controls are clicked.
/// The Undo button appears together with the replay, so the script waits for that button.
const MEASURE_CHANGE: &str = "const [index, done] = arguments;
    const setting = document.querySelectorAll('.setting')[index];
    if (!setting) return done(null);
    const field = setting.querySelector('select, [type=range]');
    const start = performance.now();
    if (field) {
        const position = field.value;
        const isAtFirstPosition = position === '0';
        field.value = isAtFirstPosition ? 1 : position - 1;
        for (const type of ['input', 'change']) field.dispatchEvent(new Event(type, { bubbles: true }));
    } else {
        setting.querySelector('input, [aria-pressed=false]').click();
    }
    const isShown = () => document.querySelector('.settings-undo')?.textContent === 'Undo';
    const check = () => (isShown() ? setTimeout(() => done(performance.now() - start)) : requestAnimationFrame(check));
    requestAnimationFrame(check);";

/// Measures how long the replay after changing a setting takes, late in the run. It tries each setting above the
/// diagram, in each protocol's default scenario and in its introduction. Only a protocol's slowest change
/// counts.
pub(crate) fn change() {
    for_each_protocol("setting_ms", |browser| {
        let in_default_scenario = slowest_change(browser);
        open_introduction(browser);
        let in_introduction = slowest_change(browser);
        in_default_scenario.max(in_introduction)
    });
}

/// Changes each setting in turn and undoes the change. Returns the longest time, in milliseconds.
fn slowest_change(browser: &Browser) -> f64 {
    seek_late(browser);
    let time_change = |index: u32| {
        browser.settle();
        let time = browser.execute_async(MEASURE_CHANGE, &[json!(index)]).as_f64()?;
        browser.click("button", "Undo");
        Some(time)
    };
    // `time_change` returns `None` once the index is past the last setting.
    let times = (0..).map_while(time_change);
    times.fold(0.0, f64::max)
}
