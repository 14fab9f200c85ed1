//! Chapter 2: the service recognizes a retry.

use super::facts::{LostReply, Payment, Repeat, Sequel};
use super::{Run, chapter_scripts, no_retry, second_charge};
use crate::Idempotency;
use crate::engine::algorithm::Line;
use crate::scene::{BACKOFF, LOOKUP, ONCE, SAME_KEY, STORAGE, TRANSACTION};
use crate::settings::Backoff;
use lesson::kit::words::{capitalize, count_in_words, number_in_words};
use lesson::run::trace::MessageOutcome;
use lesson::telling::{Plot, Question, Telling, intern_label};

pub(super) const PATTERN: Plot<Idempotency> =
    Plot::new("The pattern", "", tell).scripts_for_settings(&[chapter_scripts::lost_request]);

const SAME_REPLY: &str = "The same “Paid” as before";
const RIGHT_REPLY: Question = Question {
    text: "The card is already charged. What should the service answer to the retry?",
    options: &["An error that says “duplicate”", SAME_REPLY, "Nothing"],
};
const CHARGES_AGAIN: &str = "It charges the card again";
const HANDLING: Question = Question {
    text: "The card is already charged. What does the service do with the retry?",
    options: &["It rejects the duplicate", "It only repeats its reply", CHARGES_AGAIN],
};
const RETRY_ARRIVES: &str = "The retry arrives";
/// The most requests that the picture of [`ONCE`] has room for.
const FUNNEL_MAX: usize = 3;

fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    let payment = Payment::of_ana(run, 1);
    same_purchase(run, story, &payment);
    gets_key(run, story, payment.began?);
    let started = payment.started?;
    if let Some(event) = payment.rejected(run).filter(|event| *event < started) {
        story.part("no-worker", event, "The service is busy").focus(&["service"]).say(
            "The [[payment service]] is working on other purchases and has no free worker. It \
             rejects the request, so the [[phone]] has to try again.",
        );
    }
    claims_key(run, story, started);
    let charged = payment.charges.first()?.at;
    if let Some(event) = payment.still_running.filter(|event| *event < charged) {
        still_running(run, story, event);
    }
    one_transaction(run, story, charged);
    let lost = LostReply::find(run, &payment)?;
    lost_again(run, story, &payment, &lost)?;
    match payment.sequel(run)? {
        Sequel::Replayed(event) => same_answer(run, story, event),
        Sequel::ChargedAgain(repeat) => charged_again(story, &payment, repeat),
        Sequel::NoRetry(_) => return no_retry::at_most_once(run, story, lost.at),
    }
    totals(run, story, &payment);
    Some(())
}

fn same_purchase(run: &Run, story: &mut Telling, payment: &Payment) {
    let part = story.part("same-purchase", 0, "A purchase that may be retried").focus(&["service"]);
    part.say("[[Ana]] buys headphones, and must not pay twice if her [[phone]] retries.");
    if !run.settings.keys {
        part.say(
            "The [[payment service]] could recognize a retry by an ID, called a [[key]]. But \
             “Idempotency keys” is off, so this run shows what happens without one.",
        );
        return;
    }
    let works = run.settings.has_retries() && payment.charges.len() <= 1;
    let can = if works { "can" } else { "is meant to" };
    part.cues(&[STORAGE]).say(format!(
        "The [[payment service]] {can} recognize a retry by an ID, called a [[key]]. It stores \
         keys in its database, which survives a crash."
    ));
}

fn gets_key(run: &Run, story: &mut Telling, event: u32) {
    if !run.settings.keys {
        story.part("gets-key", event, "The purchase gets no key").focus(&["phone"]).say(
            "[[Ana]] pays, and her [[phone]] asks the service to charge $40. Nothing in the \
             request says which purchase it belongs to.",
        );
        return;
    }
    let part = story.part("gets-key", event, "The purchase gets a key").focus(&["phone"]);
    part.say(
        "Before it sends anything, the [[phone]] creates a unique [[idempotency key]], here 7f3a, \
         and saves it.",
    );
    if !run.settings.has_retries() {
        part.say("A retry could reuse that key, but this phone makes only one attempt.");
    } else if run.settings.is_on(Line::SameKey) {
        part.cues(&[SAME_KEY]);
        part.say("Every attempt at this purchase carries that key. A new purchase gets a new one.");
    } else {
        part.say("But this phone creates another key for each retry.");
    }
    part.detail(
        "Real keys are long random values, such as UUIDs. Keys are stored for each customer \
         separately. A real service should reject a known key with a different amount.",
    );
}

fn claims_key(run: &Run, story: &mut Telling, event: u32) {
    if !run.settings.keys {
        story.part("claims-key", event, "The service gets the request").focus(&["service"]).say(
            "The [[payment service]] has no key to look up, so it cannot check whether it has \
             seen this purchase before. It starts the charge.",
        );
        return;
    }
    let part = story.part("claims-key", event, "The service sees a new key").focus(&["service"]);
    part.say(
        "The [[key]] is new, so the [[payment service]] starts the charge and notes that it is \
         running.",
    );
    if !run.settings.is_on(Line::InProgress) {
        part.say(
            "But it never checks that note, so the same key would start a second charge if it \
             arrived meanwhile.",
        );
        return;
    }
    part.cues(&[LOOKUP]).say(
        "If the same key arrives meanwhile, the service answers “Still running” and starts \
         nothing.",
    );
    part.detail(
        "Checking a key and marking it as running must be one step, or two requests could both \
         start. Several servers do this by inserting the key into a shared table that rejects \
         duplicates. Over HTTP, “Still running” is usually status 409.",
    );
}

fn still_running(run: &Run, story: &mut Telling, event: u32) {
    let Idempotency { work, timeout, .. } = run.settings;
    let part = story.part("key-running", event, "The key arrives again").focus(&["service"]);
    if work > timeout {
        part.say(format!("A charge takes {work}, but the [[phone]] times out after {timeout}."));
    }
    part.say(
        "A second request with the same [[key]] arrives while the charge is still running, so the \
         [[payment service]] does not start another.",
    );
}

fn one_transaction(run: &Run, story: &mut Telling, event: u32) {
    let has_key = run.settings.keys && run.settings.is_on(Line::Atomic);
    let has_outbox = run.settings.is_on(Line::Outbox);
    let rows = match (has_key, has_outbox) {
        (true, true) => "the charge, the [[key]] with its reply, and OrderPaid",
        (true, false) => "the charge and the [[key]] with its reply",
        (false, true) => "the charge and OrderPaid, but no key",
        (false, false) => "only the charge",
    };
    let part = story.part("one-transaction", event, "One transaction").focus(&["service"]);
    part.cues(&[TRANSACTION]).say(format!(
        "A [[transaction]] saves all of its rows or none, even in a crash. This one saves {rows}."
    ));
    part.say(if run.settings.keys && !has_key {
        "Here, the [[key]] needs a second write, which a crash could prevent."
    } else if has_outbox {
        "OrderPaid waits in the [[outbox]] until it is delivered."
    } else {
        "Here, OrderPaid waits only in memory."
    });
    if has_key {
        part.detail(
            "If the key were saved separately, a crash could leave a charge without a key, and \
             the retry would charge again. A transaction covers only this database, so a request \
             to a bank needs its own key.",
        );
    }
    if has_outbox {
        part.detail("OrderPaid leaves the outbox when the warehouse acknowledges it (ACK).");
    }
}

fn lost_again(run: &Run, story: &mut Telling, payment: &Payment, lost: &LostReply) -> Option<()> {
    let has_given_up = payment.gave_up.is_some_and(|event| event <= lost.at);
    if has_given_up && run.settings.has_retries() {
        return None;
    }
    let part = story.part("lost-again", lost.at, "The reply gets lost").focus(&["phone"]);
    if has_given_up {
        part.say("The card is charged, but “Paid” is [[lost]].").say(no_retry::gives_up(run));
        part.say("[[Ana]] cannot tell that she has paid.");
        return Some(());
    }
    part.say(backoff(run.settings));
    // The table of the waits takes the place of a second request.
    if run.settings.backoff == Backoff::None || payment.requests(run, lost.at).len() == 1 {
        part.cues(&[BACKOFF]);
    }
    Some(())
}

/// Describes the waits before the phone's retries.
fn backoff(settings: &Idempotency) -> String {
    let retries = 1..settings.attempts.min(4);
    let waits: Vec<String> = retries.map(|it| settings.backoff.limit(it).to_string()).collect();
    let waits = waits.join(", then ");
    let (occasion, growth, subject) = match settings.attempts {
        2 => ("its only retry", "", "The"),
        _ => ("retrying", " (exponential backoff)", "Each"),
    };
    let policy = match settings.backoff {
        Backoff::Jitter => format!(
            "The [[phone]] waits before {occasion}: up to {waits}{growth}. {subject} wait is \
             random (jitter). Otherwise,"
        ),
        Backoff::Doubling => format!(
            "With “Backoff” set to doubling, the [[phone]] waits exactly {waits} before \
             {occasion}{growth}. Every phone waits equally long, so"
        ),
        Backoff::None => String::from(
            "With “Backoff” set to none, the [[phone]] retries as soon as it times out. That \
             saves [[Ana]] time, but",
        ),
    };
    format!("{policy} phones that failed together would retry together and overload the service.")
}

fn same_answer(run: &Run, story: &mut Telling, event: u32) {
    let part = story.part("same-answer", event, RETRY_ARRIVES).focus(&["service"]);
    let has_crashed = run.trace.record(event).sent.is_empty();
    let sends = if has_crashed { "but crashes before it sends" } else { "and sends" };
    part.say(format!(
        "The retry carries the same [[key]]. The [[payment service]] finds it in the database \
         {sends} the [[stored reply]]. The card is not charged again."
    ));
    if let Some(lifetime) = run.settings.short_ttl().filter(|_| !has_crashed) {
        part.say(format!("That is luck: keys last only {lifetime}, and a retry can come later."));
    }
    let attempts = run.settings.attempts;
    part.detail(format!(
        "After {attempts} attempts, the phone gives up and shows “Result unknown”. A real app \
         should then look up the result instead of paying again. Retry in only one place: if an \
         app and its network library each try {attempts} times, that makes {} requests.",
        attempts * attempts
    ));
    let reason = "The phone still does not know the result. An error might make Ana buy again.";
    part.answer_question(RIGHT_REPLY, SAME_REPLY, reason);
}

fn charged_again(story: &mut Telling, payment: &Payment, repeat: Repeat) {
    let part = story.part("same-answer", payment.charges[1].at, RETRY_ARRIVES);
    part.focus(&["service", "card"]).say(second_charge::cause(repeat));
    part.say("The [[payment service]] charges another $40 for the same headphones.");
    if payment.replayed.is_none() && payment.still_running.is_none() {
        part.answer_question(
            HANDLING,
            CHARGES_AGAIN,
            "The service does not recognize it as a repeat.",
        );
    }
}

fn totals(run: &Run, story: &mut Telling, payment: &Payment) {
    let event = payment.settled();
    let requests = payment.requests(run, event);
    let charges = payment.charges.len();
    let title = format!(
        "{}, {}",
        count_in_words(requests.len(), "request"),
        count_in_words(charges, "charge")
    );
    let part = story.part("one-charge", event, intern_label(capitalize(&title))).focus(&["inset"]);
    part.say("An operation that is safe to repeat is called idempotent.");
    if charges > 1 {
        part.say(format!("This payment is not, because it took effect {}.", times(charges)));
        return second_charge::say_total(part, payment);
    }
    let arrived = requests
        .iter()
        .filter(|it| matches!(it.outcome, MessageOutcome::Arrived(at) if at <= event));
    let arrivals = arrived.count();
    let mut journey = format!("arrived {}", times(arrivals));
    if arrivals < requests.len() {
        journey = format!("was sent {} and {journey}", times(requests.len()));
    }
    part.say(format!(
        "The request {journey}, but it took effect once. That is what “exactly once” means in \
         practice."
    ));
    if payment.confirmed.is_none() {
        let has_given_up = payment.gave_up.is_some_and(|at| at <= part.event);
        part.say(if has_given_up {
            "But the [[phone]] gives up without “Paid”."
        } else {
            "But the [[phone]] has no “Paid” yet."
        });
    }
    if requests.len() <= FUNNEL_MAX {
        part.cues(&[ONCE]);
    }
}

/// Spells out a count of at least two, as in "three times".
fn times(count: usize) -> String {
    if count == 2 { "twice".to_string() } else { format!("{} times", number_in_words(count)) }
}
