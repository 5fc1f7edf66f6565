//! End-to-end tests of the command: exit statuses, JSON output and determinism.

mod checks;
mod command;
mod documented;
mod errors;
mod explores;
mod exports;
mod grades;
mod readme;
mod runs;
mod searches;
mod sweeps;
mod tokens;
mod versus;
