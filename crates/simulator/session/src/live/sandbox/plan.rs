//! [`Plan`]: the edits of a branch with their authors.
//!
//! The *script* is the scenario or the link from which the run was opened. When the user acts, some of the script's
//! edits may be *dropped*: they no longer run, but stay in the plan so that the user can restore them.

use crate::links::payload;
use crate::links::saved::PlanV1;
use crate::live::LiveRun;
use crate::live::baseline::{Edits, contains};
use crate::live::replay::without_end;
use consistory_kernel::{BranchId, Edit, Moment};
use consistory_protocol_api::AnySetup;

/// Identifies one action of the user, which may consist of several edits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ActionId(u32);

/// Who made an edit. For an edit of the script, this also says whether the edit has been dropped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Author {
    /// The edit is from the script.
    Script,
    /// The edit is from the script, but has been dropped from the run.
    Dropped,
    /// The edit is from the script. It was dropped, and the user has put it back. Later actions do not drop it again.
    Restored,
    /// The edit is part of this action of the user.
    User(ActionId),
}

/// An edit of a plan.
#[derive(Clone)]
pub(crate) struct Item {
    pub(crate) moment: Moment,
    pub(crate) edit: Edit,
    pub(crate) author: Author,
}

/// All edits of a branch in order: past, future and dropped.
#[derive(Clone, Default)]
pub(crate) struct Plan {
    pub(crate) items: Vec<Item>,
}

impl Item {
    pub(crate) fn is_dropped(&self) -> bool {
        self.author == Author::Dropped
    }

    /// Returns the user's action that the edit belongs to, or `None` for an edit of the script.
    pub(crate) fn action(&self) -> Option<ActionId> {
        if let Author::User(id) = self.author { Some(id) } else { None }
    }
}

impl Plan {
    /// Iterates over the items that are part of the run.
    pub(crate) fn active(&self) -> impl Iterator<Item = &Item> {
        self.items.iter().filter(|item| !item.is_dropped())
    }

    pub(crate) fn edits(&self) -> Edits {
        self.active().map(|item| (item.moment, item.edit.clone())).collect()
    }

    /// Encodes what the edits of the plan's branch do not tell.
    pub(crate) fn encode(&self, setup: &AnySetup, branch: BranchId) -> PlanV1 {
        let code = |item: &Item| match item.author {
            Author::Script => 0,
            Author::Dropped => 1,
            Author::Restored => 2,
            Author::User(ActionId(number)) => number.saturating_add(3),
        };
        let dropped = self.items.iter().filter(|item| item.is_dropped()).map(|item| (item.moment, Some(&item.edit)));
        let authors = self.items.iter().map(code).collect();
        PlanV1 { branch: branch.0, authors, dropped: payload::encode_edits(setup, dropped) }
    }

    /// Decodes the plan of a branch that has these edits. Returns `None` if it does not fit them.
    pub(crate) fn decode(setup: &AnySetup, stored: &PlanV1, edits: Edits) -> Option<Self> {
        let mut active = edits.into_iter();
        let mut dropped = without_end(&payload::decode_edits(setup, &stored.dropped).ok()?).into_iter();
        let mut plan = Self::default();
        for code in &stored.authors {
            let author = match code {
                0 => Author::Script,
                1 => Author::Dropped,
                2 => Author::Restored,
                _ => Author::User(ActionId(code - 3)),
            };
            let (moment, edit) = if author == Author::Dropped { dropped.next() } else { active.next() }?;
            plan.items.push(Item { moment, edit, author });
        }
        Some(plan)
    }

    /// Adds a dropped edit after all items with the same time or an earlier one.
    pub(crate) fn insert_dropped(&mut self, moment: Moment, edit: Edit) {
        let index = self.items.partition_point(|item| item.moment.time <= moment.time);
        self.items.insert(index, Item { moment, edit, author: Author::Dropped });
    }
}

impl LiveRun {
    /// Returns all edits of the current branch: first the edits that have been attempted (applied or skipped), then the
    /// edits that are scheduled for later.
    pub fn all_edits(&self) -> Edits {
        let attempted = self.timeline.attempts().into_iter().map(|attempt| (attempt.moment, attempt.edit));
        let all = attempted.chain(self.timeline.scheduled(self.timeline.current()));
        all.map(|(moment, edit)| (moment, edit.clone())).collect()
    }

    /// Returns the plan of the current branch.
    pub(crate) fn plan(&self) -> Plan {
        let edits = self.all_edits();
        let has_same_edits = |plan: &&Plan| {
            let planned_digests = plan.active().map(|item| item.edit.digest());
            planned_digests.eq(edits.iter().map(|(_, edit)| edit.digest()))
        };
        let Some(stored) = self.plans.get(&self.timeline.current()).filter(has_same_edits) else {
            return self.infer_plan(&edits);
        };
        let mut plan = stored.clone();
        // The exact moment of an edit is known only once it has been attempted, so the stored moments may be outdated.
        for (item, (moment, _)) in plan.items.iter_mut().filter(|item| !item.is_dropped()).zip(&edits) {
            item.moment = *moment;
        }
        plan
    }

    /// Builds a plan for a branch that has no stored plan. An edit that occurs in the script is attributed to the
    /// script, and any other edit to the user.
    fn infer_plan(&self, edits: &Edits) -> Plan {
        let mut plan = Plan::default();
        for (number, (moment, edit)) in (0..).zip(edits) {
            let author =
                if self.is_scripted(moment.time, edit) { Author::Script } else { Author::User(ActionId(number)) };
            plan.items.push(Item { moment: *moment, edit: edit.clone(), author });
        }
        // If the user has acted, the script's edits that are missing from the branch count as dropped.
        if plan.items.iter().any(|item| item.action().is_some()) {
            let script = self.origin.link_edits.as_ref().unwrap_or(&self.baseline.edits);
            for (moment, edit) in script.iter().filter(|(moment, edit)| !contains(edits, moment.time, edit)) {
                plan.insert_dropped(*moment, edit.clone());
            }
        }
        plan
    }

    /// Records the authors of the current branch's edits.
    pub(crate) fn keep_plan(&mut self, plan: Plan) {
        self.plans.insert(self.timeline.current(), plan);
        // Recompute where the branch departs from the script.
        self.update_departure();
    }

    /// Returns how many items of the current branch's plan precede the cursor.
    pub(super) fn past_item_count(&self, plan: &Plan) -> usize {
        let world = self.timeline.world();
        let mut attempts = self.timeline.attempts();
        attempts.retain(|attempt| attempt.precedes(world.steps(), world.time()));
        // The timeline has made one attempt for each active (not dropped) item, in order. `attempts` now holds only
        // the attempts before the cursor, so that many active items precede the cursor.
        let mut active_count = 0;
        for (index, item) in plan.items.iter().enumerate() {
            let has_attempts_left = active_count < attempts.len();
            // A dropped item was never attempted, so its time decides whether it precedes the cursor.
            let is_dropped_in_past = item.is_dropped() && item.moment.time < world.time();
            if !has_attempts_left && !is_dropped_in_past {
                return index;
            }
            active_count += usize::from(!item.is_dropped());
        }
        plan.items.len()
    }

    /// Returns an id that no action of the current branch has.
    pub fn new_action(&self) -> ActionId {
        let last = self.plan().items.iter().filter_map(Item::action).max();
        ActionId(last.map_or(0, |ActionId(number)| number + 1))
    }
}
