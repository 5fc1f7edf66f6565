//! Tests the code that the derive macros generate. Their error messages are tested in `consistory-protocol-derive`.

use consistory_protocol_api::blocks::cards::{field, text_field};
use consistory_protocol_api::blocks::labels::ok;
use consistory_protocol_api::kernel::{Latency, ParameterKind, Payload, Ppm, Setting, Time, choices};
use consistory_protocol_api::message_style::{MessageStyle, StyledMessage};
use consistory_protocol_api::scene::{Shape, Sign, Text};
use consistory_protocol_api::{Message, Parameters};

#[derive(Clone, Copy, Default, PartialEq)]
enum Mode {
    Push,
    #[default]
    Pull,
}

choices!(Mode { Push = "push", "test.push"; Pull = "pull", "test.pull"; });

#[derive(Clone, Parameters)]
#[parameters(prefix = "test")]
struct Config<T> {
    #[parameter(live, number = 1..=9, default = 3)]
    batch: u32,
    #[parameter(skip, default = 7)]
    salt: u8,
    #[parameter(fixed, duration = 10..=20, default = 15, label = "shared.lease")]
    lease: Time,
    #[parameter(live, range = 1..=8, default = (2, 4))]
    timeout: (Time, Time),
    #[parameter(live, ratio = ..=500, default = 5)]
    noise: Ppm,
    #[parameter(fixed, switch, default = true, name = "fencing")]
    is_fenced: bool,
    #[parameter(fixed, choice, default = T::default())]
    r#type: T,
    #[parameter(live, latency, default = None)]
    service: Option<Latency>,
    #[parameter(live, kind = ParameterKind::Number(0, 1), default = 0)]
    spare: u64,
}

#[test]
fn parameters_follow_the_fields() {
    let config = Config::<Mode>::default();
    let rows: Vec<_> = Config::PARAMETERS.iter().map(|row| (row.name, row.label, row.live, row.get(&config))).collect();
    let expected = [
        ("batch", "test.parameter.batch", true, Setting::Number(3)),
        ("lease", "shared.lease", false, Setting::Duration(15)),
        ("timeout", "test.parameter.timeout", true, Setting::Range(2, 4)),
        ("noise", "test.parameter.noise", true, Setting::Ratio(5)),
        // A switch is stored as 0 or 1.
        ("fencing", "test.parameter.fencing", false, Setting::Number(1)),
        // A choice is stored as the index of its variant, here `Pull`.
        ("type", "test.parameter.type", false, Setting::Number(1)),
        ("service", "test.parameter.service", true, Setting::Latency(None)),
        ("spare", "test.parameter.spare", true, Setting::Number(0)),
    ];
    assert_eq!(rows, expected);
    assert_eq!(config.salt, 7);
}

#[test]
fn a_parameter_sets_its_field_within_its_range() {
    let mut config = Config::<Mode>::default();
    // The first parameter is `batch`, whose range is 1 to 9.
    let accepted = [0, 1, 9, 10].map(|batch| Config::PARAMETERS[0].set(&mut config, &Setting::Number(batch)));
    assert_eq!(accepted, [false, true, true, false]);
    assert_eq!(config.batch, 9);
}

const IDLE: MessageStyle = MessageStyle::filled("AppendEntries", 'I', Shape::Circle, "test.idle");

// The enum's `bytes` applies to variants that declare no size. `self.kind()` is the index of the variant.
#[derive(Clone, Debug, Hash, Message)]
#[message(prefix = "test", bytes = 20 + self.kind(), extra_style = IDLE)]
enum Message {
    #[message(filled('A', Square), bytes = 8 + 4 * entries.len())]
    #[message(content = term, periodic = entries.is_empty(), positive = !entries.is_empty())]
    AppendEntries {
        #[field]
        term: u32,
        #[field(value = entries.len())]
        #[field(key = "shared.outcome", text = ok())]
        entries: Vec<u8>,
    },
    // `_0` is a reference to the variant's first field.
    #[message(hollow('A', Diamond), name = "Ack", alias = "Got", says = "shared.ack", bytes = *_0, label = ok())]
    #[message(negative)]
    Appended(u64, #[field(key = "shared.index")] u32),
    #[message(filled('P', Circle), periodic)]
    Ping,
}

fn messages() -> [Message; 3] {
    [Message::AppendEntries { term: 7, entries: vec![0, 0] }, Message::Appended(u64::MAX, 5), Message::Ping]
}

#[test]
fn styles_follow_the_variants() {
    assert_eq!(messages().map(|message| message.kind()), [0, 1, 2]);
    let rows: Vec<_> =
        Message::LOOKS.iter().map(|row| (row.name, row.letter, row.shape, row.filled, row.says)).collect();
    let expected = [
        ("AppendEntries", 'A', Shape::Square, true, "test.says.append_entries"),
        ("Ack", 'A', Shape::Diamond, false, "shared.ack"),
        ("Ping", 'P', Shape::Circle, true, "test.says.ping"),
        // The extra style `IDLE` comes after the variants' styles.
        ("AppendEntries", 'I', Shape::Circle, true, "test.idle"),
    ];
    assert_eq!(rows, expected);
    assert_eq!(Message::ALIASES, [("Ack", "Got")]);
}

#[test]
fn a_size_saturates_and_defaults_to_that_of_the_enum() {
    // `AppendEntries` has 8 + 4 × 2 bytes, and `Appended` has `u64::MAX`. `Ping` declares no size, so it gets
    // the enum's `20 + self.kind()`, where its kind is 2.
    assert_eq!(messages().map(|message| message.bytes()), [16, u32::MAX, 22]);
}

#[test]
fn a_sign_is_fixed_or_follows_a_condition() {
    assert_eq!(messages().map(|message| message.sign()), [Sign::Plus, Sign::Minus, Sign::None]);
    assert_eq!(Message::AppendEntries { term: 7, entries: Vec::new() }.sign(), Sign::Minus);
}

#[test]
fn labels_and_conditions_see_the_fields() {
    let labels = messages().map(|message| message.diagram_label());
    assert_eq!(labels, [Some(Text::plain("AppendEntries 7")), Some(ok()), None]);
    assert_eq!(messages().map(|message| message.is_sent_periodically()), [false, false, true]);
    assert!(Message::AppendEntries { term: 7, entries: Vec::new() }.is_sent_periodically());
}

#[test]
fn the_inspector_shows_the_marked_fields() {
    let [append, appended, ping] = messages().map(|message| message.inspector_fields());
    assert_eq!(
        append,
        [field("test.field.term", 7), field("test.field.entries", 2), text_field("shared.outcome", ok())]
    );
    assert_eq!(appended, [field("shared.index", 5)]);
    assert_eq!(ping, []);
    assert_eq!(Message::FIELD_KEYS, ["shared.index", "shared.outcome", "test.field.entries", "test.field.term"]);
}
