//! Defines the meanings that a column of a log can have, such as the host, the time or the event's
//! text. `Columns` holds the meaning of each column, and `infer.rs` chooses the meanings.
//!
//! JSON fields and the capture groups of a regular expression count as columns too. The meaning is
//! inferred from a column's name if possible, and otherwise from its contents. The user can
//! override the result.
//!
//! | File | Job |
//! |---|---|
//! | `infer` | Runs the steps below on a sample of the rows |
//! | `names` | The known column names |
//! | `time` | Chooses the time column |
//! | `date_parts` | Joins columns such as `Month` and `Day` |
//! | `host` | Chooses the host column, or uses the file's name |
//! | `clock_host` | Finds the host column from the keys of the vector clocks |
//! | `unnamed` | Guesses the event and host columns from their contents |
//! | `counters` | Recognizes numbers that are not hosts |
//! | `labels` | Replaces a named column that holds only a label |
//! | `clock_and_id` | Checks the columns that hold vector clocks or message IDs |

mod clock_and_id;
mod clock_host;
mod counters;
pub(super) mod date_parts;
pub(super) mod host;
mod infer;
mod labels;
mod names;
mod time;
mod unnamed;

pub(super) use names::{
    AMBIGUOUS_NAMES, RECEIVERS, SENDERS, are_known, leaf, meanings, names_text, rank, unit_of,
};

/// The meaning of a column.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Meaning {
    /// The event's text.
    Event,
    /// The host at which the event happened.
    Host,
    /// The timestamp.
    Time,
    /// A vector clock.
    Clock,
    /// A message ID, which pairs a send with its receipts.
    Message,
    /// A request ID. Consecutive events of one request at different hosts are joined by arrows.
    Request,
    /// The host that receives a message. A row that names a receiver usually stands for the whole
    /// message, and becomes a send event and a receive event.
    Receiver,
    /// A field that is only displayed.
    Other,
}

/// The columns of a log, with their meanings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Columns {
    names: Vec<String>,
    meanings: Vec<Meaning>,
    /// The column that is named for the event, if another one has replaced it.
    label: Option<usize>,
}

impl Columns {
    /// Returns the name and meaning of each column.
    pub fn all(&self) -> impl Iterator<Item = (&str, Meaning)> {
        self.names.iter().map(String::as_str).zip(self.meanings.iter().copied())
    }

    /// Returns the index of the first column with this meaning.
    pub fn index_of(&self, meaning: Meaning) -> Option<usize> {
        self.meanings.iter().position(|it| *it == meaning)
    }

    /// Gives `meaning` to the column at `index`, if any, and takes it from all other columns.
    pub fn assign_meaning(&mut self, meaning: Meaning, index: Option<usize>) {
        for (at, it) in self.meanings.iter_mut().enumerate() {
            if Some(at) == index {
                *it = meaning;
            } else if *it == meaning {
                *it = Meaning::Other;
            }
        }
    }

    pub(super) fn get(&self, at: usize) -> Option<(&str, Meaning)> {
        Some((self.names.get(at)?, self.meanings[at]))
    }

    fn has_any(&self, meanings: &[Meaning]) -> bool {
        meanings.iter().any(|meaning| self.meanings.contains(meaning))
    }

    fn is_named(&self, meaning: Meaning, names: &[&str]) -> bool {
        self.index_of(meaning).is_some_and(|at| names.contains(&leaf(&self.names[at]).as_str()))
    }

    fn indexes_of(&self, meaning: Meaning) -> Vec<usize> {
        (0..self.names.len()).filter(|at| self.meanings[*at] == meaning).collect()
    }
}
