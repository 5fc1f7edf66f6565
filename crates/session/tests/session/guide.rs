//! The guide's recommendations, derived only from runs, agree with the literature.

use consistory_session::guide::{Outcome, TOPICS, Topic, Wishes};

fn table(topic: &Topic) -> Vec<Vec<Outcome>> {
    topic.trials.iter().map(|trial| topic.measure(trial).expect(trial.name)).collect()
}

/// Lists which candidates meet each requirement of each topic.
#[test]
fn runs_tell_the_candidates_apart() {
    let row = |row: &Vec<Outcome>| row.iter().map(|one| if one.is_met { '+' } else { '-' }).collect::<String>();
    let measured: Vec<_> =
        TOPICS.iter().map(|topic| table(topic)[1..].iter().map(row).collect::<Vec<_>>().join(" ")).collect();
    assert_eq!(
        measured,
        [
            "++--- ---++ ++--- ---++ +----",
            "-++++ ++-+- ---++ +++++",
            "+++- -++- +-++ ---+",
            "-+++++ -++-++ +-++++ -----+",
            "--++ -+-+ -+++",
            "-++-+ +-+++ ---++ +++-+",
            "++- -++ --+ --+"
        ]
    );
}

#[test]
fn advice_follows_the_needs_and_admits_the_impossible() {
    for (answers, advised, unmet) in [
        ("consistency.seat", "raft", 0),
        ("transactions.isolated.coordinator.cut", "paxos", 0),
        ("load.slow.sticky", "bounded", 0),
        ("members.many", "swim", 0),
        ("consistency.fresh.cut.seat", "raft", 1),
    ] {
        let wishes = Wishes::parse(answers);
        assert_eq!(wishes.text(), answers);
        let (topic, table) = (&TOPICS[wishes.topic], table(&TOPICS[wishes.topic]));
        let best = wishes.advice(&table);
        assert_eq!(
            (topic.candidates[best].0.rsplit('.').next(), wishes.unmet(&table, best).len()),
            (Some(advised), unmet),
            "{answers}"
        );
    }
}

#[test]
fn a_damaged_link_keeps_what_can_be_read() {
    assert_eq!(Wishes::parse("load.price.<b>.hot).").text(), "load.hot");
    assert_eq!(Wishes::parse("负载.hot"), Wishes::default());
}
