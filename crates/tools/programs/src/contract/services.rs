//! The services that nodes may call: three key-value stores and a timestamp oracle.

use super::message::{Fields, Message, envelope, field, value};
use super::operation::{KEY_DOES_NOT_EXIST, PRECONDITION_FAILED};
use crate::options::Version;
use consistory_checks::Value;
use serde_json::value::RawValue;
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

/// The names of the services.
pub(crate) const SERVICES: [&str; 4] = ["lin-kv", "seq-kv", "lww-kv", "lin-tso"];
/// How many updates a client of `seq-kv` can be behind.
const STALENESS_MAX: u32 = 31;
/// The number of replicas of `lww-kv`.
const REPLICAS: usize = 5;
/// Maelstrom's error codes.
const NOT_SUPPORTED: i64 = 10;
const MALFORMED_REQUEST: i64 = 12;

/// A value in comparable form, and its JSON as it was written.
type Stored = (Value, Rc<str>);
/// Returns a random index below its argument.
type Random<'a> = &'a mut dyn FnMut(usize) -> usize;

/// The state of all services.
#[derive(Clone, Default, Hash)]
pub(crate) struct Services {
    /// The contents of `lin-kv`.
    linearizable: BTreeMap<Value, Stored>,
    /// The recent versions of each key of `seq-kv`, newest first, each with the number of its update.
    sequential: BTreeMap<Value, VecDeque<(u32, Stored)>>,
    /// The number of updates of `seq-kv` so far.
    updates: u32,
    /// The number of updates that each client of `seq-kv` has observed.
    observed: BTreeMap<Rc<str>, u32>,
    /// For each key of `lww-kv`, each replica's Lamport timestamp and value.
    eventual: BTreeMap<Value, [(u32, Option<Stored>); REPLICAS]>,
    /// The next timestamp of `lin-tso`.
    timestamp: u32,
}

impl Services {
    /// Returns the response to a request.
    pub(crate) fn handle(&mut self, request: &Message, version: Version, random: Random<'_>) -> String {
        let fields = request.fields();
        let response = match (&*request.dest, &*request.name) {
            ("lin-tso", "ts") => {
                self.timestamp += 1;
                format!(r#""type":"ts_ok","ts":{}"#, self.timestamp - 1)
            }
            (service, name @ ("read" | "write" | "cas")) if service != "lin-tso" => {
                match Access::parse(name, &fields, version) {
                    None => error(MALFORMED_REQUEST, "a field is missing"),
                    Some((key, access)) => self.access(request, key, &access, random).fields(version),
                }
            }
            _ => error(NOT_SUPPORTED, "unsupported request type"),
        };
        let id = fields.get("msg_id").map_or("null", |id| id.get());
        envelope(&request.dest, &request.src, &format!(r#"{response},"in_reply_to":{id}"#))
    }

    fn access(&mut self, request: &Message, key: Value, access: &Access, random: Random<'_>) -> Response {
        match &*request.dest {
            "seq-kv" => self.access_sequential(&request.src, key, access, random),
            "lww-kv" => self.access_eventual(key, access, random),
            _ => {
                let (response, update) = access.apply(self.linearizable.get(&key));
                self.linearizable.extend(update.map(|stored| (key, stored)));
                response
            }
        }
    }

    /// An access that changes nothing may happen in any state since the last one that its client has observed.
    fn access_sequential(&mut self, client: &Rc<str>, key: Value, access: &Access, random: Random<'_>) -> Response {
        let observed = self.observed.entry(client.clone()).or_default();
        let lag = random((self.updates - *observed).min(STALENESS_MAX) as usize + 1);
        *observed = self.updates - u32::try_from(lag).unwrap_or(0);
        let versions = self.sequential.entry(key).or_default();
        let past = versions.iter().find(|(number, _)| number <= observed).map(|(_, stored)| stored);
        let (response, update) = access.apply(past);
        if update.is_none() || update.as_ref() == past {
            return response;
        }
        // The access would change the stale state, so it must happen in the latest state instead.
        let (response, update) = access.apply(versions.front().map(|(_, stored)| stored));
        if let Some(stored) = update {
            self.updates += 1;
            versions.truncate(STALENESS_MAX as usize);
            versions.push_front((self.updates, stored));
        }
        *observed = self.updates;
        response
    }

    /// One replica learns the key from another, and then any replica serves the access.
    fn access_eventual(&mut self, key: Value, access: &Access, random: Random<'_>) -> Response {
        let replicas = self.eventual.entry(key).or_default();
        let [from, to, serving] = [REPLICAS; 3].map(random);
        replicas[to] = replicas[to].clone().max(replicas[from].clone());
        let (timestamp, stored) = &mut replicas[serving];
        let (response, update) = access.apply(stored.as_ref());
        if update.is_some() {
            *timestamp += 1;
            *stored = update;
        }
        response
    }
}

enum Access {
    Read,
    Write(Stored),
    Cas { from: Stored, to: Stored, creates: bool },
}

impl Access {
    fn parse(name: &str, fields: &Fields<'_>, version: Version) -> Option<(Value, Self)> {
        // Many libraries omit a field that is null.
        let absent = (version >= Version::Third).then_some(RawValue::NULL);
        let get = |name: &str| -> Option<Stored> {
            let json = fields.get(name).copied().or(absent)?;
            Some((value(json)?, json.get().into()))
        };
        let creates = field(fields, "create_if_not_exists") == Some(true);
        let access = match name {
            "read" => Self::Read,
            "write" => Self::Write(get("value")?),
            _ => Self::Cas { from: get("from")?, to: get("to")?, creates },
        };
        let (key, _) = get("key")?;
        Some((key, access))
    }

    /// Returns the response, and the value to store.
    fn apply(&self, current: Option<&Stored>) -> (Response, Option<Stored>) {
        match (self, current) {
            (Self::Read | Self::Cas { creates: false, .. }, None) => (Response::Missing, None),
            (Self::Read, Some((_, json))) => (Response::Read(json.clone()), None),
            (Self::Write(stored), _) => (Response::Written, Some(stored.clone())),
            (Self::Cas { from: (from, expected), .. }, Some((value, json))) if from != value => {
                (Response::Differs { current: json.clone(), expected: expected.clone() }, None)
            }
            (Self::Cas { to, .. }, _) => (Response::Swapped, Some(to.clone())),
        }
    }
}

/// The response of a store. Its values are JSON.
enum Response {
    Read(Rc<str>),
    Written,
    Swapped,
    Missing,
    Differs { current: Rc<str>, expected: Rc<str> },
}

impl Response {
    /// Formats the fields of the response's body. From the third version on, errors have Maelstrom's exact texts,
    /// because some programs compare or parse them.
    fn fields(self, version: Version) -> String {
        match self {
            Self::Read(json) => format!(r#""type":"read_ok","value":{json}"#),
            Self::Written => r#""type":"write_ok""#.to_owned(),
            Self::Swapped => r#""type":"cas_ok""#.to_owned(),
            Self::Missing if version < Version::Third => error(KEY_DOES_NOT_EXIST, "the key does not exist"),
            Self::Missing => error(KEY_DOES_NOT_EXIST, "key does not exist"),
            Self::Differs { .. } if version < Version::Third => error(PRECONDITION_FAILED, "the value differs"),
            Self::Differs { current, expected } => {
                error(PRECONDITION_FAILED, &format!("current value {current} is not {expected}"))
            }
        }
    }
}

fn error(code: i64, text: &str) -> String {
    format!(r#""type":"error","code":{code},"text":{}"#, serde_json::json!(text))
}
