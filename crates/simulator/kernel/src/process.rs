//! The simulator's per-process state: status, local clock and slowness.

use crate::queue::Scheduled;
use crate::{PPM, ProcessId, Time};
use core::ops::Index;
use std::rc::Rc;

/// Whether a process is running.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ProcessStatus {
    /// It is running.
    #[default]
    Up,
    /// It is down.
    Crashed,
    /// It is alive but does not execute.
    Paused,
    /// It is not a member: it has left or not yet joined. A new node may join under its id.
    Absent,
}

/// The simulator's state for one process. Times are in microseconds.
#[derive(Clone, Debug)]
pub struct Process {
    /// Whether it is running.
    pub status: ProcessStatus,
    /// Its clock drift, in parts per million relative to real time.
    pub skew_ppm: i32,
    /// The sum of all jumps of its clock.
    pub jumped: i64,
    /// Its clock showed `local_base` at `real_base`.
    real_base: Time,
    local_base: Time,
    /// The events that became due while it was paused.
    pub(crate) backlog: Vec<Scheduled>,
    /// When its network interface becomes idle.
    pub(crate) sends_until: Time,
    /// Its service time per message or timer; 0 unless it is slow.
    pub slow: Time,
    /// When it finishes serving the events queued so far.
    pub(crate) serves_until: Time,
    /// How long a forced write takes.
    pub disk_delay: Time,
    /// When its pending writes complete.
    pub(crate) writes_until: Time,
    /// Whether a crash has ever erased its disk.
    pub(crate) has_lost_disk: bool,
    /// What it does, if it is Byzantine.
    pub(crate) behaviour: Option<crate::Behaviour>,
}

impl Process {
    fn rate(&self) -> u64 {
        u64::try_from(i64::from(PPM) + i64::from(self.skew_ppm)).unwrap_or(1).max(1)
    }

    /// Returns the time on its local clock at real time `now`.
    pub fn local_time(&self, now: Time) -> Time {
        if self.skew_ppm == 0 {
            return self.local_base + (now - self.real_base);
        }
        self.local_base + self.local_duration(now - self.real_base)
    }

    /// Returns the real time that its clock takes to advance by at least `local`.
    #[inline]
    pub(crate) fn real_duration(&self, local: Time) -> Time {
        if self.skew_ppm == 0 {
            return local;
        }
        local.saturating_mul(u64::from(PPM)).div_ceil(self.rate())
    }

    /// Returns how far its clock advances in `real` microseconds of real time.
    pub(crate) fn local_duration(&self, real: Time) -> Time {
        real.saturating_mul(self.rate()) / u64::from(PPM)
    }

    /// Moves its clock forward or back, saturating at 0.
    pub(crate) fn jump(&mut self, now: Time, by: i64) {
        self.jumped += by;
        self.local_base = self.local_time(now).saturating_add_signed(by);
        self.real_base = now;
    }

    pub(crate) fn set_skew(&mut self, now: Time, skew_ppm: i32) {
        self.local_base = self.local_time(now);
        self.real_base = now;
        self.skew_ppm = skew_ppm;
    }
}

/// The initial state of every process.
static INITIAL: Process = Process {
    status: ProcessStatus::Up,
    skew_ppm: 0,
    jumped: 0,
    real_base: 0,
    local_base: 0,
    backlog: Vec::new(),
    sends_until: 0,
    slow: 0,
    serves_until: 0,
    disk_delay: 0,
    writes_until: 0,
    has_lost_disk: false,
    behaviour: None,
};

/// All processes. Nothing is allocated until one is modified, and clones share the allocation.
#[derive(Clone, Debug)]
pub(crate) struct Processes {
    count: usize,
    states: Option<Rc<Vec<Process>>>,
    /// The number of absent nodes.
    pub(crate) absent: u16,
}

impl Processes {
    pub(crate) fn new(count: usize) -> Self {
        Self { count, states: None, absent: 0 }
    }

    pub(crate) fn len(&self) -> usize {
        self.count
    }

    pub(crate) fn get(&self, id: ProcessId) -> Option<&Process> {
        (id.index() < self.count).then(|| &self[id])
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = &Process> {
        (0..self.count).map(|index| self.states.as_ref().map_or(&INITIAL, |states| &states[index]))
    }

    /// Marks a node as absent and resets its state, so that a node that joins under its id inherits no faults.
    pub(crate) fn mark_absent(&mut self, id: ProcessId) {
        *self.get_mut(id) = Process { status: ProcessStatus::Absent, ..INITIAL.clone() };
        self.absent += 1;
    }

    /// Returns a mutable reference to a process, allocating or unsharing the list if necessary.
    pub(crate) fn get_mut(&mut self, id: ProcessId) -> &mut Process {
        let states = self.states.get_or_insert_with(|| Rc::new(vec![INITIAL.clone(); self.count]));
        &mut Rc::make_mut(states)[id.index()]
    }
}

impl Index<ProcessId> for Processes {
    type Output = Process;

    #[inline]
    fn index(&self, id: ProcessId) -> &Process {
        match &self.states {
            Some(states) => &states[id.index()],
            None => &INITIAL,
        }
    }
}
