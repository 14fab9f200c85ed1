//! Builds the view that opens when the user clicks an operator in the **Plan** panel. It shows the
//! operator's SQL, status and first 12 output rows. Each row names its sources and the age of its
//! data.

use super::{FlatOperator, View, adapter_remark, memo};
use crate::Federation;
use crate::engine::plan::{Lineage, Site};
use crate::engine::query_engine::{Stage, SubQueryRun};
use crate::engine::relation::{Row, Schema, Value};
use crate::engine::sql::sql;
use crate::text::plan::{self as words, SubQueryStatus};
use crate::text::{NO_NAME, short_duration};
use lesson::Switch;
use lesson::kit::words::english_list;
use lesson::tree::{OperatorDetail, Table};
use sim::{Time, World};

/// Maximum number of rows shown for an operator.
const ROWS_MAX: usize = 12;

pub(crate) fn operator(
    protocol: &Federation,
    at: usize,
    world: &World<Federation>,
    now: Time,
) -> OperatorDetail {
    let view = View::new(protocol, world, now);
    let layout = memo::tree_layout(protocol);
    let Some(op) = layout.operators.get(at) else { return OperatorDetail::default() };
    let (schema, rows) = (op.node.plan.schema(), view.rows(op));
    let rows = rows.as_ref().and_then(|all| all.get(op.node.operator as usize));
    let has_no_output = rows.is_none();
    let rows = rows.map_or(&[][..], |rows| &rows.all);
    OperatorDetail {
        code: view.code(op, at),
        remarks: [view.remarks(op, has_no_output), vec![op.node.plan.to_string()]].concat(),
        output: schema.map(|schema| view.table(op, &schema, rows)).unwrap_or_default(),
    }
}

impl View<'_> {
    /// Returns the first rows, each with its sources and the age of its oldest input.
    fn table(&self, op: &FlatOperator, schema: &Schema, rows: &[Row]) -> Table {
        let mut column_names: Vec<String> =
            schema.columns().iter().map(|column| column.bare().to_string()).collect();
        let origins = self.origins(op);
        if !rows.is_empty() && !origins.is_empty() {
            column_names.extend([words::FROM.to_string(), words::AGE.to_string()]);
        }
        let row = |(at, row): (usize, &Row)| {
            let cells = row.iter().map(Value::to_string);
            // Within a sub-query, `origins` has a single mask for all rows, so clamp the index.
            let origin = origins.get(at.min(origins.len().saturating_sub(1)));
            cells.chain(origin.into_iter().flat_map(|parts| self.origin_cells(*parts))).collect()
        };
        let rows_shown = rows.iter().take(ROWS_MAX).enumerate().map(row).collect();
        Table {
            column_names,
            rows: rows_shown,
            omitted_rows: rows.len().saturating_sub(ROWS_MAX) as u64,
        }
    }

    /// Returns each row's bit mask of contributing sub-queries. An operator within a sub-query has
    /// a single mask for all rows.
    fn origins(&self, op: &FlatOperator) -> Vec<u32> {
        let split = &self.protocol.split;
        match op.node.site {
            Site::Part(part) => vec![1_u32.checked_shl(part).unwrap_or(0)],
            Site::Engine => {
                let rows = |it: &SubQueryRun| {
                    it.counted_replies().map(|reply| reply.rows.clone()).collect()
                };
                let inputs: Vec<Vec<_>> = self.sub_queries.iter().map(rows).collect();
                let traced = Lineage::of(&op.node.plan).ok();
                let traced =
                    traced.and_then(|it| split.evaluate_lineage(&it, &split.input_tables(&inputs)));
                traced.map_or(Vec::new(), |(_, origins)| origins.to_vec())
            }
        }
    }

    /// Returns the source names of the sub-queries in the bit mask `parts`, and the age of their
    /// oldest data.
    fn origin_cells(&self, parts: u32) -> [String; 2] {
        let (mut sources, mut oldest) = (Vec::new(), None);
        for (at, sub) in (0..).zip(self.sub_queries).filter(|(at, _)| parts >> at & 1 == 1) {
            let name = self.protocol.source_name(self.source(at));
            if !sources.contains(&name) {
                sources.push(name);
            }
            let as_of = sub.reply().map(|reply| reply.as_of);
            oldest = oldest.into_iter().chain(as_of).min();
        }
        let age = oldest.map(|as_of| short_duration(self.now.since(as_of)));
        [english_list(&sources), age.unwrap_or_else(|| NO_NAME.to_string())]
    }

    fn code(&self, op: &FlatOperator, at: usize) -> String {
        match op.node.site {
            _ if at == 0 => sql(&self.protocol.split.plan.query),
            Site::Part(part) if op.node.operator == 0 => {
                let sent = self.sub_query(part).map(|sub| &sub.query);
                let sent = sent.unwrap_or(&self.protocol.split.parts[part as usize].query);
                sent.text.to_string()
            }
            _ => sql(&op.node.plan),
        }
    }

    /// Returns whether this sub-query still waits for its lookup keys. In a bind join, another
    /// sub-query's rows supply them.
    fn awaits_keys(&self, part: u32) -> bool {
        let suppliers = &self.protocol.split.parts[part as usize].depends_on;
        suppliers.iter().any(|at| !self.sub_queries[usize::from(*at)].is_closed())
    }

    fn remarks(&self, op: &FlatOperator, has_no_output: bool) -> Vec<String> {
        let mut all = Vec::new();
        if let Site::Part(part) = op.node.site {
            let name = self.protocol.source_name(self.source(part));
            let sub = self.sub_query(part);
            let (from, age);
            let status = match sub.map(|sub| &sub.stage) {
                None if self.protocol.centralised == Switch::On => SubQueryStatus::WillReadCopy,
                None => SubQueryStatus::NotSent,
                Some(Stage::Waiting) if self.awaits_keys(part) => SubQueryStatus::WaitingForKeys,
                Some(Stage::Waiting) => SubQueryStatus::WaitingForTurn,
                Some(Stage::Sent) => SubQueryStatus::Sent,
                Some(Stage::Missing) => SubQueryStatus::Missing,
                Some(Stage::Skipped) => SubQueryStatus::Skipped,
                Some(Stage::Done(reply)) => {
                    from = self.origin_label(part, Some(reply));
                    age = short_duration(reply.received_at.since(reply.as_of));
                    SubQueryStatus::Done(&from, &age)
                }
            };
            all.push(words::status_text(&name, status));
            if self.protocol.json_feed() == Some(self.source(part)) && op.node.operator == 0 {
                all.extend(adapter_remark(self.protocol));
            }
            let attempts = sub.map(|it| it.attempts.len() as u64).filter(|it| *it > 1);
            all.extend(attempts.map(words::attempts));
            all.extend(sub.and_then(|sub| sub.query.keys).map(words::keys));
        }
        if has_no_output && self.sub_queries.is_empty() {
            all.push(words::NO_ROWS_YET.to_string());
        }
        all
    }
}
