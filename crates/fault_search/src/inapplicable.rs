//! Finds the guarantees that no run with given settings can test, because the protocol lacks their
//! concept. Without replication, for example, there are no terms with one leader each.

use crate::EVENTS_PER_RUN_MAX;
use lesson::AnyLesson;
use lesson::link::Link;
use lesson::run::trace::{Verdict, VerdictStatus};

/// Returns the name of each such guarantee, with the reason. A reason counts if it leaves an
/// invariant unjudged before the first event, and still applies after the whole story.
pub(super) fn inapplicable(lesson: &dyn AnyLesson, link: &Link) -> Vec<(&'static str, String)> {
    let story = Link { skipped_lines: Vec::new(), ..crate::settings_of(link) };
    let at_start = lesson.run_within(&story, 1).verdicts;
    let invariants = at_start.into_iter().filter(|verdict| verdict.when == "always");
    let reasons: Vec<String> = invariants.filter_map(unjudged).map(|(_, why)| why).collect();
    if reasons.is_empty() {
        return Vec::new();
    }
    let at_end = lesson.run_within(&story, EVENTS_PER_RUN_MAX).verdicts;
    at_end.into_iter().filter_map(unjudged).filter(|(_, why)| reasons.contains(why)).collect()
}

fn unjudged(verdict: Verdict) -> Option<(&'static str, String)> {
    let VerdictStatus::Unjudged(why) = verdict.status else { return None };
    Some((verdict.name, why))
}
