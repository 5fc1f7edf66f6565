//! The state of a live run.

use super::diagram::DiagramCache;
use crate::gallery::GalleryItem;
use crate::registry;
use crate::scenario::{CustomText, Narration};
use consistory_kernel::{BranchId, Moment, StepId, Time};
use consistory_protocols::{AnyInspector, AnySetup, Recording};
use consistory_scene::Scene;
use std::cell::RefCell;
use std::rc::Rc;

/// A live run of one protocol.
pub struct LiveRun {
    pub(super) setup: AnySetup,
    pub(super) timeline: Recording,
    pub(super) origin: Origin,
    /// The scenario's narration.
    pub(super) captions: Narration,
    pub(super) scene_cache: RefCell<Option<(BranchId, StepId, Rc<Scene>)>>,
    pub(super) diagram_cache: RefCell<DiagramCache>,
}

/// The scenario or link that a run started from.
pub(super) struct Origin {
    pub(super) item: Option<&'static GalleryItem>,
    /// The custom title, if any.
    pub(super) title: Option<CustomText>,
    /// Parameters that override the scenario's.
    pub(super) overrides: Vec<(String, String)>,
    /// The number of edits in the scenario itself. A run with exactly this many is unmodified.
    pub(super) edits: usize,
    /// The number of edits that the narration accounts for. Rule changes among them do not invalidate it.
    pub(super) narrated: usize,
    /// The initial cursor time.
    pub(super) cursor: Time,
    /// The end of the run according to its text or link. `None` for a gallery scenario, which defines its own.
    pub(super) end: Option<Moment>,
}

impl LiveRun {
    /// Returns the setup that the run started from.
    pub fn setup(&self) -> &AnySetup {
        &self.setup
    }

    /// Returns the run's recorded timeline.
    pub fn timeline(&self) -> &Recording {
        &self.timeline
    }

    /// Returns the protocol's query functions if they are loaded.
    pub(super) fn answers(&self) -> Option<&'static AnyInspector> {
        registry::answers(self.setup.spec.id)
    }

    /// Returns the end of the run according to its text or link, unless the cursor or the last edit already implies it.
    pub(super) fn end(&self) -> Option<Moment> {
        let (here, tip) = (self.timeline.world(), self.timeline.tip());
        let end = self.origin.end?.min(tip.moment());
        let edited = self.timeline.edits().last().map(|(step, moment, _)| (moment, StepId(step.0 + 1)));
        let (moment, steps) = edited.unwrap_or((Moment::after(0), StepId(0)));
        let is_known = steps.max(here.steps()) == tip.steps() && moment.time.max(here.time()) == tip.time();
        (!is_known && end >= moment.max(here.moment())).then_some(end)
    }

    /// Returns whether the gallery scenario is unedited, and its URL can express the cursor's position.
    pub(super) fn is_pristine(&self) -> bool {
        let is_between_ties = self.timeline.world().moment().ties != Moment::ALL;
        let is_unchanged = self.timeline.current() == BranchId(0) && self.timeline.edits().count() == self.origin.edits;
        is_unchanged && !is_between_ties
    }
}
