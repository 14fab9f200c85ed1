//! Builds the detail view of one operator in the query plan. It shows the operator's SQL, its
//! status and its output rows. Each row comes with its sources and the age of its data.

use super::{Place, View, memo};
use crate::lesson::Switch;
use crate::lesson::tree::{Detail, Table};
use crate::patterns::federated_query::Federation;
use crate::patterns::federated_query::engine::{Branch, Stage};
use crate::patterns::federated_query::plan::{Lineage, Site};
use crate::patterns::federated_query::relation::{Row, Schema, Value};
use crate::patterns::federated_query::sql::sql;
use crate::patterns::federated_query::text::plan::{self as words, Stands};
use crate::patterns::federated_query::text::{NO_NAME, short};
use crate::patterns::kit::words::listed;
use crate::sim::{Time, World};

/// Maximum number of rows shown for an operator.
const SHOWN: usize = 12;

pub(in super::super) fn operator(
    protocol: &Federation,
    at: usize,
    world: &World<Federation>,
    now: Time,
) -> Detail {
    let view = View::new(protocol, world, now);
    let drawn = memo::drawn(protocol);
    let Some(place) = drawn.places.get(at) else { return Detail::default() };
    let (schema, rows) = (place.node.plan.schema(), view.rows(place));
    let rows = rows.as_ref().and_then(|all| all.get(place.node.operator as usize));
    let unknown = rows.is_none();
    let rows = rows.map_or(&[][..], |rows| &rows.all);
    Detail {
        code: view.code(place, at),
        remarks: [view.remarks(place, unknown), vec![place.node.plan.to_string()]].concat(),
        table: schema.map(|schema| view.table(place, &schema, rows)).unwrap_or_default(),
    }
}

impl View<'_> {
    /// Returns the first rows, each with its sources and the age of its oldest input.
    fn table(&self, place: &Place, schema: &Schema, rows: &[Row]) -> Table {
        let mut head: Vec<String> =
            schema.columns().iter().map(|column| column.bare().to_string()).collect();
        let origins = self.origins(place);
        if !rows.is_empty() && !origins.is_empty() {
            head.extend([words::FROM.to_string(), words::AGE.to_string()]);
        }
        let row = |(at, row): (usize, &Row)| {
            let cells = row.iter().map(Value::to_string);
            // Within a sub-query, `origins` has a single mask for all rows, so clamp the index.
            let origin = origins.get(at.min(origins.len().saturating_sub(1)));
            cells.chain(origin.into_iter().flat_map(|parts| self.origin_cells(*parts))).collect()
        };
        let rows_shown = rows.iter().take(SHOWN).enumerate().map(row).collect();
        Table { head, rows: rows_shown, more: rows.len().saturating_sub(SHOWN) as u64 }
    }

    /// Returns each row's bit mask of contributing sub-queries. An operator within a sub-query has
    /// a single mask for all rows.
    fn origins(&self, place: &Place) -> Vec<u32> {
        let split = &self.protocol.split;
        match place.node.site {
            Site::Part(part) => vec![1_u32.checked_shl(part).unwrap_or(0)],
            Site::Engine => {
                let rows = |it: &Branch| it.all().map(|got| got.rows.clone()).collect();
                let inputs: Vec<Vec<_>> = self.branches.iter().map(rows).collect();
                let traced = Lineage::of(&place.node.plan).ok();
                let traced = traced.and_then(|it| split.traced(&it, &split.answers(&inputs)));
                traced.map_or(Vec::new(), |(_, origins)| origins.to_vec())
            }
        }
    }

    /// Returns the source names of the sub-queries in the bit mask `parts`, and the age of their
    /// oldest data.
    fn origin_cells(&self, parts: u32) -> [String; 2] {
        let (mut sources, mut oldest) = (Vec::new(), None);
        for (at, branch) in (0..).zip(self.branches).filter(|(at, _)| parts >> at & 1 == 1) {
            let name = self.protocol.source_name(self.source(at));
            if !sources.contains(&name) {
                sources.push(name);
            }
            let as_of = branch.got().map(|got| got.as_of);
            oldest = oldest.into_iter().chain(as_of).min();
        }
        let age = oldest.map(|as_of| short(self.now.since(as_of)));
        [listed(&sources), age.unwrap_or_else(|| NO_NAME.to_string())]
    }

    fn code(&self, place: &Place, at: usize) -> String {
        match place.node.site {
            _ if at == 0 => sql(&self.protocol.split.plan.query),
            Site::Part(part) if place.node.operator == 0 => {
                let sent = self.branch(part).map(|branch| &branch.query);
                let sent = sent.unwrap_or(&self.protocol.split.parts[part as usize].query);
                sent.text.to_string()
            }
            _ => sql(&place.node.plan),
        }
    }

    fn remarks(&self, place: &Place, unknown: bool) -> Vec<String> {
        let mut all = Vec::new();
        if let Site::Part(part) = place.node.site {
            let name = self.protocol.source_name(self.source(part));
            let branch = self.branch(part);
            let (from, old);
            let stands = match branch.map(|branch| &branch.stage) {
                None if self.protocol.centralised == Switch::On => Stands::WillReadCopy,
                None => Stands::NotSent,
                Some(Stage::Waiting) => Stands::Waits,
                Some(Stage::Asked) => Stands::Asked,
                Some(Stage::Missing) => Stands::Missing,
                Some(Stage::Needless) => Stands::Needless,
                Some(Stage::Done(got)) => {
                    from = self.origin_label(part, Some(got));
                    old = short(got.came.since(got.as_of));
                    Stands::Done(&from, &old)
                }
            };
            all.push(words::stands(&name, stands));
            let attempts = branch.map(|it| it.attempts.len() as u64).filter(|it| *it > 1);
            all.extend(attempts.map(words::attempts));
            all.extend(branch.and_then(|branch| branch.query.keys).map(words::keys));
        }
        if unknown && self.branches.is_empty() {
            all.push(words::NO_ROWS_YET.to_string());
        }
        all
    }
}
