//! An idle page uses no CPU, and nothing plays automatically if the user prefers reduced motion.

use consistory_browser_tests::{Browser, Engine, Launch, Page, sites};
use serde_json::{Value, json};

/// Counts the page's requests for animation frames and timers.
const COUNTER: &str = "
    const counts = document.documentElement.dataset;
    counts.frames = counts.timers = '0';
    const asks = { requestAnimationFrame: 'frames', setTimeout: 'timers', setInterval: 'timers' };
    for (const [name, kind] of Object.entries(asks)) {
      const ask = window[name];
      window[name] = (...question) => {
        counts[kind] = String(Number(counts[kind]) + 1);
        return ask.apply(window, question);
      };
    }";

/// Runs a script through a `<script>` element, because some engines run `WebDriver` scripts in an isolated world.
fn put_into_page(browser: &Browser, source: &str) {
    let script = "const element = document.createElement('script');
        element.textContent = `(() => { ${arguments[0]} })()`;
        document.head.append(element);";
    browser.script(script, &[json!(source)]);
}

/// Returns how many frames and timers the page requests in 1.5 s, which is longer than the interval between its URL
/// updates.
fn asked_for(browser: &Browser) -> u64 {
    let script = "const done = arguments[0];
        const counts = document.documentElement.dataset;
        setTimeout(() => done(Number(counts.frames) + Number(counts.timers)), 1500);
        // The one above does not count.
        counts.frames = counts.timers = '0';";
    browser.script_later(script, &[]).as_u64().expect("a count")
}

pub(crate) fn no_frame_is_asked_for_at_rest(engine: Engine) {
    let site = sites::plain();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&stops=0", site.address()));
    put_into_page(&browser, COUNTER);
    // Wait for the lazily loaded tools, which also request frames and timers.
    let is_whole = "return Boolean(document.querySelector('div.sr-only[role=status]'))";
    browser.until("the whole page", || (browser.script(is_whole, &[]) == json!(true)).then_some(()));
    browser.until("frames while it plays", || (asked_for(&browser) > 3).then_some(()));
    page.pause();
    browser.until("no frame at rest", || (asked_for(&browser) == 0).then_some(()));
    // The page stays idle, and becomes idle again after an edit.
    assert_eq!(asked_for(&browser), 0);
    browser.click("button", "One event forward");
    page.press_on_card("n1", "Crash");
    browser.until("no frame after an edit", || (asked_for(&browser) == 0).then_some(()));
    // Frames resume with playback.
    page.play();
    assert!(asked_for(&browser) > 0);
}

/// A page that is hidden behind another tab requests no frames.
pub(crate) fn a_hidden_page_stands_still(engine: Engine) {
    let site = sites::plain();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&stops=0", site.address()));
    put_into_page(&browser, COUNTER);
    assert!(page.plays());
    put_into_page(
        &browser,
        "window.seen = [];
         document.addEventListener('visibilitychange', () => {
           window.seen.push([document.hidden, Number(document.documentElement.dataset.frames)]);
         });",
    );
    let first = browser.open_tab();
    browser.script_later("setTimeout(arguments[0], 500)", &[]);
    browser.close_window_for(first);
    let seen = browser.until("the page to notice", || {
        let seen = browser.script("return window.seen", &[]);
        (seen.as_array().map_or(0, Vec::len) >= 2).then_some(seen)
    });
    let at = |place: usize| (seen[place][0] == Value::Bool(true), seen[place][1].as_u64().expect("a count"));
    let ((was_hidden, before), (is_hidden, after)) = (at(0), at(1));
    assert!(was_hidden && !is_hidden, "{seen}");
    assert!(after <= before + 1, "the page asked for {} frames while it was hidden", after - before);
}

pub(crate) fn less_motion_means_no_autoplay(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start_as(engine, Launch::ReducedMotion);
    let page = Page::open(&browser, &format!("{}?lang=en", site.address()));
    assert_eq!(page.fact("data-motion").as_deref(), Some("reduced"));
    assert!(!page.plays(), "{engine:?}: nothing plays by itself");
    let before = page.rest();
    browser.script_later("setTimeout(arguments[0], 500)", &[]);
    assert_eq!(page.rest(), before);
    // The user can still start playback.
    page.play();
    assert!(page.plays());
    page.assert_well();
}
