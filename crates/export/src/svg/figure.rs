//! Copies the shapes and texts of a laid out diagram into an SVG document.

use super::drawing::Drawing;
use super::writer::{PathPoint, Tenths};
use consistory_scene::figure::{self, Ink, Shape, TextLine};
use std::fmt::Display;

/// Draws a diagram, or a layer of the network, as a group of the given class.
pub(super) fn draw_layer(drawing: &mut Drawing<'_>, class: &str, diagram: &figure::Drawing) {
    if diagram.items.is_empty() {
        return;
    }
    let transform = format!("scale({:.3})", diagram.scale);
    drawing.svg.open("g", &[("class", &class), ("transform", &transform), ("stroke-linejoin", &"round")]);
    for item in &diagram.items {
        drawing.svg.open("g", &[("transform", &format_args!("translate({})", PathPoint(item.origin)))]);
        if let Some(title) = &item.title {
            drawing.svg.text_element("title", &[], title);
        }
        item.shapes.iter().for_each(|shape| draw_shape(drawing, shape));
        item.texts.iter().for_each(|line| draw_text(drawing, line));
        drawing.svg.close();
    }
    drawing.svg.close();
}

fn draw_shape(drawing: &mut Drawing<'_>, shape: &Shape) {
    let colours = drawing.colours;
    let (fill, opacity) = shape.fill.map_or(("none", 1.0), |(ink, opacity)| (colours.ink(ink), opacity));
    let stroke = shape.stroke.map(|(ink, width)| (colours.ink(ink), Tenths(width)));
    let mut paint: Vec<(&'static str, &dyn Display)> = vec![("fill", &fill)];
    if opacity < 1.0 {
        paint.push(("fill-opacity", &opacity));
    }
    if let Some((colour, width)) = &stroke {
        paint.extend([("stroke", colour as &dyn Display), ("stroke-width", width)]);
    }
    if shape.stroke_opacity < 1.0 {
        paint.push(("stroke-opacity", &shape.stroke_opacity));
    }
    if let Some(dashes) = &shape.dashes {
        paint.push(("stroke-dasharray", dashes));
    }
    drawing.svg.path(&shape.path, &paint);
}

fn draw_text(drawing: &mut Drawing<'_>, line: &TextLine) {
    let (fill, halo) = (drawing.colours.ink(line.ink), drawing.colours.ink(Ink::Paper));
    let (anchor, weight) = (line.align.anchor(), if line.font.is_bold { "600" } else { "400" });
    let mut paint: Vec<(&'static str, &dyn Display)> =
        vec![("fill", &fill), ("text-anchor", &anchor), ("font-weight", &weight)];
    if line.has_halo {
        paint.extend([("stroke", &halo as &dyn Display), ("stroke-width", &"4"), ("paint-order", &"stroke")]);
    }
    drawing.svg.text(line.baseline, line.font.size, &line.text, &paint);
}
