//! The experiments of the laboratory, as the page uses them.

mod addresses;
mod assumptions;
mod charts;
mod explanations;
mod published;
mod reproductions;
mod schedules;
mod subjects;

use consistory_lab::experiments::{Address, Experiment, Publication, Report, WORDS, Work, complete};
use consistory_scene::Text;
use consistory_session::words::{Language, sentence_with};
use consistory_testing as _;

const LANGUAGES: [Language; 2] = [Language::English, Language::Chinese];

fn say(language: Language, text: &Text) -> String {
    let sentence = sentence_with(language, &[WORDS], text, &|id| format!("n{}", id.0 + 1));
    assert!(!sentence.contains("lab."), "{sentence} is not translated");
    sentence
}

/// Returns the address of `tool?fields`, about a link or a scenario.
fn address(experiment: &str, run: &str) -> Address {
    Address::parse(&format!("#/lab/{experiment}")).expect("a valid address").with("run", [run])
}

fn published(publication: &Publication) -> Address {
    Address::parse(&format!("#/lab/published?id={}", publication.id)).expect("a valid address")
}

fn plan(address: &Address) -> Box<dyn Experiment> {
    Work::at(address).plan().unwrap_or_else(|error| panic!("{address}: {error}"))
}

fn finished(address: &Address) -> Box<dyn Experiment> {
    let mut experiment = plan(address);
    complete(experiment.as_mut()).unwrap_or_else(|error| panic!("{address}: {error}"));
    experiment
}

fn report(experiment: &mut dyn Experiment, chart: &str) -> Report {
    experiment.report(chart, &|text| say(Language::English, text))
}
