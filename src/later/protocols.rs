//! The code of protocols, which is loaded when somebody opens one: a file for what it takes to show its runs, and one for
//! what readers ask of them.

use super::Coming;
use consistory_session::{Lack, Problem, folders, learn_answers, learn_spec, learned};
use gloo::timers::callback::Timeout;
use std::cell::Cell;
use wasm_bindgen_futures::spawn_local;

/// Two borders for each protocol: what it takes to show its runs, and what readers ask of them.
macro_rules! protocol_borders {
    ($($folder:ident)*) => {
        mod protocol_borders {
            use super::Coming;
            use consistory_session::{AnyAnswers, AnySpec, kits};
            use pastey::paste;
            use wasm_split_helpers::{SplitLoaderError, wasm_split};

            paste! {
                $(
                    #[wasm_split($folder, fallible)]
                    fn $folder() -> Result<&'static AnySpec, SplitLoaderError> {
                        Ok(&kits::$folder::SPEC)
                    }

                    #[wasm_split([<$folder _asked>], fallible)]
                    fn [<$folder _asked>]() -> Result<&'static AnyAnswers, SplitLoaderError> {
                        Ok(&kits::$folder::ANSWERS)
                    }
                )*

                pub(super) fn spec_of(id: &str) -> Option<Coming<&'static AnySpec>> {
                    $(if id == kits::$folder::ID {
                        return Some(Box::pin($folder()));
                    })*
                    None
                }

                pub(super) fn answers_of(id: &str) -> Option<Coming<&'static AnyAnswers>> {
                    $(if id == kits::$folder::ID {
                        return Some(Box::pin([<$folder _asked>]()));
                    })*
                    None
                }
            }
        }
    };
}
folders!(protocol_borders);

/// Loads what is lacking; false where it cannot be had.
async fn fetch(lack: Lack) -> bool {
    match lack {
        Lack::Spec(id) => {
            let Some(coming) = protocol_borders::spec_of(id) else { return false };
            coming.await.map(learn_spec).is_ok()
        }
        Lack::Answers(id) => {
            let Some(coming) = protocol_borders::answers_of(id) else { return false };
            coming.await.map(learn_answers).is_ok()
        }
    }
}

/// How long somebody points at a protocol who may open it, in milliseconds: shorter is on the way to another one.
const POINTED_MS: u32 = 120;

/// Begins to load protocols that somebody points at, unless something else is pointed at soon.
pub(crate) fn point_at(protocols: &'static [&'static str]) {
    thread_local! {
        static LAST: Cell<u32> = const { Cell::new(0) };
    }
    let this = LAST.get().wrapping_add(1);
    LAST.set(this);
    let look = move || {
        if LAST.get() == this {
            expect(protocols);
        }
    };
    Timeout::new(POINTED_MS, look).forget();
}

/// Begins to load what it takes to open these protocols, which somebody will probably do.
pub(crate) fn expect(protocols: &[&'static str]) {
    for id in protocols {
        fetch_all(learned(id).err().map(|problem| problem.lacks).unwrap_or_default());
    }
}

/// Begins to load everything at once. Where that fails, whoever needs it asks again and is told.
fn fetch_all(lacks: Vec<Lack>) {
    for lack in lacks {
        spawn_local(async move {
            fetch(lack).await;
        });
    }
}

/// Does something that takes protocols which may not be there yet: loads what is lacking, and tries again.
pub(crate) async fn with_protocols<T>(attempt: impl Fn() -> Result<T, Problem>) -> Result<T, Problem> {
    loop {
        let tried = attempt();
        let lacks = tried.as_ref().err().map(|problem| problem.lacks.clone()).unwrap_or_default();
        if lacks.is_empty() {
            return tried;
        }
        fetch_all(lacks.clone());
        for lack in lacks {
            if !fetch(lack).await {
                return tried;
            }
        }
    }
}
