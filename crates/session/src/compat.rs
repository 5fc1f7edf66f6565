//! The names and paths of the first release, kept so that code written against it still compiles.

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

pub(crate) mod guide_names {
    pub use crate::guide::{Requirements as Wishes, Threshold as Bar};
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

pub(crate) mod scenario_names {
    pub use crate::scenario::{Caption as Said, CustomText as Own, Execution as Performed, execute as perform};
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

pub(crate) mod words_names {
    pub use crate::loaded_template as learned;
    pub use crate::words::english_tables as english;
    use crate::words::{Table, chinese_tables, lazy_english_tables};

    /// Fills the slots of tables that have been merged into others.
    const EMPTY: Table = Table("");

    pub fn english_later() -> [Table; 4] {
        let [gallery, histories] = lazy_english_tables();
        [EMPTY, EMPTY, gallery, histories]
    }

    pub fn chinese() -> [Table; 6] {
        let [session, protocols, gallery, histories] = chinese_tables();
        [session, protocols, EMPTY, EMPTY, gallery, histories]
    }
}

mod methods {
    use crate::analysis::cap::{CapOutcome, PartitionStats};
    use crate::analysis::imported::{HistoryReader, ImportedHistory};
    use crate::analysis::models::{Example, Model};
    use crate::analysis::summary::RunSummary;
    use crate::analysis::timestamps::Timestamps;
    use crate::analysis::verdicts::{IncrementalChecker, Verdicts};
    use crate::comparison::{Comparison, ComparisonRun};
    use crate::export::svg::{Colours, Theme};
    use crate::guide::{Outcome, Requirements, Topic, Trial};
    use crate::scenario::CustomText;
    use crate::scenario::parse::Token;
    use crate::views::diff::{BranchDiff, OperationCounts};
    use crate::views::events::Event;
    use crate::views::history::{ClientHistory, FaultEvent, OperationEvent};
    use crate::views::spacetime::{CausalCone, EventPoint};
    use crate::{
        Codec, ParameterInfo, ResponseOrigin, Session, SessionError, Topics, ViewState, Walkthrough, WalkthroughLine,
    };
    use consistory_checks::Object;
    use consistory_kernel::{ProcessId, StepId, Time};
    use consistory_scene::{Arg, Explanation, LargeCluster, Subject, Text};

    #[doc(hidden)]
    impl Topics {
        pub const DIALS: Self = Self::PARAMETERS;
    }

    #[doc(hidden)]
    impl dyn Session + '_ {
        pub fn whole(&self, view: ViewState, codec: Codec) -> Option<String> {
            self.save(view, codec)
        }

        pub fn haste(&self) -> u8 {
            self.speed_offset()
        }

        pub fn held(&self) -> Option<&'static str> {
            self.state_label()
        }

        pub fn thread(&self, id: ProcessId) -> Vec<(ProcessId, Time)> {
            self.propagation_path(id)
        }

        pub fn crowd_by(&self, aspect: usize) -> Option<LargeCluster> {
            self.large_cluster_by(aspect)
        }

        pub fn turns(&self) -> Vec<OperationEvent> {
            self.operation_events()
        }

        pub fn happenings(&self) -> Vec<Event> {
            self.events()
        }

        pub fn fault_turns(&self) -> Vec<FaultEvent> {
            self.fault_events()
        }

        pub fn compare(&self, one: u32, other: u32) -> Option<BranchDiff> {
            self.diff_branches(one, other)
        }

        pub fn why(&self, subject: Subject) -> Vec<Explanation> {
            self.explain(subject)
        }

        pub fn why_broken(&self, step: StepId) -> Vec<Explanation> {
            self.explain_violations(step)
        }

        pub fn answered(&self, step: StepId) -> Option<ResponseOrigin> {
            self.response_origin(step)
        }

        pub fn dials(&self) -> Vec<ParameterInfo> {
            self.parameters()
        }
    }

    #[doc(hidden)]
    impl Walkthrough {
        pub fn told(&self) -> Vec<WalkthroughLine> {
            self.merged_lines()
        }
    }

    #[doc(hidden)]
    impl Example {
        pub fn seen(self, model: Model) -> ClientHistory {
            self.history(model)
        }
    }

    #[doc(hidden)]
    impl CapOutcome {
        pub fn of(history: &ClientHistory, verdicts: &Verdicts) -> Option<Self> {
            Self::from_history(history, verdicts)
        }
    }

    #[doc(hidden)]
    impl PartitionStats {
        pub fn of(history: &ClientHistory) -> Option<Self> {
            Self::from_history(history)
        }
    }

    #[doc(hidden)]
    impl OperationCounts {
        pub fn of(events: &[OperationEvent]) -> Self {
            Self::from_events(events)
        }
    }

    #[doc(hidden)]
    impl ClientHistory {
        pub fn of(events: Vec<OperationEvent>, object: Object, faults: &[FaultEvent]) -> Self {
            Self::from_events(events, object, faults)
        }
    }

    #[doc(hidden)]
    impl RunSummary {
        pub fn of(session: &dyn Session) -> Self {
            Self::from_session(session)
        }
    }

    #[doc(hidden)]
    impl CausalCone {
        pub fn of(points: &[EventPoint], step: StepId, processes: usize) -> Option<Self> {
            Self::new(points, step, processes)
        }
    }

    #[doc(hidden)]
    impl ComparisonRun {
        pub fn of_text(text: &str) -> Result<Self, SessionError> {
            Self::from_text(text)
        }

        pub fn contest(&self) -> &Comparison {
            self.comparison()
        }
    }

    #[doc(hidden)]
    impl Comparison {
        pub fn said(&self) -> impl Iterator<Item = (Time, CustomText)> {
            self.captions()
        }
    }

    #[doc(hidden)]
    impl Topic {
        pub fn contest(&self, trial: &Trial) -> String {
            self.comparison_text(trial)
        }
    }

    #[doc(hidden)]
    impl Requirements {
        pub fn wanted(self) -> impl Iterator<Item = usize> {
            self.required()
        }

        pub fn advice(self, table: &[Vec<Outcome>]) -> usize {
            self.recommend(table)
        }
    }

    #[doc(hidden)]
    impl ImportedHistory {
        pub fn client_in_words(&self, id: ProcessId) -> Arg {
            self.client_arg(id)
        }

        pub fn told(&self, text: &Text) -> Text {
            self.resolve(text)
        }

        pub fn told_verdicts(&self, verdicts: Verdicts) -> Verdicts {
            self.resolve_verdicts(verdicts)
        }
    }

    #[doc(hidden)]
    impl HistoryReader {
        pub fn go_on(&mut self) -> Result<bool, SessionError> {
            self.read_batch()
        }
    }

    #[doc(hidden)]
    impl IncrementalChecker {
        pub fn go_on(&mut self, history: &ClientHistory) -> bool {
            self.step(history)
        }
    }

    #[doc(hidden)]
    impl Timestamps {
        pub fn says(&self, other: &Self) -> &'static str {
            self.relation_key(other)
        }
    }

    #[doc(hidden)]
    impl Colours {
        pub fn of_style_sheet(sheet: &str, theme: Theme) -> Option<Self> {
            Self::from_style_sheet(sheet, theme)
        }
    }

    #[doc(hidden)]
    impl CustomText {
        pub fn is(text: &Text) -> bool {
            Self::is_custom(text)
        }
    }

    #[doc(hidden)]
    impl Token<'_> {
        pub fn problem(self, text: Text) -> SessionError {
            self.error(text)
        }
    }
}
