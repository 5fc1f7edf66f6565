//! Drawing a line across the stage partitions nodes and clients, while a swipe scrolls the page.

use consistory_browser_tests::{Browser, Engine, Key, Page, sites};
use serde_json::{Value, json};

use crate::weak_consistency::wait_for_text;

/// A paused run of five servers in which n4 is the leader.
const LED_BY_N4: &str = "?lang=en&autoplay=false#/p/raft/start?t=400ms";

pub(crate) fn drawn_partition_includes_clients(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    browser.resize(1440, 1000);
    let page = Page::open(&browser, &format!("{}{LED_BY_N4}", site.address()));
    page.wait_until_paused();
    browser.settle();
    // Drag from between the two clients down to between n4 and n3.
    browser.drag_over("region", "Cluster view", [0.955, 0.008], [0.5, 0.97]);
    browser.wait_until("a partition between the clients", || {
        let label = partition_label(&browser)?;
        (label.contains("{n1 n4 n5 c1}") && label.contains("{n2 n3 c2}")).then_some(())
    });

    write(&browser, "c1");
    write(&browser, "c2");
    browser.select("Speed", "1/10×");
    page.play();
    page.wait_for_success("c1", "x = 1");
    assert!(browser.has("region", "c1, x = 1, response from n4"), "{:?}", browser.names("region"));
    page.show_panel("Events");
    wait_for_text(&browser, ".feed", "c2 has no response yet and retries at n");
    page.pause();
    assert!(browser.has("region", "c2, x = 1, *") && !browser.has("region", "c2, x = 1, response*"));

    browser.click("button", "Heal partition");
    wait_for_healing(&browser);
    page.assert_no_errors();
}

pub(crate) fn loop_isolates_a_node(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}{LED_BY_N4}", site.address()));
    page.wait_until_paused();
    browser.settle();
    let script =
        "const { left, top, right, bottom } = document.querySelectorAll('.cards .card')[1].getBoundingClientRect();
        return [[left - 9, top - 9], [right + 9, top - 9], [right + 9, bottom + 9], [left - 9, bottom + 9]];";
    let corners = browser.execute(script, &[]);
    let moves = [1, 2, 3, 0].map(|corner| ("mouseMoved", corner));
    for (kind, corner) in [("mousePressed", 0)].into_iter().chain(moves).chain([("mouseReleased", 0)]) {
        send_mouse_event(&browser, kind, &corners[corner]);
    }
    browser.wait_until("n2 to be isolated", || partition_label(&browser).filter(|label| label.contains("{n2}")));

    let on_the_line = "const line = document.querySelector('.wall-target');
        const at = (tenths) => line.getPointAtLength(line.getTotalLength() * tenths / 10).matrixTransform(line.getScreenCTM());
        const point = [2, 4, 6, 8].map(at).find(({ x, y }) => document.elementFromPoint(x, y) === line);
        return point ? [point.x, point.y] : null;";
    let at = browser.wait_until("a free part of the line", || browser.execute(on_the_line, &[]).as_array().cloned());
    for kind in ["mousePressed", "mouseReleased"] {
        send_mouse_event(&browser, kind, &json!(at));
    }
    wait_for_healing(&browser);
    page.assert_no_errors();
}

pub(crate) fn form_separates_a_client_from_the_only_server(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0", site.address()));
    page.open_scenario("protocol raft\nset nodes=1 clients=1\nrun 10ms");
    browser.click("button", "Faults");
    browser.click("tab", "Partition");
    browser.select("Group of c1", "Group 2");
    browser.click("button", "Partition network");
    browser.wait_until("a partition between the server and the client", || {
        partition_label(&browser).filter(|label| label.contains("{n1}") && label.contains("{c1}"))
    });
    page.assert_no_errors();
}

/// Returns the tooltip of the partition's label, which lists the groups.
fn partition_label(browser: &Browser) -> Option<String> {
    browser.execute("return document.querySelector('.wall-label')?.title ?? null", &[]).as_str().map(str::to_owned)
}

fn wait_for_healing(browser: &Browser) {
    let is_healed = "return document.querySelector('.wall path, .wall-label') === null";
    browser.wait_until("the partition to heal", || (browser.execute(is_healed, &[]) == true).then_some(()));
}

fn send_mouse_event(browser: &Browser, kind: &str, at: &Value) {
    let event = json!({ "type": kind, "x": at[0], "y": at[1], "button": "left", "clickCount": 1 });
    browser.cdp("Input.dispatchMouseEvent", event);
}

fn write(browser: &Browser, client: &str) {
    // A client that is still moving to its side would leave the pointer behind.
    let is_still = "return document.getAnimations()
        .every((one) => !(one instanceof CSSTransition) || one.effect.target.closest('.track'))";
    browser.wait_until("the cards to stop", || (browser.execute(is_still, &[]) == true).then_some(()));
    browser.hover("button", client);
    browser.click("button", &format!("Send a request as {client}"));
    browser.fill("Operation", "write x 1");
    browser.click("button", "Send");
    browser.wait_until("the dialog to close", || (!browser.has("button", "Send")).then_some(()));
}

/// Touches the screen at `from`, calls `while_held`, drags to `to` and releases. Coordinates are window pixels.
fn touch(browser: &Browser, from: [f64; 2], to: [f64; 2], while_held: impl FnOnce()) {
    let send = |kind: &str, at: Option<[f64; 2]>| {
        let points: Vec<Value> = at.iter().map(|[x, y]| json!({ "x": x, "y": y })).collect();
        browser.cdp("Input.dispatchTouchEvent", json!({ "type": kind, "touchPoints": points }));
    };
    send("touchStart", Some(from));
    while_held();
    for step in 1..=12 {
        let fraction = f64::from(step) / 12.0;
        send("touchMove", Some([from[0] + (to[0] - from[0]) * fraction, from[1] + (to[1] - from[1]) * fraction]));
    }
    send("touchEnd", None);
}

pub(crate) fn swipe_scrolls_the_host_page(engine: Engine) {
    let site = sites::strict();
    let source = format!("{}{}", site.address(), LED_BY_N4.replace("?lang", "?embed=1&lang"));
    let host = sites::Host::new(&format!(
        "<!doctype html><html lang=en><title>Course</title><meta name=viewport content='width=device-width'><body style='margin:0'><p style='height:200px'>Before</p>
         <iframe src='{source}' title='A run' width=380 height=420 style='border:0'></iframe><p style='height:2000px'>After</p>"
    ));
    let browser = Browser::start(engine);
    let phone = json!({ "width": 390, "height": 844, "deviceScaleFactor": 1, "mobile": true });
    browser.cdp("Emulation.setDeviceMetricsOverride", phone);
    browser.cdp("Emulation.setTouchEmulationEnabled", json!({ "enabled": true }));
    browser.load(&host.address());
    browser.enter_frame();
    Page::attach(&browser).wait_until_paused();
    browser.leave_frame();
    let top = browser.execute("return document.querySelector('iframe').getBoundingClientRect().top", &[]);
    let top = top.as_f64().expect("a coordinate");
    let at = |x: f64, y: f64| [x, top + y];
    let in_frame = |query: &dyn Fn() -> Option<String>| {
        browser.enter_frame();
        let seen = query();
        browser.leave_frame();
        seen
    };
    let scrolled = || browser.execute("return scrollY", &[]).as_f64().unwrap_or_default();
    let go_back = || {
        browser.wait_until("the page to scroll back to the top", || {
            // Momentum scrolling continues for a while.
            let was = scrolled();
            browser.execute("scrollTo({ top: 0, behavior: 'instant' })", &[]);
            (was < 1.0).then_some(())
        });
    };

    // Swipe once from the empty stage and once from a card.
    for from in [at(190.0, 130.0), at(80.0, 85.0)] {
        touch(&browser, from, [from[0], from[1] - 120.0], || ());
        browser.wait_until("the page to scroll", || (scrolled() > 50.0).then_some(()));
        go_back();
        assert_eq!(in_frame(&|| partition_label(&browser)), None, "a swipe does not draw a partition");
    }
    let wheel = json!({ "type": "mouseWheel", "x": 190, "y": top + 130.0, "deltaX": 0, "deltaY": 120 });
    browser.wait_until("the wheel to scroll", || {
        // Directly after a swipe, a single wheel event sometimes has no effect.
        browser.cdp("Input.dispatchMouseEvent", wheel.clone());
        (scrolled() > 50.0).then_some(())
    });
    go_back();

    let left = at(10.0, 112.0);
    let right = at(370.0, 112.0);
    let held = "return document.querySelector('.fingertip-holds') && 'held'";
    let holds = || in_frame(&|| browser.execute(held, &[]).as_str().map(str::to_owned));
    touch(&browser, left, right, || {
        browser.wait_until("the long press to register", holds);
    });
    browser.wait_until("a partition after a long press", || in_frame(&|| partition_label(&browser)));
    assert!(scrolled() < 1.0, "drawing does not scroll the page");

    button_enables_drawing_once(&browser, &site.address());
}

/// Runs on the top-level page, because device emulation does not apply to a cross-origin frame.
fn button_enables_drawing_once(browser: &Browser, site: &str) {
    let page = Page::open(browser, &format!("{site}{LED_BY_N4}"));
    page.wait_until_paused();
    browser.click("button", "Partition network");
    browser.wait_until("drawing mode", || browser.has("button", "Draw a line *").then_some(()));
    browser.press_key(&Key::Escape);
    browser.wait_until("Escape to cancel", || browser.has("button", "Partition network").then_some(()));
    touch(browser, [195.0, 200.0], [195.0, 500.0], || ());
    assert_eq!(partition_label(browser), None, "a swipe does not draw a partition");
    browser.click("button", "Partition network");
    browser.wait_until("drawing mode", || browser.has("button", "Draw a line *").then_some(()));
    touch(browser, [195.0, 200.0], [195.0, 500.0], || ());
    browser.wait_until("a partition without a long press", || partition_label(browser));
    browser.wait_until("drawing mode to end", || (!browser.has("button", "Draw a line *")).then_some(()));
    page.assert_no_errors();
}
