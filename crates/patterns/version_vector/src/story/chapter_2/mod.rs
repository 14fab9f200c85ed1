//! Chapter 2: version vectors preserve the shipment. `writes.rs` tells how the records diverge,
//! `conflict.rs` how they meet, and `aftermath.rs` what follows.

mod aftermath;
mod conflict;
mod writes;

use super::Run;
use super::facts::meeting;
use crate::VersionVectors;
use crate::scene::cue::RESOLVED;
use lesson::telling::{Plot, Telling};
use sim::sorted::sort_by_key;

pub(super) const PATTERN: Plot<VersionVectors> =
    Plot::new("The pattern", "", tell).cues(&[RESOLVED]).hiding_settings(&["clerks"]);

fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    writes::vector(run, story);
    let first = writes::own_entry(run, story);
    let order = writes::fork(run, story, first.as_ref());
    let second = first.and_then(|first| writes::descends(run, story, &first));
    if let Some(second) = &second {
        conflict::sends_record(run, story, second);
    }
    // A pause may move B's order before or after A's steps.
    sort_by_key(&mut story.parts, |part| part.event);
    let (second, order) = (second?, order?);
    let met = meeting(run, &second, &order)?;
    conflict::compared(run, story, met, [&second, &order])?;
    if met.comparison.is_conflict() {
        conflict::join(run, story, met, [&second, &order]);
    }
    let agreed = aftermath::spreads(run, story, met)?;
    aftermath::next_write(run, story, agreed, met)
}
