//! Checks in a browser, with a counting allocator, that painting a frame does not allocate.
#![cfg(target_family = "wasm")]

use cluster::painter::{Frame, Painter};
use cluster::palette::Palette;
use consistory_kernel::{MessageId, ProcessId, ProcessStatus, StepId, Time};
use consistory_scene::figure::{Figure, Focus, MessageContext, MessageLayer, Step, Viewport};
use consistory_scene::{
    Card, Emphasis, Fate, Flight, Health, Message, Scene, Shape, Sign, Text, TimerArc, Tone, layout::Point,
};
use wasm_bindgen::JsCast;
use wasm_bindgen_test::{wasm_bindgen_test, wasm_bindgen_test_configure};
use web_sys::{HtmlCanvasElement, HtmlElement};

wasm_bindgen_test_configure!(run_in_browser);

// The painting modules are private, so they are compiled into this test directly.

#[path = "../src/cluster"]
#[expect(dead_code, reason = "the page uses more of these files than a frame does")]
mod cluster {
    pub(crate) mod canvas;
    pub(crate) mod painter;
    pub(crate) mod palette;
}

const NODES: u16 = 5;
/// The flight time of a message, in virtual microseconds.
const LATENCY: Time = 100_000;
const FRAMES: Time = 100;

fn card(number: u16) -> Card {
    let timer = TimerArc { name: Text::plain("election"), armed_at: 0, fires_at: 2 * LATENCY };
    Card {
        pile: Vec::new(),
        ties: Vec::new(),
        id: ProcessId(number),
        name: format!("n{}", number + 1),
        status: ProcessStatus::Up,
        role: Text::plain("Follower"),
        emphasis: Emphasis::Plain,
        tone: Tone::epoch(1),
        badge: Text::plain("term 1"),
        timer: Some(timer),
        dots: None,
        gauge: None,
        strip: None,
        fields: Vec::new(),
        health: Health::default(),
    }
}

fn flight(number: u16) -> Flight {
    let shapes = [Shape::Circle, Shape::Square, Shape::Diamond, Shape::Triangle, Shape::Hexagon];
    let kind = usize::from(number) % shapes.len();
    let from = number % NODES;
    let arrives_at = LATENCY - Time::from(number % 7);
    Flight {
        id: MessageId(u32::from(number)),
        from: ProcessId(from),
        to: ProcessId((from + 1 + number % (NODES - 1)) % NODES),
        cause: StepId(0),
        sent_at: 0,
        arrives_at,
        fate: match number % 10 {
            0 => Fate::Doomed { at: arrives_at / 2 },
            1 => Fate::Held { since: arrives_at / 3 },
            _ => Fate::Travelling,
        },
        letter: char::from(b"AVRSI"[kind]),
        shape: shapes[kind],
        filled: number.is_multiple_of(2),
        sign: [Sign::None, Sign::Plus, Sign::Minus][usize::from(number) % 3],
        tone: Tone::epoch(u64::from(number % 4)),
        name: Text::plain("AppendEntries"),
    }
}

fn scene(flights: u16) -> Scene {
    Scene { cards: (0..NODES).map(card).collect(), flights: (0..flights).map(flight).collect(), ..Scene::default() }
}

fn painter() -> Painter {
    let window = web_sys::window().expect("a window");
    let document = window.document().expect("a document");
    let canvas: HtmlCanvasElement =
        document.create_element("canvas").expect("an element").dyn_into().expect("a canvas");
    document.body().expect("a body").append_child(&canvas).expect("the canvas is appended");
    let probe: HtmlElement = canvas.clone().into();
    let palette = Palette::read(&window, &probe);
    let mut painter = Painter::new(canvas).expect("a canvas that can be painted");
    painter.recolour(palette);
    painter
}

/// Paints the flight of all messages twice, and checks that the second pass, with warm caches, does not allocate.
fn check(flights: u16, reduced_motion: bool) {
    let scene = scene(flights);
    let mut painter = painter();
    let messages: Vec<Message> = scene.flights.iter().cloned().map(Message::new).collect();
    let translate = |_: &Text| "AppendEntries".to_owned();
    let figure = Figure::new(&scene, None, Viewport::new(832.0, 697.0), &Step::default(), &translate);
    painter.set_layer(MessageLayer::new(&messages, &MessageContext::new(&figure.layout, &figure.drawing, &translate)));
    let first = Frame {
        scene: &scene,
        layout: &figure.layout,
        faces: &figure.faces,
        time: 0,
        real_ms: 0.0,
        pixel_ratio: 1.5,
        selected: Some(MessageId(2)),
        dragged: Some((ProcessId(1), Point { x: 5.0, y: 5.0 })),
        reduced_motion,
        focus: &Focus::default(),
    };
    let mut paint_all = || {
        for frame in 0..=FRAMES {
            painter.paint(&Frame { time: frame * LATENCY / FRAMES, ..first });
        }
    };
    paint_all();
    let counted = allocation_counter::measure(paint_all);
    assert_eq!(counted.count_total, 0, "{flights} messages, reduced motion: {reduced_motion}: {counted:?}");
}

#[wasm_bindgen_test]
fn a_frame_of_a_few_messages_allocates_nothing() {
    check(60, false);
    check(60, true);
}

#[wasm_bindgen_test]
fn a_frame_of_many_messages_allocates_nothing() {
    check(150, false);
    check(1_000, false);
    check(1_000, true);
}

/// Guards the other tests against an allocator that counts nothing.
#[wasm_bindgen_test]
fn the_allocator_counts() {
    let counted = allocation_counter::measure(|| drop(std::hint::black_box(vec![1_u8])));
    assert_eq!(counted.count_total, 1);
}
