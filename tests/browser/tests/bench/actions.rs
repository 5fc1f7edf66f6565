//! The longest frame that each action of the page causes, in a short run and in one of ten minutes. The tools get
//! an input of the usual size, and then ten times that.

use crate::setup::{disable_service_worker, open_paused, raft_run};
use crate::{programs, raft_logs, sql};
use consistory_browser_tests::{Browser, Engine, Frames, Key, Page, drop_file, sites};
use serde_json::json;
use std::time::Duration;

/// Collects the durations of the frames that take over 50 ms.
const OBSERVE: &str = "window.longFrames = [];
    new PerformanceObserver((list) => longFrames.push(...list.getEntries().map((frame) => frame.duration)))
        .observe({ type: 'long-animation-frame' });";

/// Waits for half a second without a long frame or a download, or for 6 s. Returns the longest frame since the last call.
const TAKE_LONGEST: &str = "const [done] = arguments;
    const check = (seen, left) => {
        const count = longFrames.length + performance.getEntriesByType('resource').length;
        const isQuiet = seen === count && !document.querySelector('.download-progress');
        if (isQuiet || left === 0) return done(Math.max(0, ...longFrames.splice(0)));
        setTimeout(check, 500, count, left - 1);
    };
    check(-1, 12);";

/// Uploads a history of `arguments[0]` operations, whose values repeat and whose middle read is stale.
const CHECK_HISTORY: &str = "const [count] = arguments;
    const operation = (_, index) => ['invoke', 'ok'].map((type) =>
        `{:process ${index % 3}, :type :${type}, :f :${index === count / 2 ? 'read' : 'write'}, :value ${index % 7}}`);
    const files = new DataTransfer();
    files.items.add(new File([Array.from({ length: count }, operation).flat().join('\\n')], 'history.edn'));
    const field = document.getElementById('own-file');
    field.files = files.files;
    field.dispatchEvent(new Event('change', { bubbles: true }));";

const COMPARISON: &str = "versus primary-backup acks=0, primary-backup acks=1, raft
set seed=4 nodes=5 clients=2
at 0ms workload c1 write=2 read=1 every=50ms
at 600ms partition {n1 c1} {n2 n3 n4 n5 c2}
at 2s heal
at 2s say en \"The partition heals.\"
";

const TIMELINE: &str = "Simulation time";
const PANELS: &str = "Walkthrough, Properties, Details, Algorithm, Sequence, Operations, Log, Compare, Events, \
    Messages, Space-time, What if?, Parameters, Rules";
const DIALOGS: [&str; 6] = ["Share link", "Embed", "Faults", "Request", "Legend", "Help and shortcuts"];
const PAGES: [&str; 7] = [
    "#/catalog",
    "#/course",
    "#/course/lesson/raft-elections",
    "#/course/read/raft-elections",
    "#/course/quiz?seed=1",
    "#/vs/partition",
    "#/lab",
];

type Action = fn(&Page<'_>, &Browser);

/// In this order, each action finds the controls that it needs.
const ACTIONS: [(&str, Action); 15] = [
    ("go to the end", |_, browser| {
        browser.focus("slider", TIMELINE);
        browser.press_key(&Key::End);
    }),
    ("drag the timeline", |_, browser| browser.drag_along("slider", TIMELINE, [0.2, 0.8])),
    ("step back", |_, browser| browser.press_key(&Key::Left)),
    ("select a node", |_, browser| browser.click("article", "n2, *")),
    ("send a request", |_, browser| browser.call_on(".next-request", "click()")),
    ("undo", |_, browser| browser.click("button", "Undo*")),
    ("crash a node", |page, _| page.click_on_card("n2", "Crash")),
    ("next step", |_, browser| browser.click("button", "Next")),
    ("ask why", |_, browser| browser.click("button", "Why?")),
    ("go beyond the end", |_, browser| browser.drag_along("slider", TIMELINE, [0.98, 0.99])),
    ("remove the crash", |_, browser| browser.click("button", "Remove crash n2")),
    ("jump forward", |_, browser| jump_forward(browser)),
    ("change the seed", |page, browser| {
        page.show_panel("Parameters");
        browser.click("button", "New seed");
    }),
    ("play by hand", |_, browser| browser.click("button", "By hand")),
    ("play freely", |_, browser| browser.click("button", "Free play")),
];

fn jump_forward(browser: &Browser) {
    let press = "dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', shiftKey: true, bubbles: true }))";
    browser.call_on(".scrubber", press);
}

pub(crate) fn longest_frames() {
    let [short, long] = [6, 600].map(median_of_three);
    println!("\n{:<32} {:>8} {:>8}   longest frame in ms; 0 is under 50", "action", "6 s", "600 s");
    for ((name, short), (_, long)) in short.into_iter().zip(long) {
        println!("{name:<32} {short:>8.0} {long:>8.0}");
    }
}

/// Each round has a new browser, so that all of them compile the code at its first use.
fn median_of_three(seconds: u32) -> Vec<(&'static str, f64)> {
    let [first, second, third] = [seconds; 3].map(measure);
    let median = |(((name, a), (_, b)), (_, c)): (((_, f64), (_, f64)), (_, f64))| (name, c.clamp(a.min(b), a.max(b)));
    first.into_iter().zip(second).zip(third).map(median).collect()
}

fn measure(seconds: u32) -> Vec<(&'static str, f64)> {
    let site = sites::strict();
    let browser = Browser::start(Engine::Chromium).with_deadline(Duration::from_mins(10));
    disable_service_worker(&browser);
    let page = open_paused(&browser, &site.address(), "");
    browser.execute(OBSERVE, &[]);
    let mut frames = Vec::new();
    let mut record = |name: &'static str, action: &dyn Fn()| {
        action();
        frames.push((name, browser.execute_async(TAKE_LONGEST, &[]).as_f64().expect("a duration")));
    };
    record("open the run", &|| page.open_scenario(&raft_run(seconds)));
    let link = page.attribute("data-link").expect("the run has a link");
    record("open another run", &|| page.set_fragment("#/p/raft/stale-leader"));
    record("open the run's link", &|| page.set_fragment(&link));
    let (reading, changing) = ACTIONS.split_at(4);
    for (name, action) in reading {
        record(name, &|| action(&page, &browser));
    }
    record("view as a node", &|| browser.click("button", "View as*"));
    record("leave that view", &|| browser.click("button", "Leave the node's view"));
    for panel in PANELS.split(", ") {
        record(panel, &|| page.show_panel(panel));
    }
    browser.click("button", "Close the panel");
    for dialog in DIALOGS {
        record(dialog, &|| page.command(dialog));
        browser.click("button", "Close");
    }
    for address in ["#/lab/sweep", "#/lab/find"] {
        record(address, &|| {
            page.set_fragment(address);
            browser.wait_for_element(".lab-progress .button-primary");
        });
        browser.click("button", "Close");
    }
    for (name, action) in changing {
        record(name, &|| action(&page, &browser));
    }
    page.pause();
    for address in PAGES {
        record(address, &|| page.set_fragment(address));
    }
    use_tools(&page, if seconds > 60 { 10 } else { 1 }, &mut record);
    page.assert_no_errors();
    frames
}

/// Gives the tools an input of `scale` times the usual size.
fn use_tools(page: &Page<'_>, scale: usize, record: &mut dyn FnMut(&'static str, &dyn Fn())) {
    let browser = page.browser();
    let open = |address: &str, selector| {
        page.set_fragment(address);
        browser.wait_for_element(selector);
    };
    open("#/p/raft", ".card");
    record("open a comparison", &|| {
        browser.click("button", "Share link");
        page.paste(&format!("{COMPARISON}run {}s", 4 * scale));
        browser.click("button", "Open");
        browser.wait_for_element(".versus-run .card");
    });
    record("go to its end", &|| _ = browser.execute_async(programs::TIME_KEY, &[json!("End")]));
    record("crash a node of each", &|| browser.call_on("[aria-label='Actions for n2'] button", "click()"));
    record("return to its walkthrough", &|| browser.call_on(".step-return", "click()"));
    record("undo that", &|| browser.click("button", "Undo*"));
    record("jump forward in all", &|| jump_forward(browser));
    open("#/p/raft", ".card");
    record("open a large cluster", &|| page.open_scenario(&format!("protocol chord\nset nodes={}", 1_000 * scale)));
    record("jump forward in it", &|| jump_forward(browser));
    record("the checker", &|| open("#/check", "#own-file"));
    record("check a history", &|| {
        browser.execute(CHECK_HISTORY, &[json!(600 * scale)]);
        browser.wait_for_element("#own-history:has(.verdict):not(:has(.empty))");
    });
    record("the SQL prompts", &|| open("#/p/isolation/two-terminals", ".prompt textarea"));
    let script =
        format!("{}{}T1: SELECT n FROM a WHERE id=777", sql::setup(10 * scale), sql::transactions().repeat(scale));
    record("paste SQL", &|| _ = browser.execute_async(sql::TIME_SCRIPT, &[json!(script), json!("id=777")]));
    record("replay SQL", &|| _ = browser.execute_async(sql::TIME_REPLAY, &[json!("Read committed")]));
    record("the page for logs", &|| open("#/code/logs", ".log-drop"));
    browser.execute(raft_logs::MAKE_FILE, &[json!(raft_logs::log(10_000 * scale))]);
    browser.execute_async(TAKE_LONGEST, &[]);
    record("open logs", &|| _ = browser.execute_async(raft_logs::TIME_DROP, &[]));
    record("the editor", &|| open("#/code/lin-kv", ".program .card"));
    record("open a program", &|| {
        drop_file(browser, ".program-source", "node.js", &programs::read("raft.js"));
        browser.wait_for_element(".notice");
    });
    record("play it", &|| {
        browser.select("Duration*", "60");
        browser.select("Speed*", "10×");
        browser.wait_until("the events", || {
            page.play();
            Frames::record(browser, Duration::from_millis(200));
            (page.pause().steps >= 500 * scale as u64).then_some(())
        });
    });
    record("jump forward in its run", &|| jump_forward(browser));
    browser.click("tab", "Share");
    let link = browser.value("textbox", "Link*");
    record("the program's link", &|| open(&link[link.find('#').expect("a fragment")..], ".program-message button"));
    record("run that link", &|| {
        browser.call_on(".program-message button", "click()");
        browser.wait_for_element(".program .card");
    });
    record("crash its node in the past", &|| {
        browser.execute_async(programs::TIME_KEY, &[json!("PageDown")]);
        // The cards may still be moving, so the pointer would miss.
        browser.call_on("[aria-label='Actions for n1'] button", "click()");
        browser.execute_async(programs::TIME_KEY, &[json!("PageUp")]);
    });
}
