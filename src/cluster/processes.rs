//! The nodes and clients of the cluster view.

use super::card::node_card;
use super::client::client_chip;
use super::diagram::FaceView;
use super::menu::MenuTarget;
use crate::store::Store;
use consistory_kernel::ProcessId;
use consistory_scene::Scene;
use consistory_scene::figure::{Figure, Focus};
use consistory_scene::layout::Point;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// The gap between a card's button and the menu that it opens, in CSS pixels.
const MENU_GAP: f64 = 4.0;

/// The nodes and clients to render.
pub(super) struct Processes<'a> {
    pub(super) store: &'a Store,
    pub(super) scene: &'a Scene,
    pub(super) figure: &'a Rc<Figure>,
    pub(super) focus: &'a Rc<Focus>,
    pub(super) selected: Option<ProcessId>,
    /// The card that is being dragged, and how far it is from its place.
    pub(super) dragged: Option<(ProcessId, Point)>,
    /// The only card that the Tab key reaches.
    pub(super) tab_stop: Option<ProcessId>,
}

impl Processes<'_> {
    pub(super) fn clients(&self) -> Html {
        html! {
            for (client, (id, rect)) in self.scene.clients.iter().zip(&self.figure.layout.clients) {
                { client_chip(self.store, client, *rect, self.face(*id), self.selected == Some(*id)) }
            }
        }
    }

    pub(super) fn cards(&self, menu: &UseStateHandle<Option<MenuTarget>>) -> Html {
        let menu = menu.clone();
        let open_menu = Callback::from(move |(node, button): (ProcessId, Element)| {
            let bounds = button.get_bounding_client_rect();
            let place = Point { x: bounds.left(), y: bounds.bottom() + MENU_GAP };
            menu.set(Some(MenuTarget { node, place }));
        });
        html! {
            for (card, (_, rect)) in self.scene.cards.iter().zip(&self.figure.layout.cards) {
                { node_card(self, card, *rect, &open_menu) }
            }
        }
    }

    /// Renders what the figure draws on the card of a node or on the chip of a client.
    pub(super) fn face(&self, id: ProcessId) -> Html {
        html! { <FaceView figure={self.figure.clone()} focus={self.focus.clone()} {id} /> }
    }
}
