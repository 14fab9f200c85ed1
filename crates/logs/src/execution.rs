//! Builds an `Execution`, one run of the logged system, from parsed events. It reads their times,
//! finds the messages (arrows) between them and orders them. A log that starts with its newest
//! event is reversed. A note tells the user if the log has no times or too many executions.

use super::draft::Draft;
use super::entry::{Entry, is_blank};
use super::hosts::Hosts;
use super::limits::EXECUTIONS_MAX;
use super::mentions::Key;
use super::notes::{Note, Notes, count_of};
use super::time_slices::{checkpoint, yield_now};
use super::times::missing::{fill_gaps, read_times};
use super::times::skew::{is_newest_first, report_skew, sort_lanes};
use super::trace_builder::TraceBuilder;
use super::truncate::{LeftOut, truncate};
use super::{clocks, edge, instances, message_pairs, message_rows, order, request_ids};
use lesson::run::Trace;
use lesson::run::imported::ImportedRun;
use lesson::with_thousands_separators;
use serde::{Deserialize, Serialize};
use sim::sorted::sort_by_key;
use sim::time::parse_us;
use std::fmt;
use std::rc::Rc;

/// The details of an event that the diagram does not draw.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize, Serialize)]
pub struct EventDetails {
    /// The line in the log, from 1, or 0 if there is none.
    pub line: u32,
    /// The timestamp as written.
    pub when: String,
    /// All other fields, as (name, value) pairs.
    pub fields: Vec<(String, String)>,
}

/// One run of the logged system.
#[derive(Clone)]
pub struct Execution {
    /// The name that the log gives it. May be empty.
    pub name: String,
    /// The trace. Its first event is a synthetic start.
    pub trace: Rc<Trace>,
    /// The details of each event, indexed by its event number in the trace.
    pub event_details: Vec<EventDetails>,
    /// The log's contradictions, and everything that was guessed, dropped or cut.
    pub notes: Vec<Note>,
}

impl fmt::Debug for Execution {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Execution {{ {:?}, {} events }}", self.name, self.trace.last())
    }
}

impl Execution {
    pub(super) fn new(
        name: String,
        imported: ImportedRun,
        details: Vec<EventDetails>,
        notes: Vec<Note>,
    ) -> Execution {
        Execution { name, trace: Rc::new(imported.into_trace()), event_details: details, notes }
    }
}

/// Builds an execution from each draft (the parsed entries of one run). All executions get the
/// `shared` notes.
pub(super) async fn build_all(
    mut drafts: Vec<Draft>,
    mut shared: Notes,
) -> Result<Vec<Execution>, String> {
    if let Some(extra @ 1..) = drafts.len().checked_sub(EXECUTIONS_MAX) {
        drafts.truncate(EXECUTIONS_MAX);
        let extra = count_of(extra, "execution");
        let limit = with_thousands_separators(EXECUTIONS_MAX);
        let note = format!("Only the first {limit} executions are shown. Left out: {extra}.");
        shared.add_general(note);
    }
    let mut executions = Vec::new();
    for mut draft in drafts {
        let left_out = truncate(&mut draft, &shared.files).await?;
        let mut notes = shared.clone();
        notes.append(std::mem::take(&mut draft.notes), 0);
        if draft.entries.is_empty() {
            return Err("No row names a host, so the log has no events.".to_string());
        }
        executions.push(build(draft, &left_out, notes).await?);
    }
    Ok(executions)
}

async fn build(draft: Draft, left_out: &LeftOut, mut notes: Notes) -> Result<Execution, String> {
    yield_now().await;
    let Draft { name, entries: packed, mut edges, has_all_edges, .. } = draft;
    let mut entries = Vec::with_capacity(packed.len());
    for entry in packed.iter() {
        checkpoint(entries.len()).await;
        entries.push(entry);
    }
    drop(packed);
    let numbers = strip_event_numbers(&mut entries);
    let mut known = read_times(&entries, &mut notes).await;
    if let Some(known) = known.as_mut().filter(|it| numbers.is_none() && is_newest_first(it)) {
        entries.reverse();
        known.reverse();
        edge::reverse(&mut edges, entries.len());
    }
    yield_now().await;
    let has_clocks = entries.iter().any(|entry| entry.clock.is_some());
    if !has_clocks && !has_all_edges && edges.is_empty() {
        instances::split_lanes(&mut entries, known.as_deref(), &mut notes);
        yield_now().await;
    }
    let hosts = Hosts::of(&entries)?;
    yield_now().await;
    hosts.report_lookalikes(&entries, &mut notes);
    let positions = clocks::name_components(&mut entries, &hosts, &mut notes);
    clocks::count_from_one(&mut entries, &hosts, &mut notes);
    let mut partial = clocks::partial_order(&entries, &hosts, &mut notes).await;
    let times = known.map(|known| fill_gaps(&known, &partial.lanes));
    // List clocks are removed if their positions are unclear.
    let has_clocks = has_clocks && entries.iter().any(|entry| entry.clock.is_some());
    if let Some(times) = times.as_ref().filter(|_| !has_clocks) {
        sort_lanes(&mut partial.lanes, times, &entries, &mut notes);
    }
    if !has_clocks && entries.len() > 1 && entries.iter().all(|it| is_blank(&it.timestamp)) {
        notes.add_general(
            "No times were found, so the order comes from the log's lines and arrows.",
        );
    }
    let file_order: Vec<i64> = (0..entries.len() as i64).collect();
    let chronology = times.as_ref().unwrap_or(&file_order);
    let has_ids = entries.iter().any(|it| !it.message_id.is_empty() || !it.request_id.is_empty());
    let is_connected = has_clocks || has_ids || has_all_edges || !edges.is_empty();
    // Match sends to receipts by their content only if the log has nothing better to link events.
    let key = if is_connected { Key::Id } else { Key::Content };
    let mut pairs =
        message_pairs::pair(&entries, &hosts, chronology, key, left_out, &mut notes).await;
    if !has_clocks && pairs.edges.is_empty() {
        pairs.unreceived.extend(message_rows::lost_sends(&entries).await);
    }
    sort_by_key(&mut pairs.unreceived, |at| *at);
    pairs.unreceived.dedup();
    partial.edges.extend(edges.into_iter().chain(pairs.edges));
    yield_now().await;
    if !has_clocks {
        partial.edges.extend(request_ids::request_hops(&entries, &hosts, chronology, &mut notes));
    }
    yield_now().await;
    let by_number: Option<Vec<i64>> =
        numbers.as_ref().map(|numbers| numbers.iter().copied().map(i64::from).collect());
    let is_in_order = partial.lanes.iter().all(|lane| lane.is_sorted())
        && partial.edges.iter().all(|edge| edge.from < edge.to);
    let keys = by_number.as_deref().or(times.as_deref()).or(is_in_order.then_some(&file_order));
    let ordered =
        order::topological_sort(&entries, &partial.lanes, &mut partial.edges, keys, &mut notes)
            .await;
    if let (Some(times), None) = (&times, &numbers) {
        report_skew(&entries, &hosts, &partial.edges, times, &mut notes);
    }
    let builder = TraceBuilder {
        entries: &entries,
        hosts: &hosts,
        positions: &positions,
        times: times.as_deref(),
        order: &partial,
        unreceived: &pairs.unreceived,
        files: &notes.files,
    };
    let (imported, details) = builder.build(&ordered, numbers.as_deref()).await;
    yield_now().await;
    Ok(Execution::new(name, imported, details, notes.finish()))
}

/// Removes the prefix "event 5 at 12ms: " that this lab's ShiViz export writes, and returns the
/// event numbers. Does nothing unless every entry has the prefix.
fn strip_event_numbers(entries: &mut [Entry]) -> Option<Vec<u32>> {
    let parts = |entry: &Entry| {
        let (number, rest) = entry.text.strip_prefix("event ")?.split_once(" at ")?;
        let (when, text) = rest.split_once(": ")?;
        parse_us(when)?;
        Some((number.parse().ok()?, when.to_string(), text.to_string()))
    };
    let all: Option<Vec<(u32, String, String)>> = entries.iter().map(parts).collect();
    let mut numbers = Vec::with_capacity(entries.len());
    for (entry, (number, when, text)) in entries.iter_mut().zip(all?) {
        (entry.timestamp, entry.text) = (when, text);
        numbers.push(number);
    }
    Some(numbers)
}
