//! A protocol whose nodes replay their imported records, so that log files can be played like any simulated run.

use super::NODES_MAX;
use super::run::LoggedRun;
use super::vote_table::{self, ElectionRoles};
use crate::raft::figure::{self, Reporting, TERM};
use crate::raft::{Finding, Monitor, Replica, Rule};
use consistory_kernel::{
    Cx, Event, Moment, MonitorReport, Never, Observation, Observer, ProcessId, Protocol, Setup, Time, Violation, World,
};
use consistory_protocol_api::blocks::labels::shortened;
use consistory_protocol_api::blocks::log_diagram::detail;
use consistory_protocol_api::blocks::why::alive;
use consistory_protocol_api::capabilities::Narration;
use consistory_protocol_api::diagram::DiagramContext;
use consistory_protocol_api::{AnyInspector, AnySpec, EpochName, Names, Property, Render, Spec, default_setup};
use consistory_scene::diagram::{Alert, Arrangement, Diagram, Remark};
use consistory_scene::{Card, Emphasis, Field, Text, Tone};
use consistory_session::{LiveRun, Opened, SessionError};
use consistory_words::Words;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// The number of characters of a node's id that its card shows.
const ALIAS_MAX: usize = 16;

pub(crate) static SPEC: AnySpec = AnySpec::of::<Playback>();
pub(crate) static INSPECTOR: AnyInspector = AnyInspector::of::<Playback>();

#[derive(Clone, Copy, Debug)]
struct Playback;

#[derive(Clone, Default)]
struct Config {
    /// The run to play. It is `None` if the protocol was opened from a scenario or a link, neither of which can contain
    /// log files.
    run: Option<LoggedRun>,
    /// The times of each node's records.
    times: Rc<[Vec<Time>]>,
}

impl fmt::Debug for Config {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.run.as_ref().map(LoggedRun::name).fmt(formatter)
    }
}

#[derive(Clone, Default)]
struct Node {
    replica: Replica,
    roles: ElectionRoles,
    /// The number of the node's records that have been played.
    played: usize,
}

/// The records are fixed, so the number of played records determines the rest of a node's state.
impl Hash for Node {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (self.played as u64).hash(hasher);
    }
}

impl Node {
    /// Sets a timer for the time of the node's next record, if there is one.
    fn await_record(&self, cx: &mut Cx<'_, Playback>) {
        let Some(own_times) = cx.config().times.get(cx.me().index()) else { return };
        if let Some(time) = own_times.get(self.played) {
            cx.set_timer_after(NextRecord, time.saturating_sub(cx.now()));
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct NextRecord;

/// Reports the violation that was found during the import, at the moment when the offending record is played.
#[derive(Clone, Default, Hash)]
struct ViolationReporter;

/// Returns the Raft monitor that checked all records of the run during the import.
fn import_monitor(LoggedRun(contents): &LoggedRun) -> &Monitor {
    &contents.ordered.monitor
}

impl Observer<Playback> for ViolationReporter {
    fn observe(&mut self, observation: &Observation<'_, Playback>, report: &mut MonitorReport) {
        if let Some(run) = &observation.config.run
            && let Some(violation) = run.violation().filter(|violation| violation.time == observation.time)
            && let Some(finding) = &import_monitor(run).finding
        {
            let property_index = finding.rule() as u8;
            report.violate(property_index, &violation.nodes);
        }
    }
}

impl Protocol for Playback {
    type Config = Config;
    type Node = Node;
    type Durable = ();
    type Message = Never;
    type Timer = NextRecord;
    type Op = Never;
    type Mutant = Never;
    type Monitor = ViolationReporter;

    fn start(cx: &mut Cx<'_, Self>, (): &()) -> Node {
        let node = Node::default();
        node.await_record(cx);
        node
    }

    fn step(cx: &mut Cx<'_, Self>, node: &mut Node, _: Event<Self>) {
        let Some(LoggedRun(contents)) = cx.config().run.clone() else { return };
        let record = &contents.draft.nodes[cx.me().index()].events[node.played].record;
        for change in node.replica.play(cx, record) {
            node.roles.observe(change);
        }
        node.played += 1;
        node.await_record(cx);
    }
}

impl Reporting for Playback {
    fn replica(world: &World<Self>, id: ProcessId) -> Option<&Replica> {
        world.node(id).map(|node| &node.replica)
    }

    fn majority(world: &World<Self>) -> Option<usize> {
        import_monitor(world.config().run.as_ref()?).majority()
    }

    fn finding(world: &World<Self>) -> Option<&Finding> {
        import_monitor(world.config().run.as_ref()?).finding.as_deref()
    }
}

/// Returns the remark beside a node: the name that the logs give the node, or a warning that its log is missing.
fn remark(world: &World<Playback>, id: ProcessId) -> Option<Remark> {
    let run = world.config().run.as_ref()?;
    let LoggedRun(contents) = run;
    let node = contents.draft.nodes.get(id.index())?;
    if !node.has_lines {
        return Some(Remark::new(Text::key("imported.remark.no_log"), Tone::Neutral));
    }
    let alias = node.name.clone().or(run.alias(id))?;
    Some(detail(Text::plain(shortened(&alias, ALIAS_MAX))))
}

impl Render for Playback {
    const EPOCHS: Option<EpochName> = Some(TERM);
    const NARRATION: Narration<Self> = Narration { is_recorded: true, ..Narration::DECISIONS };

    fn card(world: &World<Self>, id: ProcessId, node: &Node) -> Card {
        let card = figure::card(world, id, &node.replica);
        // A leader that has crashed never logs that it has stopped leading. So a leader is shown as replaced as soon as
        // a later term has a leader.
        let led_term = node.replica.state.led_term();
        let is_replaced = led_term.is_some_and(|led| figure::leaders(world).any(|(_, term)| term > led));
        if is_replaced {
            Card { role: Text::key("imported.role.replaced"), emphasis: Emphasis::Plain, ..card }
        } else {
            card
        }
    }

    fn node_fields(world: &World<Self>, _: ProcessId, node: &Node) -> Vec<Field> {
        figure::fields(world, &node.replica)
    }

    fn diagram(cx: &DiagramContext<'_, Self>) -> Option<Diagram> {
        let run = cx.world.config().run.as_ref()?;
        if !import_monitor(run).coverage.has_entries() {
            let nodes: Vec<_> = alive(cx.world).map(|(id, node)| (id, &node.roles)).collect();
            return Some(vote_table::diagram(run.names(), &nodes));
        }
        let mut logs = figure::logs(cx);
        for log in &mut logs.logs {
            log.facts.extend(remark(cx.world, log.id));
        }
        Some(Diagram::new(logs).arranged(Arrangement::Rows))
    }

    fn violation(world: &World<Self>, _: &Violation) -> Option<Alert> {
        Some(figure::alert(world, Self::finding(world)?))
    }
}

impl Spec for Playback {
    const ID: &'static str = "raft-logs";
    const TITLE: &'static str = "imported.title";
    const SUMMARY: &'static str = "imported.summary";
    const PROPERTIES: &'static [Property] = Rule::PROPERTIES;
    const SPEED_STEPS: u8 = 2;
    const NODES_MAX: u16 = NODES_MAX;
    const SCENARIOS: &'static [&'static str] = &[];
    const WORDS: &'static [Words] = &[crate::WORDS];

    fn defaults() -> Setup<Self> {
        let nodes = 1;
        default_setup(nodes, Config::default())
    }

    fn names(nodes: u16, config: &Config) -> Names {
        config.run.as_ref().map_or(Names::plain(nodes), LoggedRun::names)
    }
}

impl LoggedRun {
    /// Opens the run as a session, with the cursor at the violation, at an end without a leader, or else at the
    /// election of the first leader. Call [`crate::register`] first.
    pub async fn open(&self) -> Result<Opened, SessionError> {
        let Self(contents) = self;
        // Each slot stands for one record, and has the record's node and its time in the run.
        let slots = &contents.ordered.slots;
        let mut times = vec![Vec::new(); contents.draft.nodes.len()];
        for slot in slots {
            times[slot.node.index()].push(slot.time);
        }
        let mut setup = SPEC.defaults();
        setup.nodes = self.names().nodes();
        setup.config = Rc::new(Config { run: Some(self.clone()), times: times.into() });
        setup.limits.steps = u32::MAX;
        let mut opened = LiveRun::from_setup_and_edits(setup, Vec::new())?;
        // Seek to the end first, because the timeline shows only what has been simulated.
        let end = slots.last().map_or(0, |last| last.time);
        opened.session.seek_in_slices(Moment::after(end)).await;
        let first_election = self.tenures().first().map_or(end, |tenure| tenure.time);
        let otherwise = if self.ends_leaderless() { end } else { first_election };
        let cursor = self.violation().map_or(otherwise, |violation| violation.time);
        opened.session.seek(Moment::after(cursor));
        Ok(opened.boxed())
    }
}
