//! Suggests a goal and a budget for an exercise that an author is preparing. The budget lists the
//! interventions that students may use. Both suggestions are derived from the author's own
//! solution.

use super::{BudgetRow, Draft, DraftTraces, GoalKind, GoalRow, budget_verbs};
use crate::Session;
use course::exercise::goal::verdict;
use course::exercise::is_repair;
use lesson::link::intervention::split_time;
use lesson::run::trace::{Trace, Verdict, VerdictStatus};

impl Draft {
    /// Returns the goals: the author's, or else the suggested ones.
    pub fn goal_rows(&self, runs: &DraftTraces) -> Vec<GoalRow> {
        self.goals.clone().unwrap_or_else(|| suggested_goal(runs).into_iter().collect())
    }

    /// Returns the budget: the author's, or else exactly what the solution uses.
    pub fn budget_rows(&self, session: &Session) -> Vec<BudgetRow> {
        if let Some(rows) = &self.budget {
            return rows.clone();
        }
        let interventions = self.solution(session).interventions;
        let untimed = || interventions.iter().filter_map(|it| Some(split_time(it)?.1));
        let verbs: Vec<&str> = untimed().filter_map(|it| it.split('.').next()).collect();
        let is_held = |message| untimed().any(|it| it.strip_prefix("hold.") == Some(message));
        let delivers_only_held =
            untimed().filter_map(|it| it.strip_prefix("deliver.")).all(is_held);
        let row = |(verb, _): (&str, String)| {
            let count = verbs.iter().filter(|it| **it == verb).count();
            // A repair, such as `restart`, needs no budget entry. `deliver` counts as a repair only
            // if the solution has a matching `hold` for each message that it delivers.
            let is_free = is_repair(verb) && (verb != "deliver" || delivers_only_held);
            (count > 0 && !is_free).then(|| BudgetRow::new(verb, count))
        };
        budget_verbs(session).into_iter().filter_map(row).collect()
    }
}

/// Returns a goal that the solution meets and the starting run does not. In order of preference, it
/// is to break a guarantee, to keep one, or to bound a metric.
fn suggested_goal(DraftTraces { start, solution }: &DraftTraces) -> Option<GoalRow> {
    let gained = |kind: GoalKind, is_met: fn(&Verdict) -> bool| {
        let is_new = |it: &&Verdict| is_met(it) && !verdict(start, it.name).is_some_and(is_met);
        let best =
            solution.plain_statements().most_important(solution.verdicts.iter().filter(is_new))?;
        Some(GoalRow::new(kind, best.id.unwrap_or(best.name)))
    };
    gained(GoalKind::Break, |it| matches!(it.status, VerdictStatus::Broken(..)))
        .or_else(|| gained(GoalKind::Keep, is_kept))
        .or_else(|| changed_metric(start, solution))
}

fn is_kept(verdict: &Verdict) -> bool {
    verdict.promised.is_ok()
        && matches!(verdict.status, VerdictStatus::Held | VerdictStatus::Reached(_))
}

/// Returns a bound on a metric that `solution` meets and `start` does not. Skips metrics that the
/// pattern's `Statements` do not describe. Those, such as message counts, change with every
/// intervention.
fn changed_metric(start: &Trace, solution: &Trace) -> Option<GoalRow> {
    solution.metrics.iter().find_map(|metric| {
        solution.plain_statements().metric_statement(metric.name)?;
        let before = start.metrics.iter().find(|it| it.name == metric.name)?.value;
        let after = metric.value?;
        let (kind, bound) = match before {
            Some(before) if after.ceil() < before => (GoalKind::Most, after.ceil()),
            _ if before.is_none_or(|before| before < after.floor()) => {
                (GoalKind::Least, after.floor())
            }
            _ => return None,
        };
        Some(GoalRow { amount: bound.to_string(), ..GoalRow::new(kind, metric.name) })
    })
}
