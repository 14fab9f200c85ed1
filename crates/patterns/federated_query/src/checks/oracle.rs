//! The check that a federated query returns the same result as a single database (the guarantee
//! `equal`). If the two results differ, it reports their totals or the first value that differs.
//! This file also computes what a result's total would be at current prices.
//!
//! The single database is the test oracle. It holds each source's data in the version that the
//! query engine read, and the query is evaluated again on that data.

use super::history::History;
use super::violations::broken;
use crate::Federation;
use crate::engine::algorithm::broken_rules;
use crate::engine::answer::Answer;
use crate::engine::data;
use crate::engine::evaluation_cache::{concatenated, evaluate};
use crate::engine::message::Tick;
use crate::engine::prices::total;
use crate::engine::relation::{Error, Relation, Snapshot, Tables};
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
    /// price updates to apply to a source. `absent` says which of a source's tables to leave out.
    fn central_snapshot(
        &self,
        versions: impl Fn(u8) -> Vec<Tick>,
        absent: impl Fn(u8, &str) -> bool,
        prices: Prices,
    ) -> Snapshot {
        let query = &self.split.plan.query;
        let mut all = Snapshot::new();
        for name in query.tables() {
            let mut parts = Vec::new();
            for source in (0..self.data.sources.len() as u8).filter(|it| !absent(*it, &name)) {
                let tables = self.tables(source, &versions(source), query);
                parts.extend(tables.table(&name).cloned().map(|rows| match prices {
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
        let version = |source: u8| {
            let read = answer.reads.iter().rev().find(|read| read.source == source);
            history.version(source, read.map_or(1, |read| read.version))
        };
        let absent = |source, table: &str| self.is_table_missing(answer, source, table);
        evaluate(&self.split.plan.query, &self.central_snapshot(version, absent, prices))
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

    /// Returns whether the sub-query that reads `table` at `source` got no reply with rows.
    fn is_table_missing(&self, answer: &Answer, source: u8, table: &str) -> bool {
        let part = |at: &u8| &self.split.parts[*at as usize].query;
        let reads = |it: &Rc<Request>| it.tables.iter().any(|name| **name == *table);
        answer.absent.iter().map(part).any(|it| it.source == source && reads(it))
    }

    /// Returns the total, in cents, that a result would have with the latest prices.
    pub(crate) fn current_total(&self, answer: &Answer, history: &History) -> Option<i64> {
        let latest = |source: u8| history.version(source, u32::MAX);
        let absent = |source, table: &str| self.is_table_missing(answer, source, table);
        let central = self.central_snapshot(latest, absent, Prices::True);
        evaluate(&self.split.plan.query, &central).ok().as_ref().and_then(total)
    }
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
