//! The race of chapter 3: Ana's delayed Set reaches the cache after the sale, and then Ben reads.

use super::copy::{Contents, Lifetime, is_leased_before};
use super::steps::{Fill, LeaseFate, Notice, Sale, miss, scripted_read};
use crate::engine::algorithm::Line;
use crate::engine::database::FIRST_PRICE;
use crate::engine::message::Source;
use crate::engine::protocol::{SERVER_A, SERVER_B};
use crate::story::Run;
use lesson::run::trace::MessageOutcome;

/// The number of the message from Server A to the cache that the script delays.
const DELAYED_MESSAGE: u32 = 2;

/// Returns Ana's fill, if it has the old price and is the one that the script delays.
pub(crate) fn delayed_fill(run: &Run) -> Option<Fill> {
    let fill = Fill::find(run, &scripted_read(run, SERVER_A, 0)?)?;
    let is_delayed = fill.ordinal == DELAYED_MESSAGE && !fill.is_overtaken;
    (fill.page.price == FIRST_PRICE && is_delayed).then_some(fill)
}

/// Returns the sale, if it finds the cache empty while the Set of `fill` is under way.
pub(crate) fn overtaking_sale(run: &Run, fill: &Fill) -> Option<Sale> {
    let sale = Sale::find(run)?;
    let is_first = fill.arrived.is_none_or(|arrived| sale.at < arrived);
    (is_first && sale.contents == Contents::Empty).then_some(sale)
}

/// The Set has reached the cache after the sale.
pub(crate) struct LateSet {
    pub(crate) at: u32,
    pub(crate) fate: Fate,
}

#[derive(Copy, Clone)]
pub(crate) enum Fate {
    /// Stored without leases, although the cache had heard of the sale.
    Undoes(Notice),
    /// Stored without leases, and the cache had heard nothing.
    Unopposed,
    /// Stored under a lease that is still valid.
    StillLeased,
    /// Stored under a revoked lease, because the rule `check-token` is switched off.
    Unchecked,
    /// Rejected, because the sale had revoked its lease.
    Rejected(Notice),
}

impl LateSet {
    pub(crate) fn find(run: &Run, fill: &Fill, sale: &Sale) -> Option<LateSet> {
        let at = fill.arrived?;
        let is_revoked = sale.lease == Some(LeaseFate::Revoked);
        let has_copy = matches!(Contents::before(run, at), Contents::Copy(_));
        let fate = match sale.notice {
            Some(notice) if !fill.is_stored && is_revoked => Fate::Rejected(notice),
            _ if !fill.is_stored => return None,
            _ if is_revoked && !run.settings.is_on(Line::CheckToken) => Fate::Unchecked,
            _ if is_leased_before(run, at) => Fate::StillLeased,
            _ if run.settings.leases => return None,
            Some(Notice::Update) if !has_copy => return None,
            Some(notice) => Fate::Undoes(notice),
            None => Fate::Unopposed,
        };
        Some(LateSet { at, fate })
    }
}

/// Ben has seen the price that follows from the late Set.
pub(crate) struct BensRead {
    pub(crate) at: u32,
    pub(crate) sees: Sees,
    /// Whether every rule is on, and no message has been lost so far.
    pub(crate) is_faultless: bool,
}

pub(crate) enum Sees {
    /// The late Set's copy, with its lifetime unless a crash cuts that short.
    Stale(Option<Lifetime>),
    UpdatedCopy,
    /// The new price from the database, after a miss that found these contents.
    Database(Contents),
}

impl BensRead {
    pub(crate) fn find(run: &Run, set: &LateSet) -> Option<BensRead> {
        // Server B's first request is the sale.
        let read = scripted_read(run, SERVER_B, 1).filter(|read| read.began > set.at)?;
        let page = read.result.ok()?;
        let is_rejected = matches!(set.fate, Fate::Rejected(_));
        let sees = match page.source {
            _ if page.is_stale == is_rejected => return None,
            Source::Cache if page.is_stale => Sees::Stale(Lifetime::find(run, page.price, set.at)),
            Source::Cache => Sees::UpdatedCopy,
            Source::Database => {
                let missed = miss(run, &read);
                Sees::Database(missed.map_or(Contents::Empty, |at| Contents::before(run, at)))
            }
        };
        let is_loss =
            |ending| matches!(ending, MessageOutcome::Lost(lost, _) if lost <= read.ended);
        let has_loss = run.trace.messages.iter().any(|message| is_loss(message.outcome));
        let is_faultless = run.settings.off.is_empty() && !has_loss;
        Some(BensRead { at: read.ended, sees, is_faultless })
    }
}
