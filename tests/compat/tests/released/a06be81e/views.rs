//! The public items of `consistory-views`.

paths!(consistory_views: bisect);
paths!(consistory_views::bisect: first_step);
paths!(consistory_views::metrics: measure_after);
paths!(consistory_views::statistics: mean nearest_rank);

use consistory_views as api;

fn diff() {
    all_fields!(api::diff::BranchDiff: parts_at object one other);
    all_fields!(api::diff::BranchOutcome: end parting turns counters findings);
    all_fields!(api::diff::OperationCounts: ok failed unknown pending);
    methods!(api::diff::OperationCounts: from_events);
}

fn events() {
    all_fields!(api::events::Event: step time kind process cause lines is_notable);
    all_fields!(api::events::EventMessage: id from name);
}

fn halt() {
    fields!(api::halt::Halt: step time);
    methods!(api::halt::Halt: of recorded limit reason sentence);
}

fn history() {
    methods!(api::history::ClientHistory: from_events);
    all_fields!(api::history::FaultEvent: time kind process begins);
    all_fields!(api::history::ObservedOperation: client label state invoked_at ended_at step last_step place);
    all_fields!(api::history::OperationEvent: step time client process key call label delays stage);
}

fn metrics() {
    all_fields!(api::metrics::Measurement: name values);
}

fn plot() {
    variants!(api::plot::Axis: Order Time Spaced);
    fields!(api::plot::Filter: local messages clients hidden);
    methods!(api::plot::Filter: MAX_HIDEABLE ALL has);
    fields!(api::plot::Label: text at align font ink is_rotated);
    methods!(api::plot::Label: bounds);
    fields!(api::plot::Overlay: time cone cursor);
    methods!(api::plot::Overlay<'_>: new);
    variants!(api::plot::Part: Event(0) Message(0));
    fields!(api::plot::Pen: ink opacity width is_dashed);
    methods!(api::plot::Pen: DASHES);
    methods!(api::plot::Plot: draw);
    methods!(api::plot::Plot: size arrange replace_from set pan zoom reveal near neighbour);
}

fn spacetime() {
    methods!(api::spacetime::CausalCone: new);
    all_fields!(api::spacetime::EventPoint: step time process kind cause from is_notable);
    all_fields!(api::spacetime::EventPoints: branch list);
}

fn change_members<T>() {
    all_fields!(api::diff::Change<T>: one other);
}

fn surface_members<T: api::plot::Surface>() {
    methods!(T: set_pen start_part polyline circle text);
}
