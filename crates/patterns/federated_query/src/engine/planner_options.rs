//! Translates the settings and the switched-off rules into options for the planner, and plans the
//! query with those options. Also lists the other plans that the **Plan** panel offers for
//! comparison.

use super::algorithm::Line;
use super::formats::Formats;
use super::plan::{self, Federated, JoinChoice, Options};
use super::queries::Question;
use crate::{Asked, Execution, Federation, Join, text};
use lesson::{Choice, Switch};

impl Federation {
    /// Returns the planner options for these settings. For each planning rule that is switched off,
    /// the options tell the planner to make the mistake that the rule prevents.
    pub(crate) fn options(&self) -> Options {
        let rules = [
            (Line::ProveFirst, plan::Mistake::StaleCatalog),
            (Line::FilterAboveLeftJoin, plan::Mistake::OuterFilter),
            (Line::LimitAgain, plan::Mistake::LimitOnce),
            (Line::SumAndCount, plan::Mistake::AverageOfAverages),
        ];
        let off = rules.into_iter().filter(|(line, _)| !self.is_enabled(*line));
        Options {
            pushdown: self.pushdown,
            join: match self.join {
                Join::Bind => JoinChoice::Bind,
                Join::Hash => JoinChoice::Hash,
                Join::Cheapest => JoinChoice::Cheapest,
            },
            execution: match self.execution {
                Execution::Parallel => plan::Execution::Parallel,
                Execution::Sequential => plan::Execution::Sequential,
            },
            // The planner does not filter replicas by lag. Each replica knows its own lag best, and
            // rejects a sub-query if its data is too old.
            lag_us: None,
            mistake: off.fold(plan::Mistake::None, |all, (_, one)| all.and(one)),
        }
    }

    /// Plans the query with these options. This always succeeds for the predefined queries.
    pub(crate) fn federated(&self, options: &Options) -> Option<Federated> {
        plan::federate(&self.question.plan().ok()?, &self.known, options).ok()
    }

    /// Returns the alternative plans that the user can compare: every combination of bind or hash
    /// join with pushdown on or off. Each tuple holds a label, the planner options, and the link
    /// parameters that select the plan (always both `join` and `pushdown`).
    pub(crate) fn alternative_plans(&self) -> Vec<(String, Options, String)> {
        let joins = [(JoinChoice::Bind, Join::Bind), (JoinChoice::Hash, Join::Hash)];
        let mut all = Vec::new();
        for (join, choice) in joins {
            for pushdown in [Switch::On, Switch::Off] {
                let options = Options { join, pushdown, ..self.options() };
                let link = format!("join={}&pushdown={}", choice.word(), pushdown.word());
                all.push((text::alternative_label(choice, pushdown), options, link));
            }
        }
        all
    }

    /// Returns whether the sources apply the query's LIMIT or compute its average. CSV files
    /// cannot, and only `Movers` reads none.
    fn pushes_down(&self) -> bool {
        let can_compute = self.formats == Formats::Same || self.query == Asked::Movers;
        self.pushdown == Switch::On && can_compute
    }

    /// Returns whether several sources each send their top rows, so that the engine must reapply
    /// the limit.
    pub(crate) fn is_limited_twice(&self) -> bool {
        self.pushes_down() && self.query.is_limited_twice(self.sources.into())
    }

    /// Returns whether an average is merged from several sources.
    pub(crate) fn averages_sources(&self) -> bool {
        self.pushes_down() && self.query.averages_sources(self.sources.into())
    }

    /// Returns whether the query filters on a column that a left join pads with NULL.
    pub(crate) fn filters_left_join(&self) -> bool {
        matches!(self.question, Question::Exposure { sector: Some(_) })
    }
}
