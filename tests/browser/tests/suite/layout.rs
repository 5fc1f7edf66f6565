//! At common viewport sizes nothing is clipped, nothing overlaps, and the page does not scroll.

use consistory_browser_tests::{Browser, Engine, Page, accessibility_violations, sites};
use serde_json::Value;

/// Width, height, whether embedded.
const SIZES: [(u32, u32, bool); 4] = [(1440, 900, false), (1024, 768, false), (390, 844, false), (640, 400, true)];

/// Reports clipped text, elements that leave the window, and a page that scrolls.
pub(crate) const CLIPPED: &str = r"
    const found = [];
    const root = document.scrollingElement;
    if (root.scrollHeight > root.clientHeight + 1) found.push(`the page scrolls down: ${root.scrollHeight} > ${root.clientHeight}`);
    if (root.scrollWidth > root.clientWidth + 1) found.push(`the page scrolls sideways: ${root.scrollWidth} > ${root.clientWidth}`);
    const name = (element) => {
      const classes = [...element.classList].join('.');
      return `${element.tagName.toLowerCase()}${classes && '.' + classes} “${element.textContent.trim().slice(0, 40)}”`;
    };
    const scrolls = (element) => {
      for (let around = element; around; around = around.parentElement) {
        if (/auto|scroll/.test(getComputedStyle(around).overflowX)) return true;
      }
      return false;
    };
    const holdsText = (element) => [...element.childNodes].some((node) => node.nodeType === 3 && node.textContent.trim());
    for (const element of document.body.querySelectorAll('*')) {
      if (!holdsText(element) || element.closest('.sr-only, .skip-link, svg, select, option, noscript')) continue;
      if (!element.getClientRects().length || !element.checkVisibility({ visibilityProperty: true, opacityProperty: true })) continue;
      const style = getComputedStyle(element);
      if (style.overflowX !== 'visible' && !scrolls(element) && element.scrollWidth > element.clientWidth + 1) {
        found.push(`${name(element)} is cut: ${element.scrollWidth} > ${element.clientWidth}`);
      }
      const box = element.getBoundingClientRect();
      if (!scrolls(element) && (box.right > innerWidth + 1 || box.left < -1)) {
        found.push(`${name(element)} leaves the window: ${Math.round(box.left)} to ${Math.round(box.right)}`);
      }
    }
    return found;";

const OVERLAPS: &str = r"
    const cards = [...document.querySelectorAll('.card, .client')];
    const boxes = cards.map((card) => card.getBoundingClientRect());
    const stage = document.querySelector('.stage').getBoundingClientRect();
    const found = [];
    for (let one = 0; one < cards.length; one += 1) {
      const a = boxes[one];
      const name = (place) => cards[place].getAttribute('aria-label');
      const inside = a.left >= stage.left - 1 && a.right <= stage.right + 1 && a.top >= stage.top - 1 && a.bottom <= stage.bottom + 1;
      if (!inside) found.push(`${name(one)} leaves the stage`);
      for (let other = one + 1; other < cards.length; other += 1) {
        const b = boxes[other];
        const apart = a.right <= b.left + 0.5 || b.right <= a.left + 0.5 || a.bottom <= b.top + 0.5 || b.bottom <= a.top + 0.5;
        if (!apart) found.push(`${name(one)} overlaps ${name(other)}`);
      }
    }
    return found;";

fn lines(found: &Value) -> Vec<String> {
    let found = found.as_array().expect("a list");
    found.iter().filter_map(Value::as_str).map(str::to_owned).collect()
}

/// Runs the checks at every size in both languages and returns all problems.
fn check(browser: &Browser, site: &str, scenario: &str, scripts: &[&str]) -> Vec<String> {
    let mut found = Vec::new();
    for (width, height, embedded) in SIZES {
        browser.resize(width, height);
        for lang in ["en", "zh"] {
            let embed = if embedded { "&embed=1" } else { "" };
            let address = format!("{site}?lang={lang}&autoplay=0{embed}#/p/raft/{scenario}");
            Page::open(browser, &address).wait_until_paused();
            browser.settle();
            let problems = scripts.iter().flat_map(|script| lines(&browser.execute(script, &[])));
            found.extend(problems.map(|line| format!("{width}×{height} {lang} {scenario}: {line}")));
        }
    }
    found
}

/// Both checks share their page loads, which take most of the time.
pub(crate) fn nothing_is_clipped_or_overlaps(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let mut found = ["start?t=300ms", "stale-leader?t=700ms", "cluster-of-nine?t=500ms"]
        .map(|scenario| check(&browser, &site.address(), scenario, &[CLIPPED, OVERLAPS]))
        .concat();
    found.extend(check(&browser, &site.address(), "cluster-of-one?t=100ms", &[OVERLAPS]));
    assert!(found.is_empty(), "{}", found.join("\n"));
}

/// The English and Chinese labels of the buttons that open each dialog.
const DIALOGS: [[&str; 2]; 5] = [
    ["Share link", "分享链接"],
    ["Embed", "嵌入"],
    ["Help and shortcuts", "帮助与快捷键"],
    ["Faults", "故障"],
    ["Request", "请求"],
];

/// On a phone every dialog fits and has no accessibility violation.
pub(crate) fn dialogs_fit_on_a_phone(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let mut found = Vec::new();
    browser.resize(390, 844);
    for (language, lang) in ["en", "zh"].into_iter().enumerate() {
        let address = format!("{}?lang={lang}&autoplay=0#/p/raft/stale-leader?t=600ms", site.address());
        let page = Page::open(&browser, &address);
        page.wait_until_paused();
        for dialog in DIALOGS {
            page.command(dialog[language]);
            browser.settle();
            let problems = [lines(&browser.execute(CLIPPED, &[])), accessibility_violations(&browser)].concat();
            found.extend(problems.into_iter().map(|line| format!("{}: {line}", dialog[language])));
            browser.click("button", ["Close", "关闭"][language]);
        }
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

/// Returns the parameter labels that are covered by their own input fields.
const COVERED: &str = "
    const dials = [...document.querySelectorAll('.dial')].filter((dial) => dial.querySelector('.dial-fields'));
    const isCovered = (dial) => {
      const words = document.createRange();
      words.selectNodeContents(dial.firstElementChild);
      const [name, fields] = [words, dial.querySelector('.dial-fields')].map((one) => one.getBoundingClientRect());
      return name.right > fields.left + 1 && name.top < fields.bottom;
    };
    return dials.length > 0 ? dials.filter(isCovered).map((dial) => dial.firstElementChild.textContent) : null;";

pub(crate) fn parameter_labels_are_not_covered(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0", site.address()));
    browser.resize(1024, 768);
    page.show_panel("Parameters");
    let covered =
        browser.wait_until("the parameters", || Some(browser.execute(COVERED, &[])).filter(|found| !found.is_null()));
    assert_eq!(covered, serde_json::json!([]));
}
