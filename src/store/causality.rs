//! The events of the current branch, and the causal past and future that are highlighted among them.

use super::Store;
use consistory_kernel::{ProcessId, StepId};
use consistory_session::Selection;
use consistory_session::views::spacetime::{CausalCone, EventPoints, Relation};
use std::rc::Rc;

/// A causal cone, with the selection, branch and number of events that it was computed from.
pub(super) struct CachedCone {
    key: (Selection, u32, usize),
    cone: Option<Rc<CausalCone>>,
}

impl Store {
    /// Reads the events of the current branch.
    pub(crate) fn with_spots<R>(&self, read: impl FnOnce(&EventPoints) -> R) -> R {
        let mut cached = self.0.spots.borrow_mut();
        let cached = &mut *cached;
        let here = StepId(u32::try_from(cached.list.len()).unwrap_or(u32::MAX));
        let new = self.read(|session| session.spots(here));
        if new.branch == cached.branch {
            cached.list.extend(new.list);
        } else {
            *cached = self.read(|session| session.spots(StepId(0)));
        }
        read(cached)
    }

    /// Returns the causal past and future of the hovered or selected event.
    pub(crate) fn cone(&self) -> Option<Rc<CausalCone>> {
        let selection = self.read_view(|view| view.hovered.or(view.selection))?;
        // A large cluster has too many events to scan, and its view draws the path to a node itself.
        if self.read(|session| session.scene().crowd.is_some()) {
            return None;
        }
        self.with_spots(|spots| {
            let key = (selection, spots.branch, spots.list.len());
            if let Some(cached) = self.0.cone.borrow().as_ref().filter(|cached| cached.key == key) {
                return cached.cone.clone();
            }
            let processes = self.read(|session| {
                let scene = session.scene();
                scene.cards.len() + scene.clients.len()
            });
            let step = self.read(|session| session.step_of(selection));
            let cone = step.and_then(|step| CausalCone::new(&spots.list, step, processes)).map(Rc::new);
            self.0.cone.replace(Some(CachedCone { key, cone: cone.clone() }));
            cone
        })
    }

    /// Returns the cached cone, which may lack the newest events. A frame has no time to scan all events again.
    pub(crate) fn cached_cone(&self) -> Option<Rc<CausalCone>> {
        let selection = self.read_view(|view| view.hovered.or(view.selection))?;
        if let Some(cached) = self.0.cone.borrow().as_ref().filter(|cached| cached.key.0 == selection) {
            return cached.cone.clone();
        }
        self.cone()
    }

    /// Returns the CSS class that highlights a step in the cone.
    pub(crate) fn step_highlight(&self, step: StepId) -> &'static str {
        let Some(cone) = self.cone() else { return "" };
        let process = self.with_spots(|spots| spots.list.get(step.0 as usize).map(|spot| spot.process));
        process.map_or("", |process| highlight_class(cone.relation(step, process)))
    }

    /// Returns the CSS class that highlights a process, which is that of the process's last step.
    pub(crate) fn process_highlight(&self, id: ProcessId) -> &'static str {
        // Panels call this during playback, when there is no time to scan all events again.
        let Some(cone) = self.cached_cone() else { return "" };
        let step = self.read(|session| session.step_of(Selection::Process(id)));
        step.map_or("", |step| highlight_class(cone.relation(step, id)))
    }
}

/// Returns the CSS class for an event's causal relation to the highlighted event.
fn highlight_class(relation: Relation) -> &'static str {
    match relation {
        Relation::Before => "lit-before",
        Relation::After => "lit-after",
        Relation::Same | Relation::Concurrent => "",
    }
}
