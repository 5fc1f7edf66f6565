//! Reads and describes a learner's response to a part of an exercise, and lists the options that it gets wrong.

use super::wording::{paragraph, sentences};
use super::{Input, Mistake, Part, Response};
use consistory_scene::{Arg, Text, text};
use consistory_session::words::args::{list, plain};

impl Part {
    /// Returns the faulty protocol step that the learner has chosen, if any. Only games have options of this kind. In a
    /// game, the learner plays one node, and a wrong option can be a step that breaks a rule of the protocol.
    pub fn chosen_faulty_step(&self, response: &Response) -> Option<&Mistake> {
        let Response::Chosen(chosen) = response else { return None };
        self.input.choices().get(*chosen.first()?)?.mistake.as_ref()
    }

    /// Explains what is wrong with a response. Each wrong option that the learner has chosen gets a paragraph. In a
    /// multiple-selection question, each right option that the learner has missed gets a paragraph too.
    ///
    /// The page also shows the part's general [explanation](Self::explanation). The paragraphs therefore leave out
    /// any sentence of that general explanation.
    pub fn mistakes(&self, response: &Response) -> Vec<Text> {
        let Response::Chosen(chosen) = response else { return Vec::new() };
        let is_multiple_selection = matches!(self.input, Input::Several(_));
        let mut mistakes = Vec::new();
        for (index, choice) in self.input.choices().into_iter().enumerate() {
            let introduction_key = match (chosen.contains(&index), choice.is_correct) {
                (true, false) => "exercise.mistake.chosen",
                (false, true) if is_multiple_selection => "exercise.mistake.missed",
                _ => continue,
            };
            // An introductory sentence names the option. A single-choice question needs no introduction, because the
            // page already shows which option was chosen.
            let introduction = is_multiple_selection.then(|| text!(introduction_key, option = choice.label.clone()));
            let reasons =
                sentences(&choice.explanation).into_iter().filter(|sentence| !contains(&self.explanation, sentence));
            let explanation: Vec<Text> = introduction.into_iter().chain(reasons.cloned()).collect();
            if !explanation.is_empty() {
                mistakes.push(paragraph(explanation));
            }
        }
        mistakes
    }
}

/// Returns whether `sentence` is `text` itself, or is nested in its arguments at any depth.
fn contains(text: &Text, sentence: &Text) -> bool {
    let is_in = |arg: &Arg| matches!(arg, Arg::Text(inner) if contains(inner, sentence));
    text == sentence || text.args.iter().any(|(_, arg)| is_in(arg))
}

impl Input {
    /// Returns a response in words: the chosen options, or the fields with their numbers.
    pub fn describe(&self, response: &Response) -> Text {
        let items: Vec<Text> = match (self, response) {
            (Self::Numbers(fields), Response::Numbers(numbers)) => {
                let field = |label: &Text| text!("course.response.field", label = label.clone());
                fields.iter().zip(numbers).map(|(one, number)| field(&one.label).with("value", plain(number))).collect()
            }
            (_, Response::Chosen(chosen)) => {
                let choices = self.choices();
                chosen.iter().filter_map(|index| Some(choices.get(*index)?.label.clone())).collect()
            }
            (_, Response::Numbers(_)) => Vec::new(),
        };
        list(items).unwrap_or_else(|| Text::key("course.response.none"))
    }
}

impl Response {
    /// Parses the texts of number fields, in which digits may be full-width. Returns the index of one that has no number.
    pub fn from_fields(texts: &[String]) -> Result<Self, usize> {
        let narrow = |character: char| match character {
            '０'..='９' => char::from_digit(u32::from(character) - u32::from('０'), 10).unwrap_or(character),
            _ => character,
        };
        let number = |(index, text): (usize, &String)| {
            text.trim().chars().map(narrow).collect::<String>().parse().map_err(|_| index)
        };
        texts.iter().enumerate().map(number).collect::<Result<_, _>>().map(Self::Numbers)
    }
}
