//! The properties, and the monitor that checks them. They say nothing about replicas that are Byzantine.

use super::log::Record;
use super::message::{Certificate, Checkpoint, NewView, Proposal, Request};
use super::replica::{Effect, Replica};
use super::traffic::Traffic;
use super::{Config, Pbft};
use consistory_kernel::{Chunks, Map, MonitorReport, Observation, Observer, ProcessId, Set};
use consistory_protocol_api::blocks::applied_log::{RequestLog, Unhashed};
use consistory_protocol_api::blocks::kv::Reply;
use consistory_protocol_api::properties;
use std::rc::Rc;

properties! { "pbft.property." {
    /// Correct replicas commit the same request at each sequence number.
    AGREEMENT = always "agreement" from "§4.5.1", unless(Some("pbft.beyond"));
    /// In one view, correct replicas prepare the same request at each sequence number.
    UNIQUE_PREPARE = always "unique-prepare" from "§4.2", unless(Some("pbft.beyond"));
    /// A correct replica accepts only requests that clients have sent.
    VALIDITY = always "validity" from "§4.2";
    /// A correct replica's stable checkpoint is a state that the requests have produced, and it installs no other.
    CORRECT_STATE = always "correct-state" from "§4.3", unless(Some("pbft.beyond"));
    /// A client accepts only the result of executing its request.
    CORRECT_RESULTS = always "correct-results" from "§4.1", unless(Some("pbft.beyond"));
    /// A new view starts.
    VIEW_CHANGED = sometimes "view-changed" from "§4.4";
    /// A replica installs another's checkpoint.
    STATE_TRANSFERRED = sometimes "state-transferred" from "§4.4";
    /// A quorum is in one view, and all correct replicas have executed the same requests.
    PROGRESS = eventually "progress" from "§4.5.2", unless(Some("pbft.beyond"));
    /// A correct primary starts a view with only one set of pre-prepares.
    UNIQUE_NEW_VIEW = always "unique-new-view" from "§4.4";
} }

/// A proposal, and the first correct replica that prepared or committed it.
type Witness = Option<(ProcessId, Proposal)>;

/// What violated a property.
#[derive(Clone, Debug)]
pub(super) enum Evidence {
    Conflict([(ProcessId, Proposal); 2]),
    Unrequested(ProcessId, Proposal),
    /// A replica, a checkpoint's sequence number, and two digests: the checkpoint's, and that of the replica's state.
    WrongState(ProcessId, u32, [u64; 2]),
    ForgedCheckpoint(ProcessId, Checkpoint),
    SecondNewView(ProcessId, [Rc<NewView>; 2]),
    WrongResult {
        client: ProcessId,
        accepted: Reply,
        executed: Reply,
    },
}

/// Checks the properties.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Monitor {
    requests: RequestLog,
    /// For each sequence number, the proposal that was prepared in the highest view.
    prepared: Chunks<Witness>,
    committed: Chunks<Witness>,
    /// For each checkpoint in turn, the digests that replicas have computed for it.
    digests: Chunks<Vec<u64>>,
    /// The last `NewView` that each correct replica has sent as a primary.
    started: Map<ProcessId, Rc<NewView>>,
    /// The serial number and the result of each client's last executed request.
    pub(super) results: Map<ProcessId, (u32, Reply)>,
    pub(super) evidence: Unhashed<Map<u8, Evidence>>,
    pub(super) losses: Unhashed<Losses>,
    pub(super) traffic: Unhashed<Traffic>,
}

/// Counts the acknowledged writes in whose place a correct replica has committed something else.
#[derive(Clone, Debug, Default)]
pub(super) struct Losses {
    pub(super) count: u64,
    /// The serial numbers of each client's acknowledged writes, in order.
    acknowledged: Map<ProcessId, Chunks<u32>>,
    disputed: Set<(ProcessId, u32)>,
}

impl Losses {
    fn acknowledge(&mut self, client: ProcessId, serial: u32, reply: &Reply) {
        if matches!(reply, Reply::Written | Reply::Appended | Reply::Swapped(true)) {
            self.acknowledged.entry(client).or_default().push(serial);
            if self.disputed.contains(&(client, serial)) {
                self.count += 1;
            }
        }
    }

    /// Marks the requests of two proposals for one sequence number as disputed, if they differ.
    fn dispute(&mut self, one: Proposal, other: Proposal) {
        if one.request == other.request {
            return;
        }
        for Request { body, .. } in one.request.into_iter().chain(other.request) {
            let is_new = self.disputed.insert((body.client, body.serial));
            if is_new && self.acknowledged.entry(body.client).or_default().iter().any(|serial| *serial == body.serial) {
                self.count += 1;
            }
        }
    }
}

impl Observer<Pbft> for Monitor {
    fn observe(&mut self, observation: &Observation<'_, Pbft>, report: &mut MonitorReport) {
        let id = observation.changed;
        if let Some((client, serial, accepted)) = observation.accepted_reply() {
            self.losses.0.acknowledge(client, serial, accepted);
            if let Some((_, executed)) = self.results.get(&client).filter(|(last, _)| *last == serial).cloned() {
                let is_wrong = executed != *accepted;
                let wrong = is_wrong.then(|| Evidence::WrongResult { client, accepted: accepted.clone(), executed });
                self.check(CORRECT_RESULTS, wrong, &[id], report);
            }
            return;
        }
        let Some(replica) = observation.node() else { return };
        for effect in &replica.effects.0 {
            self.traffic.0.record(id, observation.made_at, effect);
            match effect {
                Effect::Requested(request) => self.requests.record(request),
                Effect::Executed(request, reply)
                    if self.results.get(&request.client).is_none_or(|(last, _)| *last < request.serial) =>
                {
                    self.results.insert(request.client, (request.serial, reply.clone()));
                }
                Effect::Logged(record) if !observation.is_byzantine(id) => {
                    self.check_record(observation.config, id, replica, record, report);
                }
                Effect::Checkpointed(checkpoint) => {
                    let digests = self.digests_of(observation.config, *checkpoint);
                    if !digests.contains(&checkpoint.digest) {
                        digests.push(checkpoint.digest);
                    }
                }
                Effect::Transferred => report.reach(STATE_TRANSFERRED),
                _ => {}
            }
        }
    }
}

impl Monitor {
    fn check_record(
        &mut self,
        config: &Config,
        id: ProcessId,
        replica: &Replica,
        record: &Record,
        report: &mut MonitorReport,
    ) {
        match record {
            Record::Accepted(proposal) => {
                let is_unrequested = proposal.request.is_some_and(|request| !self.requests.has(&request.body));
                self.check(VALIDITY, is_unrequested.then_some(Evidence::Unrequested(id, *proposal)), &[id], report);
            }
            Record::Prepared(certificate) => {
                let new = certificate.subject;
                let first = grown_to(&mut self.prepared, certificate.subject.sequence);
                match *first {
                    Some(witness @ (_, known)) if known.view == new.view => {
                        self.compare(UNIQUE_PREPARE, [witness, (id, new)], report);
                    }
                    Some((_, known)) if known.view > new.view => {}
                    _ => *first = Some((id, new)),
                }
            }
            Record::Committed(certificate) => match grown_to(&mut self.committed, certificate.subject.sequence) {
                &mut Some(witness @ (_, known)) => {
                    self.losses.0.dispute(known, certificate.subject);
                    self.compare(AGREEMENT, [witness, (id, certificate.subject)], report);
                }
                first => *first = Some((id, certificate.subject)),
            },
            Record::Snapshot(state) if state.executed == replica.log.low_water_mark() => {
                let is_wrong = state.checkpoint() != replica.log.stable.subject;
                let digests = || [replica.log.stable.subject.digest, state.checkpoint().digest];
                let evidence = is_wrong.then(|| Evidence::WrongState(id, state.executed, digests()));
                self.check(CORRECT_STATE, evidence, &[id], report);
            }
            &Record::Stable(Certificate { subject, .. }) => {
                let is_forged = !self.digests_of(config, subject).contains(&subject.digest);
                let evidence = is_forged.then_some(Evidence::ForgedCheckpoint(id, subject));
                self.check(CORRECT_STATE, evidence, &[id], report);
            }
            Record::NewView(message) => {
                report.reach(VIEW_CHANGED);
                if message.signer == id {
                    let last = self.started.insert(id, Rc::clone(message));
                    let other =
                        last.filter(|last| last.view == message.view && last.pre_prepares != message.pre_prepares);
                    let evidence = other.map(|other| Evidence::SecondNewView(id, [other, Rc::clone(message)]));
                    self.check(UNIQUE_NEW_VIEW, evidence, &[id], report);
                }
            }
            Record::Snapshot(_) | Record::ViewChange(_) => {}
        }
    }

    fn digests_of(&mut self, config: &Config, checkpoint: Checkpoint) -> &mut Vec<u64> {
        grown_to(&mut self.digests, checkpoint.sequence / config.checkpoint_every)
    }

    fn compare(&mut self, property: u8, witnesses: [(ProcessId, Proposal); 2], report: &mut MonitorReport) {
        let [(first, first_proposal), (second, second_proposal)] = witnesses;
        let conflict = (first_proposal.request != second_proposal.request).then_some(Evidence::Conflict(witnesses));
        let nodes: &[ProcessId] = if first == second { &[first] } else { &[first, second] };
        self.check(property, conflict, nodes, report);
    }

    fn check(&mut self, property: u8, evidence: Option<Evidence>, nodes: &[ProcessId], report: &mut MonitorReport) {
        report.check(property, evidence.is_none(), nodes);
        if let Some(evidence) = evidence {
            self.evidence.0.entry(property).or_insert(evidence);
        }
    }
}

/// Returns the item at an index, after extending the list with defaults as far as necessary.
fn grown_to<T: Clone + Default>(items: &mut Chunks<T>, index: u32) -> &mut T {
    while items.len() <= index as usize {
        items.push(T::default());
    }
    items.get_mut(index as usize).expect("the list was extended")
}
