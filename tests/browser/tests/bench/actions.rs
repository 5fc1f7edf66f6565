//! The longest frame that each action of the page causes, in a short run and in one of ten minutes.

use crate::setup::{disable_service_worker, open_paused, raft_run};
use consistory_browser_tests::{Browser, Engine, Key, Page, sites};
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
const ACTIONS: [(&str, Action); 11] = [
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
    ("play by hand", |_, browser| browser.click("button", "By hand")),
    ("play freely", |_, browser| browser.click("button", "Free play")),
];

pub(crate) fn longest_frames() {
    let [short, long] = [6, 600].map(measure);
    println!("\n{:<32} {:>8} {:>8}   longest frame in ms; 0 is under 50", "action", "6 s", "600 s");
    for ((name, short), (_, long)) in short.into_iter().zip(long) {
        println!("{name:<32} {short:>8.0} {long:>8.0}");
    }
}

fn measure(seconds: u32) -> Vec<(&'static str, f64)> {
    let site = sites::strict();
    let browser = Browser::start(Engine::Chromium).with_deadline(Duration::from_mins(10));
    disable_service_worker(&browser);
    let page = open_paused(&browser, &site.address(), "");
    browser.execute(OBSERVE, &[]);
    let mut frames = Vec::new();
    let mut record = |name, action: &dyn Fn()| {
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
    for (name, action) in changing {
        record(name, &|| action(&page, &browser));
    }
    page.pause();
    for address in PAGES {
        record(address, &|| page.set_fragment(address));
    }
    record("#/check", &|| page.set_fragment("#/check"));
    record("check a history", &|| {
        browser.execute(CHECK_HISTORY, &[(seconds * 10).into()]);
        browser.wait_for_element("#own-history:has(.verdict):not(:has(.empty))");
    });
    page.assert_no_errors();
    frames
}
