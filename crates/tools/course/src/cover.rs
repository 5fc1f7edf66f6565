//! What a list shows of a built-in document. Parsing all documents for a list would block the page.

use crate::challenge::Level;
use crate::content::CourseEntry;
use crate::document::title_of;
use crate::markdown::{self, Block, Html, Remarks, Syntax};
use consistory_session::find;
use consistory_session::words::Language;
use std::collections::BTreeMap;

impl CourseEntry {
    /// Returns its title.
    pub fn title(&self, language: Language) -> String {
        self.read_paragraph(language, 0, title_of)
    }

    /// Returns the paragraph after its title.
    pub fn summary(&self, language: Language) -> Html {
        self.read_paragraph(language, 1, |paragraph| Html::of(&paragraph.events).first_paragraph())
    }

    /// Returns the level of a challenge.
    pub fn level(&self) -> Level {
        let named = self.text(Language::English).lines().find_map(|line| Level::named(line.strip_prefix("level ")?));
        named.unwrap_or_default()
    }

    /// Returns the protocol with the most statements in its scripts. The first protocol would not do, because many
    /// lessons begin with a simpler one.
    pub fn main_protocol(&self) -> Option<&'static str> {
        let mut statements = BTreeMap::new();
        let mut protocol = None;
        let scripts = self.text(Language::English).split("```").filter_map(|block| block.strip_prefix("scenario"));
        // The first line of a block holds its options.
        for line in scripts.flat_map(|script| script.lines().skip(1)).filter(|line| !line.is_empty()) {
            protocol = line.strip_prefix("protocol ").or(protocol);
            *statements.entry(protocol).or_insert(0) += 1;
        }
        let (most_used, _) = statements.into_iter().max_by_key(|(_, count)| *count)?;
        Some(find(most_used?)?.protocol)
    }

    fn read_paragraph<T: Default>(&self, language: Language, index: usize, read: fn(&Block<'_>) -> T) -> T {
        let text = self.text(language).split("\n\n").nth(index).unwrap_or_default();
        let blocks = markdown::blocks(text, Syntax::Extended, &mut Remarks::default());
        blocks.first().map(read).unwrap_or_default()
    }
}
