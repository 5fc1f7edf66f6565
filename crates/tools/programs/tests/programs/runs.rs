//! The run of a script can be rewound, branched, inspected and shared.

use crate::{complete, english, logs, options, run, script, seek, solution, verdict};
use consistory_kernel::ProcessId;
use consistory_programs::{
    Address, Engine, EngineLimits, Inspection, Interpreter, LogFile, QuickJs, RaftLogs, Script, Stop, Test, Workload,
};
use consistory_scene::figure::{Figure, Step, Viewport};
use consistory_session::scenario::slices;
use consistory_session::words::Language;
use consistory_session::{Command, EditCommand, Selection, Session};
use std::cell::Cell;
use std::rc::Rc;

const RAFT: &str = "workload=lin-kv node-count=3 time-limit=4 latency-dist=uniform";

fn edit(session: &mut dyn Session, statement: &str) {
    session.apply(Command::Edit(EditCommand::Statement(statement.to_owned()))).unwrap();
}

/// An engine that counts the interpreters that it starts.
struct Counting(Rc<Cell<u32>>);

impl Engine for Counting {
    fn start(&self, limits: EngineLimits) -> Result<Box<dyn Interpreter>, Stop> {
        self.0.update(|count| count + 1);
        QuickJs.start(limits)
    }
}

#[test]
fn opening_and_rewinding_start_no_interpreter() {
    let started = Rc::new(Cell::new(0));
    let mut session =
        slices::complete(Script::new(&solution("raft"), Counting(started.clone())).unwrap().open(&options(RAFT)))
            .unwrap()
            .session;
    assert_eq!(started.get(), 0);
    let digests = [1_000, 3_000, 1_000, 0, 3_000].map(|time| {
        seek(session.as_mut(), time);
        session.digest()
    });
    assert_eq!((digests[0], digests[1], started.get()), (digests[2], digests[4], 3));
}

#[test]
fn the_interpreters_of_a_branch_are_prepared_in_slices() {
    let started = Rc::new(Cell::new(0));
    let program = Script::new(&solution("raft"), Counting(started.clone())).unwrap();
    let mut session = slices::complete(program.open(&options(RAFT))).unwrap().session;
    let mut direct = run(&solution("raft"), RAFT, 0);
    seek(session.as_mut(), 3_000);
    for session in [&mut session, &mut direct] {
        seek(session.as_mut(), 2_000);
        edit(session.as_mut(), "crash n0");
    }
    let inputs = Cell::new(0_u32);
    let is_late = || inputs.replace(inputs.get() + 1) % 10 == 9;
    let slices = (0..1_000).position(|_| Inspection::of(session.as_ref()).unwrap().prepare(&is_late));
    assert!(slices.is_some_and(|slices| slices > 5), "{slices:?}");
    assert_eq!(started.get(), 5, "the two running nodes start again");
    for session in [&mut session, &mut direct] {
        seek(session.as_mut(), 3_500);
    }
    assert_eq!((session.digest(), started.get()), (direct.digest(), 5));
}

#[test]
fn a_branch_equals_a_run_with_its_edits_and_its_link() {
    let [branched, direct] = [3_000, 0].map(|ahead| {
        let mut session = run(&solution("raft"), RAFT, ahead);
        for (time, statement) in [(1_000, "crash n0"), (1_500, "restart n0")] {
            seek(session.as_mut(), time);
            edit(session.as_mut(), statement);
        }
        seek(session.as_mut(), 2_500);
        session
    });
    assert_eq!(branched.digest(), direct.digest());
    assert_ne!(branched.digest(), run(&solution("raft"), RAFT, 2_500).digest());

    let link = format!("https://example.org/{}.", Address::of_run(branched.as_ref()).unwrap());
    let Ok(Address::Shared { options, source, run }) = Address::parse(&link) else { panic!("{link}") };
    let opened = slices::complete(script(&source).open_shared(&options, &run.unwrap())).unwrap();
    assert_eq!((opened.notice, opened.session.digest()), (None, direct.digest()));
    let [shared, original] = [opened.session, direct].map(|mut session| {
        seek(session.as_mut(), 4_000);
        session.digest()
    });
    assert_eq!(shared, original, "the link has the later requests too");
}

#[test]
fn storage_and_logs_survive_a_crash() {
    let source = "const starts = (node.storage.get('starts') ?? 0) + 1; node.storage.set('starts', starts); console.log(starts);";
    let mut session = run(source, "node-count=1 rate=0", 10);
    for (time, crash) in [(20, "crash n0"), (30, "crash n0 lose-disk")] {
        edit(session.as_mut(), crash);
        edit(session.as_mut(), "restart n0");
        seek(session.as_mut(), time);
    }
    assert_eq!(logs(session.as_ref()), ["1", "2", "1"]);
    seek(session.as_mut(), 15);
    assert_eq!(logs(session.as_ref()), ["1", "2"]);
}

#[test]
fn a_message_has_its_type_and_its_line() {
    let source = Workload::Broadcast.starter(Language::English);
    let mut session = run(&source, "workload=broadcast", 16);
    let flights = session.scene().flights.clone();
    seek(session.as_mut(), 1_000);
    let line = |id| Inspection::of(session.as_ref()).unwrap().line(Selection::Message(id)).unwrap() as usize;
    let mut sent: Vec<_> = flights
        .iter()
        .map(|flight| (source.lines().nth(line(flight.id) - 1).unwrap().trim(), english(&flight.name)))
        .collect();
    sent.sort();
    let (response_line, _) = &sent[0];
    let (gossip_line, gossip_name) = &sent[1];
    assert!(
        response_line.contains("broadcast_ok") && gossip_line.starts_with("node.send") && gossip_name == "gossip",
        "{sent:?}"
    );
}

#[test]
fn each_run_has_its_own_message_types() {
    let program = script(
        "for (let i = 0; i < 300; i++) {
            const type = `t${node.ids.length}_${i}`;
            node.on(type, () => {});
            if (node.id === 'n0') node.send('n1', { type });
        }",
    );
    for nodes in [2, 3] {
        let mut session =
            slices::complete(program.open(&options(&format!("rate=0 node-count={nodes}")))).unwrap().session;
        seek(session.as_mut(), 1);
        assert!(session.scene().flights.iter().any(|flight| english(&flight.name) == format!("t{nodes}_299")));
        seek(session.as_mut(), 20);
        let events: Vec<_> = session.events().into_iter().map(|event| event.kind).collect();
        // The run has numbers for only the first types. All later ones are shown as an ellipsis.
        for shown in [session.trace(), format!("{:?}", session.feed(400, true)), format!("{events:?}")] {
            assert!(shown.contains(&format!("t{nodes}_253")) && shown.contains('…'), "{shown}");
        }
    }
}

#[test]
fn a_message_is_labelled_with_its_payload_in_brief() {
    let source = r"node.on('broadcast', (request) => {
            let deep = 1;
            for (let depth = 0; depth < 100; depth++) deep = [deep];
            for (const body of [
                { type: 'ping', msg_id: 4 },
                { type: 'gossip', messages: [1, 2] },
                { type: 'vote', term: 2, granted: true, in_reply_to: 1, from: 'n0' },
                { type: 'deep', deep },
                { type: 'huge', text: 'x'.repeat(100000) },
                { type: 'a\u202e\nb', text: '<b>%{text}' },
            ]) node.send(request.dest === 'n0' ? 'n1' : 'n0', body);
            node.reply(request, { type: 'broadcast_ok' });
        })";
    let session = run(source, "workload=broadcast", 16);
    let labels: Vec<String> = session.messages(false).iter().map(|message| english(&message.label)).collect();
    let deep = format!("deep {}…", "[".repeat(22));
    let expected = [
        "ping",
        "gossip [1,2]",
        "vote term=2, granted=true, …",
        &deep,
        "huge 100 kB",
        r#"a  b "<b>%{text}""#,
        "broadcast_ok",
    ];
    assert_eq!(labels, expected);
}

#[test]
fn a_card_shows_what_the_program_chooses() {
    let source = "node.show({ role: 'leader', term: 3, log: Array(10).fill({ term: 2 }), committed: 9, seen: new Set(['\\ud800']) })";
    let card = run(source, "", 1).card(ProcessId(0)).unwrap();
    assert_eq!(
        [card.name, english(&card.role), english(&card.badge), english(&card.fields[0].value)],
        ["n0", "leader", "term 3", r#"["\ud800"]"#]
    );
    let cells = card.strip.unwrap().cells;
    assert_eq!(
        cells[6..].iter().map(|cell| (cell.index, &*cell.label, cell.committed)).collect::<Vec<_>>(),
        [(9, "2", true), (10, "2", false)]
    );
}

#[test]
fn slicing_does_not_change_a_test() {
    let source = Workload::GCounter.starter(Language::English);
    let stages = [Workload::GCounter.page_options()];
    let mut sliced = Test::new(&script(&source), &stages);
    // `is_due` alternates between false and true, so each call of `advance` makes one step.
    let is_due = Cell::new(false);
    while !sliced.advance(&|| is_due.replace(!is_due.get())) {}
    assert_eq!(verdict(&sliced), verdict(&complete(&source, &stages)));
    assert_eq!(sliced.failed().unwrap().figures.operations(), 4, "one addition and three final reads");
}

#[test]
fn shrinking_removes_additions_with_an_unknown_outcome() {
    let source = "node.on('add', (request) => request.body.delta % 2 && node.reply(request, { type: 'add_ok' }));
        node.on('read', (request) => node.reply(request, { type: 'read_ok', value: 0 }));";
    let test = complete(source, &[options("workload=g-counter client-timeout=0.1")]);
    assert!(test.figures()[0].unknown > 0);
    assert_eq!(test.failed().unwrap().figures.unknown, 0, "{}", verdict(&test));
}

/// The browser tests open the same link, so both engines give this run.
#[test]
fn a_stored_link_keeps_its_run() {
    let Ok(Address::Shared { options, source, run }) = Address::parse(include_str!("../data/stale-read.link")) else {
        panic!()
    };
    let opened = slices::complete(script(&source).open_shared(&options, &run.unwrap())).unwrap();
    assert_eq!(opened.notice, None);
    assert!(
        english(&Inspection::of(opened.session.as_ref()).unwrap().failure().unwrap().text).contains("not linearizable")
    );
}

#[test]
fn a_cluster_of_medium_size_fits_a_phone_with_the_state_of_each_node() {
    let source = format!("{}\nnode.show({{ count: 17 }});", solution("echo"));
    for (nodes, width, height) in [(10, 360.0, 379.0), (25, 360.0, 379.0), (49, 390.0, 570.0)] {
        let session = run(&source, &format!("node-count={nodes}"), 200);
        let viewport = Viewport::new(width, height).without_note().without_buttons();
        let figure =
            Figure::new(&session.scene(), session.diagram(None).as_deref(), viewport, &Step::default(), &english);
        assert_eq!(figure.defects(), [""; 0], "{nodes} nodes");
        assert!(figure.layout.height <= height + 0.5, "{nodes} nodes scroll");
        let counts = figure.items().flat_map(|item| &item.texts).filter(|line| line.text == "17");
        assert_eq!(counts.count(), nodes);
    }
}

/// Executes work slice by slice, and returns its result with the number of slices.
fn in_slices<T>(work: impl Future<Output = T>) -> (T, u32) {
    let mut work = std::pin::pin!(work);
    (1..=u32::MAX).find_map(|count| Some((slices::next_slice(work.as_mut())?, count))).unwrap()
}

#[test]
fn a_long_link_and_a_long_log_open_in_slices() {
    const SLICE_MAX: u32 = 20;
    let played = run(&solution("raft"), RAFT, 20_000);
    let Some(Address::Shared { options, source, run }) = Address::of_run(played.as_ref()) else { panic!("no link") };
    let (opened, count) = in_slices(script(&source).open_shared(&options, &run.unwrap()));
    assert_eq!(opened.unwrap().session.digest(), played.digest());
    assert!(count > 2 && count * SLICE_MAX > played.step().0, "{count} slices for {:?}", played.step());

    let records = 3_000;
    let text = r#"{"raft":0,"members":1,"role":"follower","term":1}"#.to_owned() + "\n";
    let file = LogFile::new("test.log", text.repeat(records as usize).into_bytes()).unwrap();
    let (logs, count) = in_slices(RaftLogs::read(vec![file]));
    assert_eq!(logs.unwrap().lines.understood, records as usize);
    assert!(count * SLICE_MAX > records, "{count} slices");
}
