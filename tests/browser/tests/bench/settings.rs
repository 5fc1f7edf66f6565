//! The benchmark of the settings above the diagram.

use crate::laboratory::wait_for;
use crate::print;
use consistory_browser_tests::{Browser, Engine, Page, scenarios, sites};
use serde_json::json;
use std::time::Duration;

/// A protocol that is slower is measured several times, because the browser's own compiler delays some frames.
const REPEATED_ABOVE_MS: f64 = 80.0;
const SAMPLES: usize = 5;

/// Changes the setting with the index `arguments[0]`. Returns the milliseconds until the replay has been painted, or `null`
/// if there is no such setting.
const TIME_CHANGE: &str = "const [index, done] = arguments;
    const setting = document.querySelectorAll('.setting')[index];
    if (!setting) return done(null);
    const field = setting.querySelector('select, [type=range]');
    const start = performance.now();
    if (field) {
        field.value = field.value === '0' ? 1 : field.value - 1;
        for (const type of ['input', 'change']) field.dispatchEvent(new Event(type, { bubbles: true }));
    } else {
        setting.querySelector('input, [aria-pressed=false]').click();
    }
    const isShown = () => document.querySelector('.settings-undo')?.textContent === 'Undo';
    const check = () => (isShown() ? setTimeout(() => done(performance.now() - start)) : requestAnimationFrame(check));
    requestAnimationFrame(check);";

/// Changes every key setting of every protocol's default scenario and introduction, late in the run. A protocol's time is
/// that of its slowest change.
pub(crate) fn change() {
    let site = sites::cacheable();
    let browser = Browser::start(Engine::Chromium).with_deadline(Duration::from_mins(20));
    let mut protocols: Vec<String> =
        scenarios().iter().filter_map(|(id, _)| Some(id.split_once('/')?.0.to_owned())).collect();
    protocols.dedup();
    let mut loads = 0;
    let mut measure = |protocol: &str| {
        // Another query makes the browser load the page again.
        loads += 1;
        let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0&{loads}#/p/{protocol}", site.address()));
        wait_for(&browser, ".setting");
        let default = slowest_change(&browser);
        browser.call_on("#scenario-menu button", "click()");
        let introduction = slowest_change(&browser);
        page.assert_no_errors();
        default.max(introduction)
    };
    let mut times: Vec<(f64, &str)> = Vec::new();
    for protocol in &protocols {
        let mut samples = vec![measure(protocol)];
        if samples[0] > REPEATED_ABOVE_MS {
            samples.extend((1..SAMPLES).map(|_| measure(protocol)));
        }
        samples.sort_by(f64::total_cmp);
        times.push((samples[samples.len() / 2], protocol));
    }
    times.sort_by(|one, other| other.0.total_cmp(&one.0));
    print("setting_ms_median", times[times.len() / 2].0, "ms");
    for (time, protocol) in &times[..5] {
        print("setting_ms_slowest", *time, &format!("ms ({protocol})"));
    }
}

fn slowest_change(browser: &Browser) -> f64 {
    browser.settle();
    browser.drag_along("slider", "Simulation time", [0.5, 0.8]);
    let change = |index: u32| {
        browser.settle();
        let time = browser.execute_async(TIME_CHANGE, &[json!(index)]).as_f64()?;
        browser.click("button", "Undo");
        Some(time)
    };
    (0..).map_while(change).fold(0.0, f64::max)
}
