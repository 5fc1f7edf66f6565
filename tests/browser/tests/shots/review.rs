//! Screenshots for visual review.
//!
//! `CONSISTORY_SHOTS=folder cargo xtask test --only browsers -- --test shots -- --ignored shots` takes screenshots in
//! several states, sizes, themes and languages. Each is a PNG named after what it shows.

use std::path::{Path, PathBuf};
use std::time::Duration;

use consistory_browser_tests::{Browser, Engine, Page, sites};

/// Name, width, height.
const SIZES: [(&str, u32, u32); 3] = [("desktop", 1440, 900), ("tablet", 1024, 768), ("phone", 390, 844)];

/// The name of each state and the URL fragment that shows it.
const STATES: [(&str, &str); 4] = [
    ("start", "#/p/raft/start?t=100ms"),
    ("election", "#/p/raft/split-vote?t=135ms"),
    ("running", "#/p/raft/start?t=262ms"),
    ("partition", "#/p/raft/stale-leader?t=600ms"),
];

/// Two nodes win the same term, because each voter votes twice.
const VIOLATED: &str = "protocol raft
set nodes=5 seed=3
mutant vote-twice
cursor 160ms
at 120ms timeout n1
at 121ms timeout n3
run 200ms
";

#[test]
#[ignore = "screenshots for visual review; CONSISTORY_SHOTS names the folder"]
fn shots() {
    let folder = PathBuf::from(std::env::var_os("CONSISTORY_SHOTS").expect("CONSISTORY_SHOTS names a folder"));
    std::fs::create_dir_all(&folder).expect("create the output directory");
    let site = sites::strict();
    let browser = Browser::start(Engine::Chromium).with_deadline(Duration::from_mins(15));
    for (lang, theme) in [("en", "light"), ("en", "dark"), ("zh", "light"), ("zh", "dark")] {
        let query = format!("{}?lang={lang}&theme={theme}&autoplay=0", site.address());
        for (size, width, height) in SIZES {
            browser.resize(width, height);
            for (state, fragment) in STATES {
                let page = Page::open(&browser, &format!("{query}{fragment}"));
                capture(&page, &folder, &format!("{state}-{size}-{lang}-{theme}"));
            }
            capture(&open_violation(&browser, &query, lang), &folder, &format!("violated-{size}-{lang}-{theme}"));
        }
        browser.resize(640, 400);
        let page = Page::open(&browser, &format!("{query}&embed=1#/p/raft/stale-leader?t=600ms"));
        capture(&page, &folder, &format!("embedded-{lang}-{theme}"));
        browser.resize(1440, 900);
        capture_dialogs(&browser, &query, lang, &folder, theme);
    }
}

/// Opens a run that violates a property, by pasting its scenario as a user would.
fn open_violation<'browser>(browser: &'browser Browser, query: &str, lang: &str) -> Page<'browser> {
    let page = Page::open(browser, query);
    let [share, open] = if lang == "en" { ["Share link", "Open"] } else { ["分享链接", "打开"] };
    page.command(share);
    page.paste(VIOLATED);
    browser.click("button", open);
    page.wait_for_position("the mutant's run", |position| position.steps > 20);
    page
}

fn capture_dialogs(browser: &Browser, query: &str, lang: &str, folder: &Path, theme: &str) {
    let names = [
        ["Share link", "分享链接"],
        ["Embed", "嵌入"],
        ["Help and shortcuts", "帮助与快捷键"],
        ["Faults", "故障"],
        ["Request", "请求"],
    ];
    let language = usize::from(lang == "zh");
    let page = Page::open(browser, &format!("{query}#/p/raft/stale-leader?t=600ms"));
    for name in names {
        page.command(name[language]);
        capture(&page, folder, &format!("dialog-{}-{lang}-{theme}", name[0].to_lowercase().replace(' ', "-")));
        browser.click("button", ["Close", "关闭"][language]);
    }
}

fn capture(page: &Page, folder: &Path, name: &str) {
    page.wait_until_paused();
    page.browser().settle();
    let path = folder.join(format!("{name}.png"));
    std::fs::write(&path, page.browser().screenshot()).expect("the output directory is writable");
}
