//! An SVG writer, with the shapes, the font and the text measurements that the pictures share.

use super::colours::Colours;
use crate::export::wording::{Wording, printable};
use base64ct::{Base64, Encoding};
use consistory_scene::figure::Font;
use consistory_scene::layout::Point;
use consistory_scene::{Rect, Text};
use std::fmt::{self, Display, Write};
use std::ops::Range;

/// The bundled font, then system fonts. A program that ignores embedded fonts gets Arial or a similar font, which is
/// narrower, so texts still fit.
pub(super) const SANS: &str = "Inter, Arial, 'Liberation Sans', 'PingFang SC', 'Noto Sans CJK SC', 'Microsoft YaHei', \
    sans-serif";

/// Common text attributes.
pub(super) const BOLD: (&str, &dyn Display) = ("font-weight", &"600");
pub(super) const MIDDLE: (&str, &dyn Display) = ("text-anchor", &"middle");
pub(super) const ALIGN_END: (&str, &dyn Display) = ("text-anchor", &"end");
/// The attribute for an unfilled path.
pub(super) const NO_FILL: (&str, &dyn Display) = ("fill", &"none");

/// Attributes of a tag.
pub(super) type Attributes<'a> = [(&'static str, &'a dyn Display)];

/// An SVG document under construction, with its translations and colours.
pub(super) struct Drawing<'a> {
    pub(super) svg: Svg,
    pub(super) wording: &'a Wording<'a>,
    pub(super) colours: &'a Colours,
}

impl<'a> Drawing<'a> {
    /// Starts a picture with the given width and height, and an accessible title and description.
    pub(super) fn new(
        size: (f64, f64),
        title: &str,
        description: &str,
        wording: &'a Wording<'a>,
        colours: &'a Colours,
    ) -> Self {
        let mut svg = Svg::new(size.0, size.1, title, description);
        svg.rect(Rect::from_top_left(0.0, 0.0, size.0, size.1), 0.0, &[("fill", &colours.paper)]);
        Self { svg, wording, colours }
    }

    pub(super) fn translate(&self, text: &Text) -> String {
        (self.wording.sentence)(text)
    }
}

/// An SVG document under construction. It escapes all content and closes all open elements.
#[derive(Default)]
pub(super) struct Svg {
    output: String,
    tags: Vec<&'static str>,
    /// Whether tooltips are left out.
    is_decorative: bool,
}

impl Svg {
    pub(super) fn new(width: f64, height: f64, title: &str, description: &str) -> Self {
        let output = String::from("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
        let mut svg = Self { output, ..Self::default() };
        svg.open_root(width, height, &[("role", &"img"), ("aria-labelledby", &"title description")]);
        svg.text_element("title", &[("id", &"title")], title);
        svg.text_element("desc", &[("id", &"description")], description);
        svg
    }

    /// Starts a document without an XML declaration or ids, so that a page can also contain several of them.
    pub(super) fn untitled(width: f64, height: f64) -> Self {
        let mut svg = Self::default();
        svg.open_root(width, height, &[]);
        svg
    }

    /// Starts an element for use inside HTML, which takes its size and font from there and is hidden from screen readers.
    pub(super) fn decorative(width: f64, height: f64) -> Self {
        let mut svg = Self { is_decorative: true, ..Self::default() };
        let view_box = format!("0 0 {} {}", Tenths(width), Tenths(height));
        svg.open("svg", &[("viewBox", &view_box), ("aria-hidden", &"true")]);
        svg
    }

    /// Closes all open elements and returns the document.
    pub(super) fn finish(mut self) -> String {
        while !self.tags.is_empty() {
            self.close();
        }
        self.output
    }

    pub(super) fn open(&mut self, name: &'static str, attributes: &Attributes<'_>) {
        self.begin(name, attributes);
        self.output.push_str(">\n");
        self.tags.push(name);
    }

    /// Closes the innermost open element.
    pub(super) fn close(&mut self) {
        if let Some(name) = self.tags.pop() {
            self.end(name);
        }
    }

    /// Opens a group with a tooltip.
    pub(super) fn open_group(&mut self, class: &str, title: &str) {
        self.open("g", &[("class", &class)]);
        self.text_element("title", &[], title);
    }

    pub(super) fn rect(&mut self, rect: Rect, radius: f64, paint: &Attributes<'_>) {
        let corner = rect.corner();
        self.begin("rect", &[("x", &Tenths(corner.x)), ("y", &Tenths(corner.y))]);
        self.attributes(&[("width", &Tenths(rect.width)), ("height", &Tenths(rect.height)), ("rx", &Tenths(radius))]);
        self.end_empty(paint);
    }

    pub(super) fn circle(&mut self, centre: Point, radius: f64, paint: &Attributes<'_>) {
        self.begin("circle", &[("cx", &Tenths(centre.x)), ("cy", &Tenths(centre.y)), ("r", &Tenths(radius))]);
        self.end_empty(paint);
    }

    pub(super) fn path(&mut self, path: &str, paint: &Attributes<'_>) {
        self.begin("path", &[("d", &path)]);
        self.end_empty(paint);
    }

    /// Draws a line of text with its baseline at `position`.
    pub(super) fn text(&mut self, position: Point, size: f64, text: &str, paint: &Attributes<'_>) {
        if self.is_decorative && text.trim().is_empty() {
            return;
        }
        self.begin("text", &[("x", &Tenths(position.x)), ("y", &Tenths(position.y)), ("font-size", &Tenths(size))]);
        self.attributes(paint);
        self.output.push('>');
        self.escape(&text);
        self.end("text");
    }

    /// Draws a line of text in the colour `fill`. Each of `spans`, which are in order, is bold and has its own colour.
    pub(super) fn highlighted_text(
        &mut self,
        position: Point,
        size: f64,
        text: &str,
        fill: &str,
        spans: &[(Range<usize>, &str)],
    ) {
        self.begin("text", &[("x", &Tenths(position.x)), ("y", &Tenths(position.y)), ("font-size", &Tenths(size))]);
        self.attributes(&[("fill", &fill)]);
        self.output.push('>');
        let mut copied = 0;
        for (range, colour) in spans {
            self.escape(&&text[copied..range.start]);
            self.begin("tspan", &[("fill", colour), BOLD]);
            self.output.push('>');
            self.escape(&&text[range.clone()]);
            self.output.push_str("</tspan>");
            copied = range.end;
        }
        self.escape(&&text[copied..]);
        self.end("text");
    }

    /// Writes a title or a description.
    pub(super) fn text_element(&mut self, name: &str, attributes: &Attributes<'_>, content: &str) {
        if self.is_decorative {
            return;
        }
        self.begin(name, attributes);
        self.output.push('>');
        self.escape(&content);
        self.end(name);
    }

    fn open_root(&mut self, width: f64, height: f64, aria: &Attributes<'_>) {
        let view_box = format!("0 0 {} {}", Tenths(width), Tenths(height));
        let common: &Attributes<'_> = &[
            ("xmlns", &"http://www.w3.org/2000/svg"),
            ("viewBox", &view_box),
            ("width", &Tenths(width)),
            ("height", &Tenths(height)),
        ];
        self.open("svg", &[common, aria, &[("font-family", &SANS)]].concat());
    }

    fn begin(&mut self, name: &str, attributes: &Attributes<'_>) {
        self.output.push('<');
        self.output.push_str(name);
        self.attributes(attributes);
    }

    fn attributes(&mut self, attributes: &Attributes<'_>) {
        for (name, value) in attributes {
            self.output.push(' ');
            self.output.push_str(name);
            self.output.push_str("=\"");
            self.escape(value);
            self.output.push('"');
        }
    }

    fn end_empty(&mut self, attributes: &Attributes<'_>) {
        self.attributes(attributes);
        self.output.push_str("/>\n");
    }

    fn end(&mut self, name: &str) {
        self.output.push_str("</");
        self.output.push_str(name);
        self.output.push_str(">\n");
    }

    fn escape(&mut self, value: &dyn Display) {
        // Writing to a string cannot fail.
        let _ = write!(Escaped(&mut self.output), "{value}");
    }
}

/// Returns an SVG document with the bundled font embedded. The texts were measured in this font. Embedding adds 24 KB.
///
/// Embed the font if the document is saved or shown as an image. Do not embed it if the document becomes part of the
/// page: the page already has the font, and a strict content security policy would reject the added `<style>` element.
pub fn embed_font(document: &str) -> String {
    let Some((content, rest)) = document.rsplit_once("</svg>") else { return document.to_owned() };
    let file = Base64::encode_string(Font::WOFF2);
    // Without `geometricPrecision`, some systems round the width of each character to whole pixels.
    format!(
        "{content}<style>\n\
         /* Inter: copyright The Inter Project Authors, SIL Open Font License 1.1 */\n\
         @font-face {{ font-family: Inter; font-weight: 400 600; font-display: swap; src: url(data:font/woff2;base64,{file}) }}\n\
         text {{ text-rendering: geometricPrecision }}\n\
         </style>\n</svg>{rest}"
    )
}

/// A writer that escapes text for XML.
struct Escaped<'t>(&'t mut String);

impl Write for Escaped<'_> {
    fn write_str(&mut self, text: &str) -> fmt::Result {
        for character in text.chars() {
            match character {
                '&' => self.0.push_str("&amp;"),
                '<' => self.0.push_str("&lt;"),
                '>' => self.0.push_str("&gt;"),
                '"' => self.0.push_str("&quot;"),
                '\'' => self.0.push_str("&#39;"),
                other => self.0.push(printable(other)),
            }
        }
        Ok(())
    }
}

/// Converts a count to `f64`.
pub(super) fn count(number: usize) -> f64 {
    f64::from(u32::try_from(number).unwrap_or(u32::MAX))
}

/// Displays a length rounded to at most one decimal.
#[derive(Clone, Copy)]
pub(super) struct Tenths(pub(super) f64);

impl Display for Tenths {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        #[expect(clippy::cast_possible_truncation, reason = "a picture is far smaller than 2^31 tenths")]
        let tenths = (self.0 * 10.0).round() as i32;
        write!(out, "{}", f64::from(tenths) / 10.0)
    }
}

/// Displays a point in path syntax.
#[derive(Clone, Copy)]
pub(super) struct PathPoint(pub(super) Point);

impl Display for PathPoint {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{} {}", Tenths(self.0.x), Tenths(self.0.y))
    }
}

/// Truncates a text with an ellipsis so that it fits `max_width`.
pub(super) fn truncate(text: &str, max_width: f64, size: f64) -> String {
    Font::sized(size).truncate(text, max_width)
}
