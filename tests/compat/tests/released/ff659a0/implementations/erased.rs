//! The type-erased forms of the protocol traits.

use super::External;
use consistory_checks::{Call, Value};
use consistory_kernel::{AnyWorld, Body, Chooser, Journal, Opaque, ProcessId, Recipients, Setting, SetupError, Time};
use consistory_protocols::{
    AnyParameter, AnySetup, AnySpec, DynInspector, DynSpec, Glyph, Instruments, MetricInfo, Names,
};
use consistory_scene::{Board, Card, Curve, Explanation, Field, Matrix, Metric, Placement, Strip, Subject, Text};
use std::any::Any;
use std::rc::Rc;

impl DynInspector for External {
    fn node_fields(&self, _: &AnyWorld, _: ProcessId) -> Option<Vec<Field>> {
        unreachable!()
    }

    fn message_fields(&self, _: &Opaque) -> Vec<Field> {
        unreachable!()
    }

    fn reply_text(&self, _: &Opaque) -> String {
        unreachable!()
    }

    fn reply_fact(&self, _: &Opaque) -> String {
        unreachable!()
    }

    fn why(&self, _: &AnyWorld, _: Subject) -> Vec<Explanation> {
        unreachable!()
    }

    fn matrix(&self, _: &AnyWorld) -> Option<Matrix> {
        unreachable!()
    }

    fn board(&self, _: &AnyWorld) -> Option<Board> {
        unreachable!()
    }

    fn figures(&self, _: &AnyWorld) -> Vec<Metric> {
        unreachable!()
    }

    fn curve(&self, _: &AnyWorld, _: Time) -> Option<Curve> {
        unreachable!()
    }

    fn thread(&self, _: &AnyWorld, _: ProcessId) -> Vec<(ProcessId, Time)> {
        unreachable!()
    }

    fn aspect_of(&self, _: &AnyWorld, _: usize, _: ProcessId) -> Option<u8> {
        unreachable!()
    }
}

impl DynSpec for External {
    fn defaults_of(&self, _: &'static AnySpec) -> AnySetup {
        unreachable!()
    }

    fn boot(&self, _: &AnySetup, _: Chooser, _: &mut Journal) -> Result<AnyWorld, SetupError> {
        unreachable!()
    }

    fn promises(&self, _: &AnySetup) -> bool {
        unreachable!()
    }

    fn parameter(&'static self, _: u8) -> Option<AnyParameter> {
        unreachable!()
    }

    fn setting(&self, _: &dyn Any, _: u8) -> Setting {
        unreachable!()
    }

    fn with_setting(&self, _: &dyn Any, _: u8, _: &Setting) -> Option<Rc<dyn Any>> {
        unreachable!()
    }

    fn names(&self, _: u16, _: &dyn Any) -> Names {
        unreachable!()
    }

    fn parse_directive(&self, _: &str, _: &[&str], _: Names) -> Option<Rc<dyn Any>> {
        unreachable!()
    }

    fn order(&self, _: &[&str], _: Names) -> Option<(Recipients, Body)> {
        unreachable!()
    }

    fn directive_text(&self, _: &Rc<dyn Any>) -> (&'static str, String) {
        unreachable!()
    }

    fn condition(&self, _: &AnyWorld, _: &[&str]) -> Option<bool> {
        unreachable!()
    }

    fn eventually(&self, _: &AnyWorld, _: usize) -> bool {
        unreachable!()
    }

    fn lost_writes(&self, _: &AnyWorld) -> Option<u64> {
        unreachable!()
    }

    fn card(&self, _: &AnyWorld, _: ProcessId) -> Option<Card> {
        unreachable!()
    }

    fn stored(&self, _: &AnyWorld, _: ProcessId) -> Option<Strip> {
        unreachable!()
    }

    fn look_of(&self, _: &AnyWorld, _: ProcessId) -> Option<u8> {
        unreachable!()
    }

    fn place(&self, _: &AnyWorld) -> Placement {
        unreachable!()
    }

    fn links(&self, _: &AnyWorld) -> Vec<(ProcessId, ProcessId)> {
        unreachable!()
    }

    fn glyph(&self, _: &Opaque) -> Glyph {
        unreachable!()
    }

    fn parse_op(&self, _: &str) -> Option<Opaque> {
        unreachable!()
    }

    fn op_text(&self, _: &Opaque) -> String {
        unreachable!()
    }

    fn label(&self, _: &Opaque) -> Text {
        unreachable!()
    }

    fn answered(&self, _: &Opaque, _: &Opaque) -> Text {
        unreachable!()
    }

    fn call(&self, _: &Opaque) -> (Value, Call) {
        unreachable!()
    }

    fn returned(&self, _: &Opaque) -> Option<Value> {
        unreachable!()
    }
}

impl Instruments for External {
    fn metrics(&self) -> &'static [MetricInfo] {
        unreachable!()
    }

    fn metric(&self, _: &AnyWorld, _: usize) -> Vec<u64> {
        unreachable!()
    }

    fn dispensable(&self, _: &AnyWorld) -> Vec<ProcessId> {
        unreachable!()
    }

    fn fingerprint(&self, _: &AnyWorld) -> u64 {
        unreachable!()
    }
}
