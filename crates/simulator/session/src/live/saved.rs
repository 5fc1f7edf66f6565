//! Saves and restores a run with all its branches.

use super::baseline::{self, Baseline, Edits};
use super::captioning::Captioning;
use super::replay;
use super::run::{LiveRun, Origin};
use super::sandbox::Plan;
use super::walkthrough;
use crate::api::Opened;
use crate::gallery;
use crate::links::payload::ViewState;
use crate::links::saved::{BranchV1, OriginV1, SavedRunV1, SavedRunV2, SavedRunV3};
use crate::links::{arrangement, attachment, payload};
use crate::scenario;
use crate::scenario::{edits, slices};
use crate::{ErrorMessage, SessionError};
use consistory_kernel::{AnyWorld, BranchId, Map, Moment, StepId};
use consistory_protocol_api::{AnySetup, AnySpec, Recording};

impl LiveRun {
    /// Encodes everything needed to restore this run.
    pub(super) fn to_saved(&self, view: ViewState) -> SavedRunV3 {
        let timeline = &self.timeline;
        let branches = timeline.branches().map(|branch| BranchV1 {
            parent: branch.parent.map_or(0, |parent| parent.0),
            edits: payload::encode_branch(
                &self.setup,
                &timeline.own_attempts(branch.id),
                timeline.tip_of(branch.id).map(AnyWorld::moment),
                timeline.scheduled(branch.id),
            ),
        });
        let Origin { item, title, overrides, link_edits, cursor, end, .. } = &self.origin;
        let saved = SavedRunV1 {
            run: payload::encode_run(&self.setup, timeline, item.map(|item| item.id), None, view),
            origin: OriginV1 {
                overrides: overrides.clone(),
                edits: u32::try_from(self.baseline.edits.len()).ok().filter(|_| link_edits.is_none()),
                cursor: *cursor,
                end: end.map(payload::encode_moment),
            },
            words: attachment::encode(self.attachment())
                + &payload::encode_narration(title.as_ref(), &self.captions)
                + &self.origin.captioning.as_ref().map(Captioning::encode).unwrap_or_default()
                + arrangement::encode(self.origin.arrangement),
            branches: branches.collect(),
            current: timeline.current().0,
        };
        let link_edits = link_edits.iter().flatten().map(|(moment, edit)| (*moment, Some(edit)));
        let run = SavedRunV2 {
            saved,
            stops: self.baseline.stops.iter().map(|step| step.0).collect(),
            forks: timeline.branches().map(|branch| (branch.first.0, branch.forked_at)).collect(),
            link_edits: payload::encode_edits(&self.setup, link_edits),
        };
        SavedRunV3 { run, plans: self.plans.iter().map(|(branch, plan)| plan.encode(&self.setup, *branch)).collect() }
    }

    /// Restores a saved run and its cursor. Fails if the replay has a different digest, because the branches would no
    /// longer be the ones that the user made.
    pub(crate) async fn from_saved(spec: &'static AnySpec, stored: &SavedRunV3) -> Result<Opened<Self>, SessionError> {
        let SavedRunV2 { saved, forks, link_edits, stops } = &stored.run;
        let run = &saved.run;
        let setup = payload::decode_setup(spec, run)?;
        let mut timeline = setup.record().map_err(edits::setup_error)?;
        let mut schedules = Vec::new();
        let mut plans = Map::new();
        for (number, branch) in (0..).zip(&saved.branches) {
            let fork = forks.get(number as usize).copied().filter(|_| number > 0);
            let upcoming = replay_branch(&setup, &mut timeline, BranchId(number), branch, fork).await?;
            if let Some(plan) = stored.plans.iter().find(|plan| plan.branch == number) {
                let attempted = timeline.attempts().into_iter().map(|attempt| (attempt.moment, attempt.edit.clone()));
                let edits = attempted.chain(upcoming.iter().cloned()).collect();
                if let Some(plan) = Plan::decode(&setup, plan, edits) {
                    plans.insert(BranchId(number), plan);
                }
            }
            schedules.push(upcoming);
        }
        let cursor = payload::moment(run.cursor.0, run.cursor.1);
        if !timeline.switch(BranchId(saved.current)) || cursor.time > scenario::TIME_MAX {
            return Err(damaged());
        }
        slices::seek(&mut timeline, cursor).await;
        if timeline.world().digest() != run.digest {
            return Err(ErrorMessage::ReplayDiffers.error());
        }
        for (number, scheduled) in (0..).zip(schedules) {
            timeline.schedule(BranchId(number), scheduled);
        }
        let OriginV1 { overrides, edits, cursor, end } = &saved.origin;
        let (title, captions) = payload::decode_narration(&saved.words)?;
        let mut origin = Origin {
            title,
            item: gallery::find(&run.scenario).filter(|item| item.id == run.scenario),
            overrides: overrides.clone(),
            cursor: *cursor,
            end: end.map(|(time, ties)| payload::moment(time, ties)),
            ..Origin::of_comments(&saved.words)
        };
        let (captions, baseline) = if let Some(count) = edits {
            let edits = baseline::original_edits(&timeline, *count as usize);
            let stops = stops.iter().copied().map(StepId).collect();
            let end = timeline.tip_of(BranchId(0)).map_or(0, AnyWorld::time);
            (captions, Baseline { edits, stops, end, is_variant: walkthrough::overrides_variant(&origin, &setup) })
        } else {
            let edits = replay::without_end(&payload::decode_edits(&setup, link_edits)?);
            if edits.last().is_some_and(|(moment, _)| moment.time > scenario::TIME_MAX) {
                return Err(damaged());
            }
            walkthrough::of_link(origin.item, &setup, captions, origin.link_edits.insert(edits)).await?
        };
        let session = Self { plans, ..Self::new(setup, timeline, origin, captions, baseline) };
        let (panel, speed) = run.view;
        Ok(Opened { view: ViewState { panel, speed }, ..Opened::new(session) })
    }
}

/// Replays a branch's edits from the point where it forked. Returns its scheduled edits.
async fn replay_branch(
    setup: &AnySetup,
    timeline: &mut Recording,
    number: BranchId,
    branch: &BranchV1,
    fork: Option<(u32, u64)>,
) -> Result<Edits, SessionError> {
    let replayed = payload::decode_edits(setup, &branch.edits)?;
    let is_too_long = replayed.last().is_some_and(|(Moment { time, .. }, _)| *time > scenario::TIME_MAX);
    if is_too_long || !timeline.switch(BranchId(branch.parent)) {
        return Err(damaged());
    }
    if let Some((first, time)) = fork {
        timeline.seek_step(StepId(first.saturating_sub(1)));
        if time > timeline.world().time() {
            timeline.seek(Moment { time: time.min(scenario::TIME_MAX), ties: 0 });
        }
        if timeline.world().steps() != StepId(first) {
            return Err(damaged());
        }
        timeline.branch_off();
    }
    let scheduled = replay::replay(timeline, replayed).await.scheduled;
    if timeline.current() == number { Ok(scheduled) } else { Err(damaged()) }
}

fn damaged() -> SessionError {
    ErrorMessage::DamagedLink.error()
}
