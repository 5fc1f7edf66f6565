//! Checks that the page draws text in the bundled font, and exactly as wide as the layout code computes it.

use consistory_browser_tests::Browser;
use consistory_scene::figure::Font;
use serde_json::json;

/// A size at which rounding to whole pixels hardly matters.
const SIZE: f64 = 1000.0;

/// The CSS weight of regular text.
const REGULAR: i32 = 400;
/// The CSS weight of bold text.
const BOLD: i32 = 600;

/// The greatest relative difference between a drawn and a computed width.
const TOLERANCE: f64 = 0.006;

/// Returns the width of each text in HTML, in SVG and in a canvas, with the page's font family.
const MEASURE: &str = "const [texts, weight, size] = arguments;
    const font = `${weight} ${size}px ${getComputedStyle(document.body).fontFamily}`;
    const span = document.body.appendChild(document.createElement('span'));
    const create = (name) => document.createElementNS('http://www.w3.org/2000/svg', name);
    const svg = document.body.appendChild(create('svg'));
    const label = svg.appendChild(create('text'));
    const context = document.createElement('canvas').getContext('2d');
    span.style.font = label.style.font = context.font = font;
    span.style.whiteSpace = 'pre';
    const widths = texts.map((text) => {
      span.textContent = label.textContent = text;
      return [span.getBoundingClientRect().width, label.getComputedTextLength(), context.measureText(text).width];
    });
    span.remove();
    svg.remove();
    return widths;";

/// Asserts that the open page draws text as wide as [`Font`] measures it. This fails if the page has fallen back to a
/// system font.
pub(crate) fn assert_text_is_as_measured(browser: &Browser) {
    let ascii = ('!'..='~').map(String::from);
    // The complete Inter font would kern "AVATAR To", and use ligatures in "a->b != 1x2". The bundled subset must not.
    let others = ["x ← 1", "AVATAR To", "a->b != 1x2", "é·φ…", "≤∅★✓✗"].map(String::from);
    let texts: Vec<String> = ascii.chain(others).collect();
    for weight in [REGULAR, BOLD] {
        let mut font = Font::sized(SIZE);
        font.is_bold = weight == BOLD;
        let widths = browser.execute(MEASURE, &[json!(texts), json!(weight), json!(SIZE)]);
        let widths: Vec<[f64; 3]> = serde_json::from_value(widths).expect("three widths for each text");
        assert_eq!(widths.len(), texts.len());
        for (text, drawn) in texts.iter().zip(widths) {
            let computed = font.width(text);
            let is_close = drawn.iter().all(|width| (width / computed - 1.0).abs() < TOLERANCE);
            assert!(is_close, "{:?}: {text} at {weight} is {drawn:?} wide, not {computed}", browser.engine());
        }
    }
}
