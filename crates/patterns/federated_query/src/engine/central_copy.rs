//! The query engine's central copy of all sources' tables. With the setting `centralised`, queries
//! read this copy instead of the sources. It is refreshed at a fixed interval, until the run has
//! copied too many rows.

use super::algorithm::Line;
use super::data;
use super::evaluation_cache::evaluate;
use super::message::{Bound, Note, Timer};
use super::query_engine::{Engine, Reply, RunningQuery, Stage, SubQueryRun};
use super::relation::Snapshot;
use super::split::{Request, SplitQuery};
use crate::Federation;
use sim::{Context, Span};

/// Total number of copied rows after which the engine stops refreshing the central copy. This
/// limits memory use, because the trace retains every message with its rows.
const COPIED_ROWS_MAX: u64 = 1_000_000;

/// Interval between two refreshes of the central copy.
pub(crate) const COPY_EVERY: Span = Span::ms(10_000);

impl Federation {
    /// Starts a refresh of the central copy, unless one is still running or `COPIED_ROWS_MAX` is
    /// reached. The refresh runs as query number 0.
    pub(crate) fn start_copy(&self, node: &mut Engine, io: &mut Context<'_, Self>) {
        if node.copied >= COPIED_ROWS_MAX {
            return io.note(Note::CopyLimitReached);
        }
        io.arm(Timer::Copy, COPY_EVERY);
        if node.running.contains_key(&0) {
            return;
        }
        io.line(Line::CopyTables);
        let sub_queries =
            SplitQuery::full_copy(&self.known).parts.iter().map(SubQueryRun::new).collect();
        let (arrived_at, started_at, bound) = (io.now(), io.now(), Bound::default());
        node.running.insert(0, RunningQuery { arrived_at, started_at, sub_queries, bound });
        self.advance(node, 0, io);
    }

    pub(crate) fn finish_copy(
        &self,
        node: &mut Engine,
        running: RunningQuery,
        io: &mut Context<'_, Self>,
    ) {
        let (mut bytes, mut missing) = (0, Vec::new());
        for sub in running.sub_queries {
            let Some(table) = sub.query.tables.first().cloned() else { continue };
            let key = (sub.query.source, table);
            if let Stage::Done(reply) = sub.stage {
                bytes += reply.rows.bytes();
                node.copied += reply.rows.rows().len() as u64;
                node.copies.insert(key, Reply { is_cached: true, ..reply });
            } else if !missing.contains(&key.0) {
                missing.push(key.0);
            }
        }
        io.note(Note::Copied { bytes, missing });
    }

    /// Evaluates a sub-query on the central copy. The result has the serving node, version and
    /// timestamps of the oldest table that was read. Returns `None` if a table has not been copied
    /// or the evaluation fails.
    pub(crate) fn read_copies(&self, node: &Engine, query: &Request) -> Option<Reply> {
        let mut tables = Snapshot::new();
        let mut oldest: Option<&Reply> = None;
        for name in &query.tables {
            let copy = node.copies.get(&(query.source, name.clone()))?;
            tables.set(name, copy.rows.renamed(data::schema(name)));
            oldest = oldest.filter(|it| it.as_of <= copy.as_of).or(Some(copy));
        }
        let rows = evaluate(&query.plan, &tables).ok()?;
        Some(Reply { rows, ..oldest?.clone() })
    }
}
