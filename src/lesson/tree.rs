//! A tree beside the stage, declared by a pattern as data: what is worked out from what.
//!
//! ```text
//!                           rows   bytes   time   as of       columns, named by the pattern
//! ● sum of values              1       8   31 ms   1.2 s
//! └─● join on symbol          24     960   30 ms   1.2 s      a reading says what went up the edge
//!   ├─● fetch positions       12     480   14 ms   1.9 s
//!   └─○ fetch prices           …                              an operator that waits
//! ```
//!
//! A run keeps no trees. The one at an event is sampled from the state of the run there, as cards
//! are, so that it fills in as the run proceeds and can be taken back exactly.

use super::inspect::Tone;
use crate::run::trace::Trace;
use crate::sim::time::NodeId;

/// A tree at a moment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Tree {
    /// What it works out, in a line: the question that was asked.
    pub title: String,
    /// What came of it in a few words, once it is there: "7 rows". The rows are those of the root.
    pub result: Option<String>,
    /// What is to be said of it as a whole, a sentence each: how it was chosen, how it stands.
    pub remarks: Vec<String>,
    /// What the readings of every edge are called: "rows", "bytes".
    pub columns: Vec<&'static str>,
    /// The root first, and every operator before those that it works on, depth first.
    pub operators: Vec<Operator>,
    /// Other trees that work out the same, and this one.
    pub alternatives: Vec<Alternative>,
}

/// How far an operator is.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq)]
pub enum Progress {
    /// It has not begun.
    #[default]
    Waiting,
    /// It is at work, or waits for what it asked for.
    Running,
    /// Everything went up its edge.
    Done,
    /// It gave up, and what it should have contributed is missing.
    Failed,
    /// It is not needed: it was proved to contribute nothing.
    Skipped,
}

impl Progress {
    /// In a word.
    pub const fn word(self) -> &'static str {
        match self {
            Progress::Waiting => "waiting",
            Progress::Running => "running",
            Progress::Done => "done",
            Progress::Failed => "failed",
            Progress::Skipped => "left out",
        }
    }
}

/// A node of the tree, with the edge that leads up from it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Operator {
    /// How deep it is; the root alone is at 0. It belongs to the last one before it that is one
    /// less deep.
    pub depth: u16,
    /// What it does, in a few words: "join on symbol".
    pub label: String,
    /// Where it runs, in a few words: "feed B".
    pub place: String,
    /// Whom that is: it is selected with the operator.
    pub node: Option<NodeId>,
    /// How far it is.
    pub progress: Progress,
    /// What its result means: stale, partial.
    pub tone: Tone,
    /// What went up its edge, a reading for each column of the tree; fewer when there is no more
    /// to say.
    pub readings: Vec<Reading>,
    /// How much went up its edge, in any unit that is the same all over the tree: the edge is
    /// drawn the thicker the more it was.
    pub weight: u64,
}

/// A figure on an edge.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Reading {
    /// The figure with its unit, short; empty when there is none yet.
    pub text: String,
    /// What it means.
    pub tone: Tone,
}

impl Reading {
    /// A figure with nothing special about it.
    pub fn new(text: impl ToString) -> Reading {
        Reading { text: text.to_string(), tone: Tone::Plain }
    }
}

/// Another tree for the same question, or the one that was chosen.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Alternative {
    /// In a few words: "hash join".
    pub label: String,
    /// What it was estimated to cost: a reading for every name of
    /// [`Lesson::estimated`](super::Lesson::estimated).
    pub estimates: Vec<Reading>,
    /// Whether it is the one that runs.
    pub chosen: bool,
    /// The parameters that choose it, as links write them: `join=hash&pushdown=off`.
    pub params: String,
}

/// What there is to read of one operator.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Detail {
    /// What it does in the language of the field, line by line: the SQL of a sub-query.
    pub code: String,
    /// Sentences about it: why it is where it is, what became of it.
    pub remarks: Vec<String>,
    /// What came of it.
    pub table: Table,
}

/// A small table.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Table {
    /// Names of the columns.
    pub head: Vec<String>,
    /// The first rows, a cell for every column.
    pub rows: Vec<Vec<String>>,
    /// How many rows there are besides.
    pub more: u64,
}

/// At most so many operators of a tree are drawn; a longer list is cut.
pub const OPERATORS_MAX: usize = 60;

impl Trace {
    /// The tree beside the stage right after event `at`; one without operators when the pattern
    /// has none, or none yet.
    pub fn tree(&self, at: u32) -> Tree {
        let mut tree = match self.tree {
            Some(_) => self.stage.tree(at.min(self.last())),
            None => Tree::default(),
        };
        tree.operators.truncate(OPERATORS_MAX);
        tree
    }

    /// What there is to read of an operator of that tree, by its place in it.
    pub fn operator(&self, at: u32, operator: usize) -> Detail {
        self.stage.operator(at.min(self.last()), operator)
    }
}
