//! Keeps the texts about the reader's changes out of a story's first download.

use super::story::{Meaning, OutageFn};
use super::{Outcome, RuleOffText, Run};
use crate::lesson::Lesson;

/// The parts of a story that only a run which leaves its chapter's course needs.
pub struct DeferredStory<L: Lesson> {
    pub outcomes: fn(&Run<'_, L>) -> Vec<Outcome>,
    pub meaning: Meaning<L>,
    /// The function that tells an outage, if the story has one.
    pub outage: &'static [OutageFn<L>],
    pub rules_off: &'static [RuleOffText],
}

/// Creates a `Story` whose outcomes, meanings and texts about rules load with the adaptive story.
/// Until then it has none, and the session says so through `Telling::lacks_outcomes`. The function
/// that tells an outage is an optional last argument.
#[macro_export]
macro_rules! split_story {
    (
        $pattern:ty, $plots:expr, $outcomes:path, $meaning:path, $rules_off:path $(, $outage:path)?
    ) => {{
        type Deferred = $crate::lesson::telling::DeferredStory<$pattern>;
        const CHUNK: $crate::split::Chunk<Deferred> = $crate::chunk!(
            concat!(env!("CARGO_CRATE_NAME"), "_adaptive__outcomes"),
            Deferred,
            Deferred {
                outcomes: $outcomes,
                meaning: $meaning,
                outage: &[$($outage)?],
                rules_off: $rules_off,
            }
        );
        $crate::lesson::telling::Story::new($plots, |run| {
            CHUNK.get().map(|loaded| (loaded.outcomes)(run)).unwrap_or_default()
        })
        .meaning(|run, fault, event| (CHUNK.get()?.meaning)(run, fault, event))
        .rules_off(|| CHUNK.get().map_or(&[], |loaded| loaded.rules_off))
        $(.outage(|run, outage, telling| {
            let _only_if_given = stringify!($outage);
            CHUNK.get()?.outage[0](run, outage, telling)
        }))?
    }};
}
