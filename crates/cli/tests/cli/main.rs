//! End-to-end tests of the command: exit statuses, JSON output and determinism.

mod checks;
mod command;
mod contests;
mod documented;
mod errors;
mod explores;
mod exports;
mod found;
mod grades;
mod runs;
mod sweeps;
