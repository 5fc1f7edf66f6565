//! Weak consistency in the page: collaborative editing, plots, logical clocks, the map of consistency models, and CAP.

use consistory_browser_tests::{Browser, Engine, Key, Page, sites, untranslated, violations};
use serde_json::json;

pub(crate) fn says(browser: &Browser, selector: &str, words: &str) {
    let script = "return [...document.querySelectorAll(arguments[0])].map((one) => one.textContent).join()";
    browser.until(format!("{selector} to say {words}"), || {
        browser.script(script, &[json!(selector)]).as_str()?.contains(words).then_some(())
    });
}

fn texts_are(browser: &Browser, wanted: [&str; 2]) {
    let script = "return [...document.querySelectorAll('.editor input')].map((field) => field.value)";
    browser.until(format!("{wanted:?}"), || (browser.script(script, &[]) == json!(wanted)).then_some(()));
}

pub(crate) fn two_type_into_one_text(engine: Engine) {
    let (site, browser) = (sites::strict(), Browser::start(engine));
    let page = Page::open(
        &browser,
        &format!("{}?lang=en&autoplay=0&stops=0#/p/crdt-text/corrected-and-gone?t=1s", site.address()),
    );
    texts_are(&browser, ["i", "i"]);
    says(&browser, ".editor del", "lk");
    browser.choose("Speed", "1×");
    browser.on(".editor button", "click()");
    says(&browser, ".editor button", "Reconnect");
    browser.focus("textbox", "Type at n1");
    browser.key(&Key::Home);
    browser.keys("<b> ");
    browser.focus("textbox", "Type at n2");
    browser.key(&Key::End);
    browser.keys("cex");
    browser.key(&Key::Backspace);
    browser.key(&Key::Left);
    texts_are(&browser, ["<b> i", "ice"]);
    // The field keeps the focus, and its caret stays after the "c".
    browser.on(".editor button", "click()");
    texts_are(&browser, ["<b> ice"; 2]);
    browser.keys("icl");
    texts_are(&browser, ["<b> icicle"; 2]);

    // Text from an input method is not replicated until the composition ends.
    let composes = "const field = document.activeElement; field.dispatchEvent(new CompositionEvent('compositionstart'));
        for (const text of ['niunai', '奶']) { field.value = '<b> icicle' + text; field.dispatchEvent(new InputEvent('input')); }
        field.dispatchEvent(new CompositionEvent('compositionend'))";
    browser.script(composes, &[]);
    texts_are(&browser, ["<b> icicle奶"; 2]);
    assert_eq!(browser.script("return document.body.textContent.includes('niunai')", &[]), json!(false));
    page.pause();
    assert_eq!(violations(&browser), [""; 0], "{engine:?}");
    page.assert_well();
}

pub(crate) fn pictures_say_what_was_measured(engine: Engine) {
    let (site, browser) = (sites::strict(), Browser::start(engine));
    let page = Page::open(
        &browser,
        &format!("{}?lang=en&autoplay=0&stops=0#/p/data-sync/one-of-1024?t=400ms", site.address()),
    );
    says(&browser, ".plot", "Hashes: 21. Entries found to differ: 1 of 1,024");
    says(&browser, ".plot-column", "389");
    page.go("#/p/chandy-lamport/counted-twice?t=200ms");
    says(&browser, ".plot", "none may: 1");
    page.go("#/p/crdt-counter/ten-and-one?t=1s");
    says(&browser, ".join-state:last-child", "12 (n1:+11 n2:+1)");
    page.go("#/p/quorum-store/how-stale?t=1s");
    says(&browser, ".plot", "al., 5");
    browser.click("button", "LinkedIn, SSD");
    says(&browser, ".plot", "al., 2.");
    assert_eq!(violations(&browser), [""; 0], "{engine:?}");

    page.go("#/p/clocks/two-is-not-before-three?t=95ms");
    says(&browser, ".board", "[0 0 3]");
    says(&browser, "[role=tab]", "Stamps");
    browser.click("tab", "Space-time");
    for (written, name) in [("n3 writes y = 3", "A · n3"), ("n1 writes x = 1", "B · n1")] {
        let presses = "[...document.querySelectorAll('.event-button')].find((one) => one.textContent.includes(arguments[0])).click()";
        says(&browser, ".stamps", "Select two events");
        browser.script(presses, &[json!(written)]);
        says(&browser, ".stamps", name);
    }
    says(&browser, ".stamps", "false causality");

    page.go("#/vs/strong-and-weak?t=4500ms");
    says(&browser, "[aria-label='Consistent, not available']", "Raft");
    says(&browser, "[aria-label='Available, not consistent']", "CRDT registers");
    page.assert_well();
}

pub(crate) fn the_map_shows_what_separates_models(engine: Engine) {
    let (site, browser) = (sites::strict(), Browser::start(engine));
    for (language, tab, name) in [("en", "History", "Map of consistency models"), ("zh", "历史", "一致性模型图谱")]
    {
        let page = Page::open(
            &browser,
            &format!("{}?lang={language}&autoplay=0&stops=0#/p/clocks/who-was-last?t=200ms", site.address()),
        );
        browser.click("tab", tab);
        browser.click("button", name);
        browser.on(".atlas-arrow", "focus()");
        browser.key(&Key::Enter);
        let [holds, fails] = if language == "en" { ["equential", "inearizable"] } else { ["顺序", "线性"] };
        says(&browser, ".atlas-example > .state-good", holds);
        says(&browser, ".atlas-example > .state-bad", fails);
        // The order that explains a stale read ends with the write.
        browser.on(".atlas-example button", "click()");
        says(&browser, ".atlas-example .witness-told", "x←1");
        assert_eq!(violations(&browser), [""; 0], "{engine:?}");
        if language == "zh" {
            assert_eq!(untranslated(&browser), [""; 0]);
        }
        page.assert_well();
    }
}
