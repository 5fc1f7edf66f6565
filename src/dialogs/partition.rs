//! A form that partitions the network by assigning each process to a group.

use super::links::heal_button;
use crate::i18n::count;
use crate::ui::form::{choices, input_value, primary_button};
use crate::ui::hooks::{Watch, state_updater, use_store};
use consistory_kernel::{Edit, ProcessId};
use consistory_scene::{Scene, text};
use consistory_session::Topics;
use yew::prelude::*;

/// The number of groups on offer, unless the current partition has more.
const MAX_GROUPS: usize = 4;
/// The group number of a client that reaches all nodes.
const UNASSIGNED: usize = 0;

/// The group of each process, numbered from 1.
type Assignments = Vec<(ProcessId, usize)>;

fn current_assignments(scene: &Scene) -> Assignments {
    let group = |id: ProcessId| scene.groups.iter().position(|group| group.contains(&id)).map(|group| group + 1);
    // Nodes that are in no group form an additional one.
    let rest = if scene.groups.is_empty() { 1 } else { scene.groups.len() + 1 };
    let nodes = scene.cards.iter().map(|card| (card.id, group(card.id).unwrap_or(rest)));
    let clients = scene.clients.iter().map(|client| (client.id, group(client.id).unwrap_or(UNASSIGNED)));
    nodes.chain(clients).collect()
}

/// Returns the members of each non-empty group.
fn to_groups(assignments: &[(ProcessId, usize)]) -> Vec<Vec<ProcessId>> {
    let last = assignments.iter().map(|(_, group)| *group).max().unwrap_or(UNASSIGNED);
    let members = |wanted: usize| assignments.iter().filter(|(_, group)| *group == wanted).map(|(id, _)| *id).collect();
    let groups: Vec<Vec<ProcessId>> = (1..=last).map(members).collect();
    groups.into_iter().filter(|group| !group.is_empty()).collect()
}

/// A form that assigns each process to a group. It starts with the current partition.
#[component]
pub(crate) fn Partition() -> Html {
    let store = &use_store(Watch::topics(Topics::SCENE));
    let scene = store.read(|session| session.scene());
    let state = use_state_eq(|| current_assignments(&scene));

    // A partition that was made elsewhere replaces the picks.
    use_effect_with(scene.groups.clone(), {
        let (state, scene) = (state.setter(), scene.clone());
        move |_| state.set(current_assignments(&scene))
    });

    let assignments = state.to_vec();
    if assignments.len() < 2 {
        return html! { <p class="empty">{ store.word("faults.only-one") }</p> };
    }
    let highest = assignments.iter().map(|(_, group)| *group).max().unwrap_or(1);
    let groups = assignments.len().min(MAX_GROUPS).max(highest);
    let is_partition = to_groups(&assignments).len() > 1;
    let apply = store.action(Edit::Partition(to_groups(&assignments)));
    let name = |id: ProcessId| store.text(&text!("faults.process", process = id));
    let selector = |id: ProcessId, group: usize| {
        let onchange = state_updater(&state, move |assignments, event| {
            for (_, old) in assignments.iter_mut().filter(|(other, _)| *other == id) {
                *old = input_value(&event).parse().unwrap_or(*old);
            }
        });
        let is_client = scene.card(id).is_none();
        let everyone = is_client.then(|| (UNASSIGNED.to_string(), store.word("faults.everyone")));
        let numbered = |number: usize| (number.to_string(), store.text(&text!("faults.group", number = count(number))));
        let list = everyone.into_iter().chain((1..=groups).map(numbered)).collect();
        choices(None, Some(store.text(&text!("faults.group-of", process = id))), list, &group.to_string(), onchange)
    };
    html! {
        <>
            <p class="note">{ store.word("faults.partition-why") }</p>
            <ul class="group-picks">
                for (id, group) in assignments {
                    <li key={id.0} class="group-pick">
                        <strong class="fault-name">{ name(id) }</strong>
                        { selector(id, group) }
                    </li>
                }
            </ul>
            <div class="actions">
                { primary_button(store, "faults.divide", is_partition, Some("divide-needs"), apply) }
                { heal_button(store) }
            </div>
            if !is_partition {
                <p id="divide-needs" class="note">{ store.word("faults.divide-needs") }</p>
            }
        </>
    }
}

#[cfg(test)]
mod tests {
    use super::{current_assignments, to_groups};
    use consistory_kernel::ProcessId;
    use consistory_scene::{Client, Scene};

    #[test]
    fn groups_omit_empty_groups_and_unassigned_clients() {
        let assignments = [(ProcessId(0), 1), (ProcessId(1), 3), (ProcessId(2), 1), (ProcessId(3), 0)];
        assert_eq!(to_groups(&assignments), vec![vec![ProcessId(0), ProcessId(2)], vec![ProcessId(1)]]);
    }

    #[test]
    fn a_client_in_no_group_is_unassigned() {
        let client = Client {
            id: ProcessId(4),
            name: "c1".to_owned(),
            is_absent: false,
            target: ProcessId(0),
            operations: Vec::new(),
        };
        let scene = Scene { clients: vec![client], ..Scene::default() };
        assert_eq!(current_assignments(&scene), vec![(ProcessId(4), 0)]);
    }
}
