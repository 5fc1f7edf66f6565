//! The rules in which etcd deliberately differs, and the recorded values that differ as a result.

use crate::Difference;

const WRITES: &str = "etcd writes to disk, and then counts its own vote or copy, in a later step; here in the same";
const IN_FORCE: &str = "etcd goes by a configuration once it is applied; here once it is appended";
const REMOVED: &str = "etcd lets a removed leader lead on; here it steps down";
const REFUSED: &str = "etcd appends an empty entry for a change that it refuses; here nothing is appended";
const LEARNERS: &str = "etcd adds several learners in one joint entry; here each has an entry";
const SNAPSHOTS: &str = "etcd brings a server the log and the first members by a snapshot; here there is none";

/// Each row has a file, the lines of the commands after which values differ, the number of those values, and the
/// reason.
const KNOWN: &[(&str, &[usize], usize, &str)] = &[
    ("async_storage_writes", &[361, 394, 465, 498, 590, 616], 9, WRITES),
    ("async_storage_writes_append_aba_race", &[436, 448, 475, 492], 4, WRITES),
    ("confchange_disable_validation", &[16], 1, WRITES),
    ("confchange_disable_validation", &[36, 44], 2, LEARNERS),
    ("confchange_v1_add_single", &[10, 15], 3, WRITES),
    ("confchange_v1_remove_leader", &[85, 110, 117], 5, IN_FORCE),
    ("confchange_v1_remove_leader", &[146, 246], 5, REMOVED),
    ("confchange_v1_remove_leader_stepdown", &[84, 113, 120, 149], 10, IN_FORCE),
    ("confchange_v2_add_double_auto", &[12, 17], 3, WRITES),
    ("confchange_v2_add_double_auto", &[54, 65, 254, 288], 9, IN_FORCE),
    ("confchange_v2_add_double_implicit", &[14, 19], 3, WRITES),
    ("confchange_v2_add_single_auto", &[12, 17], 3, WRITES),
    ("confchange_v2_add_single_explicit", &[12, 17], 3, WRITES),
    ("confchange_v2_add_single_explicit", &[113, 170], 8, REFUSED),
    ("replicate_pause", &[95], 1, WRITES),
    ("single_node", &[11], 1, WRITES),
    ("snapshot_succeed_via_app_resp", &[50, 71, 97], 3, SNAPSHOTS),
    ("snapshot_succeed_via_app_resp_behind", &[142], 1, SNAPSHOTS),
];

/// Prints a file's differences, grouped by reason. Returns the number of unexpected results.
pub(crate) fn explain(file: &str, mut differences: Vec<Difference>) -> usize {
    let mut unexpected = 0;
    for (_, lines, count, rule) in KNOWN.iter().filter(|(name, ..)| *name == file) {
        let found: Vec<_> = differences.extract_if(.., |difference| lines.contains(&difference.line)).collect();
        print(rule, &found);
        if found.len() != *count {
            println!("  UNEXPLAINED: that rule accounts for {count} values");
            unexpected += 1;
        }
    }
    if !differences.is_empty() {
        print("UNEXPLAINED", &differences);
    }
    unexpected + differences.len()
}

fn print(heading: &str, differences: &[Difference]) {
    println!("  {heading}");
    for Difference { line, node, aspect, theirs, ours } in differences {
        println!("    line {line}, n{node}, {aspect:?}: {theirs} there, {ours} here");
    }
}
