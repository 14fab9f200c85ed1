//! What is known of a run in true time, by all that was announced: holders, tokens, prices, trades,
//! clocks. The material of the guarantees.

use super::message::{Loss, Note, SHARES, Tenure};
use super::roles::FIRST_PRICE;
use crate::patterns::kit::history::Shown;
use crate::sim::sorted::SortedMap;
use crate::sim::{Fault, NodeId, OpId, Span, Time};

/// What has happened.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct History {
    now: Time,
    /// Every price there was after the first.
    prices: Vec<i64>,
    /// For every open question, how many of these there were when it was asked.
    asked: SortedMap<OpId, u32>,
    /// Trades, and what was wrong with those at a price that was no longer the price.
    pub trades: Trades,
    /// What became of writes at the store.
    pub writes: Writes,
    /// Who held when.
    pub holders: Holders,
    rates: SortedMap<NodeId, Rates>,
    /// The write that set the current price, if it was late.
    late: Shown<Option<LateWrite>>,
}

/// A write that the store accepted from a node other than the latest holder.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(super) struct LateWrite {
    pub(super) by: NodeId,
    /// Its token, or 0 if it had none.
    pub(super) token: u32,
    /// The price before it.
    pub(super) replaced: i64,
    /// Whether that price had been set with a higher token.
    pub(super) is_out_of_order: bool,
}

/// The rates that a clock was set to while it ran, in parts per million.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub struct Rates {
    /// The slowest.
    pub slowest: u32,
    /// The fastest.
    pub fastest: u32,
    /// Whether it ran as it was at first.
    pub at_first: AtFirst,
}

/// Whether a clock ran as it was set at first.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub enum AtFirst {
    /// It did.
    Ran,
    /// It was set to something else before any time had passed.
    Replaced,
}

/// Trades.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Trades {
    /// Trades in all.
    pub made: u32,
    /// Trades at a price that was not the price at any moment since the trader asked.
    pub stale: u32,
    /// By how many dollars stale trades were off, all together.
    pub off: i64,
    /// Stale trades of each trader, and by how many dollars they were off.
    by: SortedMap<NodeId, (u32, i64)>,
    /// The first stale trade.
    pub first: Option<Stale>,
}

/// A trade at a price that was no longer the price.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub struct Stale {
    /// What was paid.
    pub paid: i64,
    /// Which node showed that.
    pub at: NodeId,
    /// The price by then.
    pub is: i64,
}

/// Writes at the store.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Writes {
    /// So many were accepted.
    pub accepted: u32,
    /// So many were rejected.
    pub rejected: u32,
    /// The token of the last that was accepted.
    last: u32,
    /// The highest token that the store has seen.
    highest: u32,
    /// The first write accepted after one with a higher token.
    pub disorder: Option<Lower>,
    /// The first write accepted with a token lower than the highest that the store had seen.
    pub outdated: Option<Lower>,
    /// The first update that a node began without the lease.
    pub unleased: Option<(NodeId, i64)>,
}

/// A write that was accepted although there had been a higher token.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub struct Lower {
    /// The price that it set.
    pub price: i64,
    /// Its token; 0 where it had none.
    pub token: u32,
    /// The higher one.
    pub higher: u32,
}

/// Holders.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Holders {
    /// Since when each node that holds does so.
    since: SortedMap<NodeId, Time>,
    /// The node that has begun to hold with the highest token, and that token; for the story.
    highest: Shown<Option<(NodeId, u32)>>,
    /// The last that began to hold, with its token, and why it held no longer, if it said so.
    last: Option<(NodeId, u32, Option<Loss>)>,
    /// When the holder crashed, if nobody has held since.
    vacant: Option<Time>,
    /// How long nobody held, after each crash of a holder.
    pub gaps: Vec<Span>,
    /// When each last asked for a renewal.
    renewed: SortedMap<NodeId, Time>,
    /// The time between renewals, all together, and how many such times there are.
    pub renewals: (Span, u32),
    /// The first new holder whose token is not higher than that of the last one, each with its
    /// token.
    pub lower: Option<[(NodeId, u32); 2]>,
    /// The first node that has taken over from a holder which did not give the lease back.
    pub taken_over: Option<NodeId>,
}

impl History {
    pub(super) fn record(&mut self, now: Time, who: NodeId, note: &Note) {
        self.now = now;
        match note {
            Note::Holds { token, tenure: Tenure::New, .. } => self.holders.begin(now, who, *token),
            Note::Holds { tenure: Tenure::Renewed, .. } => self.holders.resume(now, who),
            Note::Lost { why, .. } => self.holders.end(who, Some(*why)),
            Note::Renewing { .. } => self.holders.renew(now, who),
            Note::Changed { price, .. } => self.prices.push(*price),
            Note::Stored { .. } => self.writes.accepted += 1,
            Note::Unchecked { price, .. } if !self.holders.since.contains_key(&who) => {
                self.writes.unleased.get_or_insert((who, *price));
            }
            Note::Accepted { op, price, token } => {
                let is_out_of_order = *token < self.writes.last;
                let is_late = is_out_of_order || !self.holders.was_last(op.at);
                let late =
                    LateWrite { by: op.at, token: *token, replaced: self.price(), is_out_of_order };
                self.late = Shown(is_late.then_some(late));
                self.prices.push(*price);
                self.writes.accept(*price, *token);
            }
            Note::Rejected { .. } => self.writes.rejected += 1,
            Note::Fenced { token } => self.writes.highest = self.writes.highest.max(*token),
            Note::Asked { op, .. } => {
                self.asked.insert(*op, self.prices.len() as u32);
            }
            Note::Traded { op, at, price } => self.trade(*op, *at, *price),
            _ => {}
        }
    }

    pub(super) fn befalls(&mut self, now: Time, fault: &Fault) {
        match fault {
            Fault::Crash(who) => self.holders.crash(now, *who),
            Fault::Clock(who, _, rate) => self.rated(now, *who, *rate),
            _ => {}
        }
    }

    fn rated(&mut self, now: Time, who: NodeId, rate: u32) {
        let only = |at_first| Rates { slowest: rate, fastest: rate, at_first };
        if now == Time(0) {
            self.rates.insert(who, only(AtFirst::Replaced));
            return;
        }
        let rates = self.rates.entry(who).or_insert(only(AtFirst::Ran));
        rates.slowest = rates.slowest.min(rate);
        rates.fastest = rates.fastest.max(rate);
    }

    fn trade(&mut self, op: OpId, at: NodeId, paid: i64) {
        let asked = self.asked.remove(&op).map_or(self.prices.len(), |before| before as usize);
        self.trades.made += 1;
        let was = asked.checked_sub(1).map_or(FIRST_PRICE, |last| self.prices[last]);
        if was == paid || self.prices[asked..].contains(&paid) {
            return;
        }
        let is = self.price();
        self.trades.stale += 1;
        let off = (paid - is).abs() * SHARES;
        self.trades.off += off;
        let (count, sum) = self.trades.by.entry(op.at).or_insert((0, 0));
        (*count, *sum) = (*count + 1, *sum + off);
        self.trades.first.get_or_insert(Stale { paid, at, is });
    }

    /// The price now.
    pub fn price(&self) -> i64 {
        self.prices.last().copied().unwrap_or(FIRST_PRICE)
    }

    /// Returns the write that set the current price, if it was late.
    pub(super) fn late_write(&self) -> Option<LateWrite> {
        self.late.0
    }

    /// The true time of the last announcement.
    pub fn now(&self) -> Time {
        self.now
    }

    /// The slowest and the fastest rate at which the clock of `who` ran, if it was ever set; at
    /// first it ran at `first`.
    pub fn rates(&self, who: NodeId, first: u32) -> (u32, u32) {
        match self.rates.get(&who) {
            None => (first, first),
            Some(Rates { slowest, fastest, at_first: AtFirst::Replaced }) => (*slowest, *fastest),
            Some(Rates { slowest, fastest, at_first: AtFirst::Ran }) => {
                (first.min(*slowest), first.max(*fastest))
            }
        }
    }
}

impl Trades {
    /// How many stale trades this trader made, if any, and by how many dollars they were off.
    pub fn of(&self, who: NodeId) -> Option<(u32, i64)> {
        self.by.get(&who).copied()
    }
}

impl Writes {
    fn accept(&mut self, price: i64, token: u32) {
        self.accepted += 1;
        let lower = |higher| Lower { price, token, higher };
        if token < self.last {
            self.disorder.get_or_insert(lower(self.last));
        }
        if token < self.highest {
            self.outdated.get_or_insert(lower(self.highest));
        }
        self.last = token;
        self.highest = self.highest.max(token);
    }
}

impl Holders {
    /// Whether this node was the last that began to hold.
    pub(super) fn was_last(&self, who: NodeId) -> bool {
        self.last.is_some_and(|(last, ..)| last == who)
    }

    /// The node that has begun to hold with the highest token, if that is higher than this one.
    pub(super) fn after(&self, token: u32) -> Option<(NodeId, u32)> {
        self.highest.0.filter(|(_, highest)| *highest > token)
    }

    fn begin(&mut self, now: Time, who: NodeId, token: u32) {
        if let Some((other, last, why)) = self.last {
            if token <= last {
                self.lower.get_or_insert([(who, token), (other, last)]);
            }
            if other != who && why != Some(Loss::Released) {
                self.taken_over.get_or_insert(who);
            }
        }
        if let Some(since) = self.vacant.take() {
            self.gaps.push(now.since(since));
        }
        if self.highest.0.is_none_or(|(_, highest)| highest < token) {
            self.highest = Shown(Some((who, token)));
        }
        self.last = Some((who, token, None));
        self.since.insert(who, now);
        self.renewed.remove(&who);
    }

    /// Holds on, perhaps by an answer that came after it had stepped down.
    fn resume(&mut self, now: Time, who: NodeId) {
        if self.since.contains_key(&who) {
            return;
        }
        if let Some(since) = self.vacant.take() {
            self.gaps.push(now.since(since));
        }
        self.since.insert(who, now);
    }

    fn end(&mut self, who: NodeId, why: Option<Loss>) {
        self.since.remove(&who);
        self.renewed.remove(&who);
        if let Some((last, _, end)) = &mut self.last
            && *last == who
        {
            *end = why;
        }
    }

    fn crash(&mut self, now: Time, who: NodeId) {
        if self.since.contains_key(&who) {
            self.end(who, None);
            if self.since.is_empty() {
                self.vacant = Some(now);
            }
        }
    }

    fn renew(&mut self, now: Time, who: NodeId) {
        if let Some(before) = self.renewed.insert(who, now) {
            let (total, count) = self.renewals;
            self.renewals = (Span(total.0 + now.since(before).0), count + 1);
        }
    }
}
