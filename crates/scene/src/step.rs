//! [`Step`]: what the current step of a walkthrough is about.

use crate::graphics::mentions;
use crate::{Arg, Flight, Text};

/// A step of a walkthrough. The default is none.
///
/// A built-in step declares its focus and its details, so its wording and its language do not change the figure. Any other
/// narration has its focus on what its words name, and shows the details that a figure has outside a walkthrough.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Step {
    caption: String,
    declaration: Option<Declaration>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Declaration {
    /// The names of processes, the kinds of messages and the keys of items, or [`Step::NODES`]. A step about everything has
    /// `all`, which dims nothing.
    focus: Vec<String>,
    details: Vec<String>,
}

impl Step {
    /// The argument of a step's text that holds its declaration, such as `focus n1 RequestVote show timers`. No
    /// placeholder can have this name.
    #[doc(hidden)]
    pub const DECLARATION: &str = "@declaration";
    /// The words that start the two parts of a declaration.
    #[doc(hidden)]
    pub const KEYWORDS: [&str; 2] = ["focus", "show"];
    /// The subject that stands for all nodes.
    pub(crate) const NODES: &str = "nodes";

    /// Creates the step whose text is that of a walkthrough's line. In its declaration, `%name` stands for one of
    /// its values.
    pub fn of(text: &Text, translate: &dyn Fn(&Text) -> String) -> Self {
        let mut step = Self::narrated(&translate(text));
        let Some(Arg::Plain(words)) = text.arg(Self::DECLARATION) else { return step };
        let [focus, show] = Self::KEYWORDS;
        let mut declaration = Declaration::default();
        let mut is_detail = false;
        for word in words.split_whitespace() {
            if word == focus || word == show {
                is_detail = word == show;
            } else if is_detail {
                declaration.details.push(word.to_owned());
            } else if let Some(name) = word.strip_prefix('%') {
                let value =
                    text.arg(name).and_then(|value| if let Arg::Plain(value) = value { Some(value) } else { None });
                declaration.focus.extend(value.cloned());
            } else {
                declaration.focus.push(word.to_owned());
            }
        }
        step.declaration = Some(declaration);
        step
    }

    /// Creates a step that declares nothing.
    pub fn narrated(caption: &str) -> Self {
        Self { caption: caption.to_owned(), declaration: None }
    }

    /// Returns its translated text, which is empty if there is no step.
    pub fn caption(&self) -> &str {
        &self.caption
    }

    /// Returns the subjects that it declares, or `None` if its words choose them.
    #[doc(hidden)]
    pub fn focus(&self) -> Option<&[String]> {
        self.declaration.as_ref().map(|declaration| &declaration.focus[..])
    }

    /// Returns the details that it declares.
    #[doc(hidden)]
    pub fn details(&self) -> &[String] {
        self.declaration.as_ref().map_or(&[], |declaration| &declaration.details)
    }

    /// Returns whether a detail is shown that figures have outside a walkthrough.
    pub(crate) fn keeps(&self, detail: &str) -> bool {
        self.declaration.is_none() || self.adds(detail)
    }

    /// Returns whether it declares a detail.
    pub(crate) fn adds(&self, detail: &str) -> bool {
        self.details().iter().any(|own| own == detail)
    }

    /// Returns whether it is about a message, which has this translated name and label.
    pub(crate) fn is_about(&self, flight: &Flight, name: &str, label: &str) -> bool {
        match self.focus() {
            Some(focus) => focus.iter().any(|subject| subject == flight.kind()),
            None => mentions(&self.caption, name) || self.names_label(label),
        }
    }

    /// Returns whether it is about a routine message, which then does not recede. Narration must name its label, since
    /// a heartbeat has the name of the messages that matter.
    pub(crate) fn is_about_routine(&self, flight: &Flight, label: &str) -> bool {
        if self.declaration.is_some() { self.is_about(flight, "", "") } else { self.names_label(label) }
    }

    fn names_label(&self, label: &str) -> bool {
        mentions(&self.caption, label.split([' ', '(']).next().unwrap_or_default())
    }
}

impl Flight {
    /// Returns the word by which a step declares the message's kind: its name in the paper, or else the end of its
    /// name's key, such as `request`.
    #[doc(hidden)]
    pub fn kind(&self) -> &str {
        match self.name.arg("text") {
            Some(Arg::Plain(name)) if self.name.is_plain() => name,
            _ => self.name.key.rsplit('.').next().unwrap_or_default(),
        }
    }
}
