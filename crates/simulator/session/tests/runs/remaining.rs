//! The scenario's remaining requests and faults still run after an action of the user.

use crate::interruptions::{act, link, restored, seek, shared};
use crate::saved::assert_round_trips;
use consistory_kernel::{MS, Time};
use consistory_session::scenario::slices::complete;
use consistory_session::words::{Language, sentence};
use consistory_session::{Command, Direction, EditCommand, Session, Topics, open, open_saved, open_text};
use consistory_testing::sampled_scenarios;

const SCRIPT: &str = "at 400ms client c1 write x 1\nat 600ms crash n1\nat 700ms restart n1\nat 800ms client c1 read x\n\
    run 400ms\n";
const END: Time = 1_200 * MS;

/// `raft/stale-leader` with its timers spread at 200 ms, as the first release shared and stored it.
const RELEASED_LINK: &str = "#/s/1AARyYWZ0EXJhZnQvc3RhbGUtbGVhZGVyAgRzZWVkAjE2DmNsaWVudF9naXZlX3VwA\
    jVzAAAGoJwBAAUAAODVAQARBQl3cml0ZSB4IDEBAMCoCQAFAb7-CQAABQK-7w4AAAUEvuATAAAFA77RGMCaDACXmeyau-yKpWIABAV";
const RELEASED_SAVED: &str = "1AYWQTUrDQBzF30w-NLUEgl24zAWMbc2XpylpM9ZgTEpmtHoFF66EYlFwI4gHcCOEgicQc\
    d8DFPQEYqaIdFOz-T_-j9-Dx1OL6FBY8uxxEaVsN2VRzAqqcsZi2vHNQZqwTPSGyRnrnY6oxwH9_pZAA-YfBJZmjItEMPvc7hDMHg1opPw2AI2\
    Wn2YlajnfrkQp33Zm0yYmN4vpy-LyoQ8VRAe-SCTsbnvfcQPvhNs8urBlGWe1jFO5zigqRCKSPGvIgF8f6Kf54JjFEnfbnuO5_-MZG_--y0QYO\
    GFY06jIhwXjXPJ-UM8fscqIGxQba_d7fzWwSRUQTaWKutx5BTggeL7agqX_OV1CrycmjLunJlrQ5MDr5wda5Acn";

fn opened(text: &str) -> Box<dyn Session> {
    open_text(text).unwrap_or_else(|error| panic!("{text}: {error:?}")).session
}

fn start() -> Box<dyn Session> {
    opened(&format!("protocol raft\n{SCRIPT}"))
}

fn digest_at(session: &mut dyn Session, time: Time) -> u64 {
    seek(session, time);
    session.digest()
}

/// Returns the digest at the end of the script with some of its text replaced.
fn digest_with(old: &str, new: &str) -> u64 {
    digest_at(&mut *opened(&format!("protocol raft\n{}", SCRIPT.replace(old, new))), END)
}

fn skipped(session: &dyn Session) -> Vec<(Time, String)> {
    let lines = session.feed(10_000, false).into_iter().filter(|line| line.text.key == "feed.skipped");
    lines.map(|line| (line.time, sentence(Language::English, &line.text, &|id| format!("n{}", id.0 + 1)))).collect()
}

#[test]
fn every_way_to_move_the_cursor_applies_them() {
    let expected = digest_with("at 600ms", "at 500ms crash n2\nat 600ms");
    for command in [
        Command::Advance { to: END },
        Command::Play { to: END, events: 3 },
        Command::Step(Direction::Forward),
        Command::Jump(Direction::Forward),
    ] {
        let mut session = start();
        act(&mut *session, 500 * MS, "crash n2");
        while session.now() < 800 * MS {
            session.apply(command.clone()).expect("there is more to come");
        }
        assert_eq!(digest_at(&mut *session, END), expected, "{command:?}");
    }
}

#[test]
fn further_actions_keep_them_but_not_the_users_later_actions() {
    let mut session = start();
    act(&mut *session, 500 * MS, "crash n2");
    act(&mut *session, 650 * MS, "crash n3");
    assert_eq!(session.timeline().branches.len(), 2, "an action at the end of a branch extends it");
    let both = digest_with("at 600ms crash n1", "at 500ms crash n2\nat 600ms crash n1\nat 650ms crash n3");
    assert_eq!(digest_at(&mut *session, END), both);
    act(&mut *session, 550 * MS, "restart n2");
    assert_eq!(
        digest_at(&mut *session, END),
        digest_with("at 600ms", "at 500ms crash n2\nat 550ms restart n2\nat 600ms")
    );
}

#[test]
fn an_edit_that_no_longer_applies_is_skipped_and_reported() {
    let mut session = start();
    act(&mut *session, 500 * MS, "crash n1");
    seek(&mut *session, 600 * MS - 1);
    assert_eq!((skipped(&*session), session.next_event()), (Vec::new(), Some(600 * MS)));
    assert!(session.apply(Command::Advance { to: 600 * MS }).expect("a later time").has(Topics::FEED));
    let report = [(600 * MS, "The scenario's action “n1 crashes” no longer applies and is skipped".to_owned())];
    assert_eq!(skipped(&*session), report);
    // With and without a step between the cursor and the skipped edit.
    for before in [1, 90 * MS] {
        let mut again = restored(&*session);
        act(&mut *again, 600 * MS - before, "restart n1");
        let edited = format!("at 500ms crash n1\nat {}us restart n1\nat 600ms", 600 * MS - before);
        assert_eq!((digest_at(&mut *again, END), skipped(&*again)), (digest_with("at 600ms", &edited), Vec::new()));
    }
    act(&mut *session, 750 * MS, "set loss=1%");
    act(&mut *session, 720 * MS, "set loss=2%");
    assert_eq!(skipped(&*session), report, "a later branch inherits the report");
}

#[test]
fn a_search_ahead_passes_a_skipped_edit_and_finds_a_late_one() {
    let script =
        "protocol primary-backup\nat 500ms pause n3\nat 20s resume n3\nat 30s crash n2\nat 40s restart n2\nrun 10ms";
    let mut session = opened(script);
    act(&mut *session, 505 * MS, "resume n3");
    let search = session.as_run().unwrap().search_ahead().expect("the edits are far ahead");
    assert_eq!(complete(search).unwrap(), 30_000 * MS);
    session.apply(Command::Jump(Direction::Forward)).unwrap();
    assert_eq!((session.now(), skipped(&*session).len()), (30_000 * MS, 1));
}

#[test]
fn a_jump_stops_at_a_last_skipped_edit_and_fails_only_without_moving() {
    let mut session = opened("protocol primary-backup\nat 500ms pause n3\nat 510ms resume n3\nrun 10ms");
    act(&mut *session, 505 * MS, "resume n3");
    let topics = session.apply(Command::Jump(Direction::Forward)).expect("the skipped edit is notable");
    assert_eq!((session.now(), skipped(&*session).len(), topics.has(Topics::FEED)), (510 * MS, 1, true));
    let error = session.apply(Command::Jump(Direction::Forward)).expect_err("nothing but heartbeats");
    assert_eq!((error.text.key, session.now()), ("problem.nothing_ahead", 510 * MS));
}

#[test]
fn links_storage_and_texts_continue_like_the_original() {
    for cursor in [100, 500, 600, 650, 900] {
        let mut session = start();
        act(&mut *session, 500 * MS, "crash n1");
        seek(&mut *session, cursor.max(650) * MS);
        seek(&mut *session, cursor * MS);
        let copies = [shared(&*session), restored(&*session), restored(&*shared(&*session))];
        let mut printed = opened(&session.scenario_text());
        for copy in &copies {
            assert_eq!((copy.digest(), link(&**copy)), (session.digest(), link(&*session)), "{cursor}");
        }
        assert_eq!(printed.digest(), session.digest(), "{cursor}");
        let expected = digest_with("at 600ms", "at 500ms");
        for mut copy in copies {
            assert_eq!((digest_at(&mut *copy, END), skipped(&*copy).len()), (expected, 1), "{cursor}");
            act(&mut *copy, 550 * MS, "restart n1");
            let again = digest_with("at 600ms", "at 500ms crash n1\nat 550ms restart n1\nat 600ms");
            assert_eq!(digest_at(&mut *copy, END), again, "{cursor}");
        }
        assert_eq!(digest_at(&mut *printed, END), expected, "{cursor}");
        assert_round_trips(&mut *session);
    }
}

#[test]
fn a_cursor_between_two_simultaneous_edits_is_shared_exactly() {
    let mut session = start();
    seek(&mut *session, 600 * MS);
    let crash = session.digest();
    act(&mut *session, 600 * MS, "crash n2");
    session.apply(Command::Step(Direction::Back)).expect("the user's crash");
    assert_eq!((shared(&*session).digest(), restored(&*session).digest()), (crash, crash));
}

#[test]
fn small_gallery_scenarios_continue_after_a_crash() {
    let mut tested = 0;
    for item in sampled_scenarios() {
        let mut session = open(&format!("#/p/{}", item.id)).expect(item.id).session;
        let view = session.timeline();
        let first = session.scene().cards.first().map(|card| card.name.clone());
        let Some(node) = first.filter(|_| view.steps <= 500) else { continue };
        seek(&mut *session, view.until / 3);
        if session.apply(Command::Edit(EditCommand::Statement(format!("crash {node}")))).is_err() {
            continue;
        }
        tested += 1;
        let copies = [shared(&*session), restored(&*session), opened(&session.scenario_text())];
        let expected = digest_at(&mut *session, view.until);
        assert_eq!(shared(&*session).feed(1_000, false), session.feed(1_000, false), "{}", item.id);
        for mut copy in copies {
            assert_eq!(digest_at(&mut *copy, view.until), expected, "{}", item.id);
        }
    }
    assert!(2 * tested > sampled_scenarios().len(), "only {tested} scenarios were tested");
}

#[test]
fn a_comparison_skips_a_step_that_no_longer_applies() {
    let mut session = opened(&format!("versus raft, raft nodes=3\n{SCRIPT}"));
    act(&mut *session, 500 * MS, "crash n1");
    let entries = session.as_contest().expect("a comparison").entries();
    assert!(entries.iter().all(|entry| entry.left_out == 1));
    let expected = opened(&format!("versus raft, raft nodes=3\n{}", SCRIPT.replace("600ms", "500ms"))).transcript();
    assert_eq!((session.transcript(), shared(&*session).transcript()), (expected.clone(), expected));
}

#[test]
fn a_released_link_or_saved_run_gains_no_edits() {
    for released in [open(RELEASED_LINK), complete(open_saved(RELEASED_SAVED))] {
        let mut session = released.expect("it was valid when released").session;
        assert_eq!((session.digest(), session.interrupted_at()), (0x624a_2b63_b35b_0c97, Some(200 * MS)));
        seek(&mut *session, END);
        assert!(!session.scenario_text().contains("partition {"), "the scenario's next edit");
        session.return_to_walkthrough().expect("it is interrupted");
        assert!(session.scenario_text().contains("partition {"));
    }
}
