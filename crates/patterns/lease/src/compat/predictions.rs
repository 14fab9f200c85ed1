//! The released `Beat::predict` of the story's parts, frozen for programs that call it. The lab
//! asks the questions of `story/adaptive/questions.rs` instead.

use crate::Lease;
use crate::checks::guarantees::holders;
use crate::engine::message::{Message, Note, Tenure, Why};
use crate::engine::roles::B;
use crate::kit::story::{Question, add_predictions};
use crate::lesson::Beat;
use crate::sim::Envelope;
use crate::story::adaptive::Now;

pub(crate) fn with_predictions(beats: Vec<Beat<Lease>>) -> Vec<Beat<Lease>> {
    add_predictions(beats, |beat| match beat.title {
        "holds" => beat.asking(SECOND_REQUEST_QUESTION, has_one_holder, second_request_answer),
        "update" => beat.asking(B_PRICE_QUESTION, b_is_up, b_price_answer),
        "crash" => beat.asking(TAKEOVER_QUESTION, |_| true, takeover_answer),
        "old-token" => beat.asking(OLD_TOKEN_QUESTION, |_| true, old_token_answer),
        _ => beat,
    })
}

const SECOND_REQUEST_QUESTION: Question = (
    "Another node asks for the lease now. What happens?",
    &["Its request is rejected", "It gets the lease too"],
);

fn has_one_holder(now: &Now) -> bool {
    holders(now.protocol, now.world).len() == 1
}

/// Answers "Another node asks for the lease now. What happens?"
fn second_request_answer(now: &Now) -> Option<usize> {
    const IT_IS_REJECTED: usize = 0;
    const IT_GETS_THE_LEASE: usize = 1;
    now.notes().find_map(|(_, note)| match note {
        Note::Denied { why: Why::Held(_) } => Some(IT_IS_REJECTED),
        // This answer reads "It gets the lease too", so it is correct only if there are now two
        // holders. A node that gets the lease after the holder has lost it does not count.
        Note::Holds { tenure: Tenure::New, .. } if !has_one_holder(now) => Some(IT_GETS_THE_LEASE),
        _ => None,
    })
}

const B_PRICE_QUESTION: Question = (
    "The price has changed. What will Node B show to the next trader who asks it?",
    &["The new price", "An older price", "Nothing"],
);

fn b_is_up(now: &Now) -> bool {
    now.world.is_up(B)
}

/// Answers "What will Node B show to the next trader who asks it?", after a price change.
fn b_price_answer(now: &Now) -> Option<usize> {
    const THE_NEW_PRICE: usize = 0;
    const AN_OLDER_PRICE: usize = 1;
    const NOTHING: usize = 2;
    let current = now.world.history().price();
    now.notes().find_map(|(_, note)| match note {
        Note::Traded { at: B, price, .. } if *price == current => Some(THE_NEW_PRICE),
        Note::Traded { at: B, .. } => Some(AN_OLDER_PRICE),
        Note::Unanswered { op } => {
            let ask = Message::Ask { number: op.number };
            let asks_b = |it: &Envelope<Lease>| (it.name.from, it.name.to) == (op.at, B);
            now.flights.iter().any(|it| asks_b(it) && it.message == ask).then_some(NOTHING)
        }
        _ => None,
    })
}

const TAKEOVER_QUESTION: Question = (
    "The holder has crashed. When can another node get the lease?",
    &["As soon as it asks", "When the lease has expired", "When the old holder is back"],
);

/// Answers "The holder has crashed. When can another node get the lease?"
fn takeover_answer(now: &Now) -> Option<usize> {
    const AS_SOON_AS_IT_ASKS: usize = 0;
    const WHEN_IT_HAS_EXPIRED: usize = 1;
    const WHEN_THE_OLD_HOLDER_IS_BACK: usize = 2;
    now.notes().find_map(|(_, note)| match note {
        Note::Holds { tenure: Tenure::New, .. } => Some(AS_SOON_AS_IT_ASKS),
        Note::RanOut { .. } => Some(WHEN_IT_HAS_EXPIRED),
        Note::Granted { to, .. } if now.world.history().holders.was_last(*to) => {
            Some(WHEN_THE_OLD_HOLDER_IS_BACK)
        }
        _ => None,
    })
}

const OLD_TOKEN_QUESTION: Question = (
    "A write with an old token is on its way. What will the store do with it?",
    &["Reject it", "Accept it"],
);

/// Answers "A write with an old token is on its way. What will the store do with it?"
fn old_token_answer(now: &Now) -> Option<usize> {
    const IT_REJECTS: usize = 0;
    const IT_ACCEPTS: usize = 1;
    now.notes().find_map(|(_, note)| match note {
        Note::Rejected { .. } => Some(IT_REJECTS),
        Note::Accepted { token, .. } => {
            now.world.history().holders.newer_than(*token).map(|_| IT_ACCEPTS)
        }
        _ => None,
    })
}
