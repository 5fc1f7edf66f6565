//! Opens a run from a URL fragment, a saved run or a text in the scenario language.

use crate::api::{Command, Opened, Session};
use crate::error::Problem;
use crate::gallery::GalleryItem;
use crate::link::address::path_of;
use crate::link::codec::{codec, decode_whole};
use crate::link::payload::{RunV2, ViewState};
use crate::live::LiveRun;
use crate::registry::no_protocol;
use crate::scenario::Script;
use crate::scenario::parameters::Overrides;
use crate::scenario::parse::parse;
use crate::{comparison, gallery, registry};
use consistory_kernel::Time;
use consistory_protocols::script::parse_duration;
use consistory_protocols::{AnySpec, IDS};
use consistory_scene::{Arg, Text};

/// The source of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Source<'a> {
    /// A URL fragment, as [`open()`] takes it.
    Address(&'a str),
    /// A text in the scenario language.
    Text(&'a str),
}

/// Opens a URL fragment: `#/s/…`, `#/p/raft/split-vote?seed=7&t=300ms` or a comparison. An empty fragment opens the
/// default scenario. The value of the query parameter `s` is accepted as well.
pub fn open(fragment: &str) -> Result<Opened, Problem> {
    if comparison::is_address(fragment) {
        return comparison::open(fragment).map(of_contest);
    }
    open_with(Source::Address(fragment), &Overrides::default())
}

fn of_contest(run: comparison::ContestRun) -> Opened {
    Opened { session: Box::new(run), view: ViewState::default(), notice: None, unmet: Vec::new() }
}

/// Returns whether a URL fragment needs [`open()`] rather than [`open_listed`]: it has a payload or names a comparison.
pub fn needs_more(fragment: &str) -> bool {
    matches!(Address::read(&path_of(fragment)), Address::Payload(_) | Address::Contest)
}

/// Opens a URL fragment that names a gallery scenario. Unlike [`open()`], this does not link the code for payloads and
/// comparisons, so the page can call it before loading them.
pub fn open_listed(fragment: &str) -> Result<Opened, Problem> {
    let address = path_of(fragment);
    let (id, query) = match Address::read(&address) {
        Address::Gallery(id, query) => (id, query),
        Address::Payload(_) | Address::Contest => return Err(Problem::new(Text::key("problem.link.unread"))),
        Address::Unknown => return Err(Problem::new(Text::key("problem.address"))),
    };
    let listed = Listed::read(id, query, &Overrides::default())?;
    let spec = registry::shown(listed.item.protocol)?;
    listed.scripted(spec)?.start(spec).map(Opened::boxed)
}

/// Opens a comparison or a scenario from its text.
pub fn open_text(text: &str) -> Result<Opened, Problem> {
    match comparison::open_text(text) {
        Some(run) => run.map(of_contest),
        None => open_scenario(text),
    }
}

/// Opens a run from a text in the scenario language.
pub fn open_scenario(text: &str) -> Result<Opened, Problem> {
    open_with(Source::Text(text), &Overrides::default())
}

/// Opens a run with overrides.
pub fn open_with(source: Source<'_>, overrides: &Overrides) -> Result<Opened, Problem> {
    open_run(source, overrides).map(Opened::boxed)
}

/// Opens a run saved by [`Session::whole`](crate::api::Session::whole).
pub fn open_whole(text: &str) -> Result<Opened, Problem> {
    let run = decode_whole(text)?;
    LiveRun::of_whole(registry::learned(&run.run.protocol)?, &run).map(Opened::boxed)
}

impl Opened<LiveRun> {
    /// Erases the session's concrete type.
    pub(crate) fn boxed(self) -> Opened {
        let Self { session, view, notice, unmet } = self;
        Opened { session: Box::new(session), view, notice, unmet }
    }
}

/// Opens a run as a [`LiveRun`], for callers that need its timeline.
pub fn open_run(source: Source<'_>, overrides: &Overrides) -> Result<Opened<LiveRun>, Problem> {
    match Order::read(source, overrides)? {
        Order::Script(scripted) => scripted.start(scripted.spec()?),
        Order::Link(link) => LiveRun::replayed(registry::learned(&link.run.protocol)?, &link, overrides),
    }
}

/// A source, parsed as far as possible without its protocol.
enum Order<'a> {
    /// A text in the scenario language.
    Script(Scripted<'a>),
    /// A decoded link payload.
    Link(RunV2),
}

impl<'a> Order<'a> {
    fn read(source: Source<'a>, overrides: &Overrides) -> Result<Self, Problem> {
        let elsewhere = || Err(Problem::new(Text::key("problem.contest.elsewhere")));
        let fragment = match source {
            Source::Text(text) if comparison::is_text(text) => return elsewhere(),
            Source::Text(text) => {
                let script = parse(text)?;
                return Ok(Self::Script(Scripted { script, item: None, cursor: None, overrides: overrides.clone() }));
            }
            Source::Address(fragment) => path_of(fragment),
        };
        match Address::read(&fragment) {
            Address::Payload(payload) => Ok(Self::Link(codec().decode(payload)?)),
            Address::Contest => elsewhere(),
            Address::Gallery(id, query) => {
                let listed = Listed::read(id, query, overrides)?;
                let spec = registry::shown(listed.item.protocol)?;
                Ok(Self::Script(listed.scripted(spec)?))
            }
            Address::Unknown => Err(Problem::new(Text::key("problem.address"))),
        }
    }
}

/// A parsed script, and the options to start it with.
struct Scripted<'a> {
    script: Script<'a>,
    item: Option<&'static GalleryItem>,
    /// The initial cursor time, if it overrides the script's.
    cursor: Option<Time>,
    overrides: Overrides,
}

impl Scripted<'_> {
    fn no_protocol(&self) -> Problem {
        self.script.protocol.problem(no_protocol(self.script.protocol.text).text)
    }

    /// Returns the script's protocol. Requires its query functions too, because callers on this path go on to use them.
    fn spec(&self) -> Result<&'static AnySpec, Problem> {
        let found = registry::learned(self.script.protocol.text);
        found.map_err(|problem| if problem.lacks.is_empty() { self.no_protocol() } else { problem })
    }

    fn start(&self, spec: &'static AnySpec) -> Result<Opened<LiveRun>, Problem> {
        let (mut session, mut unmet) = LiveRun::of_script(spec, &self.script, self.item, &self.overrides)?;
        if !self.overrides.is_empty() {
            // The scenario's expectations need not hold with another seed or other parameters.
            unmet.clear();
        }
        if let Some(to) = self.cursor {
            session.apply(Command::Seek { to })?;
        }
        Ok(Opened { session, view: ViewState::default(), notice: None, unmet })
    }
}

/// The target of a URL fragment.
enum Address<'a> {
    /// An encoded run.
    Payload(&'a str),
    /// The id of a gallery scenario or protocol, and the query string.
    Gallery(&'a str, &'a str),
    /// A comparison of several runs.
    Contest,
    /// An unrecognised path.
    Unknown,
}

impl<'a> Address<'a> {
    fn read(address: &'a str) -> Self {
        if comparison::is_address(address) {
            return Self::Contest;
        }
        // `path_of` strips the trailing slash of a link truncated right after its prefix.
        let payload = if address == "s" { Some("") } else { address.strip_prefix("s/") };
        if let Some(payload) = payload {
            return Self::Payload(payload);
        }
        if let Some(rest) = address.strip_prefix("p/") {
            let (id, query) = rest.split_once('?').unwrap_or((rest, ""));
            return Self::Gallery(id, query);
        }
        match address.split_once('?').unwrap_or((address, "")) {
            ("", query) => Self::Gallery(IDS.first().copied().unwrap_or_default(), query),
            _ if address.len() > 20 => Self::Payload(address),
            _ => Self::Unknown,
        }
    }
}

/// Checks that a client operation in the scenario language is valid for a protocol.
pub fn check_operation(protocol: &str, operation: &str) -> Result<(), Problem> {
    crate::scenario::edits::operation_of(registry::learned(protocol)?, operation).map(|_| ())
}

/// A gallery scenario named by a URL, with the overrides from its query string.
struct Listed {
    item: &'static GalleryItem,
    cursor: Option<Time>,
    overrides: Overrides,
}

impl Listed {
    fn read(id: &str, query: &str, overrides: &Overrides) -> Result<Self, Problem> {
        let item = gallery::find(id).ok_or_else(|| {
            let known = IDS.iter().any(|protocol| id.split('/').next() == Some(protocol));
            if known {
                Problem::new(Text::key("problem.scenario").with("name", Arg::Plain(id.to_owned())))
            } else {
                no_protocol(id)
            }
        })?;
        let mut cursor = None;
        let mut settings = Vec::new();
        for pair in query.split('&').filter(|pair| !pair.is_empty()) {
            let (name, value) = pair.split_once('=').unwrap_or((pair, ""));
            if name == "t" {
                cursor = parse_duration(value);
            } else {
                settings.push((name.to_owned(), value.to_owned()));
            }
        }
        settings.extend(overrides.settings.iter().cloned());
        Ok(Self { item, cursor, overrides: Overrides { settings, ..overrides.clone() } })
    }

    fn scripted(self, spec: &AnySpec) -> Result<Scripted<'static>, Problem> {
        let Self { item, cursor, overrides } = self;
        Ok(Scripted {
            script: parse(spec.scenario(item.name).unwrap_or_default())?,
            item: Some(item),
            cursor,
            overrides,
        })
    }
}
