//! The cache's copy: whether there is one at some event, and how its lifetime ends.

use crate::engine::algorithm::Line;
use crate::engine::cache::Cache;
use crate::engine::message::{Note, Price};
use crate::engine::protocol::cache;
use crate::story::Run;
use sim::Span;

#[derive(Copy, Clone, PartialEq, Eq)]
pub(crate) enum Contents {
    Copy(Price),
    /// Empty, because the latest copy has reached this TTL.
    Expired(Span),
    /// Empty for another reason.
    Empty,
}

impl Contents {
    pub(crate) fn before(run: &Run, event: u32) -> Contents {
        if let Some(price) = cache_before(run, event).entry {
            return Contents::Copy(price);
        }
        let has_expired =
            latest(run, event, |it| matches!(it, Note::Expired(_))) > latest_store(run, event);
        run.settings.ttl.filter(|_| has_expired).map_or(Contents::Empty, Contents::Expired)
    }
}

/// The end of a copy's lifetime, or the reason that it has none.
#[derive(Copy, Clone)]
pub(crate) enum Lifetime {
    /// `age` differs from the TTL if the cache was paused or its clock is wrong.
    Expires {
        at: u32,
        ttl: Span,
        age: Span,
    },
    NoTtl,
    /// The rule `expire` is switched off.
    Unenforced,
}

impl Lifetime {
    /// Follows the copy of `price` that the cache has at `event`. Returns `None` if something else
    /// removes it, such as a crash.
    pub(crate) fn find(run: &Run, price: Price, event: u32) -> Option<Lifetime> {
        let is_kept = cache(run.end.world).is_some_and(|cache| cache.entry == Some(price));
        let Some(ttl) = run.settings.ttl else { return is_kept.then_some(Lifetime::NoTtl) };
        if !run.settings.is_on(Line::Expire) {
            return is_kept.then_some(Lifetime::Unenforced);
        }
        let (at, ()) =
            run.find_note_from(event, |note| (*note == Note::Expired(price)).then_some(()))?;
        Some(Lifetime::Expires { at, ttl, age: run.time_between(latest_store(run, at)?, at) })
    }

    /// Returns the event at which the copy expires.
    pub(crate) fn expiry(self) -> Option<u32> {
        match self {
            Lifetime::Expires { at, .. } => Some(at),
            Lifetime::NoTtl | Lifetime::Unenforced => None,
        }
    }
}

/// Whether a lease is valid just before `event`.
pub(crate) fn is_leased_before(run: &Run, event: u32) -> bool {
    run.settings.leases && !cache_before(run, event).tokens.is_empty()
}

/// Returns the latest event before `event` at which the cache stored a price.
fn latest_store(run: &Run, event: u32) -> Option<u32> {
    latest(run, event, |note| matches!(note, Note::Stored(..) | Note::Updated(..)))
}

fn latest(run: &Run, event: u32, is_wanted: fn(Note) -> bool) -> Option<u32> {
    let found = run.notes(0).iter().rfind(|(at, _, note)| *at < event && is_wanted(*note));
    found.map(|(at, ..)| *at)
}

/// A crashed cache counts as empty.
fn cache_before(run: &Run, event: u32) -> Cache {
    run.with_world_before(event, |world| cache(world).cloned().unwrap_or_default())
}
