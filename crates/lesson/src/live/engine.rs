//! The code of a pattern that only free play and **Break it** need. A release page loads it on
//! demand.

use super::buttons::Button;
use super::picture::fixed_buttons;
use super::play::Play;
use crate::lesson::Lesson;
use crate::link::Link;
use crate::run::recorder::{start_live_recording, with_trial_runner};
use crate::run::trial::TrialRunner;
use crate::run::{IncrementalRun, Trace};

type WithTrial = fn(&Link, u32, &mut dyn FnMut(&mut dyn TrialRunner));

/// The entry points into that code.
pub struct LiveEntryPoints {
    pub(crate) derive: fn(&Link, u32) -> IncrementalRun,
    pub(crate) with_trial: WithTrial,
    pub(crate) buttons: fn(&Trace, u32) -> Vec<Button>,
}

/// Returns the entry points for the pattern `L`, whose free play is `P`.
pub fn live_entry_points<L: Lesson, P: Play<L>>() -> LiveEntryPoints {
    LiveEntryPoints {
        derive: start_live_recording::<L, P>,
        with_trial: with_trial_runner::<L>,
        buttons: fixed_buttons::<L, P>,
    }
}
