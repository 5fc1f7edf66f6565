//! Parses a test file: its commands, and the server state that each command's output records.

use std::collections::BTreeMap;

/// The messages that are compared individually. Appends are not, since each implementation batches entries differently.
const ELECTION_MESSAGES: [&str; 5] = ["MsgPreVote", "MsgPreVoteResp", "MsgVote", "MsgVoteResp", "MsgTimeoutNow"];

/// An aspect of a server's state that the files record.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Aspect {
    Role,
    Term,
    Vote,
    Leader,
    Commit,
    /// The term and index of the last entry.
    Last,
    /// The terms and indices of all entries.
    Log,
    /// The latest configuration known to be committed.
    Members,
    /// Whether the server is a voter in that configuration.
    Votes,
    /// The leader's `matchIndex` for this server.
    Match(u16),
    /// The election messages that the server received during the command.
    Received,
}

pub(crate) struct Command<'a> {
    pub(crate) line: usize,
    pub(crate) verb: &'a str,
    /// The words after the verb, including those on continuation lines.
    pub(crate) arguments: Vec<&'a str>,
    output: Vec<&'a str>,
}

pub(crate) fn commands(text: &str) -> Vec<Command<'_>> {
    let (mut lines, mut commands) = ((1..).zip(text.lines()), Vec::new());
    while let Some((line, first)) = lines.next() {
        let mut words = first.split_whitespace();
        let Some(verb) = words.next().filter(|verb| !verb.starts_with('#')) else { continue };
        let mut rest = lines.by_ref().map(|(_, text)| text);
        let arguments =
            words.chain(rest.by_ref().take_while(|text| *text != "----").flat_map(str::split_whitespace)).collect();
        commands.push(Command { line, verb, arguments, output: rest.take_while(|text| !text.is_empty()).collect() });
    }
    commands
}

/// Returns the numbers in a text.
pub(crate) fn numbers(text: &str) -> Vec<u16> {
    text.split(|character: char| !character.is_ascii_digit()).filter_map(|number| number.parse().ok()).collect()
}

fn after<'a>(words: &[&'a str], name: &str) -> Option<&'a str> {
    words.iter().find_map(|word| word.strip_prefix(name))
}

impl Command<'_> {
    /// Returns the value of the argument `name=`, or an empty string if there is none.
    pub(crate) fn option(&self, name: &str) -> &str {
        after(&self.arguments, &format!("{name}=")).unwrap_or_default()
    }

    /// Returns the numeric arguments.
    pub(crate) fn numbers(&self) -> Vec<u16> {
        self.arguments.iter().filter_map(|word| word.parse().ok()).collect()
    }

    /// Returns the last value that the output records for each server and aspect.
    pub(crate) fn recorded(&self) -> BTreeMap<(u16, Aspect), String> {
        let mut values = BTreeMap::<_, String>::new();
        let (mut node, mut section) = (self.numbers().first().copied().unwrap_or(0), self.verb);
        for line in &self.output {
            let words: Vec<&str> = line.split_whitespace().collect();
            let (ids, field) = (numbers(line), |name| after(&words, name).unwrap_or("0"));
            let first = ids.first().copied().unwrap_or(0);
            let mut set = |node, aspect, value: &str| {
                let known = values.entry((node, aspect)).or_default();
                let is_list = matches!(aspect, Aspect::Log | Aspect::Received) && !known.is_empty();
                *known = if is_list { format!("{known}, {value}") } else { value.to_owned() };
            };
            match (section, &words[..]) {
                (_, [">", _, activity, ..]) => (node, section) = (first, activity),
                (_, [heading @ ("Entries:" | "CommittedEntries:" | "Messages:")]) => section = heading,
                ("Entries:", [entry, ..]) if entry.contains('/') => set(node, Aspect::Last, entry),
                ("raft-log", [entry, ..]) if entry.contains('/') => set(node, Aspect::Log, entry),
                ("status", [_, _, ..]) => set(node, Aspect::Match(first), field("match=")),
                ("raft-state", [_, role, votes, ..]) => {
                    set(first, Aspect::Role, &role.trim_start_matches("State").to_lowercase());
                    set(first, Aspect::Votes, votes);
                    set(first, Aspect::Term, field("Term:"));
                    set(first, Aspect::Leader, field("Lead:"));
                }
                ("receiving" | "deliver-msgs", [_, kind, ..]) if ELECTION_MESSAGES.contains(kind) => {
                    if let Some(to) = ids.get(1).filter(|to| **to != first) {
                        let refusal = if words.contains(&"Rejected") { " refused" } else { "" };
                        set(*to, Aspect::Received, &format!("n{first} {kind} {}{refusal}", field("Term:")));
                    }
                }
                (_, ["HardState", ..]) => {
                    set(node, Aspect::Term, field("Term:"));
                    set(node, Aspect::Vote, field("Vote:"));
                    set(node, Aspect::Commit, field("Commit:"));
                }
                (_, [lead, _]) if lead.starts_with("Lead:") => {
                    set(node, Aspect::Leader, field("Lead:"));
                    set(node, Aspect::Role, &field("State:State").to_lowercase());
                }
                (_, ["INFO", _, "became", role, "at", "term", term]) => {
                    set(first, Aspect::Role, &role.replace('-', ""));
                    set(first, Aspect::Term, term);
                }
                // A new etcd server has an empty configuration; here it has one in which it is not a voter.
                (_, ["INFO", _, "switched", "to", "configuration", "voters=()"]) => {
                    set(first, Aspect::Votes, "(Non-Voter)");
                }
                (_, ["INFO", _, "switched", "to", "configuration", members @ ..]) => {
                    set(first, Aspect::Members, members.join(" ").trim_end_matches(" autoleave"));
                }
                _ => {}
            }
        }
        values
    }
}
