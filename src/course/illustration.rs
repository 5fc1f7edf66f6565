//! The figure that a step of a lesson shows in place of a run.

use crate::cluster::item;
use crate::ui::hooks::{Watch, use_font_scale, use_size, use_store};
use consistory_course::Illustration;
use consistory_scene::figure::Vocabulary;
use yew::prelude::*;

/// The properties of [`IllustrationView`].
#[derive(PartialEq, Properties)]
pub(super) struct IllustrationProps {
    pub(super) illustration: Illustration,
}

/// The figure, enlarged to fill the view. In a view that is too small it scrolls, so that its text stays legible.
#[component]
pub(super) fn IllustrationView(IllustrationProps { illustration }: &IllustrationProps) -> Html {
    let store = &use_store(Watch::SETTINGS);
    // The vocabulary links words in the lesson's text to the nodes of a run. No run is shown here, so it is cleared.
    use_effect_with(store.clone(), |store| store.pointing().set_vocabulary(Vocabulary::default()));
    let node = use_node_ref();
    let size = use_size(&node);
    let (width, _height) = size;
    let scale = use_font_scale(size);
    let schematic = illustration.draw(f64::from(width) / scale, &|text| store.text(text));
    let view_box = format!("0 0 {:.0} {:.0}", schematic.width, schematic.height);
    let style = format!("min-width:{:.0}px;min-height:{:.0}px", schematic.width * scale, schematic.height * scale);
    let is_measured = width > 0;
    let is_dimmed = false;
    html! {
        <div ref={node} class="course-illustration" tabindex="0" role="figure" aria-label={store.text(&illustration.title())}>
            if is_measured {
                <svg viewBox={view_box} ~style={style} aria-hidden="true" focusable="false">
                    { schematic.drawing.items.iter().map(|part| item(part, is_dimmed, None)).collect::<Html>() }
                </svg>
            }
            <p class="sr-only drawing-text">{ schematic.drawing.description.join("\n") }</p>
        </div>
    }
}
