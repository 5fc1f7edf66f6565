//! A comparison runs several protocols (its contestants) through the same script. Each comparison in the gallery must
//! open, replay with its pinned digest, and make each contestant do some work.

use consistory_session::analysis::summary::RunSummary;
use consistory_session::comparison::{Comparison, comparisons, find};
use consistory_session::words::{Language, template};
use consistory_session::{Command, ViewState, codec, needs_full_open, open};

#[test]
fn every_comparison_opens_and_replays() {
    let mut checked = 0;
    for item in comparisons() {
        let (_, text) = find(item.id).expect("it is listed");
        let comparison = Comparison::parse(text).unwrap_or_else(|error| panic!("{}: {error:?}", item.id));
        assert_eq!(comparison.print(), text, "the file of {} must be formatted as `print` formats it", item.id);
        let protocols: Vec<&str> =
            comparison.contestants.iter().map(|contestant| contestant.protocol.as_str()).collect();
        assert_eq!(protocols, item.protocols);
        for language in [Language::English, Language::Chinese] {
            assert!(template(language, item.title).is_some() && template(language, item.summary).is_some());
        }
        let address = format!("#/vs/{}", item.id);
        // A comparison needs the function `open`. The lighter `open_gallery` handles only single scenarios.
        assert!(needs_full_open(&address));
        let mut session = open(&address).unwrap_or_else(|error| panic!("{address}: {error:?}")).session;
        assert_eq!(session.link(ViewState::default(), codec()), address);
        let contest = session.as_contest().expect("a comparison");
        for entry in contest.entries() {
            // `left_out` counts the steps of the script that do not apply to this protocol.
            assert!(entry.left_out < comparison.script.len(), "{}: a contestant skips every step", item.id);
        }
        session.apply(Command::Seek { to: comparison.until }).expect("the run has an end");
        assert_eq!(crate::pinned_digests::check(&address, session.digest()), Ok(()));
        let contest = session.as_contest().expect("a comparison");
        for entry in contest.entries() {
            let run = entry.session.borrow();
            let RunSummary { operations, own: protocol_metrics, .. } = RunSummary::from_session(&**run);
            // A protocol without clients has no operations, so its own metrics measure its work.
            let work = if run.scene().clients.is_empty() {
                protocol_metrics.iter().filter_map(|metric| metric.value).sum()
            } else {
                operations.ok + operations.failed + operations.unknown + operations.pending
            };
            assert!(work > 0, "{}: the contestant {:?} does no work", item.id, entry.name);
        }
        checked += 1;
    }
    assert!(checked > 0, "the gallery has comparisons");
}
