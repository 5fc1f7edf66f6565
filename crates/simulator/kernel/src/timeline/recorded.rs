//! Read access to a [`Timeline`]'s branches, paths, steps and edits.

use super::{Branch, BranchId, Timeline};
use crate::journal::{Journal, OperationEvent, StepRecord};
use crate::{Edit, Moment, StepId, Time};

/// One branch's part of the path from the start of the run to a tip.
pub struct Segment<'a> {
    /// The journal that recorded it.
    pub journal: &'a Journal,
    /// The id one past its last step.
    pub until: StepId,
}

/// A summary of a branch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BranchInfo {
    /// Its id.
    pub id: BranchId,
    /// The branch that it forked from.
    pub parent: Option<BranchId>,
    /// When it forked.
    pub forked_at: Time,
    /// Its first step after the fork.
    pub first: StepId,
    /// How far it has been simulated.
    pub until: Time,
}

impl Timeline {
    /// Returns the branch that the cursor is on.
    pub fn current(&self) -> BranchId {
        self.current
    }

    /// Returns the cursor's position. Unlike the moment of its world, it can lie before an edit of the same time.
    pub fn moment(&self) -> Moment {
        let (world, time) = (self.world(), self.world().time());
        Moment { time, ties: if self.next_time() == Some(time) { world.ties_at(time) } else { Moment::ALL } }
    }

    /// Returns the time of the next event or edit on the current branch, recorded or scheduled.
    pub fn next_time(&self) -> Option<Time> {
        let world = self.world();
        match self.edit_at(self.current, world.steps()) {
            Some(recorded) if self.cursor.is_some() => Some(recorded.moment.time),
            _ => world.next_time().into_iter().chain(self.next_scheduled()).min(),
        }
    }

    /// Iterates over all branches.
    pub fn branches(&self) -> impl Iterator<Item = BranchInfo> {
        (0..).zip(&self.branches).map(|(number, branch)| BranchInfo {
            id: BranchId(number),
            parent: branch.parent.map(|(parent, _)| parent),
            forked_at: branch.forked_at,
            first: branch.journal.first(),
            until: branch.tip.time(),
        })
    }

    /// Returns the first edit of a branch.
    pub fn first_edit_of(&self, branch: BranchId) -> Option<&Edit> {
        self.branches.get(branch.0 as usize)?.edits.first().map(|recorded| &recorded.edit)
    }

    /// Iterates over a branch's own edits and their moments, in order. Empty if there is no such branch.
    pub fn own_edits(&self, branch: BranchId) -> impl Iterator<Item = (Moment, &Edit)> {
        let edits = self.branches.get(branch.0 as usize).map_or(&[][..], |branch| &branch.edits);
        edits.iter().map(|recorded| (recorded.moment, &recorded.edit))
    }

    /// Returns the path from the start of the run to the tip of the current branch.
    pub fn path(&self) -> Vec<Segment<'_>> {
        self.path_of(self.current)
    }

    /// Returns the path from the start of the run to the tip of a branch. Empty if there is no such branch.
    pub fn path_of(&self, branch: BranchId) -> Vec<Segment<'_>> {
        self.lineage(branch).map(|(branch, until)| Segment { journal: &branch.journal, until }).collect()
    }

    /// Iterates over the branches on the path to a branch's tip, each with the id one past its last step on that path.
    fn lineage(&self, branch: BranchId) -> impl Iterator<Item = (&Branch, StepId)> {
        let at = |(id, until): (BranchId, StepId)| (&self.branches[id.0 as usize], until);
        let last = self.tip_of(branch).map(|tip| at((branch, tip.steps())));
        let upwards: Vec<_> = std::iter::successors(last, |(branch, _)| branch.parent.map(at)).collect();
        upwards.into_iter().rev()
    }

    /// Iterates in order over the invocations and completions on a branch's path that precede the step `before`.
    pub fn operations_on(&self, branch: BranchId, before: StepId) -> impl DoubleEndedIterator<Item = &OperationEvent> {
        let segments = self.path_of(branch).into_iter();
        segments.flat_map(move |segment| segment.journal.operations_before(segment.until.min(before)))
    }

    /// Returns the record of a step on the current path.
    pub fn record(&self, step: StepId) -> Option<&StepRecord> {
        self.journal_of(step).step(step)
    }

    /// Returns the journal that holds a step of the current path.
    pub fn journal_of(&self, step: StepId) -> &Journal {
        &self.branches[self.owner(self.current, step)].journal
    }

    /// Returns the journal that holds a step of a branch's path, or `None` if there is no such branch.
    pub fn journal_on(&self, branch: BranchId, step: StepId) -> Option<&Journal> {
        self.tip_of(branch)?;
        Some(&self.branches[self.owner(branch, step)].journal)
    }

    /// Returns the edit applied at a step of a branch's path, if that step is an edit.
    pub fn edit_on(&self, branch: BranchId, step: StepId) -> Option<&Edit> {
        self.tip_of(branch)?;
        self.edit_at(branch, step).map(|recorded| &recorded.edit)
    }

    /// Iterates in order over the edits on the current path, with their steps and moments.
    pub fn edits(&self) -> impl Iterator<Item = (StepId, Moment, &Edit)> {
        self.edits_of(self.current)
    }

    /// Iterates in order over the edits on a branch's path. Empty if there is no such branch.
    pub fn edits_of(&self, branch: BranchId) -> impl Iterator<Item = (StepId, Moment, &Edit)> {
        self.lineage(branch).flat_map(|(branch, until)| {
            let edits = branch.edits.iter().take_while(move |recorded| recorded.step < until);
            edits.map(|recorded| (recorded.step, recorded.moment, &recorded.edit))
        })
    }
}
