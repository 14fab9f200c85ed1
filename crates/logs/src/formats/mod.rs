//! The parsers for log formats. `detect` chooses a parser. `noise` finds a log among other
//! output. If no parser fits, `errors` explains why. `json_syntax` and `edn` split text for the
//! parsers of these notations. Each remaining submodule handles one family of formats.

mod csv;
mod csv_layout;
mod detect;
mod edn;
mod errors;
mod lab_export;
mod embedded;
mod jepsen;
mod json_syntax;
mod lines;
mod logfmt;
mod loki;
mod maelstrom;
mod noise;
mod json_events;
mod shiviz;
mod span_list;
pub(super) mod spans;
mod syslog;
mod otlp_jaeger_zipkin;
mod python_spans;
mod node_spans;
mod process;
mod prefixed;
mod timed;

pub(super) use detect::{parse, sample};
pub use errors::is_unknown_format;
pub(super) use errors::missing_columns_error;
pub(super) use span_list::Spans;

use super::Execution;
use super::draft::Draft;
use super::expression::RegexSearchRequest;
use super::table::Table;
use detect::{first_lines, most_lines_match};

/// The contents of one file.
pub(super) enum Parsed {
    Table(Table),
    Spans(Spans),
    /// The events of each execution (recorded run) in the file.
    Drafts(Vec<Draft>),
    /// A run that this lab exported as JSON.
    Document(Box<Execution>),
    /// The text must first be searched with a regular expression.
    Search(RegexSearchRequest),
}

/// How much the importer may guess if the column names do not identify the host and the event.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(super) enum Guess {
    Nothing,
    Columns,
    /// Columns may be guessed, and the file name may serve as the host. Used if the text is one of
    /// several files.
    ColumnsOrFile,
}
