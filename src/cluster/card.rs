//! A node's card.

use super::geometry::style_of;
use super::variant::{Cells, Variant};
use crate::browser::focus;
use crate::i18n::letters;
use crate::store::Store;
use crate::ui::elements::tone_class;
use consistory_kernel::ProcessId;
use consistory_scene::{Arg, Card, Cell, Dots, Emphasis, Gauge, Health, Holds, Rect, Status, Strip, Text};
use consistory_session::{Disk, EditCommand};
use web_sys::Element;
use yew::prelude::*;

/// Opens the menu of a node at the button that was pressed.
type OnMore = Callback<(ProcessId, Element)>;

/// How a card stands on the stage.
pub(crate) struct CardState {
    /// Where it stands.
    pub(crate) rect: Rect,
    /// How much of it shows.
    pub(crate) variant: Variant,
    /// Whether it is selected.
    pub(crate) selected: bool,
    /// Whether it is being dragged.
    pub(crate) dragged: bool,
    /// Whether the Tab key stops at it.
    pub(crate) reachable: bool,
    /// The width of the stage.
    pub(crate) room: f64,
}

/// A node as a card, with its buttons, the last of which opens the menu of everything else that can be done to it.
pub(crate) fn node_card(store: &Store, card: &Card, shown: &CardState, on_more: &OnMore) -> Html {
    let CardState { rect, variant, .. } = shown;
    let (look, face) = face(store, card, *variant);
    let class = classes!(
        look,
        shown.selected.then_some("card-selected"),
        store.process_highlight(card.id),
        shown.dragged.then_some("card-dragged")
    );
    let place = class_of_actions(*rect, shown.room);
    html! {
        <article
            key={card.id.0}
            {class}
            ~style={style_of(*rect)}
            data-process={card.id.0.to_string()}
            tabindex={if shown.reachable { "0" } else { "-1" }}
            aria-label={summary(store, card)}
        >
            { face }
            <div class={place} role="group" aria-label={store.text(&Text::key("stage.actions").with("node", Arg::Process(card.id)))}>
                { actions(store, card.id, card.status, on_more) }
            </div>
        </article>
    }
}

/// A card that is only looked at, as in the lens of a crowd.
pub(crate) fn sketch(store: &Store, card: &Card, shown: (Rect, Variant), more: Option<&'static str>) -> Html {
    let (look, face) = face(store, card, shown.1);
    html! { <div key={card.id.0} class={classes!(look, more)} ~style={style_of(shown.0)}>{ face }</div> }
}

/// The classes of a card, and what is on it.
fn face(store: &Store, card: &Card, variant: Variant) -> (Classes, Html) {
    let (role, badge) = (role(store, card), store.text(&card.badge));
    // Strong roles are written in bold letters.
    let length = [&card.name, &role, &badge].into_iter().map(|words| letters(words)).sum::<u32>();
    let length = length + u32::from(card.emphasis == Emphasis::Strong);
    let class = classes!(
        "card",
        (length > BESIDE_MAX).then_some("card-wordy"),
        (letters(&badge) > BADGE_MAX).then_some("card-tagged"),
        variant.class(),
        tone_class(card.tone),
        emphasis_class(card.emphasis),
        status_class(card.status)
    );
    let has_room = match variant {
        Variant::Full | Variant::Medium | Variant::Compact => true,
        Variant::Mini => letters(&role) <= LINE_MAX && letters(&badge) <= BADGE_MAX,
        Variant::Tiny => false,
    };
    let face = html! {
        <>
            <div class="card-head">
                <span class={if card.timer.is_some() { "card-arc card-arc-on" } else { "card-arc" }} aria-hidden="true"></span>
                <span class="card-name">{ card.name.clone() }</span>
                <span class="card-role">{ role }</span>
                if !badge.is_empty() {
                    <span class="badge">{ badge }</span>
                }
            </div>
            if let Some(cells) = &card.strip {
                { if has_room { strip(store, cells, variant) } else { ribbon(cells) } }
            }
            if matches!(variant, Variant::Full | Variant::Medium) {
                { foot(store, card) }
            } else if card.health != Health::default() {
                <div class="card-ill">{ health(store, card.health) }</div>
            }
            if card.status == Status::Crashed {
                <svg class="card-cross" viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
                    <path d="M2 2L98 98M98 2L2 98" />
                </svg>
            }
            if let Some(bar) = &card.gauge {
                { gauge(store, bar, (bar.have > bar.mark).then_some("tone-warning")) }
            }
        </>
    };
    (class, face)
}

/// How many letters of a node's name, role and badge have room beside each other; with more, the role has a line of its own.
const BESIDE_MAX: u32 = 17;

/// On the smallest cards a badge of more letters changes places with the role.
const BADGE_MAX: u32 = 8;

/// There a role of more letters may take two lines, and with them the room of the log.
const LINE_MAX: u32 = 9;

/// Half of the width that the buttons of a card may take.
const ACTIONS_HALF: f64 = 116.0;

/// The classes of a card's buttons: below it at the top of the stage, and from edge to edge with it at the sides.
fn class_of_actions(rect: Rect, room: f64) -> Classes {
    let side = if rect.centre.x < ACTIONS_HALF {
        "card-actions-start"
    } else if rect.centre.x > room - ACTIONS_HALF {
        "card-actions-end"
    } else {
        ""
    };
    classes!("card-actions", (rect.top() < 60.0).then_some("card-actions-below"), side)
}

/// Edits, and gives the focus to the card: the button may be another one, or gone, after the edit.
fn act(store: &Store, edit: EditCommand) -> Callback<MouseEvent> {
    store.callback(move |store, event: MouseEvent| {
        let button = event.target_dyn_into::<Element>();
        focus::set(button.and_then(|button| button.closest(".card").ok().flatten()));
        store.edit(edit.clone());
    })
}

/// The buttons of a card.
fn actions(store: &Store, id: ProcessId, status: Status, on_more: &OnMore) -> Html {
    let edits: &[(&'static str, EditCommand)] = match status {
        Status::Up => &[
            ("stage.crash", EditCommand::Crash(id, Disk::Kept)),
            ("stage.pause", EditCommand::Pause(id)),
            ("stage.time-out", EditCommand::TimeOut(id)),
        ],
        Status::Paused => {
            &[("stage.crash", EditCommand::Crash(id, Disk::Kept)), ("stage.resume", EditCommand::Resume(id))]
        }
        Status::Crashed => &[("stage.restart", EditCommand::Restart(id))],
        Status::Absent => &[("stage.join", EditCommand::Join(id))],
    };
    let on_more = on_more.clone();
    let more = Callback::from(move |event: MouseEvent| {
        if let Some(button) = event.target_dyn_into::<Element>() {
            on_more.emit((id, button));
        }
    });
    let label = store.text(&Text::key("stage.more").with("node", Arg::Process(id)));
    html! {
        <>
            for (title, edit) in edits.iter().cloned() {
                <button key={title} type="button" class="card-button" onclick={act(store, edit)}>
                    { store.word(title) }
                </button>
            }
            <button key="more" type="button" class="card-button" onclick={more} aria-haspopup="dialog" aria-label={label}>
                { "…" }
            </button>
        </>
    }
}

fn summary(store: &Store, card: &Card) -> String {
    let badge = store.text(&card.badge);
    // A node that is down may have no badge.
    let key = if badge.is_empty() { "stage.card-down" } else { "stage.card" };
    let summary = Text::key(key)
        .with("node", Arg::Plain(card.name.clone()))
        .with("role", Arg::Plain(role(store, card)))
        .with("badge", Arg::Plain(badge));
    let mut summary = store.text(&summary);
    for (_, _, sign) in signs(store, card.health) {
        summary.push_str(", ");
        summary.push_str(&sign);
    }
    summary
}

/// The role, or why there is none at the moment.
fn role(store: &Store, card: &Card) -> String {
    match card.status {
        Status::Up | Status::Absent => store.text(&card.role),
        Status::Crashed => store.word("stage.crashed"),
        Status::Paused => store.word("stage.paused"),
    }
}

fn emphasis_class(emphasis: Emphasis) -> &'static str {
    match emphasis {
        Emphasis::Plain => "card-plain",
        Emphasis::Tentative => "card-tentative",
        Emphasis::Strong => "card-strong",
    }
}

fn status_class(status: Status) -> &'static str {
    match status {
        Status::Up => "card-up",
        Status::Crashed => "card-crashed",
        Status::Paused => "card-paused",
        Status::Absent => "card-absent",
    }
}

fn strip(store: &Store, strip: &Strip, variant: Variant) -> Html {
    let is_empty = strip.holds == Holds::Log && strip.cells.is_empty() && strip.hidden == 0;
    let before = usize::try_from(strip.hidden).unwrap_or(0);
    let skipped = strip.cells.len() - last_that_fit(strip, before, variant);
    let hidden = before + skipped;
    html! {
        <div class="card-strip">
            if hidden > 0 {
                <span class="cells-hidden" title={store.text(&Text::key("stage.hidden-cells").with("count", count(hidden)))}>
                    { format!("+{hidden}") }
                </span>
            }
            for entry in strip.cells.iter().skip(skipped) {
                { cell(store, entry) }
            }
            if is_empty {
                <span class="strip-empty">{ store.word("stage.empty-log") }</span>
            }
        </div>
    }
}

/// The same where there is no room for labels: a stripe a cell, along the card's lower edge.
fn ribbon(strip: &Strip) -> Html {
    html! {
        <div class="card-ribbon">
            for cell in &strip.cells {
                <span class={classes!(tone_class(cell.tone), cell.committed.then_some("cell-committed"))}></span>
            }
        </div>
    }
}

/// How many of the last cells have room beside the number of those that have none.
fn last_that_fit(strip: &Strip, before: usize, variant: Variant) -> usize {
    let Cells { room, least, letter, around, gap } = variant.cells();
    let width = |label: &str| least.max(around + letter * letters(label)) + gap;
    let whole: u32 = strip.cells.iter().map(|cell| width(&cell.label)).sum();
    let all = before + strip.cells.len();
    let mut room = room + gap;
    if before == 0 && whole <= room {
        return all;
    }
    room = room.saturating_sub(letter * letters(&format!("+{all}")) + gap);
    let fits = |cell: &&Cell| {
        let left = room.checked_sub(width(&cell.label));
        room = left.unwrap_or(0);
        left.is_some()
    };
    strip.cells.iter().rev().take_while(fits).count()
}

fn count(number: usize) -> Arg {
    Arg::Number(i64::try_from(number).unwrap_or(i64::MAX))
}

/// A cell, with what it holds as its title.
pub(crate) fn cell(store: &Store, cell: &Cell) -> Html {
    let class = classes!(
        "cell",
        tone_class(cell.tone),
        if cell.committed { "cell-committed" } else { "cell-open" },
        cell.applied.then_some("cell-applied")
    );
    let title = format!("{}: {}", cell.index, store.text(&cell.title));
    html! { <span key={cell.index} {class} {title}>{ cell.label.clone() }</span> }
}

fn foot(store: &Store, card: &Card) -> Html {
    html! {
        <div class="card-foot">
            <span class="card-fields">
                for field in &card.fields {
                    <span class="card-field">
                        <span class="field-name">{ store.text(&field.name) }</span>
                        <span class="field-equals">{ "=" }</span>
                        <span class="field-value">{ store.text(&field.value) }</span>
                    </span>
                }
            </span>
            { health(store, card.health) }
            if let Some(dots) = card.dots {
                { quorum(store, dots) }
            }
        </div>
    }
}

/// What is wrong with the node's clock, processor and disk: its class, what it means, and how it is written.
pub(crate) fn signs(store: &Store, health: Health) -> Vec<(&'static str, &'static str, String)> {
    let Health { skew_ppm, jumped, slow, slow_disk } = health;
    let set = if jumped < 0 { "stage.set-back" } else { "stage.set-forward" };
    let time = |key, time| store.text(&Text::key(key).with("time", Arg::Time(time)));
    let mut signs = Vec::new();
    if skew_ppm != 0 {
        signs.push(("skew", "stage.skewed", skew(skew_ppm)));
    }
    if jumped != 0 {
        signs.push(("jump", "stage.jumped", time(set, jumped.unsigned_abs())));
    }
    if slow > 0 {
        signs.push(("slow", "stage.slow", time("stage.slow-by", slow)));
    }
    if slow_disk > 0 {
        signs.push(("disk", "stage.slow-disk", time("stage.slow-disk-by", slow_disk)));
    }
    signs
}

fn health(store: &Store, health: Health) -> Html {
    let sign = |(key, title, shown): (&'static str, &'static str, String)| {
        html! { <span {key} class="card-skew" title={store.word(title)}>{ shown }</span> }
    };
    signs(store, health).into_iter().map(sign).collect()
}

fn skew(ppm: i32) -> String {
    // Whole percents but for links and scenarios that say otherwise.
    let (sign, ppm) = (if ppm < 0 { '-' } else { '+' }, ppm.unsigned_abs());
    let (percent, rest) = (ppm / 10_000, ppm % 10_000);
    if rest == 0 { format!("{sign}{percent}%") } else { format!("{sign}{percent}.{rest:04}%") }
}

/// A bar with a tick at its limit, in the tone of that class or of what is around it.
pub(crate) fn gauge(store: &Store, gauge: &Gauge, tone: Option<&'static str>) -> Html {
    let ([filled, tick], title) = (gauge.percents(), store.text(&gauge.says));
    let style = format!("--filled:{filled}%;--tick:{tick}%");
    html! { <span class={classes!("gauge", tone)} ~style={style} role="img" aria-label={title.clone()} {title}></span> }
}

/// More dots than these are a gauge.
const DOTS_MAX: u16 = 9;

/// Dots that fill toward the mark after the quorum.
pub(crate) fn quorum(store: &Store, dots: Dots) -> Html {
    let title = Text::key("stage.dots")
        .with("have", Arg::Number(i64::from(dots.have)))
        .with("quorum", Arg::Number(i64::from(dots.quorum)));
    if dots.total > DOTS_MAX {
        let [have, mark, of] = [dots.have, dots.quorum, dots.total].map(u32::from);
        return gauge(store, &Gauge { says: title, have, mark, of }, None);
    }
    let title = store.text(&title);
    html! {
        <span class="dots" role="img" aria-label={title.clone()} {title}>
            for dot in 0..dots.total {
                <span key={dot} class={classes!("dot", (dot < dots.have).then_some("dot-full"), (dot + 1 == dots.quorum).then_some("dot-quorum"))}></span>
            }
        </span>
    }
}
