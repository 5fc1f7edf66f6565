//! A SCORM package conforms to its schema, and keeps a learner's best score in an independent runtime.

use crate::course::answer;
use crate::teaching::lesson;
use crate::weak_consistency::wait_for_text;
use consistory_browser_tests::sites::{self, Host};
use consistory_browser_tests::{Browser, Downloads, Engine, Page, Settings, drop_file};
use serde_json::{Value, json};
use std::io::{Cursor, Read};
use std::process::Command;

pub(crate) fn scorm_package_reports_the_score(engine: Engine) {
    let (site, browser) = (sites::embeddable(), Browser::start_with(engine, Settings::ReducedMotion));
    let page = Page::open(&browser, &format!("{}?lang=en#/course/editor", site.address()));
    drop_file(&browser, ".course-source-body", "lesson.md", lesson());
    wait_for_text(&browser, ".course-panel h1", "Surviving a crash");
    let downloads = Downloads::capture(&browser);
    browser.click("disclosure", "Share, embed or print");
    browser.click("button", "Download SCORM package");
    wait_for_text(&browser, ".course-source .field-problem", "Students cannot reach this page");
    let download = || {
        browser.fill("Public address of Consistory", &site.address());
        browser.click("button", "Download SCORM package");
    };
    download();
    let lesson = system(downloads.wait_for("surviving-a-crash-scorm.zip"));
    page.set_fragment("#/course/quiz");
    browser.call_on(".course-topics", "tagName");
    download();
    let quiz = system(downloads.wait_for("quiz-scorm.zip"));

    let launch = |system: &Host| {
        browser.load(&format!("{}system.html", system.address()));
        browser.enter_frame();
        browser.enter_frame();
        Page::attach(&browser)
    };
    let wait_for_result = |expected| {
        browser.leave_frame();
        let result =
            "const { lesson_status, score } = API.cmi.core; return [lesson_status, score.raw, score.max, errors]";
        browser.wait_until(format!("{expected}"), || (browser.execute(result, &[]) == expected).then_some(()));
    };
    launch(&quiz);
    wait_for_text(&browser, ".course-kicker", "Quiz · seed s 1024");
    assert!(!browser.has("link", "Open in Consistory*"));
    wait_for_result(json!(["incomplete", "", "100", []]));

    launch(&lesson);
    browser.click("button", "Next");
    answer(&browser, "Yes", "Right.");
    browser.click("button", "Next");
    wait_for_text(&browser, ".course-ending", "Lesson completed");
    // A second attempt does not lower the score.
    browser.click("button", "Take it again");
    browser.click("button", "Next");
    wait_for_text(&browser, "#course-question", "Does the write succeed?");
    assert_eq!(browser.execute("return document.querySelector('.course-option.tone-good')", &[]), json!(null));
    answer(&browser, "No", "Your answer is wrong.");
    assert_eq!(browser.execute("return localStorage.getItem('consistory.course.progress')", &[]), json!(null));
    wait_for_result(json!(["completed", "100", "100", []]));
    browser.execute("document.querySelector('iframe').src = 'about:blank'", &[]);
    browser
        .wait_until("LMSFinish", || (browser.execute("return API.isTerminated()", &[]) == json!(true)).then_some(()));
    let ending = browser.execute("const { exit, session_time } = API.renderCMIToJSONObject().cmi.core; return [exit, session_time > '00:00:00', calls.at(-2)]", &[]);
    assert_eq!(ending, json!(["suspend", true, "LMSCommit"]));
    revisit(&browser);
}

/// Launches the lesson again in runtimes that are forgetful, read-only or failing, and reports half of its points.
fn revisit(browser: &Browser) {
    let saved = browser.execute("return API.renderCMIToJSONObject().cmi.suspend_data", &[]);
    let report = "const launcher = frames[0], frame = launcher.document.querySelector('iframe');
        if (!frame?.src) return null;
        const data = { context: 'consistory', event: 'score', value: { score: 1, max: 2, complete: false, assigned: true } };
        launcher.dispatchEvent(new MessageEvent('message', { data, source: frame.contentWindow, origin: new URL(frame.src).origin }));
        return true;";
    let state = "const { score, lesson_status } = API.cmi.core;
        return [frames[0].document.querySelector('p:not([hidden])')?.id ?? 'saved', calls.includes('LMSSetValue') && `${score.raw} ${lesson_status}`]";
    let cases: [(Value, &str, Value); 5] = [
        (json!({ "suspend_data": saved }), "", json!(["saved", "100 completed"])),
        (json!({ "core": { "lesson_mode": "review" } }), "", json!(["review", false])),
        (json!({ "core": { "credit": "no-credit" } }), "", json!(["review", false])),
        (json!({}), "LMSInitialize", json!(["unsaved", false])),
        (json!({}), "LMSCommit", json!(["unsaved", "50 incomplete"])),
    ];
    for (stored, failing, expected) in cases {
        browser.execute("start(...arguments)", &[stored.clone(), json!(failing)]);
        browser.wait_until("the launcher", || browser.execute(report, &[]).as_bool());
        assert_eq!(browser.execute(state, &[]), expected, "{stored} {failing}");
        if !failing.is_empty() {
            browser.execute("failing = ''", &[]);
            browser.wait_until("a retry", || {
                (browser.execute(state, &[]) == json!(["saved", "50 incomplete"])).then_some(())
            });
        }
    }
}

/// Validates a manifest against the schemas of SCORM 1.2.
fn validate(manifest: &[u8]) {
    let script = "const { CONSISTORY_XMLLINT, CONSISTORY_SCORM_SCHEMAS } = process.env;
        const preload = ['adlcp_rootv1p2.xsd', 'imscp_rootv1p1p2.xsd', 'ims_xml.xsd'].map((fileName) =>
          ({ fileName, contents: fs.readFileSync(path.join(CONSISTORY_SCORM_SCHEMAS, fileName), 'utf8') }));
        require(CONSISTORY_XMLLINT).validateXML({ xml: process.argv[1], schema: preload[0].contents, preload })
          .then(({ valid, rawOutput }) => console.log(valid ? 'valid' : rawOutput));";
    let output =
        Command::new("node").args(["-e", script, str::from_utf8(manifest).unwrap()]).output().expect("Node.js");
    assert_eq!(String::from_utf8_lossy(&output.stdout), "valid\n", "{}", String::from_utf8_lossy(&output.stderr));
}

/// Serves a package, and a page that launches it with a SCORM runtime and records that runtime's errors.
pub(crate) fn system(package: Vec<u8>) -> Host {
    let page = "<!doctype html><html lang=en><title>Course</title><script src=runtime.js></script><body><script>
        var errors, calls, failing, API;
        function start(cmi, method) {
          document.querySelector('iframe')?.remove();
          [errors, calls, failing, API] = [[], [], method, new Scorm12API({})];
          API.loadFromJSON({ cmi });
          const report = API.throwSCORMError.bind(API);
          API.throwSCORMError = (...details) => { errors.push(details); report(...details); };
          for (const name of ['LMSInitialize', 'LMSSetValue', 'LMSCommit', 'LMSFinish']) {
            const call = API[name].bind(API);
            API[name] = (...values) => { calls.push(name); return name === failing ? 'false' : call(...values); };
          }
          document.body.insertAdjacentHTML('beforeend', '<iframe src=index.html width=1200 height=700></iframe>');
        }
        start({ core: { student_id: 's 1024' } });
        </script>";
    let mut files = vec![("system.html".to_owned(), page.into()), ("runtime.js".to_owned(), sites::scorm_runtime())];
    let mut archive = zip::ZipArchive::new(Cursor::new(package)).unwrap();
    for name in ["imsmanifest.xml", "index.html", "launcher.js", "launcher.css"] {
        let mut content = Vec::new();
        archive.by_name(name).unwrap().read_to_end(&mut content).unwrap();
        if name == "imsmanifest.xml" {
            validate(&content);
        }
        files.push((name.to_owned(), content));
    }
    Host::with_files(&files, false)
}
