//! The query engine, which answers a query from data that is held by several sources. A query goes
//! through these steps:
//!
//! 1. It waits in a queue until a worker takes it.
//! 2. The worker splits it into sub-queries for the sources.
//! 3. Each sub-query is served from the cache if possible. If not, it is sent to its source's
//!    replicas in turn, until one returns rows.
//! 4. The worker combines the rows of the sub-queries into a result.

use super::algorithm::Line;
use super::answer::{Answer, Moments, Read};
use super::cast::MANAGER;
use super::message::{Bound, Message, Note, SubId, Timer, Why};
use super::relation::{Name, Relation};
use super::split::{Part, Request, Split};
use super::{Execution, Federation, Moment, tables};
use crate::lesson::Switch;
use crate::sim::sorted::SortedMap;
use crate::sim::{Context, Input, LocalTime, NodeId, Span};
use std::rc::Rc;

/// Total number of copied rows after which the engine stops refreshing the central copy. This
/// limits memory use, because the trace retains every message with its rows.
const COPIED_ROWS_MAX: u64 = 1_000_000;

/// Interval between two refreshes of the central copy.
pub(super) const COPY_EVERY: Span = Span::ms(10_000);

/// The engine's state.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Engine {
    /// Queries that wait for a worker, each as its number and its arrival time.
    pub queue: Vec<(u32, LocalTime)>,
    /// Running queries by number. Number 0 is the refresh of the central copy.
    pub running: SortedMap<u32, Running>,
    /// Cached sub-query results, by source, version and normalized SQL.
    pub cache: SortedMap<(u8, u32, Rc<str>), Remembered>,
    /// The highest version seen of each source.
    pub versions: SortedMap<u8, u32>,
    /// Recent sub-query latencies in microseconds, by source.
    pub times: SortedMap<u8, Vec<u32>>,
    /// The central copy, by source and table.
    pub copies: SortedMap<(u8, Name), Got>,
    /// Total number of rows copied so far.
    pub copied: u64,
    /// A bit mask for each finished query, by query number. Bit `i` is set if sub-query `i`
    /// returned rows.
    pub over: SortedMap<u32, u32>,
    /// The most recently finished query, which the page's plan tree shows.
    pub last: Option<Rc<Finished>>,
}

/// A cache entry.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Remembered {
    /// The rows and their provenance.
    pub got: Got,
    /// The time of insertion, on the monotonic clock.
    pub since: LocalTime,
}

/// A running query.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Running {
    /// The time at which the query arrived.
    pub asked: LocalTime,
    /// The time at which a worker took the query.
    pub begun: LocalTime,
    /// The query's sub-queries.
    pub branches: Vec<Branch>,
    /// The freshness requirement of the sub-queries.
    pub bound: Bound,
}

/// The state of a sub-query.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Stage {
    /// Not sent yet, because it waits for other sub-queries.
    Waiting,
    /// Sent to a replica.
    Asked,
    /// Its rows have arrived.
    Done(Got),
    /// No replica returned rows.
    Missing,
    /// Skipped, because the bind join has no keys to send.
    Needless,
}

/// A sub-query of a running query.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Branch {
    /// The sub-query's state.
    pub stage: Stage,
    /// The request, including the bind join's keys once they are known.
    pub query: Rc<Request>,
    /// The attempts so far.
    pub attempts: Vec<Attempt>,
    /// Extra replies that the engine wrongly counts in addition to the first one. They answer other
    /// attempts of this sub-query. Empty unless the `count-once` rule is off.
    pub doubled: Vec<Got>,
}

/// One attempt to run a sub-query at a replica.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Attempt {
    /// The receiver.
    pub to: NodeId,
    /// The send time, on the monotonic clock.
    pub sent: LocalTime,
    /// Whether the attempt has been answered or abandoned.
    pub over: bool,
}

/// A sub-query's rows and their provenance.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Got {
    /// The node that served the rows.
    pub from: NodeId,
    /// The version that was read.
    pub version: u32,
    /// The time at which this version became current, on the source's clock.
    pub since: LocalTime,
    /// The latest moment at which this version is known to have been current, on the source's
    /// clock. Age is measured from this moment.
    pub as_of: LocalTime,
    /// The time at which the source finished the sub-query, on its clock.
    pub done: LocalTime,
    /// The time at which the engine received the rows.
    pub came: LocalTime,
    /// The time from sending the sub-query's first attempt to receiving these rows.
    pub took: Span,
    /// The rows.
    pub rows: Relation,
    /// Whether the rows come from the cache or the central copy.
    pub remembered: bool,
}

/// A finished query.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Finished {
    /// The final state of its execution.
    pub running: Running,
    /// Its result.
    pub answer: Rc<Answer>,
}

impl Branch {
    /// Creates a sub-query that has not been sent.
    fn new(part: &Part) -> Branch {
        let (attempts, doubled) = (Vec::new(), Vec::new());
        Branch { stage: Stage::Waiting, query: part.query.clone(), attempts, doubled }
    }

    /// Returns the rows, if they have arrived.
    pub fn got(&self) -> Option<&Got> {
        match &self.stage {
            Stage::Done(got) => Some(got),
            _ => None,
        }
    }

    /// Returns all replies that are counted: the first one, and any that are wrongly counted too.
    pub fn all(&self) -> impl Iterator<Item = &Got> {
        self.got().into_iter().chain(&self.doubled)
    }

    /// Returns whether the sub-query is in a final state.
    pub fn is_closed(&self) -> bool {
        matches!(self.stage, Stage::Done(_) | Stage::Missing | Stage::Needless)
    }
}

impl Federation {
    pub(super) fn engine_step(
        &self,
        node: &mut Engine,
        input: Input<Self>,
        io: &mut Context<'_, Self>,
    ) {
        match input {
            Input::Boot if self.centralised == Switch::On => self.copy(node, io),
            Input::Timer(Timer::Copy) => self.copy(node, io),
            Input::Timer(Timer::Patience(id)) => self.on_timeout(node, id, io),
            Input::Timer(Timer::Hedge(id)) => self.send_hedge(node, id, io),
            Input::Message { from, message } => match message {
                Message::Ask { number } => {
                    let known = node.running.contains_key(&number)
                        || node.queue.iter().any(|(queued, _)| *queued == number);
                    if !known {
                        node.queue.push((number, io.now()));
                        self.take_next(node, io);
                    }
                }
                Message::Rows { id, version, since, as_of, done, rows } => {
                    let came = io.now();
                    let (took, remembered) = (Span(0), false);
                    let got =
                        Got { from, version, since, as_of, done, came, took, rows, remembered };
                    self.rows(node, id, got, io);
                }
                Message::TooOld { id, .. } => self.on_rejection(node, id, from, io),
                _ => {}
            },
            _ => {}
        }
    }

    /// Assigns queued queries to idle workers.
    fn take_next(&self, node: &mut Engine, io: &mut Context<'_, Self>) {
        let ready = self.centralised == Switch::Off || !node.copies.is_empty();
        let busy = |node: &Engine| node.running.keys().filter(|number| **number > 0).count();
        while ready && busy(node) < self.workers as usize && !node.queue.is_empty() {
            let (number, asked) = node.queue.remove(0);
            self.begin(node, number, asked, io);
        }
    }

    fn begin(&self, node: &mut Engine, number: u32, asked: LocalTime, io: &mut Context<'_, Self>) {
        self.mark_plan_lines(io);
        let now = io.now();
        let snapshot_lag = i64::try_from(self.snapshot_lag().0).unwrap_or(i64::MAX);
        let at =
            (self.cut == Moment::Common).then(|| LocalTime(now.0.saturating_sub(snapshot_lag)));
        let bound = Bound { age: self.freshness.filter(|_| at.is_none()), at };
        let Split { asked: sources, pruned, parts, .. } = &*self.split;
        io.note(Note::Planned { number, asked: sources.clone(), pruned: pruned.clone() });
        let branches = parts.iter().map(Branch::new).collect();
        node.running.insert(number, Running { asked, begun: now, branches, bound });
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

    /// Returns how far in the past a query reads with `moment=common`. This is the sum of one
    /// update interval, the replication lag and a network delay. Within that time, the replicas can
    /// catch up.
    pub(super) fn snapshot_lag(&self) -> Span {
        Span(self.tick.0 + self.lag.0 + self.delay.0)
    }

    /// Issues every sub-query that is ready, and computes the result once none is outstanding.
    pub(super) fn advance(&self, node: &mut Engine, number: u32, io: &mut Context<'_, Self>) {
        loop {
            let Some(running) = node.running.get(&number) else { return };
            let asked = |branch: &Branch| branch.stage == Stage::Asked;
            let sequential = self.execution == Execution::Sequential;
            let busy = sequential && running.branches.iter().any(asked);
            let ready = |at: &usize| {
                let closed = |it: &u8| running.branches[*it as usize].is_closed();
                running.branches[*at].stage == Stage::Waiting
                    && self.needs(number, *at).iter().all(closed)
            };
            let next = (0..running.branches.len()).find(ready).filter(|_| !busy);
            match next {
                Some(at) => self.issue(node, number, at as u8, io),
                None if running.branches.iter().all(Branch::is_closed) => {
                    return self.finish(node, number, io);
                }
                None => return,
            }
        }
    }

    /// Serves a sub-query from the cache or the central copy, or sends it to a source.
    fn issue(&self, node: &mut Engine, number: u32, at: u8, io: &mut Context<'_, Self>) {
        let Some(running) = node.running.get_mut(&number) else { return };
        let needs = self.needs(number, at as usize);
        let inputs: Vec<_> = needs.iter().map(|it| &running.branches[*it as usize]).collect();
        let rows: Vec<_> = inputs.iter().map(|branch| branch.got().map(|got| &got.rows)).collect();
        let query = match number {
            0 => running.branches[at as usize].query.clone(),
            _ => self.split.bound(at, &rows, self),
        };
        running.branches[at as usize].query = query.clone();
        if !needs.is_empty() {
            io.line(Line::WaitForKeys);
        }
        let source = query.source;
        if query.keys == Some(0) {
            return self.close(node, number, at, Stage::Needless);
        }
        if let Some(got) = self.cached_rows(node, number, &query, io) {
            let age = self.age_of(&got, io.now());
            let id = SubId { ask: number, branch: at, attempt: 1 };
            if self.centralised == Switch::Off {
                io.line(Line::UseCache);
            }
            io.note(Note::Remembered { id, source, age });
            self.close(node, number, at, Stage::Done(got));
        } else {
            self.send_next(node, number, at, Why::First, io);
        }
    }

    /// Returns the indices of the sub-queries that sub-query `at` depends on. Query number 0, which
    /// refreshes the central copy, has no dependencies.
    fn needs(&self, number: u32, at: usize) -> &[u8] {
        if number == 0 { &[] } else { &self.split.parts[at].needs }
    }

    /// Returns the age of rows. With the `age-of-data` rule off, age counts from their arrival.
    pub(super) fn age_of(&self, got: &Got, now: LocalTime) -> Span {
        now.since(if self.is_enabled(Line::AgeOfData) { got.as_of } else { got.came })
    }

    fn rows(&self, node: &mut Engine, id: SubId, mut got: Got, io: &mut Context<'_, Self>) {
        let now = io.stopwatch();
        let once = io.line(Line::CountOnce);
        let Some(running) = node.running.get_mut(&id.ask) else {
            let had = node.over.get(&id.ask).is_some_and(|had| had >> id.branch & 1 == 1);
            return io.note(Note::Ignored { id, from: got.from, had });
        };
        let Some(branch) = running.branches.get_mut(id.branch as usize) else { return };
        let Some(attempt) = branch.attempts.get_mut(id.place()) else { return };
        let again = std::mem::replace(&mut attempt.over, true);
        let took = now.since(attempt.sent);
        if branch.stage != Stage::Asked {
            // With `count-once` off, a reply to another attempt is counted too. A duplicate of the
            // same reply is always ignored.
            if !once && !again && branch.got().is_some() {
                io.note(Note::Doubled { id, from: got.from });
                branch.doubled.push(got);
            } else {
                let had = branch.got().is_some();
                io.note(Note::Ignored { id, from: got.from, had });
            }
            return;
        }
        got.took = now.since(branch.attempts[0].sent);
        let (source, count) = (branch.query.source, got.rows.rows().len() as u64);
        for (at, attempt) in (1..).zip(&branch.attempts) {
            let id = SubId { attempt: at, ..id };
            if !attempt.over || at == id.attempt {
                io.disarm(Timer::Patience(id));
            }
            io.disarm(Timer::Hedge(id));
        }
        let age = io.now().since(got.as_of);
        io.note(Note::Got { id, source, from: got.from, age, rows: count });
        self.record_reply(node, source, &got, took);
        if id.ask > 0 {
            self.cache_rows(node, id, &got, now);
        }
        self.close(node, id.ask, id.branch, Stage::Done(got));
        self.advance(node, id.ask, io);
    }

    fn close(&self, node: &mut Engine, number: u32, at: u8, stage: Stage) {
        if let Some(running) = node.running.get_mut(&number) {
            running.branches[at as usize].stage = stage;
        }
    }

    /// Completes a query whose sub-queries are all in a final state, and sends the result.
    fn finish(&self, node: &mut Engine, number: u32, io: &mut Context<'_, Self>) {
        let Some(running) = node.running.remove(&number) else { return };
        let bit = |(at, branch): (u32, &Branch)| u32::from(branch.got().is_some()) << at;
        node.over.insert(number, (0..).zip(&running.branches).map(bit).sum());
        if number == 0 {
            self.copied(node, running, io);
            return self.take_next(node, io);
        }
        let answer = Rc::new(self.answer(number, &running, io));
        io.line(Line::SendAnswer);
        io.note(Note::Answered { answer: answer.clone() });
        io.send(MANAGER, Message::Answer(answer.clone()));
        node.last = Some(Rc::new(Finished { running, answer }));
        self.take_next(node, io);
    }

    fn answer(&self, number: u32, running: &Running, io: &mut Context<'_, Self>) -> Answer {
        let now = io.now();
        let (rows, origins) = self.combine_rows(running, io);
        io.line(Line::AgeOfData);
        let mut reads: Vec<Read> = Vec::new();
        let (mut missing, mut stale, mut absent) = (Vec::new(), Vec::new(), Vec::new());
        let add = |list: &mut Vec<u8>, source: u8| {
            if !list.contains(&source) {
                list.push(source);
            }
        };
        for (at, branch) in (0..).zip(&running.branches) {
            let source = branch.query.source;
            reads.extend(branch.all().map(|got| Read::of(at, source, got)));
            match branch.got() {
                Some(got) => {
                    let old = self.freshness.is_some_and(|bound| self.age_of(got, now) > bound);
                    if old {
                        add(&mut stale, source);
                    }
                }
                None if branch.stage == Stage::Missing => {
                    absent.push(at);
                    if io.line(Line::SayMissing) {
                        add(&mut missing, source);
                    }
                }
                None => {}
            }
        }
        let prices = reads.iter().filter(|read| self.is_feed(read.source));
        let stood: Vec<_> = prices.map(|read| (read.since, read.as_of)).collect();
        let moments = match stood.len() < 2 || io.line(Line::OneMoment) {
            true => Moments::of(&stood),
            false => Moments::One,
        };
        let names = self.data.catalog.sources.iter().map(|source| source.name.clone()).collect();
        Answer {
            number,
            asked: running.asked,
            done: now,
            total: tables::total(&rows),
            rows,
            origins,
            reads,
            names,
            missing,
            stale,
            absent,
            moments,
        }
    }

    /// Combines the rows of all sub-queries. Also returns each row's bit mask of contributing
    /// sub-queries.
    fn combine_rows(&self, running: &Running, io: &mut Context<'_, Self>) -> (Relation, Rc<[u32]>) {
        io.line(Line::JoinRows);
        if self.is_limited_twice() {
            io.line(Line::LimitAgain);
        }
        if self.averages_sources() {
            io.line(Line::SumAndCount);
        }
        let inputs = |branch: &Branch| branch.all().map(|got| got.rows.clone()).collect();
        let inputs: Vec<Vec<_>> = running.branches.iter().map(inputs).collect();
        self.split.finish(&inputs)
    }

    /// Starts a refresh of the central copy, unless one is still running.
    fn copy(&self, node: &mut Engine, io: &mut Context<'_, Self>) {
        if node.copied >= COPIED_ROWS_MAX {
            return io.note(Note::LastCopy);
        }
        io.arm(Timer::Copy, COPY_EVERY);
        if node.running.contains_key(&0) {
            return;
        }
        io.line(Line::CopyTables);
        let branches = Split::whole(&self.known).parts.iter().map(Branch::new).collect();
        let (asked, begun, bound) = (io.now(), io.now(), Bound::default());
        node.running.insert(0, Running { asked, begun, branches, bound });
        self.advance(node, 0, io);
    }

    fn copied(&self, node: &mut Engine, running: Running, io: &mut Context<'_, Self>) {
        let (mut bytes, mut missing) = (0, Vec::new());
        for branch in running.branches {
            let Some(table) = branch.query.tables.first().cloned() else { continue };
            let key = (branch.query.source, table);
            if let Stage::Done(got) = branch.stage {
                bytes += got.rows.bytes();
                node.copied += got.rows.rows().len() as u64;
                node.copies.insert(key, Got { remembered: true, ..got });
            } else if !missing.contains(&key.0) {
                missing.push(key.0);
            }
        }
        io.note(Note::Copied { bytes, missing });
    }
}
