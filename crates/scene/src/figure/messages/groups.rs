//! Decides which messages share a label, and what it says.

use super::{MessageContext, Track};
use crate::{Arg, Delivery, Text};

/// Messages of one kind with more different contents than this share a label with the kind's name.
const CONTENTS_MAX: usize = 3;
/// The same, in a view that is narrower than [`NARROW`] unscaled CSS pixels.
const NARROW_CONTENTS_MAX: usize = 2;
const NARROW: f64 = 500.0;

/// Messages with one label, such as a broadcast.
pub(super) struct Group<'a> {
    /// At least one track.
    pub(super) tracks: Vec<&'a Track>,
    /// The label's text, followed by shorter ones for where it has no room.
    pub(super) wordings: Vec<String>,
}

/// Returns the groups of the messages that need a label, in the order of `tracks`. If `is_brief`, there is one for
/// each kind, with its shortest wording.
pub(super) fn of<'a>(tracks: &'a [Track], is_brief: bool, cx: &MessageContext<'_>) -> Vec<Group<'a>> {
    let contents_max = if cx.layout.width < NARROW * cx.layout.scale { NARROW_CONTENTS_MAX } else { CONTENTS_MAX };
    let kind = |track: &'a Track| (track.message.delivery, track.message.flight.letter, &track.name);
    let mut groups = Vec::new();
    for alike in split(tracks.iter().filter(|track| !track.is_background && !track.is_labelled_by_diagram()), kind) {
        let equal = split(alike.iter().copied(), |track| &track.label);
        if is_brief {
            let (name, label) = (&alike[0].name, &alike[0].label);
            groups.push(group(if equal.len() == 1 && label.len() < name.len() { label } else { name }, alike, cx));
        } else if equal.len() > if alike[0].is_pending() { contents_max } else { contents_max - 1 } {
            groups.push(group(&alike[0].name, alike, cx));
        } else {
            groups.extend(equal.into_iter().map(|tracks| group(&tracks[0].label, tracks, cx)));
        }
    }
    groups
}

/// Divides tracks by a key, keeping their order.
fn split<'a, K: PartialEq>(
    tracks: impl Iterator<Item = &'a Track>,
    key: impl Fn(&'a Track) -> K,
) -> Vec<Vec<&'a Track>> {
    let mut parts: Vec<Vec<&Track>> = Vec::new();
    for track in tracks {
        match parts.iter_mut().find(|part| key(part[0]) == key(track)) {
            Some(part) => part.push(track),
            None => parts.push(vec![track]),
        }
    }
    parts
}

fn group<'a>(text: &str, tracks: Vec<&'a Track>, cx: &MessageContext<'_>) -> Group<'a> {
    let wording = |text: &str| {
        let counted = if tracks.len() > 1 { format!("{text} ×{}", tracks.len()) } else { text.to_owned() };
        let key = match tracks[0].message.delivery {
            Delivery::Pending => return counted,
            Delivery::Lost => "diagram.lost",
            Delivery::Arrived => "diagram.arrived",
        };
        (cx.translate)(&Text::key(key).with("message", Arg::Plain(counted)))
    };
    let shorter = Some(&*tracks[0].name).filter(|name| name.len() < text.len());
    Group { wordings: [text].into_iter().chain(shorter).map(wording).collect(), tracks }
}
