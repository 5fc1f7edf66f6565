//! Code shared by the failure detectors: completeness and accuracy metrics (Chandra and Toueg 1996), and the suspicion
//! matrix.

use consistory_kernel::{Cx, Map, Observation, ProcessId, Protocol, Time, World};
use consistory_protocol_api::blocks::cards::{plain_card, process_text};
use consistory_protocol_api::blocks::numbers::permille;
use consistory_protocol_api::blocks::replica_table;
use consistory_protocol_api::blocks::statistics::Histogram;
use consistory_protocol_api::blocks::why::{alive, node_text, nodes};
use consistory_protocol_api::decisions::{Decision, because, listed};
use consistory_protocol_api::metrics::LiveMetric;
use consistory_protocol_api::{Spec, metrics, names_of};
use consistory_scene::{Board, Card, Cell, Emphasis, Strip, Text, Tone, Widget, text};

/// The translations needed to display a run.
pub(crate) const WORDS: consistory_protocol_api::Words = consistory_protocol_api::words!("detection");

/// The translation key of the board panel's title.
pub(crate) const BOARD_TITLE: Option<&str> = Some("detection.held");

/// A node's status as seen by another node. A later variant overrides an earlier one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Status {
    /// The node is believed to be running.
    #[default]
    Alive,
    /// The node is suspected of having failed.
    Suspect,
    /// The node has been declared failed.
    Dead,
}

/// A failure detection protocol.
pub(crate) trait Detector: Spec {
    /// Returns the peers that `node` suspects or has declared dead.
    fn doubts(node: &Self::Node) -> impl Iterator<Item = (ProcessId, Status)>;
    /// Returns the detection statistics of the run.
    fn score(monitor: &Self::Monitor) -> &DetectionStats;

    /// The fraction of (live, crashed) node pairs in which the first has declared the second dead.
    const COMPLETENESS: LiveMetric<Self> = ("completeness_permille", "detection.says.completeness_permille", |world| {
        let [(known, all), _] = pairs(world);
        permille(known, all)
    });
    /// The fraction of ordered pairs of live nodes in which the first has not declared the second dead.
    const ACCURACY: LiveMetric<Self> = ("accuracy_permille", "detection.says.accuracy_permille", |world| {
        let [_, (wrong, all)] = pairs(world);
        permille(all - wrong, all)
    });
    /// The mean time from a crash until a node detects it.
    const TIME: LiveMetric<Self> =
        ("detection_ms", "detection.says.detection_ms", |world| Self::score(world.monitor()).times.mean(1));
    /// The number of false positives: declarations that a live node is dead.
    const ALARMS: LiveMetric<Self> =
        ("false_alarms", "detection.says.false_alarms", |world| Some(Self::score(world.monitor()).false_alarms));
}

/// Compares a detector's verdicts with the actual state of the nodes.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct DetectionStats {
    /// The crash time of each node that is down.
    pub down: Map<ProcessId, Time>,
    times: Histogram,
    false_alarms: u64,
}

impl DetectionStats {
    /// Records that a node took a step or crashed.
    pub(crate) fn observe<P: Protocol>(&mut self, observation: &Observation<'_, P>) {
        if observation.node().is_some() {
            self.down.remove(&observation.changed);
        } else {
            self.down.insert(observation.changed, observation.time);
        }
    }

    /// Records a declaration that `node` is dead. Returns whether it is correct.
    pub(crate) fn record_declaration(&mut self, node: ProcessId, now: Time) -> bool {
        let since = self.down.get(&node);
        match since {
            Some(since) => self.times.add(now - since),
            None => self.false_alarms += 1,
        }
        since.is_some()
    }
}

/// Returns `(declared dead, total)` for the pairs of a live observer and a crashed target, then for those with a live
/// target.
fn pairs<P: Detector>(world: &World<P>) -> [(u64, u64); 2] {
    let up = alive(world).count() as u64;
    let mut pairs = [(0, up * (u64::from(world.node_count()) - up)), (0, up * up.saturating_sub(1))];
    for (id, status) in alive(world).flat_map(|(_, node)| P::doubts(node)) {
        pairs[usize::from(world.node(id).is_some())].0 += u64::from(status == Status::Dead);
    }
    pairs
}

/// Returns whether every live node has declared exactly the crashed nodes dead.
pub(crate) fn is_exact<P: Detector>(world: &World<P>) -> bool {
    let [(known, all), (wrong, _)] = pairs(world);
    known == all && wrong == 0
}

fn status<P: Detector>(world: &World<P>, observer: ProcessId, about: ProcessId) -> Option<Status> {
    P::doubts(world.node(observer)?).find(|(id, _)| *id == about).map(|(_, status)| status)
}

/// Evaluates `exact`, `suspects n1 n2` and `dead n1 n2`. The first node is the observer and the second the target.
pub(crate) fn condition<P: Detector>(world: &World<P>, words: &[&str]) -> Option<bool> {
    let id = |name| names_of(world).parse(0, name);
    match *words {
        ["exact"] => Some(is_exact(world)),
        ["suspects", one, other] => Some(status(world, id(one)?, id(other)?).is_some()),
        ["dead", one, other] => Some(status(world, id(one)?, id(other)?) == Some(Status::Dead)),
        _ => None,
    }
}

const CELLS: &str = "detection.cells";

/// Returns the label for a node's status.
pub(crate) fn status_text(id: ProcessId, status: Status) -> Text {
    let key = match status {
        Status::Alive => "detection.alive",
        Status::Suspect => "detection.suspect",
        Status::Dead => "detection.dead",
    };
    node_text(key, id)
}

fn cell(label: String, id: ProcessId, status: Status) -> Cell {
    if status == Status::Dead {
        Cell::new(label, Tone::Bad, status_text(id, status))
    } else {
        Cell::new(label, Tone::Warning, status_text(id, status)).uncommitted()
    }
}

/// Builds a card that lists the peers that a node suspects or has declared dead.
pub(crate) fn card<P: Detector>(world: &World<P>, id: ProcessId, node: &P::Node) -> Card {
    let cells: Vec<_> = P::doubts(node).map(|(id, status)| cell(names_of(world).name(id), id, status)).collect();
    let role = if cells.is_empty() {
        "detection.role.trusts"
    } else if P::doubts(node).all(|(_, status)| status == Status::Dead) {
        "detection.role.declared"
    } else {
        "detection.role.doubts"
    };
    Card { strip: Some(Strip::set(CELLS, cells.into_iter())), ..plain_card(world, id, role, Emphasis::Plain) }
}

/// Builds the board with the suspicion matrix, the metrics and an optional extra widget.
pub(crate) fn board<P: Detector>(world: &World<P>, other: Option<Widget>) -> Board {
    let shown = || nodes(world).take(8);
    let mark = |observer, about| {
        status(world, observer, about)
            .map(|status| cell(if status == Status::Dead { "×" } else { "?" }.into(), about, status))
    };
    let row = |observer| shown().map(|about| Strip::set(CELLS, mark(observer, about).into_iter())).collect();
    let columns = shown().map(process_text).collect();
    let mut board = replica_table::table("detection.says.board", world.node_count(), columns, &row);
    board.left_out[1] = usize::from(world.node_count()) - board.columns.len();
    board.exhibits = other.into_iter().chain([metrics::widget(world)]).collect();
    board
}

/// Explains the card of a node that has not yet reached any verdict.
pub(crate) fn starts() -> Decision {
    Decision::cause(text!("detection.why.starts")).on_card()
}

/// Makes a decision the source of the verdict that `observer` has on `peer`.
pub(crate) fn verdict(decision: Decision, observer: ProcessId, peer: ProcessId) -> Decision {
    decision.on_card().for_peer(peer).sets((observer, peer))
}

/// Explains a card by the verdicts that remain after a decision that is about none of them.
pub(crate) fn recall_verdicts<P: Detector>(cx: &Cx<'_, P>, node: &P::Node) {
    let others = || P::doubts(node).map(|(id, _)| id);
    if cx.is_explaining() && others().next().is_some() {
        let decision = Decision::cause(text!("detection.why.remaining", others = listed(others())));
        because(cx, || others().take(2).fold(decision, |all, id| all.uses((cx.me(), id))).on_card().for_peer(cx.me()));
    }
}

/// Says whether the crashed nodes have been detected, and names a false positive if there is one.
pub(crate) fn summary<P: Detector>(world: &World<P>) -> Option<Text> {
    alive(world).next()?;
    let [(known, all), _] = pairs(world);
    let key = if known == all { "detection.end.detected" } else { "detection.end.undetected" };
    let crashes = (all > 0).then(|| text!(key, nodes = listed(nodes(world).filter(|id| world.node(*id).is_none()))));
    let mistake = alive(world).find_map(|(node, state)| {
        let (other, status) = P::doubts(state).find(|(id, _)| world.node(*id).is_some())?;
        Some(text!(if status == Status::Dead { "detection.end.dead" } else { "detection.end.suspect" }, node, other))
    });
    let both = crashes.into_iter().chain(mistake).reduce(|one, other| text!("detection.end.both", one, other));
    both.or(Some(text!("detection.end.trusting")))
}
