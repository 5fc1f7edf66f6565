//! Saves and restores a run with all its branches.

use super::run::{LiveRun, Origin};
use crate::api::Opened;
use crate::error::SessionError;
use crate::link::payload;
use crate::link::payload::ViewState;
use crate::link::saved::{BranchV1, OriginV1, SavedRunV1};
use crate::scenario::edits;
use crate::{gallery, scenario};
use consistory_kernel::{AnyWorld, BranchId, Moment};
use consistory_protocols::{AnySetup, AnySpec, Recording};
use consistory_scene::Text;
use std::cell::RefCell;

impl LiveRun {
    /// Encodes everything needed to restore this run.
    pub(super) fn to_saved(&self, view: ViewState) -> SavedRunV1 {
        let timeline = &self.timeline;
        let branches = timeline.branches().map(|branch| BranchV1 {
            parent: branch.parent.map_or(0, |parent| parent.0),
            edits: payload::encode_edits(
                &self.setup,
                timeline.own_edits(branch.id),
                timeline.tip_of(branch.id).map(AnyWorld::moment),
            ),
        });
        let Origin { item, title, overrides, edits, narrated: _, cursor, end } = &self.origin;
        SavedRunV1 {
            run: payload::encode_run(&self.setup, timeline, item.map(|item| item.id), None, view),
            origin: OriginV1 {
                overrides: overrides.clone(),
                edits: u32::try_from(*edits).ok(),
                cursor: *cursor,
                end: end.map(payload::encode_moment),
            },
            words: payload::encode_narration(title.as_ref(), &self.captions),
            branches: branches.collect(),
            current: timeline.current().0,
        }
    }

    /// Restores a saved run and its cursor. Fails if the replay has a different digest, because the branches would no
    /// longer be the ones that the user made.
    pub(crate) fn from_saved(spec: &'static AnySpec, saved: &SavedRunV1) -> Result<Opened<Self>, SessionError> {
        let run = &saved.run;
        let setup = payload::decode_setup(spec, run)?;
        let mut timeline = setup.record().map_err(edits::setup_error)?;
        for (number, branch) in (0..).zip(&saved.branches) {
            replay_branch(&setup, &mut timeline, BranchId(number), branch)?;
        }
        let cursor = payload::moment(run.cursor.0, run.cursor.1);
        if !timeline.switch(BranchId(saved.current)) || cursor.time > scenario::TIME_MAX {
            return Err(damaged());
        }
        timeline.seek(cursor);
        if timeline.world().digest() != run.digest {
            return Err(SessionError::new(Text::key("problem.link.differs")));
        }
        let OriginV1 { overrides, edits, cursor, end } = &saved.origin;
        let (title, captions) = payload::decode_narration(&saved.words)?;
        let edits = edits.map(|edits| edits as usize);
        let origin = Origin {
            title,
            narrated: edits.unwrap_or(0),
            item: gallery::find(&run.scenario).filter(|item| item.id == run.scenario),
            overrides: overrides.clone(),
            edits: edits.unwrap_or(usize::MAX),
            cursor: *cursor,
            end: end.map(|(time, ties)| payload::moment(time, ties)),
        };
        let session = Self {
            setup,
            timeline,
            origin,
            captions,
            scene_cache: RefCell::default(),
            diagram_cache: RefCell::default(),
        };
        let view = ViewState { panel: run.view.0, speed: run.view.1 };
        Ok(Opened { session, view, notice: None, unmet: Vec::new() })
    }
}

/// Replays a branch's edits from the point where it forked.
fn replay_branch(
    setup: &AnySetup,
    timeline: &mut Recording,
    number: BranchId,
    branch: &BranchV1,
) -> Result<(), SessionError> {
    let replayed = payload::decode_edits(setup, &branch.edits)?;
    let is_too_long = replayed.last().is_some_and(|(Moment { time, .. }, _)| *time > scenario::TIME_MAX);
    if is_too_long || !timeline.switch(BranchId(branch.parent)) {
        return Err(damaged());
    }
    for (moment, edit) in replayed {
        timeline.seek(moment);
        if let Some(edit) = edit {
            timeline.edit(edit).map_err(|_| damaged())?;
        }
    }
    if timeline.current() == number { Ok(()) } else { Err(damaged()) }
}

fn damaged() -> SessionError {
    SessionError::new(Text::key("problem.link.damaged"))
}
