//! Tests the rules that protect PBFT, Zab, Kafka and the cache against old state and repeated messages. Also confirms
//! some known limitations of these protocols, which the catalog's articles describe.
//!
//! In the PBFT scripts, `prepared 1 n4` means that n4 has prepared the request with sequence number 1. `executed` and
//! `stable` take the same arguments.
//!
//! In the Kafka scripts, `leo` is the log end offset, `hw` the high watermark, `isr` the in-sync replicas, and `ctl`
//! the controller.

use super::run;

/// Runs a scenario twice. The first run uses the correct protocol, and must meet the expectations `with_rule`. In the
/// second run, `mutant` disables one of the protocol's rules. That run must meet the expectations `without_rule`.
#[track_caller]
fn check_rule(mutant: &str, scenario: &str, with_rule: &str, without_rule: &str) {
    let (protocol, script) = scenario.split_once('\n').expect("the protocol has a line of its own");
    run(&format!("{scenario}\n{with_rule}"));
    run(&format!("{protocol}\nmutant {mutant}\n{script}\n{without_rule}"));
}

/// Only n4 has prepared the request, and n2 starts view 1 without n4's `ViewChange`. Then n2 crashes, and
/// restarts in view 2. Now n2 receives three delayed `ViewChange` messages for view 1, from n1, n3 and n4. n2 must not
/// start view 1 a second time.
#[test]
fn a_restarted_pbft_primary_does_not_return_to_its_view() {
    check_rule(
        "restart-view",
        "protocol pbft
         set latency=const:10ms view_timeout=5s status_interval=500ms client_retry=50ms
         drop n3 -> n2 Prepare
         drop n4 -> n2 Prepare
         drop n2 -> n3 Prepare
         drop n4 -> n3 Prepare
         drop n2 -> n1 Prepare
         drop n3 -> n1 Prepare
         client c1 write x 1
         run 40ms
         expect prepared 1 n4
         expect not prepared 1 n2
         timeout n3
         timeout n4
         run 1ms
         duplicate n3 -> n2 ViewChange
         hold n3 -> n2 ViewChange
         hold n4 -> n2 ViewChange
         run 10ms
         duplicate n1 -> n2 ViewChange
         hold n1 -> n2 ViewChange
         timeout n2
         await primary n2 within 50ms
         await idle within 1s
         crash n2
         client c1 write x 2
         run 100ms
         timeout n3
         timeout n4
         await idle within 1s
         restart n2
         await executed 2 n2 within 2s
         release n1 -> n2 ViewChange
         release n3 -> n2 ViewChange
         release n4 -> n2 ViewChange
         run 50ms",
        "expect unique-new-view holds",
        "expect unique-new-view violated",
    );
}

/// The Byzantine replica n4 sends n2 a forged checkpoint. Too few replicas have signed it, so n2 must not adopt it.
///
/// A `dormant` Byzantine replica follows the protocol, so the only forgery is the one that `alter` makes.
#[test]
fn a_pbft_checkpoint_needs_more_than_its_senders_signature() {
    check_rule(
        "trust-checkpoints",
        "protocol pbft
         set latency=const:10ms checkpoint_every=1
         byzantine n4 dormant
         cut n1 -> n2
         cut n3 -> n2
         client c1 write x 1
         await executed 1 n4 within 100ms
         alter n4 -> n2 Checkpoint
         run 20ms",
        "expect not stable 1 n2",
        "expect stable 1 n2\nexpect correct-state violated",
    );
}

#[test]
fn a_pbft_prepare_counts_once() {
    check_rule(
        "count-repeats",
        "protocol pbft
         set latency=const:10ms
         cut n3 -> n1
         cut n4 -> n1
         duplicate n2 -> n1 Prepare
         client c1 write x 1
         run 50ms",
        "expect not prepared 1 n1",
        "expect prepared 1 n1",
    );
}

/// The client retries its write of 1, and then writes 2. When the first copy of the write of 1 finally arrives, it must
/// not overwrite the 2.
///
/// `1.3` is a Zab transaction id: the third transaction of epoch 1.
#[test]
fn zab_skips_a_late_copy_of_a_write() {
    check_rule(
        "apply-retries",
        "protocol zab
         set latency=const:10ms client_retry=60ms ping_interval=400ms peer_timeout=1s
         await serving all within 2s
         hold n2 -> n3 Forward
         client c1 via n2 write x 1
         await idle within 500ms
         client c1 via n3 write x 2
         await idle within 100ms
         release n2 -> n3 Forward
         await delivered n3 1.3 within 100ms
         client c1 via n3 read x
         await idle within 100ms",
        "expect returned c1 2\nexpect no-duplicates holds",
        "expect returned c1 1\nexpect no-duplicates violated",
    );
}

/// n1 receives the same `Diff` on two connections, and `NewLeader` only on the second.
#[test]
fn a_zab_follower_discards_the_changes_of_an_unfinished_synchronisation() {
    check_rule(
        "keep-staged",
        "protocol zab
         set latency=const:10ms
         run 500ms
         crash n1
         client c1 via n3 write x 1
         run 500ms
         hold n3 -> n1 NewLeader
         restart n1
         run 70ms
         cut n3 -> n1
         await looking n1 within 1s
         heal
         await serving n1 within 2s",
        "expect logs equal\nexpect primary-order holds",
        "expect primary-order violated",
    );
}

/// n5 reaches only n4, but keeps winning the elections. So there is no leader until n5 crashes.
#[test]
fn zab_has_no_leader_while_the_best_candidate_cannot_reach_a_majority() {
    run("protocol zab
         set nodes=5 latency=const:10ms
         partition {n1 n2 n3 n4} {n4 n5}
         run 10s
         expect not leader
         crash n5
         await leader within 2s");
}

/// n2 fetches a record from the leader n1. Then n3 becomes the leader, and n2 removes the record from its log. When n1
/// leads again, n1 must not assume that n2 still has the record.
#[test]
fn a_kafka_leader_forgets_what_followers_had_in_its_earlier_epoch() {
    check_rule(
        "keep-follower-offsets",
        "protocol kafka
         set latency=const:10ms client_give_up=50ms
         cut n1 -> n3
         client c1 write x 1
         run 60ms
         elect n3
         heal
         await leo n2 0 within 200ms
         cut n2 -> n1
         elect n1
         await leader n1 within 100ms
         client c2 via n1 write x 2
         run 100ms
         expect leo n3 1",
        "expect hw n1 0",
        "expect hw n1 1\nexpect complete-isr violated",
    );
}

#[test]
fn kafka_loses_a_record_with_three_copies_if_the_last_in_sync_replica_loses_its_disk() {
    run("protocol kafka
         set latency=const:10ms min_insync_replicas=2
         client c1 write x 1
         run 100ms
         expect outcome c1 ok
         cut n2 -- ctl
         cut n3 -- ctl
         await isr n1 within 1s
         crash n1 lose-disk
         restart n1
         heal
         run 2s
         expect leo n2 0
         expect leo n3 0
         expect acknowledged-writes-survive violated");
}

#[test]
fn the_database_ignores_a_late_copy_of_an_update() {
    check_rule(
        "repeat-updates",
        "protocol cache
         set latency=const:10ms strategy=write-through client_retry=1s
         hold cache -> db Update
         client c1 write x 1
         client c1 write x 2
         await idle within 1s
         release cache -> db Update
         run 50ms",
        "expect stores db x 2",
        "expect stores db x 1\nexpect no-stale-entry violated",
    );
}

/// The client's third write (to y) is flushed to the database before its second write (to x). Both must be stored.
#[test]
fn write_behind_keeps_a_write_that_is_flushed_after_a_later_one() {
    run("protocol cache
         set latency=const:10ms strategy=write-behind flush_delay=200ms
         client c1 write y 1
         client c1 write x 2
         client c1 write y 3
         run 1s
         expect stores db x 2
         expect stores db y 3");
}

#[test]
fn a_lost_invalidation_is_repeated() {
    check_rule(
        "invalidate-once",
        "protocol cache
         set latency=const:10ms strategy=change-log
         client c1 read x
         await idle within 1s
         drop db -> cache Invalidate
         client c1 write x 1
         run 100ms
         expect differs x
         run 200ms",
        "expect not differs x",
        "expect no-stale-entry violated",
    );
}
