//! The released `Beat::predict` of the story's parts, frozen for programs that call it. The lab
//! asks the questions of `story/adaptive/questions.rs` instead.

use crate::Quorum;
use crate::engine::message::{Message, Note, OpKind};
use crate::kit::story::{Question, add_predictions};
use crate::lesson::Beat;
use crate::sim::Status;
use crate::story::adaptive::{A, Now, has_version};

pub(crate) fn with_predictions(beats: Vec<Beat<Quorum>>) -> Vec<Beat<Quorum>> {
    add_predictions(beats, |beat| match beat.title {
        "write" => beat.asking(WILL_IT_SUCCEED, some_are_down, write_ended),
        "restart" => beat.asking(WILL_THEY_CATCH_UP, copies_differ, caught_up),
        "read" => beat.asking(WHAT_WILL_IT_SHOW, copies_differ, read_ended),
        _ => beat,
    })
}

const WILL_IT_SUCCEED: Question = (
    "A clinic is down. What will happen to the write?",
    &["The other clinics are enough", "It waits for every clinic", "It fails"],
);

fn some_are_down(now: &Now) -> bool {
    now.protocol.replicas().any(|id| now.world.slot(id).status == Status::Down)
}

fn write_ended(now: &Now) -> Option<usize> {
    const OTHERS_ARE_ENOUGH: usize = 0;
    const IT_WAITS_FOR_EVERY_CLINIC: usize = 1;
    const IT_FAILS: usize = 2;
    now.notes().find_map(|(_, note)| match note {
        Note::Saved { version, .. } => {
            let waited = |id| now.world.is_up(id) && has_version(now, id, *version);
            let all = now.protocol.replicas().all(waited);
            Some(if all { IT_WAITS_FOR_EVERY_CLINIC } else { OTHERS_ARE_ENOUGH })
        }
        Note::Refused { ask: OpKind::Write, .. } => Some(IT_FAILS),
        _ => None,
    })
}

const WILL_THEY_CATCH_UP: Question = (
    "Some clinics do not have the write. Will they all get it before the next read?",
    &[
        "No, a copy is still old when a doctor reads",
        "Yes, another clinic sends it unprompted",
        "Yes, the original message arrives late",
    ],
);

/// Whether some copies are older than others.
fn copies_differ(now: &Now) -> bool {
    now.protocol.replicas().any(|id| now.world.node(id).copy != now.world.node(A).copy)
}

/// Answers the question of how the stale clinics catch up. There are three answers: they are still
/// stale when a read begins, a hint or anti-entropy updates them, or the write itself arrives late.
fn caught_up(now: &Now) -> Option<usize> {
    const NOT_BEFORE_A_READ: usize = 0;
    const UNPROMPTED: usize = 1;
    const LATE: usize = 2;
    if copies_differ(now) {
        let reads = now.notes().any(|(_, note)| matches!(note, Note::Reading { .. }));
        return reads.then_some(NOT_BEFORE_A_READ);
    }
    match now.arrived()? {
        (_, _, Message::Replay { .. } | Message::Sync { .. }) => Some(UNPROMPTED),
        (_, to, Message::Write { copy, .. }) => (now.world.node(to).copy == *copy).then_some(LATE),
        _ => None,
    }
}

const WHAT_WILL_IT_SHOW: Question = (
    "Some copies are out of date. What will the doctor see?",
    &["The latest confirmed write", "An old version", "An error"],
);

fn read_ended(now: &Now) -> Option<usize> {
    const THE_LATEST: usize = 0;
    const AN_OLD_VERSION: usize = 1;
    const AN_ERROR: usize = 2;
    now.notes().find_map(|(_, note)| match note {
        // `fresh` is `None` if no write had been confirmed. Such a read cannot be stale, so it
        // counts as showing the latest version.
        Note::Answered { .. } if fresh(now) == Some(false) => Some(AN_OLD_VERSION),
        Note::Answered { .. } => Some(THE_LATEST),
        Note::Refused { ask: OpKind::Read, .. } => Some(AN_ERROR),
        _ => None,
    })
}

/// Whether the read that completed in this step saw every write confirmed before it began. Returns
/// `None` if there is no such read or no such write.
fn fresh(now: &Now) -> Option<bool> {
    now.notes().find(|(_, note)| matches!(note, Note::Answered { .. }))?;
    let history = now.world.history();
    let (_, entry, copy, _) = history.last_read()?;
    history.saved_before(entry.began).next()?;
    Some(history.missed(copy, entry.began, now.protocol.conflict).is_empty())
}
