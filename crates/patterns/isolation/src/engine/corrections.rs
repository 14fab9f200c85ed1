//! Recognizes the steps that an earlier release handled differently, for the sake of stored links.

use crate::Isolation;
use crate::engine::note::{End, Note, Step};
use lesson::Moment;

/// 0.7.0 answered the Rollback of an aborted transaction with Aborted.
pub(crate) fn is_corrected(moment: &Moment<'_, Isolation>) -> bool {
    moment.notes().any(|(_, &Note(tx, step))| {
        let end = || moment.world.history().get(tx).and_then(|record| record.end);
        step == Step::RolledBack && end() != Some(End::RolledBack)
    })
}
