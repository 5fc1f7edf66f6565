//! [`ActionList`]: the user's actions and the rest of the script, as the page lists them.

use super::plan::{Author, Item};
use super::revise::Revision;
use crate::live::LiveRun;
use crate::views::feed::edit_text;
use crate::words::args::nested;
use consistory_kernel::{DiskOutcome, Edit, MessageAction, PlayMode, ProcessId, StepId, Time};
use consistory_scene::{Arg, Text, text};

/// The delay with which [`Edit::Rearm`] forces a node to time out at once.
const IMMEDIATELY: Time = 0;

/// The actions of the current branch.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ActionList {
    /// What the user has done.
    pub own: Vec<ListedAction>,
    /// What the script will still do after the cursor.
    pub upcoming: Vec<ListedAction>,
    /// What has been dropped from the script.
    pub dropped: Vec<Text>,
}

/// One action.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedAction {
    /// Its name, in a few words.
    pub label: Text,
    /// Its description, in one sentence.
    pub description: Text,
    /// When it happens.
    pub time: Time,
    /// Whether it could not be applied, like a restart whose crash has been removed.
    pub is_skipped: bool,
    /// The revision that removes it.
    pub removal: Revision,
}

impl LiveRun {
    /// Returns the event at which the branch's last action begins, if that is the user's.
    pub fn last_action_start(&self) -> Option<StepId> {
        let plan = self.plan();
        let action = plan.items.iter().rfind(|item| !item.is_dropped())?.action()?;
        let mut attempted = plan.active().zip(self.timeline.attempts());
        attempted.find(|(item, _)| item.action() == Some(action)).map(|(_, attempt)| attempt.step)
    }

    /// Lists the actions of the current branch. The list is empty until the user has changed something.
    pub fn action_list(&self) -> ActionList {
        let plan = self.plan();
        let mut list = ActionList::default();
        if plan.items.iter().all(|item| item.author == Author::Script) {
            return list;
        }
        let past_count = self.past_item_count(&plan);
        // An *attempt* is the timeline's record that an edit was applied or skipped. The attempts are in the same order
        // as the plan's items. An item has no attempt if it was dropped, or if the simulation has not reached it yet.
        let mut attempts = self.timeline.attempts().into_iter();
        let mut is_by_hand = false;
        for (index, item) in plan.items.iter().enumerate() {
            if item.is_dropped() {
                list.dropped.push(self.label(&item.edit));
                continue;
            }
            let is_skipped = attempts.next().is_some_and(|attempt| attempt.is_skipped);
            // The way to play has its own switch. What the user lets happen by hand would have happened by itself.
            match item.edit {
                Edit::Play(mode) => {
                    is_by_hand = mode == PlayMode::ByHand;
                    continue;
                }
                Edit::Message(_, MessageAction::Deliver) | Edit::Fire(..) if is_by_hand => continue,
                _ => {}
            }
            if let Some(action_id) = item.action() {
                // A user's action may consist of several edits, but is listed once. If one of the edits is a request,
                // the action is named after that request.
                let removal = Revision::Remove(action_id);
                // `removal` contains the action's id, so equal removals mean the same action.
                let is_already_listed = list.own.last().is_some_and(|last| last.removal == removal);
                if !is_already_listed {
                    let mut parts = plan.items[index..].iter().take_while(|part| part.author == item.author);
                    let naming_part = parts.find(|part| matches!(part.edit, Edit::Invoke { .. })).unwrap_or(item);
                    let mut listed = self.listed(naming_part, is_skipped, removal);
                    let has_more_parts = plan.items.get(index + 1).is_some_and(|next| next.author == item.author);
                    match item.edit {
                        Edit::Cut(node, to) if has_more_parts => listed.label = text!("listed.cut_both", node, to),
                        Edit::Message(_, MessageAction::Drop) if has_more_parts => {
                            listed.label = Text::key("listed.drop_several");
                        }
                        _ => {}
                    }
                    list.own.push(listed);
                }
            } else if index >= past_count {
                list.upcoming.push(self.listed(item, is_skipped, Revision::Drop(index)));
            }
        }
        list
    }

    fn listed(&self, item: &Item, is_skipped: bool, removal: Revision) -> ListedAction {
        let description = edit_text(self.setup.spec, &item.edit, self.setup.names());
        ListedAction { label: self.label(&item.edit), description, time: item.moment.time, is_skipped, removal }
    }

    fn label(&self, edit: &Edit) -> Text {
        let process_text = |key, id: &ProcessId| text!(key, node = *id);
        match edit {
            Edit::Crash(id, DiskOutcome::Kept) => process_text("listed.crash", id),
            Edit::Restart(id) => process_text("listed.restart", id),
            Edit::Pause(id) => process_text("listed.pause", id),
            Edit::Resume(id) => process_text("listed.resume", id),
            Edit::Rearm(id, IMMEDIATELY) => process_text("listed.timeout", id),
            Edit::Rearm(..) => Text::key("listed.timers"),
            Edit::Partition(_) => Text::key("listed.partition"),
            Edit::Workload(_, Some(_)) => Text::key("listed.workload"),
            Edit::Message(_, MessageAction::Drop) => Text::key("listed.drop"),
            Edit::Heal => Text::key("listed.heal"),
            Edit::Cut(from, to) => process_text("listed.cut", from).with("to", Arg::Process(*to)),
            Edit::Invoke { client, op, .. } => {
                process_text("listed.request", client).with("operation", nested(self.setup.spec.caption(op)))
            }
            _ => edit_text(self.setup.spec, edit, self.setup.names()),
        }
    }
}
