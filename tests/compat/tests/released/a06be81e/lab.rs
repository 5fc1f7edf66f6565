//! The public items of `consistory-lab`.

paths!(consistory_lab: Indicator open_seed);

use super::any;
use consistory_lab as api;

fn explore() {
    all_fields!(api::explore::Exploration: distinct generated depth complete outside findings reached unreached);
    all_fields!(api::explore::ProtocolExploration: explored scenario);
    all_fields!(api::explore::Violation: property kind length trace state);
}

fn root() {
    all_fields!(api::Counterexample: property seed run steps edits_before);
    methods!(api::Grid: overrides);
    exact_variants!(api::Indicator: AnyViolated Violated(0) Reached(0));
    methods!(api::Indicator<'_>: all counts_violation_of);
    methods!(api::Sample: is_at_most);
    all_fields!(api::SearchOutcome: catch runs);
    all_fields!(api::SearchTarget: mutants property disks);
    all_fields!(api::SoakError: seed trouble run);
    all_fields!(api::SoakReport: events edits counters reached);
}

fn fault_injector_rage(stop: &impl Fn(&consistory_kernel::AnyWorld) -> bool) {
    api::FaultInjector::rage(any(), stop);
}

fn fault_injector_run_until(condition: impl Fn(&consistory_kernel::AnyWorld) -> bool) {
    let _ = api::FaultInjector::run_until(any(), any(), condition);
}

fn space_initial<T: api::explore::Space>(visit: &mut impl FnMut(T::State)) {
    T::initial(any(), visit);
}

fn space_successors<T: api::explore::Space>(visit: &mut impl FnMut(T::Label, T::State)) {
    T::successors(any(), any(), visit);
}
