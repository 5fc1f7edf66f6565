//! Comparisons: their text, opening them, moving and editing all runs together, and their links.

use consistory_kernel::{Edit, MS, MessageAction, MessageId, ProcessId, ProcessStatus, Time};
use consistory_session::analysis::cap::CapOutcome;
use consistory_session::analysis::summary::{ROWS, RunSummary};
use consistory_session::analysis::verdicts::check_history;
use consistory_session::comparison::{ComparedRun, Comparison, ComparisonRun, find};
use consistory_session::scenario::slices::complete;
use consistory_session::views::history::ClientHistory;
use consistory_session::{
    Change, Command, Direction, EditCommand, Session, ViewState, codec, link_from_versioned_bytes, open, open_scenario,
    open_text,
};
use consistory_testing::check_translated;

const PARTITION: &str = "# A partition.
versus primary-backup acks=0, primary-backup, raft
set nodes=5 clients=2 seed=4
at 100ms workload c1 read=1 write=2 every=80ms
at 600ms partition {n1 c1} {n2 n3 n4 n5 c2}
at 2s heal
run 1s
";

fn opened(text: &str) -> ComparisonRun {
    complete(ComparisonRun::from_text(text)).unwrap_or_else(|error| panic!("{error:?} in\n{text}"))
}

fn say(run: &mut ComparisonRun, statement: &str) {
    let command = Command::Edit(EditCommand::Statement(statement.to_owned()));
    run.apply(command).unwrap_or_else(|error| panic!("{statement}: {error:?}"));
}

fn go(run: &mut ComparisonRun, command: Command) -> Time {
    run.apply(command).expect("a move");
    let times: Vec<Time> = run.entries().iter().map(|entry| entry.session.borrow().now()).collect();
    assert!(times.iter().all(|time| *time == times[0]), "one clock: {times:?}");
    run.now()
}

/// Coerces to `dyn Session`, on which the queries are defined.
fn as_run(comparison: &ComparisonRun) -> &dyn Session {
    comparison
}

#[test]
fn a_text_is_printed_as_it_was_written() {
    assert_eq!(Comparison::parse(PARTITION).expect("a comparison").print(), PARTITION);
    let loose = "\n#  One.\n#\nversus raft   batch=2 , raft,\n\nset  nodes=3 # three\nset seed=7\ncursor 20ms\n\
        run 50ms\ncrash n1\nat 60ms   partition { n1 n2 }{n3}\nset loss=1%\nrun 40ms\n";
    let tidy = "# One.\n#\nversus raft batch=2, raft\nset nodes=3 seed=7\nat 50ms crash n1\n\
        at 60ms partition {n1 n2} {n3}\nat 60ms set loss=1%\ncursor 20ms\nrun 40ms\n";
    let comparison = Comparison::parse(loose).expect("a comparison");
    assert_eq!(comparison.print(), tidy);
    assert_eq!(Comparison::parse(tidy).expect("our own text"), comparison);
}

#[test]
fn an_added_step_is_inserted_at_its_time() {
    let mut comparison = Comparison::parse(PARTITION).expect("a comparison");
    comparison.add(600 * MS, "crash   n2").expect("an action");
    comparison.add(5_000 * MS, "heal all").expect("an action");
    let text = comparison.print();
    assert!(text.contains("c2}\nat 600ms crash n2\nat 2s heal\nat 5s heal all\n"), "{text}");
    assert!(!text.contains("run"), "the last step is the end: {text}");
    for bad in ["", "run 5s", "at 5ms heal", "await leader within 1s", "dance", "heal\nrun 3s"] {
        check_translated(&comparison.add(0, bad).expect_err(bad));
    }
    assert_eq!(comparison.print(), text);
}

#[test]
fn errors_have_positions() {
    for (text, line, column, key) in [
        ("", 1, 1, "problem.contest.no_contestants"),
        ("# only a comment", 1, 1, "problem.contest.no_contestants"),
        ("set nodes=3", 1, 1, "problem.scenario.unexpected"),
        ("versus", 1, 1, "problem.contest.count"),
        ("versus raft", 1, 1, "problem.contest.count"),
        ("versus raft, raft, raft, raft, raft, raft, raft, raft, raft", 1, 1, "problem.contest.count"),
        ("versus , raft, raft", 1, 8, "problem.scenario.unexpected"),
        ("versus raft, pastry", 1, 14, "problem.protocol"),
        ("versus raft;chord, raft", 1, 8, "problem.protocol"),
        ("versus raft 3, raft", 1, 13, "problem.scenario.unexpected"),
        ("versus raft acks=1, raft", 1, 18, "problem.parameter.unknown"),
        ("versus raft, raft\nset acks=1", 2, 5, "problem.contest.parameter"),
        ("versus raft, raft\nset nodes=99", 2, 11, "problem.parameter.range"),
        ("versus raft, raft\nset loss=2", 2, 10, "problem.parameter.value"),
        ("versus raft, raft\nmutant no-such-rule", 2, 8, "problem.scenario.unexpected"),
        ("versus raft, raft\nawait leader within 1s", 2, 1, "problem.scenario.unexpected"),
        ("versus raft, raft\nexpect leader", 2, 1, "problem.scenario.unexpected"),
        ("versus raft, raft\nsay raft.start.say.boot", 2, 1, "problem.scenario.unexpected"),
        ("versus raft, raft\nversus raft, raft", 2, 1, "problem.scenario.unexpected"),
        ("versus raft, raft\nat 5ms dance n1", 2, 8, "problem.scenario.unexpected"),
        ("versus raft, raft\nat 5ms/2 heal", 2, 10, "problem.contest.ties"),
        ("versus raft, raft\ncursor 5ms/2", 2, 1, "problem.contest.ties"),
        ("versus raft, raft\nat 50ms heal\nat 20ms heal", 3, 9, "problem.scenario.past"),
        ("versus raft, raft\nheal now", 2, 6, "problem.scenario.surplus"),
        ("versus raft, raft\nrun 1ms\nset nodes=3", 3, 11, "problem.parameter.fixed"),
        // Steps that no participant supports.
        ("versus raft, raft\ncrash n9", 2, 7, "problem.scenario.unexpected"),
        ("versus raft, raft\nclient c1 sing", 2, 11, "problem.operation"),
        ("versus raft, raft\nat 5ms restart n1", 2, 8, "problem.edit.is_up"),
    ] {
        let error = complete(ComparisonRun::from_text(text)).err().unwrap_or_else(|| panic!("{text:?} is accepted"));
        assert_eq!((error.line, error.column, error.text.key), (Some(line), Some(column), key), "{text:?}");
        check_translated(&error);
    }
    let long = format!("versus raft, raft\n{}", "heal\n".repeat(20_000));
    assert_eq!(Comparison::parse(&long).expect_err("too long").text.key, "problem.contest.too_long");
}

#[test]
fn a_participant_skips_steps_that_it_does_not_support() {
    let text = "versus raft nodes=5, raft nodes=3, abd
set seed=1
at 10ms crash n5
at 20ms client c1 append x 3
at 30ms pause n1
";
    let run = opened(text);
    let left_out: Vec<usize> = run.entries().iter().map(|entry| entry.left_out).collect();
    assert_eq!(left_out, [0, 1, 1], "no n5; no append");
    assert_eq!(run.entries()[0].contestant.print(), "raft nodes=5");
    let text = run.entries()[1].session.borrow().scenario_text();
    assert!(!text.contains("crash") && text.contains("pause n1"));
}

#[test]
fn each_participant_is_an_independent_run() {
    let mut run = opened(PARTITION);
    go(&mut run, Command::Seek { to: 1_500 * MS });
    for entry in run.entries() {
        let session = entry.session.borrow();
        let alone = open(&session.link(ViewState::default(), codec())).expect("a link of its own");
        assert_eq!((alone.session.digest(), alone.session.now()), (session.digest(), session.now()));
        assert_eq!(alone.notice, None);
        let text = session.scenario_text();
        assert!(text.starts_with(&format!("protocol {}\nset ", entry.contestant.protocol)), "{text}");
        assert_eq!(open_scenario(&text).expect("our own text").session.digest(), session.digest());
        assert_eq!(session.seed(), 4);
    }
    let [one, other] = [0, 1].map(|index: usize| run.entries()[index].session.borrow().digest());
    assert_ne!(one, other, "acks=0 is another run than the default");
}

#[test]
fn all_runs_move_together() {
    let mut run = opened(PARTITION);
    assert_eq!(run.now(), 0);
    let first = go(&mut run, Command::Step(Direction::Forward));
    let second = go(&mut run, Command::Step(Direction::Forward));
    assert!(0 < first && first < second);
    let digest = run.digest();
    assert_eq!(go(&mut run, Command::Step(Direction::Back)), first);
    assert_eq!(go(&mut run, Command::Step(Direction::Back)), 0);
    assert_eq!(go(&mut run, Command::Step(Direction::Back)), 0);
    assert_eq!(go(&mut run, Command::Seek { to: second }), second);
    assert_eq!(run.digest(), digest);
    assert!((second + 1..599 * MS).contains(&go(&mut run, Command::Play { to: 599 * MS, events: 3 })));
    assert_eq!(go(&mut run, Command::Advance { to: 599 * MS }), 599 * MS);
    assert_eq!(run.next_event().map(|next| next > 599 * MS), Some(true));
    assert_eq!(go(&mut run, Command::Seek { to: 1_000 * MS }), 1_000 * MS);
    let marks = run.timeline().marks;
    let before = marks.iter().map(|mark| mark.time).filter(|time| *time < 1_000 * MS).max().expect("marks");
    assert_eq!(go(&mut run, Command::Jump(Direction::Back)), before);
    let there = go(&mut run, Command::Jump(Direction::Forward));
    assert!(there > before);
    let partition = marks.iter().find(|mark| mark.time == 600 * MS).expect("it is marked, once for all");
    assert_eq!(marks.iter().filter(|mark| mark.time == 600 * MS && mark.kind == partition.kind).count(), 1);
    assert_eq!(go(&mut run, Command::SeekStep { step: partition.step }), 600 * MS);
    assert!(marks.is_sorted_by_key(|mark| mark.time));
    let feed = run.feed(20, false);
    assert!(!feed.is_empty() && feed.len() <= 20);
    assert!(feed.is_sorted_by_key(|line| core::cmp::Reverse(line.time)));
}

#[test]
fn an_edit_applies_to_all_runs_and_the_script_continues() {
    let mut run = opened(PARTITION);
    go(&mut run, Command::Seek { to: 300 * MS });
    let before = as_run(&run).link(ViewState::default(), codec());
    say(&mut run, "crash n2");
    assert_eq!(go(&mut run, Command::Advance { to: 300 * MS }), 300 * MS);
    for entry in run.entries() {
        let scene = entry.session.borrow().scene();
        assert_eq!(scene.card(ProcessId(1)).map(|card| card.status), Some(ProcessStatus::Crashed));
    }
    let text = as_run(&run).scenario_text();
    assert!(text.contains("at 300ms crash n2\nat 600ms partition"), "{text}");
    // A command in one participant's view uses that run's process names.
    let statement = run.statement(2, &EditCommand::Plain(Edit::Pause(ProcessId(3)))).expect("a node has a name");
    assert_eq!(statement, "pause n4");
    say(&mut run, &statement);
    let link = as_run(&run).link(ViewState::default(), codec());
    assert!(link.starts_with("#/v/1") && link != before, "{link}");
    let again = open(&link).expect("our own link").session;
    assert_eq!((again.digest(), again.now()), (run.digest(), 300 * MS));
    assert_eq!(again.scenario_text(), as_run(&run).scenario_text());
    assert_eq!(again.link(ViewState::default(), codec()), link);
    go(&mut run, Command::Advance { to: 700 * MS });
    for entry in run.entries() {
        assert!(!entry.session.borrow().scene().groups.is_empty(), "the scripted partition still happens");
    }
}

#[test]
fn a_rejected_edit_changes_nothing() {
    let mut run = opened(PARTITION);
    go(&mut run, Command::Seek { to: 300 * MS });
    let digest = run.digest();
    let text = as_run(&run).scenario_text();
    let drop = run.statement(2, &EditCommand::Plain(Edit::Message(MessageId(0), MessageAction::Drop)));
    assert_eq!(drop.expect_err("a message id belongs to one run").text.key, "problem.contest.message");
    for (statement, key) in [
        ("restart n1", "problem.edit.is_up"),
        ("crash n6", "problem.scenario.unexpected"),
        ("run 5s", "problem.scenario.unexpected"),
        ("", "problem.scenario.missing"),
    ] {
        let command = Command::Edit(EditCommand::Statement(statement.to_owned()));
        let error = run.apply(command).expect_err(statement);
        assert_eq!(error.text.key, key, "{statement}");
        check_translated(&error);
    }
    assert_eq!((run.digest(), as_run(&run).scenario_text(), run.now()), (digest, text, 300 * MS));
}

#[test]
fn summaries_distinguish_the_runs() {
    let mut run = opened(PARTITION);
    let until = run.comparison().until;
    go(&mut run, Command::Seek { to: until });
    let figures: Vec<RunSummary> =
        run.entries().iter().map(|entry| RunSummary::from_session(&**entry.session.borrow())).collect();
    for summary in &figures {
        assert!(summary.messages > 0 && summary.bytes > summary.messages && summary.operations.ok > 0, "{summary:?}");
        let (median, most) = summary.delays.expect("operations took effect");
        assert!(median <= most && summary.latency.is_some() && summary.unavailable.is_some());
        assert!(summary.violated.is_empty(), "{summary:?}");
    }
    // With a primary that waits for no backup, an operation takes one round trip.
    let mut calm =
        opened("versus primary-backup acks=0, raft\nset latency=const:10ms\nat 600ms client c1 write x 1\nrun 400ms\n");
    go(&mut calm, Command::Seek { to: 1_000 * MS });
    let summary = RunSummary::from_session(&**calm.entries()[0].session.borrow());
    assert_eq!((summary.latency, summary.operations.ok), (Some(20 * MS), 1));
    // The primary waits for no backup, so the partition does not delay it.
    assert_eq!(figures[0].delays.map(|(median, _)| median), Some(0));
    assert!(figures[2].delays.is_some_and(|(median, _)| median >= 2), "there and back: {:?}", figures[2]);
    assert!(ROWS.iter().all(|row| figures.iter().all(|summary| (row.value)(summary).is_some())));
    let none = opened("versus raft, abd\n");
    let none = RunSummary::from_session(&**none.entries()[0].session.borrow());
    assert_eq!((none.delays, none.latency, none.unavailable), (None, None, None));
}

#[test]
fn the_gallery_shows_what_its_summaries_say() {
    let summaries = |id: &str| -> Vec<RunSummary> {
        let mut run = opened(find(id).expect("it is in the gallery").1);
        let to = run.comparison().until;
        go(&mut run, Command::Seek { to });
        run.entries().iter().map(|entry| RunSummary::from_session(&**entry.session.borrow())).collect()
    };
    let metric = |id: &str, name: &str| -> Vec<u64> {
        let value = |run: &RunSummary| run.own.iter().find(|metric| metric.id == name)?.value;
        summaries(id).iter().map(|run| value(run).expect(name)).collect()
    };
    let succeeded = |id: &str| summaries(id).iter().map(|run| run.operations.ok).collect::<Vec<_>>();

    let loses_writes: Vec<bool> = summaries("partition").iter().map(|run| run.lost_writes > Some(0)).collect();
    assert_eq!(loses_writes, [true, false, false]);
    assert_eq!(succeeded("coordinator-before-votes"), [0, 0, 0]);
    assert_eq!(succeeded("coordinator-after-decision"), [1, 0, 1], "3PC aborts");
    assert_eq!(succeeded("majority-side"), [2, 2]);
    let tails = metric("balancers", "p99_ms");
    assert!(tails[1..].iter().all(|tail| *tail < tails[0]), "round robin overloads the slow server: {tails:?}");
    let answered = metric("retry-cures", "answered");
    assert!(answered[1..].iter().all(|cured| *cured > 2 * answered[0]), "{answered:?}");
    let tails = metric("hedging", "p99_ms");
    assert!(2 * tails[1] < tails[0], "{tails:?}");
    assert!(5 * metric("hedging", "repeated")[1] < metric("hedging", "answered")[1], "few requests are hedged");
}

#[test]
fn a_gallery_address_stays_short_until_the_comparison_is_edited() {
    let mut session = open("#/vs/partition?seed=7&t=250ms").expect("an address").session;
    assert_eq!((session.seed(), session.now()), (7, 250 * MS));
    assert_eq!(session.scenario(), Some("partition"));
    assert_eq!(session.link(ViewState::default(), codec()), "#/vs/partition?seed=7&t=250ms");
    session.apply(Command::Seek { to: 0 }).expect("the start");
    assert_eq!(session.link(ViewState::default(), codec()), "#/vs/partition?seed=7");
    session.apply(Command::Edit(EditCommand::Statement("spread".to_owned()))).expect("timers");
    assert!(session.link(ViewState::default(), codec()).starts_with("#/v/1"));
    assert!(session.scenario_text().contains("seed=7") && session.scenario_text().contains("at 0ms spread\n"));
    for (address, key) in [
        ("#/vs/no-such", "problem.scenario"),
        ("#/vs/", "problem.link.damaged"),
        ("#/vs/partition?colour=red", "problem.contest.parameter"),
        ("#/vs/partition?nodes=99", "problem.parameter.range"),
        ("#/v", "problem.link.damaged"),
        ("#/v/", "problem.link.damaged"),
        ("#/v/1", "problem.link.damaged"),
        ("#/v/1AAAA", "problem.link.damaged"),
        ("#/v/9AAAA", "problem.link.newer"),
    ] {
        let error = open(address).err().expect(address);
        assert_eq!((error.text.key, error.line), (key, None), "{address}");
        check_translated(&error);
    }
}

#[test]
fn a_text_that_begins_with_versus_is_a_comparison() {
    assert!(open_text(PARTITION).expect("a comparison").session.as_contest().is_some());
    assert!(open_text("# versus\nprotocol raft\n").expect("a run").session.as_contest().is_none());
    assert!(open_scenario(PARTITION).is_err());
}

#[test]
fn every_released_link_opens() {
    let lines = include_str!("golden-contests.txt").lines().filter(|line| !line.starts_with('%'));
    let texts: Vec<String> = lines
        .map(|link| {
            let session = open(link).unwrap_or_else(|error| panic!("{link}: {error:?}")).session;
            session.scenario_text()
        })
        .collect();
    let expected = [
        "versus raft, primary-backup\nset seed=7\nrun 300ms\n",
        "# Golden.\nversus raft, primary-backup acks=1\nset nodes=3 seed=7\nat 20ms client c1 write x 1\n\
            at 200ms crash n1\nat 250ms partition {n1 n2} {n3}\ncursor 260ms\nrun 300ms\n",
    ];
    assert_eq!(texts, expected);
}

#[test]
fn damaged_links_give_an_error() {
    let link = as_run(&opened(PARTITION)).link(ViewState::default(), codec());
    for length in "#/v/".len()..link.len() {
        if let Err(error) = open(&link[..length]) {
            check_translated(&error);
        }
    }
    assert_eq!(open(&link[..link.len() - 3]).err().map(|error| error.text.key), Some("problem.link.damaged"));
    // Valid checksums around payloads that are not comparisons.
    let hostile: [(&[u8], u8); 6] =
        [(b"", 0), (b"\x05hello", 0), (b"\x02hi!", 0), (b"\xff\xff\xff\xff\x0f", 0), (b"zz", 1), (b"", 2)];
    for (bytes, flag) in hostile {
        let link = link_from_versioned_bytes('1', bytes, flag).replace("#/s/", "#/v/");
        let error = open(&link).err().unwrap_or_else(|| panic!("{bytes:?} {flag} is accepted"));
        check_translated(&error);
    }
    let long = format!("#/v/1{}", "A".repeat(20_000));
    assert_eq!(open(&long).err().map(|error| error.text.key), Some("problem.link.too_long"));
}

/// The CAP outcome follows from the run: one store gives up availability, another consistency, and a run
/// without a partition has no outcome.
#[test]
fn a_partition_shows_which_cap_property_a_store_gives_up() {
    let shown = |id: &str, at: Option<Time>| -> Vec<Option<&str>> {
        let mut comparison = open(&format!("#/vs/{id}")).expect("it is in the gallery").session;
        let to = at.unwrap_or(comparison.timeline().until);
        comparison.apply(Command::Seek { to }).expect("a time of the run");
        let entries = comparison.as_contest().expect("a comparison").entries();
        let classify = |session: &dyn Session| {
            let observed =
                ClientHistory::from_events(session.operation_events(), session.object(), &session.fault_events());
            CapOutcome::classify(&session.availability()?, &check_history(&observed)).map(CapOutcome::id)
        };
        entries.iter().map(|entry| classify(&**entry.session.borrow())).collect()
    };
    assert_eq!(shown("cap", Some(910 * MS)), [Some("unasked"); 3], "a request that has just left is not unanswered");
    assert_eq!(shown("cap", None), [Some("consistent"), Some("consistent"), Some("available")]);
    assert_eq!(shown("nothing-cut", None), [None; 3]);
}

#[test]
fn a_prepared_edit_gives_the_same_runs() {
    let statement = |text: &str| EditCommand::Statement(text.to_owned());
    assert!(opened(PARTITION).prepare(&Change::Edit(statement("crash n2"))).is_none(), "a short comparison needs none");
    let long = PARTITION.replace("run 1s", "run 20s\ncursor 3s");
    let result = |prepared: Option<&str>| {
        let mut run = opened(&long);
        if let Some(prepared) = prepared {
            complete(run.prepare(&Change::Edit(statement(prepared))).expect("a long comparison"));
        }
        run.apply(Command::Edit(statement("crash n2"))).unwrap();
        let cursor = run.now();
        run.apply(Command::Seek { to: 20_000 * MS }).unwrap();
        (cursor, run.digest(), run.scenario_text())
    };
    assert_eq!(result(Some("crash n2")), result(None));
    assert_eq!(result(Some("crash n3")), result(None), "the preparation of another edit is ignored");
}

#[test]
fn a_prepared_return_gives_the_runs_of_the_walkthrough() {
    let long = PARTITION.replace("run 1s", "at 2s say en \"The partition heals.\"\nrun 20s\ncursor 3s");
    let mut run = opened(&long);
    assert!(run.prepare(&Change::ReturnToWalkthrough).is_none(), "it is not interrupted");
    say(&mut run, "crash n2");
    complete(run.prepare(&Change::ReturnToWalkthrough).expect("a long comparison"));
    run.return_to_walkthrough().unwrap();
    assert_eq!(run.now(), 2_000 * MS);
    run.apply(Command::Seek { to: 20_000 * MS }).unwrap();
    assert_eq!(run.digest(), opened(&long.replace("cursor 3s", "cursor 20s")).digest());
}

#[test]
fn a_jump_simulates_no_run_beyond_the_first_notable_event() {
    let mut run = opened("versus raft, heartbeats\nrun 1ms\ncursor 1ms");
    run.apply(Command::Jump(Direction::Forward)).expect("Raft elects a leader");
    let first_mark = run.timeline().marks.iter().map(|mark| mark.time).find(|time| *time > MS);
    assert_eq!(first_mark, Some(run.now()));

    let mut run = opened("versus heartbeats, raft\nat 0ms crash n2\nrun 1ms\ncursor 1ms");
    run.apply(Command::Jump(Direction::Forward)).unwrap();
    let tip = |entry: &ComparedRun| entry.session.borrow().as_run().unwrap().timeline().tip().time();
    assert_eq!(run.entries().iter().map(tip).collect::<Vec<_>>(), [run.now(); 2]);
}
