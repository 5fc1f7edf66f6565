//! What the submissions are graded against: a challenge of the course, or the lecturer's own challenge, scenario or
//! assignment.

use crate::course::assignment::describe;
use crate::course::files::Picker;
use crate::course::remote::download;
use crate::drafts::{join_fields, split_fields};
use crate::store::Store;
use crate::ui::draft::DraftHandle;
use crate::ui::form::{choices, input_value, label};
use consistory_course::{Address, CHALLENGES, Challenge, Document, Origin};
use consistory_grading::{Criteria, Grader, RunSource, unwrapped};
use consistory_scene::{Arg, Text, text};
use consistory_session::{SessionError, extract_fragment, is_script};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// The value in the list of challenges that stands for the lecturer's own assignment.
const OWN: &str = "*";

/// The content of the form.
#[derive(Clone, Default, PartialEq, Eq)]
pub(super) struct Assignment {
    /// The id of a challenge, the address of a programming challenge, [`OWN`], or nothing.
    choice: String,
    /// A link or a text of a challenge or a scenario, or the link of an assignment.
    source: String,
    /// The index of the item to grade, if `source` links to an assignment.
    item: Option<usize>,
    /// Further expectations, one per line.
    expected: String,
}

impl Assignment {
    /// Reads the form's draft.
    pub(super) fn of(draft: &str) -> Self {
        let [choice, source, item, expected] = split_fields(draft)[..] else { return Self::default() };
        Self { choice: choice.into(), source: source.into(), item: item.parse().ok(), expected: expected.into() }
    }

    fn into_draft(self) -> String {
        let item = self.item.map(|index| index.to_string()).unwrap_or_default();
        join_fields(&[self.choice, self.source, item, self.expected])
    }

    /// Returns the page of the course that the form links to, if any.
    fn linked_page(&self) -> Option<Address> {
        let link = if self.choice == OWN { self.source.trim() } else { &self.choice };
        // The text of a challenge may mention a link.
        if link.contains('\n') { None } else { Address::parse_task(&unwrapped(link)) }
    }

    /// Returns the assignment that the form links to, with the index of the chosen item.
    pub(super) fn linked(&self) -> Option<(consistory_course::Assignment, Option<usize>)> {
        match self.linked_page()? {
            Address::Assignment(assignment) | Address::Assigning(assignment) => Some((assignment, self.item)),
            _ => None,
        }
    }

    /// Returns the linked page. For a linked assignment, returns the part of it that is to be graded.
    fn graded_page(&self) -> Result<Option<Address>, SessionError> {
        match self.linked_page() {
            Some(Address::Assignment(assignment) | Address::Assigning(assignment)) => {
                let page = assignment.graded_page(self.item)?;
                page.map(Some).ok_or_else(|| SessionError::new(Text::key("course.grading.no-item")))
            }
            page => Ok(page),
        }
    }

    /// Returns the programming challenges to grade. If there are none, the submissions are runs.
    pub(super) fn programs(&self) -> Vec<&'static consistory_programs::Challenge> {
        self.graded_page().ok().flatten().map(|page| page.programs()).unwrap_or_default()
    }

    /// Returns whether further expectations can be given, which they can for one challenge or scenario.
    fn has_expectations(&self) -> bool {
        self.choice == OWN && self.programs().is_empty() && (self.linked().is_none() || self.item.is_some())
    }

    /// Builds the grader, and loads what it needs.
    pub(super) async fn grader(&self, store: &Store) -> Result<Grader, SessionError> {
        let problem = |key| SessionError::new(Text::key(key));
        let source = match CHALLENGES.iter().find(|entry| entry.id == self.choice) {
            Some(entry) => entry.text(store.language()).to_owned(),
            None if self.choice != OWN || self.source.trim().is_empty() => {
                return Err(problem("course.grading.no-assignment"));
            }
            None => match self.graded_page()? {
                Some(Address::Document(Origin::Url(url), _)) => download(&url).await?.to_string(),
                Some(Address::Document(origin, _)) => origin.text(store.language()).transpose()?.unwrap_or_default(),
                Some(_) => return Err(problem("course.grading.bad-assignment")),
                None if self.source.contains("#/course") && !self.source.trim().contains('\n') => {
                    let error = Address::read(&unwrapped(self.source.trim())).err();
                    return Err(error.unwrap_or_else(|| problem("course.grading.bad-assignment")));
                }
                None => self.source.clone(),
            },
        };
        let run = match extract_fragment(&source) {
            Some(fragment) if !source.trim().contains('\n') => Some(RunSource::Address(fragment)),
            _ if is_script(&source) => Some(RunSource::Text(source.clone())),
            _ => None,
        };
        let challenge = if run.is_some() {
            None
        } else {
            match Document::parse(&source) {
                Ok(Document::Challenge(challenge)) => Some(challenge),
                // The parser's error helps only if the text was meant to be a challenge.
                Err(mut problems) if source.contains("challenge") => return Err(problems.remove(0)),
                _ => return Err(problem("course.grading.bad-assignment")),
            }
        };
        let expected = self.expected.lines().map(str::trim).filter(|line| self.has_expectations() && !line.is_empty());
        let build = || {
            let mut criteria: Criteria = challenge.as_ref().map(Challenge::criteria).transpose()?.unwrap_or_default();
            criteria.assignment = criteria.assignment.or(run.clone());
            criteria.expected.extend(expected.clone().map(|line| line.trim_start_matches("expect ").to_owned()));
            criteria.is_bounded = true;
            Ok(Grader::new(criteria)?)
        };
        store.loader().with_protocols(build).await
    }
}

pub(super) fn assignment_form(store: &Store, draft: &DraftHandle) -> Html {
    let assignment = &Assignment::of(&draft.text());
    let change = |apply: fn(&mut Assignment, String)| {
        draft.callback(move |draft, value: String| {
            let mut changed = Assignment::of(&draft.text());
            apply(&mut changed, value);
            draft.edit(&changed.into_draft());
        })
    };
    let text_of =
        |event: InputEvent| event.target_dyn_into().map(|field: HtmlTextAreaElement| field.value()).unwrap_or_default();
    let on_source = change(|assignment, value| {
        assignment.source = value;
        assignment.item = None;
    });
    let on_item = change(|assignment, value| assignment.item = value.parse().ok());
    let picker = Picker::for_document(store, {
        let draft = draft.clone();
        move |source| {
            let opened = Assignment { source, item: None, ..Assignment::of(&draft.text()) };
            draft.update(|draft| draft.replace(&opened.into_draft()));
        }
    });
    let own_fields = html! {
        <>
            { label(store, "copy-label", "course-own", "course.grading.own-source") }
            <textarea id="course-own" class="input copy-field" rows="4" spellcheck="false" value={assignment.source.clone()} oninput={on_source.reform(text_of)} />
            <div class="actions">{ picker.button(store, "course.editor.open") }{ draft.controls(store) }</div>
            // An empty node stands in for a missing list. Otherwise Yew would replace the text field above, which would
            // lose the focus.
            { item_list(store, assignment, &on_item).unwrap_or_default() }
            if assignment.has_expectations() {
                { label(store, "copy-label", "course-expected", "course.grading.expected") }
                <textarea
                    id="course-expected"
                    class="input copy-field"
                    rows="2"
                    spellcheck="false"
                    placeholder="leader n3"
                    value={assignment.expected.clone()}
                    oninput={change(|assignment, value| assignment.expected = value).reform(text_of)}
                />
            }
        </>
    };
    html! {
        <>
            { challenge_list(store, &assignment.choice, &change(|assignment, value| assignment.choice = value)) }
            if assignment.choice == OWN {
                { picker.drop_zone("course-own", own_fields) }
            }
            if !assignment.programs().is_empty() && assignment.linked().is_none() {
                <p class="note">{ store.word("course.grading.programs-says") }</p>
            }
        </>
    }
}

/// Renders the list of what can be graded in a linked assignment, if that has challenges.
fn item_list(store: &Store, form: &Assignment, on_item: &Callback<String>) -> Option<Html> {
    let (assignment, _) = form.linked()?;
    let challenges = assignment.challenges();
    if challenges.is_empty() {
        return None;
    }
    let mut list = vec![(String::new(), store.word("course.grading.whole"))];
    for (index, item) in challenges {
        let (name, _) = describe(store, item);
        list.push((index.to_string(), format!("{}. {name}", index + 1)));
    }
    let chosen = form.item.map(|index| index.to_string()).unwrap_or_default();
    let onchange = on_item.reform(|event| input_value(&event));
    Some(html! {
        <>
            { label(store, "copy-label", "course-item", "course.grading.item") }
            <div class="actions">{ choices(Some("course-item".to_owned()), None, list, &chosen, onchange) }</div>
        </>
    })
}

fn challenge_list(store: &Store, chosen: &str, on_choice: &Callback<String>) -> Html {
    let titles = CHALLENGES.iter().map(|entry| (entry.id.to_owned(), entry.title(store.language())));
    let first =
        [("", "course.grading.pick"), (OWN, "course.grading.own")].map(|(id, key)| (id.to_owned(), store.word(key)));
    let programs = consistory_programs::CHALLENGES.iter().map(|challenge| {
        (challenge.address(), store.text(&text!("course.grading.program", title = Arg::Word(challenge.title))))
    });
    let list = first.into_iter().chain(titles).chain(programs).collect();
    let onchange = on_choice.reform(|event| input_value(&event));
    choices(None, Some(store.word("course.grading.assignment")), list, chosen, onchange)
}
