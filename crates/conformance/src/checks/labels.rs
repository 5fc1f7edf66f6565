//! A message's label shows its content, and is short. `LABELS=1` prints all labels.

use crate::figures::{LANGUAGES, translate};
use consistory_kernel::{Body, MessageId};
use consistory_sampling as sampling;
use consistory_scene::{Field, Sign, Text};
use consistory_session::{LiveRun, Session};
use std::collections::{BTreeMap, BTreeSet};

/// The most characters in a label. The name of one of Kafka's errors has this many.
const LENGTH_MAX: usize = 28;

/// The messages seen in the runs of a protocol, by the English name of their kind.
#[derive(Default)]
pub(super) struct Labels(BTreeMap<String, Kind>);

#[derive(Default)]
struct Kind {
    /// The labels with their sign, in each of [`LANGUAGES`].
    labels: BTreeSet<([String; 2], &'static str)>,
    /// The fields of the first message.
    fields: Option<Vec<Field>>,
    has_different_fields: bool,
}

impl Labels {
    /// Records the messages in flight.
    pub(super) fn record(&mut self, session: &LiveRun) {
        let names = session.names();
        let translate = |language, text: &Text| translate(language, text, &|id| names.name(id));
        for message in &session.messages(false) {
            let kind = self.0.entry(translate(LANGUAGES[0], &message.flight.name)).or_default();
            let sign = match message.flight.sign {
                Sign::None => "",
                Sign::Plus => "✓ ",
                Sign::Minus => "✗ ",
            };
            kind.labels.insert((LANGUAGES.map(|language| translate(language, &message.label)), sign));
            if !kind.has_different_fields {
                let fields = own_fields(session, message.flight.id);
                kind.has_different_fields = *kind.fields.get_or_insert_with(|| fields.clone()) != fields;
            }
        }
    }

    /// Returns what is wrong with the recorded labels.
    pub(super) fn defects(&self, protocol: &str) -> Vec<String> {
        let mut found = Vec::new();
        for (name, kind) in &self.0 {
            let is_bare = |([english, _], _): &([String; 2], &str)| english == name;
            // The label with the content may be in a scenario that a sample omits.
            if sampling::is_complete() && kind.has_different_fields && kind.labels.iter().all(is_bare) {
                found.push(format!("no label of {name} shows its content; add it in `Render::message_label`"));
            }
            for ([english, chinese], sign) in &kind.labels {
                if std::env::var_os("LABELS").is_some() {
                    println!("{protocol}\t{name}\t{sign}{english}\t{sign}{chinese}");
                }
                if english.eq_ignore_ascii_case("response") {
                    found.push("a response does not show its result; add it in `ClientOp::response_label`".to_owned());
                }
                for label in [english, chinese] {
                    if label.chars().count() > LENGTH_MAX {
                        found.push(format!("shorten the label “{label}” to {LENGTH_MAX} characters"));
                    }
                }
            }
        }
        found.dedup();
        found
    }
}

/// Returns the fields that the protocol lists for a message in flight.
fn own_fields(run: &LiveRun, id: MessageId) -> Vec<Field> {
    let flight = run.timeline().world().flights().find(|flight| flight.id == id).expect("it is in flight");
    match &flight.body {
        Body::Peer { message, .. } => run.setup().spec.inspector().message_fields(message),
        Body::Request { .. } | Body::Response { .. } => Vec::new(),
    }
}
