//! Disabling protocol rules: at the start, from a URL, and during the run.

use consistory_kernel::MS;
use consistory_session::comparison::ComparisonRun;
use consistory_session::scenario::slices::complete;
use consistory_session::{Command, EditCommand, RuleState, Session, ViewState, codec, open, open_scenario};

/// Returns a rule's state at the cursor and at the start.
fn states(session: &dyn Session, id: &str) -> (RuleState, RuleState) {
    let rules = session.rules();
    let rule = rules.iter().find(|rule| rule.id == id).expect("a rule of the protocol");
    (rule.now, rule.at_start)
}

#[test]
fn a_rule_is_stated_apart_from_its_mutant() {
    let rule = open("#/p/raft/start").expect("a gallery address").session.rules().remove(0);
    assert_eq!((rule.says.key, rule.statement().key), ("raft.mutant.vote-twice", "raft.mutant.vote-twice.rule"));
}

#[test]
fn a_rule_is_off_from_a_moment_on() {
    let mut session = open("#/p/raft/start?seed=5").expect("a gallery address").session;
    let mut go = |command| session.apply(command).expect("a valid command");
    go(Command::Advance { to: 100 * MS });
    go(Command::Edit(EditCommand::Statement("mutant vote-twice".to_owned())));
    go(Command::Advance { to: 200 * MS });
    assert_eq!(states(&*session, "vote-twice"), (RuleState::Off, RuleState::On));
    assert_eq!(states(&*session, "forget-vote"), (RuleState::On, RuleState::On), "the others stay");
    assert_eq!(session.disabled_rules().iter().map(|rule| rule.id).collect::<Vec<_>>(), ["vote-twice"]);
    let link = session.link(ViewState::default(), codec());
    session.apply(Command::Seek { to: 50 * MS }).expect("back before it");
    assert_eq!(states(&*session, "vote-twice"), (RuleState::On, RuleState::On));
    let shared = open(&link).expect("our own link");
    assert_eq!((shared.notice, states(&*shared.session, "vote-twice")), (None, (RuleState::Off, RuleState::On)));
}

/// Two candidates in one term: a node that votes for both elects two leaders.
const TWO_CANDIDATES: &str = "protocol raft\nset nodes=3 clients=0 seed=1 latency=const:10ms\nRULE\nat 1ms timeout n1\ntimeout n2\nrun 60ms\ncursor 61ms";

#[test]
fn a_rule_that_is_off_from_a_moment_on_can_be_broken() {
    let broken = |rule: &str| {
        let session = open_scenario(&TWO_CANDIDATES.replace("RULE", rule)).expect(rule).session;
        session.findings().iter().map(|finding| finding.property).collect::<Vec<_>>()
    };
    assert_eq!(broken("at 1ms mutant vote-twice"), ["election-safety"]);
    assert_eq!(broken("at 1ms mutant vote-twice\nmutant vote-twice off"), [""; 0]);
    assert_eq!(broken("mutant vote-twice"), ["election-safety"]);
}

#[test]
fn an_address_switches_rules_off_and_on() {
    let session = open("#/p/raft/start?mutant=vote-twice&seed=7").expect("an address").session;
    assert_eq!(states(&*session, "vote-twice"), (RuleState::Off, RuleState::Off));
    assert_eq!(session.link(ViewState::default(), codec()), "#/p/raft/start?mutant=vote-twice&seed=7");
    let plain = open("#/p/majority-vote/plurality").expect("an address").session;
    assert_eq!(states(&*plain, "decide-on-plurality"), (RuleState::Off, RuleState::Off));
    let kept = open("#/p/majority-vote/plurality?mutant=-decide-on-plurality").expect("an address").session;
    assert_eq!(states(&*kept, "decide-on-plurality"), (RuleState::On, RuleState::On));
    let unknown = open("#/p/raft/start?mutant=no-such-rule").err().expect("no such rule");
    assert_eq!(unknown.text.key, "problem.mutant");
}

#[test]
fn a_protocol_can_be_compared_with_its_mutant() {
    let text = "versus raft, raft mutant=vote-twice\nset nodes=3 clients=0 seed=1 latency=const:10ms\nat 1ms timeout n1\ntimeout n2\nrun 60ms\ncursor 61ms";
    let comparison = complete(ComparisonRun::from_text(text)).expect("a comparison");
    let findings: Vec<usize> =
        comparison.entries().iter().map(|entry| entry.session.borrow().findings().len()).collect();
    assert_eq!(findings, [0, 1]);
    let shared =
        open(&(&comparison as &dyn Session).link(ViewState::default(), codec())).expect("our own link").session;
    assert_eq!(shared.scenario_text(), (&comparison as &dyn Session).scenario_text());
}

#[test]
fn a_run_without_narration_lists_its_edits_and_violations() {
    let session = open_scenario(&TWO_CANDIDATES.replace("RULE", "at 1ms mutant vote-twice")).expect("a run").session;
    let actual: Vec<&str> = session.story().lines.iter().map(|line| line.text.key).collect();
    assert_eq!(actual, ["edit.rule.off", "edit.timeout", "edit.timeout", "feed.broken"]);
}

#[test]
fn narration_ends_where_the_rules_differ_from_the_scenarios() {
    let narration = |address: &str, statement: &str| {
        let mut session = open(address).expect(address).session;
        session.apply(Command::Seek { to: 180 * MS }).expect("within the run");
        if !statement.is_empty() {
            session.apply(Command::Edit(EditCommand::Statement(statement.to_owned()))).expect(statement);
        }
        session.story().lines
    };
    let full = narration("#/p/raft/start", "");
    assert!(full.len() > 2 && full.iter().all(|line| line.text.key != "feed.strays"));
    let begun = full.iter().take_while(|line| line.time < 180 * MS).count();
    let switched = narration("#/p/raft/start", "mutant vote-twice");
    assert_eq!((switched.len(), switched[begun].text.key), (begun + 1, "feed.strays"));
    let other = narration("#/p/raft/start?mutant=vote-twice", "");
    assert_eq!((other.len(), other[0].text.key), (1, "feed.strays"));
}
