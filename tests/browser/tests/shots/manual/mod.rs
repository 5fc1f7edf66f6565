//! Takes the pictures in `docs/images`, when `cargo xtask pictures` runs. Each test takes the pictures of one document
//! or section.

mod camera;
mod diagrams;
mod gradebook;
mod own_raft;
mod page;
mod readme;
mod recording;
mod ten_minutes;
mod tutorial;
