//! The page embedded in a page of another origin: as an iframe, in a sandbox, and as a custom element.

use consistory_browser_tests::{Browser, Engine, Key, Page, sites};
use serde_json::{Value, json};

/// The embedded scenario.
const RUN: &str = "#/p/raft/leader-election";

/// Returns a host page that records the embed's messages and can send it requests.
pub(crate) fn host(frame: &str) -> String {
    format!(
        "<!doctype html><html lang=en><title>Host</title><body>
        <script>
          window.received = [];
          addEventListener('message', (event) => {{
            if (event.data?.context === 'consistory') received.push({{ origin: event.origin, ...event.data }});
          }});
          let requests = 0;
          window.request = (method, value, version = 1) => {{
            requests += 1;
            const listener = `request-${{requests}}`;
            const message = {{ context: 'consistory', version, method, value, listener }};
            document.querySelector('iframe').contentWindow.postMessage(message, '*');
            return listener;
          }};
        </script>
        {frame}"
    )
}

/// Sends a request to the embed and waits for the response.
pub(crate) fn request(browser: &Browser, method: &str, value: Value) -> Value {
    let listener = browser.execute("return window.request(...arguments)", &[json!(method), value]);
    browser.wait_until(format!("a response to {method}"), || {
        let script = "return window.received.find((one) => one.listener === arguments[0]) ?? null";
        let response = browser.execute(script, std::slice::from_ref(&listener));
        (!response.is_null()).then(|| response["value"].clone())
    })
}

/// Waits for an event of the embed, and returns its message.
pub(crate) fn wait_for_event(browser: &Browser, event: &str) -> Value {
    browser.wait_until(format!("the event {event}"), || {
        let script =
            "return window.received.find((one) => one.event === arguments[0] && one.listener === undefined) ?? null";
        let message = browser.execute(script, &[json!(event)]);
        (!message.is_null()).then_some(message)
    })
}

pub(crate) fn works_in_cross_origin_frame(engine: Engine) {
    let site = sites::strict();
    let source = format!("{}?embed=1&lang=en&stops=0{RUN}", site.address());
    let frame = format!("<iframe src='{source}' title='A run' width=640 height=400></iframe>");
    let host = sites::Host::new(&host(&frame));
    let browser = Browser::start(engine);
    browser.load(&host.address());
    let ready = wait_for_event(&browser, "ready");
    assert_eq!(ready["origin"], json!(site.address_at("127.0.0.1").trim_end_matches("/some/sub/path/")));
    assert_eq!(ready["value"]["scenario"], json!("raft/leader-election"));
    assert!(wait_for_event(&browser, "resize")["value"]["height"].as_f64().is_some_and(|height| height >= 400.0));

    exercise_api(&browser);
    browser.enter_frame();
    use_controls(&Page::attach(&browser));
}

/// Calls every method of the embedding API.
fn exercise_api(browser: &Browser) {
    assert_eq!(request(browser, "play", Value::Null)["playing"], json!(true));
    let states = |script: &str| browser.execute(script, &[]).as_u64().unwrap_or(0);
    browser.wait_until("states while it plays", || {
        (states("return received.filter((one) => one.event === 'state').length") > 2).then_some(())
    });
    assert_eq!(request(browser, "pause", Value::Null)["playing"], json!(false));
    let at_end = request(browser, "seek", json!(101.207));
    assert_eq!(at_end["digest"], json!("7c60fd6861af23de"), "the end of the transcript of leader-election");
    assert_eq!(at_end["time"], json!(101.207));
    assert_eq!(request(browser, "get", json!("state")), at_end);
    let back = request(browser, "step", json!("back"));
    assert!(back["step"].as_u64() < at_end["step"].as_u64(), "{back}");
    assert_eq!(request(browser, "step", json!("forward"))["digest"], at_end["digest"]);
    assert!(request(browser, "get", json!("link")).as_str().is_some_and(|link| link.starts_with("#/")));
    assert!(request(browser, "get", json!("scenario")).as_str().is_some_and(|text| text.contains("protocol raft")));
    let problem = |method: &str, value: Value| request(browser, method, value)["problem"].as_str().map(str::to_owned);
    assert!(problem("load", json!("#/s/1damaged")).is_some_and(|message| message.starts_with("This link is damaged")));
    assert!(problem("seek", json!(-1)).is_some());
    assert!(problem("seek", json!("soon")).is_some());
    assert!(problem("explode", Value::Null).is_some());
    assert_eq!(request(browser, "load", json!("#/p/raft/split-vote"))["scenario"], json!("raft/split-vote"));
    // A request with another API version gets no response, but the next valid request does.
    let other = browser.execute("return window.request('pause', null, 2)", &[]);
    assert_eq!(request(browser, "load", json!(RUN))["scenario"], json!("raft/leader-election"));
    let responses = "return received.filter((one) => one.listener === arguments[0]).length";
    assert_eq!(browser.execute(responses, &[other]), json!(0));
}

/// Uses the controls inside the frame as a visitor would.
fn use_controls(page: &Page) {
    let browser = page.browser();
    page.pause();
    browser.select("Speed", "1/10×");
    page.play();
    let leader = page.wait_for_leader_except(&[]);
    page.click_on_card(&leader, "Crash");
    page.wait_for_role(&leader, "Crashed");
    page.pause();
    assert!(browser.has("link", "Open in Consistory*"), "the embed links to the full page");
    page.assert_no_errors();
}

/// The sandbox allows only scripts, so the page has an opaque origin and storage throws.
pub(crate) fn works_in_sandbox_without_storage(engine: Engine) {
    let site = sites::embeddable();
    let source = format!("{}?embed=1&lang=en&stops=0{RUN}", site.address());
    let frame = format!("<iframe src='{source}' title='A run' sandbox='allow-scripts' width=640 height=400></iframe>");
    let host = sites::Host::new(&host(&frame));
    let browser = Browser::start(engine);
    browser.load(&host.address());
    assert_eq!(wait_for_event(&browser, "ready")["origin"], json!("null"));
    assert_eq!(request(&browser, "pause", Value::Null)["playing"], json!(false));
    assert_eq!(request(&browser, "seek", json!(101.207))["digest"], json!("7c60fd6861af23de"));
    browser.enter_frame();
    let storage = "try { localStorage.length; return 'works'; } catch { return 'throws'; }";
    assert_eq!(browser.execute(storage, &[]), json!("throws"), "otherwise this tests nothing");
    use_controls(&Page::attach(&browser));
}

/// Loads `embed.js` from another origin and uses its custom element.
pub(crate) fn works_as_custom_element(engine: Engine) {
    let site = sites::embeddable();
    let element = format!(
        "<!doctype html><html lang=en><title>Host</title><body style='margin:0'>
        <script>
          window.events = [];
          for (const name of ['ready', 'resize', 'state', 'finding', 'checkpoint']) {{
            addEventListener(`consistory-${{name}}`, (event) => events.push([name, event.detail]), true);
          }}
        </script>
        <script type=module src='{}embed.js'></script>
        <consistory-run run='{RUN}' lang=zh title='一次运行'></consistory-run>",
        site.address()
    );
    let host = sites::Host::new(&element);
    let browser = Browser::start(engine);
    browser.load(&host.address());
    let wait_for_dom_event = |name: &str| {
        browser.wait_until(format!("consistory-{name}"), || {
            let script = "return window.events.some((one) => one[0] === arguments[0])";
            (browser.execute(script, &[json!(name)]) == json!(true)).then_some(())
        });
    };
    wait_for_dom_event("ready");
    wait_for_dom_event("resize");
    let call = |method: &str, value: Value| {
        let script = "const [method, value, done] = arguments;
            document.querySelector('consistory-run')[method](value).then(done, (error) => done(String(error)));";
        browser.execute_async(script, &[json!(method), value])
    };
    call("pause", Value::Null);
    assert_eq!(call("seek", json!(101.207))["digest"], json!("7c60fd6861af23de"));
    wait_for_dom_event("checkpoint");
    let frame = browser.execute(
        "const frame = document.querySelector('consistory-run iframe'); return [frame.title, frame.loading, frame.clientHeight];",
        &[],
    );
    assert_eq!((&frame[0], &frame[1]), (&json!("一次运行"), &json!("lazy")));
    assert!(frame[2].as_f64().is_some_and(|height| (400.0..=720.0).contains(&height)), "{frame}");
    browser.execute("document.querySelector('consistory-run').setAttribute('run', '#/p/raft/split-vote')", &[]);
    browser.wait_until("the other run", || {
        (call("get", json!("state"))["scenario"] == json!("raft/split-vote")).then_some(())
    });
    browser.enter_frame();
    assert_eq!(Page::attach(&browser).attribute("lang").as_deref(), Some("zh-Hans"));
}

/// The element takes its scenario from its text, answers a call made before it is ready, and follows changes of
/// language and theme.
pub(crate) fn custom_element_accepts_inline_scenario(engine: Engine) {
    let site = sites::embeddable();
    let element = format!(
        "<!doctype html><html lang=en><title>Host</title><body style='margin:0'>
        <script>
          window.keys = [];
          addEventListener('consistory-key', (event) => keys.push(event.detail.key), true);
        </script>
        <section lang=zh-CN><consistory-run autoplay=false>
          protocol paxos
          set nodes=5 seed=3
          run 20ms
        </consistory-run></section>
        <script type=module>
          import '{}embed.js';
          window.earlyState = document.querySelector('consistory-run').get('state');
        </script>",
        site.address()
    );
    let host = sites::Host::new(&element);
    let browser = Browser::start(engine);
    browser.load(&host.address());
    let state = browser.execute_async(
        "const done = arguments[0];
        const wait = () => window.earlyState ? window.earlyState.then(done) : requestAnimationFrame(wait);
        wait();",
        &[],
    );
    assert_eq!((&state["protocol"], &state["playing"]), (&json!("paxos"), &json!(false)), "{state}");
    assert_eq!(browser.execute("return document.querySelector('consistory-run').innerText.trim()", &[]), json!(""));

    let set = "document.querySelector('consistory-run').setAttribute(...arguments)";
    let wait_for_attribute = |what: &str, is: &str| {
        browser.enter_frame();
        browser.wait_until(format!("{what} to be {is}"), || {
            (Page::attach(&browser).attribute(what).as_deref() == Some(is)).then_some(())
        });
    };
    wait_for_attribute("lang", "zh-Hans");
    // Click inside the frame to give it the keyboard focus.
    Page::attach(&browser).step("前进一个事件");
    browser.press_key(&Key::PageDown);
    browser.leave_frame();
    browser.wait_until("the key event to reach the host", || {
        (browser.execute("return keys", &[]) == json!(["PageDown"])).then_some(())
    });
    browser.execute(set, &[json!("lang"), json!("en")]);
    browser.execute(set, &[json!("theme"), json!("dark")]);
    wait_for_attribute("lang", "en");
    assert_eq!(Page::attach(&browser).attribute("data-theme").as_deref(), Some("dark"));
}
