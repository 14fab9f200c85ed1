//! The protocol's messages, timers, commands and notes. `text/events.rs` describes each message and
//! note.

use super::answer::Answer;
use super::relation::Relation;
use super::split::Request;
use sim::{LocalTime, NodeId, OpId, Span};
use std::rc::Rc;

/// Identifies one attempt of a sub-query.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct SubId {
    /// The query's number. It is 0 if the engine is refreshing its central copy of the sources'
    /// tables.
    pub(crate) query: u32,
    /// Index of the sub-query within the query.
    pub(crate) sub_query: u8,
    /// The attempt number, starting at 1.
    pub(crate) attempt: u8,
}

impl SubId {
    /// Returns the zero-based index of the attempt.
    pub(crate) fn attempt_index(self) -> usize {
        usize::from(self.attempt.max(1) - 1)
    }
}

/// The freshness requirement of a sub-query.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Bound {
    /// Maximum age of the data when it is read.
    pub(crate) age: Option<Span>,
    /// If set, the source must read its data as it was at this time.
    pub(crate) at: Option<LocalTime>,
}

/// An update of a feed's prices.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Tick {
    /// The time of the update, on the primary's clock.
    pub(crate) at: LocalTime,
    /// The change of all of the feed's prices in percent, on top of each price's random walk.
    pub(crate) jump: i32,
}

/// A message.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// Manager to engine: run the query.
    Ask { number: u32 },
    /// Engine to source: run a sub-query.
    Query { id: SubId, query: Rc<Request>, bound: Bound },
    /// Source to engine: the rows that answer a sub-query.
    ///
    /// - `version`: the version of the data that was read.
    /// - `since`: when that version became current.
    /// - `as_of`: when it was last known to be current.
    /// - `served_at`: when the source finished computing the rows.
    /// - `request_checksum`: identifies the request that the rows answer, if it has join keys.
    /// - `true_as_of`: `as_of` as it would be with `time-at-source` on. Only the checks use it.
    Rows {
        id: SubId,
        version: u32,
        since: LocalTime,
        as_of: LocalTime,
        served_at: LocalTime,
        rows: Relation,
        request_checksum: Option<u64>,
        true_as_of: LocalTime,
    },
    /// Source to engine: the sub-query is rejected, because the data is too stale.
    TooOld { id: SubId, as_of: LocalTime },
    /// Engine to manager: the result.
    Answer(Rc<Answer>),
    /// Primary to replica: all price updates up to `as_of`.
    Replicate { ticks: Rc<Vec<Tick>>, as_of: LocalTime },
    /// Portfolio manager to a feed's primary, which acts as the stock exchange: a sell order.
    /// `expected` is the price per share that the manager expects, in cents.
    Sell { number: u32, symbol: Rc<str>, shares: i64, expected: i64 },
    /// Feed's primary to manager: the sell order was executed at `paid` cents per share.
    Sold { number: u32, paid: i64 },
}

/// A timer.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// Manager: this query has timed out.
    Retry(u32),
    /// Manager: send the next query of the `probe` workload, or all queries of the `burst`
    /// workload.
    Begin,
    /// Engine: this attempt has timed out.
    Timeout(SubId),
    /// Engine: this attempt is slower than most, so send a hedged request.
    Hedge(SubId),
    /// Engine: refresh the central copy.
    Copy,
    /// Source: the sub-query that it has been working on is done.
    Served,
    /// Primary: update the prices, if it is a feed, and send an update to the replicas.
    Tick,
}

/// A command from the user.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Command {
    /// To the manager: send the query.
    Ask,
    /// To the manager: sell shares. The node identifies a price feed. Among the holdings in her
    /// last result that this feed prices, she sells the most valuable one. She expects the price in
    /// that result.
    Sell(NodeId),
    /// To the primary of a feed: change all prices by this percentage.
    Tick(i32),
    /// To a source: run at this percentage of normal speed from now on.
    Speed(i32),
}

/// The reason for sending a sub-query to a replica.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Why {
    /// This is the first attempt.
    First,
    /// The previous replica rejected the sub-query, because its data is too stale.
    Rejected,
    /// The previous attempt timed out.
    TimedOut,
    /// The previous attempt is slower than most, so this is a hedged request.
    Hedged,
}

/// An event that a node reports during a step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Note {
    /// The manager sends a query.
    Asked { op: OpId },
    /// The engine has planned a query. It will query the sources in `queried` and skip those in
    /// `pruned`.
    Planned { number: u32, queried: Vec<u8>, pruned: Vec<u8> },
    /// The engine sends a sub-query to a replica.
    Sent { id: SubId, source: u8, to: NodeId, why: Why },
    /// The engine has received a sub-query's rows.
    RowsReceived { id: SubId, source: u8, from: NodeId, age: Span, rows: u64 },
    /// The engine ignores a late reply. `had_rows` is true if the sub-query already had its rows,
    /// and false if the engine had given up on it.
    Ignored { id: SubId, from: NodeId, had_rows: bool },
    /// With `count-once` off, the engine also counts a second reply to a sub-query.
    CountedTwice { id: SubId, from: NodeId },
    /// The engine serves a sub-query from its cache or the central copy.
    CacheHit { id: SubId, source: u8, age: Span },
    /// No replica returned rows for a sub-query.
    Missing { id: SubId, source: u8 },
    /// The engine has computed the result.
    Answered { answer: Rc<Answer> },
    /// The manager has received the result.
    Received { op: OpId, answer: Rc<Answer> },
    /// A source rejects a sub-query, because its data is too old for the freshness bound.
    TooOld { id: SubId, age: Span, bound: Bound },
    /// A primary has a new version of its prices.
    Ticked { source: u8, version: u32, jump: i32, at: LocalTime },
    /// The manager places a sell order. `expected` is the price per share that she expects, in
    /// cents.
    Sells { shares: i64, symbol: Rc<str>, expected: i64 },
    /// The manager's sell order has been executed at `paid` cents per share. `expected` is the
    /// price that she saw in `answer`.
    Sold { shares: i64, symbol: Rc<str>, expected: i64, paid: i64, answer: Rc<Answer> },
    /// The manager has no result with a holding to sell.
    NothingToSell,
    /// A command to change prices was ignored, because only the primary of a feed sets prices.
    NoFeed,
    /// The lab's limit on the number of queries has been reached.
    QueryLimitReached { limit: u32 },
    /// The lab's limit on the number of copied rows has been reached.
    CopyLimitReached,
    /// A source now runs at this percentage of its normal speed.
    Speed(i32),
    /// The engine has refreshed the central copy, except for tables of the `missing` sources.
    Copied { bytes: u64, missing: Vec<u8> },
    /// With `reject-old` off, a source reads data that is older than the freshness bound.
    ServedStale { id: SubId, age: Span },
    /// With `only-forward` off, a replica applies an update that is older than its data.
    Regressed { from: LocalTime, to: LocalTime },
    /// With `sell-once` off, a feed's primary executes a sell order a second time.
    SoldAgain { symbol: Rc<str>, paid: i64 },
    /// The lab's limit on a feed's price updates has been reached.
    TickLimitReached { limit: u32 },
    /// The manager stops resending query `number`.
    GaveUp { number: u32 },
    /// The manager keeps the result of the later query `number`, because it has newer prices.
    KeepsNewer { number: u32 },
}
