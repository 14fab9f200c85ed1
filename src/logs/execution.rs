//! Builds an `Execution` from the parsed entries of a log. An execution is one run of the logged
//! system.
//!
//! This module parses the entries' timestamps, finds the causal arrows between the entries, and
//! puts the entries in order.

use super::clocks::{self, Edge};
use super::draft::Draft;
use super::entry::{Entry, excerpt, is_blank};
use super::hosts::Hosts;
use super::mentions::Key;
use super::messages;
use super::notes::{Note, Notes};
use super::time_slices::yield_now;
use super::trace_builder::TraceBuilder;
use super::{list_clocks, order, receivers, times};
use crate::lesson::pluralize;
use crate::run::Trace;
use crate::run::imported::ImportedRun;
use crate::sim::sorted::sort_by_key;
use crate::sim::time::{Span, parse_us};
use serde::{Deserialize, Serialize};
use std::fmt;
use std::rc::Rc;

/// Maximum number of executions in one log. Later ones are left out.
const EXECUTIONS_MAX: usize = 1_000;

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
    pub told: Vec<EventDetails>,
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
        Execution { name, trace: Rc::new(imported.trace()), told: details, notes }
    }
}

/// Builds an execution from each draft. All of them get the `shared` notes.
pub(super) async fn build_all(
    mut drafts: Vec<Draft>,
    mut shared: Notes,
) -> Result<Vec<Execution>, String> {
    if let Some(extra @ 1..) = drafts.len().checked_sub(EXECUTIONS_MAX) {
        drafts.truncate(EXECUTIONS_MAX);
        let extra = pluralize(extra as u64, "execution");
        shared
            .add_general(format!("Only the first 1,000 executions are shown. Left out: {extra}."));
    }
    let mut executions = Vec::new();
    for mut draft in drafts {
        draft.truncate();
        let mut notes = shared.clone();
        notes.append(std::mem::take(&mut draft.notes), 0);
        if draft.entries.is_empty() {
            return Err("No row names a host, so the log has no events.".to_string());
        }
        executions.push(build(draft, notes).await?);
    }
    Ok(executions)
}

async fn build(mut draft: Draft, mut notes: Notes) -> Result<Execution, String> {
    yield_now().await;
    let numbers = strip_event_numbers(&mut draft.entries);
    let mut known = read_times(&draft.entries, &mut notes).await;
    if let Some(known) = known.as_mut().filter(|it| numbers.is_none() && is_newest_first(it)) {
        draft.reverse();
        known.reverse();
    }
    let Draft { name, mut entries, edges, has_all_edges, .. } = draft;
    yield_now().await;
    let hosts = Hosts::of(&entries)?;
    yield_now().await;
    hosts.report_lookalikes(&entries, &mut notes);
    list_clocks::name_components(&mut entries, &hosts, &mut notes);
    clocks::count_from_one(&mut entries, &hosts, &mut notes);
    let mut partial = clocks::partial_order(&entries, &hosts, &mut notes).await;
    let times = known.map(|known| fill_gaps(&known, &partial.lanes));
    let has_clocks = entries.iter().any(|entry| entry.clock.is_some());
    if let Some(times) = times.as_ref().filter(|_| !has_clocks) {
        sort_lanes(&mut partial.lanes, times, &entries, &mut notes);
    }
    if !has_clocks && entries.len() > 1 && entries.iter().all(|it| is_blank(&it.when)) {
        notes.add_general(
            "No times were found, so the order comes from the log's lines and arrows.",
        );
    }
    let file_order: Vec<i64> = (0..entries.len() as i64).collect();
    let chronology = times.as_ref().unwrap_or(&file_order);
    let has_ids = entries.iter().any(|it| !it.message.is_empty() || !it.request.is_empty());
    let is_connected = has_clocks || has_ids || has_all_edges || !edges.is_empty();
    let key = if is_connected { Key::Id } else { Key::Content };
    let mut pairs = messages::pair(&entries, &hosts, chronology, key, &mut notes).await;
    if !has_clocks && pairs.edges.is_empty() {
        pairs.unreceived.extend(receivers::lost_sends(&entries).await);
    }
    sort_by_key(&mut pairs.unreceived, |at| *at);
    pairs.unreceived.dedup();
    partial.edges.extend(edges.into_iter().chain(pairs.edges));
    yield_now().await;
    if !has_clocks {
        partial.edges.extend(messages::request_hops(&entries, &hosts, chronology, &mut notes));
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
        (entry.when, entry.text) = (when, text);
        numbers.push(number);
    }
    Some(numbers)
}

/// Returns the time of each entry in nanoseconds, with `None` for a missing or unreadable one.
/// Returns `None` altogether if too few times can be read to order the log by them.
async fn read_times(entries: &[Entry], notes: &mut Notes) -> Option<Vec<Option<i64>>> {
    let written = entries.iter().filter(|entry| !is_blank(&entry.when)).count();
    if written == 0 {
        return None;
    }
    let texts: Vec<(u32, &str)> = entries.iter().map(|it| (it.line, it.when.as_str())).collect();
    let mut guesses = Notes::default();
    let times = times::read(&texts, &mut guesses).await;
    let known = times.iter().flatten().count();
    let is_usable = 2 * known > written && 3 * known >= entries.len();
    let missing = entries.iter().zip(&times).filter(|(_, time)| time.is_none());
    for (entry, _) in missing {
        let problem = || match entry.when.as_str() {
            when if is_blank(when) => "this event has no time".to_string(),
            when => format!("the time “{}” cannot be read", excerpt(when)),
        };
        let (kind, result) = match (is_blank(&entry.when), is_usable) {
            (true, true) => ("no time", "it stays after the event before it"),
            (false, true) => ("bad time", "the event stays after the one before it"),
            (_, false) => ("no times", "all events are drawn in the order of the file"),
        };
        notes.add_remark(kind, entry.line, || format!("{}, so {result}.", problem()));
    }
    is_usable.then(|| {
        notes.append(guesses, 0);
        times
    })
}

/// Whether the times descend, as they do in the results of a log search.
fn is_newest_first(times: &[Option<i64>]) -> bool {
    let known = || times.iter().flatten();
    known().next() > known().last() && known().is_sorted_by(|earlier, later| earlier >= later)
}

/// Returns a time for every entry, by estimating the times that `known` lacks.
///
/// An entry without a time takes the time of the entry above it in the log. The events of its host
/// must stay in order, so that estimate is then clamped between the times of the host's previous
/// and next events.
fn fill_gaps(known: &[Option<i64>], lanes: &[Vec<u32>]) -> Vec<i64> {
    let mut last = known.iter().flatten().next().copied().unwrap_or(0);
    let carry = |time: &Option<i64>| {
        last = time.unwrap_or(last);
        last
    };
    let mut times: Vec<i64> = known.iter().map(carry).collect();
    for lane in lanes {
        let mut next = i64::MAX;
        for at in lane.iter().rev().map(|at| *at as usize) {
            next = known[at].unwrap_or(next);
            times[at] = times[at].min(next);
        }
        let mut previous = i64::MIN;
        for at in lane.iter().map(|at| *at as usize) {
            previous = known[at].unwrap_or(times[at].max(previous));
            times[at] = previous;
        }
    }
    times
}

/// Sorts each host's events by time. Reports each place where a host's time goes backward within
/// one file.
fn sort_lanes(lanes: &mut [Vec<u32>], times: &[i64], entries: &[Entry], notes: &mut Notes) {
    const BACKWARD: &str = "this event's time is earlier than that of its host's previous line. \
        Events are drawn in the order of their times.";
    let files = notes.files.clone();
    for lane in lanes {
        for pair in lane.windows(2) {
            let [before, at] = [pair[0] as usize, pair[1] as usize];
            let is_same_file = files.index(entries[before].line) == files.index(entries[at].line);
            if times[at] < times[before] && is_same_file {
                notes.add_line(entries[at].line, BACKWARD);
            }
        }
        sort_by_key(lane, |at| times[*at as usize]);
    }
}

/// Reports clock skew: messages that, according to the timestamps, arrived before they were sent.
/// Only the worst case is reported for each sender and receiver.
fn report_skew(entries: &[Entry], hosts: &Hosts, edges: &[Edge], times: &[i64], notes: &mut Notes) {
    let skew = |edge: &Edge| times[edge.from as usize].saturating_sub(times[edge.to as usize]);
    let channel =
        |edge: &Edge| (hosts.of_entry[edge.from as usize], hosts.of_entry[edge.to as usize]);
    let mut skewed: Vec<&Edge> = edges.iter().filter(|it| it.is_arrow() && skew(it) > 0).collect();
    sort_by_key(&mut skewed, |edge| (channel(edge), -skew(edge)));
    skewed.dedup_by_key(|edge| channel(edge));
    let files = notes.files.clone();
    for edge in skewed {
        let (from, to) = (&entries[edge.from as usize], &entries[edge.to as usize]);
        notes.add_remark("skew", to.line, || {
            format!(
                "{} received this {} before {} sent it ({}), according to the times. Their clocks \
                 may differ.",
                excerpt(&to.host),
                Span(skew(edge).unsigned_abs().div_ceil(1_000)),
                excerpt(&from.host),
                files.describe_line(from.line),
            )
        });
    }
}
