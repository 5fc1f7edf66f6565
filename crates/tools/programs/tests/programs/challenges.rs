//! Each challenge accepts its solution, and rejects its starter and three typical mistakes.

use crate::{assert_verdict, complete, english, sampled_stages, solution, verdict};
use consistory_programs::{CHALLENGES, Challenge, Inspection, Options, WORDS, Workload};
use consistory_sampling as sampling;
use consistory_session::scenario::slices;
use consistory_session::words::Language;

/// Returns a challenge's rows of `mistakes.tsv`. The columns are the challenge, the mistake's name, the correct code,
/// its replacement, a part of the expected verdict, and the stage that finds the mistake.
fn mistakes(challenge: &Challenge) -> Vec<[&'static str; 6]> {
    let rows = include_str!("../solutions/mistakes.tsv").lines().map(|line| line.split('\t').collect::<Vec<_>>());
    rows.filter(|row| row[0] == challenge.id).map(|row| row.try_into().unwrap()).collect()
}

/// Changes a solution. The parts of a change in several places are separated by an ellipsis.
fn mistaken(challenge: &Challenge, code: &str, replacement: &str) -> String {
    let changes = code.split('…').zip(replacement.split('…'));
    changes.fold(solution(challenge.id), |source, (code, replacement)| source.replace(code, replacement))
}

/// Returns the options for a place in `mistakes.tsv`: `3` is stage 3, and `3/17` is only its run with the seed 17.
fn runs(challenge: &Challenge, place: &str) -> Options {
    let mut parts = place.split('/');
    let stage = challenge.stages().remove(parts.next().unwrap().parse().unwrap());
    let Some(seed) = parts.next() else { return stage };
    stage.runs().find(|run| run.seed().to_string() == seed).unwrap()
}

#[test]
fn solutions_pass() {
    for challenge in CHALLENGES {
        let test = complete(&solution(challenge.id), &sampled_stages(challenge));
        assert_eq!(verdict(&test), "passed", "{}", challenge.id);
        assert!(challenge.goals().iter().all(|goal| goal.is_met(&test)));
    }
}

/// The page offers a cluster of one node, and Maelstrom's tutorial begins with one.
#[test]
fn the_solution_for_raft_works_on_a_single_node() {
    assert_verdict(&solution("raft"), "workload=lin-kv node-count=1 time-limit=4 availability=0.7", "passed");
}

#[test]
fn mistakes_are_found_shrunk_and_replayed() {
    for challenge in CHALLENGES {
        assert!(mistakes(challenge).len() >= 3, "{}", challenge.id);
        for [_, name, code, replacement, expected, stage] in sampling::of(mistakes(challenge)) {
            let test = complete(&mistaken(challenge, code, replacement), &[runs(challenge, stage)]);
            assert!(verdict(&test).contains(expected), "{name}: {}", verdict(&test));
            let trial = test.failed().unwrap();
            let failure = trial.failure.as_ref().unwrap();
            // A missed budget concerns the whole run, so it has no moment at which to open the run.
            let Some((_, time)) = failure.at else { continue };
            // A rule of Raft can be broken without any request or fault.
            let needs_nothing = trial.figures.operations() == 0 && trial.faults().is_empty();
            assert!(needs_nothing || !trial.story().is_empty(), "{name} is not short enough to be listed");
            let session = slices::complete(trial.open()).unwrap().session;
            assert_eq!(session.now(), time, "{name}");
            let shown = Inspection::of(session.as_ref()).unwrap().failure().map(|failure| english(&failure.text));
            // The page shows wrong responses at the cursor, but not missed goals.
            assert_eq!(shown, (!failure.text.key.contains("missed")).then(|| verdict(&test)), "{name}");
        }
    }
}

#[test]
fn starters_run_but_do_not_pass() {
    for (turn, challenge) in CHALLENGES.iter().enumerate() {
        for language in sampling::in_turn(turn, [Language::English, Language::Chinese]) {
            let starter = challenge.starter(language);
            assert_eq!(starter.is_ascii(), language == Language::English);
            let verdict = verdict(&complete(&starter, &challenge.stages()));
            assert!(verdict != "passed" && !verdict.contains("stopped"), "{}: {verdict}", challenge.id);
        }
    }
    for workload in Workload::ALL {
        assert!(
            verdict(&complete(&workload.starter(Language::English), &[workload.page_options()])).starts_with("At ")
        );
    }
}

#[test]
fn raft_must_serve_every_operation_without_a_service_or_a_fixed_node() {
    let single = r#"for (const type of ["read", "write", "cas"]) node.on(type, async (request) => {
        if (node.id !== "n0") return node.reply(request, await node.rpc("n0", request.body));
        const { key, value, from, to } = request.body, current = node.storage.get(key) ?? null;
        if (type === "cas" && current !== from) return node.reply(request, { type: "error", code: 22 });
        if (type !== "read") node.storage.set(key, to ?? value);
        node.reply(request, { type: type + "_ok", value: current });
    });"#;
    let stages = Challenge::find("raft").unwrap().stages();
    let failover = &stages[4..5];
    let refusing = |condition| {
        solution("raft").replace(
            "async (request) => {",
            &format!(
                "async (request) => {{ if ({condition}) return node.reply(request, {{ type: 'error', code: 10 }});"
            ),
        )
    };
    assert!(verdict(&complete(&refusing("type === 'cas'"), &stages)).contains("No request of this type"));
    let late = verdict(&complete(&refusing("type === 'write' && performance.now() > 9000"), failover));
    assert!(late.contains("a final request failed") && late.contains("sent write("), "{late}");
    assert!(verdict(&complete(single, &stages)).contains("had time to recover"));
    assert!(verdict(&complete(&single.replace("n0", "lin-kv"), &stages)).contains("allows no services"));
}

#[test]
fn texts_exist_in_both_languages() {
    for challenge in CHALLENGES {
        let stages = (0..).map_while(|stage| challenge.stage_title(stage));
        let goals = challenge.goals().iter().map(|goal| goal.text);
        for key in stages.chain(goals).chain([challenge.title, challenge.task]).chain(challenge.hints.iter().copied()) {
            assert!(WORDS.template("en", key).and(WORDS.template("zh", key)).is_some(), "{key}");
        }
    }
}
