//! The interface of a pattern: the [`Lesson`] trait, and the types with which a pattern declares
//! its settings, story, pseudocode, cards and metrics.
//!
//! Settings are defined in [`crate::link::params`], commands in [`crate::link::intervention`], and
//! cards in [`inspect`].

mod about;
pub mod algorithm;
mod caption;
pub mod chart;
pub(crate) mod cuts;
mod direction;
mod erased;
mod experiment;
pub mod features;
mod guarantee;
pub mod inspect;
mod interface;
pub mod intervention;
mod message_kind;
pub mod metric;
pub mod narration;
mod narration_table;
mod note_kind;
pub(crate) mod number_format;
pub mod outline;
pub mod phrase;
pub mod setting_change;
mod shot;
pub mod statement;
pub mod story;
pub mod storyboard;
pub mod study;
pub mod sweep;
mod tables;
pub mod telling;
pub mod template;
pub mod text;
pub mod tree;

pub use about::{About, Citation, TradeOff};
pub use algorithm::{Algorithm, Rule, lines};
pub use caption::{Caption, CaptionPart, CaptionValue, Comparison, NodeSwap};
pub use chart::{
    Chart, ChartSeries, ChartThreshold, CurveSample, Distribution, SampledSeries, ShadedState,
};
pub use direction::SceneOptions;
pub use erased::{AnyLesson, LessonAdapter};
pub use experiment::AT_SETUP;
pub use experiment::{Experiment, ExperimentPurpose};
pub(crate) use features::has_scene;
pub use features::{
    Charts, Checks, Conditions, Controls, DerivedFact, Diagram, Narrator, QueryPlan, SimOptions,
    Stage, Wording,
};
pub use guarantee::{Guarantee, Guarantees};
pub use inspect::{
    Card, Cell, CellMarker, Durability, LegendSymbol, NodeState, Picture, Row, Tone, clock_cells,
};
pub use interface::{Lesson, Run};
pub use message_kind::{MessageKind, MessageRole, answer, message_bytes, question, request};
pub use metric::{
    Costs, Metric, Milestone, RunMeasurements, TheoreticalMean, format_number, format_rounded,
};
pub use narration_table::NarrationTable;
pub use note_kind::{NoteKind, fact};
pub use number_format::{group_digits, with_thousands_separators};
pub use outline::NodeGroupOutline;
pub use phrase::{AlternateAnswer, Phrase, Phrases, phrase};
pub use shot::{SentMessage, Shot};
pub use story::{Beat, Cue, Moment};
pub use study::StudyDefaults;
pub use sweep::{AxisScale, MetricKind, Plot, Setting, Sweep};
pub use tables::Tables;
pub use text::pluralize;
pub use tree::{
    Alternative, Operator, OperatorDetail, OperatorState, OperatorStatistic, Table, Tree,
};

// Types from other modules that appear in the signatures of `Lesson`.
pub use crate::check::{
    AnyRunningCheck, Bounds, Check, CheckProgress, CheckResult, Counterexample, DeliveryMode,
    ExpectedResult, TimedBounds, TimerModel,
};
pub use crate::link::choice::{self, Choice, Switch, choice};
pub use crate::link::intervention::{Arg, ArgKind, ArgSpec, CommandSpec};
pub use crate::link::params::{Group, Kind, Latency, Param, Params, Value, Values};
pub use crate::run::limits::limits;
pub use sim::sorted::{SortedMap, SortedSet, sort_by_key};
