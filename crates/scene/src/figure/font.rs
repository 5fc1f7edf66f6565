//! Fonts, and the measurement of text without a font engine.

/// The advances of the printable ASCII characters in `DejaVu Sans`, in hundredths of an em. It is the widest of the system
/// fonts that the page uses, so a text that fits in it fits in all.
#[rustfmt::skip]
const ADVANCES: [u8; 95] = [
    32, 40, 46, 84, 64, 95, 78, 27, 39, 39, 50, 84, 32, 36, 32, 34, 64, 64, 64, 64, 64, 64, 64, 64, 64, 64, 34, 34, 84, 84,
    84, 53, 100, 68, 69, 70, 77, 63, 58, 77, 75, 29, 29, 66, 56, 86, 75, 79, 60, 79, 69, 63, 61, 73, 68, 99, 69, 61, 69, 39,
    34, 39, 84, 50, 50, 61, 63, 55, 63, 62, 35, 63, 63, 28, 28, 58, 28, 97, 63, 61, 63, 63, 41, 52, 39, 63, 59, 82, 59, 59,
    52, 64, 34, 64, 84,
];

/// The size and weight of sans-serif text.
#[derive(Clone, Copy, Debug, PartialEq)]
#[non_exhaustive]
pub struct Font {
    /// The size, in the units of the drawing.
    pub size: f64,
    /// Whether it is bold.
    pub is_bold: bool,
}

impl Font {
    /// The smallest text of a diagram.
    pub const REGULAR: Self = Self::sized(12.0);
    pub(crate) const BOLD: Self = Self { size: 12.0, is_bold: true };
    pub(crate) const HEADING: Self = Self { size: 13.0, is_bold: true };
    pub(crate) const LARGE: Self = Self::sized(18.0);

    /// Creates a font of regular weight.
    pub const fn sized(size: f64) -> Self {
        Self { size, is_bold: false }
    }

    /// Returns the distance between two lines.
    pub fn line_height(self) -> f64 {
        self.size + 5.0
    }

    /// Returns the width of a character.
    pub fn advance(self, character: char) -> f64 {
        let hundredths = match character {
            ' '..='~' => ADVANCES[character as usize - 32],
            '\u{a0}' | '·' => 32,
            '–' | '“' | '”' => 52,
            '…' | '—' | '\u{2e80}'.. => return self.size,
            '\u{2000}'.. | '×' | '±' => 84,
            _ => 66,
        };
        f64::from(hundredths) / 100.0 * self.size * if self.is_bold { 1.14 } else { 1.0 }
    }

    /// Returns the width of a line of text.
    pub fn width(self, text: &str) -> f64 {
        text.chars().map(|character| self.advance(character)).sum()
    }

    /// Returns a text, truncated with an ellipsis if it is wider than `width`.
    pub fn truncate(self, text: &str, width: f64) -> String {
        if text.is_empty() || self.width(text) <= width + 0.01 {
            return text.to_owned();
        }
        let mut used = self.advance('…');
        let fits = |character: &char| {
            used += self.advance(*character);
            used <= width
        };
        text.chars().take_while(fits).chain(['…']).collect()
    }

    /// Breaks a text into lines of at most `width`: at spaces, between Chinese characters, and within a word only if it
    /// is longer than a line.
    pub fn wrap(self, text: &str, width: f64) -> Vec<String> {
        let (mut lines, mut line, mut used, mut last_break) = (Vec::new(), String::new(), 0.0, 0);
        let mut previous = ' ';
        for character in text.chars() {
            let is_wide = |character: char| character >= '\u{2e80}';
            let is_closing = "，。：；、！？）”".contains(character);
            if (previous == ' ' || is_wide(previous) || is_wide(character)) && !is_closing && previous != '（' {
                last_break = line.len();
            }
            if character != ' ' && used + self.advance(character) > width + 0.01 && !line.is_empty() {
                let rest = line.split_off(if last_break == 0 { line.len() } else { last_break });
                lines.push(line.trim_end().to_owned());
                (used, line, last_break) = (self.width(&rest), rest, 0);
            }
            line.push(character);
            (used, previous) = (used + self.advance(character), character);
        }
        lines.push(line);
        lines
    }
}

#[cfg(test)]
mod tests {
    use super::Font;

    const FONT: Font = Font::sized(10.0);

    #[test]
    fn lines_break_at_spaces_and_between_chinese_characters() {
        assert_eq!(FONT.wrap("1234 5678 90", 56.0), ["1234 5678", "90"]);
        assert_eq!(FONT.wrap("1234567", 26.0), ["1234", "567"]);
        assert_eq!(FONT.wrap("日志已提交，完成", 50.0), ["日志已提", "交，完成"], "no line starts with a comma");
    }

    #[test]
    fn truncated_text_fits() {
        assert_eq!(FONT.truncate("12345", 32.0), "12345");
        assert_eq!(FONT.truncate("123456", 32.0), "123…");
        assert_eq!(FONT.truncate("", -1.0), "", "a box too small for any text may still be empty");
    }
}
