//! Chapter 3: a parcel is never shipped.

use super::facts::{Charge, Payment, Sequel, has_missed_restart};
use super::further_runs::{FURTHER_RUNS, KEYS_EXPIRE, SAVE_THE_MESSAGE};
use super::{Run, no_retry, second_charge};
use crate::Idempotency;
use crate::engine::algorithm::Line;
use crate::engine::protocol::SERVICE;
use crate::scene::TWO_WRITES;
use lesson::run::trace::{FaultIntervalKind, RecordKind};
use lesson::telling::{Plot, Question, Telling, ToldPart};

pub(super) const LIMIT: Plot<Idempotency> =
    Plot::new("Where it breaks", QUERY, tell).further(FURTHER_RUNS);

const QUERY: &str = "off=outbox&skip=all&do=100ms.pay.Ana~200ms.crash.S.0~800ms.restart.S";

const PAYS_TWICE: &str = "Yes, but she pays twice";
const AFTER_REPLAY: Question = Question {
    text: "With a restarted service and a retry from the phone, does Ana get her headphones?",
    options: &["No", "Yes, the retry runs everything again", PAYS_TWICE],
};
/// After a second charge, two of the options above would be true.
const AFTER_SECOND_CHARGE: Question =
    Question { options: &["No", "Yes, and she pays once", PAYS_TWICE], ..AFTER_REPLAY };
const WITHOUT_RETRY: Question = Question {
    text: "With a restarted service but no retry from the phone, does Ana get her headphones?",
    options: &["No", "Yes, the service sends OrderPaid again"],
};

fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    two_systems(run, story);
    let payment = Payment::of_ana(run, 1);
    crash_before_charge(run, story, &payment);
    let charge = *payment.charges.first()?;
    let ordered = charge.ordered(run);
    let crash = charge.next_crash(run).filter(|crash| ordered.is_none_or(|sent| sent > *crash));
    let Some(crash) = crash else { return no_crash_between(run, story, &payment, ordered?) };
    crash_between(run, story, &payment, crash);
    if charge.is_order_erased(run) {
        story.offer(SAVE_THE_MESSAGE);
    }
    let sequel = payment.sequel(run)?;
    if charge.is_order_erased(run) {
        never_shipped(run, story, &payment, sequel)?;
    } else {
        charge.parcels(run).first()?;
        shipped_from_outbox(run, story, &payment, sequel);
    }
    if matches!(sequel, Sequel::Replayed(_)) && run.settings.key_ttl.is_some() {
        story.offer(KEYS_EXPIRE);
    }
    Some(())
}

fn two_systems(run: &Run, story: &mut Telling) {
    let part = story.part("two-systems", 0, "One payment, two systems");
    part.focus(&["service", "warehouse"]).cues(&[TWO_WRITES]).say(
        "The [[payment service]] must save the charge and tell the [[warehouse]], but a \
         transaction covers only its own database.",
    );
    part.say(if run.settings.is_on(Line::Outbox) {
        "You have switched the [[outbox]] back on, so OrderPaid will wait in that database."
    } else {
        "This time there is no [[outbox]], so OrderPaid will wait in memory."
    });
}

/// Tells the script's crash if it comes before any charge. It hits the service's next message,
/// which is another reply if the charge is slow.
fn crash_before_charge(run: &Run, story: &mut Telling, payment: &Payment) -> Option<()> {
    let is_mid_step = |event| run.trace.record(event).kind != RecordKind::Fault;
    let mut outages =
        run.trace.fault_intervals.iter().filter(|it| it.kind == FaultIntervalKind::Down(SERVICE));
    let outage = outages.find(|outage| is_mid_step(outage.start_event))?;
    let crash = outage.start_event;
    if Charge::first(run).is_some_and(|charge| charge.at <= crash) {
        return None;
    }
    let part = story.part("crash-before", crash, "A crash before the charge").focus(&["service"]);
    part.say(if payment.still_running == Some(crash) {
        "The [[payment service]] is still charging the card when a retry arrives. It [[crashes]] \
         before it can answer, so nothing is saved."
    } else {
        "The [[payment service]] [[crashes]] as it answers a request, before it has saved any \
         charge."
    });
    if outage.end_event.is_none() && has_missed_restart(run) {
        part.say("The planned restart came too early, so the service stays down.");
    }
    Some(())
}

fn crash_between(run: &Run, story: &mut Telling, payment: &Payment, crash: u32) {
    let has_key = payment.key_saved.is_some_and(|saved| saved <= crash);
    let saved = if has_key { "and the [[key]] are saved" } else { "is saved without a key" };
    let part = story.part("crash-between", crash, "A crash in between").focus(&["service"]);
    part.say(format!(
        "[[Ana]] pays, and the charge {saved}. Then the [[payment service]] [[crashes]] before it \
         sends anything."
    ));
    part.say(if run.settings.is_on(Line::Outbox) {
        "OrderPaid is in the [[outbox]], so it survives."
    } else {
        "OrderPaid was only in memory, so it is [[lost]]."
    });
}

fn no_crash_between(run: &Run, story: &mut Telling, payment: &Payment, sent: u32) -> Option<()> {
    let is_other = |charge: &Charge| charge.id != payment.charges[0].id;
    let erased = Charge::first(run).filter(|it| is_other(it) && it.is_order_erased(run));
    if let Some(crash) = erased.and_then(|it| it.next_crash(run)).filter(|crash| *crash < sent) {
        let part = story.part("other-victim", crash, "The crash hits another purchase");
        part.focus(&["service"]).say(
            "The [[payment service]] charges another purchase first, and then [[crashes]]. That \
             OrderPaid was only in memory, so its parcel never ships.",
        );
    }
    let part = story.part("crash-between", sent, "Both steps are done").focus(&["service"]);
    if payment.retries.first().is_some_and(|retry| *retry < sent) {
        part.say("The [[phone]] has had to retry.");
    }
    part.say(
        "The [[payment service]] saves the charge for [[Ana]] and sends OrderPaid. For her, no \
         crash falls between those two steps.",
    );
    let ([_], [_], Some(_)) = (&payment.charges[..], &payment.parcels[..], payment.confirmed)
    else {
        return None;
    };
    let part = story.part("never-shipped", payment.settled(), "At the warehouse");
    part.focus(&["warehouse"]).say("The [[warehouse]] ships the parcel that [[Ana]] has paid for.");
    if !run.settings.is_on(Line::Outbox) {
        part.say(
            "That is luck: a crash right after her charge would have erased OrderPaid. This risk \
             is called the dual-write problem.",
        );
    }
    Some(())
}

/// Appends the part that shows what Ana has in the end.
fn last_part<'t>(story: &'t mut Telling, payment: &Payment, sequel: Sequel) -> &'t mut ToldPart {
    let (title, focus): (_, &[&str]) = match sequel {
        Sequel::Replayed(_) => ("After the retry", &["warehouse"]),
        Sequel::ChargedAgain(_) => ("After the retry", &["card", "warehouse"]),
        Sequel::NoRetry(_) => ("After the timeout", &["phone", "warehouse"]),
    };
    story.part("never-shipped", payment.settled(), title).focus(focus)
}

fn never_shipped(run: &Run, story: &mut Telling, payment: &Payment, sequel: Sequel) -> Option<()> {
    if !matches!((payment.charges.len(), payment.parcels.len()), (1, 0) | (2, 1)) {
        return None;
    }
    let part = last_part(story, payment, sequel);
    match sequel {
        Sequel::Replayed(_) => {
            part.say(
                "The retry gets the [[stored reply]], so nothing runs again, and the \
                 [[warehouse]] is never told.",
            );
            let reason =
                "The service finds the key and only repeats “Paid”, so OrderPaid is never sent.";
            part.answer_question(AFTER_REPLAY, "No", reason);
        }
        Sequel::ChargedAgain(repeat) => {
            part.say(second_charge::cause(repeat));
            part.say("[[Ana]] pays [[$80]]. Her first charge never gets a parcel.");
            let reason = "The retry makes a second charge, and only its OrderPaid is sent.";
            part.answer_question(AFTER_SECOND_CHARGE, PAYS_TWICE, reason);
        }
        Sequel::NoRetry(event) => {
            part.say(no_retry::gives_up(run));
            part.say("[[Ana]] has paid, but the [[warehouse]] is never told.");
            if run.with_world_before(event, |world| world.is_up(SERVICE)) {
                part.answer_question(
                    WITHOUT_RETRY,
                    "No",
                    "The restarted service has no OrderPaid to send.",
                );
            }
        }
    }
    part.say(
        "This is the dual-write problem: a crash can separate two writes to different systems.",
    );
    part.detail(
        "Swapping the two writes does not help. If the service told the warehouse first and then \
         crashed, a parcel would ship without a charge.",
    );
    Some(())
}

fn shipped_from_outbox(run: &Run, story: &mut Telling, payment: &Payment, sequel: Sequel) {
    let part = last_part(story, payment, sequel);
    part.say("The restarted service has sent OrderPaid from its [[outbox]], so the parcel ships.");
    match sequel {
        Sequel::Replayed(_) => {
            part.say("The retry gets the [[stored reply]], and [[Ana]] pays only once.");
        }
        Sequel::ChargedAgain(repeat) => {
            part.say(second_charge::cause(repeat));
            second_charge::say_total(part, payment);
        }
        Sequel::NoRetry(_) => {
            part.say(no_retry::gives_up(run));
        }
    }
}
