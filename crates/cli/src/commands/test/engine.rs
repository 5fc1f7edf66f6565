//! Provides the JavaScript engine, or an error message if the feature `javascript` is off.

use consistory_grading::programs::Load;

/// Calls `work` and returns its result. The argument of `work` is a function that loads a script into the engine.
///
/// If a script takes too long to handle an event, the call of `work` is abandoned and `work` starts over. So `work`
/// must not have side effects such as printing.
#[cfg(feature = "javascript")]
pub(crate) fn with_engine<T: Send + 'static>(work: impl Fn(Load<'_>) -> T + Send + Sync + 'static) -> T {
    use consistory_programs::{Script, Supervised};

    Supervised::run(move |engine| work(&|source| Script::new(source, engine.clone())))
}

/// Calls `work` and returns its result. The argument of `work` is a function that fails to load any script.
#[cfg(not(feature = "javascript"))]
pub(crate) fn with_engine<T>(work: impl Fn(Load<'_>) -> T) -> T {
    let text = "this build has no JavaScript engine; install it with its default features";
    work(&|_| Err(consistory_session::SessionError::new(consistory_scene::Text::plain(text))))
}
