//! The record of a run that `guarantees.rs` and `measures.rs` read: price updates, sub-queries and
//! query results, and totals such as failovers, cache hits and lost money.

use crate::engine::answer::Answer;
use crate::engine::message::{Note, SubId, Tick, Why};
use lesson::kit::history::DisplayOnly;
use sim::sorted::{SortedMap, SortedSet};
use sim::{LocalTime, NodeId, Span, Time};
use std::rc::Rc;

/// The entry that stands for a feed's initial prices. It comes first in a feed's own list of
/// updates, but `History::ticks` leaves it out.
pub(crate) const INITIAL_TICK: Tick = Tick { at: LocalTime(0), jump: 0 };

/// The global history that the guarantees and metrics are computed from.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct History {
    /// Each feed's updates after its initial prices, by source.
    pub(crate) ticks: SortedMap<u8, Vec<Tick>>,
    /// The events for the guarantees to check. Holds only those of the last step that emitted a
    /// note.
    pub(crate) events: Vec<Event>,
    /// Statistics of the run so far.
    pub(crate) stats: Stats,
    /// Whether a clock has been changed, so that the times of two nodes are not comparable.
    pub(crate) skewed: bool,
    /// The time of the latest note. Cards use it as the current time when they compute ages.
    pub(crate) now: DisplayOnly<Time>,
    /// The nodes that each open sub-query was sent to, by query number and sub-query index.
    asked: SortedMap<(u32, u8), SortedSet<NodeId>>,
    /// The sources that the engine has given up on, each with the nodes that it had asked.
    pub(crate) given_up: SortedSet<(u8, SortedSet<NodeId>)>,
}

/// An event that the guarantees check.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Event {
    /// A sub-query was sent to the source with this index.
    Sent(SubId, u8),
    /// A query has a result.
    Answered(Rc<Answer>),
    /// A replica applied an update with an older timestamp than that of its data.
    Regressed(NodeId),
    /// A feed's primary, which acts as the stock exchange, executed a sell order a second time.
    SoldAgain(NodeId),
}

/// Statistics of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Stats {
    /// The send time of each unanswered query, in simulation time, by query number.
    pub(crate) open: SortedMap<u32, Time>,
    /// The latency of each finished query, as seen by the portfolio manager who sent it.
    pub(crate) latencies: Vec<Span>,
    /// The results that the manager has received, one for each query.
    pub(crate) results: DisplayOnly<Vec<Rc<Answer>>>,
    /// The time at which the first query was sent.
    pub(crate) first: Option<Time>,
    /// The time at which the last result arrived.
    pub(crate) last: Option<Time>,
    /// Number of sub-query attempts sent.
    pub(crate) sent: u32,
    /// Number of attempts that were hedged requests.
    pub(crate) hedged: u32,
    /// Number of attempts that followed a timeout or a rejection.
    pub(crate) failed_over: u32,
    /// Number of sub-queries served from the cache or the central copy.
    pub(crate) cache_hits: u32,
    /// Number of sales.
    pub(crate) sold: u32,
    /// The manager's total loss in cents: the amount that she expected from her sales minus the
    /// amount that she received. Her expectation is based on the prices in her query results.
    pub(crate) lost: i64,
    /// Size of the last central copy, in bytes.
    pub(crate) copied: u64,
}

impl History {
    pub(crate) fn record(&mut self, now: Time, who: NodeId, note: &Note) {
        self.now = DisplayOnly(now);
        let stats = &mut self.stats;
        match note {
            Note::Ticked { source, jump, at, .. } => {
                let tick = Tick { at: *at, jump: *jump };
                self.ticks.entry(*source).or_default().push(tick);
            }
            Note::Asked { op } => {
                stats.open.insert(op.number, now);
                stats.first.get_or_insert(now);
            }
            Note::Sent { id, source, to, why } => {
                stats.sent += 1;
                stats.hedged += u32::from(*why == Why::Hedged);
                stats.failed_over += u32::from(matches!(why, Why::TimedOut | Why::Rejected));
                self.events.push(Event::Sent(*id, *source));
                let asked = self.asked.entry((id.query, id.sub_query)).or_default();
                // A query that is run again reuses its ids.
                if *why == Why::First {
                    asked.clear();
                }
                asked.insert(*to);
            }
            Note::RowsReceived { id, .. } => {
                self.asked.remove(&(id.query, id.sub_query));
            }
            Note::Missing { id, source } => {
                let asked = self.asked.remove(&(id.query, id.sub_query));
                self.given_up.insert((*source, asked.unwrap_or_default()));
            }
            Note::CacheHit { .. } => stats.cache_hits += 1,
            Note::Answered { answer } => self.events.push(Event::Answered(answer.clone())),
            Note::Received { op, answer } => {
                stats.results.0.push(answer.clone());
                if let Some(sent_at) = stats.open.remove(&op.number) {
                    stats.latencies.push(now.since(sent_at));
                }
                stats.last = Some(now);
            }
            Note::Sold { shares, expected, paid, .. } => {
                stats.sold += 1;
                stats.lost += (expected - paid) * shares;
            }
            Note::Copied { bytes, .. } => stats.copied = *bytes,
            Note::Regressed { .. } => self.events.push(Event::Regressed(who)),
            Note::SoldAgain { .. } => self.events.push(Event::SoldAgain(who)),
            _ => {}
        }
    }

    /// Returns a source's price updates up to `version`. Version 1 is `INITIAL_TICK` alone. Returns
    /// all updates if the source never reached that version.
    pub(crate) fn version(&self, source: u8, version: u32) -> Vec<Tick> {
        let later = self.ticks.get(&source).map_or(&[][..], Vec::as_slice);
        let all = [INITIAL_TICK].into_iter().chain(later.iter().copied());
        all.take(version as usize).collect()
    }

    /// Returns the start and the end of the interval in which a version of a source was current.
    /// The first version starts at `i64::MIN`, and the newest one ends at `i64::MAX`.
    pub(crate) fn validity(&self, source: u8, version: u32) -> (LocalTime, LocalTime) {
        let later = self.ticks.get(&source).map_or(&[][..], Vec::as_slice);
        let at = |index: usize| later.get(index).map(|tick| tick.at);
        let from = (version as usize).checked_sub(2).and_then(at).unwrap_or(LocalTime(i64::MIN));
        let to = (version as usize).checked_sub(1).and_then(at).unwrap_or(LocalTime(i64::MAX));
        (from, to)
    }

    /// Returns whether all these `(source, version)` pairs were current at one common moment.
    pub(crate) fn is_consistent(&self, versions: impl Iterator<Item = (u8, u32)>) -> bool {
        let (mut from, mut to) = (LocalTime(i64::MIN), LocalTime(i64::MAX));
        for (source, version) in versions {
            let validity = self.validity(source, version);
            (from, to) = (from.max(validity.0), to.min(validity.1));
        }
        // The intervals are closed: at the instant of an update, a source may read either the old
        // or the new price.
        from <= to
    }
}
