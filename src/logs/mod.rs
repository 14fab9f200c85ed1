//! Imports the log of another system as a trace, so that the lab can draw it.
//!
//! An import has four steps:
//!
//! 1. `decode` turns each file into text.
//! 2. `formats` detects the format and parses the text. The result is typically a table, the spans
//!    of a distributed trace, or a `Search`. For a `Search`, the caller runs a regular expression
//!    and returns the matches as `Found`.
//! 3. The rows, spans or matches become a `Draft`, which holds events that are not yet ordered. For
//!    a table, `columns` first decides what each column means.
//! 4. The draft's times are converted, its message arrows are derived, and its events are ordered.
//!    The result is a `Trace`.
//!
//! [`LogReader`] runs these steps a little at a time, so that the page stays responsive. A misread
//! log could mislead the user with a wrong message arrow or a wrong event order. So every step
//! reports what it guesses, drops or truncates, as a [`Note`].

mod clocks;
mod columns;
pub mod compare;
mod decode;
mod draft;
mod trace_builder;
mod entry;
mod execution;
mod expression;
mod formats;
mod hosts;
mod input;
mod host_column;
mod marks;
mod mentions;
mod messages;
mod notes;
mod order;
mod list_clocks;
mod reader;
mod receivers;
#[cfg(not(target_arch = "wasm32"))]
mod regex;
pub mod search;
mod time_slices;
mod table;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
mod times;
mod direction;
pub mod export;

pub use columns::{Columns, Meaning};
pub use entry::Entry;
pub use execution::{EventDetails, Execution};
pub use expression::{Answer, Expressions, Found, Match, Part, Search, suggest_expression};
pub use input::{Input, guessed};
pub use marks::Mark;
pub use notes::Note;
pub use reader::{LogReader, Progress, Source};

#[doc(hidden)]
pub use crate::compat::renamed::logs::*;

/// Maximum size of a log, in bytes.
pub const BYTES_MAX: u64 = 20 * 1024 * 1024;
/// Maximum number of events in one execution. Later ones are left out.
pub const EVENTS_MAX: usize = 50_000;
/// Maximum number of hosts in one execution. A log with more is refused.
pub const HOSTS_MAX: usize = 10_000;
/// Maximum number of distinct field names. Further fields are left out.
const FIELDS_MAX: usize = 200;
/// Maximum number of hosts for which vector clocks are shown beside the events. With more hosts, no
/// clocks are shown.
pub const CLOCKS_MAX: usize = 64;

/// A log, with one or more executions.
#[derive(Clone, Debug)]
pub struct Log {
    /// The executions that have events, in order.
    pub executions: Vec<Execution>,
    /// The meaning of each column or field, if the format has them.
    pub columns: Option<Columns>,
}

/// Decodes a file in any supported encoding, and converts all line endings to `\n`.
pub fn text_of(bytes: &[u8]) -> String {
    normalize_newlines(crate::encoding::text_of(bytes))
}

/// Converts all line endings to `\n`.
pub fn normalize_newlines(text: String) -> String {
    if !text.contains('\r') {
        return text;
    }
    let mut pieces = text.split('\r');
    let mut lines = String::with_capacity(text.len());
    lines.extend(pieces.next());
    for piece in pieces {
        lines.extend([if piece.starts_with('\n') { "" } else { "\n" }, piece]);
    }
    lines
}

/// Returns the message for a file that is too large to read, or `None` if it is small enough.
pub fn size_error(name: &str, bytes: u64) -> Option<String> {
    let size = |bytes: u64| bytes.div_ceil(1024 * 1024);
    (bytes > BYTES_MAX).then(|| {
        format!(
            "{name} has {} MB, but the limit is {} MB. Cut out the part that matters, \
             then open that.",
            size(bytes),
            size(BYTES_MAX),
        )
    })
}
