//! The pages of the games, in which the learner makes the decisions of one node: the list of games, and a game played
//! in the user's own run.

use super::{Exercises, practice};
use crate::course::document::use_protocols;
use crate::course::layout::{Page, Study};
use crate::course::markup::{link, problem_alert, word_link};
use crate::store::Store;
use crate::ui::hooks::{Watch, use_store};
use consistory_course::exercise::{Exercise, Topic};
use consistory_course::{Address, OwnGame, Quiz};
use consistory_scene::text;
use consistory_session::words::args::plain;
use consistory_session::{find, summary_of};
use std::rc::Rc;
use yew::prelude::*;

/// Returns the address of one game with a random seed.
fn random_game_address(topic: Topic) -> Address {
    Address::Quiz(practice(&single_game(topic)))
}

/// Returns a quiz whose only exercise is a game.
fn single_game(topic: Topic) -> Quiz {
    let exercise_count = 1;
    Quiz::new(&[topic], Some(exercise_count))
}

pub(super) fn protocol_name(store: &Store, topic: Topic) -> String {
    find(topic.protocol()).map(|item| store.text(&item.protocol_title)).unwrap_or_default()
}

#[component]
pub(in crate::course) fn Games() -> Html {
    let store = &use_store(Watch::SETTINGS);
    let item = |topic: Topic| {
        let summary = summary_of(topic.protocol()).map(|summary| store.text(&summary));
        let game_link = link(store, "", &random_game_address(topic), protocol_name(store, topic).into());
        html! { <li><h2>{ game_link }</h2><p>{ summary }</p></li> }
    };
    html! {
        <Page title={store.word("course.games")}>
            <p class="course-lead">{ store.word("course.games-says") }</p>
            <ul class="course-tools">{ for Topic::games().map(item) }</ul>
            <p class="note">{ store.word("course.games.own") }</p>
        </Page>
    }
}

#[derive(PartialEq, Properties)]
pub(in crate::course) struct OwnGameProps {
    pub(in crate::course) game: OwnGame,
}

/// A game in which the learner makes one node's decisions in a run of their own.
#[component]
pub(in crate::course) fn OwnGamePage(OwnGameProps { game }: &OwnGameProps) -> Html {
    let store = &use_store(Watch::SETTINGS);
    // `loading_page` is the placeholder to show until the protocol has been downloaded.
    let loading_page = use_protocols(store, vec![game.topic.protocol()]);
    let is_loaded = loading_page.is_none();
    // `exercises` is `None` until the protocol is loaded. It holds an error if no game can be made from the run.
    let exercises = use_memo((game.clone(), is_loaded), |(game, is_loaded)| {
        // The game is played as a quiz with a single exercise.
        is_loaded.then(|| game.exercise().map(|exercise| Rc::<[Exercise]>::from([exercise])))
    });
    // The node's name comes from the URL, so it is cut to 40 characters.
    let title = store.text(&text!("course.game.as", node = plain(format!("{:.40}", game.node))));
    match (*exercises).clone() {
        None => loading_page.unwrap_or_default(),
        Some(Ok(exercises)) => {
            let address = Address::OwnGame(game.clone());
            let next_quiz = single_game(game.topic);
            html! {
                <Study title={title.clone()} class={Some("course-guided course-quiz")}>
                    <Exercises heading={title.clone()} {title} {address} again={next_quiz} {exercises} />
                </Study>
            }
        }
        Some(Err(problem)) => html! {
            <Page {title}>
                { problem_alert(store, &problem) }
                <div class="actions">
                    { word_link(store, "button button-primary", &random_game_address(game.topic), "course.game.generated") }
                    <a class="button" href={format!("#/{}", game.run)}>{ store.word("course.game.to-run") }</a>
                </div>
            </Page>
        },
    }
}
