//! The node lookup (§2.3): α concurrent queries, until the k closest known nodes have all responded.

use super::node::{Deed, Message, Node, Timer};
use super::{Config, Kademlia, Mutant};
use crate::blocks::applied_log::Aside;
use crate::blocks::kv::Key;
use crate::blocks::register::Reply;
use crate::partitioning::dht::{Ended, Item};
use consistory_kernel::{Answer, Cx, Fact, Map, ProcessId, Time};
use std::rc::Rc;

/// The purpose of a lookup. A client request is identified by the client and its serial number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Goal {
    Join,
    Refresh,
    Ordered,
    Get(Key, (ProcessId, u32)),
    Put(Key, Item, Option<(ProcessId, u32)>),
}

impl Goal {
    /// Returns whether a client or a scenario requested the lookup, as opposed to routine maintenance.
    pub(super) fn is_asked(self) -> bool {
        matches!(self, Self::Ordered | Self::Get(..) | Self::Put(_, _, Some(_)))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Stage {
    Named,
    Asked,
    Answered,
    Silent,
}

#[derive(Clone, Debug, Hash)]
struct Candidate {
    id: ProcessId,
    stage: Stage,
    named_by: Option<ProcessId>,
}

/// The originator's state for a pending lookup.
#[derive(Clone, Debug, Hash)]
pub(super) struct Search {
    pub(super) goal: Goal,
    place: u32,
    begun: Time,
    /// The shortlist, keyed by XOR distance to the target.
    candidates: Map<u32, Candidate>,
    /// The number of responses and timeouts since a response last returned a closer node.
    in_vain: u32,
}

impl Search {
    fn best(&mut self, k: u32) -> impl Iterator<Item = &mut Candidate> {
        self.candidates.values_mut().filter(|one| one.stage != Stage::Silent).take(k as usize)
    }
}

impl Node {
    pub(super) fn search(&mut self, cx: &mut Cx<'_, Kademlia>, place: u32, goal: Goal) {
        self.number += 1;
        let (me, mut candidates) = (cx.me(), Map::new());
        // A joining node looks for its neighbours, so it excludes itself.
        let stage = if goal == Goal::Join { Stage::Silent } else { Stage::Answered };
        candidates.insert(cx.config().place(me) ^ place, Candidate { id: me, stage, named_by: None });
        for id in &self.contacts {
            candidates
                .insert(cx.config().place(*id) ^ place, Candidate { id: *id, stage: Stage::Named, named_by: Some(me) });
        }
        self.deeds.0.push(Deed::Consulted(place));
        self.searches.insert(self.number, Search { goal, place, begun: cx.now(), candidates, in_vain: 0 });
        match goal {
            Goal::Get(key, _) if self.keys.contains_key(&key) => {
                self.end(cx, self.number, me, self.keys.get(&key).map(|item| item.value));
            }
            _ => self.go_on(cx, self.number),
        }
    }

    /// Handles the contacts that a queried node returned, or its timeout if `contacts` is `None`.
    pub(super) fn on_answer(
        &mut self,
        cx: &mut Cx<'_, Kademlia>,
        number: u32,
        from: ProcessId,
        named: Option<&[ProcessId]>,
    ) {
        cx.cancel_timer(Timer::Question(number, from));
        let Some(Search { place, candidates, in_vain, .. }) = self.searches.get_mut(&number) else { return };
        let Some(sender) = candidates.get_mut(&(cx.config().place(from) ^ *place)) else { return };
        sender.stage = if named.is_some() { Stage::Answered } else { Stage::Silent };
        *in_vain += 1;
        for id in named.filter(|_| !cx.is_off(Mutant::OneRound)).unwrap_or_default() {
            let distance = cx.config().place(*id) ^ *place;
            if candidates.keys().next() > Some(&distance) {
                *in_vain = 0;
            }
            candidates.entry(distance).or_insert(Candidate { id: *id, stage: Stage::Named, named_by: Some(from) });
        }
        self.go_on(cx, number);
    }

    fn go_on(&mut self, cx: &mut Cx<'_, Kademlia>, number: u32) {
        let (Some(search), Config { k, alpha, timeout, .. }) = (self.searches.get_mut(&number), cx.config().clone())
        else {
            return;
        };
        if search.best(k).all(|one| one.stage == Stage::Answered) {
            let closest = search.best(k).next().map_or(cx.me(), |one| one.id);
            return self.end(cx, number, closest, None);
        }
        // After a round without progress, query all of the k closest.
        let width = if search.in_vain >= alpha { k } else { alpha } as usize;
        let room = width.saturating_sub(search.candidates.values().filter(|one| one.stage == Stage::Asked).count());
        let question = if let Goal::Get(key, _) = search.goal {
            Message::FindValue { number, key }
        } else {
            Message::FindNode { number, place: search.place }
        };
        for one in search.best(k).filter(|one| one.stage == Stage::Named).take(room) {
            one.stage = Stage::Asked;
            cx.send(one.id, question.clone());
            cx.wake_in(Timer::Question(number, one.id), timeout);
        }
    }

    pub(super) fn end(&mut self, cx: &mut Cx<'_, Kademlia>, number: u32, found: ProcessId, value: Option<i64>) {
        let Some(mut search) = self.searches.remove(&number) else { return };
        let mut path: Vec<_> = core::iter::successors(Some(found), |id| {
            search.candidates.get(&(cx.config().place(*id) ^ search.place))?.named_by
        })
        .collect();
        path.reverse();
        let ended = Rc::new(Ended {
            place: search.place,
            path,
            found: Some(found),
            took: cx.now().saturating_sub(search.begun),
        });
        if search.goal.is_asked() {
            cx.note("kademlia.found", &[("other", Fact::Process(found)), ("count", Fact::count(ended.path.len() - 1))]);
            self.last = Aside(Some(Rc::clone(&ended)));
            self.deeds.0.push(Deed::Ended { ended, has_value: value.is_some() });
        }
        match search.goal {
            Goal::Join => {
                for bucket in 0..self.depth(cx) {
                    self.refresh(cx, bucket);
                }
            }
            Goal::Get(_, (client, serial)) => cx.reply(client, serial, Answer::Done(Reply::Read(value))),
            Goal::Put(key, item, asker) => {
                for one in search.best(cx.config().k) {
                    self.tell(cx, one.id, Message::Store { key, item, asker });
                }
            }
            Goal::Refresh | Goal::Ordered => {}
        }
    }
}
