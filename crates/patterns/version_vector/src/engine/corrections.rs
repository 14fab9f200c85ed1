//! Recognizes the steps that an earlier release handled differently, for the sake of stored links.

use crate::VersionVectors;
use crate::engine::algorithm::Line;
use crate::engine::writes;
use lesson::Moment;

/// Whether a bug fix makes this step behave differently than in an earlier release.
pub(crate) fn is_corrected(moment: &Moment<'_, VersionVectors>) -> bool {
    let lesson = moment.protocol;
    writes::delivers_into_deficit(moment) && lesson.is_enabled(Line::CheckStock)
}
