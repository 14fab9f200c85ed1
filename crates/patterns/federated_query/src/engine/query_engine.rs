//! The query engine, which answers a query from several sources. It has a queue and workers, and
//! runs sub-queries in parallel or sequentially. It handles late and duplicate replies (the
//! `count-once` rule), and computes the age of rows. With `moment=common`, it chooses how far in
//! the past all sources are read. It forgets everything in a crash.
//!
//! A query goes through these steps:
//!
//! 1. It waits in a queue until a worker takes it.
//! 2. The worker splits the query into sub-queries for the sources.
//! 3. Each sub-query is served from the cache if possible. Otherwise, the sub-query is sent to its
//!    source's replicas in turn, until a replica returns rows.
//! 4. The worker combines the rows of the sub-queries into a result.
//!
//! The rest of step 3 is in `cache.rs`, `failover.rs` and `hedging.rs`. The rest of step 4 is in
//! `answer.rs`.

use super::algorithm::Line;
use super::answer::Answer;
use super::cast::MANAGER;
use super::message::{Bound, Message, Note, SubId, Timer, Why};
use super::relation::{Name, Relation};
use super::split::{Part, Request, SplitQuery};
use crate::{Execution, Federation, Moment};
use lesson::Switch;
use sim::sorted::SortedMap;
use sim::{Context, Input, LocalTime, NodeId, Span};
use std::rc::Rc;

/// The engine's state.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Engine {
    /// Queries that wait for a worker, each as its number and its arrival time.
    pub(crate) queue: Vec<(u32, LocalTime)>,
    /// Running queries by number. Number 0 refreshes the central copy (see `copies`).
    pub(crate) running: SortedMap<u32, RunningQuery>,
    /// Cached sub-query results, by source, version and normalized SQL.
    pub(crate) cache: SortedMap<(u8, u32, Rc<str>), CacheEntry>,
    /// The highest version seen of each source.
    pub(crate) versions: SortedMap<u8, u32>,
    /// Recent sub-query latencies in microseconds, by source.
    pub(crate) latencies: SortedMap<u8, Vec<u32>>,
    /// The central copy: the engine's own copy of all tables, by source and table. With the
    /// `centralised` setting on, queries read it instead of the sources.
    pub(crate) copies: SortedMap<(u8, Name), Reply>,
    /// Total number of rows copied so far.
    pub(crate) copied: u64,
    /// A bit mask for each finished query, by query number. Bit `i` is set if sub-query `i`
    /// returned rows.
    pub(crate) finished: SortedMap<u32, u32>,
    /// The most recently finished query, which the page's plan tree shows.
    pub(crate) last: Option<Rc<FinishedQuery>>,
}

impl Engine {
    /// Returns the state that survives a crash. The engine keeps nothing.
    pub(crate) fn after_crash(&self) -> Engine {
        Engine::default()
    }
}

/// A cache entry.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct CacheEntry {
    /// The rows and their provenance.
    pub(crate) reply: Reply,
    /// The time of insertion, on the monotonic clock.
    pub(crate) inserted_at: LocalTime,
}

/// A running query.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct RunningQuery {
    /// The time at which the query arrived.
    pub(crate) arrived_at: LocalTime,
    /// The time at which a worker took the query.
    pub(crate) started_at: LocalTime,
    /// The query's sub-queries.
    pub(crate) sub_queries: Vec<SubQueryRun>,
    /// The freshness requirement of the sub-queries.
    pub(crate) bound: Bound,
}

/// The state of a sub-query.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Stage {
    /// Not sent yet, because it waits for other sub-queries.
    Waiting,
    /// Sent to a replica.
    Sent,
    /// Its rows have arrived.
    Done(Reply),
    /// No replica returned rows.
    Missing,
    /// Skipped, because a bind join has no keys to send. A bind join asks a source only for the
    /// keys that earlier sub-queries returned.
    Skipped,
}

/// A sub-query of a running query.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct SubQueryRun {
    /// The sub-query's state.
    pub(crate) stage: Stage,
    /// The request, including the bind join's keys once they are known.
    pub(crate) query: Rc<Request>,
    /// The attempts so far.
    pub(crate) attempts: Vec<Attempt>,
    /// Extra replies that the engine wrongly counts in addition to the first one. They answer other
    /// attempts of this sub-query. Empty unless the `count-once` rule is off.
    pub(crate) extra_replies: Vec<Reply>,
}

/// One attempt to run a sub-query at a replica.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Attempt {
    /// The receiver.
    pub(crate) to: NodeId,
    /// The send time, on the monotonic clock.
    pub(crate) sent: LocalTime,
    /// Whether the attempt has been answered or abandoned.
    pub(crate) is_closed: bool,
}

/// A sub-query's rows and their provenance.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Reply {
    /// The node that served the rows.
    pub(crate) from: NodeId,
    /// The version that was read.
    pub(crate) version: u32,
    /// The time at which this version became current, on the source's clock.
    pub(crate) since: LocalTime,
    /// The latest moment at which this version is known to have been current, on the source's
    /// clock. Age is measured from this moment.
    pub(crate) as_of: LocalTime,
    /// The time at which the source finished the sub-query, on its clock.
    pub(crate) served_at: LocalTime,
    /// The time at which the engine received the rows.
    pub(crate) received_at: LocalTime,
    /// The time from sending the sub-query's first attempt to receiving these rows.
    pub(crate) latency: Span,
    /// The rows.
    pub(crate) rows: Relation,
    /// Whether the rows come from the cache or the central copy.
    pub(crate) is_cached: bool,
    /// `as_of` as it would be with the `time-at-source` rule on. Only the checks use it.
    pub(crate) true_as_of: LocalTime,
}

/// A finished query.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct FinishedQuery {
    /// The final state of its execution.
    pub(crate) running: RunningQuery,
    /// Its result.
    pub(crate) answer: Rc<Answer>,
}

impl SubQueryRun {
    /// Creates a sub-query that has not been sent.
    pub(crate) fn new(part: &Part) -> SubQueryRun {
        let (attempts, extra_replies) = (Vec::new(), Vec::new());
        SubQueryRun { stage: Stage::Waiting, query: part.query.clone(), attempts, extra_replies }
    }

    /// Returns the rows, if they have arrived.
    pub(crate) fn reply(&self) -> Option<&Reply> {
        match &self.stage {
            Stage::Done(reply) => Some(reply),
            _ => None,
        }
    }

    /// Returns all replies that are counted: the first one, and any that are wrongly counted too.
    pub(crate) fn counted_replies(&self) -> impl Iterator<Item = &Reply> {
        self.reply().into_iter().chain(&self.extra_replies)
    }

    /// Returns whether the sub-query waits for rows, but not for those of the request with this
    /// checksum. A query that is run again reuses its ids, and its bind joins may send other keys.
    pub(crate) fn awaits_other_keys(&self, request_checksum: Option<u64>) -> bool {
        self.stage == Stage::Sent && self.query.checksum() != request_checksum
    }

    /// Returns whether the sub-query is in a final state.
    pub(crate) fn is_closed(&self) -> bool {
        matches!(self.stage, Stage::Done(_) | Stage::Missing | Stage::Skipped)
    }
}

impl Federation {
    pub(crate) fn engine_step(
        &self,
        node: &mut Engine,
        input: Input<Self>,
        io: &mut Context<'_, Self>,
    ) {
        match input {
            Input::Boot if self.centralised == Switch::On => self.start_copy(node, io),
            Input::Timer(Timer::Copy) => self.start_copy(node, io),
            Input::Timer(Timer::Timeout(id)) => self.on_timeout(node, id, io),
            Input::Timer(Timer::Hedge(id)) => self.send_hedge(node, id, io),
            Input::Message { from, message } => match message {
                Message::Ask { number } => {
                    let is_duplicate = node.running.contains_key(&number)
                        || node.queue.iter().any(|(queued, _)| *queued == number);
                    if !is_duplicate {
                        node.queue.push((number, io.now()));
                        self.dispatch_queued(node, io);
                    }
                }
                Message::Rows {
                    id,
                    version,
                    since,
                    as_of,
                    served_at: done,
                    rows,
                    request_checksum,
                    true_as_of,
                } => {
                    let received_at = io.now();
                    let (latency, is_cached) = (Span(0), false);
                    let reply = Reply {
                        from,
                        version,
                        since,
                        as_of,
                        served_at: done,
                        received_at,
                        latency,
                        rows,
                        is_cached,
                        true_as_of,
                    };
                    self.on_rows(node, id, request_checksum, reply, io);
                }
                Message::TooOld { id, .. } => self.on_rejection(node, id, from, io),
                _ => {}
            },
            _ => {}
        }
    }

    /// Assigns queued queries to idle workers. With `centralised` on, queries wait until the first
    /// copy has been made.
    fn dispatch_queued(&self, node: &mut Engine, io: &mut Context<'_, Self>) {
        let ready = self.centralised == Switch::Off || !node.copies.is_empty();
        let busy = |node: &Engine| node.running.keys().filter(|number| **number > 0).count();
        while ready && busy(node) < self.workers as usize && !node.queue.is_empty() {
            let (number, arrived_at) = node.queue.remove(0);
            self.start_query(node, number, arrived_at, io);
        }
    }

    fn start_query(
        &self,
        node: &mut Engine,
        number: u32,
        arrived_at: LocalTime,
        io: &mut Context<'_, Self>,
    ) {
        self.mark_plan_lines(io);
        let now = io.now();
        let snapshot_lag = i64::try_from(self.snapshot_lag().0).unwrap_or(i64::MAX);
        let at =
            (self.cut == Moment::Common).then(|| LocalTime(now.0.saturating_sub(snapshot_lag)));
        let bound = Bound { age: self.freshness.filter(|_| at.is_none()), at };
        let SplitQuery { queried: sources, pruned, parts, .. } = &*self.split;
        io.note(Note::Planned { number, queried: sources.clone(), pruned: pruned.clone() });
        let sub_queries = parts.iter().map(SubQueryRun::new).collect();
        node.running
            .insert(number, RunningQuery { arrived_at, started_at: now, sub_queries, bound });
        self.advance(node, number, io);
    }

    /// Marks the planning lines of the pseudocode as executed. No planning happens here: `setup`
    /// has already built the plan, taking into account which rules are off.
    fn mark_plan_lines(&self, io: &mut Context<'_, Self>) {
        if self.centralised == Switch::On {
            io.line(Line::ReadCopy);
            return;
        }
        io.line(Line::Split);
        io.line(Line::ProveFirst);
        if self.pushdown == Switch::On {
            io.line(Line::PushDown);
        }
        if self.filters_left_join() {
            io.line(Line::FilterAboveLeftJoin);
        }
    }

    /// Returns how far in the past a query reads if all sources must be read as of one moment
    /// (`moment=common`). The replicas need time to catch up to that moment: one update interval,
    /// the replication lag and a network delay.
    pub(crate) fn snapshot_lag(&self) -> Span {
        Span(self.tick.0 + self.lag.0 + self.delay.0)
    }

    /// Issues every sub-query that is ready, and computes the result once none is outstanding.
    pub(crate) fn advance(&self, node: &mut Engine, number: u32, io: &mut Context<'_, Self>) {
        loop {
            let Some(running) = node.running.get(&number) else { return };
            let is_sent = |sub: &SubQueryRun| sub.stage == Stage::Sent;
            let sequential = self.execution == Execution::Sequential;
            let busy = sequential && running.sub_queries.iter().any(is_sent);
            let ready = |at: &usize| {
                let closed = |it: &u8| running.sub_queries[*it as usize].is_closed();
                running.sub_queries[*at].stage == Stage::Waiting
                    && self.dependencies(number, *at).iter().all(closed)
            };
            let next = (0..running.sub_queries.len()).find(ready).filter(|_| !busy);
            match next {
                Some(at) => self.issue(node, number, at as u8, io),
                None if running.sub_queries.iter().all(SubQueryRun::is_closed) => {
                    return self.finish(node, number, io);
                }
                None => return,
            }
        }
    }

    /// Serves a sub-query from the cache or the central copy, or sends it to a source.
    fn issue(&self, node: &mut Engine, number: u32, at: u8, io: &mut Context<'_, Self>) {
        let Some(running) = node.running.get_mut(&number) else { return };
        let dependencies = self.dependencies(number, at as usize);
        let inputs: Vec<_> =
            dependencies.iter().map(|it| &running.sub_queries[*it as usize]).collect();
        let rows: Vec<_> = inputs.iter().map(|sub| sub.reply().map(|reply| &reply.rows)).collect();
        let query = match number {
            0 => running.sub_queries[at as usize].query.clone(),
            _ => self.split.bind_request(at, &rows, self),
        };
        running.sub_queries[at as usize].query = query.clone();
        if !dependencies.is_empty() {
            io.line(Line::WaitForKeys);
        }
        let source = query.source;
        if query.keys == Some(0) {
            return self.close(node, number, at, Stage::Skipped);
        }
        if let Some(reply) = self.cached_rows(node, number, &query, io) {
            let age = self.age_of(&reply, io.now());
            let id = SubId { query: number, sub_query: at, attempt: 1 };
            if self.centralised == Switch::Off {
                io.line(Line::UseCache);
            }
            io.note(Note::CacheHit { id, source, age });
            self.close(node, number, at, Stage::Done(reply));
        } else {
            self.send_next(node, number, at, Why::First, io);
        }
    }

    /// Returns the indices of the sub-queries that sub-query `at` depends on. Query number 0, which
    /// refreshes the central copy, has no dependencies.
    fn dependencies(&self, number: u32, at: usize) -> &[u8] {
        if number == 0 { &[] } else { &self.split.parts[at].depends_on }
    }

    /// Returns the age of rows. With the `age-of-data` rule off, age counts from their arrival.
    pub(crate) fn age_of(&self, reply: &Reply, now: LocalTime) -> Span {
        now.since(if self.is_enabled(Line::AgeOfData) { reply.as_of } else { reply.received_at })
    }

    fn on_rows(
        &self,
        node: &mut Engine,
        id: SubId,
        request_checksum: Option<u64>,
        mut reply: Reply,
        io: &mut Context<'_, Self>,
    ) {
        let now = io.monotonic_now();
        let once = io.line(Line::CountOnce);
        let Some(running) = node.running.get_mut(&id.query) else {
            let had_rows =
                node.finished.get(&id.query).is_some_and(|mask| mask >> id.sub_query & 1 == 1);
            return io.note(Note::Ignored { id, from: reply.from, had_rows });
        };
        let Some(sub) = running.sub_queries.get_mut(id.sub_query as usize) else { return };
        if sub.awaits_other_keys(request_checksum) {
            return;
        }
        reply.rows = self.adapt(sub.query.source, reply.rows);
        let Some(attempt) = sub.attempts.get_mut(id.attempt_index()) else { return };
        let was_closed = std::mem::replace(&mut attempt.is_closed, true);
        let latency = now.since(attempt.sent);
        if sub.stage != Stage::Sent {
            // With `count-once` off, a reply to another attempt is counted too. A reply to an
            // attempt that was already answered or abandoned is always ignored.
            if !once && !was_closed && sub.reply().is_some() {
                io.note(Note::CountedTwice { id, from: reply.from });
                sub.extra_replies.push(reply);
            } else {
                let had_rows = sub.reply().is_some();
                io.note(Note::Ignored { id, from: reply.from, had_rows });
            }
            return;
        }
        reply.latency = now.since(sub.attempts[0].sent);
        let (source, count) = (sub.query.source, reply.rows.rows().len() as u64);
        for attempt in (1..).take(sub.attempts.len()) {
            let id = SubId { attempt, ..id };
            io.disarm(Timer::Timeout(id));
            io.disarm(Timer::Hedge(id));
        }
        let age = io.now().since(reply.as_of);
        io.note(Note::RowsReceived { id, source, from: reply.from, age, rows: count });
        self.record_reply(node, source, &reply, latency);
        if id.query > 0 {
            self.cache_rows(node, id, &reply, now);
        }
        self.close(node, id.query, id.sub_query, Stage::Done(reply));
        self.advance(node, id.query, io);
    }

    fn close(&self, node: &mut Engine, number: u32, at: u8, stage: Stage) {
        if let Some(running) = node.running.get_mut(&number) {
            running.sub_queries[at as usize].stage = stage;
        }
    }

    /// Completes a query whose sub-queries are all in a final state, and sends the result.
    fn finish(&self, node: &mut Engine, number: u32, io: &mut Context<'_, Self>) {
        let Some(running) = node.running.remove(&number) else { return };
        let bit = |(at, sub): (u32, &SubQueryRun)| u32::from(sub.reply().is_some()) << at;
        node.finished.insert(number, (0..).zip(&running.sub_queries).map(bit).sum());
        if number == 0 {
            self.finish_copy(node, running, io);
            return self.dispatch_queued(node, io);
        }
        let answer = Rc::new(self.build_answer(number, &running, io));
        io.line(Line::SendAnswer);
        io.note(Note::Answered { answer: answer.clone() });
        io.send(MANAGER, Message::Answer(answer.clone()));
        node.last = Some(Rc::new(FinishedQuery { running, answer }));
        self.dispatch_queued(node, io);
    }
}
