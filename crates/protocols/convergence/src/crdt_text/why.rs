//! The rules of the text that explain a run.

use super::diagram::id_text;
use super::rga::Id;
use super::{Element, Rga};
use consistory_kernel::Map;
use consistory_protocol_api::blocks::labels::shortened;
use consistory_protocol_api::decisions::Decision;
use consistory_protocol_api::notation::quoted;
use consistory_scene::{Text, text};

/// A quotation is cut off after this many characters.
const QUOTE_LENGTH_MAX: usize = 10;

/// Says what an edit does with the characters that it inserts or deletes.
pub(super) fn update_rule(elements: &[Element]) -> Decision {
    match elements.first() {
        None => Decision::step(Text::key("crdt-text.why.nothing")),
        Some(first) if first.is_removed => Decision::cause(text!("crdt-text.why.tombstones", text = quote(elements))),
        Some(first) => {
            Decision::cause(text!("crdt-text.why.new_id", text = quote(&elements[..1]), id = id_text(first.id)))
        }
    }
}

/// Says how a merge orders two inserts at one place, or else why an insert outlives the character before it.
pub(super) fn merge_rule(local: &Rga, merged: &Rga) -> Option<Text> {
    let known: Map<Id, Element> = local.elements().map(|element| (element.id, *element)).collect();
    let all: Vec<Element> = merged.elements().copied().collect();
    let is_new = |index: usize| !known.contains_key(&all[index].id);
    let visible = || (0..all.len()).filter(|index| !all[*index].is_removed);
    let starts_insert = |index: &usize| is_new(*index) && (*index == 0 || !continues(&all[index - 1], &all[*index]));
    let siblings = visible().filter(starts_insert).find_map(|new| {
        let old = visible().find(|old| !is_new(*old) && all[*old].predecessor == all[new].predecessor)?;
        Some([new.min(old), new.max(old)]).filter(|[first, second]| all[*first].id > all[*second].id)
    });
    if let Some([first, second]) = siblings {
        let [one, other] = [first, second].map(|index| quote(run(&all[index..])));
        let [first, second] = [first, second].map(|index| id_text(all[index].id));
        return Some(text!("crdt-text.why.order", one, other, first, second));
    }
    let survivor = visible().skip_while(|index| *index == 0).find(|&index| {
        let (before, element) = (&all[index - 1], &all[index]);
        let is_news = is_new(index) || known.get(&before.id) != Some(before);
        before.is_removed && element.follows(before) && !continues(before, element) && is_news
    })?;
    let deleted = quote(&all[survivor - 1..survivor]);
    Some(text!("crdt-text.why.survives", text = quote(run(&all[survivor..])), deleted))
}

/// Returns whether one replica has typed `next` directly after `element`.
fn continues(element: &Element, next: &Element) -> bool {
    next.follows(element) && next.id == Id { time: element.id.time + 1, ..element.id }
}

/// Returns the first of some elements, with the visible ones that continue it.
fn run(elements: &[Element]) -> &[Element] {
    &elements[..=elements.windows(2).take_while(|pair| continues(&pair[0], &pair[1]) && !pair[1].is_removed).count()]
}

fn quote(elements: &[Element]) -> String {
    quoted(&shortened(&elements.iter().map(|element| element.character).collect::<String>(), QUOTE_LENGTH_MAX))
}
