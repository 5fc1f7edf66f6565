//! The value that a Paxos proposer must propose, for several phase 1 quorums after the same earlier ballots.

use super::rng::{Rng, require};
use super::script::{Event, Run, Script, joined};
use super::wording::{choice, list, paragraph, shown, table};
use super::{Choice, Exercise, Input, Part, Topic};
use consistory_kernel::ProcessId;
use consistory_scene::{Text, text};
use std::collections::BTreeSet;

/// Nothing is repeated by itself: every ballot after the first starts with a `timeout` statement.
const PARAMETERS: &str = "nodes=9 clients=3 placement=apart proposers=3 learners=1 nacks=off latency=const:10ms \
                          retry=60s..60s repeat=60s client_retry=60s client_give_up=60s";
const PROPOSERS: [ProcessId; 3] = [ProcessId(0), ProcessId(1), ProcessId(2)];
const ACCEPTORS: [ProcessId; 5] = [ProcessId(3), ProcessId(4), ProcessId(5), ProcessId(6), ProcessId(7)];
const ISOLATE: &str = "partition {p1} {p2} {p3}";
const QUORUM: usize = 3;
pub(super) const PARTS: usize = 3;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Ballot {
    round: u64,
    proposer: ProcessId,
}

impl Ballot {
    fn of(event: &Event) -> Option<Self> {
        Some(Self { round: event.number("round")?, proposer: event.process("proposer")? })
    }

    fn text(self) -> Text {
        text!("exercise.paxos-value.ballot", round = self.round, proposer = self.proposer)
    }
}

/// An acceptor's state after the earlier ballots.
#[derive(Clone, Copy)]
struct Acceptor {
    id: ProcessId,
    promised: Option<Ballot>,
    accepted: Option<(Ballot, u64)>,
}

/// The run up to the ballot that the exercise asks about.
struct Setting {
    script: Script,
    /// The ballot that is about to start.
    ballot: Ballot,
    /// The value that its proposer has received from a client.
    own: u64,
    acceptors: Vec<Acceptor>,
}

/// What one of an instance's quorums must have.
#[derive(Clone, Copy)]
enum Trap {
    /// No member has accepted anything, although other acceptors have.
    NoReport,
    /// Two members have accepted one value, and the third has accepted another in a higher ballot.
    Minority,
}

pub(super) fn generate(random: &mut Rng) -> Option<Exercise> {
    let trap = if random.percent(45) { Trap::NoReport } else { Trap::Minority };
    random.retry(|random| {
        let setting = Setting::draw(random, trap)?;
        let mut quorums = random.shuffled(quorums(&setting.acceptors));
        let tricky = quorums.iter().position(|quorum| trap.is_in(quorum))?;
        quorums.swap(0, tricky);
        quorums.truncate(PARTS);
        let parts: Vec<Part> = random.shuffled(quorums).iter().map(|it| setting.part(it)).collect::<Option<_>>()?;
        require(parts.iter().any(|part| part.input.answer() != parts[0].input.answer()))?;
        let header = [
            "exercise.column.acceptor",
            "exercise.column.promised",
            "exercise.column.accepted",
            "exercise.column.value",
        ];
        let given = table(header, setting.acceptors.iter().map(Acceptor::row));
        let Setting { ballot, own, .. } = setting;
        let start = text!("exercise.paxos-value.start", node = ballot.proposer, own, ballot = ballot.text());
        let situation = vec![text!("exercise.paxos-value.situation"), start];
        Some(Exercise::new(Topic::PaxosValue, situation, given, setting.started("").still(), parts))
    })
}

fn quorums(acceptors: &[Acceptor]) -> impl Iterator<Item = Vec<Acceptor>> {
    let members = move |mask: u32| (0..).zip(acceptors).filter(move |(bit, _)| mask >> bit & 1 == 1).map(|(_, it)| *it);
    (0..1 << ACCEPTORS.len()).map(move |mask| members(mask).collect::<Vec<_>>()).filter(|it| it.len() == QUORUM)
}

impl Trap {
    fn is_in(self, quorum: &[Acceptor]) -> bool {
        let mut reports: Vec<_> = quorum.iter().filter_map(|acceptor| acceptor.accepted).collect();
        reports.sort_unstable();
        match self {
            Self::NoReport => reports.is_empty(),
            Self::Minority => matches!(reports[..], [(_, low), (_, middle), (_, high)] if low == middle && low != high),
        }
    }
}

impl Acceptor {
    fn all(run: &Run) -> Vec<Self> {
        let responses = run.events(&["paxos.promised", "paxos.promised.accepted"]);
        let acceptances = run.events(&["paxos.accepted"]);
        let read = |id| {
            let is_own = |event: &&Event| event.process("node") == Some(id);
            let promised = responses.iter().rfind(is_own).and_then(Ballot::of);
            let accepted = acceptances.iter().rfind(is_own).and_then(|it| Ballot::of(it).zip(it.number("value")));
            Self { id, promised, accepted }
        };
        ACCEPTORS.map(read).into()
    }

    fn row(&self) -> [Text; 4] {
        let or_dash = |text: Option<Text>| text.unwrap_or_else(|| Text::plain("–"));
        let (ballot, value) = self.accepted.unzip();
        let (promised, accepted) = (self.promised.map(Ballot::text), ballot.map(Ballot::text));
        [shown(self.id), or_dash(promised), or_dash(accepted), or_dash(value.map(shown))]
    }
}

fn name(id: ProcessId) -> String {
    match id.0.checked_sub(ACCEPTORS[0].0) {
        Some(index) => format!("a{}", index + 1),
        None => format!("p{}", id.0 + 1),
    }
}

/// Returns the statement that lets a proposer reach only these acceptors.
fn connect(proposer: ProcessId, acceptors: &[ProcessId]) -> String {
    format!("partition {{{} {}}}", name(proposer), joined(acceptors.iter().copied().map(name), " "))
}

/// Draws the ballot after `last` for a proposer, and lets the proposer use up the rounds before it in isolation.
fn next_ballot(random: &mut Rng, script: &mut Script, used: &mut u64, proposer: ProcessId, last: Ballot) -> Ballot {
    let lowest = (last.round + u64::from(proposer <= last.proposer)).max(*used + 1);
    let round = lowest + u64::from(random.percent(40));
    script.push(ISOLATE);
    for _ in *used + 1..round {
        script.push(&format!("timeout {}\nrun 20ms", name(proposer)));
    }
    *used = round;
    Ballot { round, proposer }
}

impl Setting {
    fn draw(random: &mut Rng, trap: Trap) -> Option<Self> {
        let (values, order) = (random.shuffled(1..=9_u64), random.shuffled(PROPOSERS));
        let mut script = Script::new(Topic::PaxosValue, PARAMETERS);
        script.push(ISOLATE);
        for (number, value) in (1..=PROPOSERS.len()).zip(&values) {
            script.push(&format!("client c{number} via p{number} propose {value}"));
        }
        script.push("run 30ms");

        // Two proposers take turns. Each ballot completes phase 1, and only a minority accepts its value.
        let sizes: &[usize] = match trap {
            Trap::NoReport => &[1, 1],
            Trap::Minority => random.pick([&[2, 1][..], &[2, 2], &[1, 1, 1], &[2, 1, 1], &[1, 2, 1]])?,
        };
        let (mut used, mut ballot) = ([1; PROPOSERS.len()], Ballot { round: 1, proposer: PROPOSERS[0] });
        let mut avoided = Vec::new();
        for (turn, (&size, &proposer)) in sizes.iter().zip(order[..2].iter().cycle()).enumerate() {
            ballot = next_ballot(random, &mut script, &mut used[proposer.index()], proposer, ballot);
            let promising = random.subset(ACCEPTORS.into_iter().filter(|id| !avoided.contains(id)), QUORUM);
            let accepting = random.subset(promising.iter().copied(), size);
            let (first, second) = (connect(proposer, &promising), connect(proposer, &accepting));
            script.push(&format!("{first}\ntimeout {}\nrun 20ms\n{second}\nrun 30ms", name(proposer)));
            // The second ballot must miss the first value, or its proposer would adopt it.
            avoided = if turn == 0 { accepting } else { Vec::new() };
        }
        let proposer = order[2];
        ballot = next_ballot(random, &mut script, &mut used[proposer.index()], proposer, ballot);
        script.push("heal\nrun 1ms");

        let acceptors = Acceptor::all(&Run::of(&script.still())?.if_correct()?);
        let setting = Self { script, ballot, own: values[proposer.index()], acceptors };
        require(setting.accepted_values().len() == 2).map(|()| setting)
    }

    /// Returns the run in which the ballot has started after the statements `drops`, and no acceptor has heard of it.
    fn started(&self, drops: &str) -> Script {
        let mut script = self.script.clone();
        script.push(&format!("{drops}\ntimeout {}\nrun 1ms", name(self.ballot.proposer)));
        script
    }

    fn accepted_values(&self) -> BTreeSet<u64> {
        self.acceptors.iter().filter_map(|acceptor| Some(acceptor.accepted?.1)).collect()
    }

    fn part(&self, quorum: &[Acceptor]) -> Option<Part> {
        let (node, members) = (self.ballot.proposer, list(quorum.iter().map(|acceptor| acceptor.id)));
        let silent = ACCEPTORS.into_iter().filter(|id| quorum.iter().all(|member| member.id != *id));
        let drops = joined(silent.map(|id| format!("drop {} -> {} Prepare", name(node), name(id))), "\n");
        let solution = self.started(&drops).play("run 24ms");

        let proposal = Run::of(&solution)?.if_correct()?.events(&["paxos.adopts", "paxos.is_free"]).pop()?;
        require(Ballot::of(&proposal) == Some(self.ballot))?;
        let value = proposal.number("value")?;
        let source = proposal.number("other_round").zip(proposal.process("other_proposer"));
        let source = source.map(|(round, proposer)| Ballot { round, proposer });
        let explanation = match source {
            Some(ballot) => text!("exercise.paxos-value.adopts", node = node, ballot = ballot.text(), value = value),
            None => text!("exercise.paxos-value.free", node = node, members = &members, value = value),
        };
        let mut values = self.accepted_values();
        values.insert(self.own);
        let option = |option| {
            let is_correct = option == value;
            let why = if is_correct { explanation.clone() } else { self.objection(quorum, option, source)? };
            let key = if option == self.own { "exercise.paxos-value.own" } else { "exercise.paxos-value.other" };
            Some(choice(text!(key, value = option), is_correct, why))
        };
        let options: Vec<Choice> = values.into_iter().map(option).collect::<Option<_>>()?;
        let report = |member: &Acceptor| {
            let (ballot, value) = member.accepted?;
            Some(text!("exercise.paxos-value.report", node = member.id, value = value, ballot = ballot.text()))
        };
        let question = text!("exercise.paxos-value.question", node, members);
        let explanation = paragraph(quorum.iter().filter_map(report).chain([explanation]));
        Some(Part { question, input: Input::One(options), explanation, solution, setting: None })
    }

    /// Explains why a value is not proposed, given the ballot whose value is.
    fn objection(&self, quorum: &[Acceptor], value: u64, source: Option<Ballot>) -> Option<Text> {
        let node = self.ballot.proposer;
        if value == self.own {
            return Some(text!("exercise.paxos-value.not-own", node = node, ballot = source?.text()));
        }
        let ballot_of = |acceptor: &Acceptor| acceptor.accepted.filter(|it| it.1 == value).map(|(ballot, _)| ballot);
        Some(if let Some(lower) = quorum.iter().filter_map(ballot_of).max() {
            text!("exercise.paxos-value.lower", value = value, lower = lower.text(), ballot = source?.text())
        } else {
            let holders = self.acceptors.iter().filter(|it| ballot_of(it).is_some()).map(|acceptor| acceptor.id);
            text!("exercise.paxos-value.unreported", node = node, value = value, holders = list(holders))
        })
    }
}
