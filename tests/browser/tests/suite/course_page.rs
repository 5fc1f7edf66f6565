//! A course page that embeds ten runs.

use consistory_browser_tests::{Browser, Engine, sites};
use serde_json::json;
use std::collections::BTreeMap;

/// Returns whether a path names a content-hashed file. These never change and make up most of the download.
fn is_content_hashed(path: &str) -> bool {
    path.contains("/consistory-")
}

pub(crate) fn ten_embeds_share_one_download(engine: Engine) {
    let site = sites::cacheable();
    let run = "<consistory-run run='#/p/raft/start' lang=en></consistory-run>".repeat(10);
    let host = sites::Host::new(&format!(
        "<!doctype html><html lang=en><title>Course</title>
        <script>
          window.ready = 0;
          addEventListener('consistory-ready', () => (ready += 1), true);
        </script>
        <script type=module src='{}embed.js'></script>{run}
        <script>for (const one of document.querySelectorAll('consistory-run')) one.style.height = '20px';</script>",
        site.address()
    ));
    let browser = Browser::start(engine);
    browser.load(&host.address());
    let all = "for (const frame of document.querySelectorAll('iframe')) frame.loading = 'eager'; return ready";
    browser.wait_until("ten runs", || (browser.execute(all, &[]) == json!(10)).then_some(()));
    let mut requests: BTreeMap<String, u32> = BTreeMap::new();
    for path in site.log().into_iter().filter(|path| is_content_hashed(path)) {
        *requests.entry(path).or_default() += 1;
    }
    assert!(requests.len() >= 2, "{requests:?}");
    assert!(requests.values().all(|count| *count == 1), "{engine:?} requested a file twice: {requests:?}");
}
