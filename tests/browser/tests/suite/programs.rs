//! `#/code`: the editor, its sandbox, links and recordings.

use crate::weak_consistency::wait_for_text;
use consistory_browser_tests::{
    Browser, Downloads, Engine, Key, Page, accessibility_violations, drop_file, layout_problems, sites, untranslated,
};
use serde_json::json;

const EDITOR: &str = "document.querySelector('.program-editor')?.shadowRoot";
const VERDICT: &str = ".program-text [role=status]";

fn wait_for_code(browser: &Browser, selector: &str, code: &str) {
    let script = format!("return {EDITOR}?.querySelector(arguments[0])?.textContent.includes(arguments[1])");
    browser.wait_until(code, || (browser.execute(&script, &[json!(selector), json!(code)]) == true).then_some(()));
}

/// Opens an address, and waits for the editor.
pub(crate) fn open<'a>(browser: &'a Browser, address: &str) -> Page<'a> {
    let page = Page::open(browser, address);
    wait_for_code(browser, ".cm-content", "");
    page
}

/// Opens a program whose second line handles a request, and tests it.
fn test_handler(browser: &Browser, code: &str, verdict: &str) {
    drop_file(browser, ".program-source", "node.js", &format!("node.on('echo', (request) => {{\r\n{code}\r\n}});"));
    wait_for_code(browser, ".cm-content", code);
    browser.click("button", "Test");
    wait_for_text(browser, VERDICT, verdict);
}

pub(crate) fn a_challenge_is_typed_tested_and_kept(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en#/course", site.address()));
    browser.wait_for_element(".course-lead");
    assert_eq!(
        browser.execute("return performance.getEntries().some(({ name }) => name.includes('-editor'))", &[]),
        false
    );
    browser.click("link", "1. Echo");
    browser.click("button", "Test");
    wait_for_text(&browser, VERDICT, "got \"Hello\" from n1 for echo(1)");
    wait_for_text(&browser, ".program-run", "got \"Hello\"");
    wait_for_text(&browser, ".program-text h4", "✕ Without faults");
    test_handler(&browser, "request.missing.field;", "in line 2. TypeError");
    wait_for_code(&browser, ".cm-line.error", "missing");
    browser.wait_until("an uncovered toolbar", || {
        (browser.execute("return !document.querySelector('.notice')", &[]) == true).then_some(())
    });
    test_handler(&browser, "node.reply(request, { ...request.body, type: 'echo_ok' });", "Passed");

    // These letters and the space are shortcuts of the page.
    browser.execute(&format!("{EDITOR}.querySelector('.cm-content').focus()"), &[]);
    browser.send_keys("/* craft */");
    wait_for_text(&browser, ".program-run", "The code has changed");
    assert!(!page.is_playing());
    browser.reload();
    wait_for_code(&browser, ".cm-content", "/* craft */");
    wait_for_text(&browser, ".course-chips", "✓1. Echo");
    let downloads = Downloads::capture(&browser);
    browser.click("button", "Save");
    assert!(String::from_utf8(downloads.wait_for("echo.js")).unwrap().contains("/* craft */"));

    // A second tab shares the program, and can undo its replacement.
    let first_tab = browser.open_tab();
    open(&browser, &format!("{}?lang=en#/code/challenge/echo", site.address()));
    drop_file(&browser, ".program-source", "out.txt", "n1 became the leader");
    wait_for_text(&browser, ".notice", "rename it to end in .js");
    drop_file(&browser, ".program-source", "other.js", "// from the second tab");
    wait_for_code(&browser, ".cm-content", "second tab");
    browser.close_window_and_switch_to(first_tab);
    wait_for_code(&browser, ".cm-content", "second tab");
    browser.click("button", "Previous text");
    wait_for_code(&browser, ".cm-content", "/* craft */");
    // The notice does not cover the button.
    wait_for_text(&browser, ".notice", "The code has been replaced");
    browser.click("button", "Previous text");
    wait_for_code(&browser, ".cm-content", "request.missing.field");

    open(&browser, &format!("{}?lang=en#/code/echo", site.address()));
    browser.select("Nodes*", "7");
    browser.reload();
    wait_for_code(&browser, ".cm-content", "");
    assert_eq!(browser.value("combobox", "Nodes*"), "7");
    page.assert_no_errors();
}

/// In a slow browser, such as `WebKitGTK`, the limit of real time comes before some of the others.
pub(crate) fn errors_have_the_verdicts_of_the_command(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page = open(&browser, &format!("{}?lang=en#/code/challenge/echo", site.address()));
    for line in include_str!("../../../../crates/tools/programs/tests/data/errors.tsv").lines().skip(1) {
        let (code, verdict) = line.split_once('\t').unwrap();
        test_handler(&browser, code, verdict);
    }
    page.assert_no_errors();
}

pub(crate) fn excesses_leave_the_page_usable(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page = open(&browser, &format!("{}?lang=en#/code/challenge/echo", site.address()));
    test_handler(&browser, "for (;;);", "endless loop");
    test_handler(&browser, "const again = () => again() + 1; again();", "The recursion is too deep");
    test_handler(&browser, "for (const all = []; ; ) all.push(new Uint8Array(1e6));", "MB of memory");
    test_handler(&browser, "for (;;) node.send('n0', { type: 'x' });", "n1 stopped");
    test_handler(&browser, "for (const all = Array(2000).fill({ a: 1 }); ; ) JSON.stringify(all);", "No verdict");
    let outside = "throw 'sees ' + Function('return [typeof document, typeof fetch, typeof localStorage]')();";
    test_handler(&browser, outside, "sees undefined,undefined,undefined");
    test_handler(&browser, "node.reply(request, { ...request.body, type: 'echo_ok' });", "Passed");
    page.assert_no_errors();
}

pub(crate) fn a_run_is_inspected_and_shared(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page = open(&browser, &format!("{}?lang=en#/code", site.address()));
    browser.click("tab", "Details");
    browser.call_on(".scrubber", "focus()");
    browser.wait_until("a message of the program", || {
        browser.press_key(&Key::Right);
        let select = "const row = [...document.querySelectorAll('.flight-line')].find((row) => row.textContent.includes('gossip'));
            row?.click(); return Boolean(row)";
        (browser.execute(select, &[]) == true).then_some(())
    });
    wait_for_code(&browser, ".cm-line.sender", "node.send(peer");
    browser.click("tab", "Logs");
    wait_for_text(&browser, ".program-logs", "learned 40");
    page.click_on_card("n0", "Crash*");
    page.wait_for_role("n0", "Crashed");
    browser.click("tab", "Share");
    let link = browser.value("textbox", "Link*");
    let position = page.position();

    let page = open(&browser, &link.replace('#', "?lang=en&autoplay=1#"));
    assert!(page.cards().is_empty(), "nothing runs before the click");
    browser.click("button", "Run this program");
    page.wait_for_position("the shared moment", |shown| shown.digest == position.digest);
    browser.click("link", "Consistory*");
    page.wait_for_role("n5", "Follower");
    page.assert_no_errors();
}

/// The native engine made this link, which has a digest. The single-file build has the editor too.
pub(crate) fn a_link_of_the_command_replays_exactly(engine: Engine) {
    let site = sites::SingleFile::bundle();
    let browser = Browser::start(engine);
    let link = include_str!("../../../../crates/tools/programs/tests/data/stale-read.link").trim();
    open(&browser, &format!("{}?lang=en{link}", site.address()));
    browser.click("button", "Run this program");
    wait_for_text(&browser, ".program-failure", "not linearizable");
    assert_eq!(browser.execute("return document.querySelector('.notice')?.textContent ?? ''", &[]), "");
}

pub(crate) fn a_recording_opens_without_the_editor(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0", site.address()));
    // A build without npm lacks this element.
    browser.call_on("meta[name=consistory-editor]", "remove()");
    page.command("Write code");
    wait_for_text(&browser, ".program-source", "Install Node.js");
    drop_file(
        &browser,
        ".program-source",
        "run.jsonl",
        include_str!("../../../../crates/tools/programs/tests/data/recording.jsonl"),
    );
    wait_for_text(&browser, VERDICT, "got \"Hello\" from n0");
    browser.wait_until("the recording's one node", || (page.cards().len() == 1).then_some(()));
    assert!(!browser.has("button", "Faults"));
    browser.click("tab", "Logs");
    wait_for_text(&browser, ".program-logs", "<b>ready</b>");
    page.assert_no_errors();
}

pub(crate) fn a_file_waits_for_the_editor(engine: Engine) {
    const HOLD: &str = "window.consistoryEditor = new Promise((resolve) => { window.releaseEditor = resolve; })";
    const RELEASE: &str = "const script = document.createElement('script');
        script.src = document.querySelector('meta[name=consistory-editor]').content;
        script.onload = () => releaseEditor(consistoryEditor);
        document.body.append(script)";
    let site = sites::plain();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0", site.address()));
    browser.execute(HOLD, &[]);
    page.command("Write code");
    drop_file(&browser, ".program-source", "node.js", "// opened early");
    browser.execute(RELEASE, &[]);
    wait_for_code(&browser, ".cm-content", "// opened early");
    page.assert_no_errors();
}

pub(crate) fn pages_fit_and_are_accessible(engine: Engine) {
    let site = sites::plain();
    let browser = Browser::start(engine);
    let mut found = Vec::new();
    for (address, width, height, tabs, text) in [
        ("lang=en#/code", 1440, 900, 8, "in line 16 at"),
        ("lang=zh&theme=dark#/code/challenge/raft", 360, 740, 9, "currentTerm"),
    ] {
        browser.resize(width, height);
        let page = open(&browser, &format!("{}?{address}", site.address()));
        browser.call_on(".program-toolbar .button-primary + .button", "click()");
        browser.wait_for_element(".program-verdict");
        for tab in 1..=tabs {
            browser.call_on(&format!(".program-main .tab:nth-child({tab})"), "click()");
            if tab == 2 {
                wait_for_text(&browser, ".program-main .tab-panel", text);
            }
            browser.settle();
            let problems =
                [layout_problems(&browser), untranslated(&browser), accessibility_violations(&browser)].concat();
            found.extend(problems.iter().map(|problem| format!("tab {tab} at {width} px: {problem}")));
        }
        page.assert_no_errors();
    }
    assert_eq!(found, [""; 0]);
}
