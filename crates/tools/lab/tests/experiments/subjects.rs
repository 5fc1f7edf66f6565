//! Every protocol offers translated choices, and each of them gives a valid experiment.

use crate::{LANGUAGES, address, finished, plan, report, say};
use consistory_lab::experiments::{Address, Subject, Tool};
use consistory_protocols::IDS;
use consistory_session::scenario::slices::complete;

#[test]
fn the_defaults_and_the_choices_of_every_protocol_work() {
    for id in IDS {
        let link = address("sweep?seeds=2&runs=1", &format!("protocol {id}\nrun 300ms"));
        let subject = complete(Subject::open(&link)).expect("a valid run");
        let sweep = subject.complete(link);
        assert_eq!(report(finished(&sweep).as_mut(), "").tables[0].rows[0][1].text, "2", "{id}");
        for metric in [subject.quantities(), subject.indicators()].concat() {
            let names = LANGUAGES.map(|language| say(language, &metric.name));
            assert!(!names[1].starts_with(&metric.id), "add a name for {} to src/metrics.rs", metric.id);
        }
        for (parameter, values) in subject.parameters() {
            plan(&sweep.clone().with("vary", [format!("{}={values}", parameter.id)]));
        }
        let mut search = sweep;
        search.tool = Tool::Find;
        plan(&search);
        for goals in [subject.named_goals(), subject.metric_goals(), subject.example_goals()] {
            plan(&search.clone().with("goal", goals.into_iter().map(|goal| goal.id)));
        }
    }
}

#[test]
fn the_election_timeout_matters_from_the_home_page_and_equal_rows_are_explained() {
    let tour = format!("#/p/{}", consistory_session::TOUR);
    let fields = Address::parse("#/lab/sweep?seeds=5&vary=election_timeout=150ms..300ms,600ms..1.2s").expect("valid");
    let home = Subject::address_of(fields, format!("{tour}?t=80ms"), 400_000);
    let subject = complete(Subject::open(&home)).expect("a valid run");
    let home = subject.complete(home);
    let varied = report(finished(&home).as_mut(), "");
    let [short, long] = [0, 1].map(|row| &varied.tables[0].rows[row].last().expect("a cell").text);
    assert!(short != long && varied.sentences.is_empty(), "{varied:?}");

    assert!(subject.scenarios(home.get("run")).iter().any(|scenario| scenario.id == tour));
    let forced = report(finished(&Subject::replace(home, &tour)).as_mut(), "");
    assert!(forced.sentences[0].contains("forces a timeout at 20"), "{:?}", forced.sentences);
}
