//! Protocol comparisons: several runs share one clock, an edit applies to all of them, and the link contains it.

use consistory_browser_tests::{Browser, Engine, Key, Page, accessibility_violations, sites, untranslated};
use serde_json::{Value, json};

/// Returns the time shown on each stage.
const TIMES: &str = "return [...document.querySelectorAll('.versus-time')].map((one) => one.textContent);";

/// Returns the cells of each row of the metrics table, starting with the row's name.
const METRICS: &str = "return [...document.querySelectorAll('.versus-table tbody tr')]
    .map((row) => [...row.children].map((cell) => cell.textContent));";

/// Returns the number of cards on each stage.
const CARDS: &str = "return [...document.querySelectorAll('.versus-run')]
    .map((run) => run.querySelectorAll('.card').length);";

/// Returns the statements of the comparison's script.
const SCRIPT: &str = "return [...document.querySelectorAll('.versus-statement')].map((one) => one.textContent);";

fn list(browser: &Browser, script: &str) -> Vec<String> {
    let found = browser.execute(script, &[]);
    let found = found.as_array().cloned().unwrap_or_default();
    found.iter().map(|one| one.as_str().unwrap_or_default().to_owned()).collect()
}

/// Waits for three stages with their cards.
fn wait_for_stages(browser: &Browser) {
    browser.wait_until("three stages", || (browser.execute(CARDS, &[]) == json!([5, 5, 5])).then_some(()));
}

/// Asserts that all stages show the page's time, and returns that time in microseconds.
fn assert_one_clock(page: &Page) -> u64 {
    let browser = page.browser();
    let position = page.position();
    let shown = browser.wait_until("the stages to show the time", || {
        let times = list(browser, TIMES);
        let readout = list(browser, "return [document.querySelector('.readout').lastChild.textContent];");
        (times.len() == 3 && times.iter().all(|time| *time == readout[0])).then_some(times)
    });
    assert!(shown[0].ends_with("ms"), "{shown:?}");
    position.time_us
}

/// Returns the cells of the named row of the metrics table.
fn row(browser: &Browser, name: &str) -> Vec<String> {
    let rows = browser.execute(METRICS, &[]);
    let rows = rows.as_array().cloned().unwrap_or_default();
    let text = |cell: &Value| cell.as_str().unwrap_or_default().to_owned();
    let rows = rows.iter().map(|row| row.as_array().into_iter().flatten().map(text).collect::<Vec<_>>());
    rows.into_iter().find(|row| row.first().is_some_and(|first| first == name)).unwrap_or_default()
}

pub(crate) fn runs_share_clock_and_edits(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    browser.resize(1440, 900);
    let start = format!("{}?lang=en&autoplay=0", site.address());
    let page = Page::open(&browser, &format!("{start}#/vs/partition"));
    wait_for_stages(&browser);
    assert_eq!(assert_one_clock(&page), 0);

    page.play();
    browser.wait_until("time to pass", || (list(&browser, TIMES).first()? != "0.0 ms").then_some(()));
    page.pause();
    assert!(assert_one_clock(&page) > 0);
    page.set_fragment("#/vs/partition?t=900ms");
    page.wait_for_position("the partition", |position| position.time_us == 900_000);
    wait_for_stages(&browser);
    assert_eq!(assert_one_clock(&page), 900_000);
    page.step("Step forward");
    page.wait_for_position("the next event of any run", |position| position.time_us > 900_000);
    assert_one_clock(&page);

    // The table has a column of metrics per run, and verdicts once they are computed.
    browser.wait_until("metrics", || {
        let messages = row(&browser, "Messages between nodes");
        (messages.len() == 4 && messages[1..].iter().all(|cell| cell.starts_with(|first: char| first.is_ascii_digit())))
            .then_some(())
    });
    browser.wait_until("verdicts", || {
        let verdicts = row(&browser, "Strongest model that holds in this run");
        (verdicts.len() == 4 && !verdicts.iter().any(|cell| cell == "checking…")).then_some(())
    });
    page.assert_no_errors();
    edit_all_runs(&page, &start);
}

/// Crashes one node through the form and one on a stage, and checks that the link contains both edits.
fn edit_all_runs(page: &Page, start: &str) {
    let browser = page.browser();
    let crashed = |node: &str| page.nodes("Crashed").iter().filter(|name| *name == node).count();
    browser.select("Action", "Crash");
    browser.select("Node", "n2");
    browser.click("button", "Apply to all runs");
    browser.wait_until("n2 to be down in every run", || (crashed("n2") == 3).then_some(()));
    browser.call_on(".versus", "scrollTop = 0");
    page.click_on_card("n4", "Crash");
    browser.wait_until("n4 to be down in every run", || (crashed("n4") == 3).then_some(()));
    let time = assert_one_clock(page);
    let statements = list(browser, SCRIPT);
    for text in ["crash n2", "crash n4", "heal"] {
        assert!(statements.iter().any(|statement| statement == text), "{text} in {statements:?}");
    }
    // An impossible edit is reported and changes nothing.
    browser.click("button", "Apply to all runs");
    browser.wait_until("an explanatory message", || {
        let text = list(browser, "return [document.querySelector('.versus .field-problem')?.textContent ?? ''];");
        text.first()?.starts_with("n2 is down").then_some(())
    });
    let before = page.position();
    let link = page.attribute("data-link").unwrap_or_default();
    assert!(link.starts_with("#/v/1"), "{link}");
    let again = Page::open(browser, &format!("{start}{link}"));
    wait_for_stages(browser);
    assert_eq!(again.position(), before, "the link opens the same position");
    assert_eq!(assert_one_clock(&again), time);
    assert_eq!(crashed("n2") + crashed("n4"), 6);
    again.assert_no_errors();

    // Open one of the runs alone, then go back.
    browser.click_within("link", "Open this run", "Raft");
    browser.wait_until("the run alone", || {
        let cards = list(browser, "return [String(document.querySelectorAll('.card').length)];");
        (cards == ["5"] && browser.has("button", "Faults")).then_some(())
    });
    assert_eq!(again.position().time_us, time);
    browser.execute("history.back();", &[]);
    wait_for_stages(browser);
    browser.click("button", "Exit comparison");
    browser.wait_until("the first scenario", || browser.has("button", "Faults").then_some(()));
    again.assert_no_errors();
}

/// Returns the page's horizontal and vertical overflow, the height of the shortest stage, and how far a stage extends
/// beyond the window.
const SIZES: &str = "
    const root = document.scrollingElement;
    const stages = [...document.querySelectorAll('.versus-stage')].map((one) => one.getBoundingClientRect());
    return [root.scrollWidth - root.clientWidth, root.scrollHeight - root.clientHeight,
      Math.min(...stages.map((one) => one.height)), Math.max(...stages.map((one) => one.right)) - innerWidth];";

/// Checks both languages and themes at desktop, tablet, phone and embed sizes.
pub(crate) fn fits_every_size_and_theme(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let mut found = Vec::new();
    for (lang, theme) in [("en", "light"), ("zh", "dark")] {
        for (width, height, extra_query) in
            [(1440, 900, ""), (1024, 768, ""), (800, 900, ""), (390, 844, ""), (640, 400, "&embed=1")]
        {
            browser.resize(width, height);
            let query = format!("?lang={lang}&theme={theme}&autoplay=0{extra_query}");
            let page = Page::open(&browser, &format!("{}{query}#/vs/partition?t=900ms", site.address()));
            if !extra_query.is_empty() {
                // An embed this low shows the results first.
                let toggle = "document.querySelector('.versus-head [aria-expanded=false]')";
                let is_shown = || browser.execute(&format!("return {toggle} !== null"), &[]) == json!(true);
                browser.wait_until("the button for the stages", || is_shown().then_some(()));
                browser.execute(&format!("{toggle}.click()"), &[]);
            }
            if width == 390 {
                // A phone shows one system at a time.
                browser.click("button", "Raft");
                let titles = "return [...document.querySelectorAll('.versus-run h2')].map((one) => one.textContent)";
                browser.wait_until("Raft alone", || {
                    (list(&browser, titles) == ["Raft"] && browser.execute(CARDS, &[]) == json!([5])).then_some(())
                });
            } else {
                wait_for_stages(&browser);
                wait_for_common_time(&page);
            }
            browser.settle();
            let context = format!("{query} {width}×{height}");
            found.extend(accessibility_violations(&browser).into_iter().map(|line| format!("{context}: {line}")));
            found.extend(untranslated(&browser).into_iter().map(|text| format!("{context}: {text}")));
            let sizes = browser.execute(SIZES, &[]);
            let extent = |index: usize| sizes[index].as_f64().unwrap_or(f64::MAX);
            assert!(extent(0) <= 1.0 && extent(1) <= 1.0, "{context}: the page scrolls: {sizes}");
            assert!(extent(2) >= 300.0 && extent(3) <= 1.0, "{context}: a stage is too small or cut: {sizes}");
            let has_table = browser.execute("return document.querySelector('.versus-table') !== null;", &[]);
            assert_eq!(has_table, json!(extra_query.is_empty()), "{context}: only the full page has all metrics");
            page.assert_no_errors();
        }
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

/// Waits until all stages show 900 ms. Works in any language.
fn wait_for_common_time(page: &Page) {
    let browser = page.browser();
    browser.wait_until("one time on all stages", || {
        let times = list(browser, TIMES);
        (times.len() == 3 && times.iter().all(|time| *time == times[0] && time.contains("900"))).then_some(())
    });
}

/// A comparison opened from the scenario menu starts paused and responds to the keyboard.
pub(crate) fn opens_from_scenario_menu(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0", site.address()));
    browser.click("button", "Choose a scenario*");
    browser.click("button", "Replication under a network partition*");
    wait_for_stages(&browser);
    assert_eq!(assert_one_clock(&page), 0);
    // The menu's button has the focus and would consume the space bar.
    browser.execute("document.activeElement.blur();", &[]);
    browser.press_key(&Key::Right);
    page.wait_for_position("an arrow key to step", |position| position.time_us > 0);
    let step = assert_one_clock(&page);
    browser.send_keys(" ");
    browser.wait_until("the space bar to play", || page.is_playing().then_some(()));
    page.pause();
    assert!(assert_one_clock(&page) >= step);
    page.assert_no_errors();
}
