//! Re-exports items that have moved out of `patternscope::lesson`, so that code written for earlier
//! releases still compiles.

pub use crate::export::{json as document, mermaid, shiviz};
#[allow(deprecated, reason = "the old name of `Durability`")]
pub use crate::lesson::inspect::Keep;
pub use crate::lesson::{
    AlternateAnswer as Elsewhere, CatalogEntry as Listed, CheckResult as Found,
    DeliveryMode as Mail, MessageRole as Look, MetricKind as Figures, format_number as figure,
    format_rounded as reading, pluralize as many,
};
pub use crate::link::{Complaint, Link, complaint, intervention as act, params};
pub use crate::run::{
    Countdown as Wait, Cut, CutVerdict as Judged, IncrementalRun as Deriving, Summary, Trace,
    clocks as dials, cut, digest, imported as recorded, in_slices, intervals as lasted,
    statistics as sample, trace,
};
pub use crate::{check, encoding as file, exercise, link};

/// The items of the former module `lesson::lesson`.
#[expect(clippy::module_inception, reason = "`lesson::lesson` is a released path")]
pub mod lesson {
    pub use crate::lesson::{
        About, AnyLesson, Citation, Entry, Lesson, Preset, Run, Shows, TradeOff,
    };
    pub use crate::run::limits::{ACTS_MAX, EVENTS_MAX, limits, limits_within};
}
