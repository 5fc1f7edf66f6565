//! The walkthrough exports as one image per step, and a range of time as a GIF.

use consistory_browser_tests::{Browser, Downloads, Engine, Page, accessibility_violations, sites};
use std::io::{Cursor, Read};

const ARCHIVE: &str = "consistory-walkthrough.zip";
const ANIMATION: &str = "consistory-animation.gif";
const PAUSES: &str = "Pause at each step for long enough to read it";

/// Opens Raft's start-up and the exports for lectures.
fn open<'browser>(browser: &'browser Browser, site: &str) -> (Page<'browser>, Downloads<'browser>) {
    let page = Page::open(browser, &format!("{site}?lang=en&theme=light&autoplay=0#/p/raft/start"));
    browser.click("button", "Share link");
    browser.click("disclosure", "For lectures*");
    (page, Downloads::capture(browser))
}

fn wait_for_text(browser: &Browser, text: &str) {
    browser.wait_until(text, || {
        let shown = browser.execute("return document.querySelector('dialog').innerText;", &[]);
        shown.as_str()?.contains(text).then_some(())
    });
}

fn set_range(browser: &Browser, from: &str, to: &str) {
    browser.fill("From (ms)", from);
    browser.fill("To (ms)", to);
}

/// Returns the names and contents of an archive's files.
fn unpack(archive: Vec<u8>) -> (Vec<String>, Vec<Vec<u8>>) {
    let mut archive = zip::ZipArchive::new(Cursor::new(archive)).expect("a ZIP archive");
    let indices = 0..archive.len();
    let file = |index| {
        let mut file = archive.by_index(index).expect("an entry");
        let mut content = Vec::new();
        file.read_to_end(&mut content).expect("the checksum matches");
        (file.enclosed_name().expect("a plain name").display().to_string(), content)
    };
    indices.map(file).unzip()
}

/// Decodes a PNG file, and returns its size and its bytes row by row.
fn decode_png(file: &[u8]) -> ((u32, u32), Vec<u8>) {
    let mut reader = png::Decoder::new(Cursor::new(file)).read_info().expect("a PNG image");
    let mut pixels = vec![0; reader.output_buffer_size().expect("the image fits in memory")];
    let info = reader.next_frame(&mut pixels).expect("valid pixels");
    ((info.width, info.height), pixels)
}

pub(crate) fn walkthrough_exports_one_image_per_step(engine: Engine) {
    let site = sites::plain();
    let browser = Browser::start(engine);
    let (page, downloads) = open(&browser, &site.address());
    let before = (page.position(), page.attribute("data-link"));

    browser.click("button", "Walkthrough (SVG)");
    let (names, files) = unpack(downloads.wait_for(ARCHIVE));
    assert_eq!(names, ["step-01.svg", "step-02.svg", "step-03.svg", "step-04.svg", "step-05.svg"]);
    let expected = [
        ("All 5 servers start as followers", "1.0", false),
        ("The first server to time out becomes a candidate", "170.2", false),
        ("With 3 of 5 votes", "195.2", true),
        ("Entry 1 is stored on a majority", "221.7", true),
        ("The leader sends AppendEntries every 50 ms", "281.7", true),
    ];
    for ((number, file), (sentence, time, has_leader)) in (1..).zip(files).zip(expected) {
        let svg = String::from_utf8(file).expect("text");
        let (_, drawn) = svg.split_once("</desc>").expect("a description");
        assert!(svg.contains("width=\"960\" height=\"720\""), "step {number}");
        assert!(svg.contains("@font-face"), "step {number} lacks its font");
        // Linked words are elements of their own.
        let words: String = drawn.split('<').filter_map(|part| Some(part.split_once('>')?.1)).collect();
        for text in [&format!("Step {number} of 5 · Time {time} ms"), sentence] {
            assert!(words.contains(text), "step {number} lacks {text}");
        }
        assert_eq!(drawn.contains("n4: Leader"), has_leader, "step {number}");
    }

    browser.click("button", "Walkthrough (PNG)");
    let (names, files) = unpack(downloads.wait_for(ARCHIVE));
    assert_eq!(names, ["step-01.png", "step-02.png", "step-03.png", "step-04.png", "step-05.png"]);
    let (sizes, images): (Vec<_>, Vec<_>) = files.iter().map(|file| decode_png(file)).unzip();
    assert_eq!(sizes, [(1_920, 1_440); 5]);
    for pair in images.windows(2) {
        let half = pair[0].len() / 2;
        let caption = pair[0].len() / 20 * 19;
        assert!(pair[0][..half] != pair[1][..half], "each step has its own cluster");
        assert!(pair[0][caption..] != pair[1][caption..], "each step has its own sentence");
    }
    wait_for_text(&browser, "Exported consistory-walkthrough.zip");
    assert_eq!(accessibility_violations(&browser), [""; 0]);
    assert_eq!((page.position(), page.attribute("data-link")), before);
    page.assert_no_errors();
}

/// Decodes a GIF of 960 by 720 pixels that repeats, has one palette, and is opaque. Returns its frames.
fn decode_gif(file: &[u8]) -> Vec<gif::Frame<'static>> {
    let mut options = gif::DecodeOptions::new();
    options.set_color_output(gif::ColorOutput::RGBA);
    let decoder = options.read_info(file).expect("a GIF");
    assert_eq!((decoder.width(), decoder.height(), decoder.repeat()), (960, 720, gif::Repeat::Infinite));
    let frames: Vec<_> = decoder.into_iter().map(|frame| frame.expect("a valid frame")).collect();
    assert!(frames.iter().all(|frame| frame.palette.is_none()));
    assert_eq!(drawn_pixels(&frames[0]), 960 * 720);
    frames
}

fn drawn_pixels(frame: &gif::Frame<'_>) -> usize {
    frame.buffer.chunks(4).filter(|pixel| pixel[3] != 0).count()
}

pub(crate) fn range_exports_as_a_gif(engine: Engine) {
    let site = sites::plain();
    let browser = Browser::start(engine);
    let (page, downloads) = open(&browser, &site.address());
    let before = (page.position(), page.attribute("data-link"));

    // The election starts at 170.175 ms. No further event happens while its four requests travel.
    set_range(&browser, "169", "175");
    browser.select("Speed", "1/50×");
    browser.click("button", "Animation (GIF)");
    let frames = decode_gif(&downloads.wait_for(ANIMATION));
    let delays: Vec<u16> = frames.iter().map(|frame| frame.delay).collect();
    assert_eq!(delays, [4, 4, delays[2], 4, 4, 4, 4, 4, 4, 150], "a frame every 0.8 ms, and one for the step");
    assert!(delays[2] > 500, "the step stays long enough to be read: {delays:?}");
    for frame in &frames[3..] {
        let drawn = drawn_pixels(frame);
        assert!((600..30_000).contains(&drawn), "only the messages and timers move, but {drawn} pixels changed");
    }
    assert_eq!((page.position(), page.attribute("data-link")), before);

    browser.click("switch", PAUSES);
    browser.click("button", "Animation (GIF)");
    let delays: Vec<u16> = decode_gif(&downloads.wait_for(ANIMATION)).iter().map(|frame| frame.delay).collect();
    assert_eq!(delays, [4, 4, 4, 4, 4, 4, 4, 4, 150]);

    // A range may lie beyond what has been simulated.
    set_range(&browser, "1000", "1002");
    browser.click("button", "Animation (GIF)");
    assert_eq!(decode_gif(&downloads.wait_for(ANIMATION)).len(), 4);
    assert_eq!((page.position(), page.attribute("data-link")), before);
    page.assert_no_errors();
}

pub(crate) fn animation_is_refused_cancelled_or_blocked(engine: Engine) {
    let site = sites::plain();
    let strict = sites::strict();
    let browser = Browser::start(engine);
    let (page, downloads) = open(&browser, &site.address());
    set_range(&browser, "300", "100");
    wait_for_text(&browser, "The second must be later than the first");
    set_range(&browser, "100", "701");
    wait_for_text(&browser, "Choose a higher speed, or end it by 700 ms.");
    browser.click("button", "Animation (GIF)");
    assert!(!browser.has("button", "Cancel"), "a refused export does not start");

    set_range(&browser, "100", "700");
    browser.click("button", "Animation (GIF)");
    let progress = || browser.execute("return document.querySelector('dialog progress')?.value;", &[]).as_u64();
    browser.wait_until("progress", || progress().filter(|frames| *frames > 1));
    browser.click("button", "Cancel");
    // An export that went on would report its next frame.
    browser.execute_async("setTimeout(arguments[0], 1500)", &[]);
    assert_eq!((progress(), downloads.take()), (None, None));
    page.assert_no_errors();

    open(&browser, &strict.address());
    browser.click("button", "Animation (GIF)");
    wait_for_text(&browser, "Content Security Policy blocks generated images");
}

pub(crate) fn animation_shows_a_step_before_the_next_statement(engine: Engine) {
    let site = sites::plain();
    let browser = Browser::start(engine);
    // At 470 ms a step describes the blocked participants, and then the coordinator restarts.
    let address = format!("{}?lang=en&autoplay=0#/p/two-phase-commit/waits-for-in-doubt", site.address());
    let page = Page::open(&browser, &address);
    browser.click("button", "Share link");
    browser.click("disclosure", "For lectures*");
    let downloads = Downloads::capture(&browser);
    set_range(&browser, "470", "470.001");
    browser.click("button", "Animation (GIF)");
    let frames = decode_gif(&downloads.wait_for(ANIMATION));
    let changed = frames.get(1).map_or(0, drawn_pixels);
    assert!(changed > 1_000, "the coordinator restarts after the pause, but only {changed} pixels changed");
    page.assert_no_errors();
}
