//! The files that the share dialog exports contain the whole run.

use crate::persistence::wait_for_notice;
use consistory_browser_tests::{Browser, Downloads, Engine, Page, sites};
use serde_json::Value;

/// Captures the content of each exported file and suppresses the download.
pub(crate) const CAPTURE_FILES: &str = "
    window.files = [];
    URL.createObjectURL = (blob) => { blob.text().then((text) => window.files.push(text)); return '#'; };
    HTMLAnchorElement.prototype.click = () => {};";

/// Clicks the PNG export button and returns the start of the URL that would be downloaded.
const EXPORT_PNG: &str = "
    const done = arguments[arguments.length - 1];
    const click = HTMLAnchorElement.prototype.click;
    HTMLAnchorElement.prototype.click = function () {
        HTMLAnchorElement.prototype.click = click;
        done(this.href.slice(0, 22));
    };
    [...document.querySelectorAll('button')].find((button) => button.textContent === 'Cluster view (PNG)').click();";

/// Opens a run and the share dialog.
fn open<'browser>(browser: &'browser Browser, site: &str) -> Page<'browser> {
    let page = Page::open(browser, &format!("{site}?lang=en&autoplay=0#/p/raft/stale-leader?t=900ms"));
    browser.click("button", "Share link");
    browser.wait_until("the dialog", || browser.has("button", "Cluster view (PNG)").then_some(()));
    page
}

pub(crate) fn files_contain_the_whole_run(engine: Engine) {
    let (site, strict) = (sites::plain(), sites::strict());
    let browser = Browser::start(engine);
    open(&browser, &strict.address());
    let drawing = browser.execute_async(EXPORT_PNG, &[]);
    assert_eq!(drawing.as_str().map(|address| &address[..5]), Some("blob:"), "a strict host gets an SVG instead");

    let page = open(&browser, &site.address());
    let png = browser.execute_async(EXPORT_PNG, &[]);
    assert_eq!(png.as_str(), Some("data:image/png;base64,"), "a PNG image");
    browser.execute(CAPTURE_FILES, &[]);
    let file = |button: &str, number: usize| {
        browser.click("button", button);
        let files = browser.wait_until(button, || {
            browser.execute("return window.files;", &[]).as_array().filter(|files| files.len() == number).cloned()
        });
        files[number - 1].as_str().map(str::to_owned).expect("a text")
    };
    let log = file("ShiViz log", 1);
    assert!(log.starts_with("\n\nn1 starts\nn1 {\"n1\": 1}\n"), "{}", &log[..80]);
    assert!(log.lines().count() > 300, "two lines for each event at a process");
    let diagram = file("Mermaid diagram", 2);
    assert!(diagram.starts_with("sequenceDiagram\n    participant n1\n"), "{}", &diagram[..80]);
    assert!(diagram.contains("    n1->>n2: ") && diagram.contains("Note over n1,c2: "));
    let lines = file("JSON Lines", 3);
    let first: Value = serde_json::from_str(lines.lines().next().unwrap_or_default()).expect("a JSON object a line");
    assert_eq!((&first["step"], &first["process"]), (&Value::from(0), &Value::from("n1")));
    let stage = file("Cluster view (SVG)", 4);
    assert!(stage.contains("<svg") && stage.contains("class=\"card\"") && stage.contains(">n5<"), "{}", &stage[..200]);
    assert!(stage.contains("@font-face"), "the picture has its font");
    let picture = file("Space-time (SVG)", 5);
    assert!(picture.contains("<svg") && picture.contains("class=\"message\""), "{}", &picture[..200]);
    assert_eq!(browser.execute("return window.files.length;", &[]), Value::from(5));
    page.assert_no_errors();
}

pub(crate) fn oversized_png_is_saved_as_svg(engine: Engine) {
    let (site, browser) = (sites::plain(), Browser::start(engine));
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0#/p/raft/start?t=10s", site.address()));
    browser.click("button", "Share link");
    let downloads = Downloads::capture(&browser);
    browser.click("button", "Space-time (PNG)");
    assert!(downloads.wait_for("consistory-space-time.svg").starts_with(b"<?xml"));
    wait_for_notice(&browser, "The picture was saved as SVG");
    assert!(!browser.has("dialog", "*"), "the dialog covers the notice");
    page.assert_no_errors();
}

pub(crate) fn oversized_link_and_export_are_refused(engine: Engine) {
    let (site, browser) = (sites::plain(), Browser::start(engine));
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0#/p/raft/start", site.address()));
    // Characters in an order that does not compress.
    let mut characters =
        std::iter::successors(Some(1_u32), |state| Some(state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223)))
            .filter_map(|state| char::from_u32(0x4E00 + (state >> 20)));
    let lines: Vec<String> =
        (0..30).map(|_| format!("SAY zh “{}”", characters.by_ref().take(300).collect::<String>())).collect();
    page.open_scenario(&format!("Protocol epidemics\nnodes = 4000\n{}\nat 0 ms run 0 ms", lines.join("\n")));
    assert_eq!(page.attribute("data-link").as_deref(), Some(""), "the error box would show a link that does not open");
    let wait_for_text = |part: &str| {
        browser.wait_until(part, || {
            let text = browser.execute("return document.querySelector('.dialog-body')?.textContent;", &[]);
            text.as_str()?.contains(part).then_some(())
        });
    };
    browser.click("button", "Share link");
    wait_for_text("too large for a link");
    assert!(!browser.has("button", "Copy link"));
    let downloads = Downloads::capture(&browser);
    browser.click("button", "Download scenario file");
    assert!(downloads.wait_for("consistory.scn").starts_with(b"protocol epidemics\n"));
    browser.click("button", "ShiViz log");
    wait_for_text("this format is limited to");
    page.assert_no_errors();
}
