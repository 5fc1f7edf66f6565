//! Exercises that a user enters: lists of positions and names, and gestures on a space-time diagram.

use consistory_scene::figure::{Figure, Step, Viewport};
use consistory_session::words::{Language, sentence};
use consistory_session::{
    Command, EditCommand, Overrides, Session, Source, ViewState, codec, open, open_scenario, open_text, open_with,
};

/// Runs a script that starts with a protocol's id, and whose lines are separated by `; `.
#[track_caller]
fn run(script: &str) -> Box<dyn Session> {
    super::run(&format!("protocol {}", script.replace("; ", "\n")))
}

fn figure(session: &dyn Session, width: f64) -> Figure {
    let translate = |text: &_| sentence(Language::English, text, &|id| format!("n{}", id.0));
    Figure::new(
        &session.scene(),
        session.diagram(None).as_deref(),
        Viewport::new(width, 630.0),
        &Step::default(),
        &translate,
    )
}

fn texts(session: &dyn Session, width: f64) -> Vec<String> {
    figure(session, width).items().flat_map(|item| &item.texts).map(|line| line.text.clone()).collect()
}

const RING: &str = "placement; set ring_size=100 positions=10/60,30,80,55 spare=1 key_names=a:0,b:10,c:11,50,e:60,f:99";

#[test]
fn a_key_belongs_to_the_first_virtual_node_at_or_after_its_position() {
    run(&format!(
        "{RING}; expect owner a n1; expect owner b n1; expect owner c n2; expect owner 50 n1; expect owner e n1; \
         expect owner f n1; expect not owner c n1; expect not stores n1 c; \
         join n4; run 1s; expect owner 50 n4; expect stores n4 50; expect owner e n1; expect moved 1; \
         leave n1; run 1s; expect owner f n2; expect owner e n3; expect placed"
    ));
    run(&format!("{RING} replicas=2; expect owner e n1 n3; expect owner c n2 n1; expect not owner c n2"));
    run(&format!("{RING} scheme=modulo; expect owner a n1; expect owner b n2; expect owner c n3"));
}

#[test]
fn the_ring_shows_names_and_positions() {
    let session = run("placement; set positions=10/75,30,90 spare=1 key_names=苹果:45,60");
    let shown = texts(&*session, 832.0);
    for text in ["苹果 45", "60", "n1: 75"] {
        assert!(shown.iter().any(|line| line == text), "{text} in {shown:?}");
    }
    let described = figure(&*session, 832.0).drawing.description;
    for text in ["n3, 90", "positions 0–99"] {
        assert!(described.iter().any(|line| line.starts_with(text)), "{text} in {described:?}");
    }
    assert_eq!(session.scene().cards[2].badge, consistory_scene::Text::plain("30"));
}

#[test]
fn hashed_servers_and_names_fit_on_a_ring_of_any_size() {
    for size in [1, 2, 7, 100_000] {
        run(&format!(
            "placement; set ring_size={size} points=40 replicas=3 spare=1 key_names=pear,plum; join n5; leave n1; \
             run 2s; expect placed; expect lost 0"
        ));
    }
}

/// Names of a saga's steps, with characters that links, scenarios or HTML must escape.
const STEPS: &str = r#"订机票/退机票, say "hi" {#1} & 5%41/a\b, <b>pay</b>"#;

#[test]
fn names_survive_links_and_scenario_texts() {
    let list = open("#/p/saga").expect("a protocol").session.lists().remove(0);
    let overrides = Overrides { settings: vec![("steps".to_owned(), list.value_of(STEPS))], ..Overrides::default() };
    let session = open_with(Source::Address("#/p/saga/trip"), &overrides).expect("valid names").session;
    assert_eq!(session.lists()[0].entries.join(", "), STEPS);
    let linked = open(&session.link(ViewState::default(), codec())).expect("a valid link").session;
    assert_eq!(linked.lists(), session.lists());
    assert_eq!(open_scenario(&session.scenario_text()).expect("a valid text").session.lists(), session.lists());

    let ring = run(&format!("{RING}; join n4; run 1s"));
    assert_eq!(super::run(&ring.scenario_text()).transcript(), ring.transcript());
    open_text("versus saga steps=\"a b,c\", saga\nrun 1ms").expect("a quoted list in a comparison");
}

#[test]
fn a_saga_shows_the_names_of_its_steps_and_runs_as_without_them() {
    let script = "client c1 txn add x 1, add y 1, add z -1; run 1s";
    let named = run(&format!("saga; set steps=\"订机票/退机票，book a long name, pay\"; {script}"));
    assert_eq!(named.digest(), run(&format!("saga; {script}")).digest());
    for width in [832.0, 390.0] {
        let shown = texts(&*named, width);
        for text in ["订机票 ✓", "退机票 ✓", "book a long name ✓", "pay ✗"] {
            assert!(shown.iter().any(|line| line.rsplit(": ").next() == Some(text)), "{text} in {shown:?}");
        }
    }
}

#[test]
fn the_buttons_of_a_saga_run_its_steps() {
    let mut session = run("saga; set steps=a,b,c,d,e,f");
    for (button, outcome) in [(0, "saga.completes id=1"), (1, "saga.undone id=2")] {
        let consistory_scene::Widget::Offers(offers) = session.board().expect("a board").exhibits.remove(0) else {
            panic!("no buttons");
        };
        let (_, statement) = &offers[button];
        session.apply(Command::Edit(EditCommand::Statement(statement.clone()))).expect("a valid statement");
        session.apply(Command::Advance { to: session.now() + 1_000_000 }).expect("time passes");
        assert!(session.transcript().contains(outcome), "{}", session.transcript());
    }
    assert!(session.transcript().contains("rm6 saga.refuses id=2"));
}

#[test]
fn bad_lists_are_refused_with_a_remedy() {
    let numbers =
        |count: u32, separator| (0..count).map(|number| number.to_string()).collect::<Vec<_>>().join(separator);
    for (protocol, settings, remedy) in [
        ("placement", "positions=10,20/10".to_owned(), "a position of its own"),
        ("placement", "positions=10,-3".to_owned(), "whole number from 0 to 99999"),
        ("placement", "positions=360 ring_size=360".to_owned(), "ring_size to at least 361"),
        ("placement", "ring_size=10 key_names=a:10".to_owned(), "ends at 9"),
        ("placement", "positions=1,2 servers=3".to_owned(), "Leave out servers"),
        ("placement", "key_names=a,b keys=3".to_owned(), "set key_names=numbered"),
        ("placement", "key_names=a:1,a:2".to_owned(), "a name of its own"),
        ("placement", "key_names=a,,b".to_owned(), "1 to 12"),
        ("placement", format!("positions={}", numbers(64, ",")), "too many entries"),
        ("placement", format!("positions={}", numbers(17, "/")), "at most 16"),
        ("placement", format!("key_names={}", numbers(25, ",")), "at most 24"),
        ("saga", format!("steps={}", numbers(7, ",")), "at most 6"),
        ("saga", format!("steps={}", "订".repeat(21)), "1 to 20"),
        ("saga", "steps=a/b/c".to_owned(), "name/compensation"),
        ("saga", "steps=a\u{202e}b".to_owned(), "printable"),
        ("saga", "steps=\"a b".to_owned(), "closing quotation mark"),
        ("saga", "steps=a\nat 1ms set steps=b".to_owned(), "fixed when a run starts"),
    ] {
        let error = open_scenario(&format!("protocol {protocol}\nset {settings}\n")).err().expect(&settings);
        assert!(error.to_string().contains(remedy), "{settings}: {error}");
    }
}

#[test]
fn the_gestures_of_scripted_lanes_are_statements_of_the_protocol() {
    for (protocol, drag) in
        [("clocks", "send n1 n3"), ("broadcast", "broadcast n1"), ("chandy-lamport", "send n1 n3 10")]
    {
        assert_eq!(figure(&*run(protocol), 832.0).drawing.controls, [], "{protocol} is not scripted");
        let mut session = run(&format!("{protocol}; set scripted=on nodes=3"));
        let lanes = figure(&*session, 832.0).drawing.controls;
        assert_eq!((lanes[0].drags[0].as_deref(), lanes[0].drags[2].as_deref()), (None, Some(drag)));
        let gestures = lanes.into_iter().flat_map(|lane| lane.drags.into_iter().chain([lane.click]));
        for statement in gestures.flatten() {
            session.apply(Command::Edit(EditCommand::Statement(statement))).expect(protocol);
        }
    }
}

#[test]
fn chosen_ids_and_initiators_decide_an_election() {
    for (settings, messages) in [
        ("algorithm=ring initiators=n4", 14),
        ("algorithm=ring initiators=N3", 10),
        ("algorithm=ring", 17),
        ("initiators=n3", 4),
        ("initiators=n5", 6),
    ] {
        let session = run(&format!(
            "election; set ids=17,3,42,8,25 latency=const:10ms {settings}; run 1s; expect agreed; expect leader n3; \
             expect election_messages {messages}; crash n3; run 3s; expect agreed; expect leader n5"
        ));
        assert!(session.findings().is_empty(), "{settings}");
        assert!(texts(&*session, 832.0).contains(&"25".to_owned()));
    }
}

#[test]
fn a_snapshot_uses_only_the_listed_channels() {
    let start = "chandy-lamport; set nodes=4 clients=0 latency=const:20ms";
    for channels in ["n1-n2,n2-n3,n3-n4", "n1->n2,n2->n3,n3->n4,n4->n1"] {
        for scripted in ["on", "off"] {
            let session = run(&format!(
                "{start} scripted={scripted} channels={channels}; cut n1 -- n3; cut n2 -- n4; deposit n1 60; \
                 deposit n3 40; at 300ms snapshot n1; send n3 n4 5; send n3 n1 5; await counted 100 within 1s"
            ));
            assert!(session.findings().is_empty(), "{channels}");
            assert!(session.scenario_text().contains(channels));
        }
    }
}

#[test]
fn lists_of_nodes_must_fit_the_run() {
    for (script, cause) in [
        ("election\nset initiators=n6", "“n6” is not a node"),
        ("election\nset ids=4,4", "“4” is not valid"),
        ("chandy-lamport\nset channels=n1-n2,n2->n3", "from n3 to n1"),
        ("chandy-lamport\nset channels=n1-n900", "names n900"),
        ("chandy-lamport\nset channels=n1-n1", "not a channel"),
    ] {
        let error = open_scenario(&format!("protocol {script}")).err().expect(script);
        let message = sentence(Language::English, &error.text, &|id| id.to_string());
        assert!(message.contains(cause), "{message}");
    }
}

#[test]
fn a_write_that_returns_siblings_lets_the_next_replace_them() {
    let steps =
        [("c1", "tea", ""), ("c2", "rice", "tea"), ("c1", "jam", "rice"), ("c2", "oil", "jam"), ("c1", "5", "oil")];
    let writes = steps.map(|(client, value, sibling)| {
        format!("client {client} write cart {value} returning; run 200ms; expect stores all cart {sibling} {value}")
    });
    let session = run(&format!(
        "quorum-store; set nodes=1 versions=dotted; {}; expect history satisfies linearizable",
        writes.join("; ")
    ));
    let shown = texts(&*session, 832.0);
    let values: Vec<&str> = shown.iter().map(|text| text.trim_start_matches("cart = ")).collect();
    assert!(values.windows(2).any(|siblings| siblings == ["oil", "5"]), "{shown:?}");
    assert!(session.scenario_text().contains("write cart oil returning"));
}
