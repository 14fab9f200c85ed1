//! Derives the happened-before edges between a log's events from their vector clocks. The diagram
//! draws these edges as arrows. Also reports clocks that contradict each other.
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

use super::entry::{Entry, excerpt};
use super::hosts::Hosts;
use super::notes::{Files, Notes};
use super::time_slices::{checkpoint, yield_now};
use crate::lesson::pluralize;
use crate::sim::sorted::{SortedSet, sort_by_key};
use std::rc::Rc;

/// Maximum number of clock components to compare in one execution. Once it is exceeded, redundant
/// arrows are no longer removed.
const WORK_MAX: usize = 200_000_000;

/// A happened-before edge between two log entries at different hosts. `from` and `to` are entry
/// indexes.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(super) struct Edge {
    pub(super) from: u32,
    pub(super) to: u32,
    pub(super) kind: EdgeKind,
}

#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(super) enum EdgeKind {
    /// The source happened before the target, but the event that sent the message is not in the
    /// log. Such an edge affects the order of events and is not drawn as an arrow.
    Order,
    Message,
    Call,
    Return,
}

impl Edge {
    pub(super) fn is_arrow(&self) -> bool {
        self.kind != EdgeKind::Order
    }
}

/// The partial order of a log's entries.
pub(super) struct PartialOrder {
    /// Each entry's clock as (host number, count) pairs, sorted by host. Zero counts are omitted.
    pub(super) clocks: Vec<Vec<(u32, u64)>>,
    /// For each host, the indexes of its entries, in the order in which they happened.
    pub(super) lanes: Vec<Vec<u32>>,
    /// The edges between hosts.
    pub(super) edges: Vec<Edge>,
}

/// Adds 1 to all counts of each host that numbers its events from 0.
///
/// Does nothing if every clock lists every host, because in such clocks 0 means "no event seen". A
/// count of 0 can stand for an event only if a clock omits the hosts that its owner has not heard
/// from.
pub(super) fn count_from_one(entries: &mut [Entry], hosts: &Hosts, notes: &mut Notes) {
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

/// Returns each entry's clock with host numbers in place of host names. A name that has no events
/// in the log is dropped from the clocks and reported once.
async fn numbered_clocks(
    entries: &[Entry],
    hosts: &Hosts,
    notes: &mut Notes,
) -> Vec<Vec<(u32, u64)>> {
    let mut unknown: Vec<&str> = Vec::new();
    let mut all = Vec::with_capacity(entries.len());
    for entry in entries {
        checkpoint(all.len()).await;
        let mut clock = Vec::new();
        for (name, count) in entry.clock.iter().flatten().filter(|(_, count)| *count > 0) {
            match hosts.find(entries, name) {
                Some(host) => clock.push((host, *count)),
                None if unknown.len() >= 1_000 || unknown.contains(&name.as_str()) => {}
                None => {
                    unknown.push(name);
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

    /// Reports missing and duplicate counts in a lane.
    fn report_gaps(&self, lane: &[(u64, u32)], notes: &mut Notes) {
        let has_count = |at: u32| self.entries[at as usize].own_count().is_some();
        let Some((first, at)) = lane.first().filter(|(_, at)| has_count(*at)) else { return };
        let host = excerpt(&self.entries[*at as usize].host);
        match first {
            1 => {}
            0 => notes.add_remark("dense from zero", self.line(*at), || {
                format!(
                    "{host} counts its events from 0, but in other clocks 0 means none, so a \
                     message from its first event has no arrow."
                )
            }),
            _ => notes.add_remark("late start", self.line(*at), || {
                format!("the log of {host} begins with its event {first}.")
            }),
        }
        for pair in lane.windows(2) {
            let ((before, earlier), (count, at)) = (pair[0], pair[1]);
            if !has_count(at) || count - before == 1 {
                continue;
            }
            let (line, other) = (self.line(at), self.location(earlier));
            match count - before {
                0 => notes.add_contradiction(line, || {
                    format!("this is event {count} of {host}, and so is {other}.")
                }),
                _ => notes.add_remark("gap", line, || {
                    let missing = count - before - 1;
                    let events = if missing == 1 { "event is" } else { "events are" };
                    format!("before this one {missing} {events} missing that {host} counts.")
                }),
            }
        }
    }

    /// Repairs counts in the clocks of `host` that are too high. A count is suspect if the host's
    /// next clock has a lower count in the same component. If `is_outlier` confirms the error, the
    /// lower count replaces the suspect one.
    ///
    /// Arrows are drawn only where a count reaches a new maximum, so without this repair one wrong
    /// digit would hide the later messages from that sender.
    async fn lower_outliers(&mut self, host: usize, notes: &mut Notes) {
        let mut lane = self.lanes[host].clone();
        lane.retain(|at| self.entries[*at as usize].own_count().is_some());
        for (step, pair) in lane.windows(2).rev().enumerate() {
            checkpoint(step).await;
            let [at, next] = [pair[0], pair[1]];
            for index in 0..self.clocks[at as usize].len() {
                let (other, count) = self.clocks[at as usize][index];
                let lower = count_of(&self.clocks[next as usize], other);
                if lower < count && self.is_outlier(at, (other, count), lower) {
                    notes.add_contradiction(self.line(at), || {
                        format!(
                            "{} cannot know {} of {} yet, and in {} it knows {lower}. The \
                             diagram takes {lower} here, too.",
                            excerpt(self.name(host)),
                            pluralize(count, "event"),
                            excerpt(self.name(other as usize)),
                            self.location(next),
                        )
                    });
                    self.clocks[at as usize][index].1 = lower;
                }
            }
            self.clocks[at as usize].retain(|(_, count)| *count > 0);
        }
    }

    /// Whether entry `at` is wrong in claiming to have seen event number `count` of host `other`.
    /// The entry that follows `at` in its lane claims less: its count for `other` is `lower`.
    fn is_outlier(&mut self, at: u32, (other, count): (u32, u64), lower: u64) -> bool {
        // The next clock may simply omit `other`, which gives a `lower` of 0. It is evidence
        // against `count` only if it states a lower count explicitly.
        let is_denied = lower > 0;
        let Ok(index) = self.counts[other as usize].binary_search(&count) else { return is_denied };
        let theirs = &self.clocks[self.lanes[other as usize][index] as usize];
        let (host, ours) = (self.hosts.of_entry[at as usize], &self.clocks[at as usize]);
        let comes_later = count_of(theirs, host) >= count_of(ours, host).max(1);
        if comes_later || !is_denied || self.work > WORK_MAX {
            return comes_later;
        }
        self.work += theirs.len();
        theirs.iter().any(|(third, count)| *count > count_of(ours, *third))
    }

    /// Adds the edges that end at the entries of `host`, and reports counts that decrease.
    ///
    /// `scratch` is (`known`, `slots`). Both are indexed by host and must be all zeros on entry.
    /// `known` tracks the highest count that `host` has seen of each other host, and `slots` is
    /// working space for `connect`.
    async fn connect_lane(
        &mut self,
        host: usize,
        scratch: (&mut [u64], &mut [u32]),
        notes: &mut Notes,
    ) {
        let (known, slots) = scratch;
        let (mut seen, mut before) = (0, None);
        for index in 0..self.lanes[host].len() {
            checkpoint(index).await;
            let at = self.lanes[host][index];
            if self.entries[at as usize].clock.is_none() {
                continue;
            }
            // The possible senders, one for each count that has increased. Each is a tuple of the
            // other host, its new count, and the index of its entry with that count.
            let mut advanced: Vec<(u32, u64, u32)> = Vec::new();
            let (mut present, mut decreased) = (0, None);
            let clock = std::mem::take(&mut self.clocks[at as usize]);
            for (other, count) in &clock {
                let previous = known[*other as usize];
                if *other as usize == host {
                    continue;
                }
                present += 1;
                if *count < previous {
                    decreased = decreased.or(Some((*other, *count, previous)));
                } else if *count > previous {
                    seen += usize::from(previous == 0);
                    known[*other as usize] = *count;
                    advanced.extend(self.find_sender(at, *other as usize, *count, notes));
                }
            }
            if present < seen && decreased.is_none() && self.work < WORK_MAX {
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
            self.connect(at, host, &advanced, (&*known, &mut *slots), notes);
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

    /// Adds an arrow to entry `at` from each possible sender in `advanced`. A sender gets no arrow
    /// if another sender's clock already includes it (transitive reduction).
    ///
    /// Also reports a contradiction if a sender knows of an event that `at` does not.
    fn connect(
        &mut self,
        at: u32,
        host: usize,
        advanced: &[(u32, u64, u32)],
        (known, slots): (&[u64], &mut [u32]),
        notes: &mut Notes,
    ) {
        let mut is_implied = vec![false; advanced.len()];
        for (index, (other, ..)) in (1..).zip(advanced) {
            slots[*other as usize] = index;
        }
        let mut contradiction = None;
        for (other, _, from) in advanced {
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
                } else if index > 0 && advanced[index - 1].1 == *count {
                    is_implied[index - 1] = true;
                }
            }
        }
        advanced.iter().for_each(|(other, ..)| slots[*other as usize] = 0);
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
        let arrows = advanced.iter().zip(&is_implied).filter(|(_, is_implied)| !**is_implied);
        let arrow = |((_, _, from), _): (&(u32, u64, u32), &bool)| Edge {
            from: *from,
            to: at,
            kind: EdgeKind::Message,
        };
        self.edges.extend(arrows.map(arrow));
    }
}
