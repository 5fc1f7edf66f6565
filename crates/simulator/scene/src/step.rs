//! [`Step`]: what the current step of a walkthrough is about.

use crate::graphics::mentions;
use crate::{Arg, Flight, Text, Translate};

/// A step of a walkthrough. The default value stands for no step.
///
/// A built-in step declares its focus (the subjects that stay in full colour) and its details (optional parts of the
/// figure, such as timers), so neither its wording nor its language changes the figure. For a step without a
/// declaration, the focus is on whatever the caption names, and the details are the same as outside a walkthrough.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Step {
    caption: String,
    declaration: Option<Declaration>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Declaration {
    /// The subjects: names of processes, kinds of messages, keys of items, or [`Step::NODES`]. A step about everything
    /// has the subject `all`, which dims nothing.
    focus: Vec<String>,
    details: Vec<String>,
}

impl Step {
    /// A step's declaration, such as `focus n1 RequestVote show timers`, is stored as an argument of the step's text.
    /// This is the argument's name. The `@` keeps it from clashing with a placeholder in the text.
    pub const DECLARATION: &str = "@declaration";
    /// The words that start the two parts of a declaration.
    pub const KEYWORDS: [&str; 2] = ["focus", "show"];
    /// The subject that stands for all nodes.
    pub(crate) const NODES: &str = "nodes";

    /// Creates the step whose caption is `text`. In the declaration, `%name` stands for the text's argument `name`.
    pub fn of(text: &Text, translate: Translate<'_>) -> Self {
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
                if let Some(Arg::Plain(value)) = text.arg(name) {
                    declaration.focus.push(value.clone());
                }
            } else {
                declaration.focus.push(word.to_owned());
            }
        }
        step.declaration = Some(declaration);
        step
    }

    /// Creates a step that declares nothing.
    pub(crate) fn narrated(caption: &str) -> Self {
        Self { caption: caption.to_owned(), declaration: None }
    }

    /// Returns its translated text, which is empty if there is no step.
    pub fn caption(&self) -> &str {
        &self.caption
    }

    /// Returns the subjects that the step declares, or `None` if they are taken from the words of its caption.
    pub fn focus(&self) -> Option<&[String]> {
        self.declaration.as_ref().map(|declaration| &declaration.focus[..])
    }

    /// Returns the details that it declares.
    pub(crate) fn details(&self) -> &[String] {
        self.declaration.as_ref().map_or(&[], |declaration| &declaration.details)
    }

    /// Returns whether to show a detail that is shown by default. A step with a declaration shows only the details that
    /// it lists.
    pub(crate) fn keeps(&self, detail: &str) -> bool {
        self.declaration.is_none() || self.adds(detail)
    }

    /// Returns whether to show a detail that is hidden by default. The detail is shown only if the declaration lists
    /// it.
    pub(crate) fn adds(&self, detail: &str) -> bool {
        self.details().iter().any(|declared| declared == detail)
    }

    /// Returns whether the step is about a message. `name` and `label` are the message's translated name and label.
    pub(crate) fn is_about(&self, flight: &Flight, name: &str, label: &str) -> bool {
        self.is_about_routine(flight, label) || (self.focus().is_none() && mentions(&self.caption, name))
    }

    /// Returns whether the step is about a routine message, such as a heartbeat. The message then stays prominent.
    ///
    /// If the step has no declaration, the caption must mention the message's label. The message's name is not enough,
    /// because a heartbeat and an important message can both be called `AppendEntries`.
    pub(crate) fn is_about_routine(&self, flight: &Flight, label: &str) -> bool {
        match self.focus() {
            Some(focus) => focus.iter().any(|subject| subject == flight.kind()),
            // The first word of the label is enough.
            None => mentions(&self.caption, label.split([' ', '(']).next().unwrap_or_default()),
        }
    }
}

impl Flight {
    /// Returns the word by which a step's declaration names this kind of message. That is the message's name, such as
    /// `RequestVote`. The messages of clients have translated names, and are called `request` and `response`.
    pub fn kind(&self) -> &str {
        // An untranslated text keeps its content in the argument "text".
        match self.name.arg("text") {
            Some(Arg::Plain(name)) if self.name.is_plain() => name,
            _ if self.filled => "request",
            _ => "response",
        }
    }
}
