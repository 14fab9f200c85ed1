//! The conditions of `narration.txt` that only the settings or the typed state can decide.

use crate::Idempotency;
use crate::engine::message::Note;
use crate::engine::protocol::CROWD;
use crate::lesson::Shot;

/// Decides the condition `has=NAME`.
pub(crate) fn has(_: &Idempotency, shot: &Shot<'_, Idempotency>, name: &str) -> bool {
    let key = shot.note_now(|_, note| match note {
        Note::Starts(key) | Note::Replays(key) | Note::Charges(key, _) | Note::Expires(key) => {
            Some(key)
        }
        _ => None,
    });
    name == "crowd" && key.is_some_and(|key| key.purchase.at == CROWD)
}
