//! A chart whose marks open their runs. It is one tab stop, and the arrow keys move among the marks.

use super::table::take_arrow;
use crate::store::Store;
use crate::ui::hooks::{Watch, state_setter, use_font_scale, use_size, use_store};
use consistory_lab::experiments::{Figure, Pick, Picture, Report, Target};
use consistory_scene::{Text, text};
use consistory_session::words::args::plain;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// How far the frame around the mark under the pointer extends, in pixels.
const FRAME: f64 = 5.0;
/// The least width at which a picture is drawn, in pixels.
const WIDTH_MIN: u16 = 200;

#[derive(PartialEq, Properties)]
pub(super) struct ChartProps {
    pub(super) report: Rc<Report>,
    pub(super) on_open: Callback<Pick>,
}

/// A figure as drawn at one width.
struct Drawn {
    picture: Rc<Picture>,
    svg: Html,
}

/// The figure of a report.
#[component]
#[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a chart is never larger than a window")]
pub(super) fn Chart(ChartProps { report, on_open }: &ChartProps) -> Html {
    let store = &use_store(Watch::SETTINGS);
    let node = use_node_ref();
    let size @ (element_width, _) = use_size(&node);
    // A narrower picture, stretched to fit, has larger text.
    let width = ((f64::from(element_width) / use_font_scale(size)) as u16).max(WIDTH_MIN);
    let scale = f64::from(element_width.max(1)) / f64::from(width);
    let drawn = use_memo((report.clone(), (element_width > 0).then_some(width)), |(report, width)| {
        let picture = report.figure.as_ref().zip(*width).map(|(figure, width)| figure.draw(width)).unwrap_or_default();
        // The SVG writer escapes every text.
        let svg = Html::from_html_unchecked(picture.svg(&|name| format!("var(--{name})")).into());
        Drawn { picture: Rc::new(picture), svg }
    });
    let focused = use_state_eq(|| None::<usize>);
    let pointer = use_state_eq(|| None);

    // Converts a mouse event's position to the picture's coordinates.
    let chart = node.clone();
    let position = move |event: MouseEvent| {
        let area = chart.cast::<Element>()?.get_bounding_client_rect();
        let within = |position: i32, start: f64| ((f64::from(position) - start) / scale).round() as i32;
        Some((within(event.client_x(), area.left()), within(event.client_y(), area.top())))
    };
    let onclick = Callback::from({
        let (position, drawn, on_open) = (position.clone(), drawn.clone(), on_open.clone());
        move |event| {
            if let Some(target) = position(event).and_then(|(x, y)| drawn.picture.target_at(x, y)) {
                on_open.emit(target.pick);
            }
        }
    });
    let target = pointer.and_then(|(x, y)| drawn.picture.target_at(x, y));
    let onmousemove = state_setter(&pointer, position);
    let onmouseleave = state_setter(&pointer, |_: MouseEvent| None);

    let [down, across] = report.figure.as_ref().map(Figure::titles).unwrap_or_default();
    let label = text!("lab.chart-label", down = plain(down), across = plain(across));
    let caption = target.or(focused.and_then(|index| drawn.picture.targets.get(index)));
    let caption = caption.map_or_else(|| Text::key("lab.chart-hint"), describe);
    let class = classes!("lab-chart", target.map(|_| "lab-chart-pointed"));
    html! {
        <figure class="lab-figure">
            <div ref={node} {class} {onclick} {onmousemove} {onmouseleave}>
                <div role="img" aria-label={store.text(&label)}>{ drawn.svg.clone() }</div>
                if let Some(target) = target {
                    <div class="lab-frame" ~style={frame_style(target, scale)}></div>
                }
                { mark_button(store, &drawn.picture, scale, &focused, on_open) }
            </div>
            <figcaption class="note" aria-live={if focused.is_some() { "polite" } else { "off" }}>{ store.text(&caption) }</figcaption>
        </figure>
    }
}

/// Renders the button that the keyboard moves from mark to mark. `focused` is its mark's index while it has the focus.
fn mark_button(
    store: &Store,
    picture: &Rc<Picture>,
    scale: f64,
    focused: &UseStateHandle<Option<usize>>,
    on_open: &Callback<Pick>,
) -> Option<Html> {
    let index = focused.filter(|index| *index < picture.targets.len()).unwrap_or(0);
    let target = picture.targets.get(index)?;
    let set_focused = state_setter(focused, |index| index);
    let picture = picture.clone();
    let onkeydown = set_focused.filter_reform(move |event| picture.neighbour(index, take_arrow(&event)?).map(Some));
    let pick = target.pick;
    let onclick = on_open.reform(move |event: MouseEvent| {
        event.stop_propagation();
        pick
    });
    Some(html! {
        <button
            type="button"
            class="lab-frame"
            ~style={frame_style(target, scale)}
            aria-label={store.text(&describe(target))}
            title={store.word("lab.chart-keys")}
            onfocus={set_focused.reform(move |_| Some(index))}
            onblur={set_focused.reform(|_| None)}
            onkeydown={move |event| _ = onkeydown.emit(event)}
            {onclick}
        />
    })
}

fn describe(target: &Target) -> Text {
    text!("lab.chart-target", value = plain(&target.text), seed = plain(target.run.seed))
}

fn frame_style(target: &Target, scale: f64) -> String {
    let [(left, top), (right, bottom)] = target.corners.map(|(x, y)| (scale * f64::from(x), scale * f64::from(y)));
    let width = right - left + 2.0 * FRAME;
    let height = bottom - top + 2.0 * FRAME;
    crate::ui::elements::style_of(consistory_scene::Rect::from_top_left(left - FRAME, top - FRAME, width, height))
}
