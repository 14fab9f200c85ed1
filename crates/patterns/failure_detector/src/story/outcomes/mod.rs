//! What the clients and the on-call engineer notice in any run, or what becomes of a SWIM group's
//! members. The session tells these for added faults, and when a run leaves its chapter.

mod members;
mod services;

use super::facts::{Facts, Run};
use crate::Detector;
use crate::lesson::telling::Outcome;
use crate::run::trace::{Ending, StretchKind};
use crate::sim::simulation::Loss;
use crate::sim::sorted::sort_by_key;

/// If more nodes than this share a fate, one outcome stands for all of them.
const NAMED_MAX: usize = 2;

pub(super) fn outcomes(run: &Run) -> Vec<Outcome> {
    let facts = &Facts::find(run);
    let mut all = match run.settings.detector {
        Detector::Phi => services::outcomes(facts),
        Detector::Swim => members::outcomes(facts),
    };
    sort_by_key(&mut all, |outcome| outcome.event);
    all
}

/// Says what the network does to messages between two events, or returns an empty text.
fn network_trouble(facts: &Facts, from: u32, to: u32) -> &'static str {
    let trace = facts.run.trace;
    let mut cuts = trace.stretches.iter().filter(|it| matches!(it.kind, StretchKind::Cut(_)));
    let is_lost = |ending| match ending {
        Ending::Lost(at, Loss::Weather | Loss::Dropped) => (from..=to).contains(&at),
        _ => false,
    };
    if cuts.any(|cut| cut.from <= to && cut.to.is_none_or(|healed| from < healed)) {
        "Part of the network is cut off."
    } else if trace.letters.iter().any(|message| is_lost(message.ending)) {
        "The network has lost a message."
    } else {
        ""
    }
}
