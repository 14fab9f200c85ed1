//! Imports the log of another system as a trace, so that the lab can draw it.
//!
//! An import has four steps:
//!
//! 1. `decode` turns each file into text.
//! 2. `formats` detects the format and parses the text. The result is typically a table, the spans
//!    of a distributed trace, or a `RegexSearchRequest`. A `RegexSearchRequest` asks the caller to
//!    run a regular expression and to return the matches as `SearchMatches`.
//! 3. The rows, spans or matches become a `Draft`, which holds events that are not yet ordered. For
//!    a table, `columns` first decides what each column means.
//! 4. The draft's times are converted, its message arrows are derived, and its events are ordered.
//!    The result is a `Trace`.
//!
//! [`LogReader`] runs these steps a little at a time, so that the page stays responsive. A misread
//! log could mislead the user with a wrong message arrow or a wrong event order. So every step
//! reports what it guesses, drops or truncates, as a [`Note`].

#[cfg(test)]
use test_catalog as patterns;

mod clocks;
mod columns;
pub mod compare;
mod decode;
mod direction;
mod draft;
mod edge;
mod entry;
mod execution;
pub mod export;
mod expression;
mod file_lanes;
mod formats;
mod hosts;
mod instances;
mod limits;
mod marks;
mod mentions;
mod merge_files;
mod message_names;
mod message_pairs;
mod message_rows;
#[cfg(not(target_arch = "wasm32"))]
mod native_regex;
mod notes;
mod order;
mod packed_entries;
mod read_text;
mod reader;
mod regex_matches;
mod request_ids;
mod rows;
pub mod search;
mod table;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
mod time_slices;
mod times;
pub mod timestamps;
mod trace_builder;
mod truncate;
mod words;

pub use columns::{Columns, Meaning};
pub use decode::{normalize_newlines, text_of};
pub use entry::Entry;
pub use execution::{EventDetails, Execution};
pub use expression::{LogRegexes, RegexSearchRequest, suggest_expression};
pub use formats::is_unknown_format;
pub use limits::{BYTES_MAX, CLOCK_HOSTS_MAX, EVENTS_MAX, HOSTS_MAX, size_error};
pub use marks::EventMark;
pub use notes::Note;
pub use read_text::{Input, read_guessing_columns};
pub use reader::{LogFile, LogReader, Progress};
pub use regex_matches::{Answer, ExecutionMatches, Matches, RegexMatch, SearchMatches};

use limits::FIELDS_MAX;

/// A log, with one or more executions.
#[derive(Clone, Debug)]
pub struct Log {
    /// The executions that have events, in order.
    pub executions: Vec<Execution>,
    /// The meaning of each column or field, if the format has them.
    pub columns: Option<Columns>,
}
