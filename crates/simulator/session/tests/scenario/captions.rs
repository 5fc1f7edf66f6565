//! Checks two features of captions:
//!
//! - A caption takes its values from the run.
//! - If a caption mentions a kind of message, such as `RequestVote`, the diagram still shows those messages after they
//!   have been delivered or lost.

use consistory_kernel::Edit;
use consistory_scene::{Delivery, Text};
use consistory_session::scenario::slices::complete;
use consistory_session::{Command, Session, ViewState, codec, open, open_saved, open_scenario};
use consistory_testing::{english, open_address};

/// n1 requests votes at 20 ms, and is elected at 40 ms. All is quiet from 60 ms.
const ELECTION: &str = "protocol raft
set nodes=3 latency=const:10ms heartbeat=1s election_timeout=5s..6s
cut n1 -> n3
at 20ms timeout n1
";

fn captions(session: &dyn Session) -> String {
    session.story().lines.iter().map(|line| english(&line.text)).collect()
}

#[test]
fn a_caption_follows_a_changed_parameter_however_the_run_is_opened() {
    assert!(captions(&open_address("#/p/raft/start").session).contains("With 3 of 5 votes"));
    let mut run = open_address("#/p/raft/start?nodes=7&heartbeat=40ms&t=1s").session;
    let expected = captions(&run);
    assert!(expected.contains("With 4 of 7 votes"), "{expected}");
    assert!(english(&run.current_step().unwrap()).contains("every 40 ms"));
    // The link of an edited run contains the run instead of the scenario's address.
    run.apply(Command::Edit(Edit::Heal.into())).unwrap();
    let view = ViewState::default();
    assert_eq!(captions(&*open(&run.link(view, codec())).unwrap().session), expected);
    assert_eq!(captions(&*complete(open_saved(&run.save(view, codec()).unwrap())).unwrap().session), expected);
    assert_eq!(captions(&*open_scenario(&run.scenario_text()).unwrap().session), expected);
}

#[test]
fn a_dollar_word_is_replaced_by_its_value_at_the_time_of_the_caption() {
    // `say key a=$majority` shows the text with the translation key `key`, and passes the majority as the argument `a`.
    // There is no such text, so the caption is printed literally, as `key a=2`.
    //
    // Each case has the word after the `$`, and its value. `None` means that the word has no value. The scenario then
    // reports an unmet expectation.
    for (source, value) in [
        ("majority", Some("2")),
        ("time", Some("40")),
        ("latency", Some("10")),
        ("election_timeout", Some("5000–6000")),
        ("raft.leader:term", Some("1")),
        ("raft.leader:by", Some("n1")),
        ("metric:messages", Some("5")),
        ("raft.committed:index", None),
        ("metric:typo", None),
        ("typo", None),
    ] {
        let opened = open_scenario(&format!("{ELECTION}run 20ms\nsay key a=${source}\nrun 1s")).expect(source);
        assert_eq!(opened.unmet.is_empty(), value.is_some(), "{source}");
        assert_eq!(captions(&*opened.session).strip_prefix("key a="), value, "{source}");
    }
}

#[test]
fn a_past_message_is_drawn_only_while_the_next_caption_mentions_it() {
    // Returns the state of each RequestVote message that is drawn: first the one to n2, and then the one to n3.
    let requests = |script: &str| -> Vec<Delivery> {
        let include_past_messages = true;
        let mut messages =
            open_scenario(&format!("{ELECTION}{script}")).expect(script).session.messages(include_past_messages);
        messages.retain(|message| message.flight.name == Text::plain("RequestVote"));
        messages.sort_by_key(|message| message.flight.to);
        messages.iter().map(|message| message.delivery).collect()
    };
    // The caption means "n1 has sent RequestVote". In Chinese, no spaces surround the name of the message.
    let mention = "at 90ms say zh \"n1 发送了RequestVote。\"";
    assert_eq!(requests(&format!("{mention}\ncursor 90ms")), [Delivery::Arrived, Delivery::Lost]);
    // Nothing is drawn once the cursor has moved past the caption's time.
    assert_eq!(requests(&format!("{mention}\ncursor 91ms")), []);
    // Nothing is drawn if another caption comes between the messages and the mention.
    assert_eq!(requests(&format!("at 80ms say en \"Elected.\"\n{mention}\ncursor 90ms")), []);
    // The name must be a whole word.
    assert_eq!(requests("at 90ms say en \"A RequestVoteReply.\"\ncursor 90ms"), []);
    // Messages that are still in flight are drawn only once.
    assert_eq!(requests("at 21ms say en \"Two RequestVotes.\"\ncursor 21ms"), [Delivery::Pending; 2]);
}
