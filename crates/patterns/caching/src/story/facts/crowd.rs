//! The crowd of 8 shoppers that every script has, and the load that it puts on the database.

use super::copy::Contents;
use super::requests::{Page, Read, first_event, visits};
use crate::engine::message::{Note, Source};
use crate::story::Run;
use sim::{OpId, Span};

const SIZE: usize = 8;

pub(crate) struct Crowd {
    /// The event at which the load is plain to see.
    pub(crate) at: u32,
    pub(crate) load: Load,
    /// What the cache had when the crowd's first Get arrived.
    pub(crate) contents: Contents,
    pub(crate) reads: Vec<Read>,
    /// The reads in the order in which their queries reached the database.
    pub(crate) line: Vec<OpId>,
}

#[derive(Copy, Clone, PartialEq, Eq)]
pub(crate) enum Load {
    /// There is no cache, so every read queries the database.
    Uncached,
    /// Every read misses. `fill` is the time from the first miss to the first Set, if one arrives.
    Stampede {
        fill: Option<Span>,
    },
    /// One read gets the lease, and the others wait.
    OneLease {
        others_hit: bool,
    },
    Hits {
        is_stale: bool,
    },
}

/// The events at which a crowd's reads were handled, oldest first.
#[derive(Default)]
struct Traffic {
    misses: Vec<u32>,
    /// The first Wait for each read that got one.
    waits: Vec<(u32, OpId)>,
    queries: Vec<(u32, OpId)>,
    has_bypass: bool,
}

impl Traffic {
    fn of(run: &Run, reads: &[Read]) -> Traffic {
        let is_theirs = |id| reads.iter().any(|read| read.id == id);
        let mut traffic = Traffic::default();
        for &(event, _, note) in run.notes(0) {
            match note {
                Note::Missed(id) if is_theirs(id) => traffic.misses.push(event),
                Note::Waits(id) if is_theirs(id) && traffic.waits.iter().all(|it| it.1 != id) => {
                    traffic.waits.push((event, id));
                }
                Note::Queued(id, _) if is_theirs(id) => traffic.queries.push((event, id)),
                Note::Bypasses(id) if is_theirs(id) => traffic.has_bypass = true,
                _ => {}
            }
        }
        traffic
    }
}

impl Crowd {
    pub(crate) fn find(run: &Run) -> Option<Crowd> {
        let reads = visits(run.end).into_iter().find(|visit| visit.reads.len() == SIZE)?.reads;
        let Traffic { misses, waits, queries, has_bypass } = Traffic::of(run, &reads);
        let hits = pages(&reads).filter(|page| page.source == Source::Cache).count();
        let stale = pages(&reads).filter(|page| page.is_stale).count();
        let load = match (misses.as_slice(), waits.len(), queries.len()) {
            _ if has_bypass => return None,
            ([], 0, SIZE) => Load::Uncached,
            ([first, ..], 0, SIZE) => Load::Stampede { fill: fill_time(run, *first) },
            ([_], 7, 1) => Load::OneLease { others_hit: hits == 7 },
            ([], 0, 0) if hits == SIZE && matches!(stale, 0 | SIZE) => {
                Load::Hits { is_stale: stale == SIZE }
            }
            _ => return None,
        };
        let last_arrival = queries.iter().chain(&waits).map(|(event, _)| *event).max();
        let at = last_arrival.or(reads.iter().map(|read| read.ended).max())?;
        let contents = Contents::before(run, misses.first().copied().unwrap_or(at));
        let line = queries.iter().map(|(_, id)| *id).collect();
        Some(Crowd { at, load, contents, reads, line })
    }

    /// Returns the shortest and the longest wait, if every shopper got a price.
    pub(crate) fn waits(&self) -> Option<(Span, Span)> {
        let waits = || pages(&self.reads).map(|page| page.wait);
        waits().min().zip(waits().max()).filter(|_| waits().count() == SIZE)
    }
}

fn pages(reads: &[Read]) -> impl Iterator<Item = Page> {
    reads.iter().filter_map(|read| read.result.ok())
}

fn fill_time(run: &Run, miss: u32) -> Option<Span> {
    let stored = first_event(run.end, miss, &|note| matches!(note, Note::Stored(..)))?;
    Some(run.time_between(miss, stored))
}
