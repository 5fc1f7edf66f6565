//! Checks that a tutorial's text matches the page.
//!
//! A tutorial writes the labels of controls in **bold**, and puts the page's messages in “quotation marks”. The
//! tutorial's test must find each of these labels and quotations on the page, in the order of the text.

use std::collections::VecDeque;

use consistory_browser_tests::Page;
use consistory_site::repository;

use super::camera::Camera;

const NOTHING: [&str; 0] = [];

/// A tutorial that is being followed.
pub(super) struct Tutorial<'camera> {
    camera: &'camera Camera,
    text: String,
    labels: VecDeque<String>,
    quotations: VecDeque<String>,
}

impl<'camera> Tutorial<'camera> {
    /// Reads a file of `docs/tutorials`.
    pub(super) fn read(camera: &'camera Camera, file: &str) -> Self {
        let path = repository::root().join("docs/tutorials").join(file);
        let text = repository::read_text(&path).expect("the tutorial is readable");
        let unwrapped = text.split_whitespace().collect::<Vec<_>>().join(" ");
        // After splitting at the delimiters, every second piece is a delimited phrase.
        let labels = unwrapped.split("**").skip(1).step_by(2).map(str::to_owned).collect();
        let quotations = unwrapped.split(['“', '”']).skip(1).step_by(2).map(str::to_owned).collect();
        Self { camera, text, labels, quotations }
    }

    /// Asserts that `label` is the tutorial's next label, and returns it.
    #[track_caller]
    pub(super) fn label<'label>(&mut self, label: &'label str) -> &'label str {
        assert_eq!(self.labels.pop_front().as_deref(), Some(label), "the tutorial's next label");
        label
    }

    /// Asserts that `label` is the tutorial's next label, and clicks the control whose name begins with `label`.
    #[track_caller]
    pub(super) fn click(&mut self, role: &str, label: &str) {
        // The `*` matches the rest of the name.
        self.camera.browser.click(role, &format!("{}*", self.label(label)));
    }

    /// Waits until the page shows the tutorial's next quotation.
    #[track_caller]
    pub(super) fn see_quotation(&mut self) {
        self.camera.wait_for_text(&self.quotations.pop_front().expect("the tutorial has another quotation"));
    }

    /// Returns the content of the first code block whose opening line is `opening`. An opening line is a fence of
    /// backticks followed by the name of a language. The block ends at the same fence without the language.
    pub(super) fn block(&self, opening: &str) -> String {
        let fence = opening.trim_end_matches(char::is_alphabetic);
        let (_, rest) = self.text.split_once(&format!("{opening}\n")).expect("the tutorial has this block");
        let (content, _) = rest.split_once(fence).expect("the block is closed");
        content.to_owned()
    }

    /// Asserts that no step was left out.
    pub(super) fn finish(self) {
        assert_eq!(self.labels, NOTHING, "labels that were not used");
        assert_eq!(self.quotations, NOTHING, "quotations that were not seen");
    }
}

/// Clicks a button of the timeline until `node` is a leader.
pub(super) fn step_until_leader(page: &Page, button: &str, node: &str) {
    page.browser().wait_until(format!("{node} to be a leader"), || {
        let before = page.position();
        page.browser().click("button", button);
        page.wait_for_position("a later event", |position| position.steps > before.steps);
        page.browser().settle();
        page.nodes("Leader").into_iter().find(|leader| leader == node)
    });
}
