//! The main workflow with a pointer: watch, crash a node, partition, write, rewind, branch and share.

use consistory_browser_tests::{Browser, Engine, Page, sites};

pub(crate) fn works_with_a_pointer(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&stops=0#/p/raft", site.address()));
    assert!(page.is_playing(), "the page opens straight into a live run");
    browser.select("Speed", "1/10×");
    browser.wait_for_element(".next-request"); // Its arrival can wrap the toolbar, which moves the cards.

    let first = page.wait_for_leader_except(&[]);
    page.click_on_card(&first, "Crash");
    page.wait_for_role(&first, "Crashed");
    let second = page.wait_for_leader_except(&[&first]);
    // Pause, so that the next steps do not depend on the browser's speed.
    page.pause();

    let isolated = page.nodes("Follower").into_iter().next().expect("two of five are a leader and a crashed node");
    assert_ne!(isolated, second);
    partition(&page, &[&first, &isolated]);
    write(&page);
    page.play();
    page.wait_for_success("c1", "x = 1");

    let end = page.pause();
    browser.drag_along("slider", "Simulation time", [0.9, 0.2]);
    let past = page.wait_for_position("the cursor to go back", |position| position.time_us < end.time_us);
    assert!(past.time_us > 0 && past.steps < end.steps, "{past:?} after {end:?}");
    let branches = page.branches();

    let other = page.nodes("Follower").into_iter().next().expect("there is always a follower");
    page.click_on_card(&other, "Crash");
    browser.wait_until("another branch", || (page.branches() == [branches[1] + 1; 2]).then_some(()));
    let edited = page.wait_for_position("the edit", |position| position.digest != past.digest);

    share_and_open(&page, &edited.digest);
    go_back_to_the_first_branch(&page);
    page.assert_no_errors();
}

/// Partitions the given nodes from the others through the faults dialog.
fn partition(page: &Page, isolated: &[&str]) {
    let browser = page.browser();
    browser.click("button", "Faults");
    browser.click("tab", "Partition");
    for node in isolated {
        browser.select(&format!("Group of {node}"), "Group 2");
    }
    browser.click("button", "Partition network");
    browser.wait_until("the heal button", || browser.has("button", "Heal network").then_some(()));
    browser.click("button", "Close");
}

fn write(page: &Page) {
    let browser = page.browser();
    browser.click("button", "Request");
    browser.fill("Operation", "write x 1");
    browser.click("button", "Send");
    browser.wait_until("the client's operation", || page.operation("c1"));
}

/// Checks that the share dialog's links open the same position of the same run in another window.
fn share_and_open(page: &Page, digest: &str) {
    let browser = page.browser();
    browser.click("button", "Share link");
    let link = browser.value("textbox", "Link");
    assert!(link.contains("#/s/1"), "an edited run is encoded in its link: {link}");
    assert!(link.chars().count() <= 2_000, "{} characters", link.chars().count());
    browser.call_on(".dialog summary", "click()");
    let chat = browser.value("textbox", "Link for chat apps");
    assert!(browser.value("textbox", "Scenario text").contains("crash "), "the scenario text contains the edit");
    browser.click("button", "Copy link");
    browser.wait_until("the result of copying", || {
        browser.names("status").iter().any(|text| text == "Copied." || text.starts_with("Could not copy")).then_some(())
    });
    browser.click("button", "Close");

    let first = browser.open_window();
    for address in [link, chat] {
        let shared = Page::open(browser, &address);
        assert!(!shared.is_playing(), "a shared run shows the moment at which it was shared");
        assert_eq!(shared.position().digest, digest, "{:?} {address}", browser.engine());
        shared.assert_no_errors();
        assert_eq!(browser.count("status", "i*"), 0, "no notice about another version");
    }
    browser.close_window_and_switch_to(first);
}

fn go_back_to_the_first_branch(page: &Page) {
    let browser = page.browser();
    browser.click("button", "Branches: *");
    browser.click("button", "1. *");
    browser.wait_until("the first branch", || (page.branches()[0] == 1).then_some(()));
}
