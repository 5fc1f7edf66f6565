//! The state of a history entry, and how a run is restored from it.

use super::stored_runs;
use crate::browser::url;
use crate::store::Store;
use consistory_scene::Text;
use consistory_session::comparison::Comparison;
use consistory_session::{Opened, Session, SessionError, Source, ViewState, codec, open_in_slices, open_saved};

/// What a history entry holds besides its URL.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum HistoryEntry {
    /// A run with all its branches, from `Session::save`.
    Run(String),
    /// The text of a comparison.
    Comparison(String),
    /// Nothing that can be opened, although the URL does not hold all of the run.
    Lost,
}

/// The prefixes of the states, which begin with the format's version. A state of version 1 is a key in local storage.
const RUN: &str = "2 run ";
const COMPARISON: &str = "2 comparison ";
const LOST: &str = "2 lost";

impl HistoryEntry {
    /// Captures the open run or comparison.
    pub(super) fn of(store: &Store) -> Self {
        let comparison = store.read(|session| session.as_contest().map(|_| session.scenario_text()));
        match comparison {
            Some(text) => Comparison::parse(&text).is_ok().then_some(text).map_or(Self::Lost, Self::Comparison),
            None => store.snapshot().map_or(Self::Lost, Self::Run),
        }
    }

    /// Returns the state to put into the history entry.
    pub(super) fn state(&self) -> String {
        match self {
            Self::Run(text) => [RUN, text].concat(),
            Self::Comparison(text) => [COMPARISON, text].concat(),
            Self::Lost => LOST.to_owned(),
        }
    }
}

/// Opens the run that a URL fragment names, with what its history entry or local storage adds. If something was saved
/// and cannot be opened, the result has a notice that says so.
pub(crate) async fn restore(fragment: &str) -> Result<Opened, SessionError> {
    let saved = if let Some(state) = url::history_state() {
        open_state(&state).await
    } else {
        // A bookmark has no history state, so an edited run is also looked up by its link.
        let stored = fragment.starts_with("#/s/").then(|| stored_runs::find(&stored_runs::key_of(fragment)));
        let Some(text) = stored.flatten() else { return open(fragment).await };
        Some(decode(&text).await)
    };
    match saved {
        Some(Ok(opened)) => Ok(opened),
        Some(Err(problem)) if !problem.lacks.is_empty() => Err(problem),
        Some(Err(_)) | None => {
            let mut opened = open(fragment).await?;
            // A link that replays differently says so itself, and that is why the saved run did not open.
            opened.notice.get_or_insert_with(|| SessionError::new(Text::key("kept.missing")));
            Ok(opened)
        }
    }
}

/// Opens the run or the comparison that a URL fragment names.
pub(crate) async fn open(fragment: &str) -> Result<Opened, SessionError> {
    open_in_slices(Source::Address(fragment)).await
}

async fn open_state(state: &str) -> Option<Result<Opened, SessionError>> {
    if let Some(run) = state.strip_prefix(RUN) {
        return Some(open_saved(run).await);
    }
    if let Some(comparison) = state.strip_prefix(COMPARISON) {
        return Some(open_in_slices(Source::Text(comparison)).await);
    }
    Some(decode(&stored_runs::find(state)?).await)
}

/// Encodes a run with all its branches, or a comparison. Returns `None` for a run that is too large.
pub(crate) fn encode(session: &dyn Session) -> Option<String> {
    // Unlike its text, the link of a bundled comparison keeps its walkthrough.
    let link = session.as_contest().map(|_| session.link(ViewState::default(), codec()));
    match link {
        Some(link) if link.starts_with("#/vs/") => Some(link),
        Some(_) => Some(session.scenario_text()),
        None => session.save(ViewState::default(), codec()),
    }
}

/// Opens the result of [`encode`], or a text from local storage. Version 1 stored a long comparison as its link.
pub(crate) async fn decode(text: &str) -> Result<Opened, SessionError> {
    if text.contains('\n') {
        open_in_slices(Source::Text(text)).await
    } else if text.starts_with('#') {
        open(text).await
    } else {
        open_saved(text).await
    }
}
