//! The traits of `consistory-session`.

use super::External;
use consistory_checks::Object;
use consistory_kernel::{Counters, StepId, Time};
use consistory_scene::layout::Point;
use consistory_scene::{FeedLine, Scene, TimelineView};
use consistory_session::views::diff::Instant;
use consistory_session::views::plot::{Label, Pen, Surface};
use consistory_session::views::spacetime::EventPoints;
use consistory_session::{Command, Selection, Session, SessionError, Topics, Violation, Walkthrough};
use std::any::Any;
use std::rc::Rc;

impl Session for External {
    fn protocol(&self) -> &'static str {
        unreachable!()
    }

    fn scenario(&self) -> Option<&'static str> {
        unreachable!()
    }

    fn apply(&mut self, _: Command) -> Result<Topics, SessionError> {
        unreachable!()
    }

    fn now(&self) -> Time {
        unreachable!()
    }

    fn step(&self) -> StepId {
        unreachable!()
    }

    fn next_event(&self) -> Option<Time> {
        unreachable!()
    }

    fn digest(&self) -> u64 {
        unreachable!()
    }

    fn here(&self) -> Instant {
        unreachable!()
    }

    fn scene(&self) -> Rc<Scene> {
        unreachable!()
    }

    fn feed(&self, _: usize, _: bool) -> Vec<FeedLine> {
        unreachable!()
    }

    fn timeline(&self) -> TimelineView {
        unreachable!()
    }

    fn spots(&self, _: StepId) -> EventPoints {
        unreachable!()
    }

    fn step_of(&self, _: Selection) -> Option<StepId> {
        unreachable!()
    }

    fn object(&self) -> Object {
        unreachable!()
    }

    fn forms(&self) -> &'static [&'static str] {
        unreachable!()
    }

    fn story(&self) -> Walkthrough {
        unreachable!()
    }

    fn findings(&self) -> Vec<Violation> {
        unreachable!()
    }

    fn seed(&self) -> u64 {
        unreachable!()
    }

    fn counters(&self) -> Counters {
        unreachable!()
    }

    fn lost_writes(&self) -> Option<u64> {
        unreachable!()
    }

    fn as_any(&self) -> &dyn Any {
        unreachable!()
    }
}

impl Surface for External {
    fn set_pen(&mut self, _: Pen) {}

    fn polyline(&mut self, _: &[Point]) {}

    fn circle(&mut self, _: Point, _: f64) {}

    fn text(&mut self, _: &Label) {}
}
