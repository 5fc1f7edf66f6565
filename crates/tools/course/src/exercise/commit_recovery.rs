//! What becomes of an in-doubt participant of two-phase commit when some of the crashed nodes restart.

use super::rng::{Rng, require};
use super::script::{Run, Script, joined};
use super::wording::{choice, list, paragraph, shown, table};
use super::{Exercise, Input, Part, Topic};
use consistory_kernel::ProcessId;
use consistory_scene::{Text, text};
use consistory_session::words::args;

const COORDINATOR: ProcessId = ProcessId(0);
/// A key of each participant, from rm1 on.
const KEYS: [char; 5] = ['x', 'y', 'z', 'u', 'v'];

#[derive(Clone, Copy, PartialEq, Eq)]
enum Record {
    Start,
    Prepared,
    Commit,
    Abort,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Outcome {
    Commit,
    Abort,
    Blocked,
}

/// The state after all nodes have crashed.
struct Crash {
    script: Script,
    /// The log on each node's disk, the coordinator's first.
    logs: Vec<Vec<Record>>,
}

pub(super) fn generate(random: &mut Rng) -> Option<Exercise> {
    let decision =
        if random.percent(50) { Some(Record::Commit) } else { random.pick([Some(Record::Abort), None, None])? };
    random.retry(|random| {
        let participants: Vec<ProcessId> = (1..=random.pick([3, 4, 4, 5, 5])?).map(ProcessId).collect();
        let crash = Crash::draw(random, &participants, decision)?;
        let is_prepared = |id: &ProcessId| crash.last(*id) == Some(Record::Prepared);
        let node = random.pick(participants.iter().copied().filter(is_prepared))?;
        let peers = || participants.iter().copied().filter(|id| *id != node);
        // The other nodes that restart: participants in doubt, any participants, and the coordinator.
        let sizes = [random.count(1, 2), random.count(2, 3), random.count(0, 1)];
        let in_doubt = random.subset(peers().filter(is_prepared), sizes[0]);
        let any = random.subset(peers(), sizes[1]);
        require(!in_doubt.is_empty() && in_doubt != any)?;
        let cases = [in_doubt, any, [random.subset(peers(), sizes[2]), vec![COORDINATOR]].concat()];
        let parts: Vec<Part> = random.shuffled(cases).iter().map(|it| crash.part(node, it)).collect::<Option<_>>()?;
        let row = |(id, log): (u16, &Vec<Record>)| {
            let records = args::list(log.iter().map(|record| record.text()));
            [shown(ProcessId(id)), records.unwrap_or_else(|| text!("exercise.commit-recovery.record.none"))]
        };
        let situation = vec![text!("exercise.commit-recovery.situation"), text!("exercise.commit-recovery.rules")];
        let given = table(["exercise.column.node", "exercise.column.log"], (0..).zip(&crash.logs).map(row));
        Some(Exercise::new(Topic::CommitRecovery, situation, given, crash.script.still(), parts))
    })
}

fn name(id: ProcessId) -> String {
    if id == COORDINATOR { "tm".to_owned() } else { format!("rm{}", id.0) }
}

impl Record {
    /// Reads the log on a node's card.
    fn log(run: &Run, node: ProcessId) -> Option<Vec<Self>> {
        let parse = |label: &String| match label.as_str() {
            "S" => Some(Self::Start),
            "Y" => Some(Self::Prepared),
            "C" | "c" => Some(Self::Commit),
            "A" | "a" => Some(Self::Abort),
            _ => None,
        };
        run.cells(node)?.iter().map(parse).collect()
    }

    fn text(self) -> Text {
        Text::key(match self {
            Self::Start => "exercise.commit-recovery.record.start",
            Self::Prepared => "exercise.commit-recovery.record.prepared",
            Self::Commit => "exercise.commit-recovery.record.commit",
            Self::Abort => "exercise.commit-recovery.record.abort",
        })
    }
}

impl Crash {
    /// Runs a transaction until the coordinator has sent this decision, or until just before it decides.
    fn draw(random: &mut Rng, participants: &[ProcessId], decision: Option<Record>) -> Option<Self> {
        let parameters = format!(
            "nodes={} clients=1 cooperative=on vote_timeout=30ms latency=const:10ms client_retry=60s \
             client_give_up=60s",
            participants.len() + 1
        );
        let mut script = Script::new(Topic::CommitRecovery, &parameters);
        let unprepared = match decision {
            Some(Record::Commit) => 0,
            Some(_) => random.count(1, 2),
            None => random.count(0, 2),
        };
        for id in random.subset(participants, unprepared) {
            script.push(&format!("drop tm -> {} VoteReq", name(*id)));
        }
        if decision.is_some() {
            for id in participants.iter().filter(|_| random.percent(50)) {
                script.push(&format!("drop tm -> {} Decision", name(*id)));
            }
        }
        let writes = joined(KEYS.iter().take(participants.len()).map(|key| format!("write {key} 1")), ", ");
        // The votes arrive at 50 ms, a missing one times out at 60 ms, and the decision takes another 10 ms.
        script.push(&format!("client c1 via tm txn {writes}\nrun {}ms", if decision.is_some() { 75 } else { 45 }));
        let nodes = || [COORDINATOR].into_iter().chain(participants.iter().copied());
        for id in nodes() {
            script.push(&format!("crash {}", name(id)));
        }
        script.push("run 20ms");
        let run = Run::of(&script.still())?.if_correct()?;
        let asked = run.events(&["transaction.asks"]).pop()?.number("participants")?;
        require(asked == participants.len() as u64)?;
        Some(Self { script, logs: nodes().map(|id| Record::log(&run, id)).collect::<Option<_>>()? })
    }

    fn last(&self, node: ProcessId) -> Option<Record> {
        self.logs[node.index()].last().copied()
    }

    /// Asks what becomes of an in-doubt participant if only it and the `others` restart.
    fn part(&self, node: ProcessId, others: &[ProcessId]) -> Option<Part> {
        let mut restarted = [others, &[node]].concat();
        restarted.sort_unstable();
        let restarts = joined(restarted.iter().map(|id| format!("restart {}", name(*id))), "\n");
        let solution = self.script.clone().play(&format!("{restarts}\nrun 35ms"));
        let run = Run::of(&solution)?.if_correct()?;
        let outcome = match Record::log(&run, node)?.last()? {
            Record::Commit => Outcome::Commit,
            Record::Abort => Outcome::Abort,
            Record::Start | Record::Prepared => Outcome::Blocked,
        };
        let reason = if outcome == Outcome::Blocked {
            text!("exercise.commit-recovery.blocked", node = node, others = list(others))
        } else {
            let decisions = run.events(&["transaction.learns", "two-phase-commit.learns.peer"]);
            let learned = decisions.iter().find(|it| it.process("node") == Some(node))?;
            self.response(node, learned.process("from")?)
        };
        let option = |(option, label)| {
            let objection = (option != outcome).then(|| text!(self.objection(option, outcome), node = node));
            let explanation = paragraph(objection.into_iter().chain([reason.clone()]));
            choice(text!(label), option == outcome, explanation)
        };
        let options = [
            (Outcome::Commit, "exercise.commit-recovery.option.commit"),
            (Outcome::Abort, "exercise.commit-recovery.option.abort"),
            (Outcome::Blocked, "exercise.commit-recovery.option.blocked"),
        ];
        let question = text!("exercise.commit-recovery.question", restarted = list(restarted), node);
        let input = Input::One(options.map(option).into());
        let explanation = paragraph([text!("exercise.commit-recovery.asks", node), reason]);
        Some(Part { question, input, explanation, solution, setting: None })
    }

    /// Explains the decision that `from` has sent.
    fn response(&self, node: ProcessId, from: ProcessId) -> Text {
        let key = match self.last(from) {
            Some(Record::Commit) => "exercise.commit-recovery.has-commit",
            Some(Record::Abort) => "exercise.commit-recovery.has-abort",
            _ if from == COORDINATOR => "exercise.commit-recovery.undecided",
            _ => "exercise.commit-recovery.unprepared",
        };
        text!(key, node = node, from = from)
    }

    /// Returns the key of the sentence that names the mistake in a wrong option.
    fn objection(&self, option: Outcome, outcome: Outcome) -> &'static str {
        match (option, outcome, self.last(COORDINATOR)) {
            (Outcome::Commit, Outcome::Blocked, Some(Record::Commit))
            | (Outcome::Abort, Outcome::Blocked, Some(Record::Abort)) => "exercise.commit-recovery.unreachable",
            (Outcome::Commit, ..) => "exercise.commit-recovery.not-commit",
            (Outcome::Abort, ..) => "exercise.commit-recovery.not-abort",
            (Outcome::Blocked, ..) => "exercise.commit-recovery.not-blocked",
        }
    }
}
