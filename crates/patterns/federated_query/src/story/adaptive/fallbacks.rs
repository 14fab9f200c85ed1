//! Triggers for the story parts about a sub-query that takes an unusual path: a cache hit, a
//! rejection, a hedged request, a failover, a missing source, and a reply that is late or counted
//! twice.
//!
//! Each function returns its part's text if the current event starts that part.

use super::{Now, note, wording};
use crate::engine::algorithm::Line;
use crate::engine::message::{Note, Why};
use sim::Span;

pub(super) fn uses_cache(now: &Now) -> Option<String> {
    let found = |(_, note)| match note {
        &Note::CacheHit { source, age, .. } => Some((source, age)),
        _ => None,
    };
    let all: Vec<(u8, Span)> = now.notes().filter_map(found).collect();
    let oldest = all.iter().map(|(_, age)| *age).max()?;
    let mut sources: Vec<u8> = all.iter().map(|(source, _)| *source).collect();
    sources.dedup();
    let is_data_age =
        [Line::AgeOfData, Line::TimeAtSource].into_iter().all(|it| now.protocol.is_enabled(it));
    Some(wording::cache(&now.protocol.names(&sources), oldest, is_data_age))
}

pub(super) fn rejects(now: &Now) -> Option<String> {
    note(now, |who, note| match note {
        Note::TooOld { age, bound, .. } => {
            Some(wording::rejects(&now.protocol.node_in_sentence(who), *age, bound.age))
        }
        _ => None,
    })
}

pub(super) fn next_replica(now: &Now) -> Option<String> {
    let it = now.protocol;
    note(now, |_, note| match note {
        Note::Sent { to, why: Why::TimedOut, .. } => {
            Some(wording::times_out(it.timeout, &it.node_in_sentence(*to)))
        }
        Note::Sent { to, why: Why::Rejected, .. } => {
            Some(wording::asks_for_newer(&it.node_in_sentence(*to)))
        }
        _ => None,
    })
}

pub(super) fn hedges(now: &Now) -> Option<String> {
    let it = now.protocol;
    note(now, |_, note| match note {
        Note::Sent { source, to, why: Why::Hedged, .. } => {
            Some(wording::hedges(&it.source_name(*source), &it.node_in_sentence(*to)))
        }
        _ => None,
    })
}

pub(super) fn late_reply(now: &Now) -> Option<String> {
    note(now, |_, note| match note {
        Note::Ignored { from, had_rows, .. } => {
            Some(wording::late_reply(&now.protocol.node_in_sentence(*from), *had_rows))
        }
        _ => None,
    })
}

pub(super) fn counted_twice(now: &Now) -> Option<String> {
    note(now, |_, note| match note {
        Note::CountedTwice { from, .. } => {
            Some(wording::counted_twice(&now.protocol.node_in_sentence(*from)))
        }
        _ => None,
    })
}

pub(super) fn missing(now: &Now) -> Option<String> {
    let it = now.protocol;
    note(now, |_, note| match note {
        Note::Missing { id, source } if id.query > 0 => {
            Some(wording::missing(&it.source_name(*source), it.is_enabled(Line::SayMissing)))
        }
        _ => None,
    })
}
