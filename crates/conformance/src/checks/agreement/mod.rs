//! Checks that the diagram agrees with the run, whatever a user does. On a desktop and on a phone, it must say nothing
//! false about partitions, losses, majorities, commits or waiting requests.
//!
//! A `Frame` is the paused page at one instant. The submodules compare it with the run and with the previous frame.

mod cards;
mod messages;
mod time_axis;

use super::readability;
use crate::figures::{DESKTOP_SCREEN, PHONE_SCREEN, with_wording};
use crate::random_play::RandomPlay;
use crate::suite::Suite;
use consistory_kernel::Time;
use consistory_scene::figure::{Figure, MessageLayer, Viewport};
use consistory_scene::{Scene, Text};
use consistory_session::export::Wording;
use consistory_session::export::svg::Snapshot;
use consistory_session::words::Language;
use consistory_session::{LiveRun, Session};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The number of runs, unless `CONSISTORY_PLAY_SEEDS` overrides it.
const SEEDS: u64 = 20;
/// The number of the user's actions in each run.
const ACTIONS: usize = 8;
/// The screens on which each frame is checked, with their names.
const CHECKED_SCREENS: [(&str, Viewport); 2] = [PHONE_SCREEN, DESKTOP_SCREEN];

/// The defects of a frame. Maps the description of each kind of defect to an example of it.
pub(super) type Defects = BTreeMap<&'static str, String>;

/// Checks a frame after each random action and each wait. Each kind of defect is reported once, with its first example.
pub fn diagrams_agree_with_random_play(suite: &Suite) -> Vec<String> {
    // For each kind of defect, an example from each frame that has it.
    let mut examples: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    for (seed, mut play) in RandomPlay::series(suite.spec.id, SEEDS) {
        let language = if seed % 2 == 0 { Language::Chinese } else { Language::English };
        let mut viewer = Viewer::new(suite, language);
        // There is one frame at the start, and two for each action: one after the action, and one after a wait.
        for frame_number in 0..=2 * ACTIONS {
            let name = format!("{}.play-{seed}.{frame_number}", suite.spec.id);
            for (defect, example) in viewer.check_frame(&name, &play.session) {
                examples.entry(defect).or_default().push(format!("{name}, {example}"));
            }
            // Actions and waits alternate.
            if frame_number % 2 == 0 {
                play.act();
            } else {
                play.wait();
            }
        }
    }
    examples.into_iter().map(|(defect, all)| format!("{defect} in {} frames ({})", all.len(), all[0])).collect()
}

/// Checks successive frames of a run. It keeps the previous frame, to compare the next one with it.
pub(super) struct Viewer<'a> {
    suite: &'a Suite,
    language: Language,
    /// The last frame at each of [`CHECKED_SCREENS`].
    previous: [Option<Frame>; CHECKED_SCREENS.len()],
}

impl<'a> Viewer<'a> {
    pub(super) fn new(suite: &'a Suite, language: Language) -> Self {
        Self { suite, language, previous: Default::default() }
    }

    /// Returns the defects of the frame at the run's current time. If the suite has a folder for pictures, a frame with
    /// defects is written there, with the run's scenario.
    pub(super) fn check_frame(&mut self, name: &str, run: &LiveRun) -> Defects {
        let snapshot = Snapshot::captioned(run);
        let mut all_defects = Defects::new();
        for ((screen, viewport), previous) in CHECKED_SCREENS.into_iter().zip(&mut self.previous) {
            with_wording(run, self.language, |wording| {
                let frame = Frame::new(run, &snapshot, viewport, wording);
                let mut defects = readability::collisions(run, &frame.figure, &frame.layer);
                defects.extend(time_axis::defects(run, &frame, previous.as_ref()));
                defects.extend(messages::defects(run, &frame, wording));
                defects.extend(cards::defects(run, &frame, previous.as_ref(), wording));
                if !defects.is_empty()
                    && let Some(pictures) = &self.suite.pictures
                {
                    pictures
                        .write(&format!("{name}.{screen}.svg"), &snapshot.svg(viewport, wording, &pictures.colours));
                    pictures.write(&format!("{name}.scn"), &run.scenario_text());
                }
                all_defects
                    .extend(defects.into_iter().map(|(defect, example)| (defect, format!("{screen}: {example}"))));
                *previous = Some(frame);
            });
        }
        all_defects
    }
}

/// What the page shows while it is paused.
struct Frame {
    now: Time,
    scene: Rc<Scene>,
    figure: Figure,
    layer: MessageLayer,
    /// The texts that the figure's layout has asked for, in untranslated form.
    texts: Vec<Text>,
    /// What a screen reader gets.
    description: String,
}

impl Frame {
    fn new(run: &LiveRun, snapshot: &Snapshot, viewport: Viewport, wording: &Wording<'_>) -> Self {
        let texts = RefCell::new(Vec::new());
        let sentence = |text: &Text| {
            texts.borrow_mut().push(text.clone());
            (wording.sentence)(text)
        };
        let figure = snapshot.figure(viewport, &Wording { sentence: &sentence, name: wording.name });
        let layer = snapshot.messages(&figure, wording);
        let description = snapshot.description(&figure, wording);
        Self { now: run.now(), scene: run.scene(), figure, layer, texts: texts.into_inner(), description }
    }
}
