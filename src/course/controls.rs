//! The controls of a lesson's step: the slider that varies the step's run, and the tasks that the learner should do.

use super::markup::inline;
use super::progress::Record;
use crate::panels::history::HistoryEditor;
use crate::store::Store;
use crate::ui::form::input_value;
use consistory_course::{LessonRecord, Step};
use consistory_kernel::Time;
use yew::prelude::*;

/// Renders the step's slider. `position` is `None` until the learner moves the slider. Without `on_move`, the slider
/// is disabled.
pub(super) fn slider(step: &Step, position: Option<usize>, on_move: Option<Callback<usize>>) -> Option<Html> {
    let slider = step.slider.as_ref()?;
    let position = position.unwrap_or(slider.initial);
    let caption = slider.caption(position);
    let disabled = on_move.is_none();
    let oninput =
        on_move.map(|on_move| on_move.reform(move |event: InputEvent| input_value(&event).parse().unwrap_or(position)));
    let max = (slider.values.len() - 1).to_string();
    Some(html! {
        <label class="essay-slider">
            <span>{ &slider.label }</span>
            <input type="range" min="0" {max} value={position.to_string()} aria-valuetext={caption.clone()} {disabled} {oninput} />
            <b aria-hidden="true">{ caption }</b>
        </label>
    })
}

/// Renders the step's history, if it has one, and records the tasks that the learner does in it.
pub(super) fn history(step: &Step, record: &Record<LessonRecord>) -> Option<Html> {
    let history = step.staging.history.clone()?;
    let (step, record) = (step.clone(), record.clone());
    let on_change = Callback::from(move |history| {
        for (index, _) in step.tasks.iter().enumerate().filter(|(_, task)| task.is_done_in(&history)) {
            record.update(|record| _ = record.tasks.insert(step.task_key(index)));
        }
    });
    Some(html! { <HistoryEditor {history} {on_change} /> })
}

/// Returns for each of a step's tasks whether it has been done.
pub(super) fn done_tasks(step: &Step, record: &LessonRecord) -> Vec<bool> {
    (0..step.tasks.len()).map(|index| record.tasks.contains(&step.task_key(index))).collect()
}

/// Renders the step's tasks, if it has any. The tasks are blurred while a question is open, because they may reveal
/// the answer.
pub(super) fn tasks(store: &Store, step: &Step, done: &[bool], is_blurred: bool) -> Option<Html> {
    (!step.tasks.is_empty()).then(|| html! {
        <div class={classes!("essay-tasks", is_blurred.then_some("essay-blurred"))}>
            <h3>{ store.word("course.essay.tasks") }</h3>
            <ul aria-live="polite">
                for (task, is_done) in step.tasks.iter().zip(done) {
                    <li class={is_done.then_some("essay-done")} aria-atomic="true">
                        { inline(&task.label) }
                        <span class="sr-only">{ store.word(if *is_done { "course.essay.task-done" } else { "course.essay.task-open" }) }</span>
                    </li>
                }
            </ul>
        </div>
    })
}

/// Watches the run, and records each task as done once the task's condition holds.
///
/// `end` is the time at which the step ends. The conditions are checked only once the run has reached that time.
/// Otherwise the learner could complete a task such as "no server leads" just by rewinding. If `end` is `None`, nothing
/// is recorded.
#[hook]
pub(super) fn use_task_checks(store: &Store, step: &Step, record: &Record<LessonRecord>, end: Option<Time>) {
    let done = record.get().tasks;
    let keyed = step.tasks.iter().enumerate().map(|(index, task)| (step.task_key(index), task.clone()));
    let pending: Vec<_> = keyed.filter(|(key, _)| step.staging.has_run() && !done.contains(key)).collect();
    let store = store.clone();
    let record = record.clone();
    // The memo holds a subscription to the clock's ticks. The subscription must end before another step's run is
    // opened. A memo is dropped during the render, which is early enough. An effect would be cleaned up too late.
    use_memo((pending, end), move |(pending, end)| {
        if pending.is_empty() {
            return None;
        }
        let end = (*end)?;
        let pending = pending.clone();
        // Request a frame, so that the tasks are checked once even if the run is paused.
        store.request_frame();
        // `store` moves into the closure below, so `clock()` must be called on a clone.
        let clock_owner = store.clone();
        Some(clock_owner.clock().ticks.subscribe(move |now| {
            for (key, task) in &pending {
                if now >= end && store.read_run(|run| task.is_done(run)) == Some(true) {
                    record.update(|record| _ = record.tasks.insert(key.clone()));
                }
            }
        }))
    });
}
