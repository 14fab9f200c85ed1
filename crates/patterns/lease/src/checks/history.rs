//! The record of a run that the guarantees and metrics read: holders, tokens, prices, trades and
//! clock rates. It defines what counts as a stale trade, a late write and a takeover, and measures
//! how long the lease has no holder after a crash.
//!
//! The history is built from faults and from the notes that nodes report. All timestamps are in the
//! simulator's true time, not on a node's clock.

use super::failover::Failover;
use super::ledger::Ledger;
use crate::engine::message::{Loss, Note, SHARES, Tenure};
use crate::engine::roles::FIRST_PRICE;
use lesson::kit::history::DisplayOnly;
use sim::sorted::{SortedMap, SortedSet};
use sim::{Fault, NodeId, OpId, Span, Time};

/// The recorded history of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct History {
    now: Time,
    /// Every price after the initial one, in order.
    prices: Vec<i64>,
    /// For each pending read, the length of `prices` when the read began.
    pending_reads: SortedMap<OpId, u32>,
    /// Trade statistics, including stale trades.
    pub(crate) trades: Trades,
    /// The outcomes of writes at the store.
    pub(crate) writes: Writes,
    /// The record of lease holders.
    pub(crate) holders: Holders,
    rates: SortedMap<NodeId, Rates>,
    /// The write that set the current price, if it was a `LateWrite`.
    late: DisplayOnly<Option<LateWrite>>,
    ledger: DisplayOnly<Ledger>,
    /// Only a goal reads this, and model checks report no goals.
    pub(super) failover: DisplayOnly<Failover>,
    /// The node and the price of the update that the latest note started, if it started one.
    pub(super) starting: Option<(NodeId, i64)>,
}

/// A write that the store accepted although it came from a node other than the latest holder, or
/// had a lower token than the previous write.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) struct LateWrite {
    pub(crate) by: NodeId,
    /// Its token, or 0 if it had none.
    pub(crate) token: u32,
    /// The price that this write replaced.
    pub(crate) replaced: i64,
    /// Whether the replaced price had been set with a higher token.
    pub(crate) is_out_of_order: bool,
}

/// The range of rates that a clock was set to during the run, in parts per million.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Rates {
    /// The slowest rate.
    pub(crate) slowest: u32,
    /// The fastest rate.
    pub(crate) fastest: u32,
    /// Whether the clock also ran at its initial rate, which `slowest` and `fastest` do not
    /// include.
    pub(crate) at_first: InitialRate,
}

/// Whether a clock actually ran at its initial rate, or had that rate replaced at the very start.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum InitialRate {
    /// The clock ran at its initial rate.
    Ran,
    /// The rate was replaced at time 0.
    Replaced,
}

/// Trade statistics.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Trades {
    /// Total number of trades.
    pub(crate) made: u32,
    /// Number of stale trades. A trade is stale if its price was not the current one at any moment
    /// between the trader's request and the trade.
    pub(crate) stale: u32,
    /// Total error of the stale trades in dollars: the sum of the absolute price differences,
    /// multiplied by the number of shares per trade.
    pub(crate) off: i64,
    /// For each trader, the number of stale trades and their total error in dollars.
    by_trader: SortedMap<NodeId, (u32, i64)>,
    /// The first stale trade.
    pub(crate) first: Option<StaleTrade>,
}

/// A trade at an outdated price.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct StaleTrade {
    /// The price paid.
    pub(crate) paid: i64,
    /// The node that quoted the price.
    pub(crate) at: NodeId,
    /// The true price at the time of the trade.
    pub(crate) is: i64,
}

/// Statistics and anomalies of writes at the store.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Writes {
    /// Number of accepted writes.
    pub(crate) accepted: u32,
    /// Number of rejected writes.
    pub(crate) rejected: u32,
    /// The token of the last accepted write.
    pub(super) last_token: u32,
    /// The highest token that the store has seen.
    highest: u32,
    /// The first accepted write whose token was lower than that of the previous accepted write.
    pub(crate) disorder: Option<StaleWrite>,
    /// The first accepted write whose token was lower than the highest that the store had seen.
    /// The store also sees tokens in reads (`Load` messages).
    pub(crate) outdated: Option<StaleWrite>,
    /// The first update that a node began without the lease: the node and the new price.
    pub(crate) unleased: Option<(NodeId, i64)>,
}

/// A write that the store accepted although it had already seen a higher token.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct StaleWrite {
    /// The price that it set.
    pub(crate) price: i64,
    /// Its token, or 0 if it had none.
    pub(crate) token: u32,
    /// The earlier, higher token.
    pub(crate) higher: u32,
}

/// The record of which nodes held the lease, and when.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Holders {
    /// The moment at which each current holder acquired the lease.
    since: SortedMap<NodeId, Time>,
    /// The holder with the highest token so far, and that token. Used only for captions.
    highest: DisplayOnly<Option<(NodeId, u32)>>,
    /// The latest node to acquire the lease, its token, and the reason why it lost the lease, if it
    /// reported one.
    last_holder: Option<(NodeId, u32, Option<Loss>)>,
    /// The moment at which the holder crashed. It is reset to `None` once a node holds the lease
    /// again.
    pub(super) vacant_since: Option<Time>,
    /// The paused nodes, which do not count as holders when the time without one is measured.
    paused: DisplayOnly<SortedSet<NodeId>>,
    /// For each crash of a holder, how long it took until a node held the lease again.
    pub(crate) gaps: Vec<Span>,
    /// The moment of each holder's last renewal request.
    last_renewal: SortedMap<NodeId, Time>,
    /// The sum and the count of the intervals between renewals.
    pub(crate) renewals: (Span, u32),
    /// The first case of a token that did not increase: the new holder and the previous holder,
    /// each with its token.
    pub(crate) lower: Option<[(NodeId, u32); 2]>,
    /// The first node to take over from a holder that did not release the lease.
    pub(crate) taken_over: Option<NodeId>,
}

impl History {
    pub(crate) fn record(&mut self, now: Time, who: NodeId, note: &Note) {
        self.now = now;
        self.ledger.0.record(now, note);
        self.failover.0.record(who, note);
        self.starting = match note {
            Note::Checked { price, .. } | Note::Unchecked { price, .. } => Some((who, *price)),
            _ => None,
        };
        match note {
            Note::Holds { token, tenure: Tenure::New, .. } => self.holders.begin(now, who, *token),
            Note::Holds { token, tenure: Tenure::Renewed, .. } => {
                self.holders.resume(now, who, *token)
            }
            Note::Lost { why, .. } => self.holders.end(who, Some(*why)),
            Note::Renewing { .. } => self.holders.renew(now, who),
            Note::Changed { price, .. } => self.prices.push(*price),
            Note::Stored { .. } => self.writes.accepted += 1,
            Note::Unchecked { price, .. } if !self.holders.since.contains_key(&who) => {
                self.writes.unleased.get_or_insert((who, *price));
            }
            Note::Accepted { op, price, token } => {
                let is_out_of_order = *token < self.writes.last_token;
                let is_late = is_out_of_order || !self.holders.was_last(op.node);
                let late = LateWrite {
                    by: op.node,
                    token: *token,
                    replaced: self.price(),
                    is_out_of_order,
                };
                self.late = DisplayOnly(is_late.then_some(late));
                self.prices.push(*price);
                self.writes.accept(*price, *token);
            }
            Note::Rejected { .. } => self.writes.rejected += 1,
            Note::Fenced { token } => self.writes.highest = self.writes.highest.max(*token),
            Note::Asked { op, .. } => {
                self.pending_reads.insert(*op, self.prices.len() as u32);
            }
            Note::Traded { op, at, price } => self.trade(*op, *at, *price),
            _ => {}
        }
    }

    pub(crate) fn record_fault(&mut self, now: Time, fault: &Fault) {
        self.failover.0.record_fault(fault, self.holders.since.keys().copied());
        match fault {
            Fault::Pause(who) => {
                self.holders.paused.0.insert(*who);
            }
            Fault::Resume(who) | Fault::Restart(who) => {
                self.holders.paused.0.remove(who);
            }
            Fault::Crash(who) => self.holders.crash(now, *who),
            Fault::Clock(who, _, rate) => self.record_rate(now, *who, *rate),
            _ => {}
        }
    }

    fn record_rate(&mut self, now: Time, who: NodeId, rate: u32) {
        let only = |initial| Rates { slowest: rate, fastest: rate, at_first: initial };
        if now == Time(0) {
            self.rates.insert(who, only(InitialRate::Replaced));
            return;
        }
        let rates = self.rates.entry(who).or_insert(only(InitialRate::Ran));
        rates.slowest = rates.slowest.min(rate);
        rates.fastest = rates.fastest.max(rate);
    }

    fn trade(&mut self, op: OpId, at: NodeId, paid: i64) {
        let start_index =
            self.pending_reads.remove(&op).map_or(self.prices.len(), |before| before as usize);
        self.trades.made += 1;
        let price_at_start =
            start_index.checked_sub(1).map_or(FIRST_PRICE, |last| self.prices[last]);
        if price_at_start == paid || self.prices[start_index..].contains(&paid) {
            return;
        }
        let current = self.price();
        self.trades.stale += 1;
        let error = (paid - current).abs() * SHARES;
        self.trades.off += error;
        let (count, sum) = self.trades.by_trader.entry(op.node).or_insert((0, 0));
        (*count, *sum) = (*count + 1, *sum + error);
        self.trades.first.get_or_insert(StaleTrade { paid, at, is: current });
    }

    /// Returns the current price.
    pub(crate) fn price(&self) -> i64 {
        self.prices.last().copied().unwrap_or(FIRST_PRICE)
    }

    /// Whether the latest update set a price that differs from the one before it.
    pub(crate) fn has_new_price(&self) -> bool {
        self.prices.iter().rev().nth(1).copied().unwrap_or(FIRST_PRICE) != self.price()
    }

    /// Returns the write that set the current price, if it was a `LateWrite`.
    pub(crate) fn late_write(&self) -> Option<LateWrite> {
        self.late.0
    }

    /// Returns the prices in the order in which the store recorded them.
    pub(crate) fn ledger(&self) -> &Ledger {
        &self.ledger.0
    }

    /// Returns the true time of the last note.
    pub(crate) fn now(&self) -> Time {
        self.now
    }

    /// Returns the slowest and the fastest rate at which the clock of `who` ran, in parts per
    /// million. `initial` is its initial rate.
    pub(crate) fn rates(&self, who: NodeId, initial: u32) -> (u32, u32) {
        match self.rates.get(&who) {
            None => (initial, initial),
            Some(Rates { slowest, fastest, at_first: InitialRate::Replaced }) => {
                (*slowest, *fastest)
            }
            Some(Rates { slowest, fastest, at_first: InitialRate::Ran }) => {
                (initial.min(*slowest), initial.max(*fastest))
            }
        }
    }
}

impl Trades {
    /// Returns the number of this trader's stale trades and their total error in dollars, if there
    /// were any.
    pub(crate) fn of(&self, who: NodeId) -> Option<(u32, i64)> {
        self.by_trader.get(&who).copied()
    }
}

impl Writes {
    fn accept(&mut self, price: i64, token: u32) {
        self.accepted += 1;
        let lower = |higher| StaleWrite { price, token, higher };
        if token < self.last_token {
            self.disorder.get_or_insert(lower(self.last_token));
        }
        if token < self.highest {
            self.outdated.get_or_insert(lower(self.highest));
        }
        self.last_token = token;
        self.highest = self.highest.max(token);
    }
}

impl Holders {
    /// Whether `who` was the latest node to acquire the lease.
    pub(crate) fn was_last(&self, who: NodeId) -> bool {
        self.last_holder.is_some_and(|(last, ..)| last == who)
    }

    /// Returns the holder with the highest token so far, if that token is higher than `token`.
    pub(crate) fn newer_than(&self, token: u32) -> Option<(NodeId, u32)> {
        self.highest.0.filter(|(_, highest)| *highest > token)
    }

    fn begin(&mut self, now: Time, who: NodeId, token: u32) {
        if let Some((other, last, why)) = self.last_holder {
            if token <= last {
                self.lower.get_or_insert([(who, token), (other, last)]);
            }
            if other != who && why != Some(Loss::Released) {
                self.taken_over.get_or_insert(who);
            }
        }
        if let Some(since) = self.vacant_since.take() {
            self.gaps.push(now.since(since));
        }
        if self.highest.0.is_none_or(|(_, highest)| highest < token) {
            self.highest = DisplayOnly(Some((who, token)));
        }
        self.last_holder = Some((who, token, None));
        self.since.insert(who, now);
        self.last_renewal.remove(&who);
    }

    /// Records a granted renewal. If the grant arrived after the node had stepped down, the node
    /// becomes a holder again.
    fn resume(&mut self, now: Time, who: NodeId, token: u32) {
        if self.since.contains_key(&who) {
            return;
        }
        if let Some((other, last, _)) = self.last_holder
            && other != who
            && token <= last
        {
            self.lower.get_or_insert([(who, token), (other, last)]);
        }
        if let Some(since) = self.vacant_since.take() {
            self.gaps.push(now.since(since));
        }
        self.since.insert(who, now);
    }

    fn end(&mut self, who: NodeId, why: Option<Loss>) {
        self.since.remove(&who);
        self.last_renewal.remove(&who);
        if let Some((last, _, end)) = &mut self.last_holder
            && *last == who
        {
            *end = why;
        }
    }

    fn crash(&mut self, now: Time, who: NodeId) {
        if self.since.contains_key(&who) {
            self.end(who, None);
            if self.since.keys().all(|other| self.paused.0.contains(other)) {
                self.vacant_since.get_or_insert(now);
            }
        }
    }

    fn renew(&mut self, now: Time, who: NodeId) {
        if let Some(before) = self.last_renewal.insert(who, now) {
            let (total, count) = self.renewals;
            self.renewals = (Span(total.0 + now.since(before).0), count + 1);
        }
    }
}
