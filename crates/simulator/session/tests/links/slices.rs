//! A long run opens in slices, from whatever describes it.

use consistory_kernel::{Edit, ProcessId};
use consistory_session::scenario::slices::next_slice;
use consistory_session::{
    Command, Opened, SessionError, Source, ViewState, codec, open, open_gallery, open_in_slices, open_saved,
};
use std::pin::pin;

const ADDRESS: &str = "#/p/raft/start?t=10s";
/// The most events that a slice may have on average.
const SLICE_EVENTS_MAX: u32 = 20;

#[track_caller]
fn check(opening: impl Future<Output = Result<Opened, SessionError>>, digest: u64) {
    let (mut opening, mut slices) = (pin!(opening), 1);
    let session = loop {
        match next_slice(opening.as_mut()) {
            Some(opened) => break opened.expect("a run").session,
            None => slices += 1,
        }
    };
    assert_eq!((session.now(), session.digest()), (10_000_000, digest));
    assert!(slices * SLICE_EVENTS_MAX >= session.step().0, "{} events in {slices} slices", session.step().0);
}

#[test]
fn an_address_a_link_a_text_and_a_saved_run_open_in_slices() {
    let mut run = open(ADDRESS).expect("a gallery scenario").session;
    check(open_gallery(ADDRESS), run.digest());
    run.apply(Command::Edit(Edit::Pause(ProcessId(0)).into())).expect("n1 can pause");
    let link = run.link(ViewState::default(), codec());
    assert!(link.starts_with("#/s/"), "{link}");
    check(open_in_slices(Source::Address(&link)), run.digest());
    check(open_in_slices(Source::Text(&run.scenario_text())), run.digest());
    check(open_saved(&run.save(ViewState::default(), codec()).expect("a small run")), run.digest());
}

#[test]
fn a_comparison_and_a_pair_open_in_slices() {
    let link = open(ADDRESS).expect("a gallery scenario").session.link(ViewState::default(), codec());
    for text in ["versus raft, multi-paxos\nrun 10s\ncursor 10s".to_owned(), format!("versus links\n{link}\n{link}")] {
        let digest = consistory_session::open_text(&text).expect("a comparison").session.digest();
        check(open_in_slices(Source::Text(&text)), digest);
    }
}
