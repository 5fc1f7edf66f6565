//! Draws node cards, and clients with their recent operations.

use super::drawing::Drawing;
use super::writer::{
    ALIGN_END, Attributes, BOLD, MIDDLE, MONO, NO_FILL, PathPoint, SERIF, Tenths, count, truncate, width,
};
use crate::wording::Wording;
use consistory_kernel::Time;
use consistory_scene::figure::{BadgePlace, CardContent, CardHeading, Font, StripContent, Variant};
use consistory_scene::layout::Point;
use consistory_scene::{
    Arg, Card, Cell, Client, ClientOperation, Emphasis, Gauge, OperationState, QuorumProgress, Rect, Status, Text,
    TimerArc, Tone,
};
use core::f64::consts::TAU;
use std::fmt::Write;

/// The padding inside a card.
const INSET: f64 = 10.0;
/// The radius of a timer.
const TIMER_RADIUS: f64 = 5.0;
/// The gap between two log cells.
const CELL_GAP: f64 = 3.0;
/// The height of a cell.
const CELL: f64 = 20.0;
/// The number of operations shown for a client.
const OPERATIONS: usize = 2;

/// The size of a card, and where its parts are.
#[derive(Clone, Copy)]
struct Plan {
    width: f64,
    height: f64,
    inset: f64,
    name_size: f64,
    /// The middle of the line with the name and the badge.
    head: f64,
    /// The distance between the lines of the name and the role, if the card shows its role.
    line: Option<f64>,
    /// The top of the log, if the card shows it.
    strip: Option<f64>,
    has_footer: bool,
}

impl Plan {
    fn new(Rect { width, height, .. }: Rect, variant: Variant) -> Self {
        let (name_size, head, line, strip) = match variant {
            Variant::Full | Variant::Medium => (17.0, 17.0, Some(20.0), Some(height - 46.0)),
            Variant::Compact => (14.0, 13.0, Some(15.5), Some(53.0)),
            Variant::Heading => (14.0, 14.0, Some(18.0), None),
            Variant::Mini => (14.0, 10.5, Some(14.5), None),
            _ => (13.0, height / 2.0, None, None),
        };
        let (inset, has_footer) = (variant.inset(), variant.is_roomy());
        Self { width, height, inset, name_size, head, line, strip, has_footer }
    }
}

/// Describes a node in one line: its name, role and badge.
pub(super) fn summary(card: &Card, wording: &Wording<'_>) -> String {
    let badge = (wording.sentence)(&card.badge);
    // A node that is down may have no badge.
    let key = if badge.is_empty() { "picture.card-down" } else { "picture.card" };
    let summary = Text::key(key)
        .with("node", Arg::Plain(card.name.clone()))
        .with("role", Arg::Text(Box::new(card.shown_role())))
        .with("badge", Arg::Plain(badge));
    (wording.sentence)(&summary)
}

/// Returns the tone of a card's contents.
fn tone(card: &Card) -> Tone {
    match card.status {
        Status::Up | Status::Paused => card.tone,
        Status::Crashed | Status::Absent => Tone::Muted,
    }
}

/// Opens a group with its origin at the rectangle's corner.
fn open_box(drawing: &mut Drawing<'_>, class: &str, rect: Rect) {
    let transform = format!("translate({})", PathPoint(rect.corner()));
    drawing.svg.open("g", &[("class", &class), ("transform", &transform)]);
}

/// Draws a node's card.
pub(super) fn draw_card(drawing: &mut Drawing<'_>, card: &Card, now: Time, rect: Rect, variant: Variant) {
    let plan = Plan::new(rect, variant);
    let class = match card.status {
        Status::Up => "card",
        Status::Crashed => "card crashed",
        Status::Paused => "card paused",
        Status::Absent => "card absent",
    };
    open_box(drawing, class, rect);
    let title = summary(card, drawing.wording);
    drawing.svg.text_element("title", &[], &title);
    draw_frame(drawing, card, plan);
    let content = CardContent::new(card, variant, rect.width, drawing.wording.sentence);
    draw_header(drawing, card, &content.heading, plan, now);
    if let Some((strip, top)) = content.strip.as_ref().zip(plan.strip) {
        draw_strip(drawing, strip, Point { x: plan.inset, y: top }, card.status);
    }
    if let Some(gauge) = card.gauge.as_ref().filter(|_| variant != Variant::Name) {
        draw_gauge(drawing, gauge, plan, tone(card));
    }
    draw_footer(drawing, &content, tone(card), plan);
    if card.status == Status::Crashed {
        let (right, bottom) = (plan.width - 3.0, plan.height - 3.0);
        let path = format!("M3 3L{} {}M{} 3L3 {}", Tenths(right), Tenths(bottom), Tenths(right), Tenths(bottom));
        let bad = &drawing.colours.tone(Tone::Bad).fill;
        drawing.svg.path(&path, &[NO_FILL, ("stroke", bad), ("stroke-width", &"1.5"), ("stroke-opacity", &"0.5")]);
    }
    drawing.svg.close();
}

/// Draws a card's background and its border, whose style shows the role.
fn draw_frame(drawing: &mut Drawing<'_>, card: &Card, plan: Plan) {
    let colours = drawing.colours;
    let fill = &colours.tone(card.tone).fill;
    let is_down = matches!(card.status, Status::Crashed | Status::Absent);
    let (stroke, thickness, dashes) = match card.emphasis {
        Emphasis::Tentative if !is_down => (fill, "2", "6 4"),
        Emphasis::Strong if !is_down => (fill, "3", "none"),
        Emphasis::Plain | Emphasis::Tentative | Emphasis::Strong => (&colours.line_strong, "1", "none"),
    };
    let background = if is_down { &colours.panel } else { &colours.card };
    let bounds = Rect::from_top_left(0.0, 0.0, plan.width, plan.height);
    drawing.svg.rect(bounds, 8.0, &[("fill", background)]);
    match card.status {
        // Tint the card with the term's colour, as the page does.
        Status::Up => drawing.svg.rect(bounds, 8.0, &[("fill", fill), ("fill-opacity", &"0.08")]),
        Status::Crashed | Status::Absent => {}
        Status::Paused => {
            // Hatch the card, staying clear of the rounded corners.
            let mut hatch = String::new();
            let (bottom, run) = (plan.height - 2.0, plan.height - 4.0);
            let lefts = (4..1_000_u16).step_by(10).map(f64::from);
            for left in lefts.take_while(|left| left + run < plan.width - 4.0) {
                // Writing to a string cannot fail.
                let _ = write!(hatch, "M{left} {}l{} -{}", Tenths(bottom), Tenths(run), Tenths(run));
            }
            drawing.svg.path(&hatch, &[NO_FILL, ("stroke", &colours.line), ("stroke-width", &"1")]);
        }
    }
    let edge: &Attributes<'_> =
        &[NO_FILL, ("stroke", stroke), ("stroke-width", &thickness), ("stroke-dasharray", &dashes)];
    drawing.svg.rect(bounds, 8.0, edge);
}

/// Draws a card's timer, name, role and badge.
fn draw_header(drawing: &mut Drawing<'_>, card: &Card, fitted: &CardHeading, plan: Plan, now: Time) {
    let colours = drawing.colours;
    let (ink, soft) = match card.status {
        Status::Up | Status::Paused => (&colours.ink, &colours.ink_soft),
        Status::Crashed | Status::Absent => (&colours.ink_faint, &colours.ink_faint),
    };
    let mut left = plan.inset;
    if let Some(timer) = card.timer.as_ref().filter(|_| plan.line.is_some()) {
        draw_timer(drawing, timer, tone(card), Point { x: left + TIMER_RADIUS, y: plan.head }, now);
        left += 2.0 * TIMER_RADIUS + 4.0;
    }
    let name = truncate(&card.name, plan.width - left, plan.name_size);
    let baseline = Point { x: left, y: plan.head + 0.35 * plan.name_size };
    drawing.svg.text(baseline, plan.name_size, &name, &[("fill", ink), ("font-family", &SERIF), BOLD]);
    let middle = |index: usize| plan.head + count(index) * plan.line.unwrap_or(0.0);
    let y = match fitted.badge_place {
        BadgePlace::Edge if plan.line.is_some() => -2.0,
        BadgePlace::Role | BadgePlace::Below => middle(fitted.lines() - 1),
        _ => plan.head,
    };
    let badge = &fitted.badge;
    let (right, box_width) = (plan.width - plan.inset, width(badge, 12.0) + CardHeading::BADGE_PADDING);
    // A card of one line has a badge only if it fits beside the name.
    if !badge.is_empty() && (plan.line.is_some() || left + width(&name, plan.name_size) + box_width < right) {
        let shade = colours.tone(tone(card));
        let pill = Rect::from_top_left(right - box_width, y - 7.5, box_width, 15.0);
        drawing.svg.rect(pill, 4.0, &[("fill", &shade.fill)]);
        drawing.svg.text(Point { y: y + 4.3, ..pill.centre }, 12.0, badge, &[("fill", &shade.on_fill), MIDDLE]);
    }
    let fill = if card.emphasis == Emphasis::Strong { ink } else { soft };
    let (x, anchor, first) = if fitted.is_role_raised { (right, "end", 0) } else { (plan.inset, "start", 1) };
    for (index, line) in (first..).zip(&fitted.role).filter(|_| plan.line.is_some()) {
        let baseline = Font::REGULAR.baseline(Point { x, y: middle(index) });
        drawing.svg.text(baseline, 12.0, line, &[("fill", fill), ("text-anchor", &anchor)]);
    }
}

/// Draws a timer's remaining time as an arc that starts at 12 o'clock.
fn draw_timer(drawing: &mut Drawing<'_>, timer: &TimerArc, tone: Tone, centre: Point, now: Time) {
    let colours = drawing.colours;
    let name = drawing.translate(&timer.name);
    drawing.svg.open_group("timer", &name);
    drawing.svg.circle(centre, TIMER_RADIUS, &[NO_FILL, ("stroke", &colours.line_strong), ("stroke-width", &"3")]);
    let left = Tenths(TAU * TIMER_RADIUS * timer.remaining(now));
    let dashes = format!("{left} {}", Tenths(TAU * TIMER_RADIUS + 1.0));
    let stroke = &colours.tone(tone).fill;
    let arc: &Attributes<'_> = &[NO_FILL, ("stroke", stroke), ("stroke-width", &"3"), ("stroke-dasharray", &dashes)];
    drawing.svg.open("g", &[("transform", &format_args!("rotate(-90 {})", PathPoint(centre)))]);
    drawing.svg.circle(centre, TIMER_RADIUS, arc);
    drawing.svg.close();
    drawing.svg.close();
}

/// Draws the tail of the log, and the number of earlier entries.
fn draw_strip(drawing: &mut Drawing<'_>, strip: &StripContent<'_>, corner: Point, status: Status) {
    let (colours, mut left) = (drawing.colours, corner.x);
    let count = (strip.hidden > 0).then(|| format!("+{}", strip.hidden));
    if let Some(text) = count.or_else(|| strip.placeholder.as_ref().map(drawing.wording.sentence)) {
        drawing.svg.text(Point { y: corner.y + 14.0, ..corner }, 12.0, &text, &[("fill", &colours.ink_faint)]);
        left += width(&text, 12.0) + CELL_GAP;
    }
    for (cell, width) in &strip.cells {
        draw_cell(drawing, cell, Rect::from_top_left(left, corner.y, *width, CELL), status);
        left += width + CELL_GAP;
    }
}

/// Draws a log entry: solid if committed, dashed if not, and ticked if applied.
fn draw_cell(drawing: &mut Drawing<'_>, cell: &Cell, rect: Rect, status: Status) {
    let colours = drawing.colours;
    let shade = match status {
        Status::Up | Status::Paused => colours.tone(cell.tone),
        Status::Crashed | Status::Absent => colours.tone(Tone::Muted),
    };
    let (background, foreground, dashes) =
        if cell.committed { (&shade.fill, &shade.on_fill, "none") } else { (&colours.card, &shade.fill, "3 2") };
    let title = format!("{}: {}", cell.index, drawing.translate(&cell.title));
    drawing.svg.open_group("cell", &title);
    let paint: &Attributes<'_> = &[("fill", background), ("stroke", &shade.fill), ("stroke-dasharray", &dashes)];
    drawing.svg.rect(rect.expanded(-0.5), 4.0, paint);
    let middle = Point { x: rect.centre.x, y: rect.centre.y + 4.0 };
    drawing.svg.text(middle, 12.0, &cell.label, &[("fill", foreground), MIDDLE, BOLD]);
    if cell.applied {
        let corner = rect.corner();
        let start = PathPoint(Point { x: corner.x + rect.width - 6.5, y: corner.y + rect.height - 4.5 });
        let tick = format!("M{start}l1.5 1.7l2.7 -4");
        drawing.svg.path(&tick, &[NO_FILL, ("stroke", foreground), ("stroke-width", &"1.3")]);
    }
    drawing.svg.close();
}

/// Draws a card's stored values, its faults and its progress toward a quorum.
fn draw_footer(drawing: &mut Drawing<'_>, card: &CardContent<'_>, tone: Tone, plan: Plan) {
    // A small card has its faults below it.
    let baseline = plan.height + if plan.has_footer { -9.0 } else { 11.0 };
    let colours = drawing.colours;
    let mut right = plan.width - INSET;
    if let Some(dots) = card.dots {
        right = draw_dots(drawing, dots, tone, Point { x: right, y: baseline - 4.0 }) - 8.0;
    }
    let faults = card.faults.iter().map(|fault| drawing.translate(&fault.text)).collect::<Vec<_>>().join(", ");
    if !faults.is_empty() {
        let faults = truncate(&faults, right - INSET, 12.0);
        let fill = &colours.tone(Tone::Warning).fill;
        drawing.svg.text(Point { x: right, y: baseline }, 12.0, &faults, &[("fill", fill), ALIGN_END]);
        right -= width(&faults, 12.0) + 8.0;
    }
    let fields: Vec<String> = card.fields.iter().map(|field| field.join(" = ")).collect();
    if !fields.is_empty() {
        // The estimated width of a typical character matches this monospace font.
        let fields = truncate(&fields.join(", "), right - INSET, 12.0);
        let paint: &Attributes<'_> = &[("fill", &colours.ink_soft), ("font-family", &MONO)];
        drawing.svg.text(Point { x: INSET, y: baseline }, 12.0, &fields, paint);
    }
}

/// Draws a bar along the top edge, with a tick at its limit.
fn draw_gauge(drawing: &mut Drawing<'_>, gauge: &Gauge, plan: Plan, tone: Tone) {
    let (colours, max_width) = (drawing.colours, plan.width - 2.0 * INSET);
    let [filled, tick] = gauge.percents().map(|percent| max_width * f64::from(percent) / 100.0);
    let tone = if gauge.have > gauge.mark { Tone::Warning } else { tone };
    let title = drawing.translate(&gauge.says);
    drawing.svg.open_group("gauge", &title);
    drawing.svg.rect(
        Rect::from_top_left(INSET, -3.0, max_width, 6.0),
        0.0,
        &[("fill", &colours.card), ("stroke", &colours.line_strong)],
    );
    drawing.svg.rect(Rect::from_top_left(INSET, -3.0, filled, 6.0), 0.0, &[("fill", &colours.tone(tone).fill)]);
    drawing.svg.rect(Rect::from_top_left(INSET + tick - 1.0, -6.0, 2.0, 12.0), 0.0, &[("fill", &colours.ink_soft)]);
    drawing.svg.close();
}

/// Draws quorum dots that end at `end`, with a mark after the quorum. Returns the x coordinate of their left end.
fn draw_dots(drawing: &mut Drawing<'_>, dots: QuorumProgress, tone: Tone, end: Point) -> f64 {
    const STEP: f64 = 11.0;
    let colours = drawing.colours;
    let fill = &colours.tone(tone).fill;
    let title = drawing.translate(&dots.title());
    drawing.svg.open_group("dots", &title);
    let left = if dots.total > QuorumProgress::DOTS_MAX {
        let caption = format!("{}/{}", dots.have, dots.quorum);
        let position = Point { x: end.x, y: end.y + 4.0 };
        drawing.svg.text(position, 12.0, &caption, &[("fill", fill), ALIGN_END, BOLD]);
        end.x - width(&caption, 12.0)
    } else {
        let left = end.x - f64::from(dots.total) * STEP - 4.0;
        let mut x = left + STEP / 2.0;
        for dot in 0..dots.total {
            let background = if dot < dots.have { fill } else { &colours.card };
            drawing.svg.circle(Point { x, y: end.y }, 3.5, &[("fill", background), ("stroke", fill)]);
            if dot + 1 == dots.quorum {
                x += 4.0;
                let (above, below) = (Point { x: x + 3.0, y: end.y - 6.0 }, Point { x: x + 3.0, y: end.y + 6.0 });
                drawing.svg.line(above, below, &[("stroke", &colours.ink_soft), ("stroke-width", &"1.5")]);
            }
            x += STEP;
        }
        left
    };
    drawing.svg.close();
    left
}

/// Draws a client with its target node and its recent operations.
pub(super) fn draw_client(drawing: &mut Drawing<'_>, client: &Client, now: Time, rect: Rect) {
    let colours = drawing.colours;
    open_box(drawing, "client", rect);
    drawing.svg.text_element("title", &[], &client.name);
    let edge: &Attributes<'_> = &[("fill", &colours.card), ("stroke", &colours.line_strong)];
    drawing.svg.rect(Rect::from_top_left(0.0, 0.0, rect.width, rect.height), 8.0, edge);
    let fill = &colours.tone(Tone::Client).fill;
    let name = truncate(&client.name, 100.0, 15.0);
    drawing.svg.text(Point { x: INSET, y: 20.0 }, 15.0, &name, &[("fill", fill), ("font-family", &SERIF), BOLD]);
    let shown = (1..=OPERATIONS).filter(|line| 26.0 + 18.0 * count(*line) <= rect.height).count();
    if let Some(last) = client.operations.last().filter(|_| shown == 0 && rect.width >= Client::ONE_LINE_WIDTH_MIN) {
        draw_operation(drawing, last, now, INSET + width(&name, 15.0) + 8.0, Point { x: rect.width - INSET, y: 19.0 });
        return drawing.svg.close();
    }
    let target = format!("→ {}", (drawing.wording.name)(client.target));
    let target = truncate(&target, 70.0, 12.0);
    let end = Point { x: rect.width - INSET, y: 20.0 };
    drawing.svg.text(end, 12.0, &target, &[("fill", &colours.ink_faint), ALIGN_END]);
    let mut baseline = 39.0;
    for operation in client.operations.iter().skip(client.operations.len().saturating_sub(shown)) {
        draw_operation(drawing, operation, now, INSET, Point { x: rect.width - INSET, y: baseline });
        baseline += 18.0;
    }
    if client.operations.is_empty() && shown > 0 {
        let none = drawing.translate_key("picture.no-operation");
        let none = truncate(&none, rect.width - 2.0 * INSET, 12.0);
        drawing.svg.text(Point { x: INSET, y: baseline }, 12.0, &none, &[("fill", &colours.ink_faint)]);
    }
    drawing.svg.close();
}

/// Draws an operation's status icon, its label and, unless it succeeded, its status text.
fn draw_operation(drawing: &mut Drawing<'_>, operation: &ClientOperation, now: Time, start: f64, end: Point) {
    const SIZE: f64 = 12.0;
    let baseline = end.y;
    let colours = drawing.colours;
    let (mark, fill, state) = match operation.state {
        OperationState::Pending => {
            let waited = Arg::Time(now.saturating_sub(operation.invoked_at));
            ("…", &colours.ink_soft, Some(Text::key("picture.waiting").with("time", waited)))
        }
        OperationState::Ok => ("✓", &colours.tone(Tone::Good).fill, None),
        OperationState::Failed => ("✗", &colours.tone(Tone::Bad).fill, Some(Text::key("picture.failed"))),
        OperationState::Unknown => ("?", &colours.tone(Tone::Warning).fill, Some(Text::key("picture.unknown"))),
    };
    drawing.svg.text(Point { x: start, y: baseline }, SIZE, mark, &[("fill", fill), BOLD]);
    let mut right = end.x;
    let label = drawing.translate(&operation.label);
    // The operation matters more than its status text.
    let fits = |state: &String| start + 21.0 + width(&label, SIZE) + width(state, 12.0) <= right;
    if let Some(state) = state.map(|state| drawing.translate(&state)).filter(fits) {
        let end = Point { x: right, y: baseline };
        drawing.svg.text(end, 12.0, &state, &[("fill", &colours.ink_soft), ALIGN_END]);
        right -= width(&state, 12.0) + 6.0;
    }
    let left = start + 15.0;
    let server = operation.server.filter(|_| operation.state != OperationState::Pending);
    let label = match server {
        Some(server) => format!("{label} · {}", (drawing.wording.name)(server)),
        None => label,
    };
    let label = truncate(&label, right - left, SIZE);
    drawing.svg.text(Point { x: left, y: baseline }, SIZE, &label, &[("fill", &colours.ink)]);
}
