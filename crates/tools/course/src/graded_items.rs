//! Selects what to grade in an assignment: one of its items, or the assignment as a whole.

use crate::address::{Address, Assignment, Origin};
use crate::document::Document;
use consistory_scene::{Text, text};
use consistory_session::SessionError;
use consistory_session::words::Language;
use consistory_session::words::args::plain;

impl Assignment {
    /// Returns the items that may be challenges, with their indices. These include documents on other sites, whose kind
    /// is not known yet, and damaged documents, whose problems the grader then reports.
    pub fn challenges(&self) -> Vec<(usize, &Address)> {
        self.items.iter().enumerate().filter(|(_, item)| may_be_challenge(item)).collect()
    }

    /// Returns the page to grade against. In order of preference, that is:
    ///
    /// 1. the item at the `chosen` index
    /// 2. the assignment itself, if it has programming challenges
    /// 3. its only challenge
    ///
    /// Returns `None` if the assignment has several challenges. The caller must then choose one.
    ///
    /// # Errors
    ///
    /// If the assignment has nothing to grade, or if the chosen item cannot be graded. Only challenges and programming
    /// challenges can be chosen.
    pub fn graded_page(&self, chosen: Option<usize>) -> Result<Option<Address>, SessionError> {
        if let Some(index) = chosen {
            let item =
                self.items.get(index).filter(|item| matches!(item, Address::Program(_)) || may_be_challenge(item));
            let problem = || SessionError::new(text!("course.graded.no-item", number = plain(index + 1)));
            return Ok(Some(item.ok_or_else(problem)?.clone()));
        }
        if self.programs().next().is_some() {
            // The address of the assignment itself, with none of its items open.
            let open_item = None;
            return Ok(Some(self.at(open_item)));
        }
        match self.challenges().as_slice() {
            [] => Err(SessionError::new(Text::key("course.graded.nothing"))),
            [(_, only)] => Ok(Some((*only).clone())),
            _ => Ok(None),
        }
    }
}

fn may_be_challenge(item: &Address) -> bool {
    match item {
        Address::Document(Origin::Challenge(_) | Origin::Url(_), _) => true,
        // A packed document is contained in the link itself, so it can be parsed right away.
        Address::Document(origin @ Origin::Packed(_), _) => {
            let text = origin.text(Language::English).and_then(Result::ok);
            let is_lesson = text.is_some_and(|text| matches!(Document::parse(&text), Ok(Document::Lesson(_))));
            !is_lesson
        }
        _ => false,
    }
}
