//! Benchmarks of SQL scripts in the page.

use crate::laboratory::wait_for;
use crate::print;
use consistory_browser_tests::{Browser, Engine, Page, sites};
use serde_json::json;

/// Types the SQL `text` into a prompt, waits 300 ms, and presses Enter. Returns the milliseconds from then until the
/// diagram has painted `marker`. The marker is a text that occurs only at the end of the SQL.
///
/// An animation frame's callback runs before the frame is painted. The final `setTimeout` waits for the painting.
pub(crate) const TIME_SCRIPT: &str = "const [text, marker, done] = arguments, field = document.querySelector('.prompt textarea');
    field.focus();
    field.value = text;
    field.dispatchEvent(new InputEvent('input', { bubbles: true }));
    setTimeout(() => {
      const start = performance.now();
      field.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true, cancelable: true }));
      const isShown = () => document.querySelector('.drawing').textContent.includes(marker);
      const check = () => (isShown() ? setTimeout(() => done(performance.now() - start)) : requestAnimationFrame(check));
      requestAnimationFrame(check);
    }, 300);";

/// Starts the search through all orders of a script's statements. Returns the mean milliseconds per isolation level.
const TIME_ORDERS: &str = "const done = arguments[0], start = performance.now();
    document.querySelector('.script-search').click();
    const levels = () => document.querySelectorAll('.script-orders table:not([aria-busy]) tbody tr').length;
    const check = () => (levels() ? done((performance.now() - start) / levels()) : requestAnimationFrame(check));
    check();";

/// Chooses an isolation level, and returns the milliseconds until the script's replay at that level has been painted.
/// The editor marks the level's option when it renders the results, which is after the diagram.
pub(crate) const TIME_REPLAY: &str = "const [level, done] = arguments, start = performance.now();
    const list = document.querySelector('#script-level');
    list.value = [...list.options].find((option) => option.textContent === level).value;
    list.dispatchEvent(new Event('change', { bubbles: true }));
    const isShown = () => list.querySelector('[selected]').textContent === level;
    const check = () => (isShown() ? setTimeout(() => done(performance.now() - start)) : requestAnimationFrame(check));
    requestAnimationFrame(check);";

/// How often a measurement is repeated. The median is reported.
const ROUNDS: usize = 5;

/// Returns the SQL that creates a table with an index and this many rows.
pub(crate) fn setup(rows: usize) -> String {
    let values: Vec<String> = (1..=rows).map(|id| format!("({id},{},0)", id % 10)).collect();
    let table = "CREATE TABLE a (id int PRIMARY KEY, g int, n int, KEY (g)) ENGINE=InnoDB";
    format!("{table};\nINSERT INTO a VALUES {};\n", values.join(","))
}

/// Returns two transactions of six statements. Each reads the whole table, and changes a tenth of it.
pub(crate) fn transactions() -> String {
    let transaction = |session: usize| {
        let other_session = if session == 1 { 2 } else { 1 };
        format!(
            "T{session}: BEGIN; SELECT sum(n) FROM a; UPDATE a SET n=n+1 WHERE g={session}; \
             SELECT n FROM a WHERE id={session} FOR UPDATE; UPDATE a SET n=0 WHERE id={other_session}; COMMIT;\n"
        )
    };
    [1, 2].map(transaction).concat()
}

/// Measures, for tables of several sizes, how long the page takes to run a script, to replay it at another isolation
/// level, and to try all orders of its statements.
pub(crate) fn in_page() {
    let site = sites::strict();
    let browser = Browser::start(Engine::Chromium);
    Page::open(&browser, &format!("{}?lang=en&autoplay=0#/p/isolation/two-terminals", site.address()));
    wait_for(&browser, ".prompt textarea");
    // Wait until the service worker has stored the page's offline copy. Before that, the browser's start-up keeps
    // another CPU core busy, which would distort the times.
    browser.execute_async("const done = arguments[0]; navigator.serviceWorker.ready.then(() => done());", &[]);
    let enter = |text: &str, marker: &str| {
        browser.execute_async(TIME_SCRIPT, &[json!(text), json!(marker)]).as_f64().expect("milliseconds")
    };
    for rows in [100, 250, 500, 1_000] {
        let time = |round: usize| {
            // The script ends with reads of a row that does not exist. Its id is new in each round, so the condition
            // appears in the diagram only once this round's script has run.
            let absent_id = 10 * rows + round;
            let marker = format!("id={absent_id}");
            // The script has 30 statements: four transactions of six statements each, and then six reads.
            let reads = format!("T1: SELECT n FROM a WHERE {marker};\n").repeat(6);
            enter(&format!("{}{}{reads}", setup(rows), transactions().repeat(2)), &marker)
        };
        let mut times: Vec<f64> = (0..ROUNDS).map(time).collect();
        times.sort_by(f64::total_cmp);
        print(&format!("sql_script_ms_{rows}"), times[ROUNDS / 2], "ms for 30 statements");
        let replay = |round: usize| {
            let level = ["Read committed", "Repeatable read"][round % 2];
            browser.execute_async(TIME_REPLAY, &[json!(level)]).as_f64().expect("milliseconds")
        };
        // `ROUNDS` is odd. The level is switched `ROUNDS + 1` times, so that it ends at "Repeatable read".
        let mut times: Vec<f64> = (0..=ROUNDS).map(replay).collect();
        times.sort_by(f64::total_cmp);
        print(&format!("sql_replay_ms_{rows}"), times[ROUNDS / 2], "ms for 30 statements");
    }
    for rows in [10, 100] {
        // As above, a final read of a row that does not exist shows that the script has run.
        let absent_id = 10 * rows;
        let marker = format!("id={absent_id}");
        enter(&format!("{}{}T2: SELECT n FROM a WHERE {marker}", setup(rows), transactions()), &marker);
        wait_for(&browser, ".script-search");
        // Two transactions of six statements can be interleaved in 924 ways (12 choose 6).
        let ms_per_level = browser.execute_async(TIME_ORDERS, &[]).as_f64().expect("milliseconds");
        print(&format!("sql_orders_ms_{rows}"), ms_per_level, "ms for 924 orders at one level");
    }
}
