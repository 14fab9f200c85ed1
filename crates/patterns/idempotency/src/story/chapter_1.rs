//! Chapter 1: a customer is charged twice.

use super::facts::{LostReply, Payment, Repeat, Sequel};
use super::{Run, no_retry, second_charge};
use crate::Idempotency;
use crate::scene::{CHOICES, ONLY_CHARGES, UNKNOWNS};
use lesson::run::trace::RecordKind;
use lesson::telling::{Plot, Question, Telling};
use sim::Span;

pub(super) const PROBLEM: Plot<Idempotency> = Plot::new("The problem", "keys=off", tell)
    .cues(&[ONLY_CHARGES])
    .hiding_settings(&["keys", "attempts", "backoff"])
    .hiding_mechanism();

const KNOWLEDGE: Question = Question {
    text: "The phone has timed out. What does it know about the charge?",
    options: &["That it failed", "That it succeeded", "Nothing"],
};
const RETRY_HANDLED: &str = "The service handles the retry";

fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    story.part("headphones", 0, "Ana buys headphones").focus(&["phone"]).say(
        "[[Ana]] wants headphones for $40. Her [[phone]] must send a request to the \
         [[payment service]], which charges her card. The [[warehouse]] ships one parcel for each \
         charge.",
    );
    let payment = Payment::of_ana(run, 1);
    pays_forty(run, story, &payment)?;
    if payment.repeat(run) == Some(Repeat::Duplicate) && payment.retries.is_empty() {
        let part = story.part("charged-twice", payment.settled(), "The request arrives twice");
        part.focus(&["card"]).say(second_charge::cause(Repeat::Duplicate));
        second_charge::say_total(part, &payment);
        part.say("So a request can be repeated even if the [[phone]] sends it only once.");
        return Some(());
    }
    let lost = LostReply::find(run, &payment)?;
    reply_lost(run, story, &payment, &lost);
    tries_again(run, story, &payment, &lost)?;
    match payment.sequel(run)? {
        Sequel::ChargedAgain(_) => charged_twice(story, &payment),
        Sequel::NoRetry(_) => {}
        Sequel::Replayed(_) => {
            story.part("charged-twice", payment.settled(), RETRY_HANDLED).focus(&["card"]).say(
                "With “Idempotency keys” on, the retry carries the same ID as the first request. \
                 The [[payment service]] recognizes it, so [[Ana]] pays only $40. The next \
                 chapter shows how that works.",
            );
            return Some(());
        }
    }
    two_bad_choices(run, story);
    Some(())
}

fn pays_forty(run: &Run, story: &mut Telling, payment: &Payment) -> Option<()> {
    // A crash in this step may prevent either message.
    let charge = payment.charges.first().filter(|it| run.trace.record(it.at).sent.len() >= 2)?;
    story.part("pays-forty", charge.at, "Ana pays $40").focus(&["service", "card"]).say(
        "The request has arrived, and the [[payment service]] saves the charge in its database. \
         It replies “Paid”, and tells the [[warehouse]] with a message called OrderPaid.",
    );
    Some(())
}

fn reply_lost(run: &Run, story: &mut Telling, payment: &Payment, lost: &LostReply) {
    let has_shipped = payment.parcels.first().is_some_and(|parcel| *parcel < lost.at);
    let progress = if has_shipped { "The parcel ships" } else { "The card is charged" };
    let part = story.part("reply-lost", lost.at, "The reply is lost").focus(&["phone"]);
    part.say(format!("{progress}, but the reply is [[lost]] in the network."));
    let timeout = if lost.is_overdue { payment.timeouts[0] } else { lost.at };
    if run.trace.record(timeout).kind != RecordKind::Timer {
        part.say("Since its restart, the [[phone]] no longer waits for it, as after a timeout.");
        return;
    }
    let limit = run.settings.timeout;
    let wait = if limit == Span::seconds(1) { "a second".to_string() } else { limit.to_string() };
    part.say(if lost.is_overdue {
        format!("It was too late anyway, because the [[phone]] stopped waiting after {wait}.")
    } else {
        format!("The [[phone]] hears nothing for {wait} and stops waiting.")
    });
    part.say("This is called a timeout.");
}

fn tries_again(run: &Run, story: &mut Telling, payment: &Payment, lost: &LostReply) -> Option<()> {
    let (event, title, reaction) = if run.settings.has_retries() {
        let next = payment.retries.iter().find(|retry| **retry >= lost.at);
        let retry = *next.filter(|_| !lost.is_overdue).or(payment.retries.first())?;
        if run.trace.record(retry).sent.is_empty() {
            return None;
        }
        let sends = if retry < lost.at { "has already sent" } else { "sends" };
        let text =
            format!("[[Ana]] may not have paid, so it {sends} the request again. This is a retry.");
        (retry.max(lost.at), "The phone tries again", text)
    } else {
        (lost.at, "The phone gives up", no_retry::gives_up(run))
    };
    let part = story.part("tries-again", event, title).focus(&["inset"]).cues(&[UNKNOWNS]);
    part.say(
        "A lost request, a lost reply, and a slow service all look the same to the [[phone]].",
    );
    part.say(reaction);
    part.answer_question(KNOWLEDGE, "Nothing", "A timeout says only that no reply has arrived.");
    Some(())
}

fn charged_twice(story: &mut Telling, payment: &Payment) {
    let part = story.part("charged-twice", payment.settled(), RETRY_HANDLED).focus(&["card"]);
    part.say("To the [[payment service]], the retry looks like a new purchase.");
    part.say(match (payment.charges.len(), payment.parcels.len()) {
        (2, 2) => "It charges the card again, and a second parcel ships.",
        (2, _) => "It charges the card a second time.",
        _ => "The [[phone]] retries several times, and the charges add up.",
    });
    second_charge::say_total(part, payment);
}

fn two_bad_choices(run: &Run, story: &mut Telling) {
    // The events that a fault adds to the run must not delay the summary.
    let told = story.parts.last().map_or(0, |part| part.event);
    let event = if run.trace.fault_intervals.is_empty() {
        run.trace.last()
    } else {
        run.trace.last().min(told + 1)
    };
    let part = story.part("two-bad-choices", event, "Two bad choices");
    part.focus(&["inset"]).cues(&[CHOICES]).say(
        "Without retries, [[Ana]] is charged at most once, but perhaps never. With unlimited \
         retries, she is charged at least once, but perhaps several times. She needs exactly one \
         charge.",
    );
    if run.settings.has_retries() {
        part.detail(format!(
            "At least once holds only if the phone retries until it gets an answer, and a request \
             gets through in the end. This phone gives up after {} attempts, so if all of them are \
             lost, Ana is never charged.",
            run.settings.attempts
        ));
    }
}
