//! A federated query's result, built from the rows of its sub-queries. It reports its age, any
//! missing or stale sources, and whether all its prices are from the same moment. A source is stale
//! if its data is older than the freshness bound.
//!
//! A result also records its provenance: where its rows came from.

use super::algorithm::Line;
use super::prices;
use super::query_engine::{Reply, RunningQuery, Stage, SubQueryRun};
use super::relation::{Name, Relation};
use crate::Federation;
use crate::text::NO_NAME;
use sim::{Context, LocalTime, NodeId, Span};
use std::rc::Rc;

/// The provenance of a sub-query's rows.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Read {
    /// Index of the sub-query.
    pub(crate) sub_query: u8,
    /// Index of the source.
    pub(crate) source: u8,
    /// The node that served the rows.
    pub(crate) from: NodeId,
    /// The version of the source's data. A feed starts at 1 and adds 1 per price update. Other
    /// sources never change and stay at 0.
    pub(crate) version: u32,
    /// The time at which this version became current.
    pub(crate) since: LocalTime,
    /// The latest moment at which this version is known to have been current.
    pub as_of: LocalTime,
    /// The time at which the engine received the rows.
    pub(crate) received_at: LocalTime,
    /// Number of rows.
    pub(crate) rows: u64,
    /// `as_of` as it would be with the `time-at-source` rule on. Only the checks use it.
    pub(crate) true_as_of: LocalTime,
}

/// Whether the prices in a result form a consistent snapshot.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Consistency {
    /// All prices were current at one common moment.
    Consistent,
    /// There is no moment at which all prices are known to have been current. Holds the skew. If
    /// one price was last known to be current at 100 ms and another appeared at 130 ms, the skew is
    /// 30 ms.
    Skewed(Span),
}

/// The result of a query.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Answer {
    /// The query's number.
    pub(crate) number: u32,
    /// The time at which the engine received the query.
    pub(crate) started_at: LocalTime,
    /// The time at which the engine computed the result.
    pub finished_at: LocalTime,
    /// The rows.
    pub(crate) rows: Relation,
    /// For each row, a bit mask in which bit `i` is set if sub-query `i` contributed to the row.
    pub(crate) origins: Rc<[u32]>,
    /// The sum of the `value` column in cents, if the result has that column.
    pub(crate) total: Option<i64>,
    /// The provenance of each sub-query's rows, including cached rows.
    pub reads: Vec<Read>,
    /// The names of all sources, by source index.
    pub names: Rc<[Name]>,
    /// Indices of the sources that the result reports as missing.
    pub missing: Vec<u8>,
    /// Indices of the sources that the result reports as older than the freshness bound.
    pub(crate) stale: Vec<u8>,
    /// Indices of the sub-queries that no replica answered with rows. Unlike `missing`, this is
    /// filled in even if the `say-missing` rule is off.
    pub absent: Vec<u8>,
    /// The snapshot consistency that the result claims for its prices.
    pub(crate) consistency: Consistency,
}

impl Read {
    /// Returns the provenance of the rows in a sub-query's reply.
    pub(crate) fn of(sub_query: u8, source: u8, reply: &Reply) -> Read {
        let Reply { from, version, since, as_of, received_at, true_as_of, .. } = *reply;
        let rows = reply.rows.rows().len() as u64;
        Read { sub_query, source, from, version, since, as_of, received_at, rows, true_as_of }
    }
}

impl Consistency {
    /// Checks whether these validity intervals share a moment. Each interval is a pair (start,
    /// end). They share a moment if the latest start is no later than the earliest end.
    pub(crate) fn of(intervals: &[(LocalTime, LocalTime)]) -> Consistency {
        let begins = intervals.iter().map(|(since, _)| since).max();
        let ends = intervals.iter().map(|(_, as_of)| as_of).min();
        match (begins, ends) {
            (Some(begins), Some(ends)) if ends < begins => Consistency::Skewed(begins.since(*ends)),
            _ => Consistency::Consistent,
        }
    }
}

impl Answer {
    /// Whether this result answers a later query than `other`, with newer data. It then has every
    /// source of `other` in at least the same version, and one in a newer version.
    pub(crate) fn supersedes(&self, other: &Answer) -> bool {
        let own = |read: &Read| {
            self.reads.iter().find(|it| it.sub_query == read.sub_query).map(|it| it.version)
        };
        self.number > other.number
            && other.reads.iter().all(|read| own(read) >= Some(read.version))
            && other.reads.iter().any(|read| own(read) > Some(read.version))
    }

    /// Returns the age of the oldest input when the result was computed.
    pub(crate) fn age(&self) -> Span {
        let ages = self.reads.iter().map(|read| self.finished_at.since(read.as_of));
        ages.max().unwrap_or(Span(0))
    }

    /// Like `age`, but independent of the times that the sources have claimed.
    pub(crate) fn true_age(&self) -> Span {
        let ages = self.reads.iter().map(|read| self.finished_at.since(read.true_as_of));
        ages.max().unwrap_or(Span(0))
    }

    /// Returns the reads that contributed to a row.
    pub(crate) fn reads_of(&self, row: usize) -> impl Iterator<Item = &Read> {
        let mask = self.origins.get(row).copied().unwrap_or(0);
        self.reads.iter().filter(move |read| mask >> read.sub_query & 1 == 1)
    }

    /// Returns whether `read` contributed to any row.
    pub(crate) fn uses(&self, read: &Read) -> bool {
        self.origins.iter().any(|mask| mask >> read.sub_query & 1 == 1)
    }

    /// Returns the query's latency at the engine.
    pub(crate) fn latency(&self) -> Span {
        self.finished_at.since(self.started_at)
    }

    /// Returns whether the result reports no missing and no stale source.
    pub(crate) fn is_complete(&self) -> bool {
        self.missing.is_empty() && self.stale.is_empty()
    }

    /// Returns the names of these sources.
    pub(crate) fn names_of(&self, sources: &[u8]) -> Vec<&str> {
        let name = |it: &u8| self.names.get(*it as usize).map_or(NO_NAME, |name| &**name);
        sources.iter().map(name).collect()
    }
}

impl Federation {
    pub(crate) fn build_answer(
        &self,
        number: u32,
        running: &RunningQuery,
        io: &mut Context<'_, Self>,
    ) -> Answer {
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
        for (at, sub) in (0..).zip(&running.sub_queries) {
            let source = sub.query.source;
            reads.extend(sub.counted_replies().map(|reply| Read::of(at, source, reply)));
            match sub.reply() {
                Some(reply) => {
                    let is_stale =
                        self.freshness.is_some_and(|bound| self.age_of(reply, now) > bound);
                    if is_stale {
                        add(&mut stale, source);
                    }
                }
                None if sub.stage == Stage::Missing => {
                    absent.push(at);
                    if io.line(Line::SayMissing) {
                        add(&mut missing, source);
                    }
                }
                None => {}
            }
        }
        let prices = reads.iter().filter(|read| self.is_feed(read.source));
        let intervals: Vec<_> = prices.map(|read| (read.since, read.as_of)).collect();
        let consistency = if intervals.len() < 2 || io.line(Line::OneMoment) {
            Consistency::of(&intervals)
        } else {
            Consistency::Consistent
        };
        let names = self.data.catalog.sources.iter().map(|source| source.name.clone()).collect();
        Answer {
            number,
            started_at: running.arrived_at,
            finished_at: now,
            total: prices::total(&rows),
            rows,
            origins,
            reads,
            names,
            missing,
            stale,
            absent,
            consistency,
        }
    }

    /// Combines the rows of all sub-queries. Also returns each row's bit mask of contributing
    /// sub-queries.
    fn combine_rows(
        &self,
        running: &RunningQuery,
        io: &mut Context<'_, Self>,
    ) -> (Relation, Rc<[u32]>) {
        io.line(Line::JoinRows);
        if self.is_limited_twice() {
            io.line(Line::LimitAgain);
        }
        if self.averages_sources() {
            io.line(Line::SumAndCount);
        }
        let inputs =
            |sub: &SubQueryRun| sub.counted_replies().map(|reply| reply.rows.clone()).collect();
        let inputs: Vec<Vec<_>> = running.sub_queries.iter().map(inputs).collect();
        self.split.finish(&inputs)
    }
}
