//! The two layouts of the course: a panel beside a run, and a page of text.

use super::assignment::AssignmentBar;
use super::markup::{problem_list, word_link};
use crate::app::header::{Content, Header};
use crate::app::side::SidePanel;
use crate::app::stage_corner;
use crate::browser::focus;
use crate::cluster::{cluster_view, item};
use crate::panels::history::Operations;
use crate::store::view::Detail;
use crate::store::{Layout, Store, ViewChange};
use crate::timeline::TimelineBar;
use crate::ui::elements::{button, empty, text_button};
use crate::ui::hooks::{Watch, state_updater, use_font_scale, use_size, use_store};
use crate::ui::lazy::chosen_settings;
use consistory_course::{Address, Illustration};
use consistory_scene::figure::Vocabulary;
use consistory_session::{SessionError, Topics};
use web_sys::Element;
use yew::prelude::*;

/// Selects the element in which the text scrolls.
const SCROLLER: &str = ".course-article, .course-page";

/// The properties of [`Study`] and [`Page`].
#[derive(PartialEq, Properties)]
pub(super) struct LayoutProps {
    /// The title of what is shown.
    pub(super) title: String,
    /// A further column, to the left of the panel.
    #[prop_or_default]
    pub(super) source: Option<Html>,
    /// A further class of the layout.
    #[prop_or_default]
    pub(super) class: Option<&'static str>,
    /// The content of the panel or the page.
    pub(super) children: Html,
}

/// A panel beside the run, or below it in a narrow window.
#[component]
pub(super) fn Study(props: &LayoutProps) -> Html {
    let store = &use_store(Watch::topics(Topics::PARAMETERS).and_view());
    use_title(&props.title);
    let is_embedded = store.settings().embedded;
    let is_asking = store.read_view(|view| view.question.is_some());
    let detail = store.read_view(|view| view.detail);
    let has_cluster = matches!(detail, Detail::Diagram(_) | Detail::Cards);
    let has_figure = matches!(detail, Detail::Illustration(_) | Detail::Absent);
    // The panels have verdicts and explanations, which would answer the question.
    let hides_panels = is_asking || store.hides_cluster();
    let has_side_panel =
        !is_embedded && !hides_panels && !has_figure && store.read_view(|view| view.layout) != Layout::Phone;
    // A comparison is still open until the course has replaced it.
    let has_run = store.read(|session| session.as_contest().is_none());
    let is_enlarged = use_state_eq(|| false);
    let enlarge = state_updater(&is_enlarged, |is_enlarged, _| *is_enlarged = !*is_enlarged);
    let size = if *is_enlarged { "course.smaller" } else { "course.larger" };
    html! {
        <div class={classes!(layout_classes(store), "course-study", (detail == Detail::Cards).then_some("course-cards"), (detail == Detail::Absent).then_some("course-without-stage"), is_enlarged.then_some("course-enlarged"), props.class)}>
            <Header content={Content::Exercise { has_panels: has_side_panel }} />
            { props.source.clone() }
            <main class="course-panel"><AssignmentBar />{ props.children.clone() }</main>
            <section class="app-stage" id="stage" aria-label={store.word("course.run")}>
                if has_cluster && !is_asking {
                    { store.read_view(|view| view.lesson_settings.clone()).map(chosen_settings) }
                }
                if let Detail::Illustration(illustration) = detail {
                    <IllustrationView {illustration} />
                } else if detail == Detail::History {
                    <div class="course-history"><Operations /></div>
                } else if has_run && has_cluster {
                    { cluster_view(store) }
                }
                { if has_cluster { stage_corner(store) } else { Html::default() } }
                { text_button("button button-small course-resize", "resize", store.word(size), enlarge) }
            </section>
            if has_cluster {
                <TimelineBar />
            }
            if has_side_panel && has_run {
                <SidePanel />
            }
        </div>
    }
}

/// A page of text, with its title as a heading.
#[component]
pub(super) fn Page(props: &LayoutProps) -> Html {
    let store = &use_store(Watch::VIEW);
    use_title(&props.title);
    let heading = use_heading_focus(store, ());
    use_effect_with(store.clone(), |store| store.update_view(ViewChange::Play(false)));
    html! {
        <div class={classes!(layout_classes(store), "course-text", props.class)}>
            <Header content={Content::Text} />
            <main class="course-page">
                <AssignmentBar />
                <div class="course-column">
                    <h1 ref={heading} tabindex="-1">{ &props.title }</h1>
                    { props.children.clone() }
                </div>
            </main>
        </div>
    }
}

/// Renders the page that is shown while a document or its protocols are being downloaded.
pub(super) fn loading_page(store: &Store) -> Html {
    html! { <div class="skeleton" role="status">{ empty(store, "app.loading") }</div> }
}

/// Renders a page that says why something cannot be shown. `retry` is given if another attempt may succeed.
pub(super) fn problem_page(store: &Store, problems: &[SessionError], retry: Option<Callback<MouseEvent>>) -> Html {
    html! {
        <Page title={store.word("course.not-opened")}>
            <div role="alert">{ problem_list(store, problems, None) }</div>
            <div class="actions">
                { retry.map(|retry| button(store, "button button-primary", "notice.retry", retry)) }
                { word_link(store, "button", &Address::Overview, "course.to-overview") }
            </div>
        </Page>
    }
}

/// Returns the classes of a layout's root element.
pub(crate) fn layout_classes(store: &Store) -> Classes {
    let layout = match store.read_view(|view| view.layout) {
        Layout::Wide => "app-wide",
        Layout::Medium => "app-medium",
        Layout::Phone => "app-phone",
    };
    classes!("app", layout, "course", store.settings().embedded.then_some("course-embedded"))
}

#[hook]
pub(crate) fn use_title(title: &str) {
    use_effect_with(title.to_owned(), |title| gloo::utils::document().set_title(&format!("{title} – Consistory")));
}

/// Returns the reference for a heading. Whenever `content` changes, its panel scrolls to the top and it gets the focus, so
/// that keyboard and screen reader users continue there. It never takes the focus from a host page or from the editor.
#[hook]
pub(super) fn use_heading_focus<T: PartialEq + 'static>(store: &Store, content: T) -> NodeRef {
    let heading = use_node_ref();
    let node = heading.clone();
    let is_embedded = store.settings().embedded;
    use_effect_with(content, move |_| {
        let Some(heading) = node.cast::<Element>() else { return };
        let Some(document) = heading.owner_document() else { return };
        let is_typing = document.active_element().is_some_and(|element| element.matches("textarea").unwrap_or(false));
        if !is_typing && (!is_embedded || document.has_focus().unwrap_or(false)) {
            focus::set(Some(heading.clone()));
        }
        if let Ok(Some(panel)) = heading.closest(SCROLLER) {
            panel.set_scroll_top(0);
        }
    });
    heading
}

/// Returns the reference for an element that is scrolled to the top of the panel whenever `content` changes to something.
#[hook]
pub(super) fn use_reveal<T: PartialEq + 'static>(content: Option<T>) -> NodeRef {
    let target = use_node_ref();
    let node = target.clone();
    let is_first = use_mut_ref(|| true);
    use_effect_with(content, move |content| {
        let is_changed = !is_first.replace(false) && content.is_some();
        if let Some(element) = node.cast()
            && is_changed
        {
            reveal(&element);
        }
    });
    target
}

/// Scrolls an element to the top of the panel, as far as that goes. `scrollIntoView` would also scroll a host page.
pub(super) fn reveal(element: &Element) {
    if let Ok(Some(panel)) = element.closest(SCROLLER) {
        let distance = element.get_bounding_client_rect().top() - panel.get_bounding_client_rect().top();
        panel.scroll_by_with_x_and_y(0.0, distance);
    }
}

#[derive(PartialEq, Properties)]
struct IllustrationProps {
    illustration: Illustration,
}

/// The figure that a step shows in place of a run. It is enlarged to fill the view. In a view that is too small it
/// scrolls, so that its text stays legible.
#[component]
fn IllustrationView(IllustrationProps { illustration }: &IllustrationProps) -> Html {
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
