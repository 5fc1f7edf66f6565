//! Opens a run from a URL fragment, a saved run or a text in the scenario language.

use crate::api::{Opened, Session};
use crate::comparison;
use crate::gallery::GalleryItem;
use crate::links::address::query_pairs;
use crate::links::address::{VIEW_NAMES, check_length, path_of};
use crate::links::codec::{codec, decode_saved};
use crate::links::payload::ViewState;
use crate::live::LiveRun;
use crate::registry::no_protocol;
use crate::scenario::parameters::Overrides;
use crate::scenario::parse::parse;
use crate::scenario::spelling::{StandardText, suggest};
use crate::scenario::{Script, slices};
use crate::views::feed::protocol_statement_text;
use crate::{ErrorMessage, MissingCode, SessionError};
use crate::{gallery, registry};
use consistory_kernel::Moment;
use consistory_protocol_api::AnySpec;
use consistory_protocol_api::notation::parse_duration;
use consistory_scene::Text;
use std::cell::Cell;
use std::pin::Pin;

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
pub fn open(fragment: &str) -> Result<Opened, SessionError> {
    slices::complete(open_in_slices(Source::Address(fragment)))
}

/// Opens a run or a comparison in [`slices`].
pub async fn open_in_slices(source: Source<'_>) -> Result<Opened, SessionError> {
    let is_comparison = match source {
        Source::Address(fragment) => check_length(fragment).map(|()| comparison::is_address(fragment))?,
        Source::Text(text) => comparison::is_text(text),
    };
    if is_comparison {
        return OPEN_COMPARISON.get().ok_or_else(|| SessionError::not_loaded(vec![COMPARISONS]))?(source).await;
    }
    open_run_in_slices(source, &Overrides::default()).await.map(Opened::boxed)
}

/// What opening a comparison lacks until [`register_comparisons`] is called, unless all code is linked.
pub const COMPARISONS: MissingCode = MissingCode::Answers("comparisons");

type OpenComparison = fn(Source<'_>) -> Opening<'_>;
type Opening<'a> = Pin<Box<dyn Future<Output = Result<Opened, SessionError>> + 'a>>;

thread_local! {
    static OPEN_COMPARISON: Cell<Option<OpenComparison>> =
        const { Cell::new(if AnySpec::LINKS_TOOLS { Some(open_comparison) } else { None }) };
}

/// Links the code that opens and runs comparisons, which the page loads on demand.
pub fn register_comparisons() {
    OPEN_COMPARISON.set(Some(open_comparison));
}

fn open_comparison(source: Source<'_>) -> Opening<'_> {
    Box::pin(async move {
        let run = match source {
            Source::Address(fragment) => comparison::open(fragment).await,
            Source::Text(text) => comparison::ComparisonRun::from_text(text).await,
        };
        Ok(Opened::new(run?).boxed())
    })
}

/// Returns whether a URL fragment has a payload or names a comparison, and so cannot be opened by [`open_gallery`].
pub fn needs_full_open(fragment: &str) -> bool {
    matches!(Address::read(&path_of(fragment)), Address::Payload(_) | Address::Comparison)
}

/// Opens a URL fragment that names a gallery scenario, in [`slices`]. Unlike [`open_in_slices`], this does not link the
/// code for payloads, so the page can call it before loading them.
pub async fn open_gallery(fragment: &str) -> Result<Opened, SessionError> {
    let address = path_of(fragment);
    let (id, query) = match Address::read(&address) {
        Address::Gallery(id, query) => (id, query),
        Address::Payload(_) | Address::Comparison => return Err(ErrorMessage::CodecNotLoaded.error()),
        Address::Unknown => return Err(ErrorMessage::UnknownAddress.error()),
    };
    let (source, spec) = ScriptSource::of_gallery(id, query, &Overrides::default())?;
    source.start(spec, u32::MAX).await.map(Opened::boxed)
}

/// Opens a comparison or a scenario from its text.
pub fn open_text(text: &str) -> Result<Opened, SessionError> {
    slices::complete(open_in_slices(Source::Text(text)))
}

/// Opens a run from a text in the scenario language, in any [spelling](crate::scenario::spelling).
pub fn open_scenario(text: &str) -> Result<Opened, SessionError> {
    open_with(Source::Text(text), &Overrides::default())
}

/// Opens a run with overrides.
pub fn open_with(source: Source<'_>, overrides: &Overrides) -> Result<Opened, SessionError> {
    open_run(source, overrides).map(Opened::boxed)
}

/// Opens a run saved by `Session::save`, in [`slices`].
pub async fn open_saved(text: &str) -> Result<Opened, SessionError> {
    let run = decode_saved(text)?;
    LiveRun::from_saved(registry::loaded_spec(&run.run.saved.run.protocol)?, &run).await.map(Opened::boxed)
}

impl<R: Session + 'static> Opened<R> {
    /// Wraps a run that has no view settings or warnings.
    pub fn new(session: R) -> Self {
        Self { session, view: ViewState::default(), notice: None, unmet: Vec::new() }
    }

    /// Erases the session's concrete type.
    pub fn boxed(self) -> Opened {
        let Self { session, view, notice, unmet } = self;
        Opened { session: Box::new(session), view, notice, unmet }
    }
}

/// Opens a run as a [`LiveRun`], for callers that need its timeline.
pub fn open_run(source: Source<'_>, overrides: &Overrides) -> Result<Opened<LiveRun>, SessionError> {
    open_run_within(source, overrides, u32::MAX)
}

/// Opens a run as [`open_run`] does, with a lower limit on its number of events. The run halts at that limit.
pub fn open_run_within(
    source: Source<'_>,
    overrides: &Overrides,
    events_max: u32,
) -> Result<Opened<LiveRun>, SessionError> {
    slices::complete(start(source, overrides, events_max))
}

/// Does what [`open_run`] does, in [`slices`].
pub async fn open_run_in_slices(source: Source<'_>, overrides: &Overrides) -> Result<Opened<LiveRun>, SessionError> {
    start(source, overrides, u32::MAX).await
}

async fn start(source: Source<'_>, overrides: &Overrides, events_max: u32) -> Result<Opened<LiveRun>, SessionError> {
    match source {
        Source::Text(text) => open_script(text, overrides, events_max).await,
        Source::Address(fragment) => open_address(fragment, overrides, events_max).await,
    }
}

async fn open_script(typed: &str, overrides: &Overrides, events_max: u32) -> Result<Opened<LiveRun>, SessionError> {
    if comparison::is_text(typed) {
        return Err(ErrorMessage::IsComparison.error());
    }
    let standard = StandardText::scenario(typed);
    let script = parse(standard.text()).map_err(|error| standard.explain(error, &[]))?;
    let source =
        ScriptSource { script, item: None, cursor: None, view: ViewState::default(), overrides: overrides.clone() };
    let spec = source.spec().map_err(|error| standard.explain(error, &[]))?;
    let mut opened = source.start(spec, events_max).await.map_err(|error| standard.explain(error, &[spec]))?;
    opened.unmet = opened.unmet.into_iter().map(|error| standard.explain(error, &[])).collect();
    Ok(opened)
}

async fn open_address(fragment: &str, overrides: &Overrides, events_max: u32) -> Result<Opened<LiveRun>, SessionError> {
    check_length(fragment)?;
    match Address::read(&path_of(fragment)) {
        Address::Payload(payload) => {
            let link = codec().decode(payload)?;
            let spec = registry::loaded_spec(&link.run.protocol)?;
            LiveRun::from_link(spec, &link, overrides, events_max).await.map_err(|error| suggest(error, "", &[spec]))
        }
        Address::Comparison => Err(ErrorMessage::IsComparison.error()),
        Address::Gallery(id, query) => {
            let (source, spec) = ScriptSource::of_gallery(id, query, overrides)?;
            source.start(source.spec()?, events_max).await.map_err(|error| suggest(error, "", &[spec]))
        }
        Address::Unknown => Err(ErrorMessage::UnknownAddress.error()),
    }
}

/// A parsed script, and the options to start it with.
struct ScriptSource<'a> {
    script: Script<'a>,
    item: Option<&'static GalleryItem>,
    /// The initial cursor, if it overrides the script's.
    cursor: Option<Moment>,
    view: ViewState,
    overrides: Overrides,
}

impl ScriptSource<'_> {
    /// Reads the gallery scenario that a URL names, with the overrides from its query string. Also returns its protocol.
    fn of_gallery(id: &str, query: &str, overrides: &Overrides) -> Result<(Self, &'static AnySpec), SessionError> {
        let item = gallery::find(id).ok_or_else(|| {
            let protocol_exists = registry::protocol_ids().any(|protocol| id.split('/').next() == Some(protocol));
            if protocol_exists {
                SessionError::new(ErrorMessage::UnknownScenario.with("name", id))
            } else {
                no_protocol(id)
            }
        })?;
        let mut cursor = None;
        let mut view = ViewState::default();
        let mut settings = Vec::new();
        for (name, value) in query_pairs(query) {
            if name == "t" {
                let (time, ties) = value.split_once('/').unwrap_or((value, ""));
                cursor = parse_duration(time).map(|time| Moment { time, ties: ties.parse().unwrap_or(Moment::ALL) });
            } else if name == "panel" {
                view.panel = value.parse().unwrap_or_default();
            } else if !VIEW_NAMES.contains(&name) {
                settings.push((name.to_owned(), value.to_owned()));
            }
        }
        settings.extend(overrides.settings.iter().cloned());
        let overrides = Overrides { settings, ..overrides.clone() };
        let spec = registry::runnable_spec(item.protocol)?;
        let script = parse(spec.scenario(item.name()).unwrap_or_default())?;
        Ok((Self { script, item: Some(item), cursor, view, overrides }, spec))
    }

    /// Returns the script's protocol. Requires its query functions too, because callers on this path go on to use them.
    fn spec(&self) -> Result<&'static AnySpec, SessionError> {
        let protocol = self.script.protocol;
        registry::loaded_spec(protocol.text)
            .map_err(|error| if error.lacks.is_empty() { protocol.error(error.text) } else { error })
    }

    async fn start(&self, spec: &'static AnySpec, events_max: u32) -> Result<Opened<LiveRun>, SessionError> {
        let (mut session, mut unmet) =
            LiveRun::from_script(spec, &self.script, self.item, &self.overrides, events_max).await?;
        if !self.overrides.is_empty() {
            // The scenario's expectations need not hold with another seed or other parameters.
            unmet.clear();
        }
        if let Some(cursor) = self.cursor {
            session.seek_as_addressed(cursor).await;
        }
        Ok(Opened { session, view: self.view, notice: None, unmet })
    }
}

/// The target of a URL fragment.
enum Address<'a> {
    /// An encoded run.
    Payload(&'a str),
    /// The id of a gallery scenario or protocol, and the query string.
    Gallery(&'a str, &'a str),
    /// A comparison of several runs.
    Comparison,
    /// An unrecognised path.
    Unknown,
}

impl<'a> Address<'a> {
    fn read(address: &'a str) -> Self {
        if comparison::is_address(address) {
            return Self::Comparison;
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
            ("", query) => Self::Gallery(registry::protocol_ids().next().unwrap_or_default(), query),
            _ if address.len() > 20 => Self::Payload(address),
            _ => Self::Unknown,
        }
    }
}

/// Checks that a client operation in the scenario language is valid for a protocol.
pub fn check_operation(protocol: &str, operation: &str) -> Result<(), SessionError> {
    crate::scenario::edits::parse_operation(registry::loaded_spec(protocol)?, operation).map(|_| ())
}

/// Returns an example of each of a protocol's own statements, with what it does. Empty if the protocol is not loaded.
pub fn statement_examples(protocol: &str) -> Vec<(&'static str, Text)> {
    let Ok(spec) = registry::loaded_spec(protocol) else { return Vec::new() };
    spec.orders.iter().map(|(example, _)| (*example, protocol_statement_text(spec, example))).collect()
}
