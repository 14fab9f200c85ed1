//! Derives the order of a log's events, and the arrows between them, from their vector clocks. A
//! host's events are ordered by that host's own entry in their clocks. The user is told if a clock
//! lacks this entry. The arrows are found in `arrows.rs`.
//!
//! In this example, each line is an event, with its host and its vector clock:
//!
//! ```text
//! alice {"alice":2}
//! bob   {"alice":2, "bob":1}
//! carol {"alice":2, "bob":1, "carol":1}
//! ```
//!
//! The clock of bob includes alice's second event, so there is an arrow from alice to bob.
//! Likewise, there is an arrow from bob to carol. Only direct dependencies get arrows: carol learns
//! of alice's event through bob, so there is no arrow from alice to carol.
//!
//! The arrows match those that the log viewer ShiViz derives in its `ModelGraph`. Unlike ShiViz,
//! this module accepts logs with missing events, with clocks that start at 0 or above 1, and with
//! clocks that decrease.
//!
//! The submodules run in this order: `parse`, `lists`, `normalize`, `gaps`, `outliers`, `arrows`.

mod arrows;
mod gaps;
mod lists;
mod normalize;
mod outliers;
mod parse;

pub(super) use lists::name_components;
pub(super) use normalize::count_from_one;
pub(super) use parse::{is_own_clock, parse_clock};

use super::edge::Edge;
use super::entry::{Entry, excerpt};
use super::hosts::Hosts;
use super::notes::{Files, Notes};
use super::time_slices::yield_now;
use arrows::WORK_MAX;
use normalize::numbered_clocks;
use sim::sorted::sort_by_key;
use std::rc::Rc;

/// The partial order of a log's entries.
pub(super) struct PartialOrder {
    /// Each entry's clock as (host number, count) pairs, sorted by host. Zero counts are omitted.
    pub(super) clocks: Vec<Vec<(u32, u64)>>,
    /// For each host, the indexes of its entries, in the order in which they happened.
    pub(super) lanes: Vec<Vec<u32>>,
    /// The edges between hosts.
    pub(super) edges: Vec<Edge>,
}

/// Derives the lanes and edges from the clocks of `entries`.
pub(super) async fn partial_order(
    entries: &[Entry],
    hosts: &Hosts,
    notes: &mut Notes,
) -> PartialOrder {
    let mut finder = EdgeFinder {
        entries,
        hosts,
        clocks: numbered_clocks(entries, hosts, notes).await,
        files: notes.files.clone(),
        lanes: vec![Vec::new(); hosts.count],
        counts: vec![Vec::new(); hosts.count],
        edges: Vec::new(),
        work: 0,
    };
    finder.assign_lanes(notes);
    for host in 0..hosts.count {
        yield_now().await;
        finder.lower_outliers(host, notes).await;
    }
    let (mut known, mut slots) = (vec![0; hosts.count], vec![0; hosts.count]);
    for host in 0..hosts.count {
        finder.connect_lane(host, (&mut known, &mut slots), notes).await;
        known.fill(0);
    }
    if finder.work > WORK_MAX {
        notes.add_general(
            "The clocks are too large to compare fully, so some arrows are redundant.",
        );
    }
    PartialOrder { clocks: finder.clocks, lanes: finder.lanes, edges: finder.edges }
}

/// Returns the clock's count for `host`, or 0 if it has none.
fn count_of(clock: &[(u32, u64)], host: u32) -> u64 {
    clock.binary_search_by_key(&host, |(host, _)| *host).map_or(0, |at| clock[at].1)
}

struct EdgeFinder<'e> {
    entries: &'e [Entry],
    hosts: &'e Hosts,
    clocks: Vec<Vec<(u32, u64)>>,
    lanes: Vec<Vec<u32>>,
    /// For each host, its own clock count at each of its entries. Parallel to `lanes`.
    counts: Vec<Vec<u64>>,
    edges: Vec<Edge>,
    /// Number of clock components compared so far, which is checked against `WORK_MAX`.
    work: usize,
    files: Rc<Files>,
}

impl EdgeFinder<'_> {
    fn line(&self, at: u32) -> u32 {
        self.entries[at as usize].line
    }

    fn location(&self, at: u32) -> String {
        self.files.describe_line(self.line(at))
    }

    fn name(&self, host: usize) -> &str {
        &self.entries[self.lanes[host][0] as usize].host
    }

    /// Assigns each entry to its host's lane, sorted by the host's own count.
    fn assign_lanes(&mut self, notes: &mut Notes) {
        for (at, host) in (0..).zip(&self.hosts.of_entry) {
            self.lanes[*host as usize].push(at);
        }
        for host in 0..self.hosts.count {
            let mut lane: Vec<(u64, u32)> = Vec::with_capacity(self.lanes[host].len());
            for at in &self.lanes[host] {
                let entry = &self.entries[*at as usize];
                let before = lane.last().map_or(0, |(count, _)| *count);
                if entry.clock.is_some() && entry.own_count().is_none() {
                    notes.add_contradiction(entry.line, || {
                        format!("the clock of {} does not count {0} itself.", excerpt(&entry.host))
                    });
                }
                lane.push((entry.own_count().unwrap_or(before), *at));
            }
            sort_by_key(&mut lane, |(count, _)| *count);
            self.report_gaps(&lane, notes);
            self.lanes[host] = lane.iter().map(|(_, at)| *at).collect();
            self.counts[host] = lane.iter().map(|(count, _)| *count).collect();
        }
    }
}
