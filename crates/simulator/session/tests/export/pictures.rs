//! SVG pictures are well formed for any input, and show the state of the run.

use consistory_kernel::{DiskOutcome, Edit, MS, MessageAction, MessageId, ProcessId, StepId, Time};
use consistory_sampling as sampling;
use consistory_scene::{Arg, KeyRing, Scene, Text};
use consistory_session::export::Wording;
use consistory_session::export::svg::{Colours, Slides, Theme, diagram, stage};
use consistory_session::views::events::{Event, EventKind, EventMessage};
use consistory_session::words::Language;
use consistory_session::{Command, EditCommand, Session, open, open_scenario, open_text, words};
use consistory_testing::sampled_scenarios;
use std::collections::BTreeSet;

const TOKENS: &str = include_str!("../../../../../styles/tokens.css");

/// Text that attempts an injection.
const HOSTILE: &str = "<script>&\"'";
const ESCAPED: &str = "&lt;script&gt;&amp;&quot;&#39;";

fn colours(theme: Theme) -> Colours {
    Colours::from_style_sheet(TOKENS, theme).expect("the style sheet has every colour")
}

/// Returns a run with a leader, at a time when messages are in flight.
fn start() -> Box<dyn Session> {
    let mut session = open("#/p/raft/start?seed=7").expect("a gallery address").session;
    advance(&mut *session, 900 * MS);
    for _ in 0..200 {
        if session.scene().flights.len() >= 2 {
            return session;
        }
        advance(&mut *session, MS);
    }
    panic!("no message is ever in flight");
}

fn advance(session: &mut dyn Session, by: Time) {
    let to = session.now() + by;
    session.apply(Command::Advance { to }).expect("time passes");
}

fn edit(session: &mut dyn Session, edit: EditCommand) {
    session.apply(Command::Edit(edit)).expect("a valid edit");
}

/// Calls `draw` with a language's translations and the scene's process names.
pub(crate) fn with_wording<T>(scene: &Scene, language: Language, draw: impl Fn(&Wording<'_>) -> T) -> T {
    let name = |id: ProcessId| {
        let card = scene.card(id).map(|card| card.name.clone());
        let client = || scene.clients.iter().find(|client| client.id == id).map(|client| client.name.clone());
        card.or_else(client).unwrap_or_default()
    };
    let sentence = |text: &Text| words::sentence(language, text, &name);
    draw(&Wording { sentence: &sentence, name: &name })
}

fn stage_of(scene: &Scene, now: Time, language: Language) -> String {
    with_wording(scene, language, |wording| stage(scene, now, wording, &colours(Theme::Light)))
}

pub(crate) fn diagram_of(events: &[Event], scene: &Scene, until: Time, language: Language) -> String {
    let nodes = scene.cards.iter().map(|card| card.id);
    let processes: Vec<ProcessId> = nodes.chain(scene.clients.iter().map(|client| client.id)).collect();
    with_wording(scene, language, |wording| diagram(events, &processes, until, wording, &colours(Theme::Dark)))
}

/// Checks that every tag is closed, every attribute has one value, all XML metacharacters are escaped, and no
/// translation is missing.
fn check(document: &str) {
    let mut rest = document.strip_prefix("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n").expect("a declaration");
    let mut open: Vec<&str> = Vec::new();
    while let Some((text, after)) = rest.split_once('<') {
        check_escaped(text);
        let (tag, following) = after.split_once('>').expect("a tag ends");
        match (tag.strip_prefix('/'), tag.strip_suffix('/')) {
            (Some(name), _) => assert_eq!(open.pop(), Some(name)),
            (None, Some(empty)) => check_attributes(empty),
            (None, None) => {
                check_attributes(tag);
                open.push(tag.split(' ').next().expect("a name"));
            }
        }
        let is_after_the_end = open.is_empty() && !following.trim().is_empty();
        assert!(!is_after_the_end, "there is one element");
        rest = following;
    }
    assert!(open.is_empty() && rest.trim().is_empty(), "{open:?} {rest}");
    assert!(!document.contains(">picture."), "a translation is missing");
    for foreign in ["<script", "href", "url(", "<image", "<foreignObject", "@import"] {
        assert!(!document.contains(foreign), "{foreign}");
    }
}

fn check_attributes(tag: &str) {
    let mut names = BTreeSet::new();
    let (_, mut rest) = tag.split_once(' ').unwrap_or((tag, ""));
    while !rest.is_empty() {
        let (name, after) = rest.split_once("=\"").expect("a value");
        let (value, after) = after.split_once('"').expect("the end of a value");
        assert!(name.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-'), "{name} in {tag}");
        assert!(names.insert(name), "{name} twice in {tag}");
        assert!(!value.is_empty(), "{name} in {tag}");
        check_escaped(value);
        rest = after.trim_start();
    }
}

fn check_escaped(text: &str) {
    assert!(!text.contains(['<', '>', '"', '\'']), "{text}");
    assert!(!text.contains(|character: char| character.is_control() && character != '\n'), "{text:?}");
    for entity in text.split('&').skip(1) {
        let known = ["amp;", "lt;", "gt;", "quot;", "#39;"];
        assert!(known.iter().any(|known| entity.starts_with(known)), "&{entity}");
    }
}

fn occurrences(document: &str, what: &str) -> usize {
    document.matches(what).count()
}

#[test]
fn every_scenario_is_drawn_in_both_languages() {
    for (turn, item) in sampled_scenarios().into_iter().enumerate() {
        let mut session = open_scenario(item.text()).expect(item.id).session;
        let until = session.timeline().until;
        session.apply(Command::Seek { to: until / 2 }).expect("a time of the run");
        let scene = session.scene();
        let events = session.events();
        let board = session.board();
        assert!(board.is_some() || session.state_label().is_none(), "{} has a panel for a board", item.id);
        if let Some(board) = board {
            assert!(board.rows.iter().all(|(_, strips)| strips.len() == board.columns.len()), "{}", item.id);
        }
        for language in sampling::in_turn(turn, [Language::English, Language::Chinese]) {
            let picture = stage_of(&scene, session.now(), language);
            check(&picture);
            let space_time = diagram_of(&events, &scene, until, language);
            check(&space_time);
            for name in scene.cards.iter().map(|card| &card.name).chain(scene.clients.iter().map(|client| &client.name))
            {
                assert!(picture.contains(&format!(">{name}</text>")), "{name} of {}", item.id);
                assert!(space_time.contains(&format!(">{name}</text>")), "{name} of {}", item.id);
            }
        }
    }
}

#[test]
fn the_cluster_view_shows_messages_in_flight() {
    let session = start();
    let scene = session.scene();
    let picture = stage_of(&scene, session.now(), Language::English);
    check(&picture);
    assert_eq!(occurrences(&picture, "class=\"flight"), scene.flights.len());
    let name = with_wording(&scene, Language::English, |wording| (wording.sentence)(&scene.flights[0].name));
    assert!(picture.contains(&format!("{name}</text>")), "{name} is its own label");
    let flying = |picture: &str| {
        let (_, messages) = picture.split_once("class=\"flight").expect("a message");
        messages.split_once(">Time ").expect("the time").0.to_owned()
    };
    let later = stage_of(&scene, session.now() + MS, Language::English);
    assert_ne!(flying(&picture), flying(&later), "messages move between two steps");
}

#[test]
fn the_cluster_view_shows_faults() {
    let mut session = start();
    let before = stage_of(&session.scene(), session.now(), Language::English);
    for class in ["card crashed", "card paused", "cut", "flight held", "cut-off", "rules-off"] {
        assert_eq!(occurrences(&before, &format!("class=\"{class}\"")), 0, "{class}");
    }
    let held = session.scene().flights[0].id;
    edit(&mut *session, Edit::Message(held, MessageAction::Hold).into());
    edit(&mut *session, Edit::Crash(ProcessId(0), DiskOutcome::Kept).into());
    edit(&mut *session, Edit::Pause(ProcessId(1)).into());
    edit(&mut *session, Edit::Skew(ProcessId(4), 150_000).into());
    let groups = vec![vec![ProcessId(0), ProcessId(2)], vec![ProcessId(1), ProcessId(3), ProcessId(4)]];
    edit(&mut *session, Edit::Partition(groups).into());
    edit(&mut *session, Edit::Cut(ProcessId(3), ProcessId(4)).into());
    edit(&mut *session, EditCommand::Statement("mutant vote-twice".to_owned()));
    let picture = stage_of(&session.scene(), session.now(), Language::English);
    check(&picture);
    for class in ["card crashed", "card paused", "cut", "flight held", "cut-off", "rules-off"] {
        assert_eq!(occurrences(&picture, &format!("class=\"{class}\"")), 1, "{class}");
    }
    assert!(picture.contains("+15%") && picture.contains(">n1, n3 cut off</text>"), "{picture}");
}

#[test]
fn a_scene_without_a_diagram_shows_its_key_ring_and_queues() {
    let mut scene = (*start().scene()).clone();
    let topology = |scene: &Scene| {
        let picture = stage_of(scene, start().now(), Language::English);
        let (_, layer) = picture.split_once("class=\"topology\"").expect("a topology");
        layer.split_once("class=\"card").expect("a card").0.to_owned()
    };
    assert_eq!(occurrences(&topology(&scene), "stroke-opacity"), 0);
    scene.key_ring = Some(KeyRing { nodes: vec![0, 1, 2, 3, 4], keys: vec![(1 << 31, "apple".to_owned())] });
    scene.cards[2].pile = vec![10, 20];
    scene.late = vec![(ProcessId(0), ProcessId(1), "80ms".to_owned())];
    for part in [">apple</text>", "stroke-opacity"] {
        assert_eq!(occurrences(&topology(&scene), part), 1, "{part}");
    }
    assert_eq!(occurrences(&stage_of(&scene, start().now(), Language::English), ">80ms</text>"), 1);
}

#[test]
fn the_diagram_has_a_dot_an_arrow_or_a_cross_for_every_event() {
    let mut session = open("#/p/raft/lossy-network").expect("a gallery address").session;
    let until = 400 * MS;
    session.apply(Command::Seek { to: until }).expect("a time of the run");
    let events = session.events();
    let drawn = diagram_of(&events, &session.scene(), until, Language::English);
    check(&drawn);
    let of_kind = |predicate: fn(&EventKind) -> bool| {
        events.iter().filter(|happening| happening.time <= until && predicate(&happening.kind)).count()
    };
    let lost = of_kind(|kind| matches!(kind, EventKind::Lost(_)));
    let received = of_kind(|kind| matches!(kind, EventKind::Received(_)));
    let local = of_kind(|kind| matches!(kind, EventKind::Local));
    assert!(lost > 0 && received > 0 && local > 0, "the run has events of every kind");
    assert_eq!(occurrences(&drawn, "class=\"lost\""), lost);
    assert_eq!(occurrences(&drawn, "class=\"message\""), received);
    assert_eq!(occurrences(&drawn, "class=\"event\""), received + local);
}

/// Returns a local event at the first of two nodes, or a delivery or loss at the second.
fn event(step: u32, time: Time, kind: EventKind, line: &str) -> Event {
    let (process, cause) = match kind {
        EventKind::Local => (ProcessId(0), None),
        EventKind::Received(_) | EventKind::Lost(_) => (ProcessId(1), Some(StepId(0))),
    };
    Event {
        step: StepId(step),
        time,
        kind,
        process: Some(process),
        cause,
        lines: vec![Text::plain(line)],
        is_notable: true,
    }
}

fn message(id: u32, name: &str) -> EventMessage {
    EventMessage { id: MessageId(id), from: ProcessId(0), name: Text::plain(name) }
}

fn two_nodes(events: &[Event], until: Time) -> String {
    with_wording(&Scene::default(), Language::English, |wording| {
        diagram(events, &[ProcessId(0), ProcessId(1)], until, wording, &colours(Theme::Light))
    })
}

#[test]
fn all_text_is_escaped() {
    let events = [
        event(0, 1, EventKind::Local, HOSTILE),
        event(1, 20 * MS, EventKind::Received(message(0, HOSTILE)), HOSTILE),
        event(2, 40 * MS, EventKind::Lost(message(1, HOSTILE)), "\u{0}\u{7}\n"),
    ];
    let drawn = two_nodes(&events, 50 * MS);
    check(&drawn);
    // As the title and the caption of both events, and as the title and the label of both messages.
    assert_eq!(occurrences(&drawn, ESCAPED), 8);
    let session = start();
    let mut scene = (*session.scene()).clone();
    HOSTILE.clone_into(&mut scene.cards[0].name);
    scene.cards[1].role = Text::plain(HOSTILE);
    scene.flights[0].name = Text::plain(HOSTILE);
    scene.flights[0].letter = '<';
    let picture = stage_of(&scene, session.now(), Language::English);
    check(&picture);
    assert!(picture.contains(ESCAPED));
}

#[test]
fn dense_events_move_apart_for_their_captions() {
    let dense: Vec<Event> =
        (0..10).map(|step| event(step, u64::from(step), EventKind::Local, &format!("label {step}"))).collect();
    let drawn = two_nodes(&dense, MS);
    check(&drawn);
    let labels = |drawn: &str| (0..10).filter(|step| drawn.contains(&format!(">label {step}</text>"))).count();
    assert_eq!(labels(&drawn), 10);
}

#[test]
fn a_long_run_is_truncated_with_a_note() {
    let event = |step: u32| event(step, u64::from(step) * MS, EventKind::Local, "tick");
    let events: Vec<Event> = (0..2_100).map(event).collect();
    let drawn = two_nodes(&events, 10_000 * MS);
    check(&drawn);
    assert_eq!(occurrences(&drawn, "class=\"event\""), 2_000);
    let message = Text::key("picture.truncated").with("count", Arg::Number(2_000)).with("hidden", Arg::Number(100));
    let message = with_wording(&Scene::default(), Language::English, |wording| (wording.sentence)(&message));
    assert!(drawn.contains(&format!(">{message}</text>")), "{message}");
    assert!(!two_nodes(&events[..2_000], 10_000 * MS).contains(&message));
    check(&two_nodes(&[], 0));
}

#[test]
fn slides_include_a_violation_after_the_cursor() {
    let text = "protocol crdt-counter\nset nodes=2 ship=operations latency=const:15ms\nmutant naive\n\
        at 0ms client c1 add 1\nat 0ms client c2 add 2\nrun 100ms";
    let mut session = open_text(text).expect("a scenario").session;
    let mut steps_at = |to| {
        session.apply(Command::Seek { to }).expect("a time of the run");
        with_wording(&session.scene(), Language::English, |wording| {
            Slides::new(&*session, None, wording, &colours(Theme::Light)).expect("a small cluster").steps().to_vec()
        })
    };
    let all = steps_at(100 * MS);
    assert!(all.iter().any(|step| step.text.key == "feed.broken"), "{all:?}");
    assert_eq!(steps_at(0), all);
}

#[test]
fn the_same_run_gives_the_same_pictures() {
    let draw = || {
        let session = start();
        let scene = session.scene();
        let now = session.now();
        let events = session.events();
        (stage_of(&scene, now, Language::English), diagram_of(&events, &scene, now, Language::English))
    };
    assert_eq!(draw(), draw());
}

#[test]
fn a_theme_is_read_from_the_style_sheet() {
    assert_ne!(colours(Theme::Light), colours(Theme::Dark));
    assert_eq!(Colours::from_style_sheet("", Theme::Light), None);
    let palette = |name: &str| Some(format!("rgb({}, 0, 0)", name.len()));
    assert!(Colours::read(&palette).is_some());
    assert_eq!(Colours::read(&|name| palette(name).filter(|_| name != "tone-bad-upon")), None);
}
