//! The figure for log files that report elections but no Raft log entries, such as etcd's. It is a table of what each
//! node did in the latest terms.

use crate::raft::figure::TERM;
use crate::raft::{Change, Role};
use consistory_kernel::ProcessId;
use consistory_protocol_api::Names;
use consistory_protocol_api::blocks::why::node_text;
use consistory_scene::diagram::{Block, CardDetail, Chip, Diagram, Table};
use consistory_scene::{Text, Tone};
use std::collections::{BTreeMap, BTreeSet};

/// The number of terms that are shown.
const TERMS_MAX: usize = 6;
/// The number of lines that are left free for messages above the table, and again below it.
const MESSAGE_LINES: u16 = 1;

/// What a node did in its latest elections. Each term maps to the node's last action in that term: `Campaigns`, `Votes`
/// or `Leads`, or else `AsksPreVotes`.
#[derive(Clone, Default)]
pub(super) struct ElectionRoles(BTreeMap<u32, Change>);

impl ElectionRoles {
    pub(super) fn observe(&mut self, change: Change) {
        match change {
            Change::Campaigns { term } | Change::Votes { term, .. } | Change::Leads { term } => {
                self.0.insert(term, change);
            }
            Change::AsksPreVotes { term } => _ = self.0.entry(term).or_insert(change),
            _ => {}
        }
        if self.0.len() > TERMS_MAX {
            self.0.pop_first();
        }
    }

    fn chip(&self, term: u32) -> Option<Chip> {
        let chip = match *self.0.get(&term)? {
            Change::Votes { candidate, .. } => {
                let chip = Chip::new(node_text("raft.diagram.voted", candidate));
                chip.or_shorter(node_text("imported.vote", candidate)).tinted()
            }
            Change::Leads { .. } => Chip::new(Text::key(Role::Leader.key())).solid().strong(),
            Change::AsksPreVotes { .. } => Chip::new(Text::key(Role::PreCandidate.key())).dashed(),
            // The only other change that is stored is `Campaigns`.
            _ => Chip::new(Text::key(Role::Candidate.key())).dashed(),
        };
        let colour_of_term = Tone::nth(term.into());
        Some(chip.tone(colour_of_term))
    }
}

/// Returns the nodes' cards above a table with a row for each node and a column for each term.
pub(super) fn diagram(names: Names, nodes: &[(ProcessId, &ElectionRoles)]) -> Diagram {
    let all_terms: BTreeSet<u32> = nodes.iter().flat_map(|(_, roles)| roles.0.keys().copied()).collect();
    let hidden_count = all_terms.len().saturating_sub(TERMS_MAX);
    let terms: Vec<u32> = all_terms.iter().copied().skip(hidden_count).collect();
    let headings = terms.iter().map(|term| TERM.of((*term).into()));
    let mut table = Table::new("votes", std::iter::once(Text::key("imported.elections")).chain(headings));
    for (id, roles) in nodes {
        let name = Chip::plain(names.name(*id)).bare().strong();
        table.push(std::iter::once(Some(name)).chain(terms.iter().map(|term| roles.chip(*term))));
    }
    // Column 0 has the nodes' names, and the last column has the latest term. The columns between them may be left out
    // if the table is too wide.
    let last_column = terms.len();
    // `max(1)` keeps the range valid if there are no terms.
    let older_term_columns = 1..last_column.max(1);
    let cards = Block::processes(nodes.iter().map(|(id, _)| *id));
    let room = || Block::message_room(MESSAGE_LINES);
    let blocks = [cards, room(), table.elastic(older_term_columns).into(), room()];
    Diagram::new(Block::column(blocks)).cards(CardDetail::Heading)
}
