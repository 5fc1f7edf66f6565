//! What failure detectors share: their verdicts beside the truth (Chandra and Toueg 1996), and the grid of who suspects whom.

use crate::api::figures;
use crate::api::figures::Counted;
use crate::api::spec::{Spec, names_of};
use crate::blocks::cards::plain_card;
use crate::blocks::measurement::Tally;
use crate::blocks::numbers::permille;
use crate::blocks::replica_table;
use crate::blocks::why::{about, alive, answer, names, nodes, obstacles};
use consistory_kernel::{Map, Observation, ProcessId, Protocol, Time, World};
use consistory_scene::{Board, Card, Cell, Emphasis, Exhibit, Strip, Subject, Text, Tone, Why};

/// The words that runs show.
pub const WORDS: crate::api::words::Words = crate::api::words::words!("detection");

/// The name of the panel with the board.
pub const HELD: Option<&str> = Some("detection.held");

/// What a node thinks of another; a later one outweighs an earlier.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Opinion {
    /// It runs.
    #[default]
    Alive,
    /// It may have failed.
    Suspect,
    /// It has failed.
    Dead,
}

/// A protocol whose nodes tell who has failed.
pub trait Detector: Spec {
    /// All that a node does not take for alive.
    fn doubts(node: &Self::Node) -> impl Iterator<Item = (ProcessId, Opinion)>;
    /// How the run has done.
    fn score(monitor: &Self::Monitor) -> &Score;

    /// The share of all pairs of a running and a crashed node in which the first knows it.
    const COMPLETENESS: Counted<Self> = ("detection.says.completeness_permille", |world| {
        let [(known, all), _] = pairs(world);
        permille(known, all)
    });
    /// The share of all pairs of running nodes in which the first does not take the second for dead.
    const ACCURACY: Counted<Self> = ("detection.says.accuracy_permille", |world| {
        let [_, (wrong, all)] = pairs(world);
        permille(all - wrong, all)
    });
    /// From a crash until a node declares it, on the average.
    const TIME: Counted<Self> = ("detection.says.detection_ms", |world| Self::score(world.monitor()).times.mean(1));
    /// How often a node has declared a running one dead.
    const ALARMS: Counted<Self> =
        ("detection.says.false_alarms", |world| Some(Self::score(world.monitor()).false_alarms));
}

/// Verdicts beside the truth.
#[derive(Clone, Debug, Default, Hash)]
pub struct Score {
    /// Since when those that are down have been.
    pub down: Map<ProcessId, Time>,
    times: Tally,
    false_alarms: u64,
}

impl Score {
    /// A node has made a step, or has crashed.
    pub fn see<P: Protocol>(&mut self, seen: &Observation<'_, P>) {
        if seen.node().is_some() {
            self.down.remove(&seen.changed);
        } else {
            self.down.insert(seen.changed, seen.time);
        }
    }

    /// Somebody declares a node dead; whether it is.
    pub fn declare(&mut self, node: ProcessId, now: Time) -> bool {
        let since = self.down.get(&node);
        match since {
            Some(since) => self.times.add(now - since),
            None => self.false_alarms += 1,
        }
        since.is_some()
    }
}

/// How many verdicts of death there are, and could be: of those that are down, and of those that are up.
fn pairs<P: Detector>(world: &World<P>) -> [(u64, u64); 2] {
    let up = alive(world).count() as u64;
    let mut pairs = [(0, up * (u64::from(world.node_count()) - up)), (0, up * up.saturating_sub(1))];
    for (id, opinion) in alive(world).flat_map(|(_, node)| P::doubts(node)) {
        pairs[usize::from(world.node(id).is_some())].0 += u64::from(opinion == Opinion::Dead);
    }
    pairs
}

/// Whether all take exactly those for dead that are.
pub fn is_exact<P: Detector>(world: &World<P>) -> bool {
    let [(known, all), (wrong, _)] = pairs(world);
    known == all && wrong == 0
}

fn opinion<P: Detector>(world: &World<P>, of: ProcessId, about: ProcessId) -> Option<Opinion> {
    P::doubts(world.node(of)?).find(|(id, _)| *id == about).map(|(_, opinion)| opinion)
}

/// `exact`, `suspects n1 n2`, `dead n1 n2`: the first thinks so of the second.
pub fn condition<P: Detector>(world: &World<P>, words: &[&str]) -> Option<bool> {
    let id = |name| names_of(world).parse(0, name);
    match *words {
        ["exact"] => Some(is_exact(world)),
        ["suspects", one, other] => Some(opinion(world, id(one)?, id(other)?).is_some()),
        ["dead", one, other] => Some(opinion(world, id(one)?, id(other)?) == Some(Opinion::Dead)),
        _ => None,
    }
}

const CELLS: &str = "detection.cells";

/// An opinion of a node, in words.
pub fn text(id: ProcessId, opinion: Opinion) -> Text {
    about(
        match opinion {
            Opinion::Alive => "detection.alive",
            Opinion::Suspect => "detection.suspect",
            Opinion::Dead => "detection.dead",
        },
        id,
    )
}

fn cell(label: String, id: ProcessId, opinion: Opinion) -> Cell {
    if opinion == Opinion::Dead {
        Cell::new(label, Tone::Bad, text(id, opinion))
    } else {
        Cell::new(label, Tone::Warning, text(id, opinion)).open()
    }
}

/// A card with those that its node doubts.
pub fn card<P: Detector>(world: &World<P>, id: ProcessId, node: &P::Node) -> Card {
    let cells: Vec<_> = P::doubts(node).map(|(id, opinion)| cell(names_of(world).name(id), id, opinion)).collect();
    let role = if cells.is_empty() { "detection.role.trusts" } else { "detection.role.doubts" };
    Card { strip: Some(Strip::set(CELLS, cells.into_iter())), ..plain_card(world, id, role, Emphasis::Plain) }
}

/// The grid, below the figures and another exhibit.
pub fn board<P: Detector>(world: &World<P>, other: Option<Exhibit>) -> Board {
    let shown = || nodes(world).take(8);
    let mark = |of, about| {
        opinion(world, of, about)
            .map(|opinion| cell(if opinion == Opinion::Dead { "×" } else { "?" }.into(), about, opinion))
    };
    let row = |of| shown().map(|about| Strip::set(CELLS, mark(of, about).into_iter())).collect();
    let mut board = replica_table::table(
        "detection.says.board",
        world.node_count(),
        shown().map(crate::blocks::cards::process_text).collect(),
        &row,
    );
    board.left_out[1] = usize::from(world.node_count()) - board.columns.len();
    board.exhibits = other.into_iter().chain([figures::exhibit(world)]).collect();
    board
}

/// Whom a node doubts, by a rule, and what is really the matter with them.
pub fn why<P: Detector>(world: &World<P>, subject: Subject, rule: &'static str, source: &'static str) -> Vec<Why> {
    let Subject::Node(id) = subject else { return Vec::new() };
    let Some(node) = world.node(id) else { return Vec::new() };
    let doubted: Vec<_> = P::doubts(node).map(|(id, _)| id).take(12).collect();
    let claim = if doubted.is_empty() {
        about("detection.why.trusts", id)
    } else {
        about("detection.why.doubts", id).with("nodes", names(world, &doubted))
    };
    vec![answer(claim, Text::key(rule), source, obstacles(world, id, &doubted))]
}
