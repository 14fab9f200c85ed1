//! Tells the reads that got no price, and the price changes that were not saved or not confirmed.

use crate::Caching;
use crate::checks::history::Outcome;
use crate::engine::message::{Dollars, Message, Note};
use crate::engine::protocol::{SERVER_A, SERVER_B, shopper};
use crate::lesson::{Shot, pluralize};
use crate::run::trace::{RecordKind, StretchKind};
use crate::sim::{NodeId, OpId};

/// The last moment of a run.
type End<'r> = Shot<'r, Caching>;

#[derive(Copy, Clone, PartialEq, Eq)]
enum ReadFailure {
    TimedOut,
    Crashed,
    Open,
}

#[derive(Copy, Clone, PartialEq, Eq)]
enum WriteFailure {
    Lost,
    InTransit,
    Unconfirmed,
}

/// Returns one sentence for each kind of failure, with the event that decides its latest request.
pub fn failed(end: &End<'_>) -> Vec<(u32, String)> {
    let mut all = Vec::new();
    for failure in [ReadFailure::TimedOut, ReadFailure::Crashed, ReadFailure::Open] {
        all.extend([SERVER_A, SERVER_B].into_iter().filter_map(|it| reads(end, it, failure)));
    }
    all.extend([SERVER_A, SERVER_B].into_iter().filter_map(|it| unstarted_reads(end, it)));
    for failure in [WriteFailure::Lost, WriteFailure::InTransit, WriteFailure::Unconfirmed] {
        all.extend(writes(end, failure).map(|sentence| (end.event, sentence)));
    }
    all
}

fn reads(end: &End<'_>, server: NodeId, failure: ReadFailure) -> Option<(u32, String)> {
    let own = end.world.history().reads.keys().copied().filter(|read| read.at == server);
    let failed: Vec<_> = own.clone().filter(|it| read_failure(end, *it) == Some(failure)).collect();
    let last = *failed.last()?;
    let subject = match own.count() {
        1 => format!("{}'s read", shopper(server)),
        all => format!("{} of {all} reads at {}", failed.len(), end.trace.name(server)),
    };
    let (event, fate) = match failure {
        ReadFailure::TimedOut => (event_of(end, |it| it == Note::Failed(last)), "timed out"),
        ReadFailure::Crashed => (crash_during(end, last), "got no price: the server crashed"),
        ReadFailure::Open => (None, "still had no price at the end"),
    };
    Some((event.unwrap_or(end.event), format!("{subject} {fate}.")))
}

/// Tells the rest of a crowd or of a series of reads, if `server` stopped before their turn.
fn unstarted_reads(end: &End<'_>, server: NodeId) -> Option<(u32, String)> {
    let mut count: u32 = 0;
    for (event, _, note) in end.notes().iter().filter(|(_, node, _)| *node == server) {
        let Note::Reads(_, followers) = note else { continue };
        if end.trace.record(*event).kind == RecordKind::Command {
            count += followers;
        } else {
            count -= 1;
        }
    }
    let reads = pluralize(count, "further read");
    (count > 0).then(|| (end.event, format!("{} never started {reads}.", end.trace.name(server))))
}

fn read_failure(end: &End<'_>, read: OpId) -> Option<ReadFailure> {
    let history = end.world.history();
    match history.reads[&read].outcome {
        Some(Outcome::Shown { .. }) => None,
        Some(Outcome::Failed) => Some(ReadFailure::TimedOut),
        None if history.open_reads.0.ids().any(|open| open == read) => Some(ReadFailure::Open),
        None => Some(ReadFailure::Crashed),
    }
}

fn crash_during(end: &End<'_>, read: OpId) -> Option<u32> {
    let began = event_of(end, |note| matches!(note, Note::Reads(id, _) if id == read))?;
    let outages = end.trace.stretches.iter().filter(|it| it.kind == StretchKind::Down(read.at));
    outages.map(|outage| outage.from).find(|crash| *crash >= began)
}

fn writes(end: &End<'_>, failure: WriteFailure) -> Option<String> {
    let failed = end.notes().iter().filter_map(|(.., note)| match *note {
        Note::Writes(write, price) if write_failure(end, write) == Some(failure) => Some(price),
        _ => None,
    });
    let subject = match failed.collect::<Vec<Dollars>>().as_slice() {
        [] => return None,
        [price] => format!("The change to ${price} was"),
        all => format!("{} price changes were", all.len()),
    };
    let fate = match failure {
        WriteFailure::Lost => "never saved",
        WriteFailure::InTransit => "still not saved at the end",
        WriteFailure::Unconfirmed => "saved, but not confirmed",
    };
    Some(format!("{subject} {fate}."))
}

fn write_failure(end: &End<'_>, write: OpId) -> Option<WriteFailure> {
    if event_of(end, |note| matches!(note, Note::Confirmed(id, _) if id == write)).is_some() {
        return None;
    }
    if event_of(end, |note| matches!(note, Note::Saved(id, _) if id == write)).is_some() {
        return Some(WriteFailure::Unconfirmed);
    }
    let is_in_transit = end.flights().iter().any(|(flight, sent)| {
        flight.is_in_transit() && matches!(*sent.message, Message::Write(id, _) if id == write)
    });
    Some(if is_in_transit { WriteFailure::InTransit } else { WriteFailure::Lost })
}

fn event_of(end: &End<'_>, is_wanted: impl Fn(Note) -> bool) -> Option<u32> {
    end.notes().iter().find(|(.., note)| is_wanted(*note)).map(|(event, ..)| *event)
}
