//! The votes that a Raft candidate gets, and the servers that can win an election, given their logs.

use super::rng::{Rng, require};
use super::script::{Run, Script, joined, plain_name};
use super::wording::{choice, list, shown, table};
use super::{Exercise, Input, Part, Topic};
use crate::clip::Clip;
use consistory_kernel::ProcessId;
use consistory_scene::{Text, text};

const SERVERS: [ProcessId; 5] = [ProcessId(0), ProcessId(1), ProcessId(2), ProcessId(3), ProcessId(4)];
const MAJORITY: usize = 3;
/// The greatest length of a log, which fits a phone.
const ENTRIES_MAX: usize = 7;

/// The terms of a log's entries.
type Log = Vec<u64>;

/// The election that follows a server's timeout.
struct Election {
    candidate: ProcessId,
    /// The other servers that vote for it.
    voters: Vec<ProcessId>,
    is_won: bool,
    clip: Clip,
}

pub(super) fn generate(random: &mut Rng) -> Option<Exercise> {
    let crashes = random.pick([0, 0, 1, 1, 2])?;
    random.retry(|random| {
        let term = random.between(3, 5);
        let (logs, down) = (draw_logs(random, term)?, random.subset(SERVERS, crashes));
        let up: Vec<ProcessId> = SERVERS.into_iter().filter(|id| !down.contains(id)).collect();
        let ends: Vec<_> = up.iter().map(|id| end(&logs[id.index()])).collect();
        let has_longer_older_log = ends.iter().any(|a| ends.iter().any(|b| a.0 < b.0 && a.1 > b.1));
        require(has_longer_older_log)?;

        let script = script(&logs, term, &down);
        let elections: Vec<Election> = up.iter().map(|id| Election::run(&script, *id)).collect::<Option<_>>()?;
        require(elections.iter().any(|election| !election.is_won))?;
        let first = random.pick(&elections)?;
        let row = |id: ProcessId| {
            let state = if down.contains(&id) { "exercise.raft-election.down" } else { "exercise.raft-election.up" };
            [shown(id), Text::key(state), shown(joined(&logs[id.index()], " "))]
        };
        let given =
            table(["exercise.column.server", "exercise.column.state", "exercise.column.terms"], SERVERS.map(row));
        let situation = vec![text!("exercise.raft-election.situation", term), text!("exercise.raft-election.rules")];
        let parts = vec![votes_part(first, &up, &logs), winners_part(&elections, first.candidate)?];
        Some(Exercise::new(Topic::RaftElection, situation, given, script.still(), parts))
    })
}

/// Returns the term and the index of a log's last entry.
fn end(log: &[u64]) -> (u64, usize) {
    (log.last().copied().unwrap_or(0), log.len())
}

/// Draws logs that Raft can produce: each term has a leader that a majority could elect, which appends entries and
/// replicates a prefix of its log to some followers.
fn draw_logs(random: &mut Rng, terms: u64) -> Option<Vec<Log>> {
    let mut logs = vec![vec![1]; SERVERS.len()];
    for term in 1..=terms {
        let is_electable = |log: &&Log| logs.iter().filter(|other| end(other) <= end(log)).count() >= MAJORITY;
        let (leader, _) = random.pick(logs.iter().enumerate().filter(|(_, log)| is_electable(log)))?;
        logs[leader].extend(std::iter::repeat_n(term, random.count(1, 3)));
        let source = logs[leader].clone();
        for log in &mut logs {
            let prefix = &source[..source.len() - random.count(0, 1)];
            if random.percent(30) && !log.starts_with(prefix) {
                *log = prefix.to_vec();
            }
        }
    }
    require(logs.iter().all(|log| log.len() <= ENTRIES_MAX)).map(|()| logs)
}

fn script(logs: &[Log], term: u64, down: &[ProcessId]) -> Script {
    let mut script = Script::new(Topic::RaftElection, "nodes=5 clients=0 latency=const:10ms election_timeout=5s..6s");
    for (name, log) in SERVERS.map(plain_name).iter().zip(logs) {
        script.push(&format!("log {name} {}\nterm {name} {term}", joined(log, " ")));
    }
    for id in down {
        script.push(&format!("crash {}", plain_name(*id)));
    }
    script.push("run 1ms");
    script
}

impl Election {
    fn run(script: &Script, candidate: ProcessId) -> Option<Self> {
        let name = plain_name(candidate);
        let clip = script.clone().play(&format!("timeout {name}\nrun 25ms"));
        let run = Run::of(&clip)?.if_correct()?;
        let mut voters: Vec<_> =
            run.events(&["raft.vote.granted"]).iter().filter_map(|it| it.process("node")).collect();
        voters.sort_unstable();
        Some(Self { candidate, voters, is_won: run.holds(&format!("leader {name}")), clip })
    }

    fn result(&self) -> Text {
        let (node, count) = (self.candidate, self.voters.len() + 1);
        if self.voters.is_empty() {
            return text!("exercise.raft-election.alone", node = node);
        }
        let key = if self.is_won { "exercise.raft-election.wins" } else { "exercise.raft-election.loses" };
        text!(key, node = node, voters = list(&self.voters), count = count)
    }
}

fn votes_part(election: &Election, up: &[ProcessId], logs: &[Log]) -> Part {
    let candidate = election.candidate;
    let (term, index) = end(&logs[candidate.index()]);
    let option = |voter: &ProcessId| {
        let (is_granted, (own_term, own_index)) = (election.voters.contains(voter), end(&logs[voter.index()]));
        let explanation = if own_term == term {
            let key =
                if is_granted { "exercise.raft-election.grants.index" } else { "exercise.raft-election.denies.index" };
            text!(key, voter = voter, candidate = candidate, term = term, index = index, own = own_index)
        } else {
            let key =
                if is_granted { "exercise.raft-election.grants.term" } else { "exercise.raft-election.denies.term" };
            text!(key, voter = voter, candidate = candidate, term = term, own = own_term)
        };
        choice(shown(voter), is_granted, explanation)
    };
    let question = text!("exercise.raft-election.votes.question", node = candidate);
    let input = Input::Several(up.iter().filter(|id| **id != candidate).map(option).collect());
    let result = election.result();
    let explanation = text!("exercise.raft-election.votes.explanation", node = candidate, term, index, result);
    Part { question, input, explanation, solution: election.clip.clone(), setting: None }
}

/// Asks for all winners. The solution is the narrowest win of a server other than `seen`, if there is one.
fn winners_part(elections: &[Election], seen: ProcessId) -> Option<Part> {
    let winners = || elections.iter().filter(|election| election.is_won);
    let played = winners().min_by_key(|election| (election.candidate == seen, election.voters.len()))?;
    let option = |election: &Election| choice(shown(election.candidate), election.is_won, election.result());
    let question = text!("exercise.raft-election.winners.question");
    let input = Input::Several(elections.iter().map(option).collect());
    let winners = list(winners().map(|election| election.candidate));
    let explanation = text!("exercise.raft-election.winners.explanation", winners, result = played.result());
    Some(Part { question, input, explanation, solution: played.clip.clone(), setting: None })
}
