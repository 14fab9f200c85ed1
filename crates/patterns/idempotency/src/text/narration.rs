//! The conditions of `narration.txt` that only the settings or the typed state can decide.

use crate::Idempotency;
use crate::engine::message::Note;
use crate::engine::protocol::CROWD;
use crate::settings::Backoff;
use lesson::Shot;

/// Decides the condition `has=NAME`.
pub(crate) fn has(lesson: &Idempotency, shot: &Shot<'_, Idempotency>, name: &str) -> bool {
    match name {
        "crowd" => is_about_crowd(shot),
        "from-ana" => shot.deliveries().next_back().is_some_and(|(_, sent)| sent.from != CROWD),
        "spread" => lesson.backoff == Backoff::Jitter && has_crowd_retried(shot),
        "in-step" => lesson.backoff != Backoff::Jitter && does_crowd_retry_now(shot),
        _ => false,
    }
}

/// Whether phones of the crowd are retrying too: one has begun to since Ana last paid.
fn has_crowd_retried(shot: &Shot<'_, Idempotency>) -> bool {
    let notes = shot.notes().iter().rev();
    let mut since_payment = notes.take_while(|(.., note)| !matches!(note, Note::Pays(_)));
    since_payment.any(|(_, node, note)| {
        *node == CROWD && matches!(note, Note::Sleeps(..) | Note::Retries(_))
    })
}

/// Whether a phone of the crowd retries at the very time of this event.
fn does_crowd_retry_now(shot: &Shot<'_, Idempotency>) -> bool {
    let now = shot.trace.record(shot.event).time;
    let records = &shot.trace.records;
    let from_now = &records[records.partition_point(|record| record.time < now)..];
    let simultaneous = from_now.iter().take_while(|record| record.time == now);
    simultaneous.flat_map(|it| &it.notes).any(|it| it.node == CROWD && it.fact_id == "retries")
}

fn is_about_crowd(shot: &Shot<'_, Idempotency>) -> bool {
    let key = shot.find_current_note(|_, note| match note {
        Note::Starts(key) | Note::Replays(key) | Note::Charges(key, _) | Note::Expires(key) => {
            Some(key)
        }
        _ => None,
    });
    key.is_some_and(|key| key.purchase.node == CROWD)
}
