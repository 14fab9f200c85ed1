//! The steps that several scripts have: one shopper's read, the fill after a miss, and the sale.

use super::copy::{Contents, is_leased_before};
use super::requests::{Page, Read, first_event, visits, writes};
use crate::engine::algorithm::Line;
use crate::engine::message::Note;
use crate::settings::OnWrite;
use crate::story::Run;
use lesson::run::trace::{MessageOutcome, RecordKind};
use sim::NodeId;

/// Returns the read of the request to `server` with this index. A request that finds the server
/// down counts too, so that a later one is not mistaken for it.
pub(crate) fn scripted_read(run: &Run, server: NodeId, index: usize) -> Option<Read> {
    let events = 0..=run.trace.last();
    let is_request = |event: &u32| {
        let record = run.trace.record(*event);
        record.kind == RecordKind::Command && record.node == Some(server)
    };
    let began = events.filter(is_request).nth(index)?;
    visits(run.end).iter().find(|visit| visit.began == began)?.reads.first().copied()
}

/// Returns the event at which `read` missed.
pub(crate) fn miss(run: &Run, read: &Read) -> Option<u32> {
    first_event(run.end, read.began, &|note| note == Note::Missed(read.id))
}

/// A read has its price from the database, and has sent it to the cache in a Set.
pub(crate) struct Fill {
    pub(crate) page: Page,
    pub(crate) sent: u32,
    /// The Set's number among its server's messages to the cache.
    pub(crate) ordinal: u32,
    pub(crate) arrived: Option<u32>,
    pub(crate) is_stored: bool,
    /// Whether a duplicate of the Set arrives before it, or in its place.
    pub(crate) is_overtaken: bool,
}

impl Fill {
    pub(crate) fn find(run: &Run, read: &Read) -> Option<Fill> {
        let page = read.result.ok()?;
        // The step that shows a price sends nothing but a Set.
        let index = *run.trace.record(read.ended).sent.first()?;
        let set = run.trace.messages.get(index as usize)?;
        let arrived = match set.outcome {
            MessageOutcome::Arrived(event) => Some(event),
            MessageOutcome::Lost(..) | MessageOutcome::InFlight(_) => None,
        };
        let is_store = |note| matches!(note, Note::Stored(price, _) if price == page.price);
        let is_stored = arrived.is_some_and(|at| first_event(run.end, at, &is_store) == Some(at));
        let is_overtaken = run.trace.messages.iter().any(|copy| {
            let MessageOutcome::Arrived(event) = copy.outcome else { return false };
            copy.copy_of == Some(index) && arrived.is_none_or(|own| event < own)
        });
        let ordinal = set.name.ordinal;
        Some(Fill { page, sent: read.ended, ordinal, arrived, is_stored, is_overtaken })
    }
}

/// The message that tells the cache of a write.
#[derive(Copy, Clone, PartialEq, Eq)]
pub(crate) enum Notice {
    Delete,
    Update,
}

impl Notice {
    pub(crate) fn name(self) -> &'static str {
        match self {
            Notice::Delete => "Delete",
            Notice::Update => "Update",
        }
    }
}

/// The database has saved $30, and the cache has got the notice if there is one.
pub(crate) struct Sale {
    pub(crate) at: u32,
    pub(crate) saved: u32,
    pub(crate) notice: Option<Notice>,
    /// What the cache had until then.
    pub(crate) contents: Contents,
    pub(crate) lease: Option<LeaseFate>,
}

/// The effect of a sale on the lease that was valid until then.
#[derive(Copy, Clone, PartialEq, Eq)]
pub(crate) enum LeaseFate {
    Revoked,
    /// The cache got no notice.
    Untouched,
    /// The rule `revoke` is switched off.
    Spared,
}

impl Sale {
    pub(crate) fn find(run: &Run) -> Option<Sale> {
        let write = *writes(run.end).first()?;
        let saved = write.saved?;
        let notice = match run.settings.on_write {
            OnWrite::Delete => Some(Notice::Delete),
            OnWrite::Update => Some(Notice::Update),
            OnWrite::Nothing => None,
        };
        let at = if notice.is_some() { write.told? } else { write.confirmed.unwrap_or(saved) };
        let lease = is_leased_before(run, at).then(|| match notice {
            Some(Notice::Delete) if !run.settings.is_on(Line::Revoke) => LeaseFate::Spared,
            Some(_) => LeaseFate::Revoked,
            None => LeaseFate::Untouched,
        });
        let contents = Contents::before(run, at);
        (saved <= at).then_some(Sale { at, saved, notice, contents, lease })
    }
}
