//! The types in which a pattern describes an operator tree, such as the query plan in the **Plan**
//! panel. Each operator has a state, such as "waiting" or "left out". Only a limited number of
//! operators are drawn.
//!
//! The page shows the tree beside the picture of the nodes.
//!
//! Each row shows an operator and the statistics of its output, in columns that the pattern names.
//! In this example, the operator marked ○ has not started yet, and those marked ● have:
//!
//! ```text
//!                           rows   bytes    time   as of
//! ● sum of values              1       8   31 ms   1.2 s
//! └─● join on symbol          24     960   30 ms   1.2 s
//!   ├─● fetch positions       12     480   14 ms   1.9 s
//!   └─○ fetch prices           …
//! ```
//!
//! A recorded run stores no trees. A tree is computed from the run's state at an event, so it fills
//! in as the run proceeds, and stepping back restores it exactly.

use super::inspect::Tone;
use sim::time::NodeId;

/// An operator tree at one moment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Tree {
    /// A one-line description of the query that the tree answers.
    pub title: String,
    /// A short summary of the result once it is available, such as "7 rows". The rows are the
    /// root's output.
    pub result_summary: Option<String>,
    /// Sentences about the whole tree, such as how it was chosen and its current status.
    pub remarks: Vec<String>,
    /// The names of the statistics that are shown for every operator's output, such as "rows" and
    /// "bytes".
    pub statistic_names: Vec<&'static str>,
    /// The operators in depth-first preorder.
    pub operators: Vec<Operator>,
    /// All candidate trees for the same query, including this one.
    pub alternatives: Vec<Alternative>,
}

/// The execution state of an operator.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq)]
pub enum OperatorState {
    /// It has not started.
    #[default]
    Waiting,
    /// It is working, or waiting for a reply.
    Running,
    /// It has produced all its output.
    Done,
    /// It gave up, so its output is missing.
    Failed,
    /// It was pruned, because it provably contributes nothing.
    Skipped,
}

impl OperatorState {
    /// Returns the displayed name of the state.
    pub const fn word(self) -> &'static str {
        match self {
            OperatorState::Waiting => "waiting",
            OperatorState::Running => "running",
            OperatorState::Done => "done",
            OperatorState::Failed => "failed",
            OperatorState::Skipped => "left out",
        }
    }
}

/// A node of the tree, with the edge to its parent.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Operator {
    /// The depth, which is 0 only for the root. The parent is the nearest preceding operator whose
    /// depth is one less.
    pub depth: u16,
    /// A short description, such as "join on symbol".
    pub label: String,
    /// A short name for where the operator runs, such as "feed B".
    pub location: String,
    /// The cluster node that runs the operator. Selecting the operator selects that node.
    pub node: Option<NodeId>,
    /// The execution state.
    pub state: OperatorState,
    /// The tone (display color) of the output, which can mark it as stale or partial.
    pub tone: Tone,
    /// The statistics of the output, one for each column of the tree. Trailing ones may be omitted.
    pub statistics: Vec<OperatorStatistic>,
    /// The volume of the output, in any unit that the whole tree shares. It determines the edge's
    /// thickness.
    pub output_volume: u64,
}

/// One statistic of an operator's output, or one estimated cost of an alternative.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OperatorStatistic {
    /// The value with its unit. Empty if it is not known yet.
    pub text: String,
    /// The value's tone.
    pub tone: Tone,
}

impl OperatorStatistic {
    /// Creates a value with a plain tone.
    pub fn new(text: impl ToString) -> OperatorStatistic {
        OperatorStatistic { text: text.to_string(), tone: Tone::Plain }
    }
}

/// A candidate tree for the same query, which may be the chosen one.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Alternative {
    /// A short label, such as "hash join".
    pub label: String,
    /// The estimated costs, one for each metric in
    /// [`QueryPlan::cost_metrics`](crate::QueryPlan::cost_metrics).
    pub estimates: Vec<OperatorStatistic>,
    /// Whether this is the tree that runs.
    pub chosen: bool,
    /// The settings that select this tree, in link syntax: `join=hash&pushdown=off`.
    pub settings_query: String,
}

/// The details of one operator.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OperatorDetail {
    /// The operator's code, such as the SQL of a subquery. May have several lines.
    pub code: String,
    /// Sentences about the operator, such as why it runs where it does and how it ended.
    pub remarks: Vec<String>,
    /// The operator's output.
    pub output: Table,
}

/// A small table.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Table {
    /// Names of the columns.
    pub column_names: Vec<String>,
    /// The first rows, each with one cell per column.
    pub rows: Vec<Vec<String>>,
    /// Number of rows that are omitted.
    pub omitted_rows: u64,
}

/// Maximum number of operators that are drawn. A longer list is truncated.
pub const OPERATORS_MAX: usize = 60;
