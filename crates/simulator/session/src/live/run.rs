//! The state of a live run.

use super::baseline::{Baseline, Edits};
use super::captioning::Captioning;
use super::diagram::DiagramCache;
use super::panel_cache::{Cached, PanelCache};
use super::panels;
use super::sandbox::Plan;
use crate::SessionError;
use crate::api::EditCommand;
use crate::gallery::GalleryItem;
use crate::links::{arrangement, attachment};
use crate::registry;
use crate::scenario::{ClampedTimes, CustomText, Expectations, Narration, TIME_MAX};
use consistory_kernel::{BranchId, Edit, Map, Moment, StepId, Time};
use consistory_protocol_api::{AnyInspector, AnySetup, Recording};
use consistory_scene::diagram::Arrangement;
use consistory_scene::{Scene, Text};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

/// A live run of one protocol.
pub struct LiveRun {
    pub(super) setup: AnySetup,
    pub(super) timeline: Recording,
    pub(super) origin: Origin,
    /// The scenario's narration.
    pub(super) captions: Narration,
    pub(super) baseline: Baseline,
    pub(super) expectations: Expectations,
    /// The time of the first difference between the current branch's edits and the scenario's.
    pub(super) departure: Option<Time>,
    /// The authors of the edits, for the branches on which the user has acted.
    pub(super) plans: Map<BranchId, Plan>,
    pub(super) scene_cache: Cached<(BranchId, StepId), Rc<Scene>>,
    pub(super) diagram_cache: RefCell<DiagramCache>,
    pub(super) panel_cache: PanelCache,
}

/// The scenario or link that a run started from.
#[derive(Clone, Default)]
pub(super) struct Origin {
    pub(super) item: Option<&'static GalleryItem>,
    /// The custom title, if any.
    pub(super) title: Option<CustomText>,
    /// Parameters that override the scenario's.
    pub(super) overrides: Vec<(String, String)>,
    /// The edits of the link, if the run was opened from one. It is then shared as a payload again, never as a gallery
    /// URL.
    pub(super) link_edits: Option<Edits>,
    /// The initial cursor time.
    pub(super) cursor: Time,
    /// The end of the run according to its text or link. `None` for a gallery scenario, which defines its own.
    pub(super) end: Option<Moment>,
    /// The times in its text or URL that are beyond the longest run.
    pub(super) clamped: ClampedTimes,
    /// The arrangement that the author of the narration has chosen.
    pub(super) arrangement: Option<Arrangement>,
    /// Set once a user has edited the captions.
    pub(super) captioning: Option<Captioning>,
    /// See [`LiveRun::attach`].
    pub(super) attachment: String,
}

impl Origin {
    /// Reads the fields that a link stores as comments around its narration.
    pub(super) fn of_comments(words: &str) -> Self {
        let attachment = attachment::split(words).0.to_owned();
        Self {
            arrangement: arrangement::decode(words),
            captioning: Captioning::decode(words),
            attachment,
            ..Self::default()
        }
    }
}

impl LiveRun {
    /// Assembles a run, leaving the timeline's cursor in place.
    pub(super) fn new(
        setup: AnySetup,
        timeline: Recording,
        origin: Origin,
        captions: Narration,
        baseline: Baseline,
    ) -> Self {
        let mut run = Self {
            setup,
            timeline,
            origin,
            captions,
            baseline,
            expectations: Expectations::default(),
            departure: None,
            plans: Map::new(),
            scene_cache: Cached::default(),
            diagram_cache: RefCell::default(),
            panel_cache: PanelCache::default(),
        };
        run.update_departure();
        run
    }

    /// Returns the setup that the run started from.
    pub fn setup(&self) -> &AnySetup {
        &self.setup
    }

    /// Returns the run's recorded timeline.
    pub fn timeline(&self) -> &Recording {
        &self.timeline
    }

    /// Stores one line of text that does not affect the run, but stays with its link, its saved form and its replays.
    pub fn attach(&mut self, line: String) {
        debug_assert!(!line.contains('\n'));
        self.origin.attachment = line;
    }

    /// Returns the text of [`Self::attach`], which is empty if there is none.
    pub fn attachment(&self) -> &str {
        &self.origin.attachment
    }

    /// Returns the outcome of the expectations of the script that the run was opened from. A link has none.
    pub fn expectations(&self) -> &Expectations {
        &self.expectations
    }

    /// Returns the edits that a command would make at the cursor, without applying them.
    pub fn edits_of(&self, command: EditCommand) -> Result<Vec<Edit>, SessionError> {
        command.into_edits(&self.setup, self.timeline.world())
    }

    /// Returns the kind, sender and receiver of each message that an edit names by id, by the step of that edit.
    pub fn edited_messages(&self) -> BTreeMap<StepId, Text> {
        panels::edited_messages(&self.timeline)
    }

    /// Moves the cursor to a moment, or to the latest time that a run can reach.
    pub fn seek(&mut self, moment: Moment) {
        self.timeline.seek(moment.min(Moment::after(TIME_MAX)));
    }

    /// Moves the cursor to the time in the run's URL, with a notice if no run can reach it.
    pub(crate) async fn seek_as_addressed(&mut self, moment: Moment) {
        self.origin.clamped.clamp("t", moment.time);
        self.seek_in_slices(moment).await;
    }

    /// Returns the protocol's query functions if they are loaded.
    pub(super) fn inspector(&self) -> Option<&'static AnyInspector> {
        registry::answers(self.setup.spec.id)
    }

    /// Returns the end of the run according to its text or link, unless the cursor or the last edit already implies it.
    pub(super) fn end(&self) -> Option<Moment> {
        let here = self.timeline.world();
        let tip = self.timeline.tip();
        let end = self.origin.end?.min(tip.moment());
        let edited = self.timeline.edits().last().map(|(step, moment, _)| (moment, StepId(step.0 + 1)));
        let (moment, steps) = edited.unwrap_or((Moment::after(0), StepId(0)));
        let is_known = steps.max(here.steps()) == tip.steps() && moment.time.max(here.time()) == tip.time();
        (!is_known && end >= moment.max(here.moment())).then_some(end)
    }

    /// Returns whether the run was opened from a scenario, and the current branch has exactly its edits.
    pub(super) fn is_unedited(&self) -> bool {
        self.origin.link_edits.is_none() && self.departure.is_none()
    }

    /// Returns whether the gallery scenario is unedited, and its URL can express the cursor's position.
    pub(super) fn is_pristine(&self) -> bool {
        self.is_unedited() && (self.timeline.moment().ties == Moment::ALL || self.is_at_stop())
    }
}
