//! The guarantees: their wording, their checks, and the levels that promise them.

use super::dependencies::{Dependency, clauses};
use super::history::Disorder;
use crate::Isolation;
use crate::engine::protocol::DATABASE;
use crate::settings::Level;
use lesson::kit::guarantees::{GuaranteeResult, guarantee, require};
use lesson::kit::words::english_list;
use pieces::{Guarantee, Guarantees, guarantees};
use sim::When::{Always, Finally};
use sim::World;

pub(crate) const NO_DIRTY_READ: &str = "no_dirty_read";
pub(crate) const NO_LOST_UPDATE: &str = "no_lost_update";
pub(crate) const SERIALIZABLE: &str = "serializable";
pub(crate) const ENDS: &str = "ends";

pub(crate) const GUARANTEES: Guarantees<Isolation> = guarantees![
    Guarantee::new(
        NO_DIRTY_READ,
        "No transaction reads another's uncommitted write",
        "Such a dirty read counts tickets that a rollback may still undo.",
    )
    .reported("a query read an uncommitted write", "no query has read an uncommitted write")
    .checked(|id| guarantee(id, Always, check_reads).of_history().promised_if(hides_uncommitted)),
    Guarantee::new(
        NO_LOST_UPDATE,
        "No transaction overwrites a change that its read missed",
        "An update is lost if a transaction's last read of a row misses another's change, and it \
         then sets the row and commits. An Add loses nothing, nor does a sale that builds on it.",
    )
    .reported("an update was lost", "no update has been lost")
    .checked(|id| guarantee(id, Always, check_updates).of_history().promised_if(has_snapshots)),
    Guarantee::new(
        SERIALIZABLE,
        "Committed transactions could have run in turn",
        "A transaction comes after the writes that it saw or replaced, and before those that it \
         missed. No order fits if that gives a cycle, or if it saw a write that is never \
         committed.",
    )
    .reported("no serial order fits the transactions", "no commit has ruled out a serial order")
    .checked(|id| guarantee(id, Always, check_order).of_history().promised_if(tracks_reads)),
    Guarantee::new(
        ENDS,
        "Every transaction ends",
        "At the end of the run, the database has no open transaction, and so no locked row.",
    )
    .reported("a transaction never ended", "every transaction ended")
    .checked(|id| guarantee(id, Finally, check_ends))
    .excused(excuse_open_transaction),
];

fn hides_uncommitted(Isolation(settings): &Isolation) -> GuaranteeResult {
    require(settings.level.hides_uncommitted(), "read uncommitted shows every write at once")
}

fn has_snapshots(Isolation(settings): &Isolation) -> GuaranteeResult {
    require(settings.level.has_snapshots(), "below snapshot, a write may replace any version")
}

fn tracks_reads(Isolation(settings): &Isolation) -> GuaranteeResult {
    require(settings.level == Level::Serializable, "only serializable looks for missed writes")
}

fn check_reads(_: &Isolation, world: &World<Isolation>) -> GuaranteeResult {
    let Some(read) = world.history().anomalies.dirty_read else { return Ok(()) };
    // The reply may never reach the clerk, so this does not say that anybody saw the write.
    let (writer, reader, row) = (read.first, read.then, read.row);
    Err(format!("a query of {reader} read {writer}'s write to {row}, which was not committed"))
}

fn check_updates(_: &Isolation, world: &World<Isolation>) -> GuaranteeResult {
    let Some(loss) = world.history().anomalies.lost_update else { return Ok(()) };
    Err(format!("{loss} without having read it"))
}

fn check_order(_: &Isolation, world: &World<Isolation>) -> GuaranteeResult {
    match &world.history().anomalies.disorder {
        None => Ok(()),
        Some(Disorder::UndoneRead(read)) => Err(never_committed(*read)),
        Some(Disorder::Cycle(cycle)) => {
            Err(format!("{}, so no order fits", english_list(&clauses(cycle))))
        }
    }
}

/// A write whose transaction is open at the end of the run is never committed.
pub(crate) fn violation_at_end(world: &World<Isolation>, id: &str) -> Option<String> {
    world.history().read_of_open_write().filter(|_| id == SERIALIZABLE).map(never_committed)
}

fn never_committed(read: Dependency) -> String {
    format!("{read}, which was never committed")
}

fn check_ends(_: &Isolation, world: &World<Isolation>) -> GuaranteeResult {
    match world.history().records.iter().find(|record| record.end.is_none()) {
        Some(open) => Err(format!("{}'s transaction is still open", open.id)),
        None => Ok(()),
    }
}

fn excuse_open_transaction(isolation: &Isolation, world: &World<Isolation>) -> Option<String> {
    let is_blocked = !world.is_up(DATABASE) && check_ends(isolation, world).is_err();
    is_blocked.then(|| "the database is not running at the end".to_string())
}
