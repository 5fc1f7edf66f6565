//! Tests of the canvas on which the cluster view paints messages. The canvas must cover only the part of the view that
//! is painted on. It must not show a message before the sender's card shows the state that caused the message.

use consistory_browser_tests::{Browser, Engine, Page, sites};
use serde_json::json;

/// Watches 60 frames, and returns three flags. Each flag is set if its condition held in any frame:
///
/// - `painted`: something was painted.
/// - `narrow`: the canvas was narrower than the view on both sides.
/// - `clipped`: paint touched an edge of the canvas that is inside the view.
const WATCH_FRAMES: &str = "
    const done = arguments[0];
    const canvas = document.querySelector('.stage .canvas');
    const hasPaint = (x, width) => canvas.getContext('2d').getImageData(x, 0, width, canvas.height).data.some(Boolean);
    const tolerancePx = 1;
    const found = { painted: false, narrow: false, clipped: false };
    (async () => {
      for (let frame = 0; frame < 60; frame++) {
        await new Promise(requestAnimationFrame);
        const canvasBox = canvas.getBoundingClientRect();
        const viewBox = canvas.parentElement.getBoundingClientRect();
        const hasLeftGap = canvasBox.left > viewBox.left + tolerancePx;
        const hasRightGap = canvasBox.right < viewBox.right - tolerancePx;
        found.painted ||= hasPaint(0, canvas.width);
        found.narrow ||= hasLeftGap && hasRightGap;
        found.clipped ||= (hasLeftGap && hasPaint(0, 1)) || (hasRightGap && hasPaint(canvas.width - 1, 1));
      }
      done(found);
    })();";

pub(crate) fn is_narrower_than_the_view_and_clips_nothing(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    browser.resize(1440, 900);
    let page = Page::open(&browser, &format!("{}?lang=en&stops=0&autoplay=0#/p/raft/start?t=196ms", site.address()));
    page.wait_until_paused();
    browser.settle();
    page.play();
    assert_eq!(browser.execute_async(WATCH_FRAMES, &[]), json!({ "painted": true, "narrow": true, "clipped": false }));
    page.assert_no_errors();

    // Two moments at which painting reaches far to the side: a client's write, and the repair of the logs.
    for (arrangement, time) in [("Ring", 40), ("Rows", 290)] {
        // The page ignores `case`. It makes the URLs differ before the `#`, so that the page is loaded again.
        let query = format!("lang=en&stops=0&autoplay=0&case={arrangement}");
        let page = Page::open(&browser, &format!("{}?{query}#/p/raft/log-replication?t={time}ms", site.address()));
        browser.click("button", arrangement);
        browser.select("Speed", "1/20×");
        page.play();
        let observed = browser.execute_async(WATCH_FRAMES, &[]);
        assert_eq!([&observed["painted"], &observed["clipped"]], [true, false], "{arrangement}");
        page.assert_no_errors();
    }
}

/// Delays every third frame by 60 ms, so that the cards are rendered less often than the canvas is painted. Each time
/// the canvas paints n1's vote message, the script appends a boolean to `window.votes`. The boolean says whether n1's
/// card already shows that n1 has voted for the value 7.
const WATCH_VOTES: &str = "
    window.votes = [];
    const cards = () => [...document.querySelectorAll('.stage svg text')].map((text) => text.textContent).join();
    const fillText = CanvasRenderingContext2D.prototype.fillText;
    CanvasRenderingContext2D.prototype.fillText = function (text, ...rest) {
      if (text.startsWith('Vote')) window.votes.push(/votes 7|voted 7/.test(cards()));
      fillText.call(this, text, ...rest);
    };
    let frames = 0;
    const delay = () => {
      frames += 1;
      const delayMs = frames % 3 === 0 ? 60 : 0;
      const until = performance.now() + delayMs;
      while (performance.now() < until) { /* Block the page. */ }
      if (window.votes.length < 5) requestAnimationFrame(delay);
    };
    delay();";

pub(crate) fn message_waits_for_the_card_of_its_sender(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let address = format!("{}?lang=en&stops=0&autoplay=0#/p/majority-vote/decides?t=25ms", site.address());
    let page = Page::open(&browser, &address);
    page.wait_until_paused();
    let messages_text = || browser.execute("return document.querySelector('.messages-text')?.textContent ?? ''", &[]);
    browser.wait_until("the request in the list of messages for screen readers", || {
        messages_text().as_str()?.contains("c1 → n1").then_some(())
    });
    browser.execute(WATCH_VOTES, &[]);
    page.play();
    let votes = browser.wait_until("five frames with a vote", || {
        browser.execute("return window.votes", &[]).as_array().filter(|votes| votes.len() >= 5).cloned()
    });
    assert!(votes.iter().all(|has_voted| has_voted == true), "{votes:?}");
    page.assert_no_errors();
}
