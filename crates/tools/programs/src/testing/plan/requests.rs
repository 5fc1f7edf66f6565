//! The requests of a plan.

use super::Plan;
use super::keys::{Assignments, Pool};
use super::random::Random;
use crate::contract::{Op, Workload};
use crate::host::Config;
use crate::options::Version;
use consistory_kernel::{Edit, MS, ProcessId, Time};
use std::collections::BTreeMap;

/// The number of operations on a key of `lin-kv` before the next key is used. Changing keys keeps the checker's search
/// small. It also leaves each old key with a final value, which later reads can check.
const OPERATIONS_PER_KEY: u32 = 10;
/// The time from the start of a plan until its first request.
const FIRST_REQUEST_DELAY: Time = 10 * MS;
/// The greatest number that is added to a counter at once.
const ADDITION_MAX: u32 = 4;

/// A client's request to a node.
struct Request {
    time: Time,
    client: ProcessId,
    node: ProcessId,
    op: Op,
}

impl Plan {
    pub(super) fn add_requests(&mut self, config: &Config, start: Time, random: &mut Random) {
        let options = &config.options;
        // `gap` is the mean time between requests. It is `None` if the rate is 0.
        let times =
            options.gap.map(|gap| random.times(start + FIRST_REQUEST_DELAY, self.until, gap)).unwrap_or_default();
        let mut requests = Vec::new();
        let mut last_written = 0;
        let mut pool = Pool::new(options.keys);
        let mut assignments = Assignments::new(options);
        // The requests are numbered from 1, and a request's number is also the value that it writes.
        for (value, time) in (1..).zip(times) {
            let key = value / OPERATIONS_PER_KEY;
            // The client is normally drawn after the operation. A `kafka` consumer's operation depends on the client,
            // so in that case the client is drawn early and kept here.
            let mut consumer = None;
            // A random number from 0 to 5 picks the kind of operation. Half of the numbers give an update, and the
            // other half give a read. The first request is always an update, which gives the nodes something to do.
            let is_first_request = value == 1;
            let roll = if is_first_request { 0 } else { random.below(6) };
            let is_update = roll < 3;
            let op = match (options.workload, roll) {
                (Workload::Echo, _) => Op::Echo(value),
                (Workload::UniqueIds, _) => Op::Generate,
                (Workload::Broadcast, _) if is_update => Op::Broadcast(value),
                (Workload::GSet, _) if is_update => Op::AddElement(value),
                (Workload::PnCounter, _) if is_update && random.below(2) == 0 => {
                    Op::Subtract(1 + random.up_to(ADDITION_MAX))
                }
                (Workload::GCounter | Workload::PnCounter, _) if is_update => Op::Add(random.up_to(ADDITION_MAX)),
                (Workload::Kafka, _) if is_update => Op::Log(assignments.send(&mut pool, random)),
                (Workload::Kafka, _) => {
                    let client = random.below(options.clients);
                    consumer = Some(client);
                    Op::Log(assignments.consume(client, &pool, random))
                }
                (Workload::TxnRwRegister | Workload::TxnListAppend, _) => {
                    Op::Txn(pool.transaction(options.workload, random))
                }
                // Two thirds of the updates of `lin-kv` are writes, and one third are compare-and-sets.
                (Workload::LinKv, 0 | 1) => {
                    last_written = value;
                    Op::Write { key, value }
                }
                (Workload::LinKv, 2) => Op::Cas { key, from: last_written, to: value },
                // Read the previous key. That key gets no more writes, so a lost write cannot be hidden by a later
                // write.
                (Workload::LinKv, 3) => Op::Read { key: Some(key.saturating_sub(1)), is_final: false },
                // Read any key that has been used, because a replica that has diverged may serve reads only much later.
                (Workload::LinKv, 4) => Op::Read { key: Some(random.up_to(key)), is_final: false },
                // Read the current key.
                (Workload::LinKv, _) => Op::Read { key: Some(key), is_final: false },
                // Read the whole set or the counter.
                _ => Op::Read { key: None, is_final: false },
            };
            let client = consumer.unwrap_or_else(|| random.below(options.clients));
            let node = if options.has_roaming_clients() { random.below(options.nodes) } else { client % options.nodes };
            requests.push(Request { time, client: config.client(client), node: ProcessId(node), op });
        }
        // The first version of the test does not replace the values, so that its seeds still give the same runs.
        // In later versions, increasing values would let two faulty stores pass: one that always keeps the largest
        // value, and one that treats the value 0 as missing.
        if options.version >= Version::Second {
            random.replace_values(requests.iter_mut().map(|request| &mut request.op));
        }
        for Request { time, client, node, op } in requests {
            self.push(time, Edit::invoke(client, op, Some(node)));
        }
    }
}

impl Random {
    /// Replaces the written values by random numbers, separately for each key. Equal values stay equal, and distinct
    /// values stay distinct, so a read still shows which write it has seen.
    fn replace_values<'a>(&mut self, ops: impl Iterator<Item = &'a mut Op>) {
        // `fields[key][value]` refers to every field that holds this value. The elements of sets have the key `None`.
        let mut fields: BTreeMap<Option<u32>, BTreeMap<u32, Vec<&mut u32>>> = BTreeMap::new();
        let mut add = |key, field: &'a mut u32| {
            let by_value = fields.entry(key).or_default();
            by_value.entry(*field).or_default().push(field);
        };
        for op in ops {
            match op {
                Op::Broadcast(message) | Op::AddElement(message) => add(None, message),
                Op::Write { key, value } => add(Some(*key), value),
                Op::Cas { key, from, to } => {
                    add(Some(*key), from);
                    add(Some(*key), to);
                }
                // These keep their values. An echo is a text, and a counter's additions are random already. The values
                // of logs and transactions count from 1, as they do in Maelstrom.
                Op::Echo(_)
                | Op::Generate
                | Op::Add(_)
                | Op::Subtract(_)
                | Op::Read { .. }
                | Op::Log(_)
                | Op::Txn(_) => {}
            }
        }
        for by_value in fields.into_values() {
            let new_values = self.values(by_value.len());
            for (new_value, occurrences) in new_values.into_iter().zip(by_value.into_values()) {
                for field in occurrences {
                    *field = new_value;
                }
            }
        }
    }
}
