//! Exports a run as a log for ShiViz (Beschastnikh et al. 2016). ShiViz is a viewer for logs that
//! have vector clocks.
//!
//! The log's first line is the regular expression with which ShiViz parses the log. This file uses
//! ShiViz's default expression. The second line is the delimiter between runs, and is left empty.
//! After that, each event takes two lines: its text, and then its host and vector clock. Here is
//! the header with one event:
//!
//! ```text
//! (?<event>.*)\n(?<host>\S*) (?<clock>{.*})
//!
//! event 3 at 6ms: Clinic A is asked: write.
//! Clinic_A {"Clinic_A":2}
//! ```
//!
//! Each node is one ShiViz host. A host's clock counts its own events and merges another clock only
//! when a message is delivered, so every edge that ShiViz draws between hosts is a message. A
//! global event, such as the start or a partition, is logged at every host. A message fault is
//! logged at the sender. A lost message has no event of its own: the sending event mentions the
//! loss.

use super::host_clocks::{HostClocks, event_hosts, host_names, single_line};
use super::json::loss_word;
use lesson::run::trace::{MessageOutcome, Record, RecordKind, Trace};
use sim::time::NodeId;
use std::fmt::Write;

/// The regular expression that parses the log. It is ShiViz's default.
pub const PARSER_REGEX: &str = r"(?<event>.*)\n(?<host>\S*) (?<clock>{.*})";

/// Returns the log of `trace`, as a file that ShiViz can open.
pub fn shiviz(trace: &Trace) -> String {
    let hosts = host_names(trace, |c| c.is_ascii_alphanumeric() || c > '\u{2fff}');
    let mut out = format!("{PARSER_REGEX}\n\n");
    let mut clocks = HostClocks::new(trace);
    for (index, record) in (0..).zip(&trace.records) {
        let arrived = record.message.filter(|_| record.kind == RecordKind::Deliver);
        for host in event_hosts(trace, record) {
            let clock = clocks.tick(host, arrived.as_slice());
            let text = single_line(&describe(trace, record, host));
            // Writing to a String cannot fail.
            let _ = writeln!(out, "event {index} at {}: {text}", record.time.exact());
            let _ = writeln!(out, "{} {}", hosts[host], json(&hosts, clock));
        }
        clocks.stamp_sent(trace, record);
    }
    out
}

/// Returns the log text of an event: its caption, its notes, and which of its messages will
/// be lost. An event at several hosts lists only the notes and messages of `host`.
fn describe(trace: &Trace, record: &Record, host: usize) -> String {
    let mut text = record.text.clone();
    let is_shared = event_hosts(trace, record).len() > 1;
    let is_here = |node: NodeId| !is_shared || node.index() == host;
    for note in record.notes.iter().filter(|note| is_here(note.node)) {
        text.push(' ');
        text.push_str(&note.text);
    }
    let sent = record.sent.iter().map(|id| &trace.messages[*id as usize]);
    for message in sent.filter(|message| is_here(message.name.from)) {
        if let MessageOutcome::Lost(_, loss) = message.outcome {
            let (to, why) = (trace.name(message.name.to), loss_word(loss));
            let _ = write!(text, " {} to {to} is never received: {why}.", message.label);
        }
    }
    text
}

/// Formats a clock as `{"Clinic_A":2,"Clinic_B":1}`, without the counters that are 0. Host names
/// need no JSON escaping, because `shiviz` replaces quotes, backslashes and control characters
/// with `_`.
fn json(hosts: &[String], clock: &[u32]) -> String {
    let known = hosts.iter().zip(clock).filter(|(_, count)| **count > 0);
    let entries: Vec<String> = known.map(|(host, count)| format!("\"{host}\":{count}")).collect();
    format!("{{{}}}", entries.join(","))
}
