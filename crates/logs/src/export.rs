//! Saves an imported log as JSON, as a CSV table, or for the log viewer ShiViz. The table has a
//! column for each field. CSV and ShiViz exports write a vector clock for every event, so they
//! limit the file size and the number of hosts.
//!
//! An export holds one `Execution`, which is one run of the logged system. For CSV and ShiViz, the
//! vector clocks are recomputed, because other tools require clocks that count from 1.

use super::{EventDetails, Execution, FIELDS_MAX};
use ::export::csv::{self, BOM};
use ::export::host_clocks::{HostClocks, event_hosts, host_names, single_line};
use ::export::json::Document;
use lesson::link::Link;
use lesson::run::trace::{MessageOutcome, Trace};
use serde::Serialize;
use serde_json::Value;
use std::fmt::Write;

/// Maximum number of hosts in an export with vector clocks. With more, the clocks would be far
/// larger than the rest of the log.
const HOSTS_MAX: usize = 1_000;
/// Maximum length of an export with vector clocks, in bytes.
const LENGTH_MAX: usize = 100_000_000;

/// The ShiViz expressions for a log with times and for one without.
const TIMED: &str = r"\[(?<time>[^\]]*)\] (?<event>.*)\n(?<host>\S*) (?<clock>{.*})";
const UNTIMED: &str = r"(?<event>.*)\n(?<host>\S*) (?<clock>{.*})";

/// Returns the JSON document of the trace. Its `logged` member has each event's line, time and
/// fields. `follows` has the order that neither a cause nor a message shows. `vector_order`
/// has the hosts of a vector's entries, if their order is not that of the lanes.
pub fn json(execution: &Execution) -> Result<String, String> {
    #[derive(Serialize)]
    struct Logged<'e, D> {
        #[serde(flatten)]
        document: D,
        logged: &'e [EventDetails],
        #[serde(skip_serializing_if = "Vec::is_empty")]
        follows: Vec<(u32, u32)>,
        #[serde(skip_serializing_if = "Vec::is_empty")]
        vector_order: Vec<&'e str>,
    }
    let link = Link::of(execution.trace.pattern);
    let document = Document::without_narration(&link, &execution.trace);
    let trace = &execution.trace;
    let follows = (0..=trace.last()).flat_map(|at| {
        let earlier = predecessors_without_arrow(trace, at);
        earlier.filter(move |it| trace.record(at).cause != Some(*it)).map(move |it| (at, it))
    });
    let reordered = if trace.clock_nodes().is_sorted() { &[] } else { trace.clock_nodes() };
    serde_json::to_string(&Logged {
        document,
        logged: &execution.event_details,
        follows: follows.collect(),
        vector_order: reordered.iter().map(|node| trace.name(*node)).collect(),
    })
    .map_err(|why| why.to_string())
}

/// Returns the ShiViz log, or an error message for the user.
pub fn shiviz(execution: &Execution) -> Result<String, String> {
    let is_timed = execution.event_details.iter().any(|details| !details.when.is_empty());
    let mut out = format!("{}\n\n", if is_timed { TIMED } else { UNTIMED });
    for_each_event(execution, |at, host, clock| {
        let text = text(execution, at);
        let when = execution.event_details[at as usize].when.replace(']', ")");
        // Writing to a String cannot fail.
        let _ = if is_timed {
            writeln!(out, "[{when}] {text}\n{host} {clock}")
        } else {
            writeln!(out, "{text}\n{host} {clock}")
        };
        out.len()
    })?;
    Ok(out)
}

/// Returns CSV with a byte order mark and a column for each field of the log. A cell that a
/// spreadsheet would evaluate as a formula gets a leading apostrophe.
pub fn csv(execution: &Execution) -> Result<String, String> {
    let row = |cells: [&str; 4], more: &[&str]| {
        let cells: Vec<String> = cells.iter().chain(more).map(|cell| cell.to_string()).collect();
        csv::line(&cells)
    };
    let mut names: Vec<&str> = Vec::new();
    for (name, _) in execution.event_details.iter().flat_map(|details| &details.fields) {
        if names.len() < FIELDS_MAX && !names.contains(&name.as_str()) {
            names.push(name);
        }
    }
    let mut out = format!("{BOM}{}", row(["time", "host", "event", "clock"], &names));
    for_each_event(execution, |at, host, clock| {
        let EventDetails { when, fields, .. } = &execution.event_details[at as usize];
        let field = |name: &&str| fields.iter().find(|it| it.0 == *name).map_or("", |it| &it.1);
        let more: Vec<&str> = names.iter().map(field).collect();
        out.push_str(&row([when, host, &text(execution, at), clock], &more));
        out.len()
    })?;
    Ok(out)
}

/// Returns an event's text and notes as a single line.
fn text(execution: &Execution, at: u32) -> String {
    let record = execution.trace.record(at);
    // Leave out the marks that the importer added, such as the one for an error. They are derived
    // again when the export is read. Only these notes have a `fact_id`.
    let notes =
        record.notes.iter().filter(|note| note.fact_id.is_empty()).map(|it| it.text.as_str());
    let texts: Vec<&str> = std::iter::once(record.text.as_str()).chain(notes).collect();
    single_line(texts.join(" ").trim())
}

/// Returns the events at other hosts that directly precede event `at`, but send it no message. A
/// log's clocks state such an order if the sending event was not logged.
fn predecessors_without_arrow(trace: &Trace, at: u32) -> impl Iterator<Item = u32> {
    let record = trace.record(at);
    let all = record
        .cause
        .into_iter()
        .chain(trace.extra_causal_edges(at).iter().map(|(_, earlier)| *earlier));
    all.filter(move |earlier| {
        let earlier = trace.record(*earlier);
        let arrives =
            |id: &u32| trace.messages[*id as usize].outcome == MessageOutcome::Arrived(at);
        earlier.node.zip(record.node).is_some_and(|(from, to)| from != to)
            && !earlier.sent.iter().any(arrives)
    })
}

/// Computes the vector clocks, and calls `emit` with each event's number, host name and clock (as
/// JSON). `emit` returns the length of the output so far, so that the export can stop with an error
/// at `LENGTH_MAX`.
fn for_each_event(
    execution: &Execution,
    mut emit: impl FnMut(u32, &str, &str) -> usize,
) -> Result<(), String> {
    let trace = &execution.trace;
    let (nodes, messages) = (trace.cast.len(), trace.messages.len());
    if nodes > HOSTS_MAX || nodes * messages > LENGTH_MAX {
        return Err(format!(
            "A log of {nodes} hosts and {messages} messages is too large for vector clocks. Save \
             it as JSON."
        ));
    }
    let hosts = host_names(trace, |c| !c.is_control());
    let names: Vec<String> =
        hosts.iter().map(|host| Value::from(host.as_str()).to_string()).collect();
    let mut clocks = HostClocks::new(trace);
    // The messages that arrive at each event.
    let mut arrived: Vec<Vec<u32>> = vec![Vec::new(); trace.records.len()];
    for (id, message) in (0..).zip(&trace.messages) {
        if let MessageOutcome::Arrived(event) = message.outcome {
            arrived[event as usize].push(id);
        }
    }
    // The clock after each event that precedes another host's event without an arrow.
    let mut kept: Vec<Option<Vec<u32>>> = vec![None; trace.records.len()];
    for earlier in (0..=trace.last()).flat_map(|at| predecessors_without_arrow(trace, at)) {
        kept[earlier as usize] = Some(Vec::new());
    }
    for (at, record) in (0..).zip(&trace.records) {
        // Skip the start event unless it sends messages, because an imported log's start is
        // synthetic.
        let is_written = at > 0 || !record.sent.is_empty();
        for host in event_hosts(trace, record).filter(|_| is_written) {
            for earlier in predecessors_without_arrow(trace, at) {
                clocks.merge(host, kept[earlier as usize].as_deref().unwrap_or_default());
            }
            let clock = clocks.tick(host, &arrived[at as usize]);
            kept[at as usize].iter_mut().for_each(|kept| clock.clone_into(kept));
            let known = names.iter().zip(clock).filter(|(_, count)| **count > 0);
            let entries: Vec<String> =
                known.map(|(host, count)| format!("{host}:{count}")).collect();
            if emit(at, &hosts[host], &format!("{{{}}}", entries.join(","))) > LENGTH_MAX {
                return Err(
                    "This log would be too large with vector clocks. Save it as JSON.".into()
                );
            }
        }
        clocks.stamp_sent(trace, record);
    }
    Ok(())
}
