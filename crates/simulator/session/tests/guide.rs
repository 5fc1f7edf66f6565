//! The guide's stored results are current, and the advice that follows from them agrees with the literature.

use consistory_scene::Arg;
use consistory_session::comparison::ComparisonRun;
use consistory_session::guide::{Advice, Rejection, Requirements, SEEDS, TOPICS, WORDS};
use consistory_session::scenario::slices::complete;
use consistory_session::words::{Language, sentence};
use consistory_session::{Command, Session, open_scenario};
use consistory_testing as _;

mod stored {
    use super::TOPICS;
    use consistory_sampling as sampling;
    use std::path::Path;

    /// Simulates each topic again and compares the result with its file. `UPDATE_EXPECT=1` rewrites the files; the other
    /// tests see the new results when they are next compiled.
    #[test]
    fn results_are_current() {
        for topic in sampling::of(TOPICS) {
            let simulated = topic.simulate().expect("the scripts are valid");
            let file = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("src/guide/topics/results/{}.txt", topic.id));
            if std::env::var_os("UPDATE_EXPECT").is_some() {
                std::fs::write(&file, &simulated).expect("a writable checkout");
            }
            let stored = std::fs::read_to_string(&file).unwrap_or_default().replace("\r\n", "\n");
            assert!(stored == simulated, "{} is out of date; run `cargo xtask bless`", file.display());
        }
    }
}

/// Returns every selection of every topic.
fn selections() -> impl Iterator<Item = Requirements> {
    let of_topic =
        |topic: usize| (0..1 << TOPICS[topic].trials.len()).step_by(2).map(move |needs| Requirements { topic, needs });
    (0..TOPICS.len()).flat_map(of_topic)
}

fn parse(text: &str) -> Requirements {
    let requirements = Requirements::parse(text);
    assert_eq!(requirements.text(), text);
    requirements
}

fn candidate_id(requirements: Requirements, candidate: usize) -> &'static str {
    TOPICS[requirements.topic].candidates[candidate].0.rsplit('.').next().expect("a key")
}

/// Returns the ids of the candidates that meet all the requirements.
fn qualified(requirements: Requirements) -> Vec<&'static str> {
    let outcomes = requirements.advise().outcomes;
    let candidates = (0..outcomes[0].len()).filter(|candidate| requirements.unmet(&outcomes, *candidate).is_empty());
    candidates.map(|candidate| candidate_id(requirements, candidate)).collect()
}

fn english(key: &str) -> &'static str {
    WORDS.template("en", key).unwrap_or_else(|| panic!("{key} is not translated"))
}

/// Opens a comparison at its end.
fn finished(text: &str) -> ComparisonRun {
    let mut run = complete(ComparisonRun::from_text(text)).unwrap_or_else(|error| panic!("{text}{error:?}"));
    run.apply(Command::Seek { to: run.comparison().until }).expect("a time of the run");
    run
}

#[test]
fn requirements_admit_the_textbook_candidates() {
    let cases: [(&str, &[&str]); 26] = [
        ("consistency.fresh", &["raft", "abd"]),
        ("consistency.cut", &["quorum", "crdt"]),
        ("consistency.durable", &["raft", "abd"]),
        ("consistency.cut.local", &["quorum", "crdt"]),
        ("consistency.fresh.durable.seat", &["raft"]),
        ("sync.thin.far.conflicts", &["delta-both"]),
        ("transactions.isolated", &["two", "three", "paxos"]),
        ("transactions.coordinator", &["three", "paxos"]),
        ("transactions.cut", &["two", "paxos", "saga"]),
        ("transactions.unlocked", &["saga"]),
        ("transactions.isolated.coordinator.cut", &["paxos"]),
        ("placement.grow.shrink", &["points", "maglev", "rendezvous"]),
        ("placement.grow.shrink.even", &["points", "maglev", "rendezvous"]),
        ("storage.rack", &["serial", "racks"]),
        ("storage.pair.rack.quick", &["racks"]),
        ("load.slow.sticky", &["bounded"]),
        ("load.stale.hot", &["turn", "two"]),
        ("members.quick.jitter", &["phi"]),
        ("members.link.many", &["swim"]),
        ("members.quick.many", &[]),
        ("cache.race.stampede", &["leases", "memcache", "through", "behind"]),
        ("cache.race.replica", &["memcache"]),
        ("cache.durable.writer", &["memcache", "through"]),
        ("isolation.report.update", &["postgres-repeatable-read", "postgres-serializable", "mysql-serializable"]),
        ("isolation.skew", &["postgres-serializable", "mysql-serializable"]),
        ("isolation.skew.unblocked", &["postgres-serializable"]),
    ];
    for (text, expected) in cases {
        assert_eq!(qualified(parse(text)), expected, "{text}");
    }
}

/// A user selects a requirement by its text, before seeing the threshold in the table.
#[test]
fn a_requirement_states_its_threshold() {
    let numbers = |text: &str| -> Vec<f64> {
        let text = text.replace(',', "");
        text.split(|sign: char| !sign.is_ascii_digit() && sign != '.').filter_map(|word| word.parse().ok()).collect()
    };
    let mut stated = 0;
    for (index, topic) in TOPICS.iter().enumerate() {
        for (trial, row) in topic.trials.iter().zip(Requirements { topic: index, needs: 0 }.advise().outcomes) {
            let Some(("value", Arg::Text(limit))) = row[0].bar.args.last() else { continue };
            let limit = sentence(Language::English, limit, &|id| id.to_string());
            let Some(limit) = numbers(&limit).pop().filter(|limit| *limit > 0.0) else { continue };
            for language in ["en", "zh"] {
                let text = WORDS.template(language, trial.name).expect("it is translated");
                assert!(numbers(text).contains(&limit), "“{text}” does not state {limit}");
            }
            stated += 1;
        }
    }
    assert!(stated >= 13, "only {stated} thresholds were found");
}

#[test]
fn at_equal_cost_the_more_capable_candidate_is_recommended() {
    for (text, expected) in [
        ("transactions.coordinator", "paxos"),
        ("transactions.isolated.coordinator", "paxos"),
        ("storage.pair", "racks"),
        ("storage.quick", "racks"),
    ] {
        let requirements = parse(text);
        assert_eq!(candidate_id(requirements, requirements.advise().best), expected, "{text}");
    }
}

#[test]
fn no_recommendation_is_beaten_at_equal_cost() {
    for requirements in selections() {
        let Advice { outcomes, best, .. } = requirements.advise();
        for rival in 0..outcomes[0].len() {
            let context = format!("{}: {}", requirements.text(), candidate_id(requirements, rival));
            let unmet = |candidate| requirements.unmet(&outcomes, candidate).len();
            assert!(unmet(best) <= unmet(rival), "{context}");
            let is_no_worse = outcomes[0][rival].value <= outcomes[0][best].value
                && outcomes.iter().all(|row| row[rival].is_met >= row[best].is_met);
            assert!(!is_no_worse || outcomes.iter().all(|row| row[rival].is_met == row[best].is_met), "{context}");
        }
    }
}

#[test]
fn each_other_candidate_is_rejected_for_a_reason_that_its_results_show() {
    let requirements = parse("transactions.isolated.coordinator");
    let advice = requirements.advise();
    let reason = |(candidate, rejection)| {
        let (kind, trial) = match rejection {
            Rejection::Fails(trial) => ("fails", trial),
            Rejection::Beaten(trial) => ("beaten", trial),
            Rejection::NoCheaper => ("costs", 0),
        };
        (candidate_id(requirements, candidate), kind, TOPICS[requirements.topic].trials[trial].name)
    };
    assert_eq!(
        advice.rejections.into_iter().map(reason).collect::<Vec<_>>(),
        [
            ("two", "fails", "guide.transactions.coordinator"),
            ("three", "beaten", "guide.transactions.cut"),
            ("saga", "fails", "guide.transactions.isolated")
        ]
    );
}

/// Bounded-load hashing copes with a hot key only while it knows the current loads.
#[test]
fn requirements_are_tested_together() {
    assert!(qualified(parse("load.stale")).contains(&"bounded"));
    assert!(qualified(parse("load.hot")).contains(&"bounded"));
    assert!(!qualified(parse("load.stale.hot")).contains(&"bounded"));
}

#[test]
fn adding_a_requirement_never_hides_a_failure() {
    for requirements in selections() {
        for trial in requirements.required() {
            let fewer = Requirements { needs: requirements.needs ^ 1 << trial, ..requirements };
            let before = qualified(fewer);
            assert!(
                fewer.advise().replicas < requirements.advise().replicas
                    || qualified(requirements).iter().all(|candidate| before.contains(candidate)),
                "{}",
                requirements.text()
            );
        }
    }
}

#[test]
fn a_requirement_is_met_only_if_every_seed_passes() {
    const { assert!(SEEDS >= 20) };
    for requirements in selections() {
        let Advice { outcomes, evidence, .. } = requirements.advise();
        assert!(outcomes[0].iter().all(|cost| cost.value.is_some()), "{}", requirements.text());
        for (outcome, evidence) in outcomes.iter().flatten().zip(evidence.iter().flatten()) {
            assert_eq!(outcome.is_met, evidence.passed == SEEDS, "{evidence:?}");
        }
    }
}

#[test]
fn all_candidates_have_the_same_replication_factor() {
    for (text, parameter, factor) in [
        ("consistency.fresh", "nodes", 3),
        ("placement.grow", "replicas", 1),
        ("placement.grow.crash", "replicas", 2),
        ("storage.rack", "copies", 2),
        ("storage.pair.rack", "copies", 3),
    ] {
        let requirements = parse(text);
        let advice = requirements.advise();
        assert_eq!(advice.replicas, Some(factor), "{text}");
        for trial in requirements.required().chain([0]) {
            for entry in finished(&advice.evidence[trial][0].comparison_text()).entries() {
                let parameters = entry.session.borrow().parameters();
                let found = parameters.iter().find(|found| found.name == parameter).expect(parameter);
                assert_eq!(found.value, factor.to_string(), "{text}");
            }
        }
    }
    // Replication, not the hash function, decides whether a crash loses keys.
    let crash = parse("placement.crash");
    assert_eq!(qualified(crash).len(), TOPICS[crash.topic].candidates.len());
}

#[test]
fn an_impossibility_is_named_exactly_when_no_store_fits() {
    for requirements in selections().filter(|requirements| TOPICS[requirements.topic].id == "consistency") {
        let is_impossible = requirements.advise().impossibility.is_some();
        assert_eq!(is_impossible, qualified(requirements).is_empty(), "{}", requirements.text());
    }
    let names_cap = |text| parse(text).advise().impossibility.is_some_and(|key| english(key).contains("CAP theorem"));
    assert!(names_cap("consistency.fresh.cut"));
    assert!(names_cap("consistency.cut.durable.seat"));
    assert!(names_cap("consistency.fresh.local"));
    assert!(!names_cap("consistency.cut.durable"));
    assert!(!names_cap("members.quick.many"));
}

#[test]
fn a_saga_is_atomic_only_in_the_end() {
    let requirements = parse("transactions.cut.unlocked");
    let topic = &TOPICS[requirements.topic];
    let best = requirements.advise().best;
    assert_eq!(candidate_id(requirements, best), "saga");
    assert!(topic.caveat(best).is_some_and(|key| english(key).contains("only in the end")));
    assert!(requirements.required().any(|trial| english(topic.trials[trial].name).contains("in the end")));
    let opened = open_scenario(
        "protocol saga
        set latency=const:10ms
        at 0ms client c1 via tm txn write x 100, write y 0
        at 200ms client c1 via tm txn add x -30, add y 30
        at 225ms partition {tm rm1}
        run 20s
        expect value x 70
        expect value y 0
        heal
        await quiet within 2s
        expect value x 100
        expect value y 0",
    );
    assert_eq!(opened.expect("a valid scenario").unmet, []);
}

#[test]
fn the_evidence_reproduces_the_value() {
    for (text, metric) in [("load.stale.hot", "longest_queue"), ("members.quick.jitter", "false_alarms")] {
        let requirements = parse(text);
        let advice = requirements.advise();
        let trial = requirements.required().last().expect("a requirement");
        for (candidate, (outcome, evidence)) in advice.outcomes[trial].iter().zip(&advice.evidence[trial]).enumerate() {
            let metrics = finished(&evidence.comparison_text()).entries()[candidate].session.borrow().figures();
            let shown = metrics.iter().find(|shown| shown.id == metric).expect(metric);
            assert_eq!(shown.value, outcome.value, "{evidence:?}");
        }
    }
}

/// A skipped step would silently weaken a run. The only ones are compare-and-set operations that a store lacks.
#[test]
fn candidates_execute_every_step_of_the_merged_scripts() {
    for (index, topic) in consistory_sampling::of(TOPICS.iter().enumerate()) {
        let advice = Requirements { topic: index, needs: (1 << topic.trials.len()) - 2 }.advise();
        for (trial, row) in advice.evidence.iter().enumerate() {
            english(advice.outcomes[trial][0].name);
            let run = finished(&row[0].comparison_text());
            let cas_steps = run.comparison().script.iter().filter(|step| step.statement.contains(" cas ")).count();
            for entry in run.entries() {
                assert!([0, cas_steps].contains(&entry.left_out), "{}: {:?}", topic.trials[trial].name, entry.name);
            }
        }
    }
}

#[test]
fn a_trial_measured_alone_matches_its_stored_result() {
    let requirements = parse("transactions.coordinator");
    let topic = &TOPICS[requirements.topic];
    let trial = requirements.required().next().expect("a requirement");
    assert_eq!(topic.measure(&topic.trials[trial]).expect("a valid script"), requirements.advise().outcomes[trial]);
}

#[test]
fn a_damaged_link_keeps_what_can_be_read() {
    assert_eq!(Requirements::parse("load.price.<b>.hot).").text(), "load.hot");
    assert_eq!(Requirements::parse("负载.hot"), Requirements::default());
}
