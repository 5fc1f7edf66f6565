//! The URL fragments of the web page's code editor.

use crate::challenge::Challenge;
use crate::contract::Workload;
use crate::host::Inspection;
use crate::options::{Options, Version};
use crate::script::Script;
use consistory_scene::Text;
use consistory_session::{Session, SessionError, ViewState, codec, pack_text, unpack_text};
use std::collections::BTreeMap;
use std::fmt;

const PREFIX: &str = "#/code";
/// The values of the field `version`. An address without it has the first version.
const VERSIONS: [(&str, Version); 4] =
    [("2", Version::Second), ("3", Version::Third), ("4", Version::Fourth), ("5", Version::Fifth)];

/// A URL fragment that starts with `#/code`. It can contain a script, but never a command.
#[derive(Clone, Debug, PartialEq)]
pub enum Address {
    /// `#/code/lin-kv`: the user's own draft for a workload.
    Draft(Workload),
    /// `#/code/challenge/raft`
    Challenge(&'static Challenge),
    /// `#/code/shared?workload=echo&version=5&run=…&text=…`
    Shared {
        /// The options of the run.
        options: Box<Options>,
        /// The script.
        source: String,
        /// The run's edits and cursor, as in a share link.
        run: Option<String>,
    },
    /// `#/code/logs`: the page that opens log files.
    Logs,
}

impl Address {
    /// Parses the fragment in a URL.
    pub fn parse(url: &str) -> Result<Self, SessionError> {
        let unknown = || SessionError::new(Text::key("program.address"));
        let (_, rest) = url.split_once(PREFIX).ok_or_else(unknown)?;
        let (path, query) = rest.split_once('?').unwrap_or((rest, ""));
        // A link that was copied from a text may have gained punctuation.
        let path = path.trim_matches(|character: char| !character.is_ascii_alphanumeric()).to_ascii_lowercase();
        match path.as_str() {
            "" => Ok(Self::Draft(Workload::Broadcast)),
            "logs" => Ok(Self::Logs),
            "shared" => Self::parse_shared(query),
            path => match path.strip_prefix("challenge/") {
                Some(id) => Self::parse_challenge(Challenge::find(id).ok_or_else(unknown)?, query),
                None => Workload::from_id(path).map(Self::Draft).ok_or_else(unknown),
            },
        }
    }

    /// Parses the address of a challenge. If the query contains a submitted program, the result is [`Self::Shared`], so
    /// that the program neither runs unasked nor replaces the user's draft.
    fn parse_challenge(challenge: &'static Challenge, query: &str) -> Result<Self, SessionError> {
        let Some(packed) = query.split('&').find_map(|pair| pair.strip_prefix("text=")) else {
            return Ok(Self::Challenge(challenge));
        };
        let source = Script::decode(unpack_text(packed, Script::BYTES_MAX, Script::too_large)?.as_bytes())?;
        Ok(Self::Shared { options: Box::new(challenge.stages().remove(0)), source, run: None })
    }

    fn parse_shared(query: &str) -> Result<Self, SessionError> {
        if query.len() > 2 * Script::BYTES_MAX {
            return Err(Script::too_large());
        }
        let query = query.replace("&amp;", "&");
        let mut pairs: BTreeMap<String, String> = form_urlencoded::parse(query.as_bytes()).into_owned().collect();
        let source = unpack_text(&pairs.remove("text").unwrap_or_default(), Script::BYTES_MAX, Script::too_large)?;
        let run = pairs.remove("run");
        let find = |number: String| VERSIONS.into_iter().find(|(known, _)| *known == number).map(|(_, found)| found);
        let version = pairs.remove("version").map_or(Some(Version::First), find);
        let version = version.ok_or_else(|| SessionError::new(Text::key("program.address.newer")))?;
        let mut options = Options::parse(pairs.iter().map(|(name, value)| (name.as_str(), value.as_str())))?;
        options.version = version;
        Ok(Self::Shared { options: Box::new(options), source: Script::decode(source.as_bytes())?, run })
    }

    /// Returns the address of a script's run, or `None` for any other run. The run's edits are left out if they do not
    /// fit into a link.
    pub fn of_run(session: &dyn Session) -> Option<Self> {
        let inspection = Inspection::of(session)?;
        let source = inspection.script()?.source().to_owned();
        let link = session.link(ViewState::default(), codec());
        let run = link.strip_prefix("#/s/").filter(|payload| codec().decode(payload).is_ok()).map(str::to_owned);
        Some(Self::Shared { options: Box::new(inspection.options().clone()), source, run })
    }
}

impl Challenge {
    /// Returns the URL fragment with which a program for this challenge is handed in. It holds the program, and no
    /// result.
    pub fn submission(&self, source: &str) -> String {
        format!("{}?text={}", self.address(), pack_text(source))
    }
}

impl fmt::Display for Address {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Draft(workload) => write!(formatter, "{PREFIX}/{}", workload.id()),
            Self::Logs => write!(formatter, "{PREFIX}/logs"),
            Self::Challenge(challenge) => formatter.write_str(&challenge.address()),
            Self::Shared { options, source, run } => {
                let mut query = form_urlencoded::Serializer::new(String::new());
                let version = VERSIONS.into_iter().find(|(_, version)| *version == options.version);
                let version = version.map(|(number, _)| ("version", number));
                query.extend_pairs(options.pairs().chain(version)).extend_pairs(run.iter().map(|run| ("run", run)));
                write!(formatter, "{PREFIX}/shared?{}", query.append_pair("text", &pack_text(source)).finish())
            }
        }
    }
}
