//! The benchmark of the grader.

use crate::print;
use crate::scripts::GRADE;
use consistory_browser_tests::{Browser, Engine, Page, sites, strings};
use serde_json::json;
use std::time::Duration;

/// Measures, for each built-in challenge, how long the page takes to grade a submission. The submitted link is the
/// challenge's initial run, without any edits.
pub(crate) fn links() {
    let site = sites::strict();
    let browser = Browser::start(Engine::Chromium).with_deadline(Duration::from_mins(15));
    let page = Page::open(&browser, &format!("{}?lang=en#/course/grade", site.address()));
    browser.wait_for_element(".course-drop");
    // The first two options of the list are not challenges.
    let ids = strings(
        &browser.execute("return [...document.querySelectorAll('option')].slice(2).map((option) => option.value)", &[]),
    );
    let grading_ms = |id: &String| {
        page.set_fragment(&format!("#/course/challenge/{id}"));
        browser.wait_for_element(".course-goals");
        page.wait_until_paused();
        let link = page.attribute("data-link");
        page.set_fragment("#/course/grade");
        browser.wait_for_element(".course-drop");
        browser.execute_async(GRADE, &[json!(id), json!(link)]).as_f64().expect("a time in milliseconds")
    };
    let mut times: Vec<(f64, &String)> = ids.iter().map(|id| (grading_ms(id), id)).collect();
    times.sort_by(|(one, _), (other, _)| one.total_cmp(other));
    let (median, _) = times[times.len() / 2];
    let (longest, slowest_challenge) = times[times.len() - 1];
    print("grading_ms_median", median, "ms");
    print("grading_ms_max", longest, &format!("ms ({slowest_challenge})"));
}
