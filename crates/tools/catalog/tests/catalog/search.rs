//! The index has everything that the protocols and the gallery define, and queries lead to the right runs.

use consistory_catalog::{Hit, HitKind, Index, QUERY_MAX, QUESTIONS, TOOLS};
use consistory_protocol_api::AnySpec;
use consistory_protocols::{SPECS, spec_of};
use consistory_sampling as sampling;
use consistory_session::comparison::{comparisons, indistinguishable_pairs};
use consistory_session::scenario::slices::complete;
use consistory_session::words::{Language, template};
use consistory_session::{gallery, open};
use std::collections::BTreeSet;
use std::sync::LazyLock;

static INDEX: LazyLock<Index> = LazyLock::new(|| complete(Index::with_course(&[])));

const LANGUAGES: [Language; 2] = [Language::English, Language::Chinese];

fn search(query: &str) -> Vec<Hit<'static>> {
    INDEX.search(query, Language::English).expect(query)
}

/// Checks that the first result of each query has an address that starts as given.
fn check_first(cases: &[(&str, &str)]) {
    let firsts = cases.iter().map(|(query, run)| (query, run, search(query).first().map(|hit| hit.address)));
    let wrong: Vec<_> = firsts.filter(|(_, run, first)| !first.is_some_and(|first| first.starts_with(**run))).collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// Returns the names and label keys of a protocol's parameters.
fn parameters_of(spec: &AnySpec) -> Vec<(&'static str, &'static str)> {
    let lists = spec.lists().iter().map(|list| (list.name, list.label));
    spec.parameters().iter().map(|parameter| (parameter.name, parameter.label)).chain(lists).collect()
}

#[test]
fn every_protocol_scenario_comparison_and_parameter_is_found_by_its_title() {
    let mut expected = Vec::new();
    expected.extend(SPECS.iter().map(|spec| (HitKind::Protocol, spec.id, spec.title)));
    expected.extend(gallery().iter().map(|item| (HitKind::Scenario, item.id, item.title.key)));
    let pairs = comparisons().chain(indistinguishable_pairs());
    expected.extend(pairs.map(|item| (HitKind::Comparison, item.id, item.title)));
    let parameters = SPECS.iter().flat_map(|spec| parameters_of(spec));
    expected.extend(parameters.map(|(name, label)| (HitKind::Parameter, name, label)));
    for (kind, id, key) in sampling::of(expected) {
        for language in LANGUAGES {
            let title = template(language, key).expect(key);
            let hits = INDEX.search(title, language).expect(key);
            assert!(hits.iter().any(|hit| (hit.kind, hit.id, hit.title) == (kind, id, title)), "{key}: {title}");
        }
    }
}

#[test]
fn every_term_is_among_the_first_three_results_for_its_names() {
    for term in sampling::of(consistory_catalog::ENGLISH_GLOSSARY.iter().chain(consistory_catalog::CHINESE_GLOSSARY)) {
        for name in term.names() {
            assert!(search(name).iter().take(3).any(|hit| (hit.kind, hit.id) == (HitKind::Term, term.id)), "{name}");
        }
    }
}

#[test]
fn every_address_opens() {
    // The glossary's tests open the addresses of terms, and neither a tool nor a question is a run.
    let others = INDEX
        .entries(Language::English)
        .filter(|hit| !matches!(hit.kind, HitKind::Term | HitKind::Tool | HitKind::Question));
    for address in sampling::of(others.map(|hit| hit.address).collect::<BTreeSet<_>>()) {
        assert!(open(address).is_ok(), "{address}");
    }
}

#[test]
fn a_parameter_opens_a_run_that_has_it() {
    for hit in INDEX.entries(Language::English).filter(|hit| hit.kind == HitKind::Parameter) {
        let spec = hit.address.split('/').nth(2).and_then(spec_of).expect(hit.address);
        let is_hit = |(name, label)| name == hit.id && template(Language::English, label) == Some(hit.title);
        // The common parameters, such as the seed, are not in a protocol's own list.
        let common = format!("parameter.{}", hit.id);
        let is_common = template(Language::English, &common) == Some(hit.title);
        assert!(is_common || parameters_of(spec).into_iter().any(is_hit), "{hit:?}");
    }
    check_first(&[("read_quorum", "#/p/quorum-store/"), ("snapshot_every", "#/p/raft/away-too-long")]);
}

#[test]
fn abbreviations_products_and_both_languages_are_understood() {
    check_first(&[
        ("2PC", "#/p/two-phase-commit"),
        ("２ｐｃ", "#/p/two-phase-commit"),
        ("2-phase commit", "#/p/two-phase-commit"),
        ("脑裂", "#/p/primary-backup/split-brain?t="),
        ("什么是一致性哈希算法", "#/course/question/consistent-hashing"),
        ("Cassandra", "#/p/quorum-store"),
        ("jump hash", "#/p/placement"),
    ]);
    assert!(search("CockroachDB").iter().any(|hit| hit.id == "raft"));
}

#[test]
fn spellings_prefixes_and_typos_are_tolerated() {
    check_first(&[
        ("data synchronization", "#/p/data-sync"),
        ("vector clocks", "#/p/clocks/"),
        ("hinted hand-off", "#/p/quorum-store/stand-ins"),
        ("kadem", "#/p/kademlia"),
        ("sloppy q", "#/p/quorum-store/stand-ins"),
        ("merkel tree", "#/p/data-sync/"),
        ("linearizabilty", "#/p/abd/"),
        ("向量钟", "#/p/clocks/"),
        ("一致性哈西", "#/course/question/consistent-hashing"),
    ]);
}

#[test]
fn the_name_of_a_protocol_narrows_a_query() {
    check_first(&[
        ("raft figure 8", "#/course/question/raft-previous-terms"),
        ("raft snapshot", "#/p/raft/away-too-long"),
        ("3pc partition", "#/course/question/three-phase-commit"),
        ("2pc successful commit", "#/p/two-phase-commit/commit"),
        ("how does the Raft algorithm work?", "#/p/raft"),
    ]);
}

#[test]
fn every_tool_and_question_is_the_first_result_for_its_title() {
    for card in TOOLS.iter().chain(QUESTIONS) {
        check_first(&LANGUAGES.map(|language| (card.title(language), card.address)));
    }
    check_first(&[("jepsen", "#/check"), ("sweep", "#/lab"), ("maelstrom", "#/code"), ("幻灯片", "#/catalog/share")]);
}

#[test]
fn whole_questions_are_understood() {
    check_first(&[
        ("delete cache key before or after", "#/course/question/cache-order"),
        ("Why did Kafka drop messages when a broker went down?", "#/course/question/acks-"),
        ("Is Redlock safe if my process has a long GC pause?", "#/course/question/lock-expiry"),
        ("linearizability vs sequential consistency", "#/course/question/linearizable-vs-sequential"),
        ("redis lock", "#/p/leases/"),
        ("why odd number of nodes", "#/course/question/odd-number-of-nodes"),
        ("为什么节点数是奇数", "#/course/question/odd-number-of-nodes"),
        ("How do I check whether my Jepsen history is linearizable?", "#/check"),
        ("What if the 2PC coordinator dies?", "#/course/question/coordinator-crash"),
        ("Kafka 怎样才能保证消息不丢失？", "#/course/question/acks-"),
        ("分布式锁过期了但业务还没执行完怎么办？", "#/course/question/lock-expiry"),
    ]);
    for query in ["How do I bake a chocolate cake?", "巧克力蛋糕应该怎么烤？"] {
        assert_eq!(search(query), [], "{query}");
    }
}

#[test]
fn unrelated_and_empty_queries_find_nothing() {
    for query in ["", " \t", "?!", "\u{0}\u{202e}", "chocolate cake", "Ricart–Agrawala algorithm", "巧克力蛋糕", "🦀"]
    {
        assert_eq!(search(query), [], "{query}");
    }
}

#[test]
fn a_query_is_limited_in_characters() {
    assert!(INDEX.search(&"锁".repeat(QUERY_MAX), Language::English).is_ok());
    assert!(INDEX.search(&"a".repeat(QUERY_MAX + 1), Language::English).is_err());
}
