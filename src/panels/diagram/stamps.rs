//! Compares the physical, Lamport, hybrid and vector timestamps of the last two selected events.

use crate::i18n::milliseconds;
use crate::store::Store;
use crate::ui::hooks::{Watch, use_store};
use consistory_kernel::StepId;
use consistory_session::analysis::timestamps::Timestamps;
use consistory_session::{Selection, Topics};
use yew::prelude::*;

/// The last two selected events.
#[derive(Default)]
struct RecentSteps {
    /// The run and the branch that they belong to.
    branch: (u32, u32),
    steps: Vec<StepId>,
}

impl RecentSteps {
    fn update(&mut self, branch: (u32, u32), selection: Option<Selection>) -> Vec<StepId> {
        if self.branch != branch {
            *self = Self { branch, steps: Vec::new() };
        }
        if let Some(Selection::Step(step)) = selection
            && self.steps.last() != Some(&step)
        {
            self.steps = self.steps.pop().into_iter().chain([step]).collect();
        }
        self.steps.clone()
    }
}

/// Shows the timestamps that four kinds of clock give the last two selected events.
#[component]
pub(super) fn TimestampTable() -> Html {
    let store = &use_store(Watch::topics(Topics::PARAMETERS).and_view());
    let recent = use_mut_ref(RecentSteps::default);
    let branch = (store.run_id(), store.with_spots(|spots| spots.branch));
    let steps = recent.borrow_mut().update(branch, store.read_view(|view| view.selection));
    let pair = use_memo((branch, steps.clone()), |(_, steps)| -> Vec<Timestamps> {
        let all = store.read(|session| Timestamps::up_to(session, *steps.iter().max()?)).unwrap_or_default();
        steps.iter().filter_map(|step| all.get(step.0 as usize).cloned()).collect()
    });
    let relation_key = match &pair[..] {
        [one, other] => one.relation_key(other),
        [] if !steps.is_empty() => "stamps.too-long",
        _ => "stamps.choose",
    };
    html! {
        <div class="stamps">
            if !pair.is_empty() {
                { table(store, &pair) }
            }
            <p class="note" aria-live="polite">{ store.word(relation_key) }</p>
        </div>
    }
}

fn table(store: &Store, pair: &[Timestamps]) -> Html {
    let processes = u16::try_from(super::processes(store).len()).unwrap_or(0);
    let row = |name: &'static str, cell_text: &dyn Fn(&Timestamps) -> String| {
        html! { <tr><th scope="row">{ store.word(name) }</th>for one in pair { <td>{ cell_text(one) }</td> }</tr> }
    };
    html! {
        <table class="compare-table">
            <tr>
                <th scope="col">{ store.word("stamps.clock") }</th>
                for (name, one) in ["A", "B"].into_iter().zip(pair) {
                    <th scope="col">{ format!("{name} · {}", store.process_name(one.process)) }</th>
                }
            </tr>
            { row("stamps.physical", &|one| milliseconds(store.language(), one.physical)) }
            { row("stamps.lamport", &|one| one.lamport.to_string()) }
            { row("stamps.hybrid", &|one| one.hybrid.to_string()) }
            { row("stamps.vector", &|one| one.vector.text(processes)) }
        </table>
    }
}
