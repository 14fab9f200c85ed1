//! Sorts each host's events by time, and reports timestamps that contradict the log: a host's time
//! goes backward, or clock skew makes a message seem to arrive before it was sent.

use crate::edge::Edge;
use crate::entry::{Entry, excerpt};
use crate::hosts::Hosts;
use crate::notes::Notes;
use sim::sorted::sort_by_key;
use sim::time::Span;

/// Sorts each host's events by time. Reports each place where a host's time goes backward within
/// one file.
pub(crate) fn sort_lanes(
    lanes: &mut [Vec<u32>],
    times: &[i64],
    entries: &[Entry],
    notes: &mut Notes,
) {
    const BACKWARD: &str = "this event's time is earlier than that of its host's previous line. \
        Events are drawn in the order of their times.";
    let files = notes.files.clone();
    for lane in lanes {
        for pair in lane.windows(2) {
            let [before, at] = [pair[0] as usize, pair[1] as usize];
            let is_same_file = files.index(entries[before].line) == files.index(entries[at].line);
            if times[at] < times[before] && is_same_file {
                notes.add_line(entries[at].line, BACKWARD);
            }
        }
        sort_by_key(lane, |at| times[*at as usize]);
    }
}

/// Reports clock skew: messages that, according to the timestamps, arrived before they were sent.
/// Only the worst case is reported for each sender and receiver.
pub(crate) fn report_skew(
    entries: &[Entry],
    hosts: &Hosts,
    edges: &[Edge],
    times: &[i64],
    notes: &mut Notes,
) {
    let skew = |edge: &Edge| times[edge.from as usize].saturating_sub(times[edge.to as usize]);
    let channel =
        |edge: &Edge| (hosts.of_entry[edge.from as usize], hosts.of_entry[edge.to as usize]);
    let mut skewed: Vec<&Edge> = edges.iter().filter(|it| it.is_arrow() && skew(it) > 0).collect();
    sort_by_key(&mut skewed, |edge| (channel(edge), -skew(edge)));
    skewed.dedup_by_key(|edge| channel(edge));
    let files = notes.files.clone();
    for edge in skewed {
        let (from, to) = (&entries[edge.from as usize], &entries[edge.to as usize]);
        notes.add_remark("skew", to.line, || {
            format!(
                "{} received this {} before {} sent it ({}), according to the times. Their clocks \
                 may differ.",
                excerpt(&to.host),
                Span(skew(edge).unsigned_abs().div_ceil(1_000)),
                excerpt(&from.host),
                files.describe_line(from.line),
            )
        });
    }
}

/// Whether the times descend, as they do in the results of a log search.
pub(crate) fn is_newest_first(times: &[Option<i64>]) -> bool {
    let known = || times.iter().flatten();
    known().next() > known().last() && known().is_sorted_by(|earlier, later| earlier >= later)
}
