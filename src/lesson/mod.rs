//! What a pattern declares, and the one place where its types are forgotten.

pub mod act;
pub mod algorithm;
mod cache;
mod catalog;
pub mod chart;
pub mod check;
pub mod choice;
pub mod complaint;
mod counterexample;
pub(crate) mod csv;
pub mod cut;
mod deriving;
pub mod dials;
pub mod digest;
pub mod document;
pub mod exercise;
pub mod file;
pub mod inspect;
pub mod lasted;
mod legend;
#[expect(clippy::module_inception, reason = "the lesson is the heart of this folder")]
pub mod lesson;
pub mod link;
pub mod mermaid;
pub mod metric;
mod order;
pub mod outline;
pub mod params;
pub mod phrase;
pub mod recorded;
mod recorder;
#[cfg(test)]
mod replay_tests;
pub mod sample;
pub mod shiviz;
mod shot;
mod spelling;
pub mod statement;
pub mod story;
pub mod storyboard;
pub mod study;
pub mod sweep;
pub mod text;
pub mod trace;
pub mod tree;
mod wait;

/// What the page keeps in order.
pub use crate::sim::sorted::{SortedMap, SortedSet, sort_by_key};
pub use act::{Arg, ArgKind, ArgSpec, CommandSpec};
pub use algorithm::{Algorithm, Rule, lines};
pub use catalog::{Catalog, Listed};
pub use chart::{Chart, Curve, Distribution, Dot, Level, Line, Shade};
pub use check::{
    Bounds, Check, Checked, Checking, Counterexample, Expected, Found, Mail, Pace, Timers,
};
pub use choice::{Choice, Switch, choice};
pub use complaint::Complaint;
pub use cut::{Cut, Judged};
pub use deriving::{Deriving, in_slices};
pub use inspect::{Card, Cell, Durability, Lasting, Mark, Picture, Row, Tone, clock_cells};
pub use lesson::{About, AnyLesson, Citation, Entry, Lesson, Preset, Run, Shows, TradeOff, limits};
pub use link::Link;
pub use metric::{Costs, Measured, Metric, Milestone, Theory, figure, reading};
pub use outline::Outline;
pub use params::{Group, Kind, Latency, Param, Params, Value, Values};
pub use phrase::{Elsewhere, Phrase, Phrases, phrase};
#[cfg(test)]
pub use recorder::watch;
pub use sample::Summary;
pub use shot::{Direction, Sent, Shot};
pub use story::{Beat, Cue, Moment, Prediction};
pub use study::Study;
pub use sweep::{Figures, Plot, Setting, Spacing, Sweep};
pub use text::many;
pub use trace::{Look, Trace};
pub use tree::{Alternative, Detail, Operator, Progress, Reading, Table, Tree};
pub use wait::Wait;

/// The old name of [`Durability`].
#[allow(deprecated, reason = "programs that say it keep working")]
pub use inspect::Keep;
