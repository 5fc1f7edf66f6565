//! The cost of the queries that the page repeats during playback. The tests count allocations, which are the same on
//! every machine.

use consistory_kernel::{MS, MarkKind, ProcessId};
use consistory_scene::Text;
use consistory_scene::figure::{Figure, Step, Viewport};
use consistory_session::scenario::TIME_MAX;
use consistory_session::{Command, EditCommand, Session, open_scenario};
use consistory_testing::sampled_scenarios;
use std::hint::black_box;
use std::time::{Duration, Instant};

/// The number of instants at which a scenario is measured.
const INSTANTS: u64 = 4;
/// More events than a diagram looks back on.
const LATER_EVENTS: u32 = 5_000;

fn open(text: &str) -> Box<dyn Session> {
    let mut session = open_scenario(text).expect(text).session;
    let until = session.timeline_outline().until;
    seek(&mut *session, until);
    session
}

fn seek(session: &mut dyn Session, to: u64) {
    session.apply(Command::Seek { to }).expect("the time is part of the run");
}

fn allocations<T>(query: impl FnOnce() -> T) -> u64 {
    allocation_counter::measure(|| drop(black_box(query()))).count_total
}

/// Calls `visit` at a few instants of every gallery scenario, or of those of `PROTOCOL=raft,chord`, and once long after its
/// end.
fn visit_gallery(mut visit: impl FnMut(&'static str, &dyn Session)) {
    for item in sampled_scenarios() {
        let mut session = open(item.text());
        let until = session.now();
        for part in 1..=INSTANTS {
            seek(&mut *session, until * part / INSTANTS);
            visit(item.id, &*session);
        }
        session.apply(Command::Play { to: TIME_MAX, events: LATER_EVENTS }).expect("time passes");
        visit(item.id, &*session);
    }
}

/// Builds the diagram twice. Changing the selection defeats the cache.
fn build_two_diagrams(session: &dyn Session) {
    black_box((session.diagram(Some(ProcessId(0))), session.diagram(None)));
}

/// Lays out the diagram for a desktop. A text stands for itself, so that the cost of translating is left out.
fn lay_out(session: &dyn Session) -> Figure {
    let translate = |text: &Text| text.key.to_owned();
    Figure::new(
        &session.scene(),
        session.diagram(None).as_deref(),
        Viewport::new(1080.0, 700.0),
        &Step::default(),
        &translate,
    )
}

fn query_panels(session: &dyn Session) {
    black_box((session.board(), session.matrix(), session.curve(), session.checks(), session.story()));
    black_box((session.timeline(), session.feed(60, false)));
}

#[test]
fn the_staleness_chart_runs_its_trials_once_per_set_of_parameters() {
    const TRIALS: u64 = 2_000;
    let mut session = open("protocol quorum-store\nset read_quorum=1 write_quorum=1\nrun 100ms");
    let runs_trials = |session: &dyn Session| allocations(|| session.board()) >= TRIALS;
    assert_eq!([runs_trials(&*session), runs_trials(&*session)], [true, false]);
    for statement in ["set write_latency=exp:50ms", "set latency=exp:5ms"] {
        let before = session.board();
        session.apply(Command::Edit(EditCommand::Statement(statement.to_owned()))).expect(statement);
        assert_eq!([runs_trials(&*session), runs_trials(&*session)], [true, false], "{statement}");
        assert_ne!(session.board(), before, "{statement}");
    }
    seek(&mut *session, 50 * MS);
    assert!(!runs_trials(&*session), "after seeking to the first parameters");
}

fn assert_a_repeated_query_only_copies_its_result(id: &str, session: &dyn Session) {
    fn is_copied<T: Clone>(query: impl Fn() -> T) -> bool {
        let result = query();
        allocations(&query) <= allocations(|| result.clone())
    }
    let copied = [
        is_copied(|| session.checks()),
        is_copied(|| session.board()),
        is_copied(|| session.matrix()),
        is_copied(|| session.curve()),
        is_copied(|| session.featured_path()),
    ];
    assert_eq!(copied, [true; 5], "{id}");
}

#[test]
fn the_gossip_model_is_integrated_once_per_set_of_parameters() {
    let mut session = open("protocol epidemics\nset nodes=200 rounds=continuous\nclient c1 write x 1\nrun 300ms");
    seek(&mut *session, 300 * MS);
    // Each step of the integration allocates.
    let integrates = |session: &dyn Session| {
        let cost = allocations(|| session.curve());
        cost >= u64::try_from(session.curve().expect("an update").theory.len()).expect("a length")
    };
    assert!(integrates(&*session));
    seek(&mut *session, 200 * MS);
    assert!(!integrates(&*session), "after the cursor has moved");
    session.apply(Command::Edit(EditCommand::Statement("set k=5".to_owned()))).expect("a parameter");
    assert!(integrates(&*session), "after a parameter has changed");
}

#[test]
fn a_long_run_has_a_bounded_number_of_marks() {
    let session =
        open("protocol raft\nset nodes=3\ninject-faults faults=10000 every=20ms..40ms lasting=10ms..20ms\nrun 60s");
    let marks = session.timeline().marks;
    assert!(marks.is_sorted_by_key(|mark| mark.step));
    let faults: Vec<u32> = marks.iter().filter(|mark| mark.kind == MarkKind::Fault).map(|mark| 1 + mark.more).collect();
    assert!((64..=130).contains(&faults.len()) && faults.iter().sum::<u32>() > 1_000, "{faults:?}");
    assert!(allocations(|| session.timeline_outline()) < 10);
}

#[test]
fn no_scenario_repeats_expensive_work() {
    /// An allocation and the work around it take some tenths of a microsecond, so this is a few milliseconds.
    const ALLOCATIONS_MAX: u64 = 10_000;
    let mut excess = Vec::new();
    visit_gallery(|id, session| {
        assert_a_repeated_query_only_copies_its_result(id, session);
        session.diagram(None);
        query_panels(session);
        let at_rest = allocations(|| (session.scene(), session.diagram(None)));
        assert_eq!(at_rest, 0, "{id} builds its scene or diagram again although nothing has changed");
        let costs = [
            ("diagram", allocations(|| build_two_diagrams(session)) / 2),
            ("layout", allocations(|| lay_out(session))),
            ("panels", allocations(|| query_panels(session))),
        ];
        let costs = costs.into_iter().filter(|(_, cost)| *cost > ALLOCATIONS_MAX);
        excess.extend(
            costs.map(|(what, cost)| format!("{id} at {} µs: {cost} allocations for the {what}", session.now())),
        );
    });
    assert!(excess.is_empty(), "{}", excess.join("\n"));
}

/// Returns the least of a few timings, which discounts interruptions.
fn time<T>(query: impl Fn() -> T) -> Duration {
    let once = |_| {
        let start = Instant::now();
        black_box(query());
        start.elapsed()
    };
    (0..5).map(once).min().unwrap_or_default()
}

/// Prints the scenarios that take longest to build a diagram, to lay it out, and to query the panels.
#[test]
#[ignore = "a benchmark; docs/performance.md has the command"]
fn slowest_scenarios() {
    const SHOWN: usize = 25;
    let mut slowest = std::collections::BTreeMap::<_, [Duration; 3]>::new();
    visit_gallery(|id, session| {
        let times =
            [time(|| build_two_diagrams(session)) / 2, time(|| lay_out(session)), time(|| query_panels(session))];
        for (slowest, time) in slowest.entry(id).or_default().iter_mut().zip(times) {
            *slowest = time.max(*slowest);
        }
    });
    let mut rows: Vec<_> = slowest.into_iter().collect();
    for (column, what) in ["diagram", "layout", "panels"].into_iter().enumerate() {
        rows.sort_by_key(|(_, times)| std::cmp::Reverse(times[column]));
        for (id, times) in rows.iter().take(SHOWN) {
            println!("{what:<8} {id:<48} {:>8} µs", times[column].as_micros());
        }
    }
}
