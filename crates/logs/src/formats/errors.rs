//! The error messages for a log whose format is not recognized, or whose records lack a host or an
//! event.

use super::{Guess, sample};
use crate::columns::are_known;
use crate::entry::excerpt;
use crate::table::Table;

const UNKNOWN_FORMAT: &str = "The format is not recognized: no line has a vector clock such as \
    {\"alice\":1}, and the text is not a table, JSON, logfmt, syslog or a Jepsen history. To read \
    it, give an expression with the groups host and event, under “How to read it” or with \
    --expression.";

/// The exporters that print spans for people to read, each with the starts of two of its lines.
const PRINTERS: [(&str, [&str; 2]); 6] = [
    ("OpenTelemetry's console exporter for Node.js", ["traceId: '", "duration: "]),
    ("OpenTelemetry's console exporter for .NET", ["Activity.TraceId:", "Activity.SpanId:"]),
    ("OpenTelemetry's console exporter for Ruby", ["#<struct OpenTelemetry::", "span_id="]),
    ("OpenTelemetry's stdout exporter for Rust", ["Span #", "SpanId "]),
    ("OpenTelemetry's stream exporter for C++", ["tracestate ", "parent_span_id:"]),
    ("the debug exporter of the OpenTelemetry Collector", ["Span #", "Trace ID "]),
];

/// Whether `error` says that a log has no known format, so that an expression may read it.
pub fn is_unknown_format(error: &str) -> bool {
    error.ends_with(UNKNOWN_FORMAT)
}

/// Refuses spans that are printed as text. Their lines could pass for a table or a timed log.
pub(super) fn refuse_printed_spans(text: &str) -> Result<(), String> {
    let has = |start: &&str| sample(text).lines().any(|line| line.trim_start().starts_with(start));
    match PRINTERS.iter().find(|(_, starts)| starts.iter().all(has)) {
        Some((printer, _)) => Err(format!(
            "The spans are in the text format of {printer}, which cannot be read. Export them as \
             OTLP JSON, or from Jaeger or Zipkin (v2)."
        )),
        None => Ok(()),
    }
}

/// Refuses a table from which no events can be read.
pub(super) fn check(table: &Table, guess: Guess) -> Result<(), String> {
    if table.rows.is_empty() {
        return Err("The log has column names, but has no events.".to_string());
    }
    let is_usable = match guess {
        _ if table.host.is_some() || are_known(&table.names) => true,
        Guess::Nothing => false,
        Guess::Columns => table.names.len() > 1,
        Guess::ColumnsOrFile => true,
    };
    if is_usable {
        return Ok(());
    }
    Err(missing_columns_error(table.names.iter().map(String::as_str)))
}

/// Returns the error message for records that have no host field or no event field.
pub(crate) fn missing_columns_error<'n>(names: impl Iterator<Item = &'n str>) -> String {
    let names: Vec<String> = names.take(20).map(excerpt).collect();
    format!(
        "The records do not say where and what happened. They need a field called host, node or \
         service, and one called event, message or text. Their fields are: {}.",
        names.join(", ")
    )
}

/// Explains why no parser recognizes `text`.
pub(super) fn diagnose(text: &str) -> String {
    let start = sample(text).trim_start();
    let is_header = |line: &str| {
        let names: Vec<&str> = line.split(|c: char| !c.is_alphanumeric() && c != '_').collect();
        let names: Vec<&str> = names.into_iter().filter(|it| !it.is_empty()).take(13).collect();
        names.len() < 13 && are_known(&names) && !line.contains(|c: char| c.is_ascii_digit())
    };
    if start.starts_with('<') {
        "The text is XML or HTML, which cannot be read. Export the log as CSV or JSON.".to_string()
    } else if let Some(at) = start.lines().take(5).position(is_header) {
        format!(
            "“{}” looks like the header of a table, but its columns are not separated by commas, \
             semicolons, tabs or |. Save it with one of these, or give an expression.",
            excerpt(start.lines().nth(at).unwrap_or_default())
        )
    } else {
        UNKNOWN_FORMAT.to_string()
    }
}
