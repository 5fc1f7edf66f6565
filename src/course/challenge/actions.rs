//! An attempt at a challenge in which the learner acts on the run, within a budget.

use super::findings::{credit, diagnosis, finding};
use super::{Task, goals, submission};
use crate::course::layout::use_reveal;
use crate::course::markup::{collapsed, feedback, out_of, text_list};
use crate::course::player::{Version, version};
use crate::i18n::count;
use crate::store::course::Guard;
use crate::store::{Dialog, NoticeKind, Store, ViewChange};
use crate::ui::elements::{button, dialog_button};
use crate::ui::hooks::{Watch, use_store};
use consistory_course::Assessment;
use consistory_grading::{Action, Kind};
use consistory_kernel::Moment;
use consistory_scene::{Arg, Text, text};
use consistory_session::words::args::list;
use consistory_session::{Command, LiveRun, Session, SessionError, Topics};
use std::rc::Rc;
use yew::prelude::*;

/// The goals, the limits, the learner's actions and their grade.
#[component]
pub(super) fn Actions(task: &Task) -> Html {
    let store = &use_store(Watch::topics(Topics::PARAMETERS).and_clock());
    // The id of the attempt's run in the store. Until that is shown, the store has some other run.
    let own = use_state_eq(|| None);
    let start = store.callback({
        let task = task.clone();
        let own = own.setter();
        move |store, (actions, cursor): (String, Option<Moment>)| {
            open(store, &task, &actions, cursor);
            own.set(Some(store.run_id()));
        }
    });
    use_effect_with(Rc::as_ptr(&task.grader), {
        let store = store.clone();
        let task = task.clone();
        let start = start.clone();
        move |_| {
            start.emit((task.record.get().attempt, None));
            move || store.set_guard(None)
        }
    });
    let current = Some(version(store)).filter(|(run, _)| *own == Some(*run));
    let added = use_memo(current, |current| {
        let read = |run: &LiveRun| {
            let actions = task.grader.added_actions(run);
            (Action::describe_all(&actions, run), actions)
        };
        if current.is_some() { store.read_run(read).unwrap_or_default() } else { (Vec::new(), Vec::new()) }
    });
    let (descriptions, actions) = &*added;
    use_removal_notice(store, current, actions);
    let has_ended = store.read(|session| session.now()) >= task.until();
    // A grade stays while the learner rewinds to look for its cause.
    let graded = use_mut_ref(|| None);
    if has_ended {
        graded.replace(current);
    }
    let graded = if *graded.borrow() == current { current } else { None };
    let grade = use_memo(graded, |graded| graded.map(|_| assess(store, task)));
    let assessment = Option::as_ref(&grade).and_then(|grade| grade.as_ref().ok()).map(|(_, assessment)| assessment);
    // The number of actions, once the attempt has been checked.
    let checked = assessment.map(|assessment| assessment.outcome.actions);
    use_effect_with((current.map(|_| script(actions)), checked), {
        let task = task.clone();
        move |(attempt, checked)| {
            let Some(attempt) = attempt else { return };
            task.record.update(|record| record.set_attempt(attempt));
            if let Some(actions) = checked {
                let score = task.challenge.score(&task.grader, attempt);
                task.record.update(|record| record.check(attempt, score, *actions));
            }
        }
    });
    let result = use_reveal(graded);
    let allows = |kinds: &[Kind]| kinds.iter().any(|kind| task.challenge.limits.allows(*kind));
    let attempt = html! {
        <>
            <div ref={result}>{ goals(store, &task.challenge, assessment.map(|assessment| assessment.goals.as_slice())) }</div>
            <div aria-live="polite">{ Option::as_ref(&grade).map(|grade| verdict(store, task, grade)) }</div>
            { limits(store, task, actions, descriptions, graded.is_some()) }
            <div class="actions">
                if allows(&[Kind::Network, Kind::Node, Kind::Clock, Kind::FaultInjection]) {
                    { dialog_button(store, "button", "header.faults", Dialog::Faults) }
                }
                if allows(&[Kind::Client, Kind::Protocol]) {
                    { dialog_button(store, "button", "header.request", Dialog::Request) }
                }
            </div>
        </>
    };
    task.panel(attempt, buttons(store, task, actions, &start))
}

/// Shows a notice when an action removes later ones, which it does by starting a branch of the run.
#[hook]
fn use_removal_notice(store: &Store, current: Option<Version>, actions: &[Action]) {
    let previous = use_mut_ref(|| (None, Vec::new()));
    let store = store.clone();
    let actions = actions.to_vec();
    use_effect_with(current, move |current| {
        // Undoing and starting over open another run.
        let run = current.map(|(run, _)| run);
        let (earlier_run, earlier) = previous.replace((run, actions.clone()));
        let removed = earlier.iter().filter(|action| earlier_run == run && !actions.contains(action));
        if let Some(removed) = list(removed.map(Action::describe)) {
            let text = text!("course.actions.removed", actions = removed);
            store.update_view(ViewChange::Notice(NoticeKind::Info, SessionError::new(text)));
        }
    });
}

/// Shows an attempt at `cursor`, or else where the scenario begins. One that no longer opens is started over.
fn open(store: &Store, task: &Task, actions: &str, cursor: Option<Moment>) {
    let opened = task.challenge.start().map(|start| {
        let cursor = cursor.unwrap_or_else(|| start.timeline().moment());
        let mut run = task.challenge.attempt(&task.grader, actions).unwrap_or(start);
        run.seek(cursor);
        run
    });
    match opened {
        Ok(run) => task.show(store, run),
        Err(problem) => store.show_problem(problem),
    }
    let grader = task.grader.clone();
    let guard: Guard = Rc::new(move |session: &dyn Session, edit| match edit {
        Some(edit) => grader.objection(session.as_run()?, edit),
        None => Some(Text::key("course.no-restart")),
    });
    let allowed = Kind::ALL.iter().copied().filter(|kind| task.challenge.limits.allows(*kind));
    store.set_guard(Some((guard, allowed.collect())));
}

/// Returns actions in the form that opens them again.
fn script(actions: &[Action]) -> String {
    actions.iter().map(|action| action.line() + "\n").collect()
}

/// Grades the run's link, exactly as it is graded when it is handed in.
fn assess(store: &Store, task: &Task) -> Result<(String, Assessment), SessionError> {
    let link = store.checked_link().unwrap_or_else(|| Err(crate::store::loader::download_failed()))?;
    let assessment = task.challenge.assess(&task.grader, &link)?;
    Ok((link, assessment))
}

fn verdict(store: &Store, task: &Task, grade: &Result<(String, Assessment), SessionError>) -> Html {
    let (link, Assessment { outcome, goals, findings, comment, feedback: explanation, .. }) = match grade {
        Ok(grade) => grade,
        Err(problem) => return feedback(false, store.problem_text(problem), Html::default()),
    };
    if !outcome.is_met() {
        let reasons = outcome.deviations.iter().chain(&outcome.objections);
        let may_earn_credit = outcome.actions > 0 && reasons.clone().next().is_none();
        let findings: Html = findings.iter().map(|unmet| finding(store, &task.challenge, unmet)).collect();
        let advice = if outcome.actions == 0 { "course.unsolved.idle" } else { "course.unsolved.advice" };
        let text = html! {
            <>
                { for reasons.map(|reason| html! { <p>{ store.text(reason) }</p> }) }
                { explanation.as_ref().map(|explanation| diagnosis(store, explanation)) }
                { comment.as_ref().map(|comment| html! { <p class="course-comment">{ comment }</p> }) }
                if explanation.is_some() {
                    { collapsed(store, "course.finding.all", findings) }
                } else {
                    { findings }
                }
                <p>{ store.word(advice) }</p>
                { may_earn_credit.then(|| credit(store, outcome.goals_earned(), goals)) }
                { submission(store, link, false) }
            </>
        };
        return feedback(false, store.word("course.unsolved"), text);
    }
    let rating = task.challenge.par.map(|par| {
        let key = match outcome.actions.cmp(&par) {
            std::cmp::Ordering::Less => "course.par.under",
            std::cmp::Ordering::Equal => "course.par.equal",
            std::cmp::Ordering::Greater => "course.par.over",
        };
        store.text(&text!(key, count = count(outcome.actions), par = count(par)))
    });
    let text = html! { <><p>{ rating }</p>{ submission(store, link, true) }{ task.onward.clone() }</> };
    feedback(true, store.word("course.solved"), text)
}

/// Renders what the learner may do, and has done.
fn limits(store: &Store, task: &Task, actions: &[Action], descriptions: &[Text], is_graded: bool) -> Html {
    let limits = &task.challenge.limits;
    let used = Action::count(actions);
    let title = match limits.max_actions {
        Some(max) => out_of(store, "course.actions.of", used, max),
        None => store.text(&text!("course.actions", number = count(used))),
    };
    let par = task.challenge.par.map(|par| text!("course.par", par = count(par)));
    let kinds = Kind::ALL.iter().filter(|kind| limits.allows(**kind));
    let how = |kind: &Kind| text!("course.allowed", kind = kind.title(), how = Arg::Word(how_key(*kind)));
    let allowed: Vec<Text> = if limits.allow.is_empty() {
        list(kinds.map(|kind| kind.title())).into_iter().collect()
    } else {
        kinds.map(how).collect()
    };
    html! {
        <>
            <h2 class="course-subtitle">{ store.word("course.allowed.title") }</h2>
            { text_list(store, "course-allowed", &allowed) }
            <h2 class="course-subtitle">{ title }{ par.map(|par| format!(" · {}", store.text(&par))) }</h2>
            if actions.is_empty() {
                <p class="note">{ store.text(&text!("course.actions.none", time = Arg::Time(task.until()))) }</p>
            } else {
                { text_list(store, "course-actions", descriptions) }
                if !is_graded {
                    <p class="note">{ store.word("course.actions.next") }</p>
                }
            }
        </>
    }
}

/// Returns the key of the sentence that tells where the page offers a kind of action.
fn how_key(kind: Kind) -> &'static str {
    match kind {
        Kind::Client => "course.how.request",
        Kind::Protocol => "course.how.statement",
        Kind::Message => "course.how.message",
        Kind::Network => "course.how.network",
        Kind::Node | Kind::DiskLoss => "course.how.node",
        Kind::Clock => "course.how.clock",
        Kind::Membership => "course.how.menu",
        Kind::Parameter | Kind::Mutant => "course.how.side-panel",
        Kind::FaultInjection => "course.how.faults",
    }
}

fn buttons(store: &Store, task: &Task, actions: &[Action], start: &Callback<(String, Option<Moment>)>) -> Html {
    let until = task.until();
    let check = store.callback(move |store, _| {
        store.dismiss_notices();
        store.navigate(Command::Seek { to: until });
    });
    // One action may be the two directions of a link.
    let kept = (0..actions.len()).rfind(|length| Action::count(&actions[..*length]) < Action::count(actions));
    let undo = kept.map(|kept| (script(&actions[..kept]), Some(actions[kept].moment())));
    let over = start.reform(|_| (String::new(), None));
    html! {
        <>
            { button(store, "button", "course.start-over", over) }
            { undo.map(|undo| button(store, "button", "course.undo", start.reform(move |_| undo.clone()))) }
            { button(store, "button button-primary course-next", "course.check-run", check) }
        </>
    }
}
