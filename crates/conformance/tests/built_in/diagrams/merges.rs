//! What the figures of CRDTs and data synchronisation show.
//!
//! `step(scenario, n, viewport)` lays out step n of a scenario's walkthrough. In a key such as `state/1/0`, the first
//! number is the replica, counted from 0. A dashed outline marks a value that is out of date.

use super::{step, texts};
use consistory_scene::figure::{Figure, Item, Viewport};

const VIEW: Viewport = Viewport::new(1440.0, 646.0);

/// Lays out a step of a walkthrough for a desktop.
fn figure(id: &str, number: usize) -> Figure {
    let (figure, _) = step(id, number, VIEW);
    figure
}

fn item<'a>(figure: &'a Figure, key: &str) -> &'a Item {
    figure.items().find(|item| item.key == key).expect(key)
}

fn is_dashed(figure: &Figure, key: &str) -> bool {
    item(figure, key).shapes.iter().any(|shape| shape.dashes.is_some())
}

/// Returns the texts on the tokens of a step's messages. A token is a small picture of the state that a message
/// carries.
fn carried(id: &str, number: usize) -> Vec<String> {
    let (_, layer) = step(id, number, VIEW);
    let items = layer.tracks.iter().filter_map(|track| track.token()).flat_map(|token| &token.items);
    items
        .filter(|item| item.key.starts_with("token/"))
        .flat_map(|item| &item.texts)
        .map(|line| line.text.clone())
        .collect()
}

#[test]
fn a_message_shows_the_state_that_it_will_deliver() {
    // A counter's state has one count per replica. n1 has added 5, and has not yet heard of any addition by n2.
    assert_eq!(carried("crdt-counter/count-per-replica", 3), ["5", "0"]);
    // Each element of the set has a tag. The tag `n1:1` is the first add by n1.
    assert_eq!(carried("crdt-set/tags", 5), ["milk", "n1:1", "milk", "n2:1"]);
    // The message inserts "r", with the id `3.n2`, after the character with the id `2.n1`.
    assert_eq!(carried("crdt-text/character-ids", 4), ["after", "2.n1", "r", "3.n2"]);
    // The first message of a synchronisation carries the hash at the root of the sender's tree.
    let syncing = figure("data-sync/eight-entries", 2);
    let root = item(&syncing, "tree/0/1");
    assert_eq!(carried("data-sync/eight-entries", 2), [&*root.texts[0].text]);
}

#[test]
fn only_what_a_message_will_change_is_previewed() {
    let merging = figure("crdt-counter/count-per-replica", 3);
    // Each replica shows its value. The preview "5 → 7" says that a message in flight will change the value to 7.
    assert_eq!(texts(&merging, "value/"), ["5", "5 → 7"]);
    // A count's key is `state/{replica}/{node that counted}/{whether it counts decrements}`. Replica 1 stores a count
    // for each of the two nodes. Only the count of node 0 will change.
    assert!(is_dashed(&merging, "state/1/0/false") && !is_dashed(&merging, "state/1/1/false"));
    // A state that arrives a second time changes nothing.
    assert_eq!(texts(&figure("crdt-counter/count-per-replica", 4), "value/"), ["5", "7 → 7"]);
    // The naive counter sends totals, so the two replicas will overwrite each other.
    assert_eq!(texts(&figure("crdt-counter/naive", 1), "value/"), ["11 → 12", "12 → 11"]);
    // Nothing is previewed if a partition will stop the messages.
    let during_partition = 156_000;
    assert!(!super::described("crdt-counter/ten-and-one", during_partition).contains('→'));
}

#[test]
fn a_losing_write_and_a_tombstone_stay_in_view() {
    // In a register, a write's key is `state/{replica}/{writer}/{number of the write}`. n1 wrote x = 1 at 40 ms, and
    // n2 wrote x = 2 at 140 ms. Step 3 compares the two timestamps.
    assert_eq!(texts(&figure("crdt-register/timestamps", 3), "state/1/0/1/title"), ["40.0 ms < 140.0 ms"]);
    // In step 5, n1 still shows its own write, which has lost.
    assert_eq!(texts(&figure("crdt-register/timestamps", 5), "state/0/0/"), ["x = 1", "at 40.0 ms", "discarded"]);
    // n1 has removed the "milk" that it added, which leaves a tombstone. The concurrent add by n2 survives.
    assert_eq!(texts(&figure("crdt-set/add-wins", 3), "state/0/"), ["milk", "n1:1", "tombstone", "milk", "n2:1"]);
}

#[test]
fn concurrent_inserts_are_drawn_as_branches_with_the_higher_id_on_top() {
    let merged = figure("crdt-text/milk-and-eggs", 3);
    // A character's id consists of a counter and its writer. Its key is `state/{replica}/{counter}/{writer}`. The first
    // letters of "milk" and "eggs" both have the counter 5.
    let [milk, eggs] = ["state/0/5/1", "state/0/5/0"].map(|key| item(&merged, key).bounds);
    assert!(milk.bottom() < eggs.top());
    // Both branches start at the space after which the two words were inserted.
    let space = item(&merged, "state/0/4/0").bounds;
    assert!(
        ["state/0/5/1/edge", "state/0/5/0/edge"].iter().all(|key| item(&merged, key).bounds.gap(space).abs() < 0.1)
    );
    // Each of the two letters shows its id. A comparison of the ids explains why "m" comes first.
    assert_eq!(texts(&merged, "state/0/5/"), ["m", "5.n2", "5.n2 > 5.n1", "e", "5.n1"]);
}

#[test]
fn entries_are_shaded_once_their_subtrees_have_been_found_equal() {
    let shaded = |number| {
        let figure = figure("data-sync/eight-entries", number);
        let is_shaded = |index: &u32| {
            let entry = item(&figure, &format!("entry/0/{index}")).bounds;
            // The shading is a tinted rectangle around the entries. Its key ends in `/outline`.
            figure.items().any(|item| item.key.ends_with("/outline") && item.bounds.encloses(entry))
        };
        (0..8).filter(is_shaded).collect::<Vec<u32>>()
    };
    assert_eq!(shaded(4), [0, 1, 2, 3]);
    assert_eq!(shaded(5), [0, 1, 2, 3, 4, 6, 7]);
    // In step 1, no hashes have been compared yet, so no subtree is marked as equal or different.
    assert!(!texts(&figure("data-sync/eight-entries", 1), "tree/").concat().contains(['✓', '≠']));
}

#[test]
fn an_entry_is_outdated_by_a_write_but_not_by_corruption() {
    // An entry's key is `entry/{replica}/{index}`. Replica 0 has just written entry 5, which outdates the other copy.
    let written = figure("data-sync/eight-entries", 1);
    assert!(!is_dashed(&written, "entry/0/5") && is_dashed(&written, "entry/1/5"));
    // The copy on replica 1 has been corrupted. That does not outdate the intact copy on replica 0.
    assert!(!is_dashed(&figure("data-sync/bit-rot", 1), "entry/0/0"));
}

#[test]
fn the_bars_for_the_bytes_sent_and_for_a_full_copy_have_the_same_scale() {
    let end = figure("data-sync/eight-entries", 6);
    let [sent, copy] = ["cost/sent", "cost/copy"].map(|key| item(&end, key).bounds.width);
    let header_bytes = 28;
    let hash_bytes = 12;
    let entry_bytes = 72;
    // Five messages carry seven hashes and one entry. A full copy is one message with all eight entries.
    let expected =
        f64::from(5 * header_bytes + 7 * hash_bytes + entry_bytes) / f64::from(header_bytes + 8 * entry_bytes);
    assert!((sent / copy - expected).abs() < 0.001, "{sent} of {copy}");
}

#[test]
fn the_state_of_a_busy_run_fits_its_cards() {
    let setups = [
        ("crdt-counter", "ship=deltas"),
        ("crdt-register", "kind=multi-value"),
        ("crdt-set", "ship=states"),
        ("crdt-text", "ship=operations"),
        ("data-sync", "conflicts=keep-both entries=8"),
        ("data-sync", "method=full"),
    ];
    let mut defects = Vec::new();
    for (protocol, settings) in setups {
        // In a workload, `cas` makes the set remove an element, and makes the text erase a character.
        let mix = if matches!(protocol, "crdt-register" | "data-sync") { "write=1" } else { "write=2 cas=1" };
        for nodes in [1, 2, 3, 5, 9] {
            let workloads = [1, 2, 3].map(|client| format!("workload c{client} {mix} keys=4 think=10ms\n")).concat();
            let text =
                format!("protocol {protocol}\nset nodes={nodes} clients=3 loss=5% {settings}\n{workloads}run 2s");
            let mut session = consistory_session::open_text(&text).expect(protocol).session;
            super::seek(&mut *session, 1_900_000);
            for (view, viewport) in super::VIEWS {
                let defect = super::figure(&*session, None, viewport, super::Language::English).defects().pop();
                defects.extend(defect.map(|defect| format!("{protocol} {settings}, {nodes} nodes, {view}: {defect}")));
            }
        }
    }
    assert!(defects.is_empty(), "{}", defects.join("\n"));
}
