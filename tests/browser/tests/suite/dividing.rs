//! Drawing a line across the stage partitions nodes and clients, while a swipe scrolls the page.

use consistory_browser_tests::{Browser, Engine, Key, Page, sites};
use serde_json::{Value, json};

/// A paused run of five servers in which n4 is the leader.
const LED_BY_N4: &str = "?lang=en&autoplay=false#/p/raft/start?t=400ms";

pub(crate) fn clients_stand_on_a_side(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    // Tall enough for the clients to be placed below the ring.
    browser.resize(1440, 1000);
    let page = Page::open(&browser, &format!("{}{LED_BY_N4}", site.address()));
    page.rest();
    // Drag from the right of n1 down to between the two clients.
    browser.drag_over("region", "Stage", [0.66, 0.03], [0.5, 0.97]);
    browser.until("a wall between the clients", || {
        let label = label(&browser)?;
        (label.contains("{n1 n4 n5 c1}") && label.contains("{n2 n3 c2}")).then_some(())
    });

    write(&browser, "c1");
    write(&browser, "c2");
    browser.choose("Speed", "1/10×");
    page.play();
    page.wait_for_operation("c1", "✓", "x ← 1· n4");
    assert!(browser.has("region", "c1, x ← 1, answered by n4"), "{:?}", browser.names("region"));
    browser.until("c2 to turn to n2", || {
        page.operations("c2").iter().any(|shown| shown.contains("asks n2")).then_some(())
    });
    browser.until("the event", || {
        let said = "return document.body.textContent.includes('c2 has no answer yet and asks n2')";
        browser.script(said, &[]).as_bool().filter(|said| *said)
    });
    page.assert_well();
}

fn label(browser: &Browser) -> Option<String> {
    browser.script("return document.querySelector('.wall-label')?.textContent ?? null", &[]).as_str().map(str::to_owned)
}

fn write(browser: &Browser, client: &str) {
    browser.click("button", &format!("Send a request as {client}"));
    browser.fill("Operation", "write x 1");
    browser.click("button", "Send");
    browser.until("the dialog to close", || (!browser.has("button", "Send")).then_some(()));
}

/// Touches the screen at `from`, calls `while_held`, drags to `to` and releases. Coordinates are window pixels.
fn touch(browser: &Browser, from: [f64; 2], to: [f64; 2], meanwhile: impl FnOnce()) {
    let send = |kind: &str, at: Option<[f64; 2]>| {
        let points: Vec<Value> = at.iter().map(|[x, y]| json!({ "x": x, "y": y })).collect();
        browser.chromium("Input.dispatchTouchEvent", json!({ "type": kind, "touchPoints": points }));
    };
    send("touchStart", Some(from));
    meanwhile();
    for step in 1..=12 {
        let part = f64::from(step) / 12.0;
        send("touchMove", Some([from[0] + (to[0] - from[0]) * part, from[1] + (to[1] - from[1]) * part]));
    }
    send("touchEnd", None);
}

pub(crate) fn a_swipe_scrolls_the_page_around(engine: Engine) {
    let site = sites::strict();
    let source = format!("{}{}", site.address(), LED_BY_N4.replace("?lang", "?embed=1&lang"));
    let host = sites::Host::new(&format!(
        "<!doctype html><html lang=en><title>Course</title><meta name=viewport content='width=device-width'><body style='margin:0'><p style='height:200px'>Before</p>
         <iframe src='{source}' title='A run' width=380 height=420 style='border:0'></iframe><p style='height:2000px'>After</p>"
    ));
    let browser = Browser::start(engine);
    let phone = json!({ "width": 390, "height": 844, "deviceScaleFactor": 1, "mobile": true });
    browser.chromium("Emulation.setDeviceMetricsOverride", phone);
    browser.chromium("Emulation.setTouchEmulationEnabled", json!({ "enabled": true }));
    browser.load(&host.address());
    browser.enter_frame();
    Page::here(&browser).rest();
    browser.leave_frame();
    let top = browser.script("return document.querySelector('iframe').getBoundingClientRect().top", &[]);
    let top = top.as_f64().expect("a place");
    let at = |x: f64, y: f64| [x, top + y];
    let in_frame = |look: &dyn Fn() -> Option<String>| {
        browser.enter_frame();
        let seen = look();
        browser.leave_frame();
        seen
    };
    let scrolled = || browser.script("return scrollY", &[]).as_f64().unwrap_or_default();
    let go_back = || {
        browser.until("the page to be back", || {
            // Momentum scrolling continues for a while.
            let was = scrolled();
            browser.script("scrollTo({ top: 0, behavior: 'instant' })", &[]);
            (was < 1.0).then_some(())
        });
    };

    // Swipe once from the empty stage and once from a card.
    for from in [at(190.0, 130.0), at(80.0, 85.0)] {
        touch(&browser, from, [from[0], from[1] - 120.0], || ());
        browser.until("the page to scroll", || (scrolled() > 50.0).then_some(()));
        go_back();
        assert_eq!(in_frame(&|| label(&browser)), None, "a swipe draws no wall");
    }
    let wheel = json!({ "type": "mouseWheel", "x": 190, "y": top + 130.0, "deltaX": 0, "deltaY": 120 });
    browser.chromium("Input.dispatchMouseEvent", wheel);
    browser.until("the wheel to scroll", || (scrolled() > 50.0).then_some(()));
    go_back();

    let (left, right) = (at(10.0, 112.0), at(370.0, 112.0));
    let held = "return document.querySelector('.fingertip-holds') && 'held'";
    let holds = || in_frame(&|| browser.script(held, &[]).as_str().map(str::to_owned));
    touch(&browser, left, right, || {
        browser.until("the finger to hold", holds);
    });
    browser.until("a wall after a long press", || in_frame(&|| label(&browser)));
    assert!(scrolled() < 1.0, "who draws does not scroll");

    the_button_draws_one_wall(&browser, &site.address());
}

/// Runs on the top-level page, because device emulation does not apply to a cross-origin frame.
fn the_button_draws_one_wall(browser: &Browser, site: &str) {
    let page = Page::open(browser, &format!("{site}{LED_BY_N4}"));
    page.rest();
    browser.click("button", "Divide the network");
    browser.until("a way to cancel", || browser.has("button", "Draw a line *").then_some(()));
    browser.key(&Key::Escape);
    browser.until("Escape to cancel", || browser.has("button", "Divide the network").then_some(()));
    touch(browser, [195.0, 200.0], [195.0, 500.0], || ());
    assert_eq!(label(browser), None, "a swipe draws no wall");
    browser.click("button", "Divide the network");
    browser.until("a way to cancel", || browser.has("button", "Draw a line *").then_some(()));
    touch(browser, [195.0, 200.0], [195.0, 500.0], || ());
    browser.until("a wall at once", || label(browser));
    browser.until("one press to be for one wall", || browser.has("button", "Divide the network").then_some(()));
    page.assert_well();
}
