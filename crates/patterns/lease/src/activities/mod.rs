//! Everything that a learner does besides reading the story.

pub(crate) mod experiments;
pub(crate) mod free_play;
pub(crate) mod trade_offs;

use crate::{Lease, text};
use lesson::live::AnyIntervention;
use lesson::{Controls, Values};

pub(crate) const CONTROLS: Controls<Lease> = Controls {
    why_unavailable: |lesson, verb| {
        (verb == "release" && !lesson.is_leased()).then_some(text::NO_LEASE_TO_RELEASE)
    },
    adapt_intervention,
    ..Controls::DEFAULT
};

fn adapt_intervention(
    old: &AnyIntervention,
    same: Option<AnyIntervention>,
    values: [&Values; 2],
) -> Option<AnyIntervention> {
    let [before, now] = values.map(|it| free_play::cut_off_holder(&Lease::set(it)));
    if before.as_ref() == Some(old) { now } else { same }
}
