//! The narrator that all patterns share. It adds the story parts that a pattern's own story leaves
//! out. It reads only the trace, so it reports what happened and never names a cause.

mod counterexample;
mod ending;
mod faults;
mod outcomes;
mod requests;
mod unrepaired;

use lesson::narration::ENDING_PART_ID;
use lesson::run::trace::{StoryPart, Trace};
use sim::sorted::sort_by_key;
use unrepaired::UNREPAIRED;

pub use counterexample::{Cause, counterexample_story};
pub use faults::untold_fault_parts;
pub use outcomes::untold_outcome_parts;
pub use requests::untold_request_parts;

/// The start of the id of every part about faults.
const FAULT_PREFIX: &str = "fault-";

/// Returns every part that the narrator adds to the story of `trace`, in event order.
pub(crate) fn parts(trace: &Trace) -> Vec<StoryPart> {
    let mut all = untold_fault_parts(trace, &trace.parts);
    all.extend(untold_outcome_parts(trace));
    sort_by_key(&mut all, |part| part.trigger_event);
    all
}

/// Whether the narrator added `part` to tell a fault, a repair, or the faults that remain.
pub fn is_about_faults(part: &StoryPart) -> bool {
    part.name.starts_with(FAULT_PREFIX)
}

/// Whether the narrator added `part` to tell the fault or the repair at its event.
pub fn is_about_one_fault(part: &StoryPart) -> bool {
    is_about_faults(part) && part.name != UNREPAIRED
}

/// Inserts `parts` into `story`, each after the parts that its event has already. Only the ending
/// stays behind them, because they may be its cause.
pub fn insert_parts(story: &mut Vec<StoryPart>, mut parts: Vec<StoryPart>) {
    let first_place = story.iter().map(|part| part.declared_index + 1).max().unwrap_or(0);
    let rank = |part: &StoryPart| match part.name {
        ENDING_PART_ID => 1,
        UNREPAIRED => 2,
        _ => 0,
    };
    let is_early_ending = |told: &StoryPart| {
        told.name == ENDING_PART_ID
            && parts.iter().any(|part| part.trigger_event == told.trigger_event && rank(part) == 0)
    };
    if let Some(index) = story.iter().position(is_early_ending) {
        parts.push(story.remove(index));
    }
    sort_by_key(&mut parts, rank);
    story.extend(
        (first_place..)
            .zip(parts)
            .map(|(declared_index, part)| StoryPart { declared_index, ..part }),
    );
    sort_by_key(story, |part| (part.trigger_event.unwrap_or(u32::MAX), part.declared_index));
}

/// Whether the run has a story. Free play and imported logs have none.
fn is_narrated(trace: &Trace) -> bool {
    trace.live().is_none() && !trace.is_imported()
}

fn part(name: &'static str, title: &'static str, text: String, event: u32) -> StoryPart {
    StoryPart { name, title, text, trigger_event: Some(event), declared_index: 0, question: None }
}
