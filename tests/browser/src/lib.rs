//! Drives the built page in three browsers over `WebDriver`. The tests themselves are in `tests/`.
//!
//! [`Browser`] performs user actions in one browser, [`Page`] is a page object for Consistory, and [`sites`] has the
//! hosts that serve it. Drivers, browsers and servers listen on loopback only.
//!
//! Every driver command, every wait and every test has a time limit. A test that fails leaves a screenshot, the console
//! output and a log of its steps in `target/browser-failures/`, and its browser is killed.

mod artifacts;
mod axe;
mod browser;
mod downloads;
mod driver;
mod engine;
mod frames;
mod gallery;
mod instance;
mod layout;
mod memory;
mod page;
mod process_group;
mod session;
pub mod sites;
mod stopwatch;
mod translations;
mod uploads;

pub use axe::accessibility_violations;
pub use browser::Browser;
pub use downloads::Downloads;
pub use engine::{Engine, Settings};
pub use frames::Frames;
pub use gallery::scenarios;
pub use layout::layout_problems;
pub use memory::{peak_megabytes, renderer_peak_megabytes};
pub use page::{Page, Position, strings};
pub use thirtyfour::Key;
pub use translations::untranslated;
pub use uploads::drop_file;
