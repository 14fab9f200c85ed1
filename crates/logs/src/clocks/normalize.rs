//! Converts a log's vector clocks to a standard form. If a host counts from 0, its counts are
//! shifted to start at 1. Host names are replaced with numbers. If a host occurs in clocks but has
//! no events, it is dropped from the clocks and reported.

use crate::entry::{Entry, excerpt};
use crate::hosts::Hosts;
use crate::notes::Notes;
use crate::time_slices::checkpoint;
use sim::sorted::{SortedSet, sort_by_key};

/// Adds 1 to all counts of each host that numbers its events from 0.
///
/// Does nothing if every clock lists every host. Such clocks need 0 to mean "no event seen", so it
/// cannot be an event's number.
pub(crate) fn count_from_one(entries: &mut [Entry], hosts: &Hosts, notes: &mut Notes) {
    if entries.iter().flat_map(|entry| &entry.clock).all(|clock| clock.len() >= hosts.count) {
        return;
    }
    let mut from_zero: SortedSet<String> = SortedSet::new();
    for entry in entries.iter().filter(|entry| entry.own_count() == Some(0)) {
        if from_zero.insert(entry.host.clone()) {
            let host = excerpt(&entry.host);
            notes.add_remark("from zero", entry.line, || {
                format!("{host} counts its events from 0, so its counts are shown one higher.")
            });
        }
    }
    for (host, count) in entries.iter_mut().flat_map(|entry| &mut entry.clock).flatten() {
        *count = count.saturating_add(from_zero.contains(host.as_str()).into());
    }
}

/// Returns each entry's clock with host numbers in place of host names. A name that has no events
/// in the log is dropped from the clocks and reported once.
pub(super) async fn numbered_clocks(
    entries: &[Entry],
    hosts: &Hosts,
    notes: &mut Notes,
) -> Vec<Vec<(u32, u64)>> {
    let mut unknown: SortedSet<&str> = SortedSet::new();
    let mut all = Vec::with_capacity(entries.len());
    for entry in entries {
        checkpoint(all.len()).await;
        let mut clock = Vec::new();
        for (name, count) in entry.clock.iter().flatten().filter(|(_, count)| *count > 0) {
            match hosts.find(entries, name) {
                Some(host) => clock.push((host, *count)),
                None if unknown.len() >= 1_000 || unknown.contains(name.as_str()) => {}
                None => {
                    unknown.insert(name);
                    notes.add_remark("unknown host", entry.line, || {
                        format!(
                            "its clock counts events of {}, but this log has none.",
                            excerpt(name)
                        )
                    });
                }
            }
        }
        sort_by_key(&mut clock, |(host, _)| *host);
        all.push(clock);
    }
    all
}
