//! The guide's recommendations, derived only from runs, agree with the literature.

use consistory_session::guide::{Outcome, Requirements, TOPICS, Topic};

fn table(topic: &Topic) -> Vec<Vec<Outcome>> {
    topic.trials.iter().map(|trial| topic.measure(trial).expect(trial.name)).collect()
}

/// Lists which candidates meet each requirement of each topic.
#[test]
fn trials_distinguish_the_candidates() {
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
fn the_recommendation_follows_the_requirements_and_reports_unmet_ones() {
    for (answers, advised, unmet) in [
        ("consistency.seat", "raft", 0),
        ("transactions.isolated.coordinator.cut", "paxos", 0),
        ("load.slow.sticky", "bounded", 0),
        ("members.many", "swim", 0),
        ("consistency.fresh.cut.seat", "raft", 1),
    ] {
        let requirements = Requirements::parse(answers);
        assert_eq!(requirements.text(), answers);
        let (topic, table) = (&TOPICS[requirements.topic], table(&TOPICS[requirements.topic]));
        let best = requirements.recommend(&table);
        assert_eq!(
            (topic.candidates[best].0.rsplit('.').next(), requirements.unmet(&table, best).len()),
            (Some(advised), unmet),
            "{answers}"
        );
    }
}

#[test]
fn a_damaged_link_keeps_what_can_be_read() {
    assert_eq!(Requirements::parse("load.price.<b>.hot).").text(), "load.hot");
    assert_eq!(Requirements::parse("负载.hot"), Requirements::default());
}
