//! What figures show after faults and violations that no scenario has.

use super::{page, texts};
use consistory_conformance::figures::{LANGUAGES, with_wording};
use consistory_kernel::ProcessId;
use consistory_scene::figure::{Figure, Ink, MessageLayer, Partition, Viewport};
use consistory_scene::{Rect, Tone};
use consistory_session::export::svg::Snapshot;

const DESKTOP: Viewport = page(1440.0, 646.0);
const PHONE: Viewport = page(390.0, 540.0);

/// A commit protocol's first message is on its way to a partition.
const STOPPED_WORK: &str = "protocol three-phase-commit
    set nodes=3 clients=1 latency=const:20ms
    partition {rm2} {tm rm1}
    at 10ms client c1 via tm txn write y 8
    run 25ms";

/// The paused picture at the end of a run.
struct Picture {
    figure: Figure,
    layer: MessageLayer,
    partition: Partition,
}

impl Picture {
    fn after(text: &str, viewport: Viewport) -> Self {
        let mut session = consistory_session::open_scenario(text).expect(text).session;
        let until = session.timeline().until;
        super::seek(&mut *session, until);
        let snapshot = Snapshot::of(&*session, None);
        with_wording(&*session, LANGUAGES[0], |wording| {
            let figure = snapshot.figure(viewport, wording);
            let layer = snapshot.messages(&figure, wording);
            let partition = Partition::new(&figure.layout, &session.scene().groups);
            Self { figure, layer, partition }
        })
    }

    fn says(&self, words: &str) -> bool {
        texts(&self.figure, "").iter().any(|text| text.contains(words))
    }

    fn card(&self, index: u16) -> Rect {
        self.figure.layout.rect(ProcessId(index)).expect("the node has a card")
    }

    /// Returns the box of the smaller side's tint.
    fn tint(&self) -> Rect {
        Rect::around_points(&self.partition.sides[1].concat())
    }
}

#[test]
fn an_outage_keeps_its_name_over_the_interval_that_it_hides() {
    let picture = Picture::after("protocol cache\nclient c1 write x 1\nat 200ms crash db\nrun 600ms", DESKTOP);
    assert!(picture.says("crashed"));
}

#[test]
fn a_crashed_tail_serves_no_reads() {
    let running = "protocol chain-replication\nset servers=3\nrun 50ms";
    assert!(Picture::after(running, DESKTOP).says("serves reads"));
    assert!(!Picture::after(&format!("{running}\ncrash n3\nrun 1ms"), DESKTOP).says("serves reads"));
}

#[test]
fn a_new_head_takes_writes_only_once_it_has_the_new_chain() {
    let (figure, _) = super::step("chain-replication/head", 1, DESKTOP);
    let texts = texts(&figure, "");
    assert!(texts.iter().any(|text| text == "Middle"));
    assert!(texts.iter().all(|text| text != "takes writes"));
}

#[test]
fn a_coordinator_that_aborts_does_not_keep_the_border_of_its_last_commit() {
    let text = "protocol paxos-commit
        set nodes=6 clients=1 latency=const:20ms client_retry=10s
        client c1 via tm txn write x 1, write y 2
        at 400ms crash rm1
        at 500ms client c1 via tm txn add x 1, add y 1
        run 350ms";
    let picture = Picture::after(text, DESKTOP);
    assert!(picture.says("aborted"));
    let face = picture.figure.face(ProcessId(0)).expect("the coordinator has a card");
    let mut strokes = face.drawing.items.iter().flat_map(|item| &item.shapes).filter_map(|shape| shape.stroke);
    assert!(strokes.all(|(ink, _)| ink != Ink::Tone(Tone::Good)));
}

#[test]
fn a_message_that_was_sent_out_of_view_starts_on_the_lane_of_its_sender() {
    let text = "protocol broadcast
        set clients=0 latency=const:30ms scripted=on
        delay n1 -> n3 Post 150ms
        at 5ms broadcast n1
        at 50ms broadcast n2
        at 210ms broadcast n1
        at 310ms broadcast n2
        at 430ms broadcast n1
        run 50ms";
    let picture = Picture::after(text, PHONE);
    let drawing = &picture.figure.drawing;
    assert!(!picture.says("[1 0 0]"), "the first send is out of view");
    for trail in &drawing.past().trails {
        let distance = |node: &u16| (picture.card(*node).centre.x - trail.ends[0].x * drawing.scale).abs();
        let nearest = (0..3).min_by(|one, other| distance(one).total_cmp(&distance(other)));
        assert_eq!(nearest.map(ProcessId), Some(trail.processes[0]), "{trail:?}");
    }
}

#[test]
fn a_label_stands_beside_an_arrow_that_it_would_hide() {
    for viewport in [DESKTOP, PHONE] {
        let layer = Picture::after(STOPPED_WORK, viewport).layer;
        let label = layer.labels.iter().find(|label| label.text.contains("Work")).expect("the message has a label");
        let track = layer.track(label.messages[0]).expect("the message has an arrow");
        let middle = track.route.at(0.0).toward(track.cross().expect("the partition stops it"), 0.5);
        assert!(!label.rect.contains(middle), "{label:?}");
    }
}

#[test]
fn the_tint_of_a_side_keeps_to_its_members() {
    let picture = Picture::after("protocol swim\nset nodes=5\npartition {n1 n2} {n3 n4 n5}\nrun 1ms", DESKTOP);
    let members = picture.card(0).union(picture.card(1));
    assert!(picture.tint().encloses(members));
    assert!(members.expanded(picture.card(0).height).encloses(picture.tint()));
}

#[test]
fn a_queue_is_on_the_side_of_its_server() {
    let text = "protocol load-balancing\nset servers=3\nat 100ms partition {n2} {users lb n1 n3}\nrun 1ms";
    let picture = Picture::after(text, DESKTOP);
    assert!(picture.tint().right() > 0.9 * DESKTOP.width, "{:?}", picture.tint());
}

#[test]
fn servers_that_are_cut_off_together_are_adjacent() {
    let text = "protocol load-balancing\nset servers=3\npartition {n1 n3} {users lb n2}\nrun 1ms";
    let picture = Picture::after(text, DESKTOP);
    let [n1, n2, n3] = [2, 3, 4].map(|index| picture.card(index).top());
    assert!(n2 < n1 && n1 < n3);
}

#[test]
fn a_partition_starts_after_the_restart_that_precedes_it() {
    let text = "protocol chandy-lamport
        set nodes=2 scripted=on
        at 10ms crash n1
        at 20ms restart n1
        at 30ms partition {n1} {n2}
        run 1ms";
    let figure = Picture::after(text, DESKTOP).figure;
    let restart = figure.items().find(|item| item.texts.iter().any(|line| line.text == "restart"));
    let restart = restart.expect("the restart is in view").bounds;
    assert!(restart.centre.x < figure.drawing.past().partitions[0].line.left());
}

#[test]
fn an_entry_that_was_chosen_in_two_rounds_stays_solid_after_a_crash() {
    let text = "protocol multi-paxos
        set nodes=3 seed=6 lease=0ms
        workload c1 write=1 think=const:100ms
        at 20ms timeout n1
        at 252.837ms partition {n1 n2} {n2 n3}
        at 539.234ms partition {n1} {n2 n3}
        at 580ms crash n3
        run 1ms";
    let figure = Picture::after(text, DESKTOP).figure;
    let entry = figure.items().find(|item| item.key == "log/2/3").expect("n3 has the entry");
    assert!(entry.shapes.iter().all(|shape| shape.dashes.is_none()));
}

#[test]
fn a_leader_in_a_low_row_keeps_its_role_and_its_term() {
    let session = super::paused_at("raft/figure-8", 480_000);
    for (height, term) in [(180.0, "term 5"), (270.0, "5")] {
        let figure = super::figure(&*session, None, page(390.0, height), LANGUAGES[0]);
        let leader = &figure.face(ProcessId(4)).expect("n5 has a card").drawing.items[0];
        let heading: Vec<&str> = leader.texts.iter().map(|line| &*line.text).collect();
        assert_eq!(heading, ["n5", "Leader", term], "{height}");
    }
}

#[test]
fn a_conflict_shows_the_entry_that_a_leader_has_deleted() {
    let text = "protocol raft
        set nodes=3 latency=const:10ms
        mutant leader-drops-uncommitted
        at 1ms timeout n1
        at 35ms timeout n2
        run 20ms";
    assert_eq!(texts(&Picture::after(text, DESKTOP).figure, "conflict/0"), ["n2 had", "no-op (term 1)"]);
}

#[test]
fn a_conflict_shows_the_entry_that_a_replica_applied_before_it_restarted() {
    let text = "protocol multi-paxos
        set nodes=3 clients=2 latency=const:10ms client_retry=10s
        mutant apply-accepted
        at 1ms timeout n1
        at 60ms partition {n1 c1} {n2 n3 c2}
        at 70ms client c1 via n1 write x 1
        at 900ms partition {n1 n2 n3 c2} {c1}
        at 1s client c2 via n2 write x 2
        at 2s crash n1
        at 2010ms restart n1
        run 0ms";
    let fact = texts(&Picture::after(text, DESKTOP).figure, "conflict/0");
    assert_eq!(fact, ["applied earlier", "x = 1 (round 1)"]);
}
