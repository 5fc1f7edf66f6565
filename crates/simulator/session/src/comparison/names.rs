//! Display names for the systems in a comparison.

use crate::scenario::assignments;
use crate::scenario::parameters::ParameterInfo;
use crate::words::args::list;
use consistory_kernel::{Choice, ParameterKind};
use consistory_protocol_api::AnySpec;
use consistory_scene::{Arg, Text, text};

/// Configurations that have an established name: the protocol, its settings and the translation key.
const NAMED: &[(&str, &str, &str)] = &[
    ("primary-backup", "acks=0", "system.async"),
    ("primary-backup", "acks=1", "system.semi_sync"),
    ("primary-backup", "acks=4", "system.four_acks"),
    ("primary-backup", "acks=2 failover=manual", "system.two_acks"),
    ("primary-backup", "acks=0 reads=anywhere failover=manual", "system.backup_reads"),
    ("quorum-store", "hinted_handoff=off", "system.strict_quorum"),
    ("quorum-store", "read_quorum=1 write_quorum=1", "system.one_one"),
    ("quorum-store", "read_quorum=1 write_quorum=3 hinted_handoff=off", "system.one_three"),
    ("saga", "style=saga", "system.saga"),
    ("saga", "style=tcc", "system.tcc"),
    ("data-sync", "method=full compression=on", "system.compressed"),
    ("load-balancing", "budget=0%", "system.no_budget"),
    ("load-balancing", "budget=10%", "system.retry_budget"),
    ("load-balancing", "breaker=5", "system.circuit_breaker"),
    ("load-balancing", "queue=3", "system.load_shedding"),
    ("load-balancing", "hedge=0ms", "system.no_hedging"),
    ("load-balancing", "hedge=60ms", "system.hedging"),
    ("swim", "suspicion=1", "system.swim"),
    ("swim", "suspicion=1 lifeguard=on", "system.lifeguard"),
    ("isolation", "engine=postgres level=read-committed", "system.postgres_read_committed"),
    ("isolation", "engine=postgres level=repeatable-read", "system.postgres_repeatable_read"),
    ("isolation", "engine=postgres level=serializable", "system.postgres_serializable"),
    ("isolation", "engine=mysql level=read-committed", "system.mysql_read_committed"),
    ("isolation", "engine=mysql level=repeatable-read", "system.mysql_repeatable_read"),
    ("isolation", "engine=mysql level=serializable", "system.mysql_serializable"),
    ("raft", "nodes=3", "system.raft_three"),
    ("multi-paxos", "nodes=3", "system.multi_paxos_three"),
    ("zab", "nodes=3", "system.zab_three"),
    ("kafka", "servers=3", "system.kafka_three"),
    ("pbft", "nodes=4", "system.pbft_four"),
    ("spanner", "drift_bound=1%", "system.low_drift"),
    ("spanner", "drift_bound=10%", "system.high_drift"),
];

/// Returns a participant's name: an established one, or else its protocol followed by its settings in words. The
/// protocol is omitted if all participants share it.
pub(super) fn participant_name(
    spec: &AnySpec,
    parameters: &[ParameterInfo],
    settings: &[(String, String)],
    all_same_protocol: bool,
) -> Text {
    let text = assignments(settings);
    if let Some((.., key)) = NAMED.iter().find(|(protocol, named, _)| *protocol == spec.id && *named == text) {
        return Text::key(key);
    }
    let title = (!all_same_protocol).then(|| Text::key(spec.title));
    let parts = title.into_iter().chain(settings.iter().map(|(name, value)| setting(parameters, name, value)));
    let join = |first, second| text!("system.list", first, second);
    parts.reduce(join).unwrap_or_else(|| Text::key(spec.title))
}

/// Returns the name of a run beside another of the same protocol: the settings in which it differs, each with its label.
pub(super) fn variant_name(spec: &AnySpec, parameters: &[ParameterInfo], settings: &[(String, String)]) -> Text {
    let parts = settings.iter().map(|(name, value)| labelled_setting(parameters, name, value));
    list(parts).unwrap_or_else(|| Text::key(spec.title))
}

/// Describes one setting with the labels of the Parameters panel.
fn setting(parameters: &[ParameterInfo], name: &str, value: &str) -> Text {
    let choices = choices(parameters, name);
    match choices.iter().find(|choice| choice.name == value) {
        // Only the label of a two-way switch, such as "on", needs the parameter's name.
        Some(choice) if choices.len() > 2 => Text::key(choice.label),
        _ => labelled_setting(parameters, name, value),
    }
}

fn choices(parameters: &[ParameterInfo], name: &str) -> &'static [Choice] {
    match parameters.iter().find(|parameter| parameter.name == name).map(|parameter| &parameter.kind) {
        Some(ParameterKind::Choice(choices)) => choices,
        _ => &[],
    }
}

fn labelled_setting(parameters: &[ParameterInfo], name: &str, value: &str) -> Text {
    let choice = choices(parameters, name).iter().find(|choice| choice.name == value);
    let value = choice.map_or_else(|| Arg::Plain(value.to_owned()), |choice| Arg::Word(choice.label));
    let label = match parameters.iter().find(|parameter| parameter.name == name) {
        Some(parameter) => parameter.label.clone(),
        None if name == "mutant" => Text::key("system.mutant"),
        None => Text::plain(name),
    };
    text!("system.setting", name = label, value)
}
