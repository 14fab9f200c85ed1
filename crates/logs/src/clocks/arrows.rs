//! Finds the arrows between a log's events from their vector clocks, and removes redundant arrows
//! up to a work limit. It reports clocks that decrease, contradict a sender's clock, or refer to an
//! event beyond the end of a host's log.
//!
//! Suppose that in host B's clock, the count for host A rises to 3. Then B has just learned of A's
//! third event. That event is a *possible sender*: either it sent B a message, or B heard of it
//! through another host.

use super::EdgeFinder;
use crate::edge::{Edge, EdgeKind};
use crate::entry::excerpt;
use crate::notes::Notes;
use crate::time_slices::checkpoint;
use lesson::pluralize;

/// Maximum number of clock components to compare for one run in the log. Beyond it, redundant
/// arrows are kept.
pub(super) const WORK_MAX: usize = 200_000_000;

impl EdgeFinder<'_> {
    /// Adds the edges that end at the entries of `host`, and reports counts that decrease.
    ///
    /// `scratch` is (`known`, `slots`). Both are indexed by host and must start as all zeros.
    /// `known` tracks the highest count that `host` has seen for each of the other hosts, and
    /// `slots` is working space for `connect`.
    pub(super) async fn connect_lane(
        &mut self,
        host: usize,
        scratch: (&mut [u64], &mut [u32]),
        notes: &mut Notes,
    ) {
        let (known, slots) = scratch;
        let (mut known_hosts, mut before) = (0, None);
        for index in 0..self.lanes[host].len() {
            checkpoint(index).await;
            let at = self.lanes[host][index];
            if self.entries[at as usize].clock.is_none() {
                continue;
            }
            // The possible senders, one for each count that has increased. Each is a tuple of the
            // other host, its new count, and the index of its entry with that count.
            let mut senders: Vec<(u32, u64, u32)> = Vec::new();
            let (mut listed_hosts, mut decreased) = (0, None);
            let clock = std::mem::take(&mut self.clocks[at as usize]);
            for (other, count) in &clock {
                let previous = known[*other as usize];
                if *other as usize == host {
                    continue;
                }
                listed_hosts += 1;
                if *count < previous {
                    decreased = decreased.or(Some((*other, *count, previous)));
                } else if *count > previous {
                    known_hosts += usize::from(previous == 0);
                    known[*other as usize] = *count;
                    senders.extend(self.find_sender(at, *other as usize, *count, notes));
                }
            }
            // A host that has disappeared from the clock counts as a decrease to 0.
            if listed_hosts < known_hosts && decreased.is_none() && self.work < WORK_MAX {
                self.work += known.len();
                let lost = (0..).zip(known.iter()).find(|(other, previous)| {
                    **previous > 0 && clock.binary_search_by_key(other, |(host, _)| *host).is_err()
                });
                decreased = lost.map(|(other, previous)| (other, 0, *previous));
            }
            self.clocks[at as usize] = clock;
            if let (Some((other, count, previous)), Some(before)) = (decreased, before) {
                notes.add_contradiction(self.line(at), || {
                    format!(
                        "{} knows {} of {} here, but knew {previous} in {}.",
                        excerpt(&self.entries[at as usize].host),
                        pluralize(count, "event"),
                        excerpt(self.name(other as usize)),
                        self.location(before),
                    )
                });
            }
            self.connect(at, host, &senders, (&*known, &mut *slots), notes);
            before = Some(at);
        }
    }

    /// Finds the possible sender of a message to entry `at`: the entry of host `other` whose own
    /// count is `count`. Returns (`other`, `count`, index of that entry).
    ///
    /// If the log lacks that entry, returns `None` and adds an ordering edge from the closest
    /// earlier entry of `other`, if there is one.
    fn find_sender(
        &mut self,
        at: u32,
        other: usize,
        count: u64,
        notes: &mut Notes,
    ) -> Option<(u32, u64, u32)> {
        let counts = &self.counts[other];
        let until = counts.partition_point(|known| *known <= count);
        if counts.last().is_some_and(|last| count > *last) {
            let last = counts.last().copied().unwrap_or(0);
            notes.add_remark("early end", self.line(at), || {
                format!(
                    "it knows of event {count} of {}, whose log ends with event {last}.",
                    excerpt(self.name(other))
                )
            });
        }
        let from = self.lanes[other][until.checked_sub(1)?];
        if self.counts[other][until - 1] == count {
            return Some((other as u32, count, from));
        }
        // The sending event is not in the log.
        self.edges.push(Edge { from, to: at, kind: EdgeKind::Order });
        None
    }

    /// Adds an arrow to entry `at` from each of the possible `senders`. A sender gets no arrow if
    /// another sender's clock already includes it (transitive reduction).
    ///
    /// Also reports a contradiction if a sender knows of an event that `at` does not.
    fn connect(
        &mut self,
        at: u32,
        host: usize,
        senders: &[(u32, u64, u32)],
        (known, slots): (&[u64], &mut [u32]),
        notes: &mut Notes,
    ) {
        let mut is_implied = vec![false; senders.len()];
        // `slots` maps a host to its 1-based position in `senders`, or to 0 if it is not there.
        for (index, (other, ..)) in (1..).zip(senders) {
            slots[*other as usize] = index;
        }
        let mut contradiction = None;
        for (other, _, from) in senders {
            if self.work > WORK_MAX {
                break;
            }
            let clock = &self.clocks[*from as usize];
            self.work += clock.len();
            for (third, count) in clock.iter().filter(|(third, _)| third != other) {
                if *third as usize == host {
                    continue;
                }
                let index = slots[*third as usize] as usize;
                if *count > known[*third as usize] {
                    contradiction = contradiction.or(Some((*from, *third, *count)));
                } else if index > 0 && senders[index - 1].1 == *count {
                    is_implied[index - 1] = true;
                }
            }
        }
        senders.iter().for_each(|(other, ..)| slots[*other as usize] = 0);
        if let Some((from, third, count)) = contradiction {
            notes.add_contradiction(self.line(at), || {
                format!(
                    "it follows from {}, which knows {} of {}, but its own clock has only {}.",
                    self.location(from),
                    pluralize(count, "event"),
                    excerpt(self.name(third as usize)),
                    known[third as usize],
                )
            });
        }
        let arrows = senders.iter().zip(&is_implied).filter(|(_, is_implied)| !**is_implied);
        let arrow = |((_, _, from), _): (&(u32, u64, u32), &bool)| Edge {
            from: *from,
            to: at,
            kind: EdgeKind::Message,
        };
        self.edges.extend(arrows.map(arrow));
    }
}
