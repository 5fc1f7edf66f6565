//! Restarts the run with a different parameter value or rule state, by building a new URL fragment or scenario text.

use crate::store::Store;
use consistory_session::{Dial, Problem, Rule, RuleState, Session, open};

/// The parameters and rules that a run starts with.
struct Start {
    dials: Vec<Dial>,
    rules: Vec<Rule>,
}

impl Start {
    fn of(session: &dyn Session) -> Self {
        Self { dials: session.dials(), rules: session.rules() }
    }
}

/// Restarts the current run with `name` set to `value`: from its gallery scenario if it has one, otherwise from its own
/// text.
pub(crate) fn restart(store: &Store, name: &str, value: &str) -> Result<(), Problem> {
    match store.read(|session| session.scenario()) {
        Some(scenario) => {
            let usual = Start::of(&*open(&format!("#/p/{scenario}"))?.session);
            let present = store.read(|session| Start::of(session));
            store.try_open(&address(scenario, &usual, &present, (name, value)))
        }
        None => store.try_scenario(&with_setting(&store.read(|session| session.scenario_text()), name, value)),
    }
}

/// Returns the name and value of the setting that starts a run with a rule in the given state.
pub(crate) fn of_rule(id: &str, state: RuleState) -> (&'static str, String) {
    ("mutant", if state == RuleState::Off { id.to_owned() } else { format!("-{id}") })
}

/// Returns the short URL fragment of a scenario, with every setting that differs from the scenario's default.
fn address(scenario: &str, usual: &Start, present: &Start, (name, value): (&str, &str)) -> String {
    let is_usual =
        |dial: &Dial, value: &str| usual.dials.iter().any(|other| other.name == dial.name && other.at_start == value);
    let chosen =
        present.dials.iter().map(|dial| (dial, if dial.name == name { value } else { dial.at_start.as_str() }));
    let settings = chosen
        .filter(|(dial, value)| !is_usual(dial, value))
        .map(|(dial, value)| format!("{}={}", dial.name, value.replace('%', "%25")));
    let rules = usual.rules.iter().zip(&present.rules).filter_map(|(usual, present)| {
        let is_asked = |state: &RuleState| of_rule(usual.id, *state) == (name, value.to_owned());
        let asked = [RuleState::On, RuleState::Off].into_iter().find(is_asked);
        let state = asked.unwrap_or(present.at_start);
        (state != usual.at_start).then(|| {
            let (name, value) = of_rule(usual.id, state);
            format!("{name}={value}")
        })
    });
    let query: Vec<String> = settings.chain(rules).collect();
    let mark = if query.is_empty() { "" } else { "?" };
    format!("#/p/{scenario}{mark}{}", query.join("&"))
}

/// Returns the scenario text with a setting appended to its header, where it overrides earlier ones.
fn with_setting(text: &str, name: &str, value: &str) -> String {
    let is_head = |line: &&str| {
        let word = line.split_whitespace().next().unwrap_or_default();
        word.is_empty() || word.starts_with('#') || ["protocol", "set", "mutant"].contains(&word)
    };
    let mut lines: Vec<String> = text.lines().map(str::to_owned).collect();
    let head = text.lines().take_while(is_head).count();
    lines.insert(head, format!("set {name}={value}"));
    lines.join("\n") + "\n"
}

#[cfg(test)]
mod tests {
    use super::{Start, address, of_rule, with_setting};
    use consistory_scene::Text;
    use consistory_session::{Dial, DialKind, Rule, RuleState};

    fn start(nodes: &str, seed: &str, vote_twice: RuleState) -> Start {
        let dial = |name: &'static str, value: &str| {
            let (label, value) = (Text::plain(name), value.to_owned());
            Dial { name, label, at_start: value, value: "turned".into(), kind: DialKind::Latency, live: true }
        };
        let rule = |id, at_start| Rule { id, says: Text::plain(id), breaks: None, now: at_start, at_start };
        let rules = vec![rule("vote-twice", vote_twice), rule("forget-vote", RuleState::On)];
        Start { dials: vec![dial("nodes", nodes), dial("seed", seed)], rules }
    }

    #[test]
    fn an_address_names_only_what_differs() {
        let (usual, present) = (start("5", "16", RuleState::On), start("5", "7", RuleState::On));
        assert_eq!(address("raft/start", &usual, &present, ("nodes", "3")), "#/p/raft/start?nodes=3&seed=7");
        assert_eq!(address("raft/start", &usual, &present, ("seed", "16")), "#/p/raft/start");
    }

    #[test]
    fn an_address_names_rules_that_are_off_or_on_otherwise() {
        let (on, off) = (start("5", "16", RuleState::On), start("5", "16", RuleState::Off));
        let asks = |usual, present, id, state| {
            let (name, value) = of_rule(id, state);
            address("raft/start", usual, present, (name, &value))
        };
        assert_eq!(asks(&on, &on, "vote-twice", RuleState::Off), "#/p/raft/start?mutant=vote-twice");
        assert_eq!(
            asks(&on, &off, "forget-vote", RuleState::Off),
            "#/p/raft/start?mutant=vote-twice&mutant=forget-vote"
        );
        assert_eq!(asks(&on, &off, "vote-twice", RuleState::On), "#/p/raft/start");
        assert_eq!(asks(&off, &off, "vote-twice", RuleState::On), "#/p/raft/start?mutant=-vote-twice");
    }

    #[test]
    fn a_setting_joins_the_head_of_a_text() {
        let text = "# A run.\nprotocol raft\nset nodes=5\n\nat 5ms crash n1\n";
        assert_eq!(
            with_setting(text, "nodes", "3"),
            "# A run.\nprotocol raft\nset nodes=5\n\nset nodes=3\nat 5ms crash n1\n"
        );
    }
}
