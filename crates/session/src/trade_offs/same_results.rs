//! Decides whether a replay of free play has given users exactly what they got before.
//!
//! The feed alone cannot tell: it omits Traffic, and sums up a batch of requests only at its end.

use lesson::live::{ActionStyle, FeedItem, Outcome, Score};
use lesson::run::Trace;
use sim::time::{NodeId, Time};

/// The visible results of a live run up to some time.
#[derive(PartialEq)]
struct Results<'t> {
    feed: Vec<FeedItem>,
    scores: Vec<Score>,
    notes: Vec<(Time, NodeId, &'t str)>,
    broken: Vec<&'static str>,
}

/// Whether two live runs have the same results at `time`. An open request has no result yet.
pub(super) fn have_same_results(before: &Trace, now: &Trace, time: Time) -> bool {
    let Some(earlier) = results(before, time) else { return false };
    !earlier.feed.iter().any(is_open) && results(now, time) == Some(earlier)
}

fn results(trace: &Trace, time: Time) -> Option<Results<'_>> {
    let live = trace.live()?;
    let event = trace.event_at(time);
    let mut feed = live.journal.feed_at(event, time, usize::MAX);
    // The greeting names the settings.
    feed.retain(|item| item.id > 0);
    let scores = live.scores_at(event).map(|(_, score)| score).collect();
    let mut results = Results { feed, scores, notes: Vec::new(), broken: Vec::new() };
    for record in &trace.records[..=event as usize] {
        results.notes.extend(record.notes.iter().map(|it| (record.time, it.node, &*it.text)));
        results
            .broken
            .extend(record.violated_guarantees.iter().map(|at| trace.verdicts[*at as usize].name));
    }
    Some(results)
}

fn is_open(item: &FeedItem) -> bool {
    let is_request = matches!(item.style, ActionStyle::Request | ActionStyle::Read);
    match item.lines.last() {
        Some(Outcome::Pending(..)) => true,
        Some(Outcome::Sentence(_)) => false,
        None => is_request,
    }
}
