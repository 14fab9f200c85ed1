//! The run that ends chapter 3: two clerks lock two rows in opposite orders.

use super::Run;
use super::facts::Attempt;
use crate::Isolation;
use crate::engine::note::{Cause, End, Note, Step};
use crate::engine::protocol::{ANA, BEN};
use crate::engine::rows::Row;
use lesson::telling::{Further, Telling};

pub(super) const WAIT_CYCLE: &str = "wait-cycle";

pub(super) const TWO_LOCKS: Further<Isolation> = Further::unplaced(
    WAIT_CYCLE,
    "See two locks in opposite orders",
    "skip=all&do=100ms.add.A.adults.1~200ms.add.B.kids.1~300ms.add.A.kids.-1\
     ~400ms.add.B.adults.-1~500ms.commit.A~600ms.commit.B",
    tell,
)
.opening_with("This is a new run, in which both clerks change the same two rows.");

fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    let (waits, _) = run.find_note_from(0, |Note(tx, step)| {
        (tx.clerk == ANA && matches!(step, Step::Waits(Row::Kids, _))).then_some(())
    })?;
    story.part("opposite-orders", waits, "Two locks").focus(&["database"]).say(
        "Each clerk exchanges a ticket, which changes both rows. [[Ana]] locks adults first, and \
         [[Ben]] kids. Now Ana waits for Ben.",
    );
    let ben = Attempt::first(run, BEN);
    let aborted = ben.ended_as(End::Aborted(Cause::Deadlock))?;
    let replies = ben.told.max(Attempt::first(run, ANA).saved);
    let at = replies.map_or(aborted, |event| event.max(aborted));
    story.part(WAIT_CYCLE, at, "Ben's second UPDATE").focus(&["order"]).say(
        "[[Ben]] needs [[Ana]]'s lock, so each would wait forever: a deadlock. The database \
         aborts his transaction. Locking rows in one agreed order prevents this.",
    );
    Some(())
}
