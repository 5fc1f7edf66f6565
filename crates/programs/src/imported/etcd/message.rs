//! Recognises etcd's log messages, whatever the format of the line around them. Most are from `raft.go` and `node.go`
//! of etcd-io/raft.

use crate::raft::Role;
use consistory_kernel::Time;
use consistory_protocol_api::notation::parse_duration;

/// The id of a member.
pub(super) type Member = u64;

/// What a line says about the member that has logged it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Message {
    Starts {
        term: u32,
    },
    Becomes {
        role: Role,
        term: u32,
    },
    Votes {
        candidate: Member,
        term: u32,
    },
    GetsVote {
        voter: Member,
        term: u32,
    },
    Follows {
        leader: Member,
        term: u32,
    },
    /// The member's leader has told it to start an election at once.
    TakesOver,
    Disconnects(Member),
    Connects(Member),
    Name(String),
    /// The member's election timeout, its heartbeat interval, or both.
    Timing {
        election: Option<Time>,
        heartbeat: Option<Time>,
    },
}

/// Returns the member that has logged a line, if the line names it, and the line's message.
pub(super) fn parse(line: &str) -> Option<(Option<Member>, Message)> {
    if let Some((member, message)) = raft_message(line) {
        return Some((Some(member), message));
    }
    let message = server_message(line)?;
    Some((word_after(line, &["\"local-member-id\":"]).and_then(member), message))
}

/// Parses a message of the Raft library, and returns it with the member that has logged it.
pub(super) fn raft_message(line: &str) -> Option<(Member, Message)> {
    // Every message below contains one of these two phrases, so other lines can be rejected early.
    if !line.contains(" term") && !line.contains("MsgTimeoutNow") {
        return None;
    }
    // The term `u32::MAX` is refused. The Raft monitor uses that number for "any term, however late".
    let term_after = |phrase| word_after(line, &[phrase])?.parse().ok().filter(|term| *term < u32::MAX);
    let member_after = |phrases: &[&str]| member(word_after(line, phrases)?);
    let member_before = |phrase: &str| {
        let (before, _) = line.split_once(phrase)?;
        member(before.rsplit(is_separator).next()?)
    };
    // `newRaft A [peers: […], term: 2, …]`
    if let Some(starting) = member_after(&["newRaft "]) {
        return Some((starting, Message::Starts { term: term_after("], term: ")? }));
    }
    // `A [term 2] received MsgTimeoutNow …`
    if line.contains("received MsgTimeoutNow") {
        return Some((member_before(" [term ")?, Message::TakesOver));
    }
    let term = term_after(" at term ")?;
    // `A became leader at term 2`
    if let Some(role) = word_after(line, &[" became "]).and_then(Role::parse) {
        return Some((member_before(" became ")?, Message::Becomes { role, term }));
    }
    // `A [logterm: …] cast MsgVote for B … at term 2`. Up to version 3.0, etcd wrote `voted for`.
    if let Some(candidate) = member_after(&["] cast MsgVote for ", "] voted for "]) {
        return Some((member_before(" [logterm")?, Message::Votes { candidate, term }));
    }
    // `A received MsgVoteResp from B at term 2`. Up to version 3.0, etcd wrote `received vote from`.
    if let Some(voter) = member_after(&[" received MsgVoteResp from ", " received vote from "]) {
        return Some((member_before(" received ")?, Message::GetsVote { voter, term }));
    }
    if !line.contains(" elected leader ") && !line.contains(" changed leader ") {
        return None;
    }
    // Both `… elected leader B at term 2` and `… changed leader from A to B at term 2` end with the new leader.
    let leader = member_before(" at term ")?;
    Some((member_after(&["raft.node: "])?, Message::Follows { leader, term }))
}

/// Parses a message of the etcd server about its connections, its name or its settings.
fn server_message(line: &str) -> Option<Message> {
    if line.contains("TCP streaming connection with") {
        let peer = member(word_after(line, &["\"remote-peer-id\":", "with peer "])?)?;
        if line.contains("established ") {
            return Some(Message::Connects(peer));
        }
        return line.contains("lost ").then_some(Message::Disconnects(peer));
    }
    if line.contains("published ") {
        let (_, rest) = line.split_once("{Name:")?;
        let (name, _) = rest.split_once(" ClientURLs")?;
        return Some(Message::Name(name.to_owned()));
    }
    let setting = |phrases: &[&str]| parse_duration(word_after(line, phrases)?);
    let election = setting(&["\"election-timeout\":", ": election = "]);
    let heartbeat = setting(&["\"heartbeat-interval\":", ": heartbeat = "]);
    (election.is_some() || heartbeat.is_some()).then_some(Message::Timing { election, heartbeat })
}

/// Returns whether a character ends a word. A word may contain hyphens and dots, as `1.5s` does.
fn is_separator(character: char) -> bool {
    !character.is_ascii_alphanumeric() && !['-', '.'].contains(&character)
}

/// Finds the first of `phrases` that occurs in the line, and returns the word after it.
fn word_after<'a>(line: &'a str, phrases: &[&str]) -> Option<&'a str> {
    let (_, rest) = phrases.iter().find_map(|phrase| line.split_once(phrase))?;
    rest.split(is_separator).find(|word| !word.is_empty())
}

/// Parses a member's id, which etcd writes in hexadecimal.
fn member(word: &str) -> Option<Member> {
    Member::from_str_radix(word, 16).ok()
}
