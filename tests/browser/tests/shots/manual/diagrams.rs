//! The pictures of `docs/diagrams.md`.

use consistory_browser_tests::sites;

use super::camera::{CAPTIONED, Camera, DIAGRAM, NARROW_WINDOW};

/// For each picture: its name, the scenario and time that it shows, and the selector of the photographed elements.
const FIGURES: [(&str, &str, &str); 10] = [
    ("diagram-replicas", "quorum-store/quorums-overlap?t=127ms", DIAGRAM),
    ("diagram-lanes", "two-phase-commit/both-or-neither?t=239ms", DIAGRAM),
    ("diagram-space-time", "clocks/happened-before?t=115ms", DIAGRAM),
    ("diagram-fan", "load-balancing/slow-server?t=647273us", DIAGRAM),
    ("diagram-tiles", "crdt-set/tags?t=355ms", DIAGRAM),
    ("diagram-ring", "chord/hop-by-hop?t=39ms", CAPTIONED),
    ("diagram-logs", "raft/log-replication?t=295ms", CAPTIONED),
    ("diagram-responses", "raft/log-replication?t=305ms", DIAGRAM),
    ("diagram-partition", "raft/stale-leader?t=487885us", DIAGRAM),
    ("diagram-violation", "paxos/disjoint-quorums?t=10s", CAPTIONED),
];

#[test]
#[ignore = "rewrites docs/images"]
fn figures() {
    let camera = Camera::start(sites::plain());
    for (name, scenario_and_time, selector) in FIGURES {
        camera.open(&format!("#/p/{scenario_and_time}"), NARROW_WINDOW).wait_until_paused();
        camera.take(name, selector);
    }
}

/// Shows how one diagram adapts to a phone's window of decreasing height.
#[test]
#[ignore = "rewrites docs/images"]
fn fitting() {
    const PHONE_WIDTH: u32 = 360;
    let camera = Camera::start(sites::plain());
    for (name, height) in [("fitting-tall", 740), ("fitting-short", 500), ("fitting-cards", 400)] {
        camera.open("#/p/quorum-store/quorums-overlap?t=127ms", [PHONE_WIDTH, height]).wait_until_paused();
        camera.take(name, DIAGRAM);
    }
}
