//! Detects when the nodes under test are starved: they wait for a processor core because other programs are using it.
//! This needs Linux's `/proc`.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::time::{Duration, Instant};

/// The time between two samples.
const INTERVAL: Duration = Duration::from_millis(500);
/// A thread is starved if other programs keep it waiting for more than this share of the time.
const WAITING_SHARE_MAX: f64 = 0.6;

/// What the scheduler has counted for a thread.
#[derive(Clone, Copy, Default)]
struct Usage {
    running: Duration,
    /// How long it was ready to run, but had no core.
    waiting: Duration,
}

impl Usage {
    fn parse(schedstat: &str) -> Option<Self> {
        let mut times = schedstat.split(' ').map_while(|field| field.parse().ok()).map(Duration::from_nanos);
        Some(Self { running: times.next()?, waiting: times.next()? })
    }

    fn since(self, earlier: Self) -> Self {
        Self {
            running: self.running.saturating_sub(earlier.running),
            waiting: self.waiting.saturating_sub(earlier.waiting),
        }
    }
}

/// Samples the scheduler's statistics, and tracks how long the nodes have been starved.
pub(super) struct Starvation {
    cores: u32,
    sampled_at: Instant,
    threads: BTreeMap<u32, Usage>,
    /// How long the current starvation has lasted. A sample without a starved thread resets this to zero.
    length: Duration,
}

impl Starvation {
    pub(super) fn new() -> Self {
        let cores = std::thread::available_parallelism().ok().and_then(|cores| cores.get().try_into().ok());
        Self { cores: cores.unwrap_or(1), sampled_at: Instant::now(), threads: BTreeMap::new(), length: Duration::ZERO }
    }

    /// Returns for how long these processes or their descendants have been starved, or `None` if no sample is due yet.
    pub(super) fn sample(&mut self, processes: impl Iterator<Item = u32>) -> Option<Duration> {
        let interval = self.sampled_at.elapsed();
        if interval < INTERVAL {
            return None;
        }
        self.sampled_at += interval;
        let earlier = std::mem::replace(&mut self.threads, threads(processes.collect()));
        // A new thread has no earlier sample, so its usage counts from zero.
        let earlier_usage = |id: &u32| earlier.get(id).copied().unwrap_or_default();
        let usages: Vec<Usage> = self.threads.iter().map(|(id, usage)| usage.since(earlier_usage(id))).collect();
        self.length = if is_starved(&usages, interval, self.cores) { self.length + interval } else { Duration::ZERO };
        Some(self.length)
    }
}

/// Returns whether other programs have kept any of the nodes' threads waiting for too much of the interval.
///
/// Nodes in an endless loop keep each other waiting too, which is not the fault of other programs. So only a part of
/// each wait counts: if the nodes used 30% of the processor time, other programs are blamed for 70% of the wait.
fn is_starved(threads: &[Usage], interval: Duration, cores: u32) -> bool {
    let running: Duration = threads.iter().map(|thread| thread.running).sum();
    let others_share = 1.0 - running.div_duration_f64(interval * cores);
    threads.iter().any(|thread| thread.waiting.div_duration_f64(interval) * others_share > WAITING_SHARE_MAX)
}

/// Returns the threads of processes and of their descendants, by id.
fn threads(mut processes: BTreeSet<u32>) -> BTreeMap<u32, Usage> {
    let mut threads = BTreeMap::new();
    while let Some(process) = processes.pop_first() {
        // The process may have ended already.
        let Ok(entries) = fs::read_dir(format!("/proc/{process}/task")) else { continue };
        for thread in entries.flatten() {
            let read = |name| fs::read_to_string(thread.path().join(name)).unwrap_or_default();
            let id = thread.file_name().to_str().and_then(|id| id.parse::<u32>().ok());
            if let (Some(id), Some(usage)) = (id, Usage::parse(&read("schedstat"))) {
                threads.insert(id, usage);
            }
            processes.extend(read("children").split_whitespace().filter_map(|id| id.parse::<u32>().ok()));
        }
    }
    threads
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_other_programs_starve_nodes() {
        // The nodes and the other programs all compute without a pause for one second, on two cores. Times are in
        // nanoseconds.
        let starves = |nodes: usize, others: usize| {
            // They share two seconds of processor time equally, and each waits for the rest of the second.
            let running = 2_000_000_000 / (nodes + others);
            // The third field of `schedstat`, the number of time slices, is ignored.
            let usage = Usage::parse(&format!("{running} {} 7\n", 1_000_000_000 - running)).unwrap();
            is_starved(&vec![usage; nodes], Duration::from_secs(1), 2)
        };
        // Far more other programs than nodes.
        assert!(starves(1, 10) && starves(5, 30));
        // The nodes mostly wait for each other, or there are only a few other programs.
        assert!(!starves(25, 0) && !starves(25, 4) && !starves(1, 3));
    }
}
