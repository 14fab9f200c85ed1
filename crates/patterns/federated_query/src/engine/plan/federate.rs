//! The planner's entry point, which runs its passes in order to turn a logical plan into
//! sub-queries and a plan that combines their results. If pushing work down to the sources costs
//! more than fetching whole tables, it falls back to less pushdown or none.

use super::cardinality::exceeds;
use super::catalog::Catalog;
use super::cost_model::CostModel;
use super::logical::Plan;
use super::options::{JoinChoice, Options};
use super::physical::{Decision, Federated, Rule};
use super::placement::{Placer, PushdownMode};
use super::rules::predicate_pushdown::PredicatePushdown;
use super::rules::projection_pushdown::{labels, prune_columns};
use crate::engine::relation::Error;
use crate::text::plan as words;
use lesson::Switch;

/// Plans a query over the sources in the catalog. The plan returns the same rows as
/// [`evaluate`](super::evaluate) on a single database, unless `options.mistake` enables a
/// deliberate bug.
///
/// The planner tries up to three plans:
///
/// 1. It pushes as much work as possible down to the sources.
/// 2. If the first plan costs more than fetching whole tables, it pushes down only operations that
///    shrink a reply.
/// 3. If the second plan also costs more, it fetches whole tables.
///
/// Pushdown can cost more for two reasons. A join at a source repeats a row for each match, which
/// enlarges the reply. And sending one source's join keys to another costs a round trip.
pub fn federate(query: &Plan, catalog: &Catalog, options: &Options) -> Result<Federated, Error> {
    let maximal = plan_with(query, catalog, options, PushdownMode::Everything)?;
    if options.pushdown == Switch::Off {
        return Ok(maximal);
    }
    let no_pushdown = Options { pushdown: Switch::Off, ..*options };
    let Ok(no_pushdown) = plan_with(query, catalog, &no_pushdown, PushdownMode::Everything) else {
        return Ok(maximal);
    };
    if !costs_more(&maximal, &no_pushdown) {
        return Ok(maximal);
    }
    let mut selective = plan_with(query, catalog, options, PushdownMode::ShrinkingOnly)?;
    if costs_more(&selective, &no_pushdown) {
        selective = no_pushdown.clone();
    }
    let text =
        words::cost_comparison(&maximal.estimate, &no_pushdown.estimate, &selective.estimate);
    selective.decisions.push(Decision::new(Rule::Join, text));
    Ok(selective)
}

/// Returns whether `plan` is estimated to take longer or to transfer more bytes than `baseline`.
fn costs_more(plan: &Federated, baseline: &Federated) -> bool {
    let (a, b) = (&plan.estimate, &baseline.estimate);
    exceeds(a.time_us, b.time_us) || exceeds(a.bytes, b.bytes)
}

fn plan_with(
    query: &Plan,
    catalog: &Catalog,
    options: &Options,
    pushdown_mode: PushdownMode,
) -> Result<Federated, Error> {
    let schema = query.schema()?;
    let mut decisions = Vec::new();
    let mut pass = PredicatePushdown { mistake: options.mistake, decisions: &mut decisions };
    let mut plan = pass.push_down(query, Vec::new())?;
    if options.pushdown == Switch::On {
        plan = prune_columns(&plan, &labels(&schema))?;
    }
    let mut placer =
        Placer { catalog, options: *options, mode: pushdown_mode, parts: Vec::new(), decisions };
    let placed = placer.place(&plan)?;
    let finish = placer.make_local(placed)?;
    let Placer { parts, decisions, .. } = placer;
    let estimate = CostModel { catalog, parts: &parts }.total(&finish, options.execution)?;
    Ok(Federated { query: query.clone(), parts, finish, decisions, estimate })
}

/// Returns the plan that [`federate`] chooses and equivalent alternatives, each with a name.
/// Duplicates and plans that a source would refuse are omitted.
pub fn alternatives(
    query: &Plan,
    catalog: &Catalog,
    options: &Options,
) -> Result<Vec<(&'static str, Federated)>, Error> {
    let mut all = vec![("chosen", federate(query, catalog, options)?)];
    for (name, pushdown, join) in [
        ("pushdown, bind join", Switch::On, JoinChoice::Bind),
        ("pushdown, hash join", Switch::On, JoinChoice::Hash),
        ("no pushdown, bind join", Switch::Off, JoinChoice::Bind),
        ("no pushdown, hash join", Switch::Off, JoinChoice::Hash),
    ] {
        let other = Options { pushdown, join, ..*options };
        if let Ok(plan) = federate(query, catalog, &other) {
            let same = |(_, known): &(&str, Federated)| {
                (&known.parts, &known.finish) == (&plan.parts, &plan.finish)
            };
            if !all.iter().any(same) {
                all.push((name, plan));
            }
        }
    }
    Ok(all)
}
