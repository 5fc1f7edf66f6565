//! The laboratory: sweeps, searches and futures, in workers and on the main thread.

use crate::widgets::wait_for_condition;
use consistory_browser_tests::{
    Browser, Downloads, Engine, Key, Page, accessibility_violations, layout_problems, sites, untranslated,
};
use serde_json::json;

const SWEEP: &str = "#/lab/sweep?metric=time_to_leader_ms&vary=nodes%3D3,5&seeds=20&run=%23/p/raft/start";

/// Pretends to have three cores, and counts the workers and the batches that they get. They load `arguments[0]`.
const WATCH_WORKERS: &str = "const script = arguments[0];
    Object.defineProperty(navigator, 'hardwareConcurrency', { value: 3 });
    window.workers = { alive: 0, batches: 0 };
    window.Worker = class extends Worker {
      constructor(_, options) { super(script, options); workers.alive += 1; }
      postMessage(data) { workers.batches += ArrayBuffer.isView(data); super.postMessage(data); }
      terminate() { workers.alive -= 1; super.terminate(); }
    };";

fn workers(browser: &Browser, count: &str) -> u64 {
    browser.execute("return window.workers[arguments[0]]", &[json!(count)]).as_u64().expect("a count")
}

/// Waits for an element with a text, and returns that.
fn text(browser: &Browser, selector: &str) -> String {
    let read =
        || browser.execute("return document.querySelector(arguments[0])?.textContent || null", &[json!(selector)]);
    browser.wait_until(selector, || read().as_str().map(str::to_owned))
}

/// Presses the button that starts the experiment, which has no results until then.
fn start(browser: &Browser) {
    let count = text(browser, ".lab-count");
    assert!(count.split(' ').any(|word| word == "0"), "{count}");
    browser.call_on(".lab-progress .button-primary", "click()");
}

/// Runs the experiment that is shown, and returns the text of its table.
fn table(browser: &Browser) -> String {
    start(browser);
    finished_table(browser)
}

fn finished_table(browser: &Browser) -> String {
    text(browser, ".lab-progress [aria-disabled=true]");
    browser.call_on(".lab-results summary", "click()");
    text(browser, ".lab-table tbody")
}

fn assert_usable(browser: &Browser) {
    let fits = "return [...document.querySelectorAll('.lab, .lab-results')].every((one) => one.scrollWidth <= one.clientWidth)";
    assert_eq!(browser.execute(fits, &[]), true);
    assert_eq!([untranslated(browser), accessibility_violations(browser)].concat(), [""; 0]);
}

pub(crate) fn result_is_the_same_with_and_without_workers(engine: Engine) {
    let site = sites::embeddable();
    let browser = Browser::start(engine);
    let [expected, without] = ["worker.js", "missing.js"].map(|script| {
        let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0&{script}", site.address()));
        browser.execute(WATCH_WORKERS, &[json!(script)]);
        page.set_fragment(SWEEP);
        let table = table(&browser);
        let has_workers = workers(&browser, "alive") == 3 && workers(&browser, "batches") > 3;
        assert_eq!(has_workers, script == "worker.js");
        table
    });
    assert_eq!(without, expected);

    let source = format!("{}?lang=en{SWEEP}", site.address());
    let host =
        sites::Host::new(&format!("<iframe src='{source}' sandbox='allow-scripts' width=900 height=600></iframe>"));
    browser.load(&host.address());
    browser.enter_frame();
    assert_eq!(table(&browser), expected);
}

pub(crate) fn works_as_a_single_file(engine: Engine) {
    let file = sites::SingleFile::bundle();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en#/lab/published?id=flooding", file.address()));
    assert_eq!(table(&browser), ["25", "56", "56"].concat());
    page.assert_no_errors();
}

pub(crate) fn sweep_is_stopped_opened_and_exported(engine: Engine) {
    let site = sites::plain();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0#/p/raft/tour", site.address()));
    browser.execute(WATCH_WORKERS, &[json!("worker.js")]);
    page.command("Laboratory");
    browser.click("button", "Vary a parameter…");
    browser.click("button", "Election timeout");
    let choose = "const field = document.getElementById(arguments[0]);
        field.value = arguments[1];
        field.dispatchEvent(new Event('change', { bubbles: true }));";
    let wait_for_command = |start: &str| {
        let read = "return document.querySelector('.lab-results textarea')?.value ?? ''";
        browser.wait_until(start, || browser.execute(read, &[]).as_str()?.starts_with(start).then_some(()));
    };
    browser.fill("Seeds", "1..3");
    // This renders the form again, which must not erase the text that is being typed.
    browser.execute(choose, &[json!("lab-until"), json!("2s")]);
    wait_for_condition(&browser, "location.hash.includes('until=2s')");
    browser.press_key(&Key::Tab);
    wait_for_command("consistory sweep raft/start --seeds 1..3");
    browser.execute(choose, &[json!("lab-run"), json!("#/p/raft/tour")]);
    wait_for_command("consistory sweep raft/tour");
    assert!(!table(&browser).is_empty() && text(&browser, ".lab-results").contains("forces a timeout at 20"));
    browser.execute(choose, &[json!("lab-run"), json!("#/p/raft/start")]);
    wait_for_command("consistory sweep raft/start");
    browser.fill("Seeds", "1..900000");
    browser.press_key(&Key::Tab);
    assert!(text(&browser, ".lab-results .field-problem").contains("3,600,000 runs"));
    browser.fill("Seeds", "1..200000");
    // The same click commits the field.
    browser.click("button", "Start");
    browser.wait_until("a thousand runs", || (text(&browser, ".lab-count").matches(',').count() == 2).then_some(()));
    browser.click("button", "Stop");
    browser.click("button", "Mean");
    assert!(browser.has("button", "Continue") && workers(&browser, "alive") < 3);
    let count = text(&browser, ".lab-count");
    assert!(browser.value("textbox", "Command").starts_with("consistory sweep raft/start --seeds 1..200000 --vary"));
    assert_usable(&browser);

    let downloads = Downloads::capture(&browser);
    let [csv, svg, png] =
        [("Data as CSV", "csv"), ("Chart as SVG", "svg"), ("Chart as PNG", "png")].map(|(name, kind)| {
            browser.click("button", name);
            String::from_utf8_lossy(&downloads.wait_for(&format!("consistory-lab.{kind}"))).into_owned()
        });
    assert!(count.replace(',', "").starts_with(&format!("{} of", csv.lines().count() - 1)), "{count}");
    assert!(svg.contains("the first leader") && svg.contains("rgb(") && png.contains("IHDR"));

    let click_last_bar = "const bar = [...document.querySelectorAll('.lab-chart rect')].pop().getBoundingClientRect();
        const [clientX, clientY] = [bar.x + bar.width / 2, bar.y + bar.height / 2];
        document.querySelector('.lab-chart').dispatchEvent(new MouseEvent('click', { clientX, clientY, bubbles: true }));";
    browser.execute(click_last_bar, &[]);
    browser.wait_until("the bar's run", || {
        text(&browser, ".step-text").contains("Election timeout = 600ms..1.2s").then_some(())
    });
    browser.execute("history.back()", &[]);
    assert_eq!(text(&browser, ".lab-count"), count);
    page.assert_no_errors();
}

pub(crate) fn search_and_futures_open_their_runs(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0#/lab/find?faults=1", site.address()));
    start(&browser);
    browser.wait_until("the run", || page.attribute("data-link").filter(|link| link.starts_with("#/s/")));
    browser.wait_until("one leader", || (page.nodes("Leader").len() == 1).then_some(()));
    browser.focus("slider", "Simulation time");
    browser.press_key(&Key::Right);
    browser.wait_until("two leaders", || (page.nodes("Leader").len() == 2).then_some(()));
    browser.wait_until("the explanation", || text(&browser, ".step-text").contains("This is legal").then_some(()));

    page.set_fragment("#/p/raft/figure-8?mutant=count-old-terms&t=340ms");
    browser.click("button", "✗Leader Completeness: violated");
    browser.click("button", "When did it become inevitable?");
    browser.click("button", "Cause 1");
    browser.wait_until("the first cause", || page.attribute("data-time").filter(|time| time == "271000"));
    assert!(text(&browser, ".lab-strip-text").contains("at 271.0 ms (n5 restarts)"));
    assert_eq!(text(&browser, ".lab-curve-shares"), "100%0%");
    browser.click("button", "Futures…");
    browser.click("disclosure", "Table");
    browser.call_on(".lab-table tr:last-child button", "click()");
    browser.wait_until("a future", || page.attribute("data-link").filter(|link| link.starts_with("#/s/")));
    assert!(!browser.has("button", "Cause 1"));
    page.assert_no_errors();
}

pub(crate) fn papers_and_lessons_fit_a_phone(engine: Engine) {
    let site = sites::plain();
    let browser = Browser::start(engine);
    browser.resize(360, 740);
    let page = Page::open(&browser, &format!("{}?lang=zh&theme=dark#/lab/published?id=phi-accrual", site.address()));
    assert!(table(&browser).ends_with("1400ms4.4994.499"));
    assert_usable(&browser);

    page.set_fragment("#/course/lesson/raft-elections/random");
    browser.call_on(".course-option", "click()");
    browser.call_on(".course-banner button", "click()");
    assert!(finished_table(&browser).starts_with("150ms..160ms"));
    assert_usable(&browser);
    assert_eq!(layout_problems(&browser), [""; 0]);
    let before = page.attribute("data-link");
    browser.call_on(".lab-table button", "click()");
    browser.wait_until("the run", || (page.attribute("data-link") != before).then_some(()));
    assert!(text(&browser, ".lab-lesson .lab-count").contains("1,200 / 1,200"));
    page.assert_no_errors();
}
