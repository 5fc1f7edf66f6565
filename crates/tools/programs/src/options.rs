//! [`Options`]: the cluster, the load, the faults and the goals of a test.

use crate::challenge::Challenge;
use crate::contract::{Topology, Workload};
use crate::testing::Schedule;
use consistory_checks::Isolation;
use consistory_kernel::{Latency, MS, PPM, Time};
use consistory_protocol_api::blocks::labels::shortened;
use consistory_protocol_api::notation::parse_duration;
use consistory_scene::{Text, text};
use consistory_session::SessionError;
use consistory_session::words::args::plain;
use std::collections::BTreeMap;
use std::fmt::Display;
use std::ops::RangeInclusive;
use std::str::FromStr;

pub(crate) const SECOND: Time = 1_000 * MS;
pub(crate) const NODES_MAX: u16 = 49;
/// It allows ten clients for each node, the most that Maelstrom's tutorial uses.
const CLIENTS_MAX: u16 = 500;
/// The maximum number of requests in a run.
const REQUESTS_MAX: u64 = 100_000;

/// The options of a test. They have the same names on the command line, in addresses and in recordings.
#[derive(Clone, Debug, PartialEq)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent switches")]
pub struct Options {
    /// The names and values as they were written.
    given: BTreeMap<String, String>,
    pub(crate) version: Version,
    pub(crate) workload: Workload,
    pub(crate) nodes: u16,
    /// Whether the first node is `n0` rather than `n1`.
    pub(crate) is_zero_based: bool,
    pub(crate) clients: u16,
    pub(crate) seed: u32,
    pub(crate) test_count: u32,
    pub(crate) time_limit: Time,
    /// The mean time between requests, if there are any.
    pub(crate) gap: Option<Time>,
    pub(crate) mean_latency: Time,
    pub(crate) latency: Latency,
    pub(crate) topology: Topology,
    pub(crate) nemeses: Vec<Nemesis>,
    pub(crate) nemesis_interval: Time,
    pub(crate) recovery: Time,
    pub(crate) client_timeout: Time,
    pub(crate) allows_services: bool,
    /// The share of requests that must succeed, in parts per million.
    pub(crate) availability: Option<u64>,
    /// The most messages between nodes per operation.
    pub(crate) messages_max: Option<u32>,
    /// The longest time for which a read may lack an acknowledged broadcast, in milliseconds.
    pub(crate) spread_max: Option<u32>,
    /// The limit on the median of those times, in milliseconds.
    pub(crate) median_spread_max: Option<u32>,
    pub(crate) keys: KeyLimits,
    /// What transactions must satisfy.
    pub(crate) models: Vec<Isolation>,
    /// Whether transactions end with a read of all keys from each node.
    pub(crate) has_final_reads: bool,
    /// Whether a poll from 0 must begin with the first message.
    pub(crate) has_strict_offsets: bool,
    /// Whether `roaming` is on. See [`Self::has_roaming_clients`].
    allows_roaming: bool,
}

/// How transactions and logs use their keys.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct KeyLimits {
    /// The number of keys in use at a time.
    pub(crate) count: u32,
    /// The number of writes after which a key is replaced.
    pub(crate) writes: u32,
    pub(crate) transaction_length: u16,
}

/// The version of the rules that turn options into a run. Only a link or a recording can name an earlier version, so
/// that it still gives the run that it was made from.
#[derive(Clone, Copy, Debug, PartialEq, PartialOrd)]
pub(crate) enum Version {
    /// The values of requests increase from 1, and a script has 32 MB per node.
    First,
    /// The values of requests are in random order, and include 0. A script has 64 MB per node.
    Second,
    /// Envelopes have an `id`. The services read an absent field as null, have Maelstrom's error texts, and no default
    /// latency. A script's messages always take some time. A client ignores a message without `in_reply_to`, an error
    /// needs no code, and a `src` may be a service or `c0`.
    Third,
    /// A client stays with its node even if there are fewer clients than nodes. Final polls are repeated while they lack
    /// acknowledged messages.
    Fourth,
    /// Nodes must not stop serving requests while there is no fault. Listed offsets must have been committed. A printed
    /// Raft record must be valid.
    Fifth,
}

impl Version {
    const LATEST: Self = Self::Fifth;
}

/// A kind of fault.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Nemesis {
    Partition,
    /// One node after another is partitioned from the rest, without a pause.
    Isolate,
    Kill,
    /// One node stays down during the final reads.
    Failover,
    /// A fixed schedule makes all requests and faults.
    Scripted(Schedule),
}

/// Each fault with its name in the option `nemesis`, and the translation key of its title.
const NEMESES: [(&str, Nemesis, &str); 12] = [
    ("partition", Nemesis::Partition, "program.nemesis.partition"),
    ("kill", Nemesis::Kill, "program.nemesis.kill"),
    ("isolate", Nemesis::Isolate, "program.nemesis.isolate"),
    ("failover", Nemesis::Failover, "program.nemesis.failover"),
    ("two-candidates", Nemesis::Scripted(Schedule::TwoCandidates), "program.nemesis.two-candidates"),
    ("voter-restart", Nemesis::Scripted(Schedule::VoterRestart), "program.nemesis.voter-restart"),
    ("late-append", Nemesis::Scripted(Schedule::LateAppend), "program.nemesis.late-append"),
    ("figure-8", Nemesis::Scripted(Schedule::Figure8), "program.nemesis.figure-8"),
    ("shorter-log", Nemesis::Scripted(Schedule::ShorterLog), "program.nemesis.shorter-log"),
    ("split-vote", Nemesis::Scripted(Schedule::SplitVote), "program.nemesis.split-vote"),
    ("catch-up", Nemesis::Scripted(Schedule::CatchUp), "program.nemesis.catch-up"),
    ("second-term", Nemesis::Scripted(Schedule::SecondTerm), "program.nemesis.second-term"),
];

impl Nemesis {
    pub(crate) fn title(self) -> Text {
        let (.., key) = NEMESES.into_iter().find(|(_, nemesis, _)| *nemesis == self).expect("every fault is listed");
        Text::key(key)
    }
}

impl Options {
    /// Returns the defaults for a workload.
    pub fn new(workload: Workload) -> Self {
        Self::parse([("workload", workload.id())]).expect("the defaults are valid")
    }

    /// Reads options from their names and values. Of two with the same name, the later one counts.
    pub fn parse<'a>(pairs: impl IntoIterator<Item = (&'a str, &'a str)>) -> Result<Self, SessionError> {
        let given: BTreeMap<String, String> =
            pairs.into_iter().map(|(name, value)| (name.to_owned(), value.trim().to_owned())).collect();
        let mut reader = Reader(given.clone());
        let workloads: Vec<_> = Workload::ALL.iter().map(|workload| (workload.id(), *workload)).collect();
        let workload = reader.choice("workload", &workloads)?.unwrap_or(Workload::LinKv);
        let listed_nodes = reader.node_names()?;
        let (nodes, is_zero_based) = match reader.integer("node-count", 1..=NODES_MAX)? {
            Some(count) => (count, true),
            None => listed_nodes.unwrap_or((5, true)),
        };
        // With any latency, a few clients could not reach the usual rates of `kafka` and of transactions.
        let default_latency = if workload.has_key_pool() { 0 } else { 10 };
        let mean = Time::from(reader.integer("latency", 0..=10_000_u32)?.unwrap_or(default_latency)) * MS;
        let distributions = [
            ("constant", Latency::Constant(mean)),
            ("uniform", Latency::Uniform(0, 2 * mean)),
            ("exponential", Latency::Exponential(mean.max(1))),
        ];
        let default_timeout = if workload == Workload::LinKv { SECOND.max(10 * mean) } else { 5 * SECOND };
        let fraction =
            |text: &str| millionths(if text == "total" { "1" } else { text }).filter(|ppm| *ppm <= PPM.into());
        let options = Self {
            version: Version::LATEST,
            workload,
            nodes,
            is_zero_based,
            clients: reader.concurrency(nodes)?.unwrap_or(nodes),
            seed: reader.integer("seed", 0..=1_000_000_000)?.unwrap_or(1),
            test_count: reader.integer("test-count", 1..=10_000)?.unwrap_or(1),
            time_limit: reader.decimal("time-limit", "0.1", "600")?.unwrap_or(60 * SECOND),
            // `decimal` returns millionths, so the rate is in requests per million seconds. A rate of 0 gives no gap.
            gap: (SECOND * SECOND).checked_div(reader.decimal("rate", "0", "10000")?.unwrap_or(5 * SECOND)),
            mean_latency: mean,
            latency: reader.choice("latency-dist", &distributions)?.unwrap_or(Latency::Constant(mean)),
            topology: reader.choice("topology", &Topology::NAMED)?.unwrap_or(Topology::Grid),
            nemeses: reader.nemeses()?.unwrap_or_default(),
            nemesis_interval: reader.decimal("nemesis-interval", "0.1", "600")?.unwrap_or(10 * SECOND),
            recovery: reader.decimal("recovery-time", "0.1", "600")?.unwrap_or(10 * SECOND),
            client_timeout: reader.decimal("client-timeout", "0.1", "100")?.unwrap_or(default_timeout),
            allows_services: reader.switch("services")?.unwrap_or(true),
            availability: reader.take("availability", "0–1, total", fraction)?,
            messages_max: reader.integer("max-messages", 0..=1_000_000)?,
            spread_max: reader.integer("max-stable-latency", 0..=1_000_000)?,
            median_spread_max: reader.integer("max-median-stable-latency", 0..=1_000_000)?,
            keys: KeyLimits {
                count: reader.integer("key-count", 1..=10_000)?.unwrap_or(10),
                writes: reader.integer("max-writes-per-key", 1..=1_000_000_000)?.unwrap_or(16),
                transaction_length: reader.integer("max-txn-length", 1..=64)?.unwrap_or(4),
            },
            models: reader.models()?.unwrap_or_else(|| vec![Isolation::STRICT_SERIALIZABLE]),
            has_final_reads: reader.switch("final-reads")?.unwrap_or(false),
            has_strict_offsets: reader.switch("strict-offsets")?.unwrap_or(false),
            allows_roaming: reader.switch("roaming")?.unwrap_or(false),
            given,
        };
        if let Some(name) = reader.0.keys().next() {
            return Err(SessionError::new(text!("program.option.unknown", name = plain(shortened(name, 40)))));
        }
        if options.gap.is_some_and(|gap| options.time_limit / gap > REQUESTS_MAX) {
            return Err(SessionError::new(text!("program.option.requests", max = plain(REQUESTS_MAX))));
        }
        if options.nemeses.contains(&Nemesis::Failover) && !matches!(workload, Workload::LinKv | Workload::Kafka) {
            return Err(SessionError::new(Text::key("program.option.failover")));
        }
        if let Some(needed) = options.schedule().map(Schedule::nodes)
            && (workload != Workload::LinKv || nodes != needed || options.nemeses.len() > 1)
        {
            return Err(SessionError::new(text!("program.option.scripted", nodes = plain(needed))));
        }
        if options.nemeses.contains(&Nemesis::Kill) && options.availability == Some(PPM.into()) {
            return Err(SessionError::new(Text::key("program.option.total")));
        }
        Ok(options)
    }

    /// Returns these options with one option added or changed.
    pub fn with(&self, name: &str, value: &str) -> Result<Self, SessionError> {
        Ok(Self { version: self.version, ..Self::parse(self.pairs().chain([(name, value)]))? })
    }

    /// Returns the names and values that were given.
    pub fn pairs(&self) -> impl Iterator<Item = (&str, &str)> {
        self.given.iter().map(|(name, value)| (name.as_str(), value.as_str()))
    }

    pub(crate) fn schedule(&self) -> Option<Schedule> {
        let mut nemeses = self.nemeses.iter();
        nemeses.find_map(|nemesis| if let Nemesis::Scripted(schedule) = nemesis { Some(*schedule) } else { None })
    }

    /// Returns whether each request goes to a random node, so that few clients reach all nodes.
    pub(crate) fn has_roaming_clients(&self) -> bool {
        self.clients < self.nodes && (self.allows_roaming || self.version < Version::Fourth)
    }

    /// Returns whether listed offsets must have been committed. A challenge checks that in a stage of its own, so that the
    /// earlier stages keep their credit.
    pub(crate) fn checks_listed_offsets(&self) -> bool {
        self.has_strict_offsets || (self.version >= Version::Fifth && !Challenge::has_stage(self))
    }

    /// Returns whether the nodes must go on serving requests. An availability is the user's own rule for that, and
    /// scripted faults hold messages back.
    pub(crate) fn checks_progress(&self) -> bool {
        self.version >= Version::Fifth && self.availability.is_none() && self.schedule().is_none()
    }

    pub(crate) fn is_given(&self, name: &str) -> bool {
        self.given.contains_key(name)
    }

    /// Returns the options as arguments of `consistory test`. Whitespace is removed from the values, so that they need
    /// no quotes.
    pub fn arguments(&self) -> String {
        let argument = |(name, value): (&str, &str)| format!("--{name} {}", value.replace(char::is_whitespace, ""));
        self.pairs().map(argument).collect::<Vec<_>>().join(" ")
    }

    /// Returns the workload.
    pub fn workload(&self) -> Workload {
        self.workload
    }

    /// Returns the first seed.
    pub fn seed(&self) -> u32 {
        self.seed
    }

    /// Returns the options of each run of a test, which differ in their seeds. They follow the latest rules, even if
    /// these options come from an older link.
    pub fn runs(&self) -> impl Iterator<Item = Self> {
        (self.seed..self.seed + self.test_count).map(|seed| {
            let mut run = Self { version: Version::LATEST, seed, test_count: 1, ..self.clone() };
            run.given.remove("test-count");
            run.given.insert("seed".to_owned(), seed.to_string());
            run
        })
    }
}

/// The options that have not been read yet.
struct Reader(BTreeMap<String, String>);

type Read<T> = Result<Option<T>, SessionError>;

impl Reader {
    /// Removes and parses an option, if it is given. `allowed` describes its valid values for the error.
    fn take<T>(&mut self, name: &str, allowed: &str, parse: impl Fn(&str) -> Option<T>) -> Read<T> {
        let Some(value) = self.0.remove(name) else { return Ok(None) };
        let text = text!("program.option.value", name = plain(name), allowed = plain(allowed));
        parse(&value).map(Some).ok_or_else(|| SessionError::new(text.with("value", plain(shortened(&value, 40)))))
    }

    fn integer<T: FromStr + Display + Ord>(&mut self, name: &str, range: RangeInclusive<T>) -> Read<T> {
        let allowed = format!("{}–{}", range.start(), range.end());
        self.take(name, &allowed, |text| text.parse().ok().filter(|number| range.contains(number)))
    }

    /// Reads a decimal number in millionths. For seconds, that is a [`Time`].
    fn decimal(&mut self, name: &str, min: &str, max: &str) -> Read<u64> {
        let bound = |text| millionths(text).expect("the bounds are numbers");
        let is_allowed = |number: &u64| (bound(min)..=bound(max)).contains(number);
        self.take(name, &format!("{min}–{max}"), |text| millionths(text).filter(is_allowed))
    }

    fn choice<T: Clone>(&mut self, name: &str, choices: &[(&str, T)]) -> Read<T> {
        let names: Vec<&str> = choices.iter().map(|(name, _)| *name).collect();
        self.take(name, &names.join(", "), |text| Some(choices.iter().find(|(name, _)| *name == text)?.1.clone()))
    }

    fn switch(&mut self, name: &str) -> Read<bool> {
        self.choice(name, &[("on", true), ("off", false)])
    }

    /// Reads consecutive names. Returns their number, and whether they begin with `n0`.
    fn node_names(&mut self) -> Read<(u16, bool)> {
        self.take("nodes", &format!("n0,n1,…,n{}; n1,n2,…,n{NODES_MAX}", NODES_MAX - 1), |text| {
            let names = text.split(',').map(str::trim);
            let is_zero_based = text.starts_with("n0");
            let count = u16::try_from(names.clone().count()).ok().filter(|count| *count <= NODES_MAX)?;
            let expected = (0..count).map(|index| format!("n{}", index + u16::from(!is_zero_based)));
            expected.eq(names).then_some((count, is_zero_based))
        })
    }

    fn concurrency(&mut self, nodes: u16) -> Read<u16> {
        self.take("concurrency", &format!("1–{CLIENTS_MAX}, 1n–{}n", CLIENTS_MAX / nodes), |text| {
            let (count, factor) = text.strip_suffix('n').map_or((text, 1), |count| (count, nodes));
            factor.checked_mul(count.parse().ok()?).filter(|clients| (1..=CLIENTS_MAX).contains(clients))
        })
    }

    fn models(&mut self) -> Read<Vec<Isolation>> {
        let Some(names) = self.0.remove("consistency-models") else { return Ok(None) };
        let unknown = |name: &str| {
            let known: Vec<&str> = Isolation::ALL.iter().map(|model| model.id()).collect();
            let text = text!("program.txn.model", name = plain(shortened(name, 40)));
            SessionError::new(text.with("allowed", plain(known.join(", "))))
        };
        let mut models = Vec::new();
        for name in names.split([',', '，']).map(str::trim) {
            let model = Isolation::from_name(name).ok_or_else(|| unknown(name))?;
            if !models.contains(&model) {
                models.push(model);
            }
        }
        Ok(Some(models))
    }

    fn nemeses(&mut self) -> Read<Vec<Nemesis>> {
        let nemesis =
            |name: &str| NEMESES.into_iter().find_map(|(known, found, _)| (known == name.trim()).then_some(found));
        let list = |text: &str| text.split(',').filter(|name| *name != "none").map(nemesis).collect();
        self.take("nemesis", &(NEMESES.map(|(name, ..)| name).join(", ") + ", none"), list)
    }
}

/// Parses a decimal number exactly, as millionths. It is read as seconds, which the parser returns in microseconds.
fn millionths(text: &str) -> Option<u64> {
    // Otherwise `200m` would be read as `200ms`.
    if !text.ends_with(|last: char| last.is_ascii_digit()) {
        return None;
    }
    parse_duration(&format!("{text}s"))
}
