//! Everything that a learner does besides reading the story.

pub(crate) mod experiments;
pub(crate) mod free_play;
pub(crate) mod trade_offs;

use crate::settings::Variant;
use crate::{TwoPhaseCommit, text};
use lesson::live::AnyIntervention;
use lesson::{Controls, Values};

pub(crate) const CONTROLS: Controls<TwoPhaseCommit> = Controls {
    why_unavailable: |lesson, verb| {
        (verb == "collect" && lesson.variant == Variant::None).then_some(text::NO_COLLECT)
    },
    adapt_intervention,
    ..Controls::DEFAULT
};

fn adapt_intervention(
    old: &AnyIntervention,
    _: Option<AnyIntervention>,
    values: [&Values; 2],
) -> Option<AnyIntervention> {
    let [before, now] = values.map(TwoPhaseCommit::set);
    free_play::payments::adapt(old, &before, &now)
}
