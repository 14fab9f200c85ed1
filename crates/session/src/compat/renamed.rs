//! Keeps the old names of items that were renamed after a release.
//!
//! Each module here holds the old names for the module that it is named after, which re-exports
//! them.

pub mod session {
    pub use crate::{
        Agreement as Accord, Declarations as Declared, Emphasis as Lit, Route as Place,
        canonical_link as exactly, target_text as pointer,
    };
}

pub mod session_jobs {
    pub use crate::measure::jobs::{
        Report as News, Request as Order, Scheduler as Desk, SolveResult as Sought,
    };
}

pub mod session_notes {
    pub use crate::teaching::notes::CHARS_MAX as LETTERS_MAX;
}

pub mod session_tour {
    pub use crate::story::tour::GradedAnswer as Judged;
}

pub mod session_verdict {
    pub use crate::inspection::verdict::GuaranteeStatus as Now;
}
