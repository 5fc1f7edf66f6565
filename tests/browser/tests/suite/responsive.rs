//! Everything is legible and clickable for every scenario, viewport size and display setting.

use std::time::Duration;

use consistory_browser_tests::{Browser, Engine, Page, Settings, layout_problems, sites};
use serde_json::json;

use crate::gallery::{Golden, goldens};

/// Viewports of desktops, tablets and phones, including landscape. 720×450 is a desktop at 200% zoom.
const SIZES: [(u32, u32); 8] =
    [(1440, 900), (1280, 800), (1024, 768), (768, 1024), (720, 450), (390, 844), (320, 640), (844, 390)];
const LANGUAGES: [&str; 2] = ["en", "zh"];
/// The number of sizes at which each scenario is checked. The sizes rotate, so that each protocol is checked at all of
/// them.
const SIZES_PER_SCENARIO: usize = 2;
/// If this variable is set, every scenario is checked at every size in both languages, which takes minutes.
const EVERY_SIZE: &str = "CONSISTORY_EVERY_SIZE";

/// A run with nine nodes, and a run that is a minute long.
const CROWDED: [&str; 2] = ["raft/cluster-of-nine?t=500ms", "raft/start?t=60s"];

/// Checks the final state of each gallery scenario: its digest and its layout.
pub(crate) fn gallery_fits_every_size(engine: Engine) {
    check_gallery(engine, usize::MAX);
}

/// Checks as many scenarios of each protocol as it takes to see it once at each size.
pub(crate) fn first_scenarios_fit_every_size(engine: Engine) {
    check_gallery(engine, consistory_sampling::count(SIZES.len()));
}

fn check_gallery(engine: Engine, checks_per_protocol: usize) {
    let site = sites::strict();
    let every_size = std::env::var_os(EVERY_SIZE).is_some();
    let browser = Browser::start(engine).with_deadline(Duration::from_mins(if every_size { 120 } else { 15 }));
    let mut found = Vec::new();
    for (language, lang) in LANGUAGES.into_iter().enumerate() {
        let page = Page::open(&browser, &format!("{}?lang={lang}&autoplay=0", site.address()));
        let mut protocols = 0;
        for (golden, first) in
            goldens().iter().zip(rotation_offsets()).filter(|(_, first)| *first < checks_per_protocol)
        {
            // The offset is 0 for the first scenario of each protocol.
            if first == 0 {
                protocols += 1;
            }
            let sizes = if every_size {
                SIZES.to_vec()
            } else if (protocols + first / SIZES.len()) % LANGUAGES.len() == language {
                (first..first + SIZES_PER_SCENARIO).map(|offset| SIZES[offset % SIZES.len()]).collect()
            } else {
                continue;
            };
            golden.open(&page);
            found.extend(problems_at_sizes(&browser, &sizes, &format!("{lang} {}", golden.id)));
        }
    }
    assert!(found.is_empty(), "{} findings\n{}", found.len(), found.join("\n"));
}

/// Returns, for each gallery scenario, how many checks the preceding scenarios of its protocol take.
fn rotation_offsets() -> Vec<usize> {
    let mut protocol = String::new();
    let mut offset = 0;
    let offset_of = |golden: &Golden| {
        let own = golden.protocol();
        offset = if own == protocol { offset + SIZES_PER_SCENARIO } else { 0 };
        own.clone_into(&mut protocol);
        offset
    };
    goldens().iter().map(offset_of).collect()
}

fn problems_at_sizes(browser: &Browser, sizes: &[(u32, u32)], what: &str) -> Vec<String> {
    let check = |(width, height)| {
        browser.resize(width, height);
        layout_problems(browser).into_iter().map(move |line| format!("{width}×{height} {what}: {line}"))
    };
    sizes.iter().copied().flat_map(check).collect()
}

/// Checks the crowded runs at every size in both languages.
fn check_crowded_runs(browser: &Browser, variant: &str) {
    let site = sites::strict();
    let mut found = Vec::new();
    for lang in LANGUAGES {
        let page = Page::open(browser, &format!("{}?lang={lang}&autoplay=0", site.address()));
        for run in CROWDED {
            page.set_fragment(&format!("#/p/{run}"));
            page.wait_until_paused();
            found.extend(problems_at_sizes(browser, &SIZES, &format!("{lang} {run}, {variant}")));
        }
    }
    assert!(found.is_empty(), "{} findings\n{}", found.len(), found.join("\n"));
}

/// Forced colours change borders and font weights.
pub(crate) fn crowded_runs_fit_in_forced_colours(engine: Engine) {
    let browser = Browser::start(engine);
    let forced = json!({ "features": [{ "name": "forced-colors", "value": "active" }] });
    browser.cdp("Emulation.setEmulatedMedia", forced);
    check_crowded_runs(&browser, "forced colours");
}

/// The default font size is doubled.
pub(crate) fn crowded_runs_fit_with_large_font(engine: Engine) {
    check_crowded_runs(&Browser::start_with(engine, Settings::LargeFont), "32 px font");
}

/// With the story sheet open on a phone, the current step is visible, and so are the role, term and log of every node.
pub(crate) fn story_sheet_leaves_nodes_visible(engine: Engine) {
    let script = "const isSeen = (element) => {
          const { left, top, width, height } = element.getBoundingClientRect();
          const shown = document.elementFromPoint(left + width / 2, top + height / 2);
          return width > 0 && Boolean(shown?.closest('.card, .step-text')?.contains(element));
        };
        const seenIn = (card) => [...card.querySelectorAll('text')].filter(isSeen).map((text) => text.textContent).join(' ');
        return [isSeen(document.querySelector('.step-sentence')), ...[...document.querySelectorAll('.card')].map(seenIn)];";
    let site = sites::strict();
    let browser = Browser::start(engine);
    for size in [(390, 844), (390, 664)] {
        browser.resize(size.0, size.1);
        let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0#/p/raft/figure-8?t=480ms", site.address()));
        page.wait_until_paused();
        page.show_panel("Walkthrough");
        assert_eq!(problems_at_sizes(&browser, &[size], "story"), [""; 0]);
        // These words appear only where there is room for them.
        let seen = browser.execute(script, &[]).to_string();
        let seen = ["term ", "Crashed ", "Follower ", "Leader "].iter().fold(seen, |seen, word| seen.replace(word, ""));
        let expected = json!([true, "n1 1 2 4", "n2 5 1 3 5", "n3 5 1 3 5", "n4 5 1 3 5", "n5 5 1 3 5"]);
        assert_eq!(seen, expected.to_string(), "{size:?}");
        let border = |card: &str| {
            let script = "return parseFloat(getComputedStyle(document.querySelector(arguments[0])).strokeWidth)";
            browser.execute(script, &[json!(format!("{card} .border"))]).as_f64().expect("a width")
        };
        assert!(border(".card-strong") > 1.5 * border(".card-up.card-plain"), "{size:?}: the leader stands out");
    }
    browser.resize(390, 844);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0#/p/raft/log-repair?t=20ms", site.address()));
    page.wait_until_paused();
    page.show_panel("Walkthrough");
    assert_eq!(problems_at_sizes(&browser, &[(390, 844)], "seven logs"), [""; 0]);
    let ends = "return [...document.querySelectorAll('.card .face')].map((face) => [...face.querySelectorAll('text')].at(-1).textContent).join('')";
    assert_eq!(browser.execute(ends, &[]), json!("6646743"), "the logs end as in Figure 7 of the paper");
}

/// The main view is at least as large as the native test of readability assumes, and the figure fills a large one.
pub(crate) fn stage_has_the_assumed_size(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0", site.address()));
    page.set_fragment("#/p/paxos/forced-value?t=86ms");
    page.wait_for_position("the fourth step", |position| position.time_us == 86_000);
    let height = |selector: &str| {
        let script = "return document.querySelector(arguments[0]).getBoundingClientRect().height";
        browser.execute(script, &[json!(selector)]).as_f64().expect("a number")
    };
    for (size, least) in [
        ((360, 640), 412.0),
        ((390, 844), 540.0),
        ((1280, 720), 508.0),
        ((1440, 900), 640.0),
        ((1920, 1080), 810.0),
        ((2560, 1440), 1170.0),
    ] {
        assert_eq!(problems_at_sizes(&browser, &[size], "Paxos"), [""; 0]);
        let room = height(".stage-room");
        let figure = height(".stage");
        assert!(room.round() >= least && (figure - room).abs() < 2.0, "{size:?}: {figure} px in {room} px");
    }
    assert!(height(".card") > 1.2 * 44.0, "the cards grow too");
}
