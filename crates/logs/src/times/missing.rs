//! Handles log events whose time is missing or unreadable. Normally, the time of such an event is
//! estimated. If the log has too few readable times, all of its times are ignored.

use super::read;
use crate::entry::{Entry, excerpt, is_blank};
use crate::notes::Notes;
use crate::time_slices::checkpoint;

/// Number of timestamps of a long log that are converted together.
const BATCH: usize = 20_000;
/// Number of timestamps that stand for the rest of a long log.
const SAMPLE: usize = 2_000;

/// Returns the time of each entry in nanoseconds, with `None` for a missing or unreadable one.
/// Returns `None` altogether if too few times can be read to order the log by them.
pub(crate) async fn read_times(entries: &[Entry], notes: &mut Notes) -> Option<Vec<Option<i64>>> {
    let written = entries.iter().filter(|entry| !is_blank(&entry.timestamp)).count();
    if written == 0 {
        return None;
    }
    let texts: Vec<(u32, &str)> =
        entries.iter().map(|it| (it.line, it.timestamp.as_str())).collect();
    let mut guesses = Notes::default();
    let times = read(&texts, &mut guesses).await;
    let known = times.iter().flatten().count();
    let is_usable = are_usable(known, written, entries.len());
    let missing = entries.iter().zip(&times).filter(|(_, time)| time.is_none());
    for (entry, _) in missing {
        let problem = || match entry.timestamp.as_str() {
            when if is_blank(when) => "this event has no time".to_string(),
            when => format!("the time “{}” cannot be read", excerpt(when)),
        };
        let (kind, result) = match (is_blank(&entry.timestamp), is_usable) {
            (true, true) => ("no time", "it stays after the event before it"),
            (false, true) => ("bad time", "the event stays after the one before it"),
            (_, false) => ("no times", "all events are drawn in the order of the file"),
        };
        notes.add_remark(kind, entry.line, || format!("{}, so {result}.", problem()));
    }
    is_usable.then(|| {
        notes.append(guesses, 0);
        times
    })
}

/// More than half of the times that are `written` must be readable, and at least a third of `all`
/// entries must have a readable time.
fn are_usable(readable: usize, written: usize, all: usize) -> bool {
    2 * readable > written && 3 * readable >= all
}

/// Like [`read_times`], for `count` timestamps that are too many to be parsed at once.
///
/// The unit, the order of day and month, and a rollover depend on the whole column. So each batch
/// is converted together with the same sample of the column, which puts all on one scale.
pub(crate) async fn read_many_times<'t>(
    count: usize,
    text_of: impl Fn(usize) -> &'t str,
) -> Option<Vec<Option<i64>>> {
    let mut written: Vec<u32> = Vec::new();
    for at in 0..count {
        checkpoint(at).await;
        written.extend((!is_blank(text_of(at))).then_some(at as u32));
    }
    let last = written.last()?;
    let sample = written.iter().step_by(written.len().div_ceil(SAMPLE) | 1).chain([last]);
    let mut times = vec![None; count];
    for batch in written.chunks(BATCH) {
        let own = batch[0]..=batch[batch.len() - 1];
        let before = sample.clone().filter(|at| *at < own.start());
        let all = before.chain(batch).chain(sample.clone().filter(|at| *at > own.end()));
        let texts: Vec<(u32, &str)> = all.map(|at| (*at, text_of(*at as usize))).collect();
        let converted = read(&texts, &mut Notes::default()).await;
        for ((at, _), time) in texts.iter().zip(converted).filter(|((at, _), _)| own.contains(at)) {
            times[*at as usize] = time;
        }
    }
    are_usable(times.iter().flatten().count(), written.len(), count).then_some(times)
}

/// Returns a time for every entry, by estimating the times that `known` lacks.
///
/// An entry without a time takes the time of the entry above it in the log. The events of its host
/// must stay in order, so that estimate is then clamped between the times of the host's previous
/// and next events.
pub(crate) fn fill_gaps(known: &[Option<i64>], lanes: &[Vec<u32>]) -> Vec<i64> {
    let mut last = known.iter().flatten().next().copied().unwrap_or(0);
    let carry = |time: &Option<i64>| {
        last = time.unwrap_or(last);
        last
    };
    let mut times: Vec<i64> = known.iter().map(carry).collect();
    for lane in lanes {
        let mut next = i64::MAX;
        for at in lane.iter().rev().map(|at| *at as usize) {
            next = known[at].unwrap_or(next);
            times[at] = times[at].min(next);
        }
        let mut previous = i64::MIN;
        for at in lane.iter().map(|at| *at as usize) {
            previous = known[at].unwrap_or(times[at].max(previous));
            times[at] = previous;
        }
    }
    times
}
