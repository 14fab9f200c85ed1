//! Checks the claims of each text in the chapters against a changed run, and swaps its numbers.

use crate::Idempotency;
use crate::engine::message::Note;
use crate::engine::protocol::SERVICE;
use crate::lesson::Shot;
use crate::lesson::retelling::{Retellings, Retold};
use crate::settings::Backoff;

type Now<'s> = Shot<'s, Idempotency>;

pub(crate) const RETELLINGS: Retellings = Retellings {
    retell: |part, trace, event| {
        trace.with_shot(event, |it: &Idempotency, now| retell(it, part, now))?
    },
    self_placed: &[],
    layout_cues: &[],
};

fn retell(it: &Idempotency, part: &str, now: &Now) -> Option<Retold> {
    let told = Retold::new().swap("5 attempts", format!("{} attempts", it.attempts));
    let count = |is_counted: fn(&Note) -> bool| {
        now.notes().iter().filter(|(.., note)| is_counted(note)).count()
    };
    let retries = count(|note| matches!(note, Note::Retries(_)));
    let is_replayed = count(|note| matches!(note, Note::Replays(_))) > 0;
    let is_charged_twice = now.world.history().charged_twice.is_some();
    let parcels = count(|note| matches!(note, Note::Ships(_)));
    match part {
        "headphones" => Some(told.cues_if(!it.keys)),
        "pays-forty" | "two-systems" => Some(told),
        "reply-lost" => told.quiz_if(true).when(parcels == 1),
        "tries-again" => told.when(retries == 1),
        "charged-twice" => told.when(is_charged_twice && parcels == 2),
        "two-bad-choices" => told.detail_if(it.attempts > 1).when(!it.keys),
        "same-purchase" | "gets-key" | "claims-key" | "one-transaction" => told.when(it.keys),
        "lost-again" => {
            let told = told.swap_if(it.attempts == 3, ", then 4 s", "").quiz_if(it.keys);
            told.when(it.backoff == Backoff::Jitter && it.attempts > 2)
        }
        "same-answer" => {
            let told = told.swap("5 times", format!("{} times", it.attempts));
            told.swap("25", it.attempts * it.attempts).when(is_replayed)
        }
        "one-charge" => told.when(is_replayed && retries == 1),
        "crash-between" => told.quiz_if(it.attempts > 1).when(it.keys && !now.world.is_up(SERVICE)),
        "never-shipped" => told.when(is_replayed && parcels == 0),
        "save-the-message" => told.when(count(|note| matches!(note, Note::Skips(_))) > 0),
        "keys-expire" => {
            told.when(is_charged_twice && count(|it| matches!(it, Note::Expires(_))) > 0)
        }
        _ => None,
    }
}
