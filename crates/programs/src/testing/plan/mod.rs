//! [`Plan`]: the requests and faults of a run, drawn from its seed.

mod faults;
mod keys;
mod random;
mod requests;

pub(crate) use faults::partition;

use crate::contract::{LogOp, Op, Workload};
use crate::host::Config;
use crate::options::Nemesis;
use consistory_kernel::{DiskOutcome, Edit, MS, Moment, Time};
use random::Random;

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

impl Plan {
    /// Draws the plan of a run whose nodes are ready at `start`.
    pub(crate) fn new(config: &Config, start: Time) -> Self {
        let options = &config.options;
        let mut plan = Self { until: start + options.time_limit, ..Self::default() };
        let mut random = Random::new(options.seed);
        plan.add_faults(config, start, &mut random);
        plan.add_requests(config, start, &mut random);
        plan.edits.sort_by_key(|(moment, _)| *moment);
        plan.with_ending(config)
    }

    fn push(&mut self, time: Time, edit: Edit) {
        self.edits.push((Moment::after(time), edit));
    }

    /// Ends all faults, waits, and reads from every node, if the options call for that.
    pub(crate) fn with_ending(mut self, config: &Config) -> Self {
        let options = &config.options;
        let has_failover = options.nemeses.contains(&Nemesis::Failover);
        let Some(read) = self.final_read(config) else { return self };
        let start = self.edits.last().map_or(0, |(moment, _)| moment.time) + PAUSE;
        self.ending = Some(start);
        if self.edits.iter().any(|(_, edit)| operation(edit).is_none()) {
            self.push(start, Edit::Calm);
        }
        let down = config.servers().nth((options.seed % u32::from(options.nodes)) as usize).filter(|_| has_failover);
        if let Some(node) = down {
            self.push(start, Edit::Crash(node, DiskOutcome::Kept));
        }
        for node in config.servers().filter(|node| Some(*node) != down) {
            self.push(start + options.recovery, Edit::invoke(config.client(node.0), read.clone(), Some(node)));
        }
        if let (Op::Read { key: Some(key), .. }, Some(node)) = (read, config.servers().find(|node| Some(*node) != down))
        {
            let time = start + options.recovery + options.client_timeout + PAUSE;
            self.push(time, Edit::invoke(config.client(node.0), Op::Write { key, value: 0 }, Some(node)));
        }
        self
    }

    /// Returns what each node is asked after the recovery.
    fn final_read(&self, config: &Config) -> Option<Op> {
        let options = &config.options;
        let mut written_keys = self.edits.iter().filter_map(|(_, edit)| match operation(edit)? {
            Op::Write { key, .. } | Op::Log(LogOp::Send { key, .. }) => Some(*key),
            _ => None,
        });
        if options.workload == Workload::Kafka {
            LogOp::final_poll(0, written_keys.max()? + 1).map(Op::Log)
        } else if options.nemeses.contains(&Nemesis::Failover) {
            Some(Op::Read { key: Some(written_keys.next_back().unwrap_or(0)), is_final: true })
        } else {
            options.workload.is_eventual().then_some(Op::Read { key: None, is_final: true })
        }
    }
}

/// Returns the operation that an edit invokes.
pub(super) fn operation(edit: &Edit) -> Option<&Op> {
    if let Edit::Invoke { op, .. } = edit { Some(op.get()) } else { None }
}
