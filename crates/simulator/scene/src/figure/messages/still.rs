//! Decides which messages of a still picture get labels, and in which order they claim the free space.
//!
//! Among messages with the same text, one message gets a label first. The remaining messages get labels if there is
//! room, and are otherwise drawn as dots. The [`Labeller`] finds the place of each label.
//!
//! A *track* is a message with its path, and its *token* is its drawn label. Messages with the same name, such as
//! `RequestVote`, are of the same *kind*.

use super::labeller::{CENTRED, LABELS_MAX, Labeller, Side};
use super::nearby::{WHOLE_ROUTE, dot_place};
use super::{MessageContext, Track, tokens};
use crate::diagram::routing::ROUTE_LENGTH_MIN;
use crate::graphics::{Item, Path};
use crate::{Fate, Rect, sort};
use consistory_kernel::{MessageId, Time};

/// The radius of the cross of a lost message, in unscaled CSS pixels.
pub(super) const CROSS_RADIUS: f64 = 10.0;
/// How far the label of a repeated message may move from the message's position, as a fraction of the route. A message
/// is repeated if another message with the same text already has a label.
const REPEATED_LABEL_REACH: f64 = 0.45;
/// As a last resort, a label is placed away from its route. These are the search radii, which are tried in turn, in
/// unscaled CSS pixels.
const SEARCH_RADII: [f64; 2] = [260.0, 700.0];
/// Lets [`Labeller::label_one`] use a shorter wording.
const MAY_SHORTEN: bool = true;
/// Makes [`Labeller::label_one`] use the full wording or none.
const FULL_WORDING_ONLY: bool = false;

/// The label of one message in a still picture.
#[derive(Clone, Debug, PartialEq)]
pub struct MessageLabel {
    /// The translated text.
    pub text: String,
    /// Its box.
    pub rect: Rect,
    /// The messages that the label stands for: first the labelled message, then the messages of the same kind that are
    /// drawn as dots.
    pub messages: Vec<MessageId>,
}

/// Places the label or the dot of each track. `texts` are the boxes of the figure's texts, which must stay uncovered.
///
/// Returns the labels and their annotations. An annotation is a line to a distant label, or a message's name beside the
/// log entries that it carries.
pub(super) fn settle(
    tracks: &mut [Track],
    time: Time,
    texts: &[Rect],
    cx: &MessageContext<'_>,
) -> (Vec<MessageLabel>, Vec<Item>) {
    let crosses = tracks.iter().filter(|track| !track.is_background).filter_map(Track::cross);
    let crosses: Vec<Rect> = crosses.map(|at| Rect::square(at, CROSS_RADIUS * cx.layout.scale)).collect();
    let occupied = [texts, &[cx.layout.buttons()], &crosses].concat();
    let occupied_before_labels = occupied.len();
    let mut labeller = Labeller::new(tracks, time, occupied, cx);
    // Throughout this function, a list of messages is a list of indices into `tracks`.
    let (pending, ended): (Vec<usize>, Vec<usize>) =
        (0..tracks.len()).filter(|index| tracks[*index].wants_label()).partition(|index| tracks[*index].is_pending());

    // First, each kind of message in flight gets one label, away from its route if necessary. Kinds that carry log
    // entries go first, because entries must stay in their columns.
    let mut kinds = groups(tracks, &pending, |one, other| one.name == other.name);
    let has_entries = |kind: &[usize]| kind.iter().any(|index| tracks[*index].has_entries());
    sort::by_key(&mut kinds, |kind| core::cmp::Reverse(has_entries(kind)));
    for kind in &kinds {
        if labeller.label_one(tracks, kind, MAY_SHORTEN) {
            continue;
        }
        let first = &mut tracks[kind[0]];
        for radius in SEARCH_RADII {
            if first.token.is_none() {
                labeller.label_apart(first, radius);
            }
        }
    }
    // Then each group of messages with the same text gets one label. If the number of messages is within the diagram's
    // limit, the remaining messages get labels too.
    for group in groups(tracks, &pending, |one, other| one.name == other.name && one.label == other.label) {
        if group.iter().all(|index| tracks[*index].token.is_none()) {
            labeller.label_one(tracks, &group, FULL_WORDING_ONLY);
        }
    }
    if pending.len() <= cx.diagram.routing.labels_max.unwrap_or(LABELS_MAX) {
        label_remaining(&mut labeller, tracks, &pending, cx);
    }
    // The messages that have arrived or been lost come last.
    for group in
        groups(tracks, &ended, |one, other| one.name == other.name && one.message.delivery == other.message.delivery)
    {
        labeller.label_one(tracks, &group, MAY_SHORTEN);
    }
    for kind in &kinds {
        labeller.add_dots(tracks, kind);
        labeller.name_entries(tracks, kind);
    }

    // Dots keep clear of the texts, the crosses and the labels. Unlike a label, a dot may lie under the buttons.
    let obstacles = [texts, &crosses, &labeller.occupied[occupied_before_labels..]].concat();
    for track in tracks.iter_mut().filter(|track| track.token.is_none()) {
        track.is_dot = true;
        // A dot would hide a short arrow that ends in a cross, so the dot is left out. A held message keeps its dot.
        let start = track.motion.path.at(track.motion.arrow.start);
        let is_short = track.cross().is_some_and(|cross| cross.distance(start) < ROUTE_LENGTH_MIN * cx.layout.scale);
        if is_short && !matches!(track.message.flight.fate, Fate::Held { .. }) {
            track.is_hidden = true;
        }
        track.place = Some(dot_place(track, time, &obstacles));
    }
    (labeller.labels, labeller.annotations)
}

/// Labels the messages in flight that have no label yet. If a response's label has no room, only its tick or cross is
/// shown.
fn label_remaining(labeller: &mut Labeller<'_>, tracks: &mut [Track], pending: &[usize], cx: &MessageContext<'_>) {
    let are_few_in_flight = pending.len() <= 2;
    for &index in pending {
        // Detours overlap for most of their length, so one label is enough for equal messages on them.
        let has_same_label = |other: &Track| other.token.is_some() && other.label == tracks[index].label;
        if matches!(tracks[index].motion.path, Path::Detour(_)) && tracks.iter().any(has_same_label) {
            continue;
        }
        let track = &mut tracks[index];
        // Messages that end at a partition's line are too close together for more than a few labels.
        let is_crowded_at_partition = track.lost_at.is_some() && !cx.partition.is_empty() && !are_few_in_flight;
        if track.token.is_some() || is_crowded_at_partition {
            continue;
        }
        let Some(token) = tokens::of(&track.message, track.tone(), cx).next() else { continue };
        // Log entries, and any message between the rows of logs, must not be moved sideways off their route.
        let is_between_logs = cx.diagram.routing.columns.is_some();
        let is_placed = if track.has_entries() || is_between_logs {
            labeller.label_on_route(track, &token, REPEATED_LABEL_REACH, CENTRED)
        } else {
            labeller.label_without_overlap(track, &token, Side::OnArrow)
                || (are_few_in_flight && labeller.label_without_overlap(track, &token, Side::Beside))
        };
        if !is_placed && let Some(outcome) = tokens::outcome(&track.message, track.tone(), cx) {
            labeller.label_on_route(track, &outcome, WHOLE_ROUTE, CENTRED);
        }
    }
}

/// Divides the tracks with these indices into groups of tracks that are alike, keeping their order.
fn groups(tracks: &[Track], indices: &[usize], are_alike: fn(&Track, &Track) -> bool) -> Vec<Vec<usize>> {
    let mut groups: Vec<Vec<usize>> = Vec::new();
    for index in indices {
        match groups.iter_mut().find(|group| are_alike(&tracks[group[0]], &tracks[*index])) {
            Some(group) => group.push(*index),
            None => groups.push(vec![*index]),
        }
    }
    groups
}
