//! The words for a phone that never retries, and the parts with which chapter 2 then ends.

use super::Run;
use super::facts::{Payment, first_loss};
use crate::engine::message::Message;
use crate::scene::CHOICES;
use lesson::telling::Telling;

/// Returns the sentence that names the setting.
pub(super) fn gives_up(run: &Run) -> String {
    let setting =
        if run.settings.attempts == 1 { "“Attempts” set to 1" } else { "this rule off" };
    format!("With {setting}, the [[phone]] never retries and shows “Result unknown”.")
}

/// Tells the second purchase, if the script has it, and sums up. `told` is the last part's event.
pub(super) fn at_most_once(run: &Run, story: &mut Telling, told: u32) -> Option<()> {
    let second = Payment::of_ana(run, 2);
    let event = told.max(second.settled());
    if second.began.is_some() {
        first_loss(
            run,
            &|sent| matches!(sent, Message::Charge(it) if it.key.purchase == second.id),
        )?;
        second.gave_up.filter(|_| second.charges.is_empty())?;
        story.part("same-answer", event, "Ana orders a second pair").focus(&["phone", "inset"]).say(
            "This time, the request itself is [[lost]]. Without a retry, this purchase is never \
             charged or shipped. The [[phone]] shows “Result unknown” again, so [[Ana]] cannot \
             tell the two cases apart.",
        );
    }
    let part = story.part("one-charge", event, "At most once").focus(&["inset"]).cues(&[CHOICES]);
    if second.began.is_some() && Payment::of_ana(run, 1).charges.len() == 1 {
        part.say("Only the first of [[Ana]]'s two purchases is charged.");
    }
    part.say("Without retries, a purchase is charged at most once, but perhaps never.");
    part.say(if run.settings.keys {
        "A [[key]] makes a request safe to repeat (idempotent), but only a retry makes up for a \
         lost message."
    } else {
        "Exactly one charge takes both: retries to make up for lost messages, and a [[key]] to \
         recognize them."
    });
    Some(())
}
