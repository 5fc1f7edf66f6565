//! The main view draws each protocol's diagram. Native tests check its layout with estimated text widths; these check
//! what only a browser knows.

use std::time::Duration;

use consistory_browser_tests::{Browser, Engine, Page, sites, strings};
use serde_json::json;

use crate::gallery::goldens;

/// Reports the diagram's texts that are smaller than 12 px, leave the view, or overlap each other or a card.
const ILLEGIBLE: &str = r"
    for (const animation of document.querySelector('.drawing').getAnimations({ subtree: true })) animation.finish();
    const view = document.querySelector('.stage').getBoundingClientRect();
    const texts = [...document.querySelectorAll('.drawing text')];
    const found = texts.length > 0 ? [] : ['there is no diagram'];
    const boxes = [...document.querySelectorAll('.card, .client')].map((card) => ['a card', card.getBoundingClientRect()]);
    for (const text of texts) {
      const name = `“${text.textContent}”`;
      const size = parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().a;
      const { left, right, top, height } = text.getBoundingClientRect();
      // The line box is taller than the letters.
      const box = { left: left + 1, right: right - 1, top: top + (height - size) / 2 + 1, bottom: top + (height + size) / 2 - 1 };
      if (size < 11.9) found.push(`${name} is ${size} px`);
      if (box.left < view.left || box.right > view.right || box.bottom > view.bottom) found.push(`${name} leaves the view`);
      for (const [other, { left, right, top, bottom }] of boxes) {
        if (box.left < right && left < box.right && box.top < bottom && top < box.bottom) found.push(`${name} overlaps ${other}`);
      }
      boxes.push([name, box]);
    }
    return found;";

/// The window's width and height, and the query that selects the layout and the language.
const VIEWS: [(u32, u32, &str); 3] =
    [(1440, 900, "lang=zh"), (760, 585, "lang=en&embed=1&story=1"), (390, 844, "lang=en")];

/// Checks the end of one scenario per protocol.
pub(crate) fn texts_are_legible_in_the_real_font(engine: Engine) {
    let (site, mut found) = (sites::strict(), Vec::new());
    let browser = Browser::start(engine).with_deadline(Duration::from_mins(10));
    for (width, height, query) in VIEWS {
        browser.resize(width, height);
        let page = Page::open(&browser, &format!("{}?{query}&autoplay=0", site.address()));
        let mut checked = String::new();
        for golden in goldens() {
            let (id, protocol) = (&golden.id, golden.protocol());
            if protocol == checked {
                continue;
            }
            golden.open(&page);
            browser.settle();
            // A large cluster has its own view.
            if browser.execute("return document.querySelector('.drawing') !== null", &[]) == json!(true) {
                let problems = strings(&browser.execute(ILLEGIBLE, &[]));
                found.extend(problems.into_iter().map(|line| format!("{width}×{height} {id}: {line}")));
                protocol.clone_into(&mut checked);
            }
        }
        page.assert_no_errors();
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

pub(crate) fn diagram_is_drawn_described_and_selectable(engine: Engine) {
    let (site, browser) = (sites::strict(), Browser::start(engine));
    let page =
        Page::open(&browser, &format!("{}?lang=en&theme=light&autoplay=0#/p/raft/log-repair?t=10ms", site.address()));
    page.position();
    let read = |script: &str| browser.execute(&format!("return {script}"), &[]);
    let description = read("document.querySelector('.drawing-text').textContent");
    assert!(
        description.as_str().is_some_and(|text| text.contains("n3, ") && text.contains("There is no leader")),
        "{description}"
    );
    // The note is in the theme's ink.
    let note = "[...document.querySelectorAll('.drawing text')].find((text) => text.textContent.includes('no leader'))";
    assert_eq!(read(&format!("getComputedStyle({note}).fill")), json!("rgb(29, 32, 36)"));

    let name = "[...document.querySelectorAll('.drawing-control')].find((item) => item.textContent === 'n3')";
    read(&format!("{name}.dispatchEvent(new MouseEvent('click', {{ bubbles: true }}))"));
    let selected = || read("document.querySelector('.card-selected .card-name')?.textContent ?? null");
    browser.wait_until("n3 to be selected", || (selected() == json!("n3")).then_some(()));
    page.assert_no_errors();
}
