//! The programming challenges as parts of the course: the records of a learner's progress on them, and
//! the links with which programs are handed in.

use crate::address::{Address, Assignment, program_key};
use crate::progress::Progress;
use consistory_programs::{Challenge, Script};

/// The maximum length of the URL fragment with which a program is handed in. Some applications cut longer links off.
pub(crate) const PROGRAM_LINK_MAX: usize = 8_000;

/// Returns the URL fragment with which a program is handed in, or `None` if the program is too long for a link and must
/// be handed in as a file.
pub fn program_link(challenge: &Challenge, source: &str) -> Option<String> {
    if source.len() > Script::BYTES_MAX {
        return None;
    }
    let link = challenge.submission(source);
    (link.len() <= PROGRAM_LINK_MAX).then_some(link)
}

impl Address {
    /// Parses a link that a lecturer has copied: a page of the course, or a programming challenge in the editor.
    pub fn parse_task(url: &str) -> Option<Self> {
        // Rewrite a link to the editor into the course's address of the same challenge.
        Self::parse(&url.replacen("#/code/challenge/", "#/course/program/", 1))
    }

    /// Returns the programming challenges that this page assigns.
    pub fn programs(&self) -> Vec<&'static Challenge> {
        match self {
            Self::Program(challenge) => vec![challenge],
            // `Assigning` is the form in which a teacher edits an assignment.
            Self::Assignment(assignment) | Self::Assigning(assignment) => assignment.programs().collect(),
            _ => Vec::new(),
        }
    }
}

impl Assignment {
    /// Returns the programming challenges among its items.
    pub fn programs(&self) -> impl Iterator<Item = &'static Challenge> {
        self.items.iter().flat_map(Address::programs)
    }
}

impl Progress {
    /// Returns the learner's program for a challenge, or `None` if the learner has not edited the starter code.
    pub fn program(&self, challenge: &Challenge) -> Option<&str> {
        let source = &self.challenges.get(&program_key(challenge))?.attempt;
        (!source.is_empty()).then_some(source)
    }

    /// Returns whether a program has passed the test of a challenge.
    pub fn has_passed(&self, challenge: &Challenge) -> bool {
        // A record has a best result only after the challenge has been solved.
        self.challenges.get(&program_key(challenge)).is_some_and(|record| record.best.is_some())
    }
}
