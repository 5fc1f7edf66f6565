//! The derive macros, with their documentation.

/// Declares a protocol's parameters, through attributes on the fields of its configuration struct.
///
/// The macro implements [`Default`], and defines the crate-visible constant `PARAMETERS` for
/// [`Protocol::PARAMETERS`](consistory_kernel::Protocol::PARAMETERS). Share links store a parameter's index, so add new
/// parameters at the end.
///
/// ```
/// use consistory_protocol_api::Parameters;
/// use consistory_protocol_api::kernel::{MS, Time};
///
/// #[derive(Clone, Parameters)]
/// #[parameters(prefix = "bully")]
/// struct Config {
///     #[parameter(live, duration = MS..=1_000 * MS, default = 50 * MS)]
///     heartbeat: Time,
///     #[parameter(fixed, switch, default = true)]
///     fencing: bool,
/// }
///
/// assert_eq!(Config::default().heartbeat, 50 * MS);
/// assert_eq!(Config::PARAMETERS[1].label, "bully.parameter.fencing");
/// ```
///
/// `prefix` starts the translation keys, and is usually the protocol's id. Each field has a `#[parameter(…)]`:
///
/// | option | meaning | if omitted |
/// |---|---|---|
/// | `live` or `fixed` | whether the parameter can be changed during a run | required |
/// | one of the kinds below | its valid values | required |
/// | `default = VALUE` | its initial value | required |
/// | `name = "…"` | its name in scenarios | the field's name |
/// | `label = "…"` | the translation key of its visible name | `PREFIX.parameter.NAME` |
///
/// | kind | type of the field |
/// |---|---|
/// | `number = MIN..=MAX` | `u32` |
/// | `duration = MIN..=MAX` | [`Time`](consistory_kernel::Time) |
/// | `range = MIN..=MAX` | `(Time, Time)` |
/// | `ratio = ..=MAX` | [`Ppm`](consistory_kernel::Ppm) |
/// | `switch` | `bool` |
/// | `choice` | an enum with [`choices!`](consistory_kernel::choices) |
/// | `latency` | an optional [`Latency`](consistory_kernel::Latency) |
/// | `kind = …`, a constant [`ParameterKind`](consistory_kernel::ParameterKind) | any [`Slot`](consistory_kernel::Slot) |
///
/// A field that is not a parameter has `#[parameter(skip)]`. Without a `default`, it gets its type's default value.
///
pub use consistory_protocol_derive::Parameters;

/// Declares each message's name, style, size, label and inspector fields, through attributes on an enum's variants.
///
/// The macro implements [`Payload`](consistory_kernel::Payload) and
/// [`StyledMessage`](crate::message_style::StyledMessage). Share links store a variant's index, so add new variants at
/// the end.
///
/// ```
/// use consistory_protocol_api::Message;
/// use consistory_protocol_api::message_style::StyledMessage;
/// use consistory_protocol_api::scene::Text;
///
/// #[derive(Clone, Debug, Hash, Message)]
/// #[message(prefix = "bully", bytes = 24)]
/// enum Message {
///     #[message(filled('V', Square), content = term)]
///     RequestVote {
///         #[field]
///         term: u32,
///     },
///     #[message(filled('H', Circle), bytes = 20 + 2 * members.len(), periodic)]
///     Heartbeat { members: Vec<u16> },
/// }
///
/// let request = Message::RequestVote { term: 7 };
/// assert_eq!(request.look().says, "bully.says.request_vote");
/// assert_eq!(request.diagram_label(), Some(Text::plain("RequestVote 7")));
/// assert_eq!(request.inspector_fields()[0].name, Text::key("bully.field.term"));
/// ```
///
/// # On a variant
///
/// An option's expression can use `self`, and can use each field by name, as a reference. The fields of a tuple variant
/// are named `_0`, `_1` and so on. The options may be spread over several attributes.
///
/// | in `#[message(…)]` | meaning | if omitted |
/// |---|---|---|
/// | `filled('A', Circle)` or `hollow(…)` | its letter and [`Shape`](consistory_scene::Shape); responses are hollow | required |
/// | `name = "…"` | its name in the paper and in scenarios | the variant's name |
/// | `alias = "…"` | a former name that scenarios can still use | |
/// | `says = "…"` | the translation key of its description | `PREFIX.says.variant_name` |
/// | `bytes = SIZE` | its size on the wire, of any integer type | the enum's `bytes` |
/// | `content = VALUE` | a `Display` value that follows the name in the message's label | the label is only the name |
/// | `label = TEXT` | a [`Text`](consistory_scene::Text) that replaces the whole label | |
/// | `positive`, `negative` or `positive = CONDITION` | the [`Sign`](consistory_scene::Sign) of a reply, which is negative if the condition is false | no sign |
/// | `periodic` or `periodic = CONDITION` | see [`Render::is_periodic`](crate::Render::is_periodic) | false |
///
/// # On a field
///
/// Each `#[field]` adds a row to the inspector.
///
/// | in `#[field(…)]` | meaning | if omitted |
/// |---|---|---|
/// | `key = "…"` | the translation key of the row's name | `PREFIX.field.NAME`; required in a tuple variant |
/// | `value = VALUE` | shows a value that implements `Display` | the field |
/// | `text = TEXT` | shows a [`Text`](consistory_scene::Text) instead | |
///
/// For labels that depend on the world, override [`Render::message_label`](crate::Render::message_label). For a varying
/// number of rows, override [`Render::message_fields`](crate::Render::message_fields).
///
/// # On the enum
///
/// | in `#[message(…)]` | meaning |
/// |---|---|
/// | `prefix = "…"` | starts the translation keys, and is usually the protocol's id; required |
/// | `bytes = SIZE` | the default size of a variant; the expression can use `self` |
/// | `measure = FUNCTION` | implements [`Payload::measure`](consistory_kernel::Payload::measure) |
/// | `fingerprint = FUNCTION` | extends [`Payload::fingerprint`](consistory_kernel::Payload::fingerprint) with data that the enum's `Hash` leaves out |
/// | `extra_style = STYLE` | a further entry of the legend, for [`Render::glyph`](crate::Render::glyph) to use |
/// | `kinds = NAME` | also defines `NAME`, a crate-private enum with the same variants but no fields |
///
/// `kinds` is useful for looking at past steps, which record only the index of a message's variant. `NAME::from_index`
/// turns that index into a variant of `NAME`, and the method `name` returns the variant's name.
///
pub use consistory_protocol_derive::Message;
