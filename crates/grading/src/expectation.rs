//! Expectations about a whole run: what its clients saw, its consistency and its metrics.
//!
//! These need the run's history, which the conditions of the scenario language cannot see.

use consistory_checks::{Budget, Case, ConsistencyModel};
use consistory_kernel::ProcessStatus;
use consistory_lab::{Pool, Summary};
use consistory_protocols::Recording;
use consistory_scene::Text;
use consistory_session::views::history::{ClientHistory, OperationEvent, Stage, operation_events};
use consistory_session::views::metrics::measure_loaded;
use consistory_session::words::args::{nested, plain};
use consistory_session::{SessionError, scenario};

/// The number of search states within which a history must be decided.
const SEARCH_BUDGET: u64 = 200_000;

/// Whether an expectation holds, and a sentence that states the facts.
type Observation = (bool, Text);

/// Evaluates an expectation at the cursor, and returns why it is not met, if it is not.
///
/// It is the argument of an `expect` statement, or one of these, each optionally after `not`:
///
/// - `returned c1 5`: the client's last operation succeeded and returned this value, or `nil`
/// - `outcome c1 ok`: its last operation is `ok`, `failed`, `unknown` or `pending`
/// - `history satisfies causal`, `history violates linearizable`
/// - `metric messages ..100`, `metric p99 latency_ms 10..50`
/// - `crashed n1`
///
/// # Errors
///
/// If the protocol has no such property, condition, client or metric.
pub fn expect(timeline: &Recording, expectation: &str) -> Result<Option<SessionError>, SessionError> {
    let words: Vec<&str> = expectation.split_whitespace().collect();
    let (is_negated, words) = match words.split_first() {
        Some((first, rest)) if first.eq_ignore_ascii_case("not") => (true, rest),
        _ => (false, words.as_slice()),
    };
    let Some((keyword, arguments)) = words.split_first() else { return scenario::expect(timeline, expectation) };
    let (observation, form) = match keyword.to_ascii_lowercase().as_str() {
        "returned" => (returned(timeline, arguments), "returned c1 5"),
        "outcome" => (outcome(timeline, arguments), "outcome c1 ok|failed|unknown|pending"),
        "history" => (history(timeline, arguments), "history satisfies|violates linearizable"),
        "crashed" => (crashed(timeline, arguments), "crashed n1"),
        "metric" => (metric(timeline, arguments)?, "metric [mean|min|p50|p90|p99|max] latency_ms 10..50"),
        _ if is_negated && matches!(arguments, ["holds" | "violated" | "reached"]) => {
            let holds = scenario::expect(timeline, &words.join(" "))?.is_none();
            (Some((holds, Text::key("grading.expect.opposite"))), "")
        }
        _ => return scenario::expect(timeline, expectation),
    };
    let malformed = || SessionError::new(Text::key("grading.expect.form").with("form", plain(form)));
    let (holds, facts) = observation.ok_or_else(malformed)?;
    let unmet = Text::key("grading.expect.unmet").with("expected", plain(expectation.trim()));
    Ok((holds == is_negated).then(|| SessionError::new(unmet.with("facts", nested(facts)))))
}

/// Returns the last event of a client's operations, if it has any. Returns `None` if there is no such client.
#[expect(clippy::option_option, reason = "an unknown client is an error, and an idle one is not")]
fn last_event(timeline: &Recording, client: &str) -> Option<Option<OperationEvent>> {
    let world = timeline.world();
    let index = client.strip_prefix(['c', 'C'])?.parse::<usize>().ok()?.checked_sub(1)?;
    let id = world.process_ids().filter(|id| world.client(*id).is_some()).nth(index)?;
    Some(operation_events(timeline, world.steps()).into_iter().rfind(|event| event.client == id))
}

/// Returns a stage's name in an expectation, and a sentence about it.
fn describe_stage(stage: Option<&Stage>) -> (&'static str, Text) {
    match stage {
        None => ("", Text::key("grading.expect.no-operation")),
        Some(Stage::Invoked) => ("pending", Text::key("grading.expect.pending")),
        Some(Stage::Failed) => ("failed", Text::key("grading.expect.failed")),
        Some(Stage::Unknown) => ("unknown", Text::key("grading.expect.unknown")),
        Some(Stage::Ok(value)) => ("ok", Text::key("grading.expect.returned").with("value", plain(value))),
    }
}

fn returned(timeline: &Recording, arguments: &[&str]) -> Option<Observation> {
    let (client, expected) = arguments.split_first().filter(|(_, value)| !value.is_empty())?;
    let stage = last_event(timeline, client)?.map(|event| event.stage);
    let holds = matches!(&stage, Some(Stage::Ok(value)) if value.to_string() == expected.join(" "));
    Some((holds, describe_stage(stage.as_ref()).1))
}

fn outcome(timeline: &Recording, arguments: &[&str]) -> Option<Observation> {
    let [client, expected @ ("ok" | "failed" | "unknown" | "pending")] = arguments else { return None };
    let (name, facts) = describe_stage(last_event(timeline, client)?.map(|event| event.stage).as_ref());
    Some((name == *expected, facts))
}

fn crashed(timeline: &Recording, arguments: &[&str]) -> Option<Observation> {
    let [node] = arguments else { return None };
    let process = timeline.world().process(timeline.names().parse(0, &node.to_ascii_lowercase())?)?;
    let is_crashed = process.status == ProcessStatus::Crashed;
    let key = if is_crashed { "grading.expect.crashed" } else { "grading.expect.not-crashed" };
    Some((is_crashed, Text::key(key).with("node", plain(node))))
}

fn history(timeline: &Recording, arguments: &[&str]) -> Option<Observation> {
    let [verb @ ("satisfies" | "violates"), model] = arguments else { return None };
    let model = ConsistencyModel::from_id(model)?;
    let events = operation_events(timeline, timeline.world().steps());
    let ClientHistory { history, object, initial, .. } = ClientHistory::from_events(events, timeline.spec.object, &[]);
    let case = Case { history: &history, object, initial: &initial };
    let is_valid = model.check(case, &mut Budget::new(SEARCH_BUDGET)).is_valid();
    let key = match is_valid {
        Some(true) => "grading.expect.satisfied",
        Some(false) => "grading.expect.violated",
        None => "grading.expect.undecided",
    };
    Some((is_valid == Some(*verb == "satisfies"), Text::key(key).with("model", plain(model.id()))))
}

fn metric(timeline: &Recording, arguments: &[&str]) -> Result<Option<Observation>, SessionError> {
    let (statistic, name, range) = match arguments {
        [name, range] => ("mean", name, range),
        [statistic, name, range] => (*statistic, name, range),
        _ => return Ok(None),
    };
    let (Some(statistic), Some((low, high))) = (statistic_of(statistic), range_of(range)) else { return Ok(None) };
    let measurements = measure_loaded(timeline).unwrap_or_default();
    let Some(measurement) = measurements.iter().find(|measurement| measurement.name == *name) else {
        let known: Vec<&str> = measurements.iter().map(|measurement| measurement.name).collect();
        let text = Text::key("grading.expect.metric").with("name", plain(name));
        return Err(SessionError::new(text.with("known", plain(known.join(", ")))));
    };
    let mut pool = Pool::default();
    pool.add(&measurement.values);
    Ok(Some(match pool.summary().as_ref().map(statistic) {
        Some(value) => {
            let rounded = (value * 1_000.0).round() / 1_000.0;
            ((low..=high).contains(&rounded), Text::key("grading.expect.value").with("value", plain(rounded)))
        }
        None => (false, Text::key("grading.expect.no-value")),
    }))
}

fn statistic_of(name: &str) -> Option<fn(&Summary) -> f64> {
    Some(match name {
        "mean" => |summary| summary.mean,
        "min" => |summary| summary.min,
        "p50" => |summary| summary.p50,
        "p90" => |summary| summary.p90,
        "p99" => |summary| summary.p99,
        "max" => |summary| summary.max,
        _ => return None,
    })
}

/// Parses `5`, `..5`, `5..` or `5..7.5`. Both ends are included.
fn range_of(text: &str) -> Option<(f64, f64)> {
    let (low, high) = text.split_once("..").unwrap_or((text, text));
    let end = |text: &str, open| if text.is_empty() { Some(open) } else { text.parse().ok() };
    Some((end(low, f64::NEG_INFINITY)?, end(high, f64::INFINITY)?)).filter(|(low, high)| low <= high)
}

#[cfg(test)]
mod tests {
    use super::expect;
    use crate::english;
    use consistory_kernel::StepId;
    use consistory_session::{Command, Overrides, Session, Source, open_run};

    /// c1 writes, c2 then reads a replica that the write has not reached, and c3 does nothing.
    const STALE_READ: &str = "protocol quorum-store
        set nodes=3 clients=3 seed=1 read_quorum=1 write_quorum=1 latency=const:10ms
        partition {n1 c1} {n2 n3 c2}
        client c1 via n1 write x 1
        run 100ms
        client c2 via n2 read x
        run 100ms
        client c1 via n1 read x";

    fn result(expectation: &str) -> Result<Option<String>, String> {
        let mut run = open_run(Source::Text(STALE_READ), &Overrides::default()).unwrap().session;
        run.apply(Command::SeekStep { step: StepId::NONE }).unwrap();
        let result = expect(run.timeline(), expectation);
        result.map(|unmet| unmet.map(|unmet| english(&unmet.text))).map_err(|problem| english(&problem.text))
    }

    #[test]
    fn an_expectation_and_its_negation_disagree() {
        let expectations = [
            ("returned c2 nil", true),
            ("returned c2 1", false),
            ("returned c1 1", false),
            ("outcome c1 pending", true),
            ("outcome c2 ok", true),
            ("outcome c3 ok", false),
            ("history violates linearizable", true),
            ("history satisfies linearizable", false),
            ("history satisfies sequential", true),
            ("metric operations_ok 2", true),
            ("metric operations_ok 3..", false),
            ("metric max latency_ms ..1", false),
            ("metric p50 latency_ms 1..100.5", true),
            ("idle", false),
            ("stale-read reached", true),
            ("crashed n1", false),
        ];
        for (expectation, holds) in expectations {
            assert_eq!(result(expectation).unwrap().is_none(), holds, "{expectation}");
            assert_eq!(result(&format!("not {expectation}")).unwrap().is_none(), !holds, "not {expectation}");
        }
    }

    #[test]
    fn a_reason_states_what_was_found() {
        let reason = result("metric operations_ok 3..").unwrap().unwrap();
        assert_eq!(reason, "“metric operations_ok 3..” is not met: the value is 2.");
    }

    #[test]
    fn a_malformed_expectation_names_its_form() {
        for expectation in
            ["returned c1", "returned c4 1", "outcome c1 fine", "history violates x", "metric bytes 2..1"]
        {
            assert!(result(expectation).unwrap_err().starts_with("Expected the form"), "{expectation}");
        }
        assert!(result("metric speed 1").unwrap_err().contains("messages, bytes"));
    }
}
