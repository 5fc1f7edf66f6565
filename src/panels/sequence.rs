//! The run as a sequence diagram, which can be printed or saved, also as an exam's figure.

use crate::app::printing;
use crate::browser::files::download;
use crate::cluster::item;
use crate::dialogs::theme_colours;
use crate::store::Store;
use crate::ui::elements::{button, empty};
use crate::ui::form::switch;
use crate::ui::hooks::{Watch, use_size, use_store};
use consistory_scene::Text;
use consistory_scene::diagram::Sequence;
use consistory_session::Topics;
use consistory_session::export::svg::{Colours, embed_font, schematic};
use consistory_session::views::sequence::of_run;
use gloo::timers::callback::Timeout;
use std::rc::Rc;
use web_sys::HtmlElement;
use yew::prelude::*;

/// The width of the printed and the saved diagram, in CSS pixels.
const EXPORT_WIDTH: f64 = 820.0;
/// During playback, the diagram follows the run once in this many events.
const EVENTS_PER_UPDATE: u32 = 16;

fn document(store: &Store, sequence: &Sequence, colours: &Colours) -> String {
    let drawn = sequence.draw_tall(EXPORT_WIDTH, &|text: &Text| store.text(text));
    schematic(&drawn, &store.word("panel.sequence"), colours)
}

fn print(store: &Store, sequence: Rc<Sequence>) {
    let owned = store.clone();
    printing::print(store, "sheet-figure", Rc::new(move |colours| document(&owned, &sequence, colours)));
}

/// The messages, faults and deciding changes of state up to the cursor.
#[component]
pub(crate) fn SequencePanel() -> Html {
    let store = &use_store(Watch::topics(Topics::FEED).and_view());
    let (blanks_labels, blanks_outcomes) = (use_state_eq(|| false), use_state_eq(|| false));
    let node = use_node_ref();
    let (width, _) = use_size(&node);
    let step = store.read(|session| session.step().0);
    let position = if store.read_view(|view| view.playing) { step - step % EVENTS_PER_UPDATE } else { step };
    let drawn = use_memo((store.version(), position, *blanks_labels, *blanks_outcomes), |(.., labels, outcomes)| {
        let (mut sequence, is_partial) = store.read_run(of_run).flatten()?;
        sequence.blank(*labels, *outcomes);
        (sequence.row_count() > 0).then(|| (Rc::new(sequence), is_partial))
    });
    use_effect_with(store.read_view(|view| view.wants_exam_figure), {
        let (store, switches) = (store.clone(), [blanks_labels.setter(), blanks_outcomes.setter()]);
        move |is_wanted| {
            if !is_wanted {
                return;
            }
            store.edit_view(|view| view.wants_exam_figure = false);
            for switch in switches {
                switch.set(true);
            }
            if let Some((mut sequence, _)) = store.read_run(of_run).flatten().filter(|(all, _)| all.row_count() > 0) {
                sequence.blank(true, true);
                // The dialog that has asked for this must be gone before the browser's own opens.
                Timeout::new(0, move || print(&store, Rc::new(sequence))).forget();
            }
        }
    });
    let Some((sequence, is_partial)) = &*drawn else {
        return html! { <section ref={&node} class="sequence">{ empty(store, "sequence.empty") }</section> };
    };
    let (printed, saved, probe) = (sequence.clone(), sequence.clone(), node.clone());
    let print = store.callback(move |store, _| print(store, printed.clone()));
    let save = store.callback(move |store, _| {
        if let Some(colours) = probe.cast::<HtmlElement>().as_ref().and_then(theme_colours) {
            let svg = embed_font(&document(store, &saved, &colours));
            // A download that the browser refuses is ignored.
            let _ = download("consistory-sequence.svg", svg.as_bytes(), "image/svg+xml");
        }
    });
    let picture = sequence.draw_tall(f64::from(width.max(1)), &|text: &Text| store.text(text));
    let is_dimmed = false;
    html! {
        <section ref={&node} class="sequence">
            <div class="actions">
                { switch(store, "sequence.blank-labels", &blanks_labels) }
                { switch(store, "sequence.blank-outcomes", &blanks_outcomes) }
                { button(store, "button button-small", "sequence.print", print) }
                { button(store, "button button-small", "sequence.save", save) }
            </div>
            if *is_partial {
                <p class="note">{ store.word("sequence.latest") }</p>
            }
            <svg viewBox={format!("0 0 {:.1} {:.1}", picture.width, picture.height)} fill="none" role="img" aria-label={picture.drawing.description.join("\n")}>
                { for picture.drawing.items.iter().map(|part| item(part, is_dimmed, None)) }
            </svg>
        </section>
    }
}
