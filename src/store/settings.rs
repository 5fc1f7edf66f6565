//! The user's settings, which are saved in local storage if it is available.

use super::Panel;
use crate::browser::media::matches_media;
use crate::browser::storage;
use crate::browser::url::{self, is_embedded};
use consistory_session::words::Language;
use gloo::utils::{document_element, window};

/// The user's preferences.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "the settings are independent")]
pub(crate) struct Settings {
    /// The language of the interface.
    pub(crate) language: Language,
    /// The colour theme.
    pub(crate) theme: Theme,
    /// Whether animations are replaced by jumps.
    pub(crate) reduced_motion: bool,
    /// Whether single-letter shortcuts are enabled.
    pub(crate) single_keys: bool,
    /// Whether playback pauses at each narration line.
    pub(crate) pauses_at_narration: bool,
    /// Whether the page is embedded in another.
    pub(crate) embedded: bool,
}

/// The colour theme.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Theme {
    /// Follows the system preference.
    #[default]
    Auto,
    /// Dark text on a light background.
    Light,
    /// Light text on a dark background.
    Dark,
}

impl Theme {
    /// Returns the value of the `data-theme` attribute and of the stored setting.
    pub(crate) fn tag(self) -> &'static str {
        match self {
            Self::Auto => "auto",
            Self::Light => "light",
            Self::Dark => "dark",
        }
    }

    /// Parses a tag that [`Self::tag`] returns.
    pub(crate) fn from_tag(tag: &str) -> Option<Self> {
        [Self::Auto, Self::Light, Self::Dark].into_iter().find(|theme| theme.tag() == tag)
    }
}

/// A change to the [`Settings`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SettingChange {
    /// Sets the language.
    Language(Language),
    /// Sets the theme.
    Theme(Theme),
    /// Turns reduced motion on or off.
    ReducedMotion(bool),
    /// Turns single-letter shortcuts on or off.
    SingleKeys(bool),
    /// Turns pausing at narration lines on or off.
    PausesAtNarration(bool),
}

const KEY_LANGUAGE: &str = "consistory.language";
const KEY_THEME: &str = "consistory.theme";
const KEY_MOTION: &str = "consistory.reduced-motion";
const KEY_SINGLE_KEYS: &str = "consistory.single-keys";
const KEY_PANEL: &str = "consistory.panel";
const KEY_STOPS: &str = "consistory.stop-at-steps";

impl Settings {
    /// Loads the settings. The URL takes precedence over local storage, and local storage over the browser's
    /// preferences.
    pub(crate) fn load() -> Self {
        let param_or_stored =
            |name: &str, key: &str| url::value(name).or_else(|| storage::get(key)).unwrap_or_default();
        let device = || window().navigator().language().unwrap_or_default();
        let language = url::value("lang").or_else(|| storage::get(KEY_LANGUAGE)).unwrap_or_else(device);
        Self {
            language: language_of(&language),
            theme: Theme::from_tag(&param_or_stored("theme", KEY_THEME)).unwrap_or_default(),
            reduced_motion: storage::get(KEY_MOTION)
                .map_or_else(|| matches_media("(prefers-reduced-motion: reduce)"), |value| value == "true"),
            single_keys: storage::get(KEY_SINGLE_KEYS).is_none_or(|value| value == "true"),
            embedded: is_embedded(),
            pauses_at_narration: url::value("stops")
                .or_else(|| storage::get(KEY_STOPS))
                .is_none_or(|value| value != "false" && value != "0"),
        }
    }

    /// Stores a change and returns the updated settings.
    pub(crate) fn changed(mut self, change: SettingChange) -> Self {
        match change {
            SettingChange::Language(language) => {
                self.language = language;
                storage::set(KEY_LANGUAGE, language.tag());
            }
            SettingChange::Theme(theme) => {
                self.theme = theme;
                storage::set(KEY_THEME, theme.tag());
            }
            SettingChange::ReducedMotion(reduced) => {
                self.reduced_motion = reduced;
                storage::set(KEY_MOTION, bool_value(reduced));
            }
            SettingChange::SingleKeys(on) => {
                self.single_keys = on;
                storage::set(KEY_SINGLE_KEYS, bool_value(on));
            }
            SettingChange::PausesAtNarration(on) => {
                self.pauses_at_narration = on;
                storage::set(KEY_STOPS, bool_value(on));
            }
        }
        self
    }

    /// Writes the settings that style sheets and assistive technology need to the root element.
    pub(crate) fn apply(self) {
        let root = document_element();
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

/// Returns the panel that the user has left open in a wide window.
pub(super) fn stored_panel() -> Option<Panel> {
    Panel::in_link(storage::get(KEY_PANEL)?.parse().ok()?)
}

/// Stores the user's choice of a panel, or of none.
pub(super) fn store_panel(panel: Option<Panel>) {
    storage::set(KEY_PANEL, &panel.map_or(Panel::NONE, Panel::number).to_string());
}

/// Returns the supported language for a language tag such as `zh-TW`.
pub(crate) fn language_of(tag: &str) -> Language {
    if tag.to_ascii_lowercase().starts_with("zh") { Language::Chinese } else { Language::English }
}

fn bool_value(value: bool) -> &'static str {
    if value { "true" } else { "false" }
}
