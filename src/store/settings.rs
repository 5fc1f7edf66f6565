//! The reader's settings: language, theme, motion, keys. Kept in local storage where the browser permits it.

use crate::browser::media::matches_media;
use crate::browser::storage;
use crate::browser::url::{fragment, is_shared, query};
use consistory_session::words::Language;
use web_sys::Window;

/// What the reader prefers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "each is a switch of its own")]
pub(crate) struct Settings {
    /// The language of every visible word.
    pub(crate) language: Language,
    /// Paper or slate.
    pub(crate) theme: Theme,
    /// Whether things jump instead of moving.
    pub(crate) reduced_motion: bool,
    /// Whether single letters are commands.
    pub(crate) single_keys: bool,
    /// Whether a run that is played stops at each line of its story.
    pub(crate) stops: bool,
    /// Whether the page is shown inside another one.
    pub(crate) embedded: bool,
    /// How much the page says of itself.
    pub(crate) welcome: Welcome,
}

/// What the page says of itself above the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Welcome {
    /// What it is, and three things to begin with.
    Start,
    /// What it is: who follows a link wants to see what was shared.
    Line,
    /// Nothing: the reader knows it, or another page is around it.
    Over,
}

/// Paper or slate.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Theme {
    /// As the device prefers.
    #[default]
    Auto,
    /// Ink on paper.
    Light,
    /// Chalk on slate.
    Dark,
}

impl Theme {
    /// The value of the `data-theme` attribute and of the stored setting.
    pub(crate) fn tag(self) -> &'static str {
        match self {
            Self::Auto => "auto",
            Self::Light => "light",
            Self::Dark => "dark",
        }
    }

    /// The theme with that tag.
    pub(crate) fn from_tag(tag: &str) -> Option<Self> {
        [Self::Auto, Self::Light, Self::Dark].into_iter().find(|theme| theme.tag() == tag)
    }
}

/// A change of the [`Settings`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SettingChange {
    /// Another language.
    Language(Language),
    /// Another theme.
    Theme(Theme),
    /// Jump instead of moving, or move.
    ReducedMotion(bool),
    /// Single letters are commands, or not.
    SingleKeys(bool),
    /// The page says that of itself.
    Welcome(Welcome),
    /// Runs stop at each line of their story, or not.
    Stops(bool),
}

const KEY_LANGUAGE: &str = "consistory.language";
const KEY_THEME: &str = "consistory.theme";
const KEY_MOTION: &str = "consistory.reduced-motion";
const KEY_SINGLE_KEYS: &str = "consistory.single-keys";
const KEY_KNOWN: &str = "consistory.known";
const KEY_STOPS: &str = "consistory.stop-at-steps";

impl Settings {
    /// The settings of the address, then the stored ones, then the browser's.
    pub(crate) fn load(window: &Window) -> Self {
        let query = query(window);
        let asked = |name: &str| query.as_ref().and_then(|query| query.get(name));
        let either = |name: &str, key: &str| asked(name).or_else(|| storage::get(window, key)).unwrap_or_default();
        let device = || window.navigator().language().unwrap_or_default();
        let embedded = asked("embed").is_some_and(|value| value != "0");
        let language = asked("lang").or_else(|| storage::get(window, KEY_LANGUAGE)).unwrap_or_else(device);
        Self {
            language: language_of(&language),
            theme: Theme::from_tag(&either("theme", KEY_THEME)).unwrap_or_default(),
            reduced_motion: storage::get(window, KEY_MOTION)
                .map_or_else(|| matches_media(window, "(prefers-reduced-motion: reduce)"), |value| value == "true"),
            single_keys: storage::get(window, KEY_SINGLE_KEYS).is_none_or(|value| value == "true"),
            embedded,
            welcome: match storage::get(window, KEY_KNOWN) {
                _ if embedded => Welcome::Over,
                Some(value) if value == "true" => Welcome::Over,
                _ if is_shared(&fragment()) => Welcome::Line,
                _ => Welcome::Start,
            },
            stops: asked("stops")
                .or_else(|| storage::get(window, KEY_STOPS))
                .is_none_or(|value| value != "false" && value != "0"),
        }
    }

    /// The settings after a change, which is stored too.
    pub(crate) fn changed(mut self, change: SettingChange, window: &Window) -> Self {
        match change {
            SettingChange::Language(language) => {
                self.language = language;
                storage::set(window, KEY_LANGUAGE, language.tag());
            }
            SettingChange::Theme(theme) => {
                self.theme = theme;
                storage::set(window, KEY_THEME, theme.tag());
            }
            SettingChange::ReducedMotion(reduced) => {
                self.reduced_motion = reduced;
                storage::set(window, KEY_MOTION, yes_or_no(reduced));
            }
            SettingChange::SingleKeys(on) => {
                self.single_keys = on;
                storage::set(window, KEY_SINGLE_KEYS, yes_or_no(on));
            }
            SettingChange::Welcome(welcome) => {
                self.welcome = welcome;
                storage::set(window, KEY_KNOWN, yes_or_no(welcome == Welcome::Over));
            }
            SettingChange::Stops(on) => {
                self.stops = on;
                storage::set(window, KEY_STOPS, yes_or_no(on));
            }
        }
        self
    }

    /// Writes what style sheets and assistive technology need to know to the root element.
    pub(crate) fn apply(self, window: &Window) {
        let Some(root) = window.document().and_then(|document| document.document_element()) else {
            return;
        };
        let lang = match self.language {
            Language::English => "en",
            Language::Chinese => "zh-Hans",
        };
        let motion = if self.reduced_motion { "reduced" } else { "full" };
        // Setting an attribute of the root element fails only for an invalid name.
        let _ = root.set_attribute("lang", lang);
        let _ = root.set_attribute("data-theme", self.theme.tag());
        let _ = root.set_attribute("data-motion", motion);
        let _ = root.toggle_attribute_with_force("data-embedded", self.embedded);
    }
}

/// The language that the page has for a tag such as `zh-TW`.
pub(crate) fn language_of(tag: &str) -> Language {
    if tag.to_ascii_lowercase().starts_with("zh") { Language::Chinese } else { Language::English }
}

fn yes_or_no(value: bool) -> &'static str {
    if value { "true" } else { "false" }
}
