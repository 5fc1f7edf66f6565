//! Keeps the learner's progress in local storage, or in memory where there is none.

use crate::browser::storage;
use crate::store::Store;
use crate::ui::draft::{delete_drafts, stores_work};
use consistory_course::Progress;
use consistory_scene::Text;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use yew::prelude::*;

const STORAGE_KEY: &str = "consistory.course.progress";

thread_local! {
    /// The progress, if it could not be stored, and the reason.
    static UNSTORED: RefCell<Option<(Progress, Text)>> = const { RefCell::new(None) };
}

/// Returns the progress. It is read again every time, since another tab may have changed it.
pub(crate) fn read(store: &Store) -> Progress {
    if let Some((progress, _)) = UNSTORED.with_borrow(Clone::clone) {
        return progress;
    }
    let stored = if stores_work(store) { storage::get(STORAGE_KEY) } else { None };
    stored.map_or_else(Progress::default, |text| {
        Progress::from_json(text.as_bytes()).unwrap_or_else(|_| {
            // What a later version has written is not overwritten.
            UNSTORED.set(Some((Progress::default(), Text::key("course.progress.unreadable"))));
            Progress::default()
        })
    })
}

pub(crate) fn update(store: &Store, change: impl FnOnce(&mut Progress)) {
    let mut progress = read(store);
    change(&mut progress);
    write(store, progress, UNSTORED.take().map(|(_, reason)| reason));
}

/// Deletes the progress, even if it cannot be read.
pub(super) fn reset(store: &Store) {
    UNSTORED.take();
    // The programs are part of the progress, so their earlier texts go too.
    delete_drafts(store, "code/");
    write(store, Progress::default(), None);
}

/// Stores the progress. It is kept in memory if that fails, or if there already is a `reason` not to store it.
fn write(store: &Store, progress: Progress, reason: Option<Text>) {
    let is_stored = reason.is_none() && stores_work(store) && storage::set(STORAGE_KEY, &progress.to_json());
    if !is_stored {
        UNSTORED.set(Some((progress, reason.unwrap_or_else(|| Text::key("course.progress.unstored")))));
    }
}

/// Returns why the progress will be lost with this tab, if it will.
pub(crate) fn warning() -> Option<Text> {
    UNSTORED.with_borrow(|unstored| unstored.as_ref().map(|(_, reason)| reason.clone()))
}

/// Selects the records of one kind.
type Table<R> = fn(&mut Progress) -> &mut BTreeMap<String, R>;

/// The record of a lesson, challenge or quiz. Changing it re-renders its component.
#[derive(Clone)]
pub(super) struct Record<R: 'static> {
    store: Store,
    /// The key of the record's page. It is `None` in the editor's preview, whose record is not stored.
    key: Option<String>,
    table: Table<R>,
    value: Rc<RefCell<R>>,
    rerender: UseForceUpdateHandle,
}

/// Returns the record of the page with this [key](consistory_course::Address::key). The component must be keyed by its
/// address.
#[hook]
pub(super) fn use_record<R: Clone + Default + 'static>(
    store: &Store,
    key: Option<String>,
    table: Table<R>,
) -> Record<R> {
    let stored = || table(&mut read(store).with_inherited()).remove(key.as_ref()?);
    let value = use_mut_ref(|| stored().unwrap_or_default());
    Record { store: store.clone(), key, table, value, rerender: use_force_update() }
}

/// Handles are equal if they lead to the same record, whatever its value.
impl<R> PartialEq for Record<R> {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.value, &other.value)
    }
}

impl<R: Clone + PartialEq> Record<R> {
    pub(super) fn get(&self) -> R {
        self.value.borrow().clone()
    }

    /// Changes and stores the record.
    pub(super) fn update(&self, change: impl FnOnce(&mut R)) {
        // Another tab may have changed the stored record.
        let stored = self.key.as_ref().and_then(|key| (self.table)(&mut read(&self.store)).remove(key));
        let mut value = stored.unwrap_or_else(|| self.get());
        let before = value.clone();
        change(&mut value);
        if self.value.replace(value.clone()) == value && before == value {
            return;
        }
        if let Some(key) = &self.key {
            update(&self.store, |progress| drop((self.table)(progress).insert(key.clone(), value)));
        }
        self.rerender.force_update();
    }
}
