//! Classifies every read and every write of a run by how it ended. The chapters, their outcomes
//! and the shared narrator's ending all start from this.

use crate::Caching;
use crate::checks::history::Outcome;
use crate::engine::message::{Dollars, Message, Note, Price, Source};
use lesson::Shot;
use lesson::run::trace::{FaultIntervalKind, RecordKind};
use sim::{NodeId, OpId, Span};

/// The last moment of a run.
pub(crate) type End<'r> = Shot<'r, Caching>;

/// The reads of one command: a single shopper, a crowd or a series.
pub(crate) struct Visit {
    pub(crate) server: NodeId,
    /// The event of the command.
    pub(crate) began: u32,
    pub(crate) reads: Vec<Read>,
    /// Number of further reads that the server never started.
    pub(crate) unstarted: u32,
}

#[derive(Copy, Clone)]
pub(crate) struct Read {
    pub(crate) id: OpId,
    pub(crate) began: u32,
    /// The event that decides `result`, or the last one if the read is still open.
    pub(crate) ended: u32,
    pub(crate) result: Result<Page, ReadFailure>,
}

/// The price that a read has shown.
#[derive(Copy, Clone)]
pub(crate) struct Page {
    pub(crate) price: Price,
    pub(crate) source: Source,
    pub(crate) wait: Span,
    pub(crate) is_stale: bool,
}

#[derive(Copy, Clone, PartialEq, Eq)]
pub(crate) enum ReadFailure {
    TimedOut,
    Crashed,
    Open,
}

#[derive(Copy, Clone)]
pub(crate) struct Write {
    pub(crate) id: OpId,
    pub(crate) dollars: Dollars,
    pub(crate) began: u32,
    pub(crate) saved: Option<u32>,
    pub(crate) confirmed: Option<u32>,
    /// The event at which the cache got the Delete or the Update.
    pub(crate) told: Option<u32>,
    pub(crate) failure: Option<WriteFailure>,
}

#[derive(Copy, Clone, PartialEq, Eq)]
pub(crate) enum WriteFailure {
    Lost,
    InTransit,
    Unconfirmed,
}

/// Returns the reads, grouped by their commands, oldest first.
pub(crate) fn visits(end: &End<'_>) -> Vec<Visit> {
    let mut visits: Vec<Visit> = Vec::new();
    for &(event, server, note) in end.notes() {
        let Note::Reads(id, followers) = note else { continue };
        let read = Read::find(end, id, event);
        let is_next = |it: &&mut Visit| it.server == server && it.unstarted == followers + 1;
        if end.trace.record(event).kind == RecordKind::Command {
            visits.push(Visit { server, began: event, reads: vec![read], unstarted: followers });
        } else if let Some(visit) = visits.iter_mut().rfind(is_next) {
            visit.reads.push(read);
            visit.unstarted = followers;
        }
    }
    visits
}

/// Returns the writes, oldest first.
pub(crate) fn writes(end: &End<'_>) -> Vec<Write> {
    let write = |&(event, _, note): &(u32, NodeId, Note)| match note {
        Note::Writes(id, dollars) => Some(Write::find(end, id, dollars, event)),
        _ => None,
    };
    end.notes().iter().filter_map(write).collect()
}

impl Read {
    fn find(end: &End<'_>, id: OpId, began: u32) -> Read {
        let history = end.world.history();
        let result = match history.reads.get(&id).and_then(|read| read.outcome) {
            Some(Outcome::Shown { price, source, wait, is_stale }) => {
                Ok(Page { price, source, wait, is_stale })
            }
            Some(Outcome::Failed) => Err(ReadFailure::TimedOut),
            None if history.open_reads.0.ids().any(|open| open == id) => Err(ReadFailure::Open),
            None => Err(ReadFailure::Crashed),
        };
        let is_end = |note| matches!(note, Note::Shown(it, ..) | Note::Failed(it) if it == id);
        let ended = match result {
            Ok(_) | Err(ReadFailure::TimedOut) => first_event(end, began, &is_end),
            Err(ReadFailure::Crashed) => first_crash(end, id.node, began),
            Err(ReadFailure::Open) => None,
        };
        Read { id, began, ended: ended.unwrap_or(end.event), result }
    }
}

impl Write {
    fn find(end: &End<'_>, id: OpId, dollars: Dollars, began: u32) -> Write {
        let is_saved = |note| matches!(note, Note::Saved(it, _) if it == id);
        let is_confirmed = |note| matches!(note, Note::Confirmed(it, _) if it == id);
        let is_told =
            |note| matches!(note, Note::Deleted(it, _) | Note::Updated(it, _) if it == id);
        let saved = first_event(end, began, &is_saved);
        let confirmed = first_event(end, began, &is_confirmed);
        let told = first_event(end, began, &is_told);
        let failure = match (saved, confirmed) {
            (_, Some(_)) => None,
            (Some(_), None) => Some(WriteFailure::Unconfirmed),
            (None, None) if is_in_transit(end, id) => Some(WriteFailure::InTransit),
            (None, None) => Some(WriteFailure::Lost),
        };
        Write { id, dollars, began, saved, confirmed, told, failure }
    }
}

fn is_in_transit(end: &End<'_>, write: OpId) -> bool {
    end.visible_messages().iter().any(|(flight, sent)| {
        flight.is_in_transit() && matches!(*sent.message, Message::Write(id, _) if id == write)
    })
}

/// Returns the first event from `from` on with a wanted note.
pub(crate) fn first_event(
    end: &End<'_>,
    from: u32,
    is_wanted: &dyn Fn(Note) -> bool,
) -> Option<u32> {
    let start = end.notes().partition_point(|(event, ..)| *event < from);
    end.notes()[start..].iter().find(|(.., note)| is_wanted(*note)).map(|(event, ..)| *event)
}

/// Returns the first event from `from` on at which `node` crashes.
pub(crate) fn first_crash(end: &End<'_>, node: NodeId, from: u32) -> Option<u32> {
    let outages =
        end.trace.fault_intervals.iter().filter(|it| it.kind == FaultIntervalKind::Down(node));
    outages.map(|outage| outage.start_event).find(|crash| *crash >= from)
}
