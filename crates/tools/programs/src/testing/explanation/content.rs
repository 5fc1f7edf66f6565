//! Finds the messages that contain one element of a replicated set (the traced element), without knowing the program's
//! message format.
//!
//! A sequence number or a count may happen to equal the element. To rule those out, numbers are grouped by their place:
//! the message's type and the path into its body. A place is refuted if it turns out not to hold elements, and is
//! then ignored. That happens if any message of the run has one of the following at that place:
//!
//! - a number that no client has added to the set yet;
//! - the traced element, although the sender cannot have heard of it.

use super::traffic::{Hop, Point, Traffic};
use crate::contract::{HEADER, Message, Op};
use consistory_kernel::Time;
use consistory_protocol_api::blocks::applied_log::digest_of;
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};

/// The greatest length of a nested array that is treated as a tuple. Each position in a tuple is a place of its own.
const TUPLE_MAX: usize = 4;

/// The digest of a message's type and of a path into its body.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Place(u64);

/// One step of a path into a message.
#[derive(Hash)]
enum Part<'a> {
    Name(&'a str),
    /// The keys of a JSON object that is used as a map, such as `{ "17": true }`.
    Keys,
    /// The values of such a map, or the items of an array.
    Items,
    /// A position in a tuple.
    Position(u8),
}

impl Place {
    fn join(self, part: &Part<'_>) -> Self {
        Self(digest_of(&(self.0, part)))
    }
}

/// A message that may contain the traced element.
struct Candidate<'a> {
    hop: &'a Hop,
    /// The places in it that hold the traced element.
    traced_places: BTreeSet<Place>,
    /// The places in it that hold other elements.
    other_places: BTreeSet<Place>,
}

/// Returns the element that an operation adds.
pub(super) fn element(op: &Op) -> Option<i64> {
    if let Op::Broadcast(element) | Op::AddElement(element) = op { Some((*element).into()) } else { None }
}

/// Returns the messages that contain the element `traced`, which has entered the cluster at `origin`.
pub(super) fn carriers(traffic: &Traffic, traced: i64, origin: Point) -> Vec<&Hop> {
    let added_at: BTreeMap<i64, Time> =
        traffic.calls.iter().filter_map(|call| Some((element(&call.op)?, call.invoked_at))).collect();
    let may_know_element = traffic.happens_after(origin);
    let mut refuted = BTreeSet::new();
    let mut places_of_other_elements: BTreeSet<Place> = BTreeSet::new();
    let mut candidates = Vec::new();
    for hop in &traffic.hops {
        let mut candidate = Candidate { hop, traced_places: BTreeSet::new(), other_places: BTreeSet::new() };
        visit_message(&hop.message, &mut |place, number| {
            let is_plausible = if number == traced {
                may_know_element(hop.from)
            } else {
                added_at.get(&number).is_some_and(|time| *time <= hop.from.time)
            };
            if !is_plausible {
                refuted.insert(place);
            } else if number == traced {
                candidate.traced_places.insert(place);
            } else {
                candidate.other_places.insert(place);
            }
        });
        places_of_other_elements.extend(&candidate.other_places);
        if !candidate.traced_places.is_empty() {
            candidates.push(candidate);
        }
    }
    candidates.retain(|Candidate { traced_places, other_places, .. }| {
        let has_other_elements = other_places.iter().any(|place| !refuted.contains(place));
        let mut unrefuted_places = traced_places.difference(&refuted);
        if has_other_elements {
            // Suppose that the traced element is 0, and the message is `{ "values": [4, 7], "hops": 0 }`. The 0 is only
            // a constant here. To exclude such constants, accept a place only if some message has other elements there.
            unrefuted_places.any(|place| places_of_other_elements.contains(place))
        } else {
            unrefuted_places.next().is_some()
        }
    });
    candidates.into_iter().map(|candidate| candidate.hop).collect()
}

/// Calls `on_number` with each integer in the payload of a message, and its place.
fn visit_message(message: &Message, on_number: &mut dyn FnMut(Place, i64)) {
    // Skip error messages, so that an error code is not mistaken for an element.
    if &*message.name == "error" {
        return;
    }
    let root = Place::default().join(&Part::Name(&message.name));
    for (name, json) in message.fields() {
        // The parser limits the depth of nesting, so the recursion in `visit` cannot overflow the stack.
        if let Ok(json) = serde_json::from_str(json.get()) {
            visit_field(root, &name, &json, on_number);
        }
    }
}

fn visit_field(parent: Place, name: &str, json: &Json, on_number: &mut dyn FnMut(Place, i64)) {
    // The field's name may itself be an element, as in `{ "17": true }`.
    if let Ok(number) = name.parse() {
        on_number(parent.join(&Part::Keys), number);
    }
    // A name with a digit, such as `17` or `n2`, is treated as a key of a map rather than the name of a field.
    if name.contains(|character: char| character.is_ascii_digit()) {
        visit(parent.join(&Part::Items), json, on_number);
    } else if !HEADER.contains(&name) {
        visit(parent.join(&Part::Name(name)), json, on_number);
    }
}

fn visit(place: Place, json: &Json, on_number: &mut dyn FnMut(Place, i64)) {
    match json {
        Json::Null | Json::Bool(_) => {}
        Json::Number(number) => number.as_i64().into_iter().for_each(|number| on_number(place, number)),
        Json::String(text) => text.parse().into_iter().for_each(|number| on_number(place, number)),
        Json::Object(fields) => fields.iter().for_each(|(name, json)| visit_field(place, name, json, on_number)),
        Json::Array(items) => {
            let place = place.join(&Part::Items);
            for item in items {
                match item.as_array().filter(|tuple| tuple.len() <= TUPLE_MAX) {
                    Some(tuple) => {
                        for (index, json) in (0..).zip(tuple) {
                            visit(place.join(&Part::Position(index)), json, on_number);
                        }
                    }
                    None => visit(place, item, on_number),
                }
            }
        }
    }
}
