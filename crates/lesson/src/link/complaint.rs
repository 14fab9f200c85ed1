//! `Complaint`, a report that tells the user about an invalid part of a link. It quotes that part,
//! truncated if long. The text of each complaint is in the file that finds the problem.

use serde::Serialize;
use std::fmt;

/// An invalid part of a link, and how it was handled.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Complaint {
    /// The invalid part as the user entered it, truncated if it is very long.
    pub part: String,
    /// A sentence that says what is wrong and what is used instead.
    pub why: String,
}

const PART_LENGTH_MAX: usize = 60;
/// Number of complaints about one link that are shown. The others are only counted.
pub(crate) const COMPLAINTS_MAX: usize = 100;

impl Complaint {
    /// Creates a complaint about `part`.
    pub fn new(part: &str, why: &str) -> Complaint {
        Complaint { part: truncate_input(part), why: why.to_string() }
    }
}

/// Truncates user input to a readable length.
pub(crate) fn truncate_input(typed: &str) -> String {
    let mut short: String = typed.chars().take(PART_LENGTH_MAX).collect();
    if short.len() < typed.len() {
        short.push('…');
    }
    short
}

impl fmt::Display for Complaint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.part, self.why)
    }
}
