//! Custom comparisons composed from protocols, parameters and a script.

use consistory_session::comparison::{
    Contest, Contestant, check_setting, dials_of, in_script, script_of, scripts, shared_settings, text_of,
};
use consistory_session::{ViewState, codec, gallery, open, open_text};

fn contestant(protocol: &str, settings: &[(&str, &str)]) -> Contestant {
    let owned = |(name, value): &(&str, &str)| ((*name).to_owned(), (*value).to_owned());
    Contestant { protocol: protocol.to_owned(), settings: settings.iter().map(owned).collect() }
}

#[test]
fn every_script_goes_with_protocols_that_were_not_meant() {
    let mut known = 0;
    for (item, script) in scripts() {
        let title = item.id;
        known += 1;
        assert!(!script.contains("versus") && script.contains("run "), "{title}: {script}");
        for one in ["raft", "paxos", "two-phase-commit"] {
            let text = text_of(&[contestant(one, &[]), contestant(one, &[("loss", "5%")])], &script);
            if let Err(problem) = open_text(&text) {
                // A step that no participant supports is an error with a position.
                assert!(problem.line.is_some_and(|line| line > 1), "{title} with {one}: {problem:?}");
            }
        }
    }
    assert!(known >= 5);
}

#[test]
fn the_same_protocol_stands_beside_itself_and_is_shared() {
    let (_, script) = scripts().next().expect("there are some");
    let both = [contestant("raft", &[]), contestant("raft", &[("latency", "40ms"), ("nodes", "3")])];
    let run = open_text(&text_of(&both, &script)).expect("a contest").session;
    let contest = run.as_contest().expect("it is one").contest();
    assert_eq!((&contest.contestants[..], script_of(contest)), (&both[..], script));
    let again = open(&run.link(ViewState::default(), codec())).expect("our own link").session;
    assert_eq!(again.digest(), run.digest());
}

#[test]
fn a_mistake_has_its_place_behind_the_first_line() {
    let both = [contestant("raft", &[]), contestant("paxos", &[])];
    let problem = open_text(&text_of(&both, "set nodes=5\nat 5ms crush n1\n")).err().expect("there is no crush");
    assert_eq!((problem.line, problem.column), (Some(3), Some(8)));
    let problem = in_script(problem);
    assert_eq!((problem.line, problem.column), (Some(2), Some(8)));
    let problem = open_text(&text_of(&both[..1], "run 1s")).err().expect("one alone is no contest");
    assert_eq!(problem.line, Some(1));
    let problem = in_script(problem);
    assert_eq!((problem.line, problem.column), (None, None));
}

#[test]
fn dials_show_what_a_script_sets_for_all() {
    let value = |settings: &[(String, String)], name: &str| {
        let dials = dials_of("raft", settings).expect("a protocol");
        dials.into_iter().find(|dial| dial.name == name).map(|dial| dial.value)
    };
    let shared = shared_settings("# Five.\nset nodes=7 acks=1\n\nset loss=5%\nat 5ms crush\n");
    assert_eq!(shared.len(), 3);
    assert_eq!(value(&shared, "nodes").as_deref(), Some("7"));
    assert_eq!(value(&shared, "loss").as_deref(), Some("5%"));
    assert_eq!(value(&[("nodes".to_owned(), "many".to_owned())], "nodes"), value(&[], "nodes"));
    assert!(shared_settings("nonsense").is_empty() && dials_of("nonsense", &shared).is_err());
    for item in gallery() {
        assert!(dials_of(item.protocol, &shared).is_ok_and(|dials| !dials.is_empty()), "{}", item.protocol);
    }
    assert_eq!(check_setting("raft", "nodes", "7"), Ok(()));
    assert!(check_setting("raft", "nodes", "many").is_err() && check_setting("nonsense", "nodes", "7").is_err());
    assert!(Contest::parse("versus raft, raft").is_ok());
}
