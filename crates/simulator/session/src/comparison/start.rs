//! Starts the runs of a [`Draft`]. Each participant executes the steps of the script that it supports.

use super::merge::resolve_names;
use super::names;
use super::parse::{Draft, DraftParticipant, DraftStep};
use crate::api::{ComparedRun, Participant, Replayed};
use crate::live::LiveRun;
use crate::registry;
use crate::scenario::parse::{Setting, Statement};
use crate::scenario::{at_token, edits, edits_of, order, parameters, rejected, slices};
use crate::{ErrorMessage, SessionError};
use consistory_kernel::{Edit, MEMORY_MAX, Moment, Time};
use consistory_protocol_api::{AnySetup, AnySpec, Names, Recording};
use std::cell::RefCell;
use std::rc::Rc;

/// A participant that has executed the script.
struct Started {
    entry: ComparedRun,
    /// For each step of the draft, the error if this participant skipped it.
    skipped: Vec<Option<SessionError>>,
}

/// Executes the script for every participant, and moves the cursors to the initial time. An action of the user at
/// `time` may have made later steps inapplicable to every participant. Also returns the indices of those steps.
pub(super) async fn start_all(draft: &Draft<'_>, time: Time) -> Replayed {
    let specs = specs(draft)?;
    for (name, _) in &draft.settings {
        if !specs.iter().any(|spec| parameters::has_parameter(spec, name.text)) {
            return Err(name.error(ErrorMessage::UnknownSharedParameter.with("name", name.text)));
        }
    }
    let mut started = Vec::new();
    for (participant, spec) in draft.participants.iter().zip(specs) {
        started.push(start_one(spec, draft, participant).await?);
    }
    let mut inapplicable = Vec::new();
    for (index, step) in draft.steps.iter().enumerate() {
        let mut reasons = started.iter().map(|one| one.skipped[index].as_ref());
        // A step that no participant supports is an error. Report the first participant's reason.
        if let Some(Some(reason)) = reasons.next()
            && reasons.all(|other| other.is_some())
        {
            if step.at <= time {
                return Err(reason.clone());
            }
            inapplicable.push(index);
        }
    }
    Ok((started.into_iter().map(|started| started.entry).collect(), inapplicable))
}

/// Returns the participants' protocols. The error lists all missing code, so that it can be fetched together.
pub(super) fn specs(draft: &Draft<'_>) -> Result<Vec<&'static AnySpec>, SessionError> {
    let mut specs = Vec::new();
    let mut lacks = Vec::new();
    for participant in &draft.participants {
        match registry::loaded_spec(participant.protocol.text) {
            Ok(spec) => specs.push(spec),
            Err(error) if error.lacks.is_empty() => return Err(participant.protocol.error(error.text)),
            Err(error) => lacks.extend(error.lacks),
        }
    }
    if lacks.is_empty() { Ok(specs) } else { Err(SessionError::not_loaded(lacks)) }
}

/// Starts one participant and executes the script.
async fn start_one(
    spec: &'static AnySpec,
    draft: &Draft<'_>,
    participant: &DraftParticipant<'_>,
) -> Result<Started, SessionError> {
    let mut setup = spec.defaults();
    let shared = draft.settings.iter().filter(|(name, _)| parameters::has_parameter(spec, name.text));
    // The participant's own settings come last, so that they override the shared ones.
    for (name, value) in shared.chain(&participant.settings) {
        parameters::set(&mut setup, name.text, value.text).map_err(|error| at_token(error, *value))?;
    }
    crate::scenario::lists::check(&setup).map_err(|error| at_token(error, participant.protocol))?;
    let memory = MEMORY_MAX / draft.participants.len() as u64;
    let mut timeline =
        setup.record_within(memory).map_err(|error| at_token(edits::setup_error(error), participant.protocol))?;
    let names = setup.names();
    let mut skipped = Vec::with_capacity(draft.steps.len());
    for step in &draft.steps {
        slices::seek(&mut timeline, Moment::after(step.at)).await;
        // A step after a halt at a limit is not one that the participant lacks.
        let error = execute_step(&setup, step, &mut timeline).err().filter(|_| timeline.world().halted().is_none());
        skipped.push(error.map(|error| with_process_names(&error, names)));
    }
    slices::advance(&mut timeline, draft.until).await;
    timeline.seek(Moment::after(draft.cursor.unwrap_or(0)));
    let parameters = parameters::describe(&setup, timeline.world());
    let contestant = Participant::from_draft(participant);
    let all_same_protocol = draft.participants.iter().all(|other| other.protocol.text == participant.protocol.text);
    let entry = ComparedRun {
        name: names::participant_name(spec, &parameters, &contestant.settings, all_same_protocol),
        contestant,
        session: Rc::new(RefCell::new(Box::new(LiveRun::from_timeline(setup, timeline)))),
        left_out: skipped.iter().flatten().count(),
    };
    Ok(Started { entry, skipped })
}

/// Executes one step atomically: all of its edits, or none.
fn execute_step(setup: &AnySetup, step: &DraftStep<'_>, timeline: &mut Recording) -> Result<(), SessionError> {
    let to_edit = |(name, value): &Setting<'_>| {
        parameters::live_edit(setup.spec, name.text, value.text).map_err(|error| at_token(error, *value))
    };
    let pending: Vec<Edit> = match &step.statement {
        Statement::Set(settings) => settings.iter().map(to_edit).collect::<Result<_, _>>()?,
        Statement::Act(action) => edits_of(setup, action, Some(timeline.world()))?,
        Statement::Run(_) | Statement::Await(..) | Statement::Expect(_) | Statement::Say(_) | Statement::Cursor(_) => {
            Vec::new()
        }
        Statement::Directive(keyword, _) if setup.spec.directives.contains(&keyword.text) => {
            return Err(keyword.unexpected("contest.expected.line"));
        }
        Statement::Directive(keyword, arguments) => vec![order(setup, *keyword, arguments)?],
    };
    let at_step = |error| rejected(error, setup.names(), step.token);
    pending.iter().try_for_each(|edit| edits::check(timeline.world(), edit)).map_err(at_step)?;
    pending.into_iter().try_for_each(|edit| edits::apply(timeline, edit)).map_err(at_step)
}

/// Replaces the process ids in an error with names, because the caller may resolve ids against another participant.
fn with_process_names(error: &SessionError, names: Names) -> SessionError {
    SessionError { text: resolve_names(&error.text, &|id| names.name(id)), ..error.clone() }
}
