//! What the figures of load balancing, the chunk store, `MapReduce` and isolation show.
//!
//! `step(scenario, n, viewport)` lays out step n of a scenario's walkthrough. The items of a figure have keys such as
//! `statement/3`, or `link/3/4` for the arrow between two statements.

use super::{page, step, texts};
use consistory_conformance::figures::figure;
use consistory_scene::Tone;
use consistory_scene::figure::{Figure, Ink, Item, Viewport};
use consistory_session::words::Language;

const DESKTOP: Viewport = page(1440.0, 646.0);
const PHONE: Viewport = page(390.0, 570.0);

fn item<'a>(figure: &'a Figure, key: &str) -> &'a Item {
    figure.items().find(|item| item.key == key).expect(key)
}

/// Returns the colour that fills an item.
fn fill(figure: &Figure, key: &str) -> Ink {
    let (ink, _) = item(figure, key).shapes[0].fill.expect(key);
    ink
}

#[test]
fn the_arrows_of_a_dependency_cycle_connect_the_statements_that_cause_it() {
    let (figure, _) = step("isolation/two-deposits", 5, PHONE);
    // A statement shows its text, its number and its result. Keys count from 0, but the shown numbers count from 1.
    assert_eq!(texts(&figure, "statement/3"), ["read x", "4", "100"]);
    assert_eq!(texts(&figure, "link/3/4"), ["T2 misses a write (rw)"]);
    assert_eq!(texts(&figure, "link/4/7"), ["T2 overwrites it (ww)"]);
    let (wide, _) = step("isolation/two-deposits", 4, DESKTOP);
    assert_eq!(texts(&wide, "statement/3")[0], "SELECT v FROM t WHERE k='x'");
}

#[test]
fn an_abort_points_at_the_unseen_write() {
    let address = "#/p/isolation/two-deposits?level=repeatable-read";
    let mut session = consistory_session::open(address).expect(address).session;
    super::seek(&mut *session, 127_000);
    let figure = figure(&*session, None, PHONE, Language::English);
    assert_eq!(texts(&figure, "link/4/7"), ["not in T2's snapshot"]);
    assert!(texts(&figure, "statement/7")[0].starts_with("ERROR: could not serialize access"));
}

#[test]
fn a_statement_is_abbreviated_in_a_narrow_pane() {
    // A shared viewport is one of several panes side by side, as in a comparison.
    let (narrow, _) = step("isolation/two-deposits", 4, Viewport::new(229.0, 420.0).shared());
    assert_eq!(texts(&narrow, "statement/5"), ["update x 120", "waited"]);
}

#[test]
fn requests_queue_at_a_paused_server() {
    let text = "protocol load-balancing\nset servers=2 utilisation=1%\npause n1\nburst 6\nrun 50ms\n";
    let mut session = consistory_session::open_scenario(text).expect("a scenario").session;
    super::seek(&mut *session, 50_000);
    // Processes 0 and 1 are the users and the balancer. So process 2 is the server n1, which gets half of the six
    // requests.
    assert_eq!(texts(&figure(&*session, None, PHONE, Language::English), "load/2"), ["3"]);
}

#[test]
fn a_result_has_the_colour_of_the_version_that_was_read() {
    let (figure, _) = step("isolation/two-deposits", 4, PHONE);
    // `statement/3/0` is the result of statement 3, which has read version 1 of the row and not version 2.
    assert_eq!(fill(&figure, "statement/3/0"), fill(&figure, "version/1"));
    assert_ne!(fill(&figure, "statement/3/0"), fill(&figure, "version/2"));
}

#[test]
fn a_queued_request_is_drawn_equally_wide_under_every_policy() {
    let [round_robin, least_connections] = ["round-robin", "least-connections"].map(|policy| {
        let text = format!("protocol load-balancing\nset policy={policy}\nspeed n4 10%\nrun 3s\n");
        let mut session = consistory_session::open_scenario(&text).expect(policy).session;
        super::seek(&mut *session, 3_000_000);
        let figure = figure(&*session, None, DESKTOP, Language::English);
        // Process 5 is the slow server n4.
        let queue = item(&figure, "queue/5");
        // Each request is a subpath, which starts with the SVG command `M`.
        let requests = queue.shapes.iter().flat_map(|shape| shape.path.matches('M')).count();
        queue.bounds.width / f64::from(u32::try_from(requests).expect("a short queue"))
    });
    assert!((round_robin - least_connections).abs() < 0.01, "{round_robin} and {least_connections}");
}

/// The figure has a row for each server and a column for each chunk. A replica's key is `replica/{server}/{chunk}`.
#[test]
fn the_copy_of_a_chunk_travels_along_the_column_of_that_chunk() {
    let (copying, layer) = step("chunk-store/two-failures", 4, PHONE);
    // Server 3 copies chunk 0 to server 2. The figure labels this chunk "1", and gives it the colour `Epoch(1)`.
    assert_eq!(fill(&copying, "replica/3/0"), Ink::Tone(Tone::Epoch(1)));
    let column = item(&copying, "replica/2/0").bounds.scaled(copying.drawing.scale);
    let copy = layer.tracks.iter().find(|track| !track.is_background).expect("a chunk in flight");
    assert!((copy.route.at(0.5).x - column.centre.x).abs() < 1.0);

    let (repaired, _) = step("chunk-store/two-failures", 5, PHONE);
    assert_eq!(fill(&repaired, "replica/2/0"), Ink::Tone(copy.tone()));
    assert_eq!(texts(&repaired, "replica/2/0"), ["1"]);
}

/// A task's key is `task/{worker}/{task}`. Tasks 0 to 2 are the map tasks M1 to M3, and task 3 is the reduce task R1.
#[test]
fn a_phone_shows_the_input_of_a_map_task_that_is_repeated_after_a_crash() {
    let (figure, _) = step("map-reduce/count-and-recover", 7, PHONE);
    // Worker 3 has lost the task M3, whose input is “to be”. Worker 1 repeats the task, and counts each word once.
    assert_eq!(texts(&figure, "task/3/2").join(" "), "M3 “to be” lost");
    assert_eq!(texts(&figure, "task/1/2").join(" "), "M3 “to be” again be: 1 to: 1");
    // M3's output for R1 (`task/1/2/3`) has the same colour as the first line of R1 (`task/1/3/0`).
    assert_eq!(fill(&figure, "task/1/2/3"), fill(&figure, "task/1/3/0"));
}

/// `task/1/3` and `task/2/3` are the attempts of workers 1 and 2 at the same task, the reduce task R1.
#[test]
fn only_the_committed_attempt_of_a_reduce_task_has_the_counts() {
    let (figure, _) = step("map-reduce/late", 2, PHONE);
    assert_eq!(texts(&figure, "task/1/3").join(" "), "R1 discarded");
    assert_eq!(texts(&figure, "task/2/3")[0], "R1 ✓");
}
