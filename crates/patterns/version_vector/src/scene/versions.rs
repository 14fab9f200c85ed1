//! Selects the versions for the graph of the stock record's history: the last few writes, and any
//! that a warehouse still holds. Each gets a label for its arrow, such as "+20" or "merge". A
//! version is marked as overwritten if it was replaced by a writer who had not read it.
//!
//! Each version becomes a `VersionCard`. The card also lists the version's parents, which are the
//! earlier versions that the writer had read.

use super::{SceneContext, cue};
use crate::checks::stock_counts::items_counted;
use crate::engine::message::{Note, Read, StoredWrite, WriteKind};
use crate::engine::record::{Record, Tag};
use crate::engine::version::{Vector, signed};
use sim::{Dot, NodeId, VectorClock};

/// Number of recent writes to include. An older write is included only if it is still held.
const RECENT: usize = 8;

type Notes<'s> = &'s [(u32, NodeId, Note)];

/// One version in the history.
pub(super) struct VersionCard {
    /// The index of the event that wrote it. It is 0 for the opening stock and `u32::MAX` for the
    /// merged stock of conflicting versions.
    pub(crate) event: u32,
    /// The id (dot) of its write. The opening stock and a merged stock have none.
    pub(crate) dot: Option<Dot>,
    pub(crate) stock: Option<i64>,
    pub(crate) tag: Option<Tag>,
    /// The label of the edge that leads to it, such as "+20" or "merge".
    pub(crate) change: String,
    /// Whether its write is a shipment.
    pub(crate) is_shipment: bool,
    /// The dots of the versions that its author had read. `None` refers to the nearest earlier card
    /// without a dot, which is the opening stock or a merged stock.
    pub(crate) parents: Vec<Option<Dot>>,
    /// Whether a record still holds it. In the graph of a conflict, only the siblings count as
    /// held.
    pub(crate) is_held: bool,
    /// Whether this version was replaced by a writer who had not read it.
    pub(crate) is_overwritten: bool,
}

/// Returns a card for the opening stock, followed by the recent versions, oldest first. If
/// `siblings` is not empty, only those conflicting versions and their ancestors are included.
pub(super) fn recent(ctx: &SceneContext<'_>, siblings: &[Dot]) -> Vec<VersionCard> {
    let (history, notes) = (ctx.shot.world.history(), ctx.shot.notes());
    let records: Vec<Vec<Dot>> = ctx.stocks.iter().map(|it| it.record.dots()).collect();
    let seen: Vec<_> = ctx.lesson.ids().map(|id| history.seen_by(id)).collect();
    let leads_to = |dot: Dot, tips: &[Dot]| tips.iter().any(|tip| history.is_past(dot, *tip));
    let mut held = if siblings.is_empty() { records.concat() } else { siblings.to_vec() };
    let mut cards = Vec::new();
    for (index, (event, _, note)) in notes.iter().enumerate().rev() {
        let Note::Booked(write) = note else { continue };
        let (dot, is_held) = (write.dot, held.contains(&write.dot));
        held.retain(|other| *other != dot);
        let is_wanted = cards.len() < RECENT && (siblings.is_empty() || leads_to(dot, siblings));
        if is_held || is_wanted {
            let mut states = seen.iter().zip(&records);
            let is_overwritten = siblings.is_empty()
                && states.any(|(seen, tips)| seen.contains(&dot) && !leads_to(dot, tips));
            let card = card(ctx, *event, write, &notes[..index]);
            cards.push(VersionCard { is_held, is_overwritten, ..card });
        }
        if cards.len() >= RECENT && held.is_empty() {
            break;
        }
    }
    cards.push(opening(ctx, ctx.stocks[0].record));
    cards.reverse();
    if ctx.shot.has_cue(cue::MERGED) {
        insert_merged(ctx, &mut cards);
    }
    cards
}

/// If the last write replaced several siblings, inserts a card with their merged stock before it.
/// Does nothing unless a warehouse still holds the siblings and can supply that stock.
fn insert_merged(ctx: &SceneContext<'_>, cards: &mut Vec<VersionCard>) {
    let Some(write) = cards.last_mut() else { return };
    let holder = ctx.stocks.iter().find(|it| {
        let dots = it.record.dots();
        dots.len() > 1 && dots.iter().all(|dot| write.parents.contains(&Some(*dot)))
    });
    let Some(holder) = holder else { return };
    let merged = VersionCard {
        event: u32::MAX,
        stock: holder.shown,
        tag: Some(Tag::Vector(holder.record.context())),
        parents: std::mem::replace(&mut write.parents, vec![None]),
        ..opening(ctx, holder.record)
    };
    cards.insert(cards.len() - 1, merged);
}

fn opening(ctx: &SceneContext<'_>, record: &Record) -> VersionCard {
    let vector = Vector::new(record.context().warehouses, VectorClock::new());
    VersionCard {
        event: 0,
        dot: None,
        stock: Some(ctx.lesson.opening),
        tag: (vector.warehouses > 0).then_some(Tag::Vector(vector)),
        change: String::new(),
        is_shipment: false,
        parents: Vec::new(),
        is_held: false,
        is_overwritten: false,
    }
}

fn card(
    ctx: &SceneContext<'_>,
    event: u32,
    write: &StoredWrite,
    earlier: Notes<'_>,
) -> VersionCard {
    let StoredWrite { what, read, dot, tag, held, .. } = write;
    let is_alone = held.dots.len() == 1;
    let (parents, base) = match read {
        Read::Nothing => (Vec::new(), Some(ctx.lesson.opening)),
        Read::Before => clerk_reading(write, earlier).unwrap_or_default(),
        // A write without a tag was discarded, because the record had a later timestamp. The record
        // is then unchanged, so it still shows the stock on which the write was based.
        Read::Here(dots) => (dots.clone(), held.shows.agreed().filter(|_| tag.is_none())),
    };
    let stock = match (what, base) {
        (WriteKind::Movement(delta), Some(base)) => Some(base.saturating_add(*delta)),
        (WriteKind::Counted(_), _) if is_alone => items_counted(write),
        _ if is_alone => held.shows.agreed(),
        _ => {
            let versions = ctx.stock(dot.participant).record.versions();
            versions.iter().find(|it| it.dot == *dot).map(|it| it.value.stock)
        }
    };
    let change = match what {
        WriteKind::Movement(delta) => signed(*delta),
        WriteKind::Counted(_) => "count".to_string(),
        WriteKind::Merged => "merge".to_string(),
        WriteKind::Picked(_) => "pick".to_string(),
    };
    let parents =
        if parents.is_empty() { vec![None] } else { parents.into_iter().map(Some).collect() };
    let (dot, tag) = (Some(*dot), tag.clone());
    VersionCard {
        event,
        dot,
        stock,
        tag,
        change,
        is_shipment: matches!(what, WriteKind::Movement(..0)),
        parents,
        is_held: false,
        is_overwritten: false,
    }
}

/// Returns the versions and the stock that a clerk had read when it sent this write.
fn clerk_reading(write: &StoredWrite, earlier: Notes<'_>) -> Option<(Vec<Dot>, Option<i64>)> {
    let own = earlier.iter().rev().filter(|(_, at, _)| *at == write.op.node);
    let is_sent = |note: &Note| matches!(note, Note::Sends { op, .. } if *op == write.op);
    own.skip_while(|(.., note)| !is_sent(note)).find_map(|(.., note)| match note {
        Note::HasRead { held, .. } => Some((held.dots.clone(), held.shows.agreed())),
        _ => None,
    })
}
