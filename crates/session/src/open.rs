//! Opens a run: from an address, a link's payload, or a text in the scenario language.

use crate::address::path_of;
use crate::api::{Command, Session, ViewState};
use crate::contest;
use crate::error::Problem;
use crate::gallery::{self, GalleryItem};
use crate::known::{self, no_protocol};
use crate::link::codec;
use crate::live::LiveRun;
use crate::payload::RunV2;
use crate::scenario::Script;
use crate::scenario::parse::parse;
use consistory_kernel::Time;
use consistory_protocols::script::parse_duration;
use consistory_protocols::{AnySpec, IDS};
use consistory_scene::{Arg, Text};

/// What an address asked for, opened.
pub struct Opened<R = Box<dyn Session>> {
    /// The run, with its cursor where the link says.
    pub session: R,
    /// The viewer's settings of the link.
    pub view: ViewState,
    /// What the reader should know, for example that this core replays the link differently.
    pub notice: Option<Problem>,
    /// Expectations of a scenario text that were not met.
    pub unmet: Vec<Problem>,
}

/// Where a run comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Source<'a> {
    /// What a URL fragment names, as [`open()`] reads it.
    Address(&'a str),
    /// A text in the scenario language.
    Text(&'a str),
}

/// What takes the place of parts of a run, before it starts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Overrides {
    /// Parameters by name, in the scenario language; the last of a name counts.
    pub settings: Vec<(String, String)>,
    /// The ids of rules to switch off, besides those that the run switches off itself.
    pub mutants: Vec<String>,
    /// When the run ends, in microseconds: what it does later is left out, and a shorter run goes on.
    pub until: Option<Time>,
}

impl Overrides {
    /// Whether they leave a run as it is.
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }
}

/// Opens what a URL fragment names: `#/s/…`, `#/p/raft/split-vote?seed=7&t=300ms`, a contest, or nothing for the start.
/// The value of `?s=` is accepted as well.
pub fn open(fragment: &str) -> Result<Opened, Problem> {
    if contest::is_address(fragment) {
        return contest::open(fragment).map(of_contest);
    }
    open_with(Source::Address(fragment), &Overrides::default())
}

fn of_contest(run: contest::ContestRun) -> Opened {
    Opened { session: Box::new(run), view: ViewState::default(), notice: None, unmet: Vec::new() }
}

/// Whether it takes more to open what a URL fragment names than the code of protocols: the fragment carries a run, or it
/// names several.
pub fn needs_more(fragment: &str) -> bool {
    matches!(Address::read(&path_of(fragment)), Address::Payload(_) | Address::Contest)
}

/// The same as [`open()`] for the gallery alone, which is what a page can do before it has loaded the rest.
pub fn open_listed(fragment: &str) -> Result<Opened, Problem> {
    let address = path_of(fragment);
    let (id, query) = match Address::read(&address) {
        Address::Gallery(id, query) => (id, query),
        Address::Payload(_) | Address::Contest => return Err(Problem::new(Text::key("problem.link.unread"))),
        Address::Unknown => return Err(Problem::new(Text::key("problem.address"))),
    };
    let listed = Listed::read(id, query, &Overrides::default())?;
    let spec = known::shown(listed.item.protocol)?;
    listed.scripted(spec)?.start(spec).map(Opened::boxed)
}

/// Starts what a text says: a contest, or a run in the scenario language.
pub fn open_text(text: &str) -> Result<Opened, Problem> {
    match contest::open_text(text) {
        Some(run) => run.map(of_contest),
        None => open_scenario(text),
    }
}

/// Starts a run from a text in the scenario language.
pub fn open_scenario(text: &str) -> Result<Opened, Problem> {
    open_with(Source::Text(text), &Overrides::default())
}

/// Opens a run of which parts are replaced.
pub fn open_with(source: Source<'_>, overrides: &Overrides) -> Result<Opened, Problem> {
    open_run(source, overrides).map(Opened::boxed)
}

impl Opened<LiveRun> {
    /// As any session.
    pub(crate) fn boxed(self) -> Opened {
        let Self { session, view, notice, unmet } = self;
        Opened { session: Box::new(session), view, notice, unmet }
    }
}

/// Opens a run for somebody who looks into its record.
pub fn open_run(source: Source<'_>, overrides: &Overrides) -> Result<Opened<LiveRun>, Problem> {
    match Order::read(source, overrides)? {
        Order::Script(scripted) => scripted.start(scripted.spec()?),
        Order::Link(link) => LiveRun::replayed(known::learned(&link.run.protocol)?, &link, overrides),
    }
}

/// A run that was asked for, read as far as that goes without its protocol.
enum Order<'a> {
    /// By a text in the scenario language.
    Script(Scripted<'a>),
    /// By a link that carries it.
    Link(RunV2),
}

impl<'a> Order<'a> {
    fn read(source: Source<'a>, overrides: &Overrides) -> Result<Self, Problem> {
        let elsewhere = || Err(Problem::new(Text::key("problem.contest.elsewhere")));
        let fragment = match source {
            Source::Text(text) if contest::is_text(text) => return elsewhere(),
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
                let spec = known::shown(listed.item.protocol)?;
                Ok(Self::Script(listed.scripted(spec)?))
            }
            Address::Unknown => Err(Problem::new(Text::key("problem.address"))),
        }
    }
}

/// A script that was read, and how to start it.
struct Scripted<'a> {
    script: Script<'a>,
    item: Option<&'static GalleryItem>,
    /// Where it is opened, if not where it says.
    cursor: Option<Time>,
    overrides: Overrides,
}

impl Scripted<'_> {
    fn no_protocol(&self) -> Problem {
        self.script.protocol.problem(no_protocol(self.script.protocol.text).text)
    }

    /// Its protocol. Whoever comes here will also ask what that answers.
    fn spec(&self) -> Result<&'static AnySpec, Problem> {
        let found = known::learned(self.script.protocol.text);
        found.map_err(|problem| if problem.lacks.is_empty() { self.no_protocol() } else { problem })
    }

    fn start(&self, spec: &'static AnySpec) -> Result<Opened<LiveRun>, Problem> {
        let (mut session, mut unmet) = LiveRun::of_script(spec, &self.script, self.item, &self.overrides)?;
        if !self.overrides.is_empty() {
            // A seed or a parameter of one's own may well spoil what the scenario's author expected.
            unmet.clear();
        }
        if let Some(to) = self.cursor {
            session.apply(Command::Seek { to })?;
        }
        Ok(Opened { session, view: ViewState::default(), notice: None, unmet })
    }
}

/// What a URL fragment names.
enum Address<'a> {
    /// A run that it carries.
    Payload(&'a str),
    /// A scenario or a protocol of the gallery, and what is changed of it.
    Gallery(&'a str, &'a str),
    /// Several runs, which are more than one.
    Contest,
    /// Nothing that is known.
    Unknown,
}

impl<'a> Address<'a> {
    fn read(address: &'a str) -> Self {
        if contest::is_address(address) {
            return Self::Contest;
        }
        // Of a link that was cut right behind its beginning no slash is left.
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

/// Whether a client operation in the scenario language's words is well formed for that protocol.
pub fn check_operation(protocol: &str, operation: &str) -> Result<(), Problem> {
    crate::edits::operation_of(known::learned(protocol)?, operation).map(|_| ())
}

/// A scenario of the gallery that an address names, with what the address replaces of it.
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
