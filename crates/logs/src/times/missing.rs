//! Handles log events whose time is missing or unreadable. Normally, the time of such an event is
//! estimated. If the log has too few readable times, all of its times are ignored.

use super::read;
use crate::entry::{Entry, excerpt, is_blank};
use crate::notes::Notes;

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
    // More than half of the times that are present must be readable, and at least a third of all
    // entries must have a readable time.
    let is_usable = 2 * known > written && 3 * known >= entries.len();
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
