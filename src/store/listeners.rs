//! Lists of callbacks that unsubscribe on drop.

use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};

type Listener<T> = Rc<dyn Fn(T)>;
type List<T> = RefCell<Vec<(u32, Listener<T>)>>;

/// Callbacks that take a `T`. No borrow is held during a call, so a listener may change the list.
pub(crate) struct Listeners<T> {
    list: Rc<List<T>>,
    next: Cell<u32>,
}

/// Unsubscribes a listener when dropped.
#[must_use]
pub(crate) struct Subscription {
    unsubscribe: Option<Box<dyn FnOnce()>>,
}

impl Drop for Subscription {
    fn drop(&mut self) {
        if let Some(unsubscribe) = self.unsubscribe.take() {
            unsubscribe();
        }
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
        self.next.set(id.wrapping_add(1));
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
        Subscription { unsubscribe: Some(Box::new(unsubscribe)) }
    }

    /// Calls every listener. Does not allocate, because it runs in every frame.
    pub(crate) fn notify(&self, value: T) {
        let mut position = 0;
        loop {
            let Some(listener) = self.at(position) else {
                return;
            };
            listener(value);
            position += 1;
        }
    }

    fn at(&self, position: usize) -> Option<Listener<T>> {
        let list = self.list.borrow();
        list.get(position).map(|(_, listener)| listener.clone())
    }
}
