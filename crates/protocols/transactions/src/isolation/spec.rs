//! The [`Spec`] implementation: metadata, default setup, scenario conditions, and the matrix of anomalies.

use super::key::Key;
use super::language::Value;
use super::short::{KeyType, parse_key};
use super::terminals::Terminals;
use super::{Config, DATABASE, Engine, Isolation, Level, Mutant, oracle, properties};
use consistory_kernel::{ClientPolicy, Setup, World};
use consistory_protocol_api::anomaly_matrix::{AnomalyMatrix, Column, Row};
use consistory_protocol_api::capabilities::{SettingResults, Testing};
use consistory_protocol_api::key_settings::KeySetting;
use consistory_protocol_api::metrics::LiveMetric;
use consistory_protocol_api::notation::NEVER;
use consistory_protocol_api::settings::SettingNotes;
use consistory_protocol_api::{Group, MutantInfo, Names, Property, Spec, default_setup, folder, forward, names_of};
use consistory_scene::Text;

const POSTGRES: &str = "isolation.engine.postgres";
const MYSQL: &str = "isolation.engine.mysql";

/// The anomalies and levels of Kleppmann's test suite Hermitage. Each row has a title, a property, and the scenarios
/// that test it. Where a row has a second scenario, the reading transaction in that scenario also writes.
const MATRIX: AnomalyMatrix = AnomalyMatrix::new(
    &[
        Column::new(POSTGRES, "RC", "isolation.level.read_committed", "engine=postgres&level=read-committed"),
        Column::new(POSTGRES, "RR", "isolation.level.repeatable_read", "engine=postgres&level=repeatable-read"),
        Column::new(POSTGRES, "S", "isolation.level.serializable", "engine=postgres&level=serializable"),
        Column::new(MYSQL, "RU", "isolation.level.read_uncommitted", "engine=mysql&level=read-uncommitted"),
        Column::new(MYSQL, "RC", "isolation.level.read_committed", "engine=mysql&level=read-committed"),
        Column::new(MYSQL, "RR", "isolation.level.repeatable_read", "engine=mysql&level=repeatable-read"),
        Column::new(MYSQL, "S", "isolation.level.serializable", "engine=mysql&level=serializable"),
    ],
    &[
        Row::new("isolation.matrix.dirty_write", "no-dirty-write", &["dirty-write"]),
        Row::new("isolation.property.aborted-read", "aborted-read", &["aborted-read"]),
        Row::new("isolation.property.intermediate-read", "intermediate-read", &["intermediate-read"]),
        Row::new("isolation.property.circular-flow", "circular-flow", &["circular-flow"]),
        Row::new("isolation.property.vanished-transaction", "vanished-transaction", &["half-a-transfer"]),
        Row::new("isolation.property.phantom", "phantom", &["phantom", "phantom-write"]),
        Row::new("isolation.property.lost-update", "lost-update", &["lost-update"]),
        Row::new("isolation.property.read-skew", "read-skew", &["read-skew", "current-read"]),
        Row::new("isolation.property.write-skew", "write-skew", &["write-skew"]),
        Row::new("isolation.property.predicate-skew", "predicate-skew", &["double-booking"]),
    ],
    // The text for a level at which the anomaly occurs only in the row's second scenario.
    "isolation.matrix.partly",
);

impl Spec for Isolation {
    folder!("isolation");
    const PROPERTIES: &'static [Property] = properties::ROWS;
    const MUTANTS: &'static [MutantInfo] = Mutant::ROWS;
    const KEY_SETTINGS: &'static [KeySetting] = &[
        KeySetting::new("engine"),
        KeySetting::new("level").label("isolation.key.level").values(&[
            "read-committed",
            "repeatable-read",
            "serializable",
        ]),
    ];
    const SETTING_RESULTS: SettingResults<Self> = SettingResults {
        metrics: &["aborts"],
        final_state: |world| Some(("isolation.final_rows", Text::plain(super::view::final_rows(world)?))),
        anomaly_matrix: Some(&MATRIX),
    };
    const NODES_MAX: u16 = 1;
    const TESTING: Testing<Self> = Testing {
        random_scripts: &[
            "write x #; write y #",
            "begin; read x; write x #; commit",
            "begin; read all; write y #; commit",
            "begin; read y; write x #; read y; commit",
            "begin; write y #; write x #; commit",
            "begin; write x #; add y #000; rollback",
            "begin; read x for update; update y #; commit",
            "begin; read all for share; update x #; commit",
            "begin; read k..l; insert k# #; commit",
            "begin; read all where value > 9; delete y; insert z #; commit",
            "begin; update x..y # where value < 20; read all; commit",
            "begin serializable; read x; write y #; read all; commit",
            "begin serializable; read all; write x #; commit",
            "begin serializable; read k..l; insert k# #; commit",
        ],
        closing_operation: Some("rollback"),
        // In these operations and scripts, `#` is replaced by a number. For example, the number 7 turns `#000` into 7000.
        explored_operations: &["begin", "read all", "write x #", "write y #", "commit"],
        ..Testing::DEFAULT
    };
    const FIGURES: &'static [LiveMetric<Self>] = &[
        ("cycles", "isolation.metric.cycles", |world| Some(Terminals::of(world).totals.cycles)),
        ("commits", "isolation.metric.commits", |world| Some(Terminals::of(world).totals.commits)),
        ("aborts", "isolation.metric.aborts", |world| Some(Terminals::of(world).totals.aborts)),
    ];

    fn defaults() -> Setup<Self> {
        Setup {
            policy: ClientPolicy { retry_after: NEVER, give_up_after: NEVER },
            ..default_setup(Self::NODES_MAX, Config::default())
        }
    }

    fn setting_notes(_: u16, config: &Config, notes: &mut SettingNotes) {
        // Clock jumps and clock skew have no effect on this protocol.
        notes.ignore(&["jump", "skew"], "isolation.setting.no_clock");
        // `page_locks` has no effect in `MySQL`, so the user gets a warning. An imported SQL script gets no warning,
        // because there it was the importer that switched on `page_locks`. The importer also sets `server_details`.
        let is_imported_script = config.server_details;
        notes.ignore_if(config.engine == Engine::MySql && !is_imported_script, &["page_locks"], "engine");
        if (config.engine, config.level) == (Engine::Postgres, Level::ReadUncommitted) {
            notes.adjust("level", "isolation.setting.read_uncommitted");
        }
    }

    fn names(_: u16, _: &Config) -> Names {
        Names::from_groups(&[Group::single("db")])
    }

    /// Supports these conditions:
    ///
    /// - `value x 1` or `value x nil`: the last committed value of `x`.
    /// - `blocked c1`: client `c1` waits for a lock.
    /// - `sees c1 x 1`: a plain read of `x` by `c1` would now return 1.
    /// - `got c1 x 1`: a result in the last transaction of `c1` has the row `x` with the value 1.
    fn condition(world: &World<Self>, words: &[&str]) -> Option<bool> {
        // `parse` needs the number of clients. Pass a huge number, and check afterwards that the client exists.
        let client_count_max = u16::MAX - 1;
        let client_named =
            |name| names_of(world).parse(client_count_max, name).filter(|id| world.client(*id).is_some());
        let key_named = |word| parse_key(word, KeyType::Text).map(Key::short);
        let key_and_value_columns =
            world.disk(DATABASE).and_then(|disk| disk.catalog(world.config()).tables[0].key_value_columns());
        let value_of = |row: &[Value]| key_and_value_columns.and_then(|[_, value]| row[value].integer());
        match *words {
            ["value", key, value] => {
                let expected = if value == "nil" { None } else { Some(value.parse().ok()?) };
                let stored = world.disk(DATABASE)?.rows.get(&key_named(key)?);
                let row = stored.and_then(|version| version.row.as_ref());
                Some(row.and_then(|row| value_of(row)) == expected)
            }
            ["blocked", client] => {
                let client = client_named(client)?;
                let request = world.node(DATABASE).and_then(|node| node.locks.awaited_by(node.transaction_of(client)?));
                Some(request.is_some())
            }
            ["sees", client, key, value] => {
                let client = client_named(client)?;
                let key = key_named(key)?;
                let seen = world.node(DATABASE).and_then(|node| {
                    let txn = node.transaction_of(client)?;
                    let version = node.store.visible(&key, node.current_snapshot(txn))?;
                    value_of(version.row.as_ref()?)
                });
                Some(seen == Some(value.parse().ok()?))
            }
            ["got", client, key, value] => {
                let value = value.parse().ok()?;
                let rows = Terminals::of(world).returned(client_named(client)?, &key_named(key)?);
                Some(rows.into_iter().any(|row| value_of(row) == Some(value)))
            }
            _ => None,
        }
    }

    /// Checks the only liveness property, `LOCKS_RELEASED`.
    fn eventually(world: &World<Self>, _: usize) -> bool {
        world.node(DATABASE).is_some_and(|database| database.locks.is_empty())
    }

    forward!(oracle => oracle::check);
}
