//! The planner's cost model: the estimated rows, bytes and time of each sub-query and of the whole
//! plan. `join_strategy.rs` compares these costs to choose how to join.
//!
//! The time of a sub-query (a *part* in the code) is estimated as:
//!
//! ```text
//! latency + (rows read × time per row) + (bytes / bandwidth)
//! ```
//!
//! Sub-queries that run in parallel take as long as the slowest one. In a *bind join*, the engine
//! fetches one side first and ships its join keys to the other side's source, so the two times add
//! up.

use super::cardinality::{Estimate, Estimator, RelationStats};
use super::catalog::{Catalog, Filters, Fragment};
use super::logical::{Plan, Scan};
use super::options::Execution;
use super::physical::{SubQuery, part_table};
use crate::engine::relation::{Error, Name};

/// Estimates costs from the catalog and the sub-queries planned so far.
pub(super) struct CostModel<'e> {
    pub(super) catalog: &'e Catalog,
    pub(super) parts: &'e [SubQuery],
}

impl CostModel<'_> {
    /// Estimates the result of a plan that reads the results of sub-queries.
    pub(super) fn plan_stats(&self, plan: &Plan) -> Result<RelationStats, Error> {
        self.stats_with(plan, &[], 0)
    }

    /// Estimates the result of a plan. `fragments` lists the fragments that the plan's scans read,
    /// each as a table name and a fragment number. An empty list stands for all fragments. `keys`
    /// is the number of keys that a bind join ships.
    pub(super) fn stats_with(
        &self,
        plan: &Plan,
        fragments: &[(Name, u32)],
        keys: u64,
    ) -> Result<RelationStats, Error> {
        let scan = |scan: &Scan| self.scan_stats(scan, fragments);
        Estimator { scan: &scan, keys }.estimate(plan)
    }

    fn scan_stats(&self, scan: &Scan, fragments: &[(Name, u32)]) -> RelationStats {
        let of_part = |part: &&SubQuery| part_table(part.number) == *scan.table;
        if let Some(part) = self.parts.iter().find(of_part)
            && let Ok(stats) = self.part_stats(part)
        {
            return stats;
        }
        let table = self.catalog.table(&scan.table);
        let all = table.map_or(&[][..], |table| &table.fragments);
        let chosen = |(number, _): &(u32, &Fragment)| {
            fragments.is_empty() || fragments.contains(&(scan.table.clone(), *number))
        };
        let scanned: Vec<&Fragment> =
            (0..).zip(all).filter(chosen).map(|(_, fragment)| fragment).collect();
        RelationStats::of(&scan.schema, &scanned)
    }

    /// Estimates the result of a sub-query.
    pub(super) fn part_stats(&self, part: &SubQuery) -> Result<RelationStats, Error> {
        self.operator_stats(&part.plan, part)
    }

    /// Estimates the output of an operator within a sub-query.
    pub(super) fn operator_stats(
        &self,
        plan: &Plan,
        part: &SubQuery,
    ) -> Result<RelationStats, Error> {
        self.stats_with(plan, &part.fragments, self.key_count(part)?)
    }

    /// Estimates the number of keys that are shipped with a sub-query.
    pub(super) fn key_count(&self, part: &SubQuery) -> Result<u64, Error> {
        part.bind.as_ref().map_or(Ok(0), |bind| Ok(self.plan_stats(&bind.keys)?.rows))
    }

    /// Estimates the cost of a sub-query, from request to reply.
    pub(super) fn cost(&self, part: &SubQuery) -> Result<Estimate, Error> {
        let keys = self.key_count(part)?;
        let stats = self.stats_with(&part.plan, &part.fragments, keys)?;
        let source = self.catalog.source(part.source);
        let replica = part.replicas.first().and_then(|at| source.replicas.get(*at as usize));
        let latency = replica.map_or(0, |replica| replica.latency_us);
        // A key lookup reads only the matching rows. Anything else is a full scan.
        let fragment = |(table, number): &(Name, u32)| {
            self.catalog.table(table)?.fragments.get(*number as usize)
        };
        let by_key = part.fragments.iter().filter_map(fragment).any(|fragment| {
            matches!(fragment.abilities.filters, Filters::Key(_) | Filters::KeyOnly(_))
        });
        let filtered = part.plan.operators().iter().any(|plan| matches!(plan, Plan::Filter(..)));
        let rows_read = if by_key && filtered {
            stats.rows
        } else {
            part.fragments
                .iter()
                .filter_map(fragment)
                .map(|fragment| fragment.statistics.rows)
                .sum()
        };
        let bytes = stats.bytes().saturating_add(keys.saturating_mul(8));
        let transfer_us = bytes.saturating_mul(1_000) / source.bytes_per_ms.max(1);
        let time_us = latency
            .saturating_add(rows_read.saturating_mul(source.row_us))
            .saturating_add(transfer_us);
        Ok(Estimate { rows: stats.rows, bytes, time_us, messages: 2 })
    }

    /// Returns the estimated time from the start of the query to this sub-query's reply, in
    /// microseconds. It assumes parallel execution, and includes the wait for the sub-queries that
    /// supply its keys.
    fn arrival_us(&self, part: &SubQuery) -> u64 {
        let before = part.bind.iter().flat_map(|bind| &bind.after);
        let waited =
            before.filter_map(|at| self.parts.get(*at as usize)).map(|p| self.arrival_us(p));
        waited.max().unwrap_or(0).saturating_add(part.estimate.time_us)
    }

    /// Estimates the total cost of the sub-queries that a plan reads, including their dependencies.
    pub(super) fn total(&self, plan: &Plan, execution: Execution) -> Result<Estimate, Error> {
        let mut numbers = part_numbers(plan, self.parts);
        let mut at = 0;
        while let Some(part) = numbers.get(at).and_then(|at| self.parts.get(*at as usize)) {
            for after in part.bind.iter().flat_map(|bind| &bind.after) {
                if !numbers.contains(after) {
                    numbers.push(*after);
                }
            }
            at += 1;
        }
        let mut all = Estimate { rows: self.plan_stats(plan)?.rows, ..Estimate::default() };
        for part in numbers.iter().filter_map(|at| self.parts.get(*at as usize)) {
            all.bytes = all.bytes.saturating_add(part.estimate.bytes);
            all.messages += part.estimate.messages;
            all.time_us = match execution {
                Execution::Parallel => all.time_us.max(self.arrival_us(part)),
                Execution::Sequential => all.time_us.saturating_add(part.estimate.time_us),
            };
        }
        Ok(all)
    }
}

/// Returns the numbers of the sub-queries whose results a plan reads.
pub(super) fn part_numbers(plan: &Plan, parts: &[SubQuery]) -> Vec<u32> {
    let tables = plan.tables();
    let read = |part: &&SubQuery| tables.iter().any(|table| **table == *part.table());
    parts.iter().filter(read).map(|part| part.number).collect()
}
