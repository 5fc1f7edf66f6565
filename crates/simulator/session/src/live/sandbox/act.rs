//! Performs an action of the user, and drops the parts of the script that would interfere with it.

use super::plan::{ActionId, Author, Item, Plan};
use crate::SessionError;
use crate::api::EditCommand;
use crate::live::LiveRun;
use crate::scenario::{TIME_MAX, edits, settle};
use consistory_kernel::{Edit, ProcessId};

/// How much of the remaining script an action drops.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Takeover {
    /// Drops the script's changes of settings and, unless the action only changes a setting, its faults and repairs. If
    /// the action uses a client, the script's requests from that client are dropped too.
    #[default]
    Conflicting,
    /// Drops the whole remaining script.
    Everything,
}

/// The category of an edit, which decides what it conflicts with.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Purpose {
    /// A fault, or its repair.
    Fault,
    /// Something that a client does.
    Client(ProcessId),
    /// One of the protocol's own statements, which are requests without a client.
    Statement,
    /// A change of a parameter or a rule.
    Setting,
}

impl Purpose {
    fn of(edit: &Edit, nodes: u16) -> Self {
        match edit {
            Edit::Invoke { client, .. } | Edit::Workload(client, _) | Edit::Patience(client, _) => {
                Self::Client(*client)
            }
            // The ids of clients follow those of the nodes.
            Edit::Join(client) | Edit::Leave(client) if client.0 >= nodes => Self::Client(*client),
            // `Edit::Order` is used both for the protocol's own statements and for Byzantine faults.
            Edit::Order(_) if edit.byzantine_fault().is_none() => Self::Statement,
            Edit::Tune(..)
            | Edit::Rule(..)
            | Edit::Latency(_)
            | Edit::Loss(_)
            | Edit::Duplication(_)
            | Edit::Reordering(_) => Self::Setting,
            _ => Self::Fault,
        }
    }

    /// Returns whether a user's action with the purpose `self` drops a scripted edit with the purpose `scripted`.
    fn drops(self, scripted: Self) -> bool {
        match scripted {
            Self::Fault => self != Self::Setting,
            Self::Client(_) => self == scripted,
            Self::Setting => true,
            Self::Statement => false,
        }
    }
}

impl LiveRun {
    /// Edits the run at the cursor, as a part of the user's action `id`. Any actions of the user after the cursor are
    /// left out of the branch that this edit creates.
    ///
    /// # Errors
    /// As for [`Command::Edit`](crate::Command::Edit).
    pub fn act(&mut self, id: ActionId, command: EditCommand, takeover: Takeover) -> Result<(), SessionError> {
        let nodes = self.setup.nodes;
        for edit in self.edits_of(command)? {
            let purpose = Purpose::of(&edit, nodes);
            let mut plan = self.plan();
            let past_count = self.past_item_count(&plan);
            let mut future = Plan { items: plan.items.split_off(past_count) };
            let moment = self.timeline.world().moment();
            edits::apply(&mut self.timeline, edit.clone())?;

            // Remove the user's later actions, and then drop the script's edits that conflict with this one.
            future.items.retain(|item| item.action().is_none());
            for item in future.items.iter_mut().filter(|item| item.author == Author::Script) {
                if takeover == Takeover::Everything || purpose.drops(Purpose::of(&item.edit, nodes)) {
                    item.author = Author::Dropped;
                }
            }
            let branch = self.timeline.current();
            self.timeline.schedule(branch, future.edits());
            plan.items.push(Item { moment, edit, author: Author::User(id) });
            plan.items.append(&mut future.items);
            self.keep_plan(plan);
            settle(&mut self.timeline, TIME_MAX);
        }
        Ok(())
    }
}
