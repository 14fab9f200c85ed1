//! Creates the numbered sub-queries (*parts*) of a federated plan, each with the replicas that may
//! serve it. The order in which the query engine tries the replicas is in `failover.rs`.
//!
//! A part holds the piece of the plan that one source will run. The rest of the plan runs in the
//! query engine. The engine reads each part's result as a table, such as `part_0`.

use super::cardinality::Estimate;
use super::catalog::{Replica, SourceId};
use super::logical::{Plan, Scan};
use super::physical::{Bind, Rule, SubQuery, part_table, renumbered};
use super::placement::{Branch, Placement, Placer};
use crate::engine::relation::{Error, Name, Schema};
use crate::text::plan as words;
use sim::sorted::sort_by_key;
use std::rc::Rc;

/// Whether parts are created only to estimate their cost.
#[derive(Copy, Clone, PartialEq, Eq)]
pub(super) enum Trial {
    Yes,
    No,
}

impl Placer<'_> {
    /// Returns a plan that produces the rows of `placed` in the query engine. If `placed` runs at
    /// the sources, each source's branch becomes a part, and the returned plan reads their results.
    pub(super) fn make_local(&mut self, placed: Placement) -> Result<Plan, Error> {
        match placed {
            Placement::Local(plan) => Ok(plan),
            Placement::Remote(branches, schema) => self.make_parts(branches, schema, Trial::No),
        }
    }

    pub(super) fn make_parts(
        &mut self,
        branches: Vec<Branch>,
        schema: Schema,
        trial: Trial,
    ) -> Result<Plan, Error> {
        let mut scans = Vec::new();
        let projection = branches.first().and_then(|branch| branch.deferred_projection.clone());
        let reply_schema = match (&projection, branches.first()) {
            (Some(_), Some(branch)) => branch.plan.schema()?,
            _ => schema.clone(),
        };
        for branch in branches {
            if trial == Trial::No && branch.is_refused() {
                let source = self.catalog.source(branch.source).name.clone();
                return Err(Error::Refused(source, branch.fragments[0].0.clone()));
            }
            let number = self.parts.len() as u32;
            let table: Name = part_table(number).into();
            let replicas = self.replicas(branch.source, trial);
            let mut part = SubQuery {
                number,
                source: branch.source,
                fragments: branch.fragments,
                plan: renumbered(&branch.plan, number),
                bind: branch.bind.map(|bind| Bind { parameter: number, ..bind }),
                replicas,
                catalog: self.catalog.version,
                estimate: Estimate::default(),
            };
            part.estimate = self.part_estimate(&part)?;
            self.parts.push(part);
            scans.push(Plan::Scan(Scan {
                alias: table.clone(),
                table,
                schema: reply_schema.clone(),
            }));
        }
        let rows = match scans.len() {
            0 => Plan::Nothing(schema),
            1 => scans.remove(0),
            _ => Plan::Union(scans.into()),
        };
        Ok(match projection {
            Some(columns) => Plan::Project(Rc::new(rows), columns),
            None => rows,
        })
    }

    /// Returns the indices of the source's replicas whose lag is within `Options::lag_us`, lowest
    /// latency first.
    fn replicas(&mut self, id: SourceId, trial: Trial) -> Vec<u32> {
        let source = self.catalog.source(id);
        let bound = self.options.lag_us;
        let fresh =
            |(_, replica): &(u32, &Replica)| bound.is_none_or(|max_lag| replica.lag_us <= max_lag);
        let all: Vec<(u32, &Replica)> = (0..).zip(&source.replicas).collect();
        let mut eligible: Vec<(u32, &Replica)> = all.iter().copied().filter(fresh).collect();
        sort_by_key(&mut eligible, |(number, replica)| {
            (replica.latency_us, replica.lag_us, *number)
        });
        let text = match eligible.first() {
            None => words::no_replica(&source.name, bound),
            Some(_) if all.len() == 1 => words::one_replica(&source.name),
            Some((number, replica)) => words::fastest_replica(
                &source.name,
                number + 1,
                eligible.len(),
                replica.latency_us,
                bound,
            ),
        };
        if trial == Trial::No {
            self.record_decision(Rule::Replica, text);
        }
        eligible.iter().map(|(number, _)| *number).collect()
    }
}
