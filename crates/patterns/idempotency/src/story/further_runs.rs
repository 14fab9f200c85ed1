//! The runs that follow chapter 3: its crash with an outbox, and a retry after its key has expired.
//! The reader can change their settings too.

use super::facts::{Charge, Payment, Repeat, Sequel, first_loss};
use super::{Run, no_retry, second_charge};
use crate::Idempotency;
use crate::engine::algorithm::Line;
use crate::engine::message::{Message, Note};
use crate::scene::{EXPIRY, OUTBOX, TRANSACTION};
use lesson::live::duration;
use lesson::telling::{Further, Telling, ToldPart};

pub(super) const SAVE_THE_MESSAGE: &str = "save-the-message";
pub(super) const KEYS_EXPIRE: &str = "keys-expire";

pub(super) const FURTHER_RUNS: &[Further<Idempotency>] = &[
    Further::new(
        SAVE_THE_MESSAGE,
        9,
        "See the same crash with an outbox",
        "skip=all&do=0.drop.W-S.1~100ms.pay.Ana~200ms.crash.S.0~800ms.restart.S",
        save_the_message,
    )
    .opening_with("This is a new run, with the same crash and an outbox."),
    Further::new(
        KEYS_EXPIRE,
        9,
        "See a retry after its key has expired",
        "skip=all&do=0.drop.S-Ana.1~100ms.pay.Ana~700ms.pause.Ana~90s.resume.Ana",
        keys_expire,
    )
    .opening_with("This is a new run, in which the retry comes much later."),
];

fn save_the_message(run: &Run, story: &mut Telling) -> Option<()> {
    let payment = Payment::of_ana(run, 1);
    let charge = *payment.charges.first()?;
    if charge.is_order_erased(run) {
        let part = story.part(SAVE_THE_MESSAGE, run.trace.last(), "The crash, without an outbox");
        part.focus(&["warehouse"]).say(
            "Without an outbox, OrderPaid is only in memory, so the crash erases it. \
             [[Ana]] has paid, but the [[warehouse]] never ships a parcel for that charge.",
        );
        return Some(());
    }
    let parcels = charge.parcels(run);
    let shipped = *parcels.last().filter(|_| run.settings.is_on(Line::Outbox))?;
    let part = story.part(SAVE_THE_MESSAGE, shipped, "Save the message with the charge");
    part.detail(
        "This pattern is called the transactional outbox, and the code that resends is the relay.",
    );
    if let Some(repeat) = payment.repeat(run) {
        part.event = payment.settled();
        part.focus(&["service", "card"]).say(
            "An [[outbox]] keeps OrderPaid safe in a crash, so the parcel ships, but it cannot \
             prevent a second charge.",
        );
        part.say(second_charge::cause(repeat));
        second_charge::say_total(part, &payment);
        return Some(());
    }
    part.focus(&["service"]).say(
        "An [[outbox]] saves OrderPaid in the charge’s [[transaction]]. The service resends it \
         until the [[warehouse]] acknowledges it (ACK).",
    );
    if run.settings.is_on(Line::ShipOnce) {
        ships_once(run, part, &payment, charge);
    } else if parcels.len() > 1 {
        part.focus(&["warehouse"]).say(format!(
            "Without a check, a repeat ships too, so [[Ana]] gets {} parcels for \
             one charge.",
            parcels.len()
        ));
    }
    Some(())
}

/// Moves `part` to the repeat that the warehouse skips, if there is one, and explains that.
fn ships_once(run: &Run, part: &mut ToldPart, payment: &Payment, charge: Charge) {
    if let Some(skipped) = run.events_with_note(|note| *note == Note::Skips(charge.id)).first() {
        part.event = *skipped;
        if first_loss(run, &|it| it == Message::Ack(charge.id)).is_some() {
            part.detail(
                "In the run with an outbox, the first ACK is lost, so OrderPaid arrives twice.",
            );
        }
    }
    part.cues(if run.settings.is_on(Line::Atomic) { &[OUTBOX, TRANSACTION] } else { &[OUTBOX] });
    if let Some(Sequel::NoRetry(gave_up)) = payment.sequel(run) {
        part.event = part.event.max(gave_up);
        part.say(no_retry::gives_up(run)).say("[[Ana]] still gets exactly one parcel.");
    } else {
        part.say("Each message has an ID, so the warehouse can skip a repeat.");
    }
    part.detail(
        "The warehouse must record the ID and the parcel in one transaction. It is then an \
         idempotent consumer: a repeated message ships nothing.",
    );
}

fn keys_expire(run: &Run, story: &mut Telling) -> Option<()> {
    let payment = Payment::of_ana(run, 1);
    let charge = payment.charges.first()?;
    let sequel = payment.sequel(run)?;
    let can_expire = run.settings.keys && run.settings.key_ttl.is_some();
    let title = if can_expire { "Keys do not last forever" } else { "A phone pauses" };
    let part = story.part(KEYS_EXPIRE, payment.settled(), title).focus(&["inset"]);
    match sequel {
        Sequel::ChargedAgain(Repeat::Expired) => {
            part.cues(&[EXPIRY]).say(
                "The service deletes old keys to save space. If a paused [[phone]] sends its retry \
                 only after the [[key]] is gone, the card is charged again. So keys must outlast \
                 every possible retry.",
            );
        }
        Sequel::ChargedAgain(repeat) => {
            part.say("The [[phone]] misses the reply and sends its request again.");
            part.say(second_charge::cause(repeat));
            second_charge::say_total(part, &payment);
            if matches!(repeat, Repeat::NoKeys | Repeat::NewKey | Repeat::NoLookup) {
                part.say("A shorter pause would end the same way.");
            }
        }
        Sequel::Replayed(event) => {
            let age = duration(run.time_between(charge.at, event));
            part.say(lifetime(run.settings)).say(format!(
                "The retry comes {age} after the charge and finds its [[key]], so [[Ana]] pays \
                 once."
            ));
            if can_expire {
                part.say("That is luck, because a paused [[phone]] can retry even later.");
            }
        }
        Sequel::NoRetry(_) => {
            part.say(if run.settings.keys {
                "The lifetime of a [[key]] matters only if a request arrives again."
            } else {
                "Without a [[key]], a retry after the pause would be charged again."
            });
            part.focus(&["phone", "inset"]).say(no_retry::gives_up(run));
            part.say("[[Ana]] pays once, but she is never told.");
        }
    }
    Some(())
}

/// Says how long keys last. Raising the number of attempts raises that too.
fn lifetime(settings: &Idempotency) -> String {
    match settings.key_ttl {
        Some(ttl) if ttl == settings.retry_window() => {
            format!(
                "To cover {} attempts, the service now keeps keys for {ttl}.",
                settings.attempts
            )
        }
        Some(ttl) => format!("Here the service keeps each key for {ttl}."),
        None => {
            "With “Key lifetime” off, the service keeps every key, which takes ever more space."
                .to_string()
        }
    }
}
