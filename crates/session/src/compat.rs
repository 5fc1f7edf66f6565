//! The names and paths of the first release, kept so that code written against it still compiles.

pub mod anomalies {
    pub use crate::analysis::anomalies::*;
}

pub mod atlas {
    pub use crate::analysis::models::*;
}

pub mod because {
    pub use crate::analysis::explain::*;
}

pub mod cap {
    pub use crate::analysis::cap::*;
}

pub mod compare {
    pub use crate::views::diff::*;
}

pub mod contest {
    pub use crate::comparison::*;
}

pub mod figures {
    pub use crate::analysis::summary::*;
}

pub mod happenings {
    pub use crate::views::events::*;
}

pub mod history {
    pub use crate::views::history::*;
}

pub mod metrics {
    pub use crate::views::metrics::*;
}

pub mod orders {
    pub use crate::scenario::notation::*;
}

pub mod parameters {
    pub use crate::scenario::parameters::*;
}

pub mod recorded {
    pub use crate::analysis::imported::*;
}

pub mod repeats {
    pub use crate::views::repeats::*;
}

pub mod spacetime {
    pub use crate::views::spacetime::*;
}

pub mod stamps {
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
