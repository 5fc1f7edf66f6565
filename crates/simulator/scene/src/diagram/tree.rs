//! [`Tree`]: labelled nodes and edges, such as a Merkle tree.

use super::block::{Element, into_block};
use super::canvas::{CHARACTER, CHIP_HEIGHT, Canvas, Layer, ROW};
use super::chip::Chip;
use super::overlay::Stroke;
use super::sizing::Sizing;
use crate::graphics::scale::{radius, space};
use crate::graphics::{Align, Item, Shape, as_length};
use crate::layout::Point;
use crate::route::straight;
use crate::{Rect, Text};

/// The least and the greatest distance between the levels of a tree that grows downward.
const LEVEL_MIN: f64 = 34.0;
const LEVEL_MAX: f64 = 84.0;
/// The least gap between two leaves, which leaves room for outlines.
const LEAF_GAP: f64 = space::L;
/// The height of a caption.
const CAPTION: f64 = 20.0;
/// The width of a leaf, unless the root sets another.
const LEAF_CHARACTERS: u16 = 7;

/// A tree, or one of its subtrees. It grows downward if its leaves fit side by side, and otherwise to the right.
#[derive(Clone, Debug, PartialEq)]
pub struct Tree {
    key: String,
    chip: Chip,
    children: Vec<Tree>,
    edge: Stroke,
    caption: Option<Chip>,
    outline: Option<(Stroke, Text)>,
    leaf_characters: u16,
}

impl Tree {
    /// Creates a node that is a chip. While its key stays the same, it glides to new positions.
    pub fn chip(key: impl Into<String>, chip: Chip) -> Self {
        Self {
            key: key.into(),
            chip,
            children: Vec::new(),
            edge: Stroke::FAINT,
            caption: None,
            outline: None,
            leaf_characters: LEAF_CHARACTERS,
        }
    }

    /// Sets the children.
    #[must_use]
    pub fn children(self, children: impl IntoIterator<Item = Self>) -> Self {
        Self { children: children.into_iter().collect(), ..self }
    }

    /// Sets the line from the parent.
    #[must_use]
    pub fn edge(self, edge: Stroke) -> Self {
        Self { edge, ..self }
    }

    /// Sets the text that follows a leaf.
    #[must_use]
    pub fn caption(self, caption: impl Into<Chip>) -> Self {
        Self { caption: Some(caption.into()), ..self }
    }

    /// Draws a labelled outline around the subtree. With an empty label, it is only shaded.
    #[must_use]
    pub fn outline(self, stroke: Stroke, label: Text) -> Self {
        Self { outline: Some((stroke, label)), ..self }
    }

    /// Sets the width of all leaves and captions, in digits. Only the root's value counts.
    #[must_use]
    pub fn leaf_width(self, characters: u16) -> Self {
        Self { leaf_characters: characters, ..self }
    }

    fn any(&self, test: fn(&Self) -> bool) -> bool {
        test(self) || self.children.iter().any(|child| child.any(test))
    }

    fn leaves(&self) -> usize {
        self.children.iter().map(Self::leaves).sum::<usize>().max(1)
    }

    fn depth(&self) -> usize {
        self.children.iter().map(|child| child.depth() + 1).max().unwrap_or(0)
    }

    fn outline_label(&self) -> Option<&Text> {
        self.outline.as_ref().map(|(_, label)| label).filter(|label| **label != Text::plain(""))
    }

    fn leaf_length(&self) -> f64 {
        f64::from(self.leaf_characters) * CHARACTER
    }

    /// Returns the height below the leaves.
    fn footer(&self) -> f64 {
        let has_outlines = self.any(|tree| tree.outline_label().is_some());
        CAPTION + if has_outlines { CAPTION + space::M } else { 0.0 }
    }

    fn geometry(&self, sizing: &Sizing<'_>, rect: Rect) -> Geometry {
        let leaf_width = self.leaf_length();
        let leaves = as_length(self.leaves());
        let depth = as_length(self.depth());
        let is_downward = self.width(sizing) <= rect.width + 0.5;
        let (origin, slot, level) = if is_downward {
            let fixed = CHIP_HEIGHT + self.footer();
            let level = ((rect.height - fixed) / depth.max(1.0)).min(LEVEL_MAX);
            let slot = (rect.width / leaves).min(2.2 * leaf_width);
            let top = rect.centre.y - f64::midpoint(fixed, level * depth) + CHIP_HEIGHT / 2.0;
            (Point { x: rect.centre.x - slot * leaves / 2.0, y: top }, slot, level)
        } else {
            let root = leaf_width / 2.0;
            let caption = leaf_width + LEAF_GAP;
            let level = (rect.width - root - leaf_width / 2.0 - caption - LEAF_GAP) / depth.max(1.0);
            let slot = (rect.height / leaves).min(2.0 * CHIP_HEIGHT);
            (Point { x: rect.left() + root, y: rect.centre.y - slot * leaves / 2.0 }, slot, level)
        };
        let caption_width = if is_downward { slot - space::XXS } else { leaf_width };
        Geometry { is_downward, origin, slot, level, depth, leaf_width, caption_width }
    }

    /// Draws the subtree whose leaves start at slot `first`. Returns the box of its root, and the box of all of it.
    fn paint_subtree(&self, canvas: &mut Canvas<'_>, geometry: &Geometry, first: f64, level: f64) -> (Rect, Rect) {
        let mut next = first;
        let paint_child = |child: &Self| {
            next += as_length(child.leaves());
            child.paint_subtree(canvas, geometry, next - as_length(child.leaves()), level + 1.0)
        };
        let children: Vec<(Rect, Rect)> = self.children.iter().map(paint_child).collect();
        let mut centre = geometry.at(first + 0.5, level);
        if let (Some((first_child, _)), Some((last_child, _))) = (children.first(), children.last()) {
            let middle = first_child.centre.toward(last_child.centre, 0.5);
            if geometry.is_downward {
                centre.x = middle.x;
            } else {
                centre.y = middle.y;
            }
        }
        let room = if geometry.is_downward { geometry.slot * as_length(self.leaves()) } else { f64::MAX };
        let node = self.chip.rect_at(canvas, centre, room - space::XXS);
        self.chip.paint(canvas, &self.key, node, Align::Middle);
        for (child, (rect, _)) in self.children.iter().zip(&children) {
            child.paint_edge(canvas, geometry, node, *rect);
        }
        let mut bounds = children.iter().fold(node, |bounds, (_, child)| bounds.union(*child));
        if let Some(caption) = &self.caption {
            let size = caption.rect_at(canvas, centre, geometry.caption_width);
            let rect = if geometry.is_downward {
                let centre = Point { y: node.bottom() + CAPTION / 2.0 + space::XXS, ..centre };
                Rect { centre, height: CAPTION - space::XXS, ..size }
            } else {
                Rect { centre: Point { x: node.right() + space::S + size.width / 2.0, ..centre }, ..size }
            };
            caption.paint(canvas, &format!("{}/caption", self.key), rect, Align::Middle);
            bounds = bounds.union(rect);
        }
        self.paint_outline(canvas, geometry, bounds);
        (node, bounds)
    }

    fn paint_edge(&self, canvas: &mut Canvas<'_>, geometry: &Geometry, parent: Rect, node: Rect) {
        // The line to a node that is several levels away bends at the next level, so that it crosses no sibling.
        let [end, bend] = if geometry.is_downward {
            [node.top(), (parent.centre.y + geometry.level).min(node.top())].map(|y| Point { y, ..node.centre })
        } else {
            [node.left(), (parent.centre.x + geometry.level).min(node.left())].map(|x| Point { x, ..node.centre })
        };
        let start = parent.edge_toward(bend);
        let piece = |from, to| self.edge.apply(Shape::curve(straight(from, to)));
        let item = Item::around(&format!("{}/edge", self.key), &[start, end]);
        canvas.add(Layer::Lines, item.with(piece(start, bend)).with(piece(bend, end)));
    }

    fn paint_outline(&self, canvas: &mut Canvas<'_>, geometry: &Geometry, bounds: Rect) {
        let Some((stroke, _)) = &self.outline else { return };
        let rect = bounds.expanded(space::XS);
        let key = format!("{}/outline", self.key);
        let mut item = Item::new(&key, rect);
        let shape = Shape::rounded(rect, radius::CARD).tinted(stroke.tone);
        item.shapes.push(if self.outline_label().is_some() { stroke.apply(shape) } else { shape });
        canvas.add(Layer::Frames, item);
        let Some(label) = self.outline_label() else { return };
        let chip = Chip::from(label.clone()).tone(stroke.tone);
        let half = chip.natural_width(canvas) / 2.0 + space::S;
        let centres = if geometry.is_downward {
            [rect.bottom() + space::L, rect.top() - space::L].map(|y| Point { y, ..rect.centre }).into()
        } else {
            let inside = [rect.top() + space::L, rect.bottom() - space::L].map(|y| Point { x: rect.left() + half, y });
            let before =
                |away: f64| [-space::L, space::L].map(|y| Point { x: rect.left() - half - away, y: rect.centre.y + y });
            inside.into_iter().chain((0..4).flat_map(|steps| before(f64::from(steps) * CAPTION))).collect()
        };
        canvas.float_required(&format!("{key}/label"), chip, centres);
    }

    /// Returns the text alternative: each node followed by its children in brackets.
    fn describe(&self, canvas: &Canvas<'_>) -> String {
        let label = self.outline_label().map(|label| canvas.translate(label));
        let children: Vec<String> = self.children.iter().map(|child| child.describe(canvas)).collect();
        let children = (!children.is_empty()).then(|| format!("[{}]", children.join(", ")));
        let caption = self.caption.as_ref().map(|caption| caption.describe(canvas));
        let parts = [label, Some(self.chip.describe(canvas)), caption, children];
        parts.into_iter().flatten().collect::<Vec<_>>().join(" ")
    }
}

/// Maps leaf slots and levels to points.
struct Geometry {
    is_downward: bool,
    origin: Point,
    /// The distance between two leaves.
    slot: f64,
    /// The distance between two levels.
    level: f64,
    depth: f64,
    leaf_width: f64,
    caption_width: f64,
}

impl Geometry {
    fn at(&self, slot: f64, level: f64) -> Point {
        // Leaves are wider than the levels of a sideways tree are apart, so the other levels leave room for them.
        let is_crowded = !self.is_downward && level < self.depth && self.level < self.leaf_width / 2.0 + space::XL;
        let step = if is_crowded {
            (self.level * self.depth - self.leaf_width / 2.0 - space::XL) / (self.depth - 1.0).max(1.0)
        } else {
            self.level
        };
        let across = slot * self.slot;
        let along = level * step;
        let (x, y) = if self.is_downward { (across, along) } else { (along, across) };
        Point { x: self.origin.x + x, y: self.origin.y + y }
    }
}

impl Element for Tree {
    fn width(&self, _: &Sizing<'_>) -> f64 {
        as_length(self.leaves()) * (self.leaf_length() + 2.0)
    }

    fn height(&self, sizing: &Sizing<'_>, width: f64) -> f64 {
        if self.width(sizing) > width + 0.5 {
            return as_length(self.leaves()) * ROW;
        }
        CHIP_HEIGHT + self.footer() + as_length(self.depth()) * LEVEL_MIN
    }

    fn is_flexible(&self) -> bool {
        true
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        let geometry = self.geometry(&canvas.sizing, rect);
        self.paint_subtree(canvas, &geometry, 0.0, 0.0);
        canvas.describe(self.describe(canvas));
    }
}

into_block!(Tree);
