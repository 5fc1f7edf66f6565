//! Every protocol offers translated choices, and each of them gives a valid experiment.

use crate::{LANGUAGES, address, finished, plan, report, say};
use consistory_experiments::{Subject, Tool};
use consistory_protocols::IDS;

#[test]
fn the_defaults_and_the_choices_of_every_protocol_work() {
    for id in IDS {
        let link = address("sweep?seeds=2&runs=1", &format!("protocol {id}\nrun 300ms"));
        let subject = Subject::open(&link).expect("a valid run");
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
