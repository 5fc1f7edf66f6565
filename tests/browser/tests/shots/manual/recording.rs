//! Records what a user does in the page, as a GIF with one frame for each action and each result.

use base64::prelude::{BASE64_STANDARD, Engine as _};
use consistory_browser_tests::Browser;
use serde_json::json;

/// The speed at which a frame's palette is computed, from 1 (best colours) to 30 (fastest).
const QUANTISATION_SPEED: i32 = 3;

/// Draws a circle at the mouse pointer, which screenshots leave out. The circle is a popover, so that it can appear
/// above the page's menus. Hiding and showing the popover on every move brings it to the front. The circle stays hidden
/// while the pointer is at the window's left edge, where the camera parks it. The margin of -17px is half of the
/// circle's outer size, and centres the circle on the pointer.
const DRAW_POINTER: &str = "const pointer = document.createElement('div');
    pointer.popover = 'manual';
    pointer.style.cssText = `margin: -17px; padding: 0; width: 28px; height: 28px; box-sizing: content-box;
        border: 3px solid #d55e00; border-radius: 50%; background: #d55e0033; pointer-events: none`;
    document.body.append(pointer);
    addEventListener('pointermove', (event) => {
        pointer.style.inset = `${event.clientY}px auto auto ${event.clientX}px`;
        pointer.togglePopover(false);
        pointer.togglePopover(event.clientX > 0);
    }, true);";

/// The frames that have been recorded.
pub(super) struct Recording<'b> {
    browser: &'b Browser,
    frames: Vec<gif::Frame<'static>>,
}

impl<'b> Recording<'b> {
    /// Starts recording the page that is open.
    pub(super) fn start(browser: &'b Browser) -> Self {
        browser.execute(DRAW_POINTER, &[]);
        Self { browser, frames: Vec::new() }
    }

    /// Adds a picture of the window once it has stopped changing. The GIF shows it for `delay` hundredths of a second.
    pub(super) fn add_frame(&mut self, delay: u16) {
        let mut previous = None;
        let screenshot = self.browser.wait_until("the page to stop changing", || {
            self.browser.settle();
            let current = self.browser.cdp("Page.captureScreenshot", json!({ "format": "png" }));
            let is_unchanged = previous.as_ref() == Some(&current);
            previous = Some(current.clone());
            is_unchanged.then_some(current)
        });
        // Decode the screenshot into RGB pixels.
        let png = BASE64_STANDARD.decode(screenshot["data"].as_str().expect("a screenshot has data")).expect("Base64");
        let mut reader = png::Decoder::new(std::io::Cursor::new(png)).read_info().expect("a PNG");
        let mut pixels = vec![0; reader.output_buffer_size().expect("a size")];
        let info = reader.next_frame(&mut pixels).expect("an image");
        assert_eq!(info.color_type, png::ColorType::Rgb);
        // A GIF stores its size in 16 bits, which is enough for any window.
        let [width, height] = [info.width, info.height].map(|length| u16::try_from(length).expect("the size fits"));
        self.frames
            .push(gif::Frame { delay, ..gif::Frame::from_rgb_speed(width, height, &pixels, QUANTISATION_SPEED) });
    }

    /// Returns the GIF, which repeats.
    pub(super) fn finish(self) -> Vec<u8> {
        let first = &self.frames[0];
        let mut encoder = gif::Encoder::new(Vec::new(), first.width, first.height, &[]).expect("the header is written");
        encoder.set_repeat(gif::Repeat::Infinite).expect("the repeat setting is written");
        for frame in &self.frames {
            encoder.write_frame(frame).expect("the frame is written");
        }
        encoder.into_inner().expect("the end of the GIF is written")
    }
}
