//! The results that the people in a run get, and their rows in the **What if** card.
//!
//! The card marks a changed row as better or worse by its `Harm`: more failures are worse, and
//! without any, the lower cost is better. The same result after a longer wait is only later.
//! `crates/session/src/story/what_if/rows.rs` has these rules.

use super::DeliveryObstacle;
use sim::Span;

/// The end of one request, or something else that the people in the scene notice. Its texts are
/// whole sentences in the present tense, without marked words. They are shown as they are written.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Outcome {
    /// The event that decides it.
    pub event: u32,
    /// The result in one sentence, such as "Ana gets no page." It may become a heading.
    pub result: String,
    /// Further sentences about the result. May be empty.
    pub remark: String,
    /// The cause that the run records. It stands alone under the outcome's row, and follows the
    /// result in a part where there is no card. May be empty.
    pub cause: String,
    pub row: Option<Row>,
    pub harm: Harm,
    /// The waits for faults. One is told only if the result is later than in the other run.
    pub fault_delays: Vec<FaultDelay>,
}

/// The time that a result has spent waiting for one obstacle.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FaultDelay {
    pub obstacle: DeliveryObstacle,
    pub wait: Span,
    pub sentence: String,
}

/// A figure of a row, of which less is better.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct RowFigure {
    pub amount: u64,
    /// The largest difference between two runs that is no change.
    pub tolerance: u64,
    /// Whether it is a wait in microseconds that the cell leaves out.
    pub is_wait: bool,
}

/// The distance of an outcome from the ideal one. It ranks the outcomes of one row in two runs.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Harm {
    /// Number of wrong or missing results.
    pub failed_results: usize,
    /// A lesser cost in any unit, such as a wait or the number of idle servers.
    pub cost: u64,
}

/// An outcome's entry in the table that compares two runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    pub key: String,
    pub subject: String,
    pub cell_text: String,
    /// The value by which runs are compared.
    pub compared_value: String,
    /// The figure by which runs with the same value are compared.
    pub compared_figure: Option<RowFigure>,
    /// Whether it describes the state in which the run ends, and not a request.
    pub is_final_state: bool,
}

impl Row {
    /// Whether the result differs from the `usual` one.
    pub fn differs_from(&self, usual: &Row) -> bool {
        self.compared_value != usual.compared_value || self.changed_amounts(usual).is_some()
    }

    /// Returns the `usual` figure and this row's, if they alone tell the two results apart.
    pub fn changed_amounts(&self, usual: &Row) -> Option<[u64; 2]> {
        let (before, now) = usual.compared_figure.zip(self.compared_figure)?;
        let is_beyond = before.amount.abs_diff(now.amount) > before.tolerance;
        (is_beyond && self.compared_value == usual.compared_value)
            .then_some([before.amount, now.amount])
    }
}

impl Outcome {
    #[inline(never)]
    pub fn new(event: u32, result: impl Into<String>) -> Outcome {
        Outcome {
            event,
            result: result.into(),
            remark: String::new(),
            cause: String::new(),
            row: None,
            harm: Harm::default(),
            fault_delays: Vec::new(),
        }
    }

    /// Appends `sentences` to the remark.
    #[inline(never)]
    pub fn with_remark(self, sentences: &str) -> Outcome {
        Outcome { remark: format!("{} {sentences}", self.remark).trim().to_string(), ..self }
    }

    /// Returns the result with its remark.
    pub fn whole_result(&self) -> String {
        format!("{} {}", self.result, self.remark).trim_end().to_string()
    }

    #[inline(never)]
    pub fn because(self, cause: impl Into<String>) -> Outcome {
        Outcome { cause: cause.into(), ..self }
    }

    /// Gives the outcome a row, which is compared with the row of the same `key` in another run.
    ///
    /// The key names a scripted request or a person, never an event, and has an outcome under any
    /// fault. The `subject`, such as "Doctor 2’s read", is also the title of the outcome's part.
    /// The `cell`, such as "Sees the allergy", has at most 20 characters.
    #[inline(never)]
    pub fn row(self, key: &str, subject: &str, cell: &str) -> Outcome {
        let row = Row {
            key: key.to_string(),
            subject: subject.to_string(),
            cell_text: cell.to_string(),
            compared_value: cell.to_string(),
            compared_figure: None,
            is_final_state: false,
        };
        Outcome { row: Some(row), ..self }
    }

    /// Compares the row by `value` instead of its cell, which may then show a figure whose small
    /// changes make no difference to anyone.
    #[inline(never)]
    pub fn compared_as(mut self, value: &str) -> Outcome {
        if let Some(row) = &mut self.row {
            row.compared_value = value.to_string();
        }
        self
    }

    /// Marks the row as the state in which the run ends, such as the locks that are still held.
    pub fn lasting(mut self) -> Outcome {
        if let Some(row) = &mut self.row {
            row.is_final_state = true;
        }
        self
    }
}

impl Outcome {
    /// Compares the row by the figure that its cell shows, in any unit. Only a difference above
    /// `tolerance` is a change. [`compared_as`](Self::compared_as) may follow, to tell kinds of
    /// result apart.
    pub fn measured(self, amount: u64, tolerance: u64) -> Outcome {
        self.compared_as("").with_measure(RowFigure { amount, tolerance, is_wait: false })
    }

    /// Sets the wait for the row's result, which its texts leave out. If the other run has the
    /// same result, and the waits differ by more than `tolerance`, the card tells both.
    pub fn with_wait(self, wait: Span, tolerance: Span) -> Outcome {
        self.with_measure(RowFigure { amount: wait.0, tolerance: tolerance.0, is_wait: true })
    }

    fn with_measure(mut self, measure: RowFigure) -> Outcome {
        if let Some(row) = &mut self.row {
            row.compared_figure = Some(measure);
        }
        self
    }

    /// Marks the result as wrong or missing.
    pub fn failed(self) -> Outcome {
        self.failed_results(1)
    }

    /// Sets the number of wrong or missing results.
    pub fn failed_results(mut self, count: usize) -> Outcome {
        self.harm.failed_results = count;
        self
    }

    /// Sets the [cost](Harm::cost).
    pub fn costing(mut self, cost: u64) -> Outcome {
        self.harm.cost = cost;
        self
    }
}
