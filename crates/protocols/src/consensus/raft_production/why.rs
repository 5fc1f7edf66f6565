//! Explains a server's role, why a membership change or a client is waiting, and whether an entry is committed.

use super::changes::Plan;
use super::message::Campaign;
use super::node::{Node, Office, Role};
use super::view::configuration;
use super::{RaftProduction, Reads};
use crate::blocks::replicated_log::leader;
use crate::blocks::why::{Waiting, about, alive, answer, clock, is_off, names, number, obstacles, waiting};
use consistory_kernel::{NodeSet, ProcessId, World};
use consistory_scene::{Arg, Subject, Text, Why};

pub(super) fn why(world: &World<RaftProduction>, subject: Subject) -> Vec<Why> {
    match subject {
        Subject::Node(id) => world.node(id).map(|node| of_node(world, id, node)).unwrap_or_default(),
        Subject::Entry(id, index) => of_entry(world, id, index).into_iter().collect(),
        Subject::Operation(client) => of_operation(world, client).into_iter().collect(),
    }
}

fn of_node(world: &World<RaftProduction>, id: ProcessId, node: &Node) -> Vec<Why> {
    let (rule, source, facts) = match &node.role {
        Role::Leader(office) => return of_leader(world, id, node, office),
        Role::Candidate { campaign, votes, .. } => {
            let mut facts = counted(world, id, node, *votes);
            let loyal = alive(world).filter(|(_, other)| other.disregards_candidates(world.config()));
            if *campaign != Campaign::Succession {
                facts.extend(loyal.map(|(id, _)| about("raft-production.why.loyal", id)));
            }
            if node.is_trying() {
                ("raft-production.why.rule.trial", "§9.6", facts)
            } else {
                ("raft-production.why.rule.votes", "§3.4", facts)
            }
        }
        Role::Follower if node.may_stand(id) => {
            let mut facts = vec![known_leader(id, node)];
            facts.extend(node.disregards_candidates(world.config()).then(|| about("raft-production.why.loyal", id)));
            ("raft-production.why.rule.follower", "§3.4", facts)
        }
        Role::Follower => ("raft-production.why.rule.no_voter", "§4.2.1", vec![configuration(node.members())]),
    };
    vec![answer(about("raft-production.why.not_leader", id), Text::key(rule), source, facts)]
}

fn of_leader(world: &World<RaftProduction>, id: ProcessId, node: &Node, office: &Office) -> Vec<Why> {
    let (config, mut answers) = (world.config(), Vec::new());
    let mut say = |claim, rule, source, facts| answers.push(answer(about(claim, id), Text::key(rule), source, facts));
    let has = |other: ProcessId| {
        let text =
            about("raft-production.why.has", other).with("count", number(office.progress[other.index()].matched));
        text.with("total", number(node.durable.log.last_index()))
    };
    if let Some(successor) = office.successor {
        say("raft-production.why.hands_over", "raft-production.why.rule.transfer", "§3.10", vec![has(successor)]);
    }
    if let Plan::Wait(reason) = node.plan(office, config, &|rule| is_off(world, rule)) {
        let mut facts = vec![about("raft-production.change.waits", id).with("reason", Arg::Word(reason))];
        facts.extend(node.members().learners.nodes().map(has));
        say("raft-production.why.changing", "raft-production.why.rule.change", "§4.1", facts);
    }
    let rule =
        if config.check_quorum { "raft-production.why.rule.checked" } else { "raft-production.why.rule.unchecked" };
    say("raft-production.why.leads", rule, "§6.2", counted(world, id, node, office.heard.with(id)));
    if config.reads == Reads::Lease {
        let now = clock(world, id);
        let mut facts = counted(world, id, node, office.those(&|known| known.beat.until > now));
        facts.extend(office.waived.then(|| about("raft-production.why.waived", id)));
        facts.extend(unestablished(id, node));
        let claim =
            if node.holds_lease(config, now) { "raft-production.why.leased" } else { "raft-production.why.not_leased" };
        say(claim, "raft-production.why.rule.lease", "§6.4.1", facts);
    }
    answers
}

fn of_entry(world: &World<RaftProduction>, id: ProcessId, index: u64) -> Option<Why> {
    let (node, index) = (world.node(id)?, u32::try_from(index).ok()?);
    node.durable.log.entry(index)?;
    let commit = |id, node: &Node| about("raft-production.why.commit", id).with("index", number(node.commit));
    let mut facts = vec![commit(id, node)];
    if index > node.commit {
        match node.office().map(|_| (id, node)).or_else(|| leader(world)) {
            None => facts.push(Text::key("raft-production.why.leaderless")),
            Some((id, other)) if other.durable.log.chain(index) != node.durable.log.chain(index) => {
                facts.push(about("raft-production.why.lacks", id));
            }
            Some((id, other)) if other.commit >= index => facts.push(commit(id, other)),
            Some((id, other)) => {
                facts.extend(counted(world, id, other, other.office()?.those(&|known| known.matched >= index)));
                facts.extend(unestablished(id, other));
            }
        }
    }
    let claim =
        about(if index > node.commit { "raft-production.why.open" } else { "raft-production.why.committed" }, id);
    Some(answer(claim.with("index", number(index)), Text::key("raft-production.why.rule.commit"), "§3.6.2", facts))
}

fn of_operation(world: &World<RaftProduction>, client: ProcessId) -> Option<Why> {
    let Waiting { state, claim, mut facts, since, .. } = waiting(world, client)?;
    let (id, mut rule) = (state.target, ("raft-production.why.rule.served", "§6.2"));
    facts.extend(obstacles(world, client, &[id]));
    match world.node(id).map(|node| (node, node.office())) {
        Some((node, Some(office))) => {
            if let Some(read) = office.reads.iter().find(|read| (read.client, read.serial) == (client, state.serial)) {
                rule = ("raft-production.why.rule.read", "§6.4");
                facts.extend(counted(world, id, node, office.those(&|known| known.beat.round >= read.round)));
            } else if let Some(index) = node.open_request(client, state.serial) {
                rule = ("raft-production.why.rule.commit", "§3.6.2");
                facts.extend(counted(world, id, node, office.those(&|known| known.matched >= index)));
            }
            facts.extend(unestablished(id, node));
            facts.extend(office.successor.map(|_| about("raft-production.why.hands_over", id)));
        }
        Some((node, None)) => facts.push(known_leader(id, node)),
        None => {}
    }
    Some(Why { since, ..answer(claim, Text::key(rule.0), rule.1, facts) })
}

/// Describes how close `set` comes to each majority that a server needs, and why the other voters are unreachable.
fn counted(world: &World<RaftProduction>, id: ProcessId, node: &Node, these: NodeSet) -> Vec<Text> {
    let members = node.members();
    let tally = |voters: NodeSet| {
        let text = about("raft-production.why.tally", id).with("voters", names(world, &voters.to_vec()));
        text.with("have", names(world, &(voters & these).to_vec())).with("quorum", number(voters.count() / 2 + 1))
    };
    let tallies = [members.outgoing, members.voters].into_iter().filter(|voters| !voters.is_empty()).map(tally);
    tallies.chain(obstacles(world, id, &(members.voting() - these).to_vec())).collect()
}

fn known_leader(id: ProcessId, node: &Node) -> Text {
    about("raft-production.why.follows", id).with("leader", node.leader.map_or(Arg::Word("raft.nobody"), Arg::Process))
}

fn unestablished(id: ProcessId, node: &Node) -> Option<Text> {
    (!node.is_established()).then(|| about("raft-production.why.unestablished", id))
}
