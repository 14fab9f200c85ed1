//! The types in which a pattern declares what each setting buys and costs. A pattern has them in
//! its module `activities::trade_offs`. `crates/session/src/trade_offs/` runs them.
//!
//! A pattern does not say which way a change goes. It declares [effects](Effect): a run, a figure
//! of that run, and a sentence for each way in which the figure can move. The run is simulated with
//! the settings before and after the change. The first effect that gets better is the gain, and the
//! first that gets worse is the price.

mod effect;
mod figure;
mod picture;
mod spread;
mod planned_fault;

pub use effect::{Change, Effect, Effects, Outcome, OutcomeFn, Played, SceneAfterChange};
pub use figure::{Figure, FigureSource, FigureUnit};
pub use picture::{Assumption, Column, FailureDemo, Picture, Statistic, UseCase};
pub use planned_fault::{FaultPlan, PlannedFault};
pub use spread::Spread;

use crate::lesson::Values;
use crate::run::Trace;

/// The declarations of one pattern.
#[derive(Copy, Clone, Debug)]
pub struct TradeOffs {
    /// The settings. **Measure** opens with the picture of the first one that applies.
    pub settings: &'static [Setting],
    /// What **Your run** looks for, the most important first. Broken guarantees need no entry.
    pub happenings: &'static [BadEvent],
}

impl TradeOffs {
    /// The declarations of a pattern that has none.
    pub const NONE: TradeOffs = TradeOffs { settings: &[], happenings: &[] };

    /// Returns the setting called `name`.
    pub fn setting(&self, name: &str) -> Option<&'static Setting> {
        self.settings.iter().find(|setting| setting.name == name)
    }
}

/// The trade-off of one setting.
#[derive(Copy, Clone, Debug)]
pub struct Setting {
    /// The name in links.
    pub name: &'static str,
    /// Returns the effects that a change may have, the most important first.
    pub effects: fn(&Change<'_>) -> Effects,
    /// Returns the picture of **All values** for the learner's settings.
    pub picture: fn(&Values) -> Picture,
    /// Whether the setting is a condition, such as a lag, and not a choice of the designer. The
    /// card then says what changes, and speaks of neither gain nor price.
    pub is_environmental: bool,
    /// For a setting that affects only the next action of free play: returns the link query with
    /// which its effects start from the state after an event of the learner's run.
    pub start_query: Option<fn(&Trace, u32) -> Option<String>>,
}

impl Setting {
    /// Declares a setting that a designer chooses.
    pub const fn new(
        name: &'static str,
        effects: fn(&Change<'_>) -> Effects,
        picture: fn(&Values) -> Picture,
    ) -> Setting {
        Setting { name, effects, picture, is_environmental: false, start_query: None }
    }

    /// Marks the setting as [an input](Setting::is_environmental).
    pub const fn as_environmental(self) -> Setting {
        Setting { is_environmental: true, ..self }
    }

    /// Sets [`Setting::start_query`](#structfield.start_query).
    pub const fn starting_from(self, state: fn(&Trace, u32) -> Option<String>) -> Setting {
        Setting { start_query: Some(state), ..self }
    }
}

/// Something bad that can happen in the learner's own run, in a story or in free play.
#[derive(Copy, Clone, Debug)]
pub struct BadEvent {
    /// Whether it happens at this event.
    pub occurs_at: fn(&Trace, u32) -> bool,
    /// A statement in lowercase and without a period: "a write fails".
    pub occurred_text: &'static str,
    /// Its negation: "no write fails".
    pub absent_text: &'static str,
}

/// Whether a node reports the [fact](crate::NoteKind::fact) `id` at `event`.
pub fn has_fact(trace: &Trace, event: u32, id: &str) -> bool {
    trace.record(event).notes.iter().any(|note| note.fact_id == id)
}

/// Whether `event` is the first to break the guarantee with this id.
pub fn first_breaks_at(trace: &Trace, event: u32, id: &str) -> bool {
    trace
        .record(event)
        .violated_guarantees
        .iter()
        .any(|index| trace.verdicts[*index as usize].name == id)
}
