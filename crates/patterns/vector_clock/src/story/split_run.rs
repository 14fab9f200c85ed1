//! The run that follows chapter 2: users like the post during a split of the network, and the
//! counts agree after its repair.

use super::endings::division_of_labor;
use super::facts::{Facts, S1, S2};
use super::phrases::{all_phones, tally};
use lesson::run::trace::{FaultIntervalKind, RecordKind};
use lesson::telling::Telling;

/// The id of the further run.
pub(super) const AFTER_SPLIT: &str = "after-split";

pub(super) fn tell(facts: &Facts, story: &mut Telling) -> Option<()> {
    let trace = facts.run.trace;
    let split =
        trace.fault_intervals.first().filter(|it| matches!(it.kind, FaultIntervalKind::Cut(_)))?;
    let repair = split.end_event?;
    let last =
        facts.last_like().filter(|like| (split.start_event..repair).contains(&like.event))?;
    let [one, two] = [S1, S2].map(|id| facts.version(id, last.event).vector());
    let is_loss = |event: &u32| trace.record(*event).kind == RecordKind::Lost;
    let loss = (last.event..repair).rfind(is_loss).unwrap_or(last.event);
    let part = story.part("during-split", loss, "Likes during a split");
    part.focus(all_phones(facts)).say(format!(
        "The network has cut [[Server 1]] off, so no copy reaches it. Every user still gets an \
         answer at once, because no server waits for another. Server 1 has {one}, and [[Server 2]] \
         has {two}."
    ));
    let end = facts.all_heard(repair)?;
    let part = story.part(AFTER_SPLIT, end, "The network is repaired").focus(all_phones(facts));
    part.say("The servers keep sending their copies, which now get through.")
        .say(tally(facts, end));
    part.say(if facts.is_exact(end) {
        "The split has only delayed the count.".to_string()
    } else {
        division_of_labor(facts)
    });
    Some(())
}
