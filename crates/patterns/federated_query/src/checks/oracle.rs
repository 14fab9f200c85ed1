//! The check that a federated query returns the same result as a single database (the guarantee
//! `equal`). If the two results differ, it reports their totals or the first value that differs.
//! This file also finds the sources whose rows a result lacks, and computes what its total would be
//! at current prices.
//!
//! The single database is the test oracle. It holds each source's data in the version that the
//! query engine read, and the query is evaluated again on that data.

use super::history::History;
use super::violations::broken;
use crate::Federation;
use crate::engine::algorithm::{Line, broken_rules};
use crate::engine::answer::Answer;
use crate::engine::data;
use crate::engine::evaluation_cache::{concatenated, evaluate};
use crate::engine::message::Tick;
use crate::engine::prices::total;
use crate::engine::relation::{Error, Relation, Row, Snapshot, Tables};
use crate::engine::split::Request;
use std::rc::Rc;

/// The error of a result that is wrong because the engine took cents for dollars.
pub(crate) struct UnitError {
    /// The name of the feed that quotes cents.
    pub(crate) feed: String,
    /// The result's total and the right one, in cents, if there is a total.
    pub(crate) totals: Option<(i64, i64)>,
    /// Whether the result would be right otherwise. If not, a broken rule has changed it too.
    pub(crate) is_only_cause: bool,
}

/// The unit in which the single database holds prices.
#[derive(Copy, Clone, PartialEq)]
enum Prices {
    True,
    /// The numbers that the engine gets from its adapters.
    Adapted,
}

impl Federation {
    /// Returns the query's tables as a single database would hold them. `versions` returns the
    /// price updates to apply to a source. `select` gets a source, a table's name and its rows, and
    /// returns the rows to include, if any.
    fn central_snapshot(
        &self,
        versions: impl Fn(u8) -> Vec<Tick>,
        select: impl Fn(u8, &str, &Relation) -> Option<Relation>,
        prices: Prices,
    ) -> Snapshot {
        let query = &self.split.plan.query;
        let mut all = Snapshot::new();
        for name in query.tables() {
            let mut parts = Vec::new();
            for source in 0..self.data.sources.len() as u8 {
                let tables = self.tables(source, &versions(source), query);
                let selected = tables.table(&name).and_then(|rows| select(source, &name, rows));
                parts.extend(selected.map(|rows| match prices {
                    Prices::True => rows,
                    Prices::Adapted => self.adapt(source, self.in_unit_of(source, rows)),
                }));
            }
            all.set(&name, concatenated(data::schema(&name), &parts));
        }
        all
    }

    /// Returns the rows that a single database gives for the query of `answer`. That database holds
    /// the versions that the engine read. It leaves out the rows of sub-queries that got no answer.
    fn expected(
        &self,
        answer: &Answer,
        history: &History,
        prices: Prices,
    ) -> Result<Relation, Error> {
        let version = |source| version_read(answer, history, source);
        let select =
            |source, table: &str, rows: &Relation| self.if_answered(answer, source, table, rows);
        evaluate(&self.split.plan.query, &self.central_snapshot(version, select, prices))
    }

    /// Returns the sources whose rows a result lacks, whether or not it names them.
    pub(crate) fn lacking_sources(&self, answer: &Answer, history: &History) -> Vec<u8> {
        let unanswered = answer.absent.iter().map(|at| self.split.parts[*at as usize].query.source);
        let overlooked = self.all_sources().filter(|it| self.is_overlooked(answer, history, *it));
        unanswered.chain(overlooked).collect()
    }

    /// Returns whether a result lacks the rows of any source.
    pub(crate) fn is_partial(&self, answer: &Answer, history: &History) -> bool {
        !self.lacking_sources(answer, history).is_empty()
    }

    /// Returns whether a result lacks rows that `source` was never asked for, because a stale
    /// catalog does not list them there.
    fn is_overlooked(&self, answer: &Answer, history: &History, source: u8) -> bool {
        if !self.known.is_stale() || self.is_enabled(Line::ProveFirst) {
            return false;
        }
        let version = |source| version_read(answer, history, source);
        let select = |holder, table: &str, rows: &Relation| {
            let rows = self.if_answered(answer, holder, table, rows)?;
            if holder == source { self.requestable(source, table, rows) } else { Some(rows) }
        };
        let reduced = self.central_snapshot(version, select, Prices::Adapted);
        let Ok(reduced) = evaluate(&self.split.plan.query, &reduced) else { return false };
        let Ok(whole) = self.expected(answer, history, Prices::Adapted) else { return false };
        !same_rows(&reduced, &whole) && !same_rows(&answer.rows, &whole)
    }

    /// Returns those `rows` of a table at `source` that the plan can ask for. A bind join sends
    /// only the keys in the catalog's range.
    fn requestable(&self, source: u8, table: &str, rows: Relation) -> Option<Relation> {
        let mut parts = self.split.plan.parts.iter().filter(|part| part.source.0 as u8 == source);
        let (part, fragment) = parts.find_map(|part| {
            Some((part, part.fragments.iter().find(|(name, _)| **name == *table)?))
        })?;
        let Some(range) = self.trusted_range(fragment).filter(|_| part.bind.is_some()) else {
            return Some(rows);
        };
        let column = rows.schema().find(&range.column).ok()?;
        let listed: Vec<Row> =
            rows.rows().iter().filter(|row| range.admits(&row[column])).cloned().collect();
        Some(Relation::new_unchecked(rows.schema().clone(), listed))
    }

    /// Returns the error of a result, if a misread unit is among its causes.
    pub(crate) fn unit_error(&self, answer: &Answer, history: &History) -> Option<UnitError> {
        let is_read = |feed: &u8| answer.reads.iter().any(|it| it.source == *feed && it.rows > 0);
        let feed = self.source_name(self.misread_feed().filter(is_read)?);
        let right = self.expected(answer, history, Prices::True).ok()?;
        let misread = self.expected(answer, history, Prices::Adapted).ok()?;
        let totals = answer.total.zip(total(&right)).filter(|(got, right)| got != right);
        let is_only_cause = same_rows(&answer.rows, &misread);
        (!same_rows(&misread, &right) && !same_rows(&answer.rows, &right)).then_some(UnitError {
            feed,
            totals,
            is_only_cause,
        })
    }

    /// Returns whether a result is wrong or incomplete without a warning. Only a broken rule or a
    /// misread unit can make it so.
    pub(crate) fn is_wrong(&self, answer: &Answer, history: &History) -> bool {
        let hides_gap = !answer.absent.is_empty() && answer.missing.is_empty();
        let can_differ = !broken_rules(self).is_empty() || self.misread_feed().is_some();
        hides_gap || (can_differ && self.check_result(answer, history).is_err())
    }

    /// Checks that a result has the rows that a single database would return.
    pub(crate) fn check_result(&self, answer: &Answer, history: &History) -> Result<(), String> {
        let expected = self.expected(answer, history, Prices::True);
        let expected = expected.map_err(|error| broken::no_evaluation(&error))?;
        if same_rows(&answer.rows, &expected) {
            return Ok(());
        }
        let count = |rows: &Relation| (rows.rows().len() as u64, total(rows));
        let (got, wanted) = (count(&answer.rows), count(&expected));
        Err(if got == wanted {
            first_difference(answer.number, &answer.rows, &expected)
        } else {
            broken::equal(answer.number, got, wanted)
        })
    }

    /// Returns `rows`, unless the sub-query that reads `table` at `source` got no reply with rows.
    fn if_answered(
        &self,
        answer: &Answer,
        source: u8,
        table: &str,
        rows: &Relation,
    ) -> Option<Relation> {
        let part = |at: &u8| &self.split.parts[*at as usize].query;
        let reads = |it: &Rc<Request>| it.tables.iter().any(|name| **name == *table);
        let is_absent = answer.absent.iter().map(part).any(|it| it.source == source && reads(it));
        (!is_absent).then(|| rows.clone())
    }

    /// Returns the total, in cents, that a result would have with the latest prices.
    pub(crate) fn current_total(&self, answer: &Answer, history: &History) -> Option<i64> {
        let latest = |source: u8| history.version(source, u32::MAX);
        let select =
            |source, table: &str, rows: &Relation| self.if_answered(answer, source, table, rows);
        let central = self.central_snapshot(latest, select, Prices::True);
        evaluate(&self.split.plan.query, &central).ok().as_ref().and_then(total)
    }
}

/// Returns the price updates in the version of `source` that the engine read for `answer`.
fn version_read(answer: &Answer, history: &History, source: u8) -> Vec<Tick> {
    let read = answer.reads.iter().rev().find(|read| read.source == source);
    history.version(source, read.map_or(1, |read| read.version))
}

fn same_rows(a: &Relation, b: &Relation) -> bool {
    a.sorted().rows() == b.sorted().rows()
}

/// Describes the first value that differs from the expected rows, with its row and the expected
/// value.
fn first_difference(number: u32, got: &Relation, expected: &Relation) -> String {
    let (got, expected) = (got.sorted(), expected.sorted());
    let mut pairs = got.rows().iter().zip(expected.rows());
    let Some((a, b)) = pairs.find(|(a, b)| a != b) else { return broken::rows(number) };
    let at = a.iter().zip(b.iter()).position(|(a, b)| a != b).unwrap_or_default();
    let column = got.schema().columns().get(at).filter(|_| at > 0 && a[0] == b[0]);
    broken::value(number, column.map(|column| (column.bare(), &a[0])), &a[at], &b[at])
}
