//! Creates the numbered sub-queries of a federated plan, called *parts*. A part holds the piece of
//! the plan that one source will run, and lists the replicas that may serve it. The rest of the
//! plan runs in the query engine. It reads each part's result as a table, such as `part_0`.

use super::catalog::{Replica, SourceId};
use super::cost::Estimate;
use super::logical::{Plan, Scan};
use super::physical::{Bind, Rule, SubQuery, part_table, renumbered};
use super::place::{Branch, Placed, Placer};
use crate::patterns::federated_query::relation::{Error, Name, Schema};
use crate::patterns::federated_query::text::plan as words;
use crate::sim::sorted::sort_by_key;
use std::rc::Rc;

/// Whether parts are created only to estimate their cost.
#[derive(Copy, Clone, PartialEq, Eq)]
pub(super) enum Trial {
    Yes,
    No,
}

impl Placer<'_> {
    /// Returns a plan that produces the rows of `placed` in the engine. If `placed` is remote, its
    /// branches become parts.
    pub(super) fn local(&mut self, placed: Placed) -> Result<Plan, Error> {
        match placed {
            Placed::Local(plan) => Ok(plan),
            Placed::Remote(branches, schema) => self.local_of(branches, schema, Trial::No),
        }
    }

    pub(super) fn local_of(
        &mut self,
        branches: Vec<Branch>,
        schema: Schema,
        trial: Trial,
    ) -> Result<Plan, Error> {
        let mut scans = Vec::new();
        let kept = branches.first().and_then(|branch| branch.kept.clone());
        let sent = match (&kept, branches.first()) {
            (Some(_), Some(branch)) => branch.plan.schema()?,
            _ => schema.clone(),
        };
        for branch in branches {
            if trial == Trial::No && branch.refuses() {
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
            scans.push(Plan::Scan(Scan { alias: table.clone(), table, schema: sent.clone() }));
        }
        let rows = match scans.len() {
            0 => Plan::Nothing(schema),
            1 => scans.remove(0),
            _ => Plan::Union(scans.into()),
        };
        Ok(match kept {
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
            |(_, replica): &(u32, &Replica)| bound.is_none_or(|most| replica.lag_us <= most);
        let all: Vec<(u32, &Replica)> = (0..).zip(&source.replicas).collect();
        let mut fit: Vec<(u32, &Replica)> = all.iter().copied().filter(fresh).collect();
        sort_by_key(&mut fit, |(number, replica)| (replica.latency_us, replica.lag_us, *number));
        let text = match fit.first() {
            None => words::no_replica(&source.name, bound),
            Some(_) if all.len() == 1 => words::one_replica(&source.name),
            Some((number, replica)) => {
                words::soonest(&source.name, number + 1, fit.len(), replica.latency_us, bound)
            }
        };
        if trial == Trial::No {
            self.decide(Rule::Replica, text);
        }
        fit.iter().map(|(number, _)| *number).collect()
    }
}
