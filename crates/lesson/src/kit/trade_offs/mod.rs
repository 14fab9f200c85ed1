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

pub use effect::{Change, Effect, Effects, Outcome, Played, Screen, Tell};
pub use figure::{Figure, Source, Unit};
pub use picture::{Assumption, Column, Failure, Need, Picture, Statistic};

use crate::lesson::Values;
use crate::run::Trace;

/// The declarations of one pattern.
#[derive(Copy, Clone, Debug)]
pub struct TradeOffs {
    /// The settings. **Measure** opens with the picture of the first one that applies.
    pub settings: &'static [Setting],
    /// What **Your run** looks for, the most important first. Broken guarantees need no entry.
    pub happenings: &'static [Happening],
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
    pub is_input: bool,
    /// For a setting that affects only the next action of free play: returns the link query with
    /// which its effects start from the state after an event of the learner's run.
    pub state: Option<fn(&Trace, u32) -> Option<String>>,
}

impl Setting {
    /// Declares a setting that a designer chooses.
    pub const fn new(
        name: &'static str,
        effects: fn(&Change<'_>) -> Effects,
        picture: fn(&Values) -> Picture,
    ) -> Setting {
        Setting { name, effects, picture, is_input: false, state: None }
    }

    /// Marks the setting as [an input](Setting::is_input).
    pub const fn input(self) -> Setting {
        Setting { is_input: true, ..self }
    }

    /// Sets [`Setting::state`](#structfield.state).
    pub const fn starting_from(self, state: fn(&Trace, u32) -> Option<String>) -> Setting {
        Setting { state: Some(state), ..self }
    }
}

/// Something bad that can happen in the learner's own run, in a story or in free play.
#[derive(Copy, Clone, Debug)]
pub struct Happening {
    /// Whether it happens at this event.
    pub is_at: fn(&Trace, u32) -> bool,
    /// A statement in lowercase and without a period: "a write fails".
    pub happens: &'static str,
    /// Its negation: "no write fails".
    pub absent: &'static str,
}

/// Whether a node reports the [fact](crate::lesson::Lesson::fact) `id` at `event`.
pub fn has_fact(trace: &Trace, event: u32, id: &str) -> bool {
    trace.record(event).notes.iter().any(|note| note.fact == id)
}

/// Whether `event` is the first to break the guarantee with this id.
pub fn breaks(trace: &Trace, event: u32, id: &str) -> bool {
    trace.record(event).breaks.iter().any(|index| trace.verdicts[*index as usize].name == id)
}
