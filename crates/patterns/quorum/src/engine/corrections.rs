//! Recognizes the steps that an earlier release handled differently, for the sake of stored links.

use crate::Quorum;
use crate::engine::{coordinator, hinted_handoff};
use lesson::Moment;

/// Whether a bug fix makes this step behave differently than in an earlier release.
pub(crate) fn is_corrected(moment: &Moment<'_, Quorum>) -> bool {
    coordinator::keeps_write_for_handoff(moment)
        || hinted_handoff::keeps_undelivered_sibling(moment)
}
