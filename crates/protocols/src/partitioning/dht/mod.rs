//! What Chord and Kademlia share: identifiers, items, and the count of lookups.

use crate::api::spec::{Spec, calm_setup};
use crate::blocks::chart::Chart;
use crate::blocks::hashing::{Circle, hash_of};
use crate::blocks::kv::Key;
use crate::blocks::measurement::Tally;
use crate::blocks::numbers::small;
use consistory_kernel::{ClientPolicy, Cx, Latency, Limits, MS, ProcessId, Protocol, Setup, Time, Whom};
use consistory_scene::{Cell, Exhibit, NodeLook, NodeSign, Pen, Text, Tone};
use std::rc::Rc;

/// The words that runs show.
pub const WORDS: crate::api::words::Words = crate::api::words::words!("dht");

/// A node works on so many ordered lookups at a time.
pub const AT_ONCE: usize = 16;
/// The name of the panel with the board.
pub const HELD: Option<&str> = Some("dht.held");
/// Why a property need not hold.
pub const BEYOND: Option<&str> = Some("dht.beyond");
/// Why a client waits.
pub const WAITS: &str = "dht.why.waits";
/// The statement that both have.
pub const ORDERS: &[(&str, &str)] = &[("lookups 2000", "dht.order.lookups")];
/// The names of figures: lookups, those that ended elsewhere or nowhere, their hops and their time.
pub const FIGURES: [&str; 4] =
    ["dht.says.lookups", "dht.says.missed", "dht.says.mean_hops_milli", "dht.says.lookup_ms"];
/// How nodes of a crowd look.
pub const LOOKS: &[NodeLook] = &[
    NodeLook { says: "dht.role.member", tone: Tone::Muted, sign: NodeSign::Point },
    NodeLook { says: "dht.role.joins", tone: Tone::Warning, sign: NodeSign::Hollow },
    NodeLook { says: "dht.role.seeks", tone: Tone::Epoch(1), sign: NodeSign::Full },
];

/// The identifiers of all nodes that there can be: hashes of their names, which anybody can compute.
#[derive(Debug, Default)]
pub struct Ids {
    /// In their order.
    pub circle: Circle,
    /// By node.
    pub of: Vec<u32>,
    /// So many take part from the start.
    pub founders: u16,
}

impl Ids {
    /// Of so many nodes, of which the last ones are spare.
    pub fn new(nodes: u16, spare: u32, seed: u64) -> Self {
        let circle = Circle::new(seed, &(0..nodes).map(ProcessId).collect::<Vec<_>>(), 1);
        let mut of = vec![0; nodes.into()];
        for (place, node) in &circle.points {
            of[node.index()] = *place;
        }
        Self { circle, of, founders: founders(nodes, spare) }
    }
}

/// How many take part from the start.
pub fn founders(nodes: u16, spare: u32) -> u16 {
    nodes.saturating_sub(u16::try_from(spare).unwrap_or(nodes)).max(1)
}

/// Where a key lies.
pub fn place_of(key: Key) -> u32 {
    small(hash_of(0, u64::from_le_bytes(key.0), 0) >> 32)
}

/// A random place.
pub fn any_place<P: Protocol>(cx: &mut Cx<'_, P>) -> u32 {
    small(cx.draw(&Latency::Uniform(0, u32::MAX.into())))
}

/// Who is told `lookups 2000`.
pub fn ordered(words: &[&str]) -> Option<Whom> {
    let ["lookups", count] = words else { return None };
    count.parse().ok().filter(|count| (1..=200_000).contains(count)).map(Whom::Any)
}

/// The run that the page opens with, with room for the upkeep of a crowd.
pub fn setup<P: Spec>(config: P::Config) -> Setup<P> {
    Setup {
        clients: 1,
        limits: Limits { steps: 8_000_000, scheduled: 2_000_000, ..Limits::default() },
        policy: ClientPolicy { retry_after: 1_000 * MS, give_up_after: 3_000 * MS },
        ..calm_setup(8, config)
    }
}

/// A value; of two, the greater is the later.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Item {
    /// The clock of the node that the writer asked.
    pub written: Time,
    /// What was written.
    pub value: i64,
}

/// A lookup that has ended.
#[derive(Clone, Debug, Hash)]
pub struct Ended {
    /// What was sought.
    pub place: u32,
    /// Who asked, and those that led on from there.
    pub path: Vec<ProcessId>,
    /// Who was found; none where it was given up.
    pub found: Option<ProcessId>,
    /// How long it took.
    pub took: Time,
}

/// The lookups that somebody asked for.
#[derive(Clone, Debug, Default, Hash)]
pub struct Lookups {
    /// How many have ended.
    pub count: u64,
    /// How many of them elsewhere than they should, or nowhere.
    pub missed: u64,
    /// Their hops.
    pub hops: Tally,
    /// Their times.
    pub times: Tally,
    /// The last that found somebody.
    pub last: Option<Rc<Ended>>,
}

impl Lookups {
    /// One more, which should have found that node.
    pub fn add(&mut self, ended: &Rc<Ended>, right: Option<ProcessId>) {
        self.count += 1;
        self.missed += u64::from(ended.found != right);
        if ended.found.is_some() {
            self.hops.add(ended.path.len() as u64 - 1);
            self.times.add(ended.took);
            self.last = Some(Rc::clone(ended));
        }
    }

    /// How many took how many hops, once there are a few; dashed, a mean in thousandths that theory expects.
    pub fn chart(&self, says: Text, expected: Option<u64>) -> Option<Exhibit> {
        let most = self.hops.sizes().map(|(_, count)| count).max().filter(|_| self.count >= 10)?;
        let right = (self.hops.percentile(100)? + 1).next_multiple_of(2) * 1_000;
        let mut chart = Chart::new(says, (right, most), [|hops| Chart::count(hops / 1_000), Chart::count]);
        for (hops, count) in self.hops.sizes() {
            let (left, right) = ((hops * 1_000).saturating_sub(350), hops * 1_000 + 350);
            chart.line(Pen::Thick, &[(left, 0), (left, count), (right, count), (right, 0)]);
        }
        if let Some(mean) = expected {
            chart.line(Pen::Dashed, &[(mean, 0), (mean, u64::MAX)]);
        }
        Some(chart.shown())
    }
}

/// The way of a lookup, for a crowd.
pub fn thread(ended: Option<&Ended>, now: Time) -> Vec<(ProcessId, Time)> {
    ended.iter().flat_map(|ended| ended.path.iter().chain(&ended.found)).map(|id| (*id, now)).collect()
}

/// Buttons that order lookups.
pub fn offers() -> Exhibit {
    Exhibit::Offers(vec![("dht.says.one", "lookups 1".into()), ("dht.says.many", "lookups 100".into())])
}

/// A key on a card.
pub fn cell(key: Key, item: Item) -> Cell {
    Cell::new(
        key.to_string(),
        Tone::epoch(u64::from(place_of(key)) + 1),
        Text::plain(format!("{key} = {}", item.value)),
    )
}
