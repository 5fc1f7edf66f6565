//! Turns scripts and trials into sessions, which the page animates, and judges those.

use super::plan::operation;
use super::{Execution, Failure, Plan, Trial, history, judge};
use crate::host::{Config, Inspection, Program};
use crate::options::Options;
use crate::raft::with_names;
use crate::script::Script;
use consistory_kernel::{Edit, Moment, StepId};
use consistory_scene::{Text, text};
use consistory_session::views::feed::edit_text;
use consistory_session::words::args::{list, nested, plain};
use consistory_session::{Command, LiveRun, Opened, Session, SessionError};
use std::collections::BTreeSet;

impl Script {
    /// Starts a run with the requests and faults of its seed. Scripted faults and final polls depend on what the
    /// program does, so for those it is executed once in advance.
    pub async fn open(&self, options: &Options) -> Result<Opened, SessionError> {
        let config = Config::of_script(self, options.clone());
        let mut plan = Plan::new(&config, 0);
        if plan.is_adaptive() {
            plan = Execution::new(config.clone(), plan).complete().await.executed;
        }
        LiveRun::from_setup_and_edits(config.setup(), plan.edits).map(Opened::boxed)
    }

    /// Replays the run of an [`Address`](crate::Address).
    pub async fn open_shared(&self, options: &Options, run: &str) -> Result<Opened, SessionError> {
        LiveRun::from_setup_and_link(Config::of_script(self, options.clone()).setup(), run).await.map(Opened::boxed)
    }
}

impl Trial {
    pub(super) fn edits_until_failure(&self) -> impl Iterator<Item = &(Moment, Edit)> {
        let at = self.failure.as_ref().and_then(|failure| failure.at);
        self.executed.edits.iter().take_while(move |(moment, _)| at.is_none_or(|(_, time)| moment.time <= time))
    }

    /// Opens the run, with the cursor at its failure or else at its start.
    pub async fn open(&self) -> Result<Opened, SessionError> {
        let mut opened =
            LiveRun::from_setup_and_edits(self.config.setup(), self.edits_until_failure().cloned().collect())?;
        if let Some((step, time)) = self.failure.as_ref().and_then(|failure| failure.at) {
            opened.session.seek_in_slices(Moment::after(time)).await;
            opened.session.apply(Command::SeekStep { step })?;
        } else if matches!(self.config.program, Program::Processes(..)) {
            // Seek to the end first, because the timeline shows only what has been simulated.
            opened.session.seek_in_slices(Moment::after(self.executed.until)).await;
            opened.session.seek(Moment::after(0));
        }
        Ok(opened.boxed())
    }

    /// Describes the settings under which it ran.
    pub fn settings(&self) -> Text {
        let options = self.options();
        let faults = options.nemeses.iter().map(|nemesis| nemesis.title());
        text!(
            "program.settings",
            workload = plain(options.workload.id()),
            nodes = plain(options.nodes),
            clients = plain(options.clients),
            latency = super::figures::rounded(options.mean_latency),
            faults = list(faults).unwrap_or_else(|| Text::key("program.nemesis.none")),
            seed = plain(options.seed)
        )
    }

    /// Describes the requests and faults up to its failure, if there are few enough to read.
    pub fn story(&self) -> Vec<Text> {
        const EDITS_MAX: usize = 30;
        let spec = self.config.setup().spec;
        let names = self.config.names();
        let describe = |(moment, edit): &(Moment, Edit)| {
            let mut text = edit_text(spec, edit, names);
            if let Edit::Invoke { target: Some(node), .. } = edit {
                text = Text { key: "program.request", ..text }.with("node", plain(names.name(*node)));
            }
            let line = text!("program.at", time = super::figures::rounded(moment.time));
            line.with("event", nested(with_names(text, names)))
        };
        // Each final request is listed only once, because final polls are repeated dozens of times while a message is
        // missing.
        let mut finals = BTreeSet::new();
        let is_news = |(_, edit): &&(Moment, Edit)| match (edit, operation(edit)) {
            (Edit::Invoke { target, .. }, Some(op)) if op.is_final() => finals.insert((*target, op.to_string())),
            _ => true,
        };
        let edits: Vec<_> = self.edits_until_failure().filter(is_news).take(EDITS_MAX + 1).collect();
        if self.failure.is_none() || edits.len() > EDITS_MAX {
            return Vec::new();
        }
        edits.into_iter().map(describe).collect()
    }
}

impl Inspection<'_> {
    /// Returns the options of the run.
    pub fn options(&self) -> &Options {
        &self.world().config().options
    }

    /// Returns the script of the run. A recording has none.
    pub fn script(&self) -> Option<&Script> {
        if let Program::Script(script, _) = &self.world().config().program { Some(script) } else { None }
    }

    /// Returns the error, the broken rule of Raft, or the first response that cannot be explained, before the cursor.
    pub fn failure(&self) -> Option<Failure> {
        let timeline = self.0.timeline();
        let world = self.world();
        let failure = judge::failure_from_halt(world, timeline.journal_of(StepId(world.steps().0 - 1))).or_else(|| {
            let path = timeline.path();
            let events =
                path.iter().flat_map(|segment| segment.journal.operations_before(segment.until.min(world.steps())));
            judge::failure_in_results(world.config(), &history::calls(events, |step| timeline.record(step)))
        });
        judge::with_raft(world, failure)
    }
}
