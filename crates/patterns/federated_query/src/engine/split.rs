//! Turns a finished plan into the sub-queries that the engine sends, and combines their rows into
//! the result. Also computes the keys of a bind join, and the sub-queries that copy all tables to
//! the engine (the central copy). The planning itself is in `plan/`.
//!
//! The engine needs three things to execute a query: the sub-queries (called *parts*), their
//! dependencies, and a final step that combines their rows. This module does three conversions:
//!
//! 1. `SplitQuery::new` turns a physical plan (`Federated`) into a `SplitQuery`, which lists the
//!    parts, their dependencies and the pruned sources.
//! 2. `SplitQuery::bind_request` turns a part, with any join keys that it needs, into the `Request`
//!    that is sent to a source.
//! 3. `SplitQuery::finish` turns the rows of all parts into the query's result.

use super::algorithm::Line;
use super::evaluation_cache::{self, evaluate};
use super::plan::{Catalog, Federated, Lineage, Plan, Range, Scan, SourceId};
use super::relation::{Name, Relation, Row, Schema, Snapshot, Value};
use super::sql::sql;
use crate::Federation;
use sim::fingerprint::fingerprint;
use std::rc::Rc;

/// A sub-query as it is sent to a source.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Request {
    /// Index of the source.
    pub(crate) source: u8,
    /// The tables that the sub-query reads.
    pub(crate) tables: Vec<Name>,
    /// The plan over the source's own tables.
    pub(crate) plan: Plan,
    /// The plan as SQL, which also serves as the cache key.
    pub(crate) text: Rc<str>,
    /// Number of keys shipped for a bind join; `None` if the sub-query needs no keys.
    pub(crate) keys: Option<u32>,
    /// The nodes of the source that may serve the sub-query according to the catalog. Each is given
    /// by its number within the source, and the primary is number 0.
    pub(crate) replicas: Vec<u32>,
}

impl Request {
    /// Returns a checksum of a bind join's request, which tells apart requests with different keys.
    pub(crate) fn checksum(&self) -> Option<u64> {
        self.keys.map(|_| fingerprint(self))
    }
}

/// A sub-query before it is sent.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Part {
    /// The request, without any bind join keys.
    pub(crate) query: Rc<Request>,
    /// Indices of the parts that must finish first, because their rows provide this part's bind
    /// join keys.
    pub(crate) depends_on: Vec<u8>,
}

/// A query that has been split into sub-queries.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct SplitQuery {
    /// The physical plan.
    pub(crate) plan: Rc<Federated>,
    /// The sub-queries.
    pub(crate) parts: Vec<Part>,
    /// The sources that are queried.
    pub(crate) queried: Vec<u8>,
    /// Sources that are not queried, although they hold fragments of the query's tables, because
    /// none of their rows can contribute to the result.
    pub(crate) pruned: Vec<u8>,
    /// The final step, which combines the rows of all parts. It is instrumented to track which
    /// parts contribute to each row.
    lineage: Option<Rc<Lineage>>,
}

impl SplitQuery {
    /// Prepares a physical plan for execution with the engine's `catalog`.
    pub(crate) fn new(plan: Federated, catalog: &Catalog) -> SplitQuery {
        let request = |part: &super::plan::SubQuery| Request {
            source: part.source.0 as u8,
            tables: part.fragments.iter().map(|(table, _)| table.clone()).collect(),
            plan: part.plan.clone(),
            text: sql(&part.plan).into(),
            keys: None,
            replicas: part.replicas.clone(),
        };
        let part = |part: &super::plan::SubQuery| Part {
            query: Rc::new(request(part)),
            depends_on: part.bind.iter().flat_map(|bind| &bind.after).map(|at| *at as u8).collect(),
        };
        let parts = plan.parts.iter().map(part).collect();
        let sources = |ids: Vec<SourceId>| ids.into_iter().map(|id| id.0 as u8).collect();
        let queried: Vec<u8> = sources(plan.sources());
        let mut pruned = Vec::new();
        for name in plan.query.tables() {
            let Some(table) = catalog.table(&name) else { continue };
            for fragment in &table.fragments {
                let source = fragment.source.0 as u8;
                if !queried.contains(&source) && !pruned.contains(&source) {
                    pruned.push(source);
                }
            }
        }
        let lineage = Lineage::of(&plan.finish).ok().map(Rc::new);
        SplitQuery { plan: Rc::new(plan), parts, queried, pruned, lineage }
    }

    /// Returns the sub-queries that build the central copy: a full scan of every table at every
    /// source.
    pub(crate) fn full_copy(catalog: &Catalog) -> SplitQuery {
        let mut parts = Vec::new();
        for table in &catalog.tables {
            for fragment in &table.fragments {
                let schema = table.schema.of_table(&table.name);
                let scan = Scan { table: table.name.clone(), alias: table.name.clone(), schema };
                let plan = Plan::Scan(scan);
                let query = Rc::new(Request {
                    source: fragment.source.0 as u8,
                    tables: vec![table.name.clone()],
                    text: sql(&plan).into(),
                    plan,
                    keys: None,
                    replicas: (0..3).collect(),
                });
                parts.push(Part { query, depends_on: Vec::new() });
            }
        }
        SplitQuery { parts, ..SplitQuery::empty() }
    }

    /// Returns a split without sub-queries.
    pub(crate) fn empty() -> SplitQuery {
        let plan = Federated {
            query: Plan::Union(Rc::new([])),
            parts: Vec::new(),
            finish: Plan::Union(Rc::new([])),
            decisions: Vec::new(),
            estimate: super::plan::Estimate::default(),
        };
        let plan = Rc::new(plan);
        let (parts, queried, pruned) = (Vec::new(), Vec::new(), Vec::new());
        SplitQuery { plan, parts, queried, pruned, lineage: None }
    }

    /// Returns whether any part waits for the keys that another one returns.
    pub(crate) fn has_bind_join(&self) -> bool {
        self.parts.iter().any(|part| !part.depends_on.is_empty())
    }

    /// Returns the request for the part at index `at`.
    ///
    /// A bind join fetches only the rows that match a list of keys. The keys are computed from
    /// `rows`, the replies of the parts that this part depends on.
    pub(crate) fn bind_request(
        &self,
        at: u8,
        rows: &[Option<&Relation>],
        protocol: &Federation,
    ) -> Rc<Request> {
        let part = &self.parts[at as usize];
        let Some(sub) = self.plan.parts.get(at as usize) else { return part.query.clone() };
        let Some(bind) = &sub.bind else { return part.query.clone() };
        let mut answers = Snapshot::new();
        for (number, rows) in bind.after.iter().zip(rows) {
            let other = &self.plan.parts[*number as usize];
            answers.set(&other.table(), rows_or_empty(*rows, other));
        }
        let keys = evaluate(&bind.keys, &answers);
        let Ok(keys) = keys else { return part.query.clone() };
        let column = keys.schema().columns().first().map_or("", |column| column.bare());
        // Do not send keys that are outside the range that this source holds.
        let ranges = sub.fragments.iter().filter_map(|fragment| protocol.trusted_range(fragment));
        let ranges: Vec<&Range> = ranges.filter(|range| *range.column == *column).collect();
        let is_in_range = |row: &&Row| ranges.iter().all(|range| admits(range, row));
        let mut distinct: Vec<Row> = keys.rows().iter().filter(is_in_range).cloned().collect();
        sim::sorted::sort_by_key(&mut distinct, Row::clone);
        distinct.dedup();
        let count = distinct.len() as u32;
        let keys = Relation::new(keys.schema().clone(), distinct.iter().map(|row| row.to_vec()));
        let Ok(keys) = keys else { return part.query.clone() };
        let plan = sub.bound(&keys);
        let text = sql(&plan).into();
        Rc::new(Request { plan, text, keys: Some(count), ..(*part.query).clone() })
    }

    /// Computes the query's result. `inputs` holds the replies of each part, of which there may be
    /// none or several. Returns the rows and, for each row, a bit mask of the parts that
    /// contributed to it.
    pub(crate) fn finish(&self, inputs: &[Vec<Relation>]) -> (Relation, Rc<[u32]>) {
        let traced = self
            .lineage
            .as_ref()
            .and_then(|it| self.evaluate_lineage(it, &self.input_tables(inputs)));
        traced.unwrap_or_else(|| (empty_relation(), Rc::new([])))
    }

    /// Evaluates an instrumented plan over the parts' results. Returns the rows, and each row's bit
    /// mask of contributing parts.
    pub(crate) fn evaluate_lineage(
        &self,
        lineage: &Lineage,
        answers: &Snapshot,
    ) -> Option<(Relation, Rc<[u32]>)> {
        let (rows, marks) = lineage.read(&evaluate(lineage.plan(), answers).ok()?);
        let bit = |table: &Name| {
            let part = self.plan.parts.iter().find(|part| part.table() == **table);
            part.and_then(|part| 1_u32.checked_shl(part.number)).unwrap_or(0)
        };
        let bits: Vec<u32> = lineage.tables().iter().map(bit).collect();
        let parts = |marks: &Vec<bool>| {
            let marked = marks.iter().zip(&bits).filter(|(mark, _)| **mark);
            marked.fold(0, |all, (_, bit)| all | bit)
        };
        Some((rows, marks.iter().map(parts).collect()))
    }

    /// Returns the parts' replies as the input tables of the final step.
    pub(crate) fn input_tables(&self, inputs: &[Vec<Relation>]) -> Snapshot {
        let mut tables = Snapshot::new();
        for (part, rows) in self.plan.parts.iter().zip(inputs) {
            let all = match rows.first() {
                Some(first) => evaluation_cache::concatenated(first.schema().clone(), rows),
                None => rows_or_empty(None, part),
            };
            tables.set(&part.table(), all);
        }
        tables
    }

    /// Returns the output so far of each of the engine's operators, indexed by operator number.
    pub(crate) fn operator_outputs(&self, inputs: &[Vec<Relation>]) -> Vec<Vec<Row>> {
        evaluation_cache::operator_outputs(&self.plan.finish, &self.input_tables(inputs))
    }
}

/// Returns `rows`, or else an empty relation with the part's schema.
fn rows_or_empty(rows: Option<&Relation>, part: &super::plan::SubQuery) -> Relation {
    let empty = || part.schema().map_or_else(|_| empty_relation(), Relation::empty);
    rows.cloned().unwrap_or_else(empty)
}

fn empty_relation() -> Relation {
    Relation::empty(Schema::new(&[]))
}

fn admits(range: &Range, row: &Row) -> bool {
    row.first().is_some_and(|key: &Value| !key.is_null() && range.admits(key))
}

impl Federation {
    /// Returns the key range that the catalog lists for a fragment, given as a table name and an
    /// index. Returns `None` if there is no range, or if the catalog is stale and so may be wrong.
    /// With the `prove-first` rule off, even a stale catalog is trusted.
    pub(crate) fn trusted_range(&self, fragment: &(Name, u32)) -> Option<&Range> {
        let trusts = !self.known.is_stale() || !self.is_enabled(Line::ProveFirst);
        let table = self.known.table(&fragment.0).filter(|_| trusts)?;
        table.fragments.get(fragment.1 as usize)?.range.as_ref()
    }
}
