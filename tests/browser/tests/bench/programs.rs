//! Benchmarks of users' programs in the page.

use crate::laboratory::{time_click, wait_for};
use crate::print;
use consistory_browser_tests::{Browser, Engine, Frames, Page, drop_file, sites};
use serde_json::json;
use std::time::{Duration, Instant};

/// Presses a key on the timeline, and returns the milliseconds until the next frame.
pub(crate) const TIME_KEY: &str = "const [key, done] = arguments, start = performance.now();
    document.querySelector('.scrubber').dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
    requestAnimationFrame(() => setTimeout(() => done(performance.now() - start)));";

pub(crate) fn read(name: &str) -> String {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../crates/tools/programs/tests/solutions");
    std::fs::read_to_string(format!("{folder}/{name}")).expect("the solution exists")
}

fn open<'a>(browser: &'a Browser, address: &str, source: &str) -> Page<'a> {
    let page = Page::open(browser, address);
    wait_for(browser, ".program .card");
    drop_file(browser, ".program-source", "node.js", source);
    wait_for(browser, ".notice");
    page
}

pub(crate) fn raft() {
    let site = sites::strict();
    let browser = Browser::start(Engine::Chromium);
    let page = open(&browser, &format!("{}?lang=en#/code/lin-kv", site.address()), &read("raft.js"));
    for (name, value) in [("Nodes*", "5"), ("Clients*", "5"), ("Requests/s*", "10"), ("Duration*", "60")] {
        browser.select(name, value);
    }
    for speed in ["1/20×", "1×"] {
        browser.select("Speed*", speed);
        page.play();
        browser.wait_until("a leader", || page.nodes("Leader").pop());
        print(
            &format!("program_fps_{speed}"),
            Frames::record(&browser, Duration::from_secs(5)).rate(),
            "frames a second",
        );
    }
    browser.select("Speed*", "10×");
    browser.wait_until("20,000 events", || {
        page.play();
        Frames::record(&browser, Duration::from_secs(1));
        (page.pause().steps >= 20_000).then_some(())
    });
    let events = f64::from(u32::try_from(page.position().steps).expect("a step"));
    browser.click("tab", "Share");
    let link = browser.value("textbox", "Link*");
    let keys = ["Home", "End"].into_iter().chain(["PageDown"; 10]).chain(["PageUp"; 5]);
    let seeks = keys.filter_map(|key| browser.execute_async(TIME_KEY, &[json!(key)]).as_f64());
    print("program_seek_ms", seeks.fold(0.0, f64::max), &format!("ms at most, among {events} events"));

    // Opening the link simulates all of them again, in a new engine.
    let page = Page::open(&browser, &link);
    wait_for(&browser, ".program-message button");
    let milliseconds = time_click(&browser, ".program-message button", ".program .card");
    let events = f64::from(u32::try_from(page.pause().steps).expect("a step"));
    assert!(events >= 20_000.0, "the link has the run");
    print("program_events_per_second", 1e3 * events / milliseconds, &format!("over {events} events"));
}

pub(crate) fn mistakes() {
    let site = sites::strict();
    let browser = Browser::start(Engine::Chromium).with_deadline(Duration::from_mins(15));
    for line in read("mistakes.tsv").lines().skip(1).chain(["raft\tnone\t\t\tPassed"]) {
        let [id, name, code, replacement, verdict, ..] = line.split('\t').collect::<Vec<_>>()[..] else {
            panic!("{line}")
        };
        let source = read(&format!("{id}.js")).replace(code, replacement);
        open(&browser, &format!("{}?lang=en#/code/challenge/{id}", site.address()), &source);
        let start = Instant::now();
        browser.click("button", "Test");
        let script = "return document.querySelector('.program-text [role=status]').textContent.includes(arguments[0])";
        browser.wait_until(verdict, || (browser.execute(script, &[json!(verdict)]) == true).then_some(()));
        print(&format!("program_{id}"), start.elapsed().as_secs_f64(), &format!("s, mistake: {name}"));
    }
}
