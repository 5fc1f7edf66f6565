//! Invokes every exported macro, in each of its documented forms.

use consistory_kernel::{Cx, Parameter, ParameterKind, Protocol};

#[derive(Clone)]
struct Config {
    retries: u32,
    is_fenced: bool,
}

const _: &[Parameter<Config>] = consistory_kernel::parameters! { "external.parameter." {
    live retries: ParameterKind::Number(0, 9),
    fixed fencing = is_fenced in "locks.parameter.": ParameterKind::SWITCH,
} };

#[derive(Clone, Copy, PartialEq)]
enum Mode {
    Push,
    Pull,
}

consistory_kernel::choices!(Mode {
    Push = "push", "external.mode.push";
    Pull = "pull", "external.mode.pull";
});

fn trace<P: Protocol>(cx: &mut Cx<'_, P>) {
    consistory_kernel::trace!(cx, "start");
    consistory_kernel::trace!(cx, "vote", cx.me(), true,);
}

macro_rules! folder_names {
    ($($folder:ident)+) => {
        const _: &[&str] = &[$(stringify!($folder)),+];
    };
}

consistory_protocols::folders!(folder_names);
consistory_session::folders!(folder_names);
