//! Recognizes the steps that an earlier release handled differently, for the sake of stored links.

use crate::VectorClocks;
use crate::engine::message::Note;
use crate::settings::Merge;
use lesson::Moment;

/// Whether a bug fix makes this step behave differently than in an earlier release.
pub(crate) fn is_corrected(moment: &Moment<'_, VectorClocks>) -> bool {
    let lesson = moment.protocol;
    // Earlier releases counted an unlike even at a server that showed no likes.
    lesson.merge != Merge::SetOfUsers
        && moment.notes().any(|(_, note)| matches!(note, Note::NotLiked { .. }))
}
