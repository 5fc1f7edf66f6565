//! Starts the runs of a [`Draft`]. Each participant executes the steps of the script that it supports.

use super::merge::named;
use super::parse::{Draft, DraftAct, Side};
use super::text::assignments;
use crate::api::{Contestant, Entry, Session};
use crate::error::Problem;
use crate::live::LiveRun;
use crate::registry;
use crate::scenario::parse::{Setting, Statement};
use crate::scenario::{edits, edits_of, order, parameters, placed};
use consistory_kernel::{Edit, EditError, Moment, ParameterKind};
use consistory_protocols::{AnySetup, AnySpec, Names, Recording};
use consistory_scene::{Arg, Text};
use std::cell::RefCell;
use std::rc::Rc;

/// A participant that has executed the script.
struct Started {
    spec: &'static AnySpec,
    session: Box<dyn Session>,
    /// For each step of the draft, the error if this participant skipped it.
    refused: Vec<Option<Problem>>,
}

/// Executes the script for every participant, and moves the cursors to the initial time.
pub(super) fn enter(draft: &Draft<'_>) -> Result<Vec<Entry>, Problem> {
    let specs = specs(draft)?;
    for (name, _) in &draft.settings {
        if !specs.iter().any(|spec| parameters::knows(spec, name.text)) {
            let unknown = Arg::Plain(name.text.to_owned());
            return Err(name.problem(Text::key("problem.contest.parameter").with("name", unknown)));
        }
    }
    let started = draft.sides.iter().zip(specs).map(|(side, spec)| start(spec, draft, side));
    let started = started.collect::<Result<Vec<_>, _>>()?;
    for place in 0..draft.acts.len() {
        let mut reasons = started.iter().map(|one| one.refused[place].as_ref());
        // A step that no participant supports is an error. Report the first participant's reason.
        if let Some(Some(reason)) = reasons.next()
            && reasons.all(|other| other.is_some())
        {
            return Err(reason.clone());
        }
    }
    Ok(draft
        .sides
        .iter()
        .zip(started)
        .map(|(side, started)| {
            entry(side, started, draft.sides.iter().all(|other| other.protocol.text == side.protocol.text))
        })
        .collect())
}

fn entry(side: &Side<'_>, started: Started, is_among_equals: bool) -> Entry {
    let owned = |(name, value): &Setting<'_>| (name.text.to_owned(), value.text.to_owned());
    let settings: Vec<(String, String)> = side.settings.iter().map(owned).collect();
    let title = Text::key(started.spec.title);
    let name = if settings.is_empty() {
        title
    } else if is_among_equals {
        own_name(started.spec, &settings)
    } else {
        let own = Arg::Plain(assignments(&settings));
        Text::key("contest.name").with("protocol", Arg::Text(Box::new(title))).with("settings", own)
    };
    Entry {
        name,
        contestant: Contestant { protocol: side.protocol.text.to_owned(), settings },
        session: Rc::new(RefCell::new(started.session)),
        left_out: started.refused.iter().flatten().count(),
    }
}

/// Returns the participants' protocols. The error lists all missing code, so that it can be fetched together.
fn specs(draft: &Draft<'_>) -> Result<Vec<&'static AnySpec>, Problem> {
    let (mut specs, mut lacks) = (Vec::new(), Vec::new());
    for side in &draft.sides {
        match registry::learned(side.protocol.text) {
            Ok(spec) => specs.push(spec),
            Err(problem) if problem.lacks.is_empty() => return Err(side.protocol.problem(problem.text)),
            Err(problem) => lacks.extend(problem.lacks),
        }
    }
    if lacks.is_empty() { Ok(specs) } else { Err(Problem::lacking(lacks)) }
}

/// Starts one participant and executes the script.
fn start(spec: &'static AnySpec, draft: &Draft<'_>, side: &Side<'_>) -> Result<Started, Problem> {
    let mut setup = spec.defaults();
    let shared = draft.settings.iter().filter(|(name, _)| parameters::knows(spec, name.text));
    // The participant's own settings come last, so that they override the shared ones.
    for (name, value) in shared.chain(&side.settings) {
        parameters::set(&mut setup, name.text, value.text).map_err(|problem| placed(problem, *value))?;
    }
    let mut timeline = setup.record().map_err(|error| placed(edits::unfit(error), side.protocol))?;
    let names = setup.names();
    let mut refused = Vec::with_capacity(draft.acts.len());
    for act in &draft.acts {
        timeline.seek(Moment::after(act.at));
        refused.push(perform(&setup, act, &mut timeline).err().map(|problem| in_words(&problem, names)));
    }
    timeline.advance(draft.until);
    timeline.seek(Moment::after(draft.cursor.unwrap_or(0)));
    let session = Box::new(LiveRun::of_timeline(setup, timeline));
    Ok(Started { spec, session, refused })
}

/// Executes one step atomically: all of its edits, or none.
fn perform(setup: &AnySetup, act: &DraftAct<'_>, timeline: &mut Recording) -> Result<(), Problem> {
    let turn = |(name, value): &Setting<'_>| {
        parameters::turn(setup.spec, name.text, value.text).map_err(|problem| placed(problem, *value))
    };
    let wanted: Vec<Edit> = match &act.statement {
        Statement::Set(settings) => settings.iter().map(turn).collect::<Result<_, _>>()?,
        Statement::Act(action) => edits_of(setup, action, timeline.world())?,
        Statement::Run(_) | Statement::Await(..) | Statement::Expect(_) | Statement::Say(_) | Statement::Cursor(_) => {
            Vec::new()
        }
        Statement::Directive(keyword, _) if setup.spec.directives.contains(&keyword.text) => {
            return Err(keyword.unexpected("contest.expected.line"));
        }
        Statement::Directive(keyword, arguments) => vec![order(setup, *keyword, arguments)?],
    };
    let refusal = |error: EditError, limits| placed(edits::refusal(error, limits), act.token);
    for edit in &wanted {
        timeline.world().check(edit).map_err(|error| refusal(error, edits::limits(edit)))?;
    }
    for edit in wanted {
        let limits = edits::limits(&edit);
        timeline.edit(edit).map_err(|error| refusal(error, limits))?;
    }
    Ok(())
}

/// Replaces the process ids in an error with names, because the caller may resolve ids against another participant.
fn in_words(problem: &Problem, names: Names) -> Problem {
    Problem { text: named(&problem.text, &|id| names.name(id)), ..problem.clone() }
}

/// Returns a name that distinguishes runs of the same protocol: the label of a single choice, or else the settings.
fn own_name(spec: &'static AnySpec, settings: &[(String, String)]) -> Text {
    let label = || {
        let [(name, value)] = settings else { return None };
        let ParameterKind::Choice(choices) = spec.parameters().iter().find(|one| one.name == name)?.kind else {
            return None;
        };
        // The label of a two-way switch, such as "on", means nothing by itself.
        choices.iter().find(|choice| choice.name == value && choices.len() > 2).map(|choice| Text::key(choice.label))
    };
    label().unwrap_or_else(|| Text::plain(assignments(settings)))
}
