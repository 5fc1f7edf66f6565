//! Finds the messages that contain an element of a set, without knowing the program's format.
//!
//! A sequence number or a count may equal the element. So a place in a type of message counts only if, in the whole run,
//! it holds no number but elements that clients have already sent, and this one only if its sender can have heard of it.

use super::traffic::{Hop, Point, Traffic};
use crate::contract::{HEADER, Message, Op};
use consistory_kernel::{Digest, Time};
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};
use std::hash::Hash;

/// An array within an array is taken for a tuple, whose positions have different meanings, up to this length.
const TUPLE_MAX: usize = 4;

/// The digest of a message's type and of a path into its body.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Place(u64);

#[derive(Hash)]
enum Part<'a> {
    Name(&'a str),
    /// The keys of a map from elements, ids or nodes.
    Keys,
    /// The values of such a map, or the items of an array.
    Items,
    Position(u8),
}

impl Place {
    fn join(self, part: &Part<'_>) -> Self {
        let mut digest = Digest::default();
        (self.0, part).hash(&mut digest);
        Self(digest.value())
    }
}

/// A message, and its places that have the wanted number and other elements.
struct Candidate<'a> {
    hop: &'a Hop,
    wanted: BTreeSet<Place>,
    others: BTreeSet<Place>,
}

/// Returns the element that an operation adds.
pub(super) fn element(op: &Op) -> Option<i64> {
    if let Op::Broadcast(element) | Op::AddElement(element) = op { Some((*element).into()) } else { None }
}

/// Returns the messages that contain an element, which has entered the cluster at `origin`.
pub(super) fn carriers(traffic: &Traffic, wanted: i64, origin: Point) -> Vec<&Hop> {
    let added: BTreeMap<i64, Time> =
        traffic.calls.iter().filter_map(|call| Some((element(&call.op)?, call.invoked_at))).collect();
    let can_know = traffic.happens_after(origin);
    let mut refuted = BTreeSet::new();
    let mut varying: BTreeSet<Place> = BTreeSet::new();
    let mut candidates = Vec::new();
    for hop in &traffic.hops {
        let mut candidate = Candidate { hop, wanted: BTreeSet::new(), others: BTreeSet::new() };
        visit_message(&hop.message, &mut |place, number| {
            if number == wanted && can_know(hop.from) {
                candidate.wanted.insert(place);
            } else if number != wanted && added.get(&number).is_some_and(|time| *time <= hop.from.time) {
                candidate.others.insert(place);
            } else {
                refuted.insert(place);
            }
        });
        varying.extend(&candidate.others);
        if !candidate.wanted.is_empty() {
            candidates.push(candidate);
        }
    }
    candidates.retain(|Candidate { wanted, others, .. }| {
        // Beside other elements, a place that only ever has this number is a constant, such as `"hops": 0`.
        let has_others = !others.is_subset(&refuted);
        wanted.difference(&refuted).any(|place| !has_others || varying.contains(place))
    });
    candidates.into_iter().map(|candidate| candidate.hop).collect()
}

/// Calls `found` with each integer in the payload of a message.
fn visit_message(message: &Message, found: &mut dyn FnMut(Place, i64)) {
    // An error's code is no element.
    if &*message.name == "error" {
        return;
    }
    let root = Place::default().join(&Part::Name(&message.name));
    for (name, json) in message.fields() {
        // The parser limits the depth.
        if let Ok(json) = serde_json::from_str(json.get()) {
            visit_field(root, &name, &json, found);
        }
    }
}

fn visit_field(parent: Place, name: &str, json: &Json, found: &mut dyn FnMut(Place, i64)) {
    if let Ok(number) = name.parse() {
        found(parent.join(&Part::Keys), number);
    }
    if name.contains(|character: char| character.is_ascii_digit()) {
        visit(parent.join(&Part::Items), json, found);
    } else if !HEADER.contains(&name) {
        visit(parent.join(&Part::Name(name)), json, found);
    }
}

fn visit(place: Place, json: &Json, found: &mut dyn FnMut(Place, i64)) {
    match json {
        Json::Null | Json::Bool(_) => {}
        Json::Number(number) => number.as_i64().into_iter().for_each(|number| found(place, number)),
        Json::String(text) => text.parse().into_iter().for_each(|number| found(place, number)),
        Json::Object(fields) => fields.iter().for_each(|(name, json)| visit_field(place, name, json, found)),
        Json::Array(items) => {
            let place = place.join(&Part::Items);
            for item in items {
                match item.as_array().filter(|tuple| tuple.len() <= TUPLE_MAX) {
                    Some(tuple) => (0..)
                        .zip(tuple)
                        .for_each(|(index, json)| visit(place.join(&Part::Position(index)), json, found)),
                    None => visit(place, item, found),
                }
            }
        }
    }
}
