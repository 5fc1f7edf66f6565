//! Line icons, drawn for this page on a 16 × 16 grid with a stroke width of 1.5.

use super::elements::symbol_button;
use crate::store::Store;
use yew::prelude::*;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Icon {
    /// A triangle: playback starts.
    Play,
    /// Two bars: playback stops.
    Pause,
    /// A circular arrow: plays again.
    Replay,
    /// The start of the run.
    Start,
    /// One event back.
    StepBack,
    /// One event forward.
    StepForward,
    /// The previous notable event.
    JumpBack,
    /// The next notable event.
    JumpForward,
    /// A branch that leaves a line.
    Branch,
    /// Closes or dismisses.
    Close,
    /// A small triangle: opens a list.
    Down,
    /// Three lines: the site's menu.
    Menu,
    /// Ticks on an axis: the controls for single events.
    Events,
    /// Three dots: the overflow menu.
    More,
    /// Four corners: full screen.
    Fullscreen,
    /// A magnifying glass: search.
    Search,
    /// Two columns: opens two runs side by side.
    SideBySide,
}

impl Icon {
    /// Returns the SVG path and whether it is filled.
    fn path(self) -> (&'static str, bool) {
        match self {
            Self::Play => ("M3.5 2v12l10.5-6z", true),
            Self::Pause => ("M3.5 2.5h3v11h-3zM9.5 2.5h3v11h-3z", true),
            Self::Replay => ("M13 8a5 5 0 1 1-1.7-3.8M12 1.8v3h-3", false),
            Self::Start => ("M4.5 4v8M11.5 4l-4 4 4 4", false),
            Self::StepBack => ("M10.5 4 6.5 8l4 4", false),
            Self::StepForward => ("m5.5 4 4 4-4 4", false),
            Self::JumpBack => ("M7.5 4l-4 4 4 4M12.5 4l-4 4 4 4", false),
            Self::JumpForward => ("M8.5 4l4 4-4 4M3.5 4l4 4-4 4", false),
            Self::Branch => ("M5 3v10M5 9.5c0-2 6-1.5 6-4.5M9 5l2-2 2 2", false),
            Self::Close => ("m4 4 8 8M12 4l-8 8", false),
            Self::Down => ("M4.5 6.5h7L8 11z", true),
            Self::Menu => ("M2.5 4h11M2.5 8h11M2.5 12h11", false),
            Self::Events => ("M2 12h12M3.5 9V6M6.5 9V3.5M9.5 9V7M12.5 9V5", false),
            Self::Fullscreen => ("M3 6V3h3M10 3h3v3M13 10v3h-3M6 13H3v-3", false),
            Self::Search => ("M7 2.5a4.5 4.5 0 1 1 0 9 4.5 4.5 0 0 1 0-9zM10.3 10.3 14 14", false),
            Self::SideBySide => ("M2 3.5h4.5v9H2zM9.5 3.5H14v9H9.5z", false),
            Self::More => ("M3.5 7.2h1.6v1.6h-1.6zM7.2 7.2h1.6v1.6h-1.6zM10.9 7.2h1.6v1.6h-1.6z", true),
        }
    }
}

/// Renders an icon, hidden from assistive technology. Its button provides the name.
pub(crate) fn icon(icon: Icon) -> Html {
    let (path, filled) = icon.path();
    shape(if filled { "icon icon-filled" } else { "icon" }, path)
}

/// Renders a path on a 16 × 16 grid, hidden from assistive technology.
pub(crate) fn shape(class: &'static str, path: &'static str) -> Html {
    html! {
        <svg {class} viewBox="0 0 16 16" aria-hidden="true" focusable="false"><path d={path} /></svg>
    }
}

/// Renders a button that shows only an icon, with `title` as its accessible name and tooltip.
pub(crate) fn icon_button(store: &Store, kind: Icon, title: &'static str, onclick: Callback<MouseEvent>) -> Html {
    symbol_button(store, "button button-icon", title, None, icon(kind), onclick)
}
