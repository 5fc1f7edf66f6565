//! Tests of the layout's own rules. The diagrams of the protocols are tested in `consistory-session`.

use super::{Figure, Focus, Step, Viewport};
use crate::diagram::{Block, Chip, Chips, Diagram, Frame, Label, Priority, Table};
use crate::{Arg, Rect, Scene, Text};

fn figure(root: impl Into<Block>, (width, height): (f64, f64), caption: &str) -> Figure {
    let translate = |text: &Text| match &text.args[..] {
        [(_, Arg::Plain(plain))] => plain.clone(),
        _ => text.key.to_owned(),
    };
    Figure::new(
        &Scene::default(),
        Some(&Diagram::new(root)),
        Viewport::new(width, height),
        &Step::narrated(caption),
        &translate,
    )
}

fn bounds(figure: &Figure, key: &str) -> Option<Rect> {
    figure.drawing.items.iter().find(|item| item.key == key).map(|item| item.bounds)
}

fn texts(figure: &Figure) -> Vec<&str> {
    figure.drawing.items.iter().flat_map(|item| &item.texts).map(|line| line.text.as_str()).collect()
}

#[test]
fn a_truncated_text_is_a_defect() {
    let defects = |text: &str| figure(Label::new(Text::plain(text)), (200.0, 400.0), "").defects();
    assert_eq!(defects("fits"), [""; 0]);
    assert!(defects(&"does not fit ".repeat(9))[0].contains("is truncated"));
}

#[test]
fn a_row_wraps_in_a_narrow_view() {
    let frame = |key| Block::of(Frame::titled(key, Text::plain(key), Chip::plain(1))).width(30);
    let is_one_line = |width| {
        let figure = figure(Block::row(["one", "other"].map(frame)), (width, 400.0), "");
        let [one, other] = ["one", "other"].map(|key| bounds(&figure, key).expect("both frames are drawn"));
        (one.top() - other.top()).abs() < 1.0
    };
    assert!(is_one_line(760.0) && !is_one_line(390.0));
}

#[test]
fn a_tall_diagram_scrolls_unless_the_view_is_very_short() {
    let tall = || Block::of(Chip::plain(1)).height(30);
    assert!(figure(tall(), (390.0, 400.0), "").layout.height > 700.0);
    assert_eq!(texts(&figure(tall(), (390.0, 200.0), "")), [""; 0]);
}

#[test]
fn a_tall_diagram_gives_way_where_it_must_not_scroll() {
    let viewport = Viewport::new(390.0, 400.0).scrolling(false);
    let is_drawn = |lines| {
        let diagram = Diagram::new(Block::of(Chip::plain(1)).height(lines));
        !texts(&Figure::new(&Scene::default(), Some(&diagram), viewport, &Step::default(), &|_| "1".to_owned()))
            .is_empty()
    };
    assert!(is_drawn(3) && !is_drawn(30));
}

#[test]
fn what_does_not_fit_is_counted() {
    let chips = figure(Chips::new("keys", (100..150).map(Chip::plain)), (200.0, 400.0), "");
    let shown = texts(&chips);
    // The last text counts the chips that are left out, of 50.
    assert_eq!(shown.last().copied(), Some(&*format!("+{}", 51 - shown.len())));

    let mut table = Table::new("rows", []);
    for row in 0..10 {
        table.push([Chip::plain(row)]);
        table.highlight_last((row == 7).then_some(crate::Tone::Good));
    }
    let rows = figure(Block::of(table).height(4), (200.0, 400.0), "");
    assert_eq!(texts(&rows), ["6", "7", "8", "+7"], "the highlighted row stays visible");
}

#[test]
fn a_caption_that_names_a_chip_dims_the_others() {
    let dimmed = |caption| {
        let chips = ["k1", "k2"].map(|name| Block::of(Chip::plain(name).key(name).mentioned_as(name)));
        let figure = figure(Block::row(chips), (390.0, 400.0), caption);
        let focus = Focus::of_caption(&figure, &Scene::default(), &[], &|_| String::new());
        figure.items().filter(|item| focus.dims_item(item)).map(|item| item.key.clone()).collect::<String>()
    };
    assert_eq!(["n2 stores k1.", "把k2移走", "n2 stores k12."].map(dimmed), ["k2", "k1", ""]);
}

#[test]
fn blocks_collapse_in_the_order_of_their_priorities() {
    let block = |(name, priority)| Block::of(Chip::plain(name)).height(4).priority(priority);
    let blocks = [("legend", Priority::Legend), ("state", Priority::Essential), ("detail", Priority::Detail)];
    let shown = |height| texts(&figure(Block::column(blocks.map(block)), (390.0, height), "")).join(" ");
    assert_eq!([450.0, 350.0, 280.0].map(shown), ["legend state detail", "state detail", "state"]);
}

#[test]
fn the_note_stays_next_to_a_small_diagram() {
    let figure = figure(Chip::plain(1).key("chip"), (1000.0, 900.0), "");
    let chip = bounds(&figure, "chip").expect("the chip").scaled(figure.drawing.scale);
    assert!(figure.layout.note_top - chip.bottom() < 50.0, "{chip:?}");
}
