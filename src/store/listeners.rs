//! Lists of callbacks that unsubscribe on drop.

use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};

type Listener<T> = Rc<dyn Fn(T)>;
type List<T> = RefCell<Vec<(u64, Listener<T>)>>;

/// Callbacks that take a `T`. No borrow is held during a call, so a listener may change the list.
pub(crate) struct Listeners<T> {
    list: Rc<List<T>>,
    next: Cell<u64>,
}

/// Unsubscribes a listener when dropped.
#[must_use]
pub(crate) struct Subscription {
    unsubscribe: Box<dyn Fn()>,
}

impl Drop for Subscription {
    fn drop(&mut self) {
        (self.unsubscribe)();
    }
}

impl<T> Default for Listeners<T> {
    fn default() -> Self {
        Self { list: Rc::default(), next: Cell::new(0) }
    }
}

impl<T: Copy + 'static> Listeners<T> {
    /// Adds a listener.
    pub(crate) fn subscribe(&self, listener: impl Fn(T) + 'static) -> Subscription {
        let id = self.next.get();
        self.next.set(id + 1);
        self.list.borrow_mut().push((id, Rc::new(listener)));
        let list: Weak<List<T>> = Rc::downgrade(&self.list);
        let unsubscribe = move || {
            let Some(list) = list.upgrade() else { return };
            // Dropped after the borrow ends: a listener may itself own subscriptions.
            let _removed = {
                let mut list = list.borrow_mut();
                let position = list.iter().position(|(other, _)| *other == id);
                position.map(|position| list.remove(position))
            };
        };
        Subscription { unsubscribe: Box::new(unsubscribe) }
    }

    /// Calls every listener. Does not allocate, because it runs in every frame.
    pub(crate) fn notify(&self, value: T) {
        let mut first_id = 0;
        // Iterating by id, not by index, skips no listener when an earlier one unsubscribes during its call.
        while let Some((id, listener)) = self.first_from(first_id) {
            listener(value);
            first_id = id + 1;
        }
    }

    /// Returns the listener with the lowest id that is at least `first_id`. The list is sorted by id.
    fn first_from(&self, first_id: u64) -> Option<(u64, Listener<T>)> {
        let list = self.list.borrow();
        list.get(list.partition_point(|(id, _)| *id < first_id)).cloned()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_listener_that_unsubscribes_does_not_hide_the_next_one() {
        let listeners = Listeners::default();
        let first = Rc::new(Cell::new(None));
        let own = first.clone();
        first.set(Some(listeners.subscribe(move |()| drop(own.take()))));
        let calls = Rc::new(Cell::new(0));
        let counter = calls.clone();
        let _second = listeners.subscribe(move |()| counter.set(counter.get() + 1));
        listeners.notify(());
        assert_eq!(calls.get(), 1);
    }
}
