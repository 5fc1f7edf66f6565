//! The terms in walkthroughs and articles show their definitions on hover, on a tap and from the keyboard.

use crate::weak_consistency::wait_for_text;
use consistory_browser_tests::{Browser, Engine, Key, Page, accessibility_violations, sites};

const IS_WITHIN_THE_WINDOW: &str = "const card = document.querySelector('.definition').getBoundingClientRect();
    return card.left >= 0 && card.top >= 0 && card.right <= innerWidth && card.bottom <= innerHeight";

fn wait_for_card(browser: &Browser, term: &str, is_open: bool) {
    browser.wait_until(format!("the card of {term}: {is_open}"), || {
        (browser.has("dialog", term) == is_open).then_some(())
    });
}

pub(crate) fn terms_show_their_definitions(engine: Engine) {
    let (site, browser) = (sites::strict(), Browser::start(engine));
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0#/p/raft/start", site.address()));
    browser.hover("button", "election timeout");
    wait_for_card(&browser, "Election timeout", true);
    browser.hover("button", "Share link");
    wait_for_card(&browser, "Election timeout", false);

    // Space must not also start playback, and both Escape and Tab lead back to the term.
    for keys in [&[Key::Escape][..], &[Key::Tab, Key::Tab, Key::Tab]] {
        browser.focus("button", "election timeout");
        browser.press_key(&Key::Space);
        wait_for_text(&browser, ".definition:focus", "Election timeout");
        assert_eq!(accessibility_violations(&browser), [""; 0]);
        for key in keys {
            browser.press_key(key);
        }
        wait_for_card(&browser, "Election timeout", false);
        wait_for_text(&browser, ".term:focus", "election timeout");
    }
    assert!(!page.is_playing());

    page.show_panel("Algorithm");
    browser.focus("button", "Log Matching");
    browser.click("button", "Log Matching");
    browser.click("link", "Show it in a run");
    browser.wait_until("the term's run", || {
        page.attribute("data-link").filter(|link| !link.starts_with("#/p/raft/start"))
    });
    assert!(page.position().time_us > 0);
    page.assert_no_errors();
}

pub(crate) fn definitions_fit_a_phone_and_an_embed(engine: Engine) {
    let (site, browser) = (sites::strict(), Browser::start(engine));
    browser.resize(360, 640);
    for (options, name, term, target) in [
        ("lang=zh", "选举超时", "选举超时", ""),
        ("lang=en&embed=1&story=1", "election timeout", "Election timeout", "_blank"),
    ] {
        let page = Page::open(&browser, &format!("{}?{options}&autoplay=0#/p/raft/start", site.address()));
        browser.click("button", name);
        wait_for_card(&browser, term, true);
        assert_eq!(browser.execute(IS_WITHIN_THE_WINDOW, &[]), true, "{options}");
        assert_eq!(browser.execute("return document.querySelector('.definition a').target", &[]), target);
        browser.click("button", name);
        wait_for_card(&browser, term, false);
        page.assert_no_errors();
    }
}
