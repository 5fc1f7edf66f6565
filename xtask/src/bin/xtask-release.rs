//! The tasks of `cargo xtask` that need the release build. `cargo xtask` compiles and starts this binary when needed.

use std::process::ExitCode;

fn main() -> ExitCode {
    xtask::run_release_task(std::env::args_os().skip(1))
}
