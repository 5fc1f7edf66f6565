//! Draws a text: a tile for each character in reading order, linked to the character after which it was inserted.

use super::rga::Id;
use super::{Element, Rga};
use crate::crdt::{Notation, ReplicaView, WIDE_CARD, author_tone};
use consistory_kernel::{Map, ProcessId};
use consistory_protocol_api::internal::actors;
use consistory_scene::Text;
use consistory_scene::diagram::{Block, Chip, Tiles};

/// The number of characters in a line of a wide card.
const WIDE_COLUMNS: usize = 8;
/// The number of characters in a line of a narrow card.
const NARROW_COLUMNS: usize = 5;
/// The number of lines on a card.
const LINES: usize = 2;
/// The greatest number of characters that a message shows as tiles.
const CARRIED_MAX: usize = 8;

/// Returns tiles for the characters that a message carries. If there are too many, returns no tiles, and the message
/// shows its label instead.
pub(super) fn tiles<'a>(elements: impl Iterator<Item = &'a Element>, notation: &Notation<Rga>) -> Vec<Chip> {
    let tiles: Vec<Chip> = elements.take(CARRIED_MAX + 1).map(|element| tile(element, notation)).collect();
    if tiles.len() > CARRIED_MAX { Vec::new() } else { tiles }
}

/// Returns tiles for the characters of an edit. An insert gets an extra tile in front, with the id of the character
/// after which the text is inserted.
pub(super) fn edit_tiles(elements: &[Element], notation: &Notation<Rga>) -> Vec<Chip> {
    let mut tiles = tiles(elements.iter(), notation);
    if let Some(first) = elements.first()
        && !tiles.is_empty()
        && is_insert_after_character(first)
    {
        let after = Chip::new(Text::key("crdt-text.diagram.after"));
        tiles.insert(0, after.tag(Text::plain(id_text(first.predecessor))).bare());
    }
    tiles
}

/// Returns whether an element of an edit inserts a character after another character. This is false for a deletion,
/// and for an insert at the start of the text, whose predecessor is the default id.
fn is_insert_after_character(element: &Element) -> bool {
    !element.is_removed && element.predecessor != Id::default()
}

pub(super) fn id_text(id: Id) -> String {
    format!("{}.{}", id.time, actors::name(ProcessId(id.writer)))
}

fn tile(element: &Element, notation: &Notation<Rga>) -> Chip {
    let character = if element.character.is_whitespace() { '␣' } else { element.character };
    let id = Text::plain(id_text(element.id));
    let tile = Chip::plain(character).tone(author_tone(element.writer()));
    let tile = if notation.has_metadata { tile.tag(id.clone()).named(id) } else { tile };
    if element.is_removed { tile.struck().title(Text::key("crdt-text.diagram.tombstone")) } else { tile.solid() }
}

/// Draws a replica's text. A tile's style says what is about to happen to the character:
///
/// - dashed: a message in flight inserts the character;
/// - expiring: a message in flight deletes the character;
/// - missing: the replica lacks the character, and will still lack it after the next messages.
pub(super) fn draw(replica: &ReplicaView<'_, Rga>, notation: &Notation<Rga>) -> Block {
    let after_messages: Map<Id, &Element> = replica.next.elements().map(|element| (element.id, element)).collect();
    let mut all: Vec<&Element> = replica.next.elements().collect();
    // With more than two replicas, the cards are assumed to be narrow.
    let columns = if notation.nodes <= 2 { WIDE_COLUMNS } else { NARROW_COLUMNS };
    let whole_text_fits = replica.whole.elements().nth(columns * LINES).is_none();
    if whole_text_fits {
        // There is room to show the missing characters too, without displacing a character that the replica has.
        let whole = replica.whole.elements();
        all = whole.map(|element| after_messages.get(&element.id).copied().unwrap_or(element)).collect();
    }
    let stored: Map<Id, &Element> = replica.now.elements().map(|element| (element.id, element)).collect();
    let key = |id: Id| format!("{}/{}/{}", replica.key, id.time, id.writer);
    let styled_tile = |element: &&Element| {
        let mut tile = tile(element, notation).key(key(element.id));
        if !after_messages.contains_key(&element.id) {
            return tile.missing();
        }
        // If two characters are inserted at the same place, the character with the higher id comes first. `rival` is
        // the next character that was inserted at this character's place. The tooltip compares the two ids.
        let mut present = all.iter().filter(|other| after_messages.contains_key(&other.id));
        let rival = present.find(|other| other.predecessor == element.predecessor && other.id < element.id);
        if let Some(rival) = rival
            && notation.has_metadata
            && !rival.is_removed
            && !element.is_removed
        {
            tile = tile.title(Text::plain(format!("{} > {}", id_text(element.id), id_text(rival.id))));
        }
        match stored.get(&element.id) {
            Some(stored_element) if stored_element == element => tile,
            _ if element.is_removed => tile.expiring(),
            _ => tile.dashed(),
        }
    };
    // If the text is long, a card shows only the part around the newest character. A tile at each end says how many
    // characters are left out.
    let newest = (0..all.len()).max_by_key(|index| all[*index].id).unwrap_or(0);
    let grid = |columns: usize| {
        // In a long text, the tiles at the two ends take the place of two characters.
        let length = if all.len() > columns * LINES { columns * LINES - 2 } else { all.len() };
        // Centre the shown part on the newest character, but keep the part within the text.
        let last_possible_start = all.len() - length;
        let start = newest.saturating_sub(length / 2).min(last_possible_start);
        let end = start + length;
        let shown = &all[start..end];
        let omission_tile = |count: usize| (count > 0).then(|| Chip::more(count));
        let before = omission_tile(start);
        let after = omission_tile(all.len() - end);
        let tiles = Tiles::new(before.into_iter().chain(shown.iter().map(styled_tile)).chain(after).collect(), columns);
        let linked = shown.iter().filter(|element| after_messages.contains_key(&element.id));
        let links = linked.map(|element| [element.predecessor, element.id].map(key));
        // The links are left out if the text wraps and has missing characters. A link from one line to the next would
        // then have to run around the missing characters.
        let has_nothing_missing = all.len() == after_messages.len();
        let fits_one_line = length <= columns;
        let has_links = notation.has_metadata && (has_nothing_missing || fits_one_line);
        Block::of(if has_links { tiles.links(links) } else { tiles })
    };
    Block::either(grid(WIDE_COLUMNS).width(WIDE_CARD), grid(NARROW_COLUMNS))
}
