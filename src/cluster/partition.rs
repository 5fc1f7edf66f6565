//! Shows a network partition in the cluster view. Each group of nodes has a background area, called a side, and lines
//! separate the sides. This module also previews the partition that a gesture would create, and renders the controls
//! that heal a partition. The CSS classes call the line between the sides a "wall".

use super::Shared;
use super::gesture::{Gesture, GestureOutcome, Groups, Lasso};
use super::renderer::Moment;
use crate::store::Store;
use crate::ui::elements::style_of;
use consistory_kernel::{Edit, ProcessId};
use consistory_scene::figure::{Drawing, Figure, Font, Layout, MessageContext, MessageLayer, Partition};
use consistory_scene::{Rect, Scene, text};
use consistory_session::EditCommand;
use std::cell::Cell;
use std::rc::Rc;
use yew::prelude::*;

const LABEL_FONT: Font = Font::bold(13.0);
/// The label's height, in unscaled CSS pixels.
const LABEL_HEIGHT: f64 = 26.0;
/// The label's left and right padding together, in unscaled CSS pixels.
const LABEL_PADDING: f64 = 24.0;
/// The least width of a view in which the label has its longer wording, in unscaled CSS pixels.
const LONG_LABEL_VIEW_WIDTH_MIN: f64 = 500.0;

/// The current partition, or a preview of the one that the gesture would create.
pub(super) struct PartitionOverlay {
    pub(super) placed: Rc<Partition>,
    groups: Groups,
    /// Whether this is only a preview.
    pub(super) preview: bool,
    /// The line that the user is drawing, as the value of an SVG `points` attribute.
    pub(super) drawn_points: Option<String>,
}

impl PartitionOverlay {
    fn is_healable(&self, store: &Store) -> bool {
        !self.preview && store.offers_edit(&EditCommand::Plain(Edit::Heal))
    }

    /// Renders a wide invisible copy of the line between the sides. A click on the copy heals the partition.
    pub(super) fn healing_line(&self, store: &Store, divider: &Drawing) -> Option<Html> {
        let line = divider.items.first()?.shapes.first()?;
        self.is_healable(store).then(|| html! {
            <path class="drawing-control wall-target" d={line.path.clone()} transform={format!("scale({:.4})", divider.scale)} onclick={store.action(Edit::Heal)}>
                <title>{ store.word("stage.heal") }</title>
            </path>
        })
    }
}

/// Returns the current partition, or a preview of the one that ending the gesture would create.
#[hook]
pub(super) fn use_partition_overlay(
    layout: &Rc<Layout>,
    scene: &Scene,
    gesture: Gesture,
    lasso: &Lasso,
) -> PartitionOverlay {
    // The lasso is the freehand line that the user draws around nodes. It counts only during that gesture.
    let lasso = matches!(gesture, Gesture::Line { .. }).then_some(lasso);
    let outcome = lasso.and_then(|lasso| lasso.outcome(layout)).unwrap_or_else(|| gesture.outcome(layout, scene));
    let intended = if let GestureOutcome::Partition(groups) = outcome { Some(groups) } else { None };
    let preview = intended.is_some();
    let groups = intended.unwrap_or_else(|| scene.groups.clone());
    let placed = use_memo((layout.clone(), groups.clone()), |(layout, groups)| Partition::new(layout, groups));
    PartitionOverlay { placed, groups, preview, drawn_points: lasso.map(Lasso::points) }
}

/// Returns the label of the current partition, and the label's box. Returns `None` if no label is needed or there is no
/// room. If the user may heal the partition, the label is a button that heals it.
///
/// The label keeps its position until it would cover a text of the diagram, or a message of the paused run.
#[hook]
pub(super) fn use_partition_label(
    store: &Store,
    moment: &Rc<Moment>,
    figure: &Rc<Figure>,
    layout: &Rc<Layout>,
    partition: &PartitionOverlay,
) -> Option<(Html, Rect)> {
    let is_healable = partition.is_healable(store);
    let is_on_time_axis = partition.placed.is_on_time_axis();
    let fits_long_label = !is_on_time_axis && layout.width >= LONG_LABEL_VIEW_WIDTH_MIN * layout.font_scale();
    let key = match (is_healable, fits_long_label) {
        (true, true) => "stage.heal",
        (true, false) => "stage.heal-short",
        (false, _) => "stage.partition-short",
    };
    let is_partitioned = !partition.groups.is_empty() && !partition.preview;
    // A diagram with a time axis names the partition itself, so there the label is needed only as a button.
    let is_needed = is_partitioned && (is_healable || !is_on_time_axis);
    let text = is_needed.then(|| match partition.placed.shaded_names(&moment.scene) {
        Some(names) if is_healable => store.text(&text!("stage.heal-shaded", names)),
        Some(names) => store.text(&names),
        None => store.word(key),
    });
    let inputs = (Shared(moment.clone()), Shared(figure.clone()), Shared(partition.placed.clone()));
    let diagram_texts = &figure.drawing.covered;
    // The obstacles are the boxes that the label should avoid: the diagram's texts and, while the run is paused, the
    // messages. While no label is needed, the memo's dependency stays `None`, so the obstacles are not recomputed.
    let obstacles = &*use_memo(is_needed.then_some(inputs), |_| {
        let mut obstacles = diagram_texts.clone();
        if is_needed && moment.paused_at.is_some() {
            let lines = &partition.placed.lines;
            let message_boxes = |cx: MessageContext<'_>| MessageLayer::obstacles(&moment.messages, &cx);
            obstacles.extend(moment.with_message_context(store, figure, layout, lines, message_boxes));
        }
        obstacles
    });
    // The label's box is memoised, so that the label stays still. `move_count` is a dependency of that memo. If an
    // obstacle now overlaps the previous box, the count is increased, and the memo then searches for a new box.
    let previous_box = use_ref(|| Cell::new(None::<Rect>));
    let move_count = use_ref(|| Cell::new(0_u32));
    let overlaps_obstacle = |label: Rect| obstacles.iter().any(|obstacle| label.gap(*obstacle) < 0.0);
    if previous_box.take().is_some_and(overlaps_obstacle) {
        move_count.set(move_count.get().wrapping_add(1));
    }
    let label_box =
        use_memo((Shared(partition.placed.clone()), text.clone(), move_count.get()), |(placed, text, _)| {
            let text = text.as_ref()?;
            let size = Rect { width: LABEL_FONT.width(text) + LABEL_PADDING, height: LABEL_HEIGHT, ..Rect::default() };
            let Shared(partition) = placed;
            let place_avoiding = |avoided| partition.label_place(layout, avoided, size.scaled(layout.font_scale()));
            // If the label cannot avoid all obstacles, it may cover messages, but still no text of the diagram.
            place_avoiding(obstacles).or_else(|| place_avoiding(diagram_texts))
        });
    previous_box.set(*label_box);
    let rect = (*label_box)?;
    let title = description(store, &moment.scene);
    let label = if is_healable {
        html! { <button key="wall-label" type="button" class="wall-label" ~style={style_of(rect)} {title} onclick={store.action(Edit::Heal)}>{ text }</button> }
    } else {
        html! { <div key="wall-label" class="wall-label" ~style={style_of(rect)} {title}>{ text }</div> }
    };
    Some((label, rect))
}

/// Returns the label's tooltip, which lists the groups, as in `{n1 n2} | {n3}`. A second line lists the clients that
/// are in no group. These clients can reach every node.
fn description(store: &Store, scene: &Scene) -> String {
    let names = |ids: &[ProcessId]| ids.iter().map(|id| store.process_name(*id)).collect::<Vec<_>>().join(" ");
    let groups: Vec<String> = scene.groups.iter().map(|group| format!("{{{}}}", names(group))).collect();
    let groups_line = store.text(&text!("stage.partition", groups = groups.join(" | ")));
    let clients = scene.clients.iter().map(|client| client.id);
    let ungrouped: Vec<ProcessId> = clients.filter(|id| scene.groups.iter().all(|group| !group.contains(id))).collect();
    if ungrouped.is_empty() {
        return groups_line;
    }
    let ungrouped_line = store.text(&text!("stage.open", clients = names(&ungrouped)));
    format!("{groups_line}\n{ungrouped_line}")
}
