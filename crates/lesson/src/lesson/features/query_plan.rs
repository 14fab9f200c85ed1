//! [`QueryPlan`]: a live tree of operators beside the stage.

use crate::{Lesson, OperatorDetail, Tree};
use sim::{Time, World};

/// A pattern's operator tree. The world is the state after the last event before `now`.
pub struct QueryPlan<L: Lesson> {
    /// The name of the tree, such as "Plan". Without one, no tree is shown.
    pub title: Option<&'static str>,
    /// Returns the tree at the simulated time `now`.
    pub tree: fn(&L, &World<L>, now: Time) -> Tree,
    /// Returns the details of the operator with this index in the tree.
    pub operator: fn(&L, index: usize, &World<L>, now: Time) -> OperatorDetail,
    /// The names of the metrics by which the [alternatives](crate::Alternative) are compared.
    pub cost_metrics: &'static [&'static str],
}

impl<L: Lesson> QueryPlan<L> {
    /// No tree.
    pub const DEFAULT: Self = QueryPlan {
        title: None,
        tree: |_, _, _| Tree::default(),
        operator: |_, _, _, _| OperatorDetail::default(),
        cost_metrics: &[],
    };
}
