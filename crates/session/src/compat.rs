//! The names and paths of the first release, kept so that code written against it still compiles. Renamed
//! methods are in the crates of their types.

pub use crate::{
    AnyInspector as AnyAnswers, MissingCode as Lack, ParameterInfo as Dial, ParameterType as DialKind,
    Reference as Work, ResponseOrigin as Answered, SessionError as Problem, Violation as FindingLine,
    Walkthrough as Story, WalkthroughLine as StoryLine, descriptors as kits, extract_fragment as fragment_in,
    is_section as is_place, link_from_bytes as link_of_bytes, link_from_versioned_bytes as link_of_version,
    loaded_spec as learned, needs_full_open as needs_more, open_gallery as open_listed, open_saved as open_whole,
    register_answers as learn_answers, register_spec as learn_spec, register_words as learn_words,
    resolve_reference as cited,
};

pub mod anomalies {
    pub use crate::analysis::anomalies::describe_step as step;
    pub use crate::analysis::anomalies::*;
}

pub mod atlas {
    pub use crate::analysis::models::STRONGEST as TOPS;
    pub use crate::analysis::models::*;
}

pub mod because {
    pub use crate::analysis::explain::explain_step as why_step;
    pub use crate::analysis::explain::*;
}

pub mod cap {
    pub use crate::analysis::cap::*;
    pub use crate::analysis::cap::{CapOutcome as Cap, PartitionStats as Sides};
}

pub mod compare {
    pub use crate::views::diff::*;
    pub use crate::views::diff::{BranchDiff as Comparison, BranchOutcome as Future, OperationCounts as Operations};
}

pub mod contest {
    pub use crate::comparison::*;
    pub use crate::comparison::{
        Comparison as Contest, ComparisonItem as ContestItem, ComparisonRun as ContestRun, Participant as Contestant,
        ScriptStep as Act, SharedSession as Shared, comparisons as contests, participant_parameters as dials_of,
        relative_to_script as in_script,
    };
}

pub mod figures {
    pub use crate::analysis::summary::*;
    pub use crate::analysis::summary::{RunSummary as Figures, protocol_rows as own_rows};
}

pub mod happenings {
    pub use crate::views::events::*;
    pub use crate::views::events::{Event as Happening, EventKind as HappeningKind, EventMessage as Carried};
}

pub mod history {
    pub use crate::views::history::*;
    pub use crate::views::history::{
        FaultEvent as FaultTurn, ObservedOperation as SeenOperation, OperationEvent as Turn, operation_events as turns,
        operation_events_on as turns_on,
    };
}

pub mod metrics {
    pub use crate::views::metrics::Measurement as Measured;
    pub use crate::views::metrics::*;
}

pub mod orders {
    pub use crate::scenario::notation::*;
    pub use crate::scenario::notation::{
        WEIGHT_NAMES as MIX, fault_injection_text as storm_text, set_fault_injection as set_storm,
        set_timeout as set_patience, timeouts_text as patience_text,
    };
}

pub mod parameters {
    pub use crate::scenario::parameters::*;
    pub use crate::scenario::parameters::{describe as dials, live_edit as turn};
}

pub mod recorded {
    pub use crate::analysis::imported::*;
    pub use crate::analysis::imported::{
        FaultInterval as Band, HistoryReader as OwnReader, ImportedHistory as OwnHistory,
        check_size as refuse_too_large,
    };
}

pub mod repeats {
    pub use crate::views::repeats::group_repeats as gather;
    pub use crate::views::repeats::*;
}

pub mod spacetime {
    pub use crate::views::spacetime::*;
    pub use crate::views::spacetime::{
        CausalCone as Cone, EventPoint as Spot, EventPointKind as SpotKind, EventPoints as Spots,
    };
}

pub mod stamps {
    pub use crate::analysis::timestamps::Timestamps as Stamps;
    pub use crate::analysis::timestamps::*;
}

pub mod still {
    pub use crate::export::svg::*;
}

pub mod trace {
    pub use crate::export::trace::*;
}

pub mod verdicts {
    pub use crate::analysis::verdicts::*;
    pub use crate::analysis::verdicts::{
        IncrementalChecker as Judging, Undecided as Open, check_history as judge_clients, model_keys as words,
    };
}
