//! Tests `fences.js`, which turns a site's code blocks into embedded runs. The page `fences.html` has code blocks in
//! the markup of several static site generators.

use crate::embed_hosts::wait_for;
use consistory_browser_tests::{Browser, Engine, sites};
use serde_json::json;

/// Returns the ids of the sections of `fences.html` that were not converted correctly. A section with a `data-run`
/// attribute must show that run and hide its code block. Any other section must keep its code block visible.
const WRONG_SECTIONS: &str = "return [...document.querySelectorAll('section')].filter((section) => {
        const runs = [...section.querySelectorAll('consistory-run')].map((run) => run.getAttribute('run') ?? run.text);
        const isHidden = section.firstElementChild.style.display === 'none';
        const expectedRun = section.dataset.run ?? '';
        const shouldBeHidden = 'run' in section.dataset;
        return runs.join() !== expectedRun || isHidden !== shouldBeHidden;
    }).map((section) => section.id)";

/// Code blocks become runs. A run survives a change of theme and a re-render of its block, and is removed with its
/// block.
pub(crate) fn blocks_become_runs(engine: Engine) {
    let site = sites::strict();
    // The host's page loads `fences.js` from the simulator's site.
    let host = sites::Host::new(&include_str!("fences.html").replace("src=\"", &format!("src=\"{}", site.address())));
    let browser = Browser::start(engine);
    browser.load(&host.address());
    let titles = "return [...document.querySelectorAll('main iframe')].map((frame) => frame.title)";
    wait_for(&browser, "return Boolean(customElements.get('consistory-run'))", &json!(true));
    // The page imitates a React site. `fences.js` must not change such a page until `data-has-hydrated` is true.
    assert_eq!(browser.execute(titles, &[]), json!([]), "React has not hydrated the page yet");
    browser.execute("document.documentElement.dataset.hasHydrated = true", &[]);
    wait_for(&browser, titles, &json!(["Raft: a timeout"]));
    assert_eq!(browser.execute(WRONG_SECTIONS, &[]), json!([]));
    assert_eq!(
        browser.execute("return document.querySelector('main consistory-run').innerText", &[]),
        "Raft: a timeout"
    );
    // Remove the sections that were just checked. Only the code block in `<main>` remains.
    browser.execute("document.getElementById('markup').remove()", &[]);

    // Calls a method of the `<consistory-run>` element, and waits for its result.
    let call = |method: &str| {
        browser.execute_async(&format!("document.querySelector('consistory-run').{method}.then(arguments[0])"), &[])
    };
    let wait_for_theme = |theme: &str| {
        browser.enter_frame();
        wait_for(&browser, "return getComputedStyle(document.documentElement).colorScheme", &json!(theme));
        browser.leave_frame();
    };
    // The run ends at 100 ms, so playback from 99 ms stops there.
    call("seek(99)");
    call("play()");
    let state = browser.wait_until("the end", || {
        let state = call("get('state')");
        let has_stopped = state["playing"] == false;
        has_stopped.then_some(state)
    });
    assert_eq!(state["time"], json!(100));
    call("seek(42)");
    wait_for_theme("light");
    // Imitate a framework that renders the block again, and a switch to the site's dark theme.
    browser.execute("const pre = document.querySelector('pre'); pre.replaceWith(pre.cloneNode(true))", &[]);
    browser.execute("document.body.className = 'night'", &[]);
    wait_for_theme("dark");
    assert_eq!(call("get('state')")["time"], json!(42));

    // Replace the block by one with an error in its second line.
    browser.execute(
        "document.querySelector('pre').outerHTML = '<pre class=consistory>protocol raft\\ncrash n99</pre>'",
        &[],
    );
    wait_for(&browser, titles, &json!(["Consistory"]));
    wait_for(&browser, r"return /crash n99\s+Line 2/.test(document.body.innerText)", &json!(true));
}
