//! Recognizes the steps that an earlier release handled differently, for the sake of stored links.

use crate::Lease;
use crate::engine::message::{Message, Note};
use lesson::Moment;

/// Earlier releases accepted a late grant of a token below one that the node had used, and a
/// late `Release` after a coordinator's restart.
pub(crate) fn is_corrected(moment: &Moment<'_, Lease>) -> bool {
    let lesson = moment.protocol;
    match moment.delivered_message() {
        Some((_, _, Message::Grant { token, .. })) => {
            let is_taken = moment.notes().any(|(_, note)| matches!(note, Note::Holds { .. }));
            !is_taken && moment.world.history().holders.newer_than(*token).is_some()
        }
        Some((_, to, Message::Release { .. })) => {
            moment.world.node(to).coordinator().is_some_and(|it| lesson.distrusts_releases(it))
        }
        _ => false,
    }
}
