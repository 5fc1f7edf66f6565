//! [`Plan`]: the requests and faults of a run, drawn from its seed.

use crate::contract::{Op, Workload};
use crate::host::Config;
use crate::options::{Nemesis, Version};
use consistory_kernel::{Chooser, DiskOutcome, Edit, MS, Moment, ProcessId, Purpose, Time};
use std::collections::BTreeMap;

/// The number of operations on a key of `lin-kv` before the next key is used. It bounds the checker's search, and the
/// last update of each key stays visible for the rest of the run.
const OPERATIONS_PER_KEY: u32 = 10;
/// The time from the last request or fault until the recovery.
const PAUSE: Time = 100 * MS;

/// Edits, in order of time.
#[derive(Clone, Default)]
pub(crate) struct Plan {
    pub(crate) edits: Vec<(Moment, Edit)>,
    /// The run lasts at least until then.
    pub(crate) until: Time,
    /// When the recovery and the final reads begin, if there are any.
    pub(crate) ending: Option<Time>,
}

/// Draws from the stream of faults, which the run itself does not use.
struct Random(Chooser);

impl Random {
    fn up_to(&mut self, max: u32) -> u32 {
        self.0.range(Purpose::Faults, 0, max.into()).try_into().unwrap_or(0)
    }

    fn below(&mut self, bound: u16) -> u16 {
        self.up_to(u32::from(bound) - 1).try_into().unwrap_or(0)
    }

    /// Returns times in the range whose gaps are uniform around a mean.
    fn times(&mut self, start: Time, end: Time, mean: Time) -> Vec<Time> {
        let next = |time: &Time| Some(time + self.0.range(Purpose::Faults, 1, 2 * mean));
        std::iter::successors(Some(start), next).take_while(|time| *time < end).collect()
    }

    /// Returns from one to `max` nodes.
    fn nodes(&mut self, config: &Config, max: u16) -> Vec<ProcessId> {
        let mut nodes: Vec<ProcessId> = config.servers().collect();
        for left in (2 + self.below(max)..=config.options.nodes).rev() {
            nodes.remove(self.below(left).into());
        }
        nodes
    }

    /// Returns `count` distinct values in random order. One is 0, and there are gaps between them.
    fn values(&mut self, count: usize) -> Vec<u32> {
        let mut values = Vec::with_capacity(count);
        let mut value = 0;
        // The inside-out form of the Fisher–Yates shuffle.
        for last in (0..).take(count) {
            values.push(value);
            values.swap(last as usize, self.up_to(last) as usize);
            value += 1 + self.up_to(2);
        }
        values
    }

    /// Replaces the values of each key, or the broadcast messages, by random ones. Equal values stay equal and distinct
    /// ones distinct, so a read still identifies its write.
    fn replace_values<'a>(&mut self, ops: impl Iterator<Item = &'a mut Op>) {
        let mut places: BTreeMap<Option<u32>, BTreeMap<u32, Vec<&mut u32>>> = BTreeMap::new();
        let mut add = |key, place: &'a mut u32| places.entry(key).or_default().entry(*place).or_default().push(place);
        for op in ops {
            match op {
                Op::Broadcast(message) => add(None, message),
                Op::Write { key, value } => add(Some(*key), value),
                Op::Cas { key, from, to } => {
                    add(Some(*key), from);
                    add(Some(*key), to);
                }
                // An echo is a text, and additions are random already.
                Op::Echo(_) | Op::Generate | Op::Add(_) | Op::Read { .. } => {}
            }
        }
        for by_value in places.into_values() {
            for (value, equal) in self.values(by_value.len()).into_iter().zip(by_value.into_values()) {
                for place in equal {
                    *place = value;
                }
            }
        }
    }
}

/// A client's request to a node.
struct Request {
    time: Time,
    client: ProcessId,
    node: ProcessId,
    op: Op,
}

/// Separates some nodes from the others. Both sides keep their clients and the services.
pub(crate) fn partition(config: &Config, side: &[ProcessId]) -> Edit {
    let group = |is_side| config.servers().filter(|id| side.contains(id) == is_side).chain(config.services()).collect();
    Edit::Partition(vec![group(true), group(false)])
}

impl Plan {
    /// Draws the plan of a run whose nodes are ready at `start`.
    pub(crate) fn new(config: &Config, start: Time) -> Self {
        let options = &config.options;
        let mut plan = Self { until: start + options.time_limit, ..Self::default() };
        let mut random = Random(Chooser::seeded(options.seed.into()));
        plan.add_faults(config, start, &mut random);
        plan.add_requests(config, start, &mut random);
        plan.edits.sort_by_key(|(moment, _)| *moment);
        plan.with_ending(config)
    }

    fn push(&mut self, time: Time, edit: Edit) {
        self.edits.push((Moment::after(time), edit));
    }

    fn add_faults(&mut self, config: &Config, start: Time, random: &mut Random) {
        let options = &config.options;
        // Even a short run gets each kind of fault.
        let [partitions, crashes] =
            [1, 2].map(|factor| (factor * options.nemesis_interval).min(options.time_limit / 3));
        if options.nemeses.contains(&Nemesis::Partition) && options.nodes > 1 {
            for (index, time) in random.times(start, self.until, partitions).into_iter().enumerate().skip(1) {
                self.push(
                    time,
                    if index % 2 == 1 {
                        partition(config, &random.nodes(config, options.nodes / 2))
                    } else {
                        Edit::Heal
                    },
                );
            }
        }
        if options.nemeses.contains(&Nemesis::Isolate) && options.nodes > 1 {
            let mut node = random.below(options.nodes);
            for time in random.times(start, self.until, partitions).into_iter().skip(1) {
                node = (node + 1 + random.below(options.nodes - 1)) % options.nodes;
                self.push(time, partition(config, &[ProcessId(node)]));
            }
        }
        if options.nemeses.contains(&Nemesis::Kill) {
            let mut times = random.times(start, self.until, crashes);
            times.push(self.until);
            for [time, next] in times[1..].array_windows() {
                // Only a crash of all nodes reveals some of the things that were not persisted.
                let is_total = random.below(4) == 0;
                for node in if is_total { config.servers().collect() } else { random.nodes(config, options.nodes) } {
                    self.push(*time, Edit::Crash(node, DiskOutcome::Kept));
                    self.push(time + (next - time) / 4, Edit::Restart(node));
                }
            }
        }
    }

    fn add_requests(&mut self, config: &Config, start: Time, random: &mut Random) {
        let options = &config.options;
        let times = options.gap.map(|gap| random.times(start + 10 * MS, self.until, gap)).unwrap_or_default();
        let mut requests = Vec::new();
        let mut written = 0;
        for (value, time) in (1..).zip(times) {
            let key = value / OPERATIONS_PER_KEY;
            // A run begins with an update, which gives the nodes something to do.
            let op = match (options.workload, if value == 1 { 0 } else { random.below(6) }) {
                (Workload::Echo, _) => Op::Echo(value),
                (Workload::UniqueIds, _) => Op::Generate,
                (Workload::Broadcast, 0..3) => Op::Broadcast(value),
                (Workload::GCounter, 0..3) => Op::Add(random.below(5).into()),
                (Workload::LinKv, 0..2) => {
                    written = value;
                    Op::Write { key, value }
                }
                (Workload::LinKv, 2) => Op::Cas { key, from: written, to: value },
                // No later write hides the loss of one to the previous key.
                (Workload::LinKv, 3) => Op::Read { key: Some(key.saturating_sub(1)), is_final: false },
                // A replica that has diverged may serve reads only much later.
                (Workload::LinKv, 4) => Op::Read { key: Some(random.up_to(key)), is_final: false },
                (workload, _) => Op::Read { key: (workload == Workload::LinKv).then_some(key), is_final: false },
            };
            let client = random.below(options.clients);
            // A client stays with one node, unless that would leave nodes without requests.
            let node =
                if options.clients < options.nodes { random.below(options.nodes) } else { client % options.nodes };
            requests.push(Request { time, client: config.client(client), node: ProcessId(node), op });
        }
        match options.version {
            Version::First => {}
            // Otherwise a store that keeps the largest value, or takes 0 for a missing one, would pass.
            Version::Second => random.replace_values(requests.iter_mut().map(|request| &mut request.op)),
        }
        for Request { time, client, node, op } in requests {
            self.push(time, Edit::invoke(client, op, Some(node)));
        }
    }

    /// Ends all faults, waits, and reads from every node, if the options call for that.
    pub(crate) fn with_ending(mut self, config: &Config) -> Self {
        let options = &config.options;
        let has_failover = options.nemeses.contains(&Nemesis::Failover);
        if !options.workload.is_eventual() && !has_failover {
            return self;
        }
        let start = self.edits.last().map_or(0, |(moment, _)| moment.time) + PAUSE;
        self.ending = Some(start);
        if self.edits.iter().any(|(_, edit)| operation(edit).is_none()) {
            self.push(start, Edit::Calm);
        }
        let written =
            |(_, edit): &(Moment, Edit)| if let Op::Write { key, .. } = operation(edit)? { Some(key) } else { None };
        let key = has_failover.then(|| self.edits.iter().rev().find_map(written).unwrap_or(0));
        let down = config.servers().nth((options.seed % u32::from(options.nodes)) as usize).filter(|_| has_failover);
        if let Some(node) = down {
            self.push(start, Edit::Crash(node, DiskOutcome::Kept));
        }
        for node in config.servers().filter(|node| Some(*node) != down) {
            self.push(
                start + options.recovery,
                Edit::invoke(config.client(node.0), Op::Read { key, is_final: true }, Some(node)),
            );
        }
        if let (Some(key), Some(node)) = (key, config.servers().find(|node| Some(*node) != down)) {
            let time = start + options.recovery + options.client_timeout + PAUSE;
            self.push(time, Edit::invoke(config.client(node.0), Op::Write { key, value: 0 }, Some(node)));
        }
        self
    }
}

/// Returns the operation that an edit invokes.
pub(super) fn operation(edit: &Edit) -> Option<Op> {
    if let Edit::Invoke { op, .. } = edit { Some(*op.get()) } else { None }
}
