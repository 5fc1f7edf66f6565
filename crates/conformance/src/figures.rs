//! Lays out a run's main view as the web page does. The main view is the area that contains the diagram.
//!
//! A diagram comes with a note, which is one explanatory sentence. In a lesson, the note is inside the main view. On
//! the full page, the note is outside. So there are two lists of sizes: [`VIEWS`] and [`SCREENS`].

use consistory_kernel::ProcessId;
use consistory_sampling as sampling;
use consistory_scene::figure::{Figure, Viewport};
use consistory_scene::{Arg, Text};
use consistory_session::Session;
use consistory_session::export::Wording;
use consistory_session::export::svg::Snapshot;
use consistory_session::words::{self, Language};
use std::cell::RefCell;
use std::collections::BTreeMap;

/// Main views that have the note inside, in five settings:
///
/// - `page`: a window of 1440 × 900
/// - `embed`: a frame that is 760 px wide, in another site
/// - `phone` and `small-phone`
/// - `tablet`: a window of 1024 × 768 with a side panel open
pub const VIEWS: [(&str, Viewport); 5] = [
    ("page", Viewport::new(1440.0, 646.0).without_buttons()),
    ("embed", Viewport::new(760.0, 430.0)),
    ("phone", Viewport::new(390.0, 575.0).without_buttons()),
    ("tablet", Viewport::new(664.0, 560.0)),
    ("small-phone", Viewport::new(360.0, 490.0)),
];
/// The languages of the page.
pub const LANGUAGES: [Language; 2] = [Language::English, Language::Chinese];

/// The main views of the full page and of an embed. Each view is named after the size of its browser window.
pub const SCREENS: [(&str, Viewport); 5] = [
    ("360x640", page(360.0, 379.0)),
    PHONE_SCREEN,
    // An embed.
    ("760x585", Viewport::new(760.0, 433.0)),
    // A side panel is open.
    ("1280x720", page(880.0, 517.0)),
    DESKTOP_SCREEN,
];
pub(crate) const PHONE_SCREEN: (&str, Viewport) = ("390x844", page(390.0, 540.0));
pub(crate) const DESKTOP_SCREEN: (&str, Viewport) = ("1440x900", DESKTOP_VIEWPORT);
pub(crate) const DESKTOP_VIEWPORT: Viewport = page(1440.0, 646.0);

/// Returns the views to check in `language`. A quick test run checks only a sample of the combinations of view and
/// language. `turn` is a counter that shifts the sample, so that successive calls cover every combination.
pub(crate) fn sampled_views<T: Copy>(turn: usize, language: Language, views: &[T]) -> Vec<T> {
    let combinations = views.iter().flat_map(|view| LANGUAGES.map(|language| (*view, language)));
    let sampled = sampling::in_turn(turn, combinations).into_iter();
    sampled.filter(|(_, sampled_language)| *sampled_language == language).map(|(view, _)| view).collect()
}

/// Returns a viewport like that of the full page, where the note and the buttons are outside the main view.
pub const fn page(width: f64, height: f64) -> Viewport {
    Viewport::new(width, height).without_note().without_buttons()
}

/// Translates a text, which must have a translation and a value for each placeholder. Times and numbers use the
/// web page's notation, such as `1,250.0 ms`. That notation is longer than the command line's.
pub(crate) fn translate(language: Language, text: &Text, name: &dyn Fn(ProcessId) -> String) -> String {
    thread_local! {
        /// The templates by key and language. Without this cache, looking them up would take most of the tests' time.
        static TEMPLATES: RefCell<BTreeMap<(&'static str, &'static str), &'static str>> = RefCell::default();
    }
    let look_up = || words::template(language, text.key).unwrap_or_else(|| panic!("add `{}` to words.yml", text.key));
    let template = TEMPLATES.with_borrow_mut(|known| *known.entry((text.key, language.tag())).or_insert_with(look_up));
    words::fill(template, |placeholder| {
        let Some((_, argument)) = text.args.iter().find(|(name, _)| *name == placeholder) else {
            panic!("give `{}` a value for %{{{placeholder}}}", text.key)
        };
        Some(match argument {
            Arg::Time(time) => {
                // Rounds microseconds to tenths of a millisecond.
                let tenths = (time + 50) / 100;
                let unit = if language == Language::English { " ms" } else { "毫秒" };
                format!("{}.{}{unit}", grouped(tenths / 10), tenths % 10)
            }
            Arg::Number(number) => format!("{}{}", if *number < 0 { "-" } else { "" }, grouped(number.unsigned_abs())),
            Arg::Process(id) => name(*id),
            Arg::Plain(plain) => plain.clone(),
            Arg::Word(key) => translate(language, &Text::key(key), name),
            Arg::Text(inner) => translate(language, inner, name),
        })
    })
}

/// Writes a number with a comma between each group of three digits.
fn grouped(value: u64) -> String {
    if value < 1_000 { value.to_string() } else { format!("{},{:03}", grouped(value / 1_000), value % 1_000) }
}

/// Calls `draw` with a run's [`Wording`]: the functions that translate its texts and name its processes.
///
/// This also asserts that no message has an empty label.
pub fn with_wording<T>(session: &dyn Session, language: Language, draw: impl FnOnce(&Wording<'_>) -> T) -> T {
    let scene = session.scene();
    let name = |id: ProcessId| {
        let client = || scene.clients.iter().find(|client| client.id == id).map(|client| client.name.clone());
        scene.card(id).map(|card| card.name.clone()).or_else(client).unwrap_or_default()
    };
    let sentence = |text: &Text| translate(language, text, &name);
    for (_, label) in session.message_labels() {
        assert!(!sentence(&label).is_empty(), "`Render::message_label` must not be empty: {label:?}");
    }
    draw(&Wording { sentence: &sentence, name: &name })
}

/// Lays out the main view at the cursor.
pub fn figure(session: &dyn Session, selected: Option<ProcessId>, viewport: Viewport, language: Language) -> Figure {
    with_wording(session, language, |wording| Snapshot::of(session, selected).figure(viewport, wording))
}
