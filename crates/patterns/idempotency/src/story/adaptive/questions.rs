//! The story's prediction question, and the condition under which each answer is right. The wording
//! is in `wording/questions.rs`.

use super::Now;
use super::ending::charges;
use super::wording::questions as text;
use crate::Idempotency;
use crate::engine::message::Note;
use crate::engine::protocol::ANA;
use lesson::kit::story::find_note;
use lesson::narration::Question;

/// Asks what the service does with a retry of a purchase that it has charged once.
pub(crate) fn repeated_request(now: &Now<'_>) -> Option<Question<Idempotency>> {
    let purchase = find_note(now, |_, note| match note {
        Note::Retries(request) if request.key.purchase.node == ANA => Some(request.key.purchase),
        _ => None,
    })?;
    let charges_again = move |now: &Now<'_>| charges(now.world, purchase) > 1;
    let replays = move |now: &Now<'_>| {
        now.notes().any(|(_, note)| matches!(note, Note::Replays(key) if key.purchase == purchase))
    };
    let [again, stored, error] = text::ANSWERS;
    let question = Question::new(text::REPEATED_REQUEST)
        .answer(again, move |now| charges_again(now).then(|| text::NOT_RECOGNIZED.to_string()))
        .answer(stored, move |now| replays(now).then(|| text::RECOGNIZED.to_string()))
        .answer(error, |_| None)
        .closing_when(move |now| charges_again(now) || replays(now));
    (charges(now.world, purchase) == 1).then_some(question)
}
