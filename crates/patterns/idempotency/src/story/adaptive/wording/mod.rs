//! The titles and sentences of the story parts. `adaptive/mod.rs` decides when each one is shown.

pub(crate) mod ending;
pub(crate) mod questions;

use crate::Idempotency;
use crate::engine::algorithm::Line;
use crate::engine::service::WORKERS;
use crate::settings::Backoff;
use lesson::{Phrase, phrase};
use sim::{OpId, Span};

/// The ids and titles of the story parts. The hints are empty, so that the page does not list
/// parts that never occurred.
pub(crate) const PARTS: &[Phrase] = &[
    phrase("pay", "Ana starts a purchase", ""),
    phrase("busy", "The service is full", ""),
    phrase("charge", "The card is charged", ""),
    phrase("crash", "The service crashes", ""),
    phrase("retry", "The phone tries again", ""),
    phrase("running", "A duplicate of a running request", ""),
    phrase("expire", "A key expires", ""),
    phrase("replay", "A request with a known key", ""),
    phrase("twice", "Another charge", ""),
    phrase("order-again", "An order arrives again", ""),
    phrase("give-up", "The phone gives up", ""),
    phrase("confirmed", "The phone hears “Paid”", ""),
    phrase("relay", "The outbox is sent", ""),
    phrase("attempts", "The limit on attempts", ""),
    phrase("lost-reply", "The reply is lost", ""),
    phrase("backoff", "The wait before a retry", ""),
];

/// The parts whose text says that their step sends a message.
pub(crate) const SENDING_PARTS: &[&str] =
    &["pay", "busy", "retry", "running", "replay", "order-again", "relay"];

pub(crate) const CRASH: &str = "The service loses everything in its memory, including the requests \
                                that were running. Its database survives.";

/// Follows [`CRASH`] if there is no outbox.
pub(crate) const ORDER_LOST: &str = " An unsent OrderPaid was only in memory, so it is lost.";

pub(crate) const EXPIRE: &str = "The service deletes an old key with its reply. From now on, a \
                                 request with that key looks like a new purchase.";

pub(crate) const REPLAY: &str = "The service finds the key in its database and sends the stored \
                                 reply. This request charges nothing.";

pub(crate) const ORDER_SKIPPED: &str = "The same OrderPaid arrives a second time. The warehouse \
                                        recognizes the charge and only acknowledges it.";

pub(crate) const ORDER_SHIPPED_AGAIN: &str =
    "The same OrderPaid arrives a second time. The warehouse ships a second parcel.";

pub(crate) const RELAY: &str = "OrderPaid was saved in the outbox, so it has survived the crash. \
                                The restarted service finds it there and sends it to the \
                                warehouse.";

pub(crate) fn purchase_name(purchase: OpId) -> String {
    format!("purchase {}", purchase.number)
}

/// Whether another attempt could follow the one with this number.
fn can_retry(settings: &Idempotency, attempt: u32) -> bool {
    settings.is_on(Line::Retry) && attempt < settings.attempts
}

/// Returns " for purchase 2", or nothing for a purchase without a name.
pub(crate) fn for_purchase(name: Option<String>) -> String {
    name.map_or(String::new(), |name| format!(" for {name}"))
}

pub(crate) fn pay(settings: &Idempotency) -> &'static str {
    if settings.keys {
        "Ana's phone creates an idempotency key for this purchase and saves it. The request \
         carries that key."
    } else {
        "Ana's phone asks the service to charge $40. The request carries no key, so the service \
         cannot recognize a repeat."
    }
}

pub(crate) fn attempts(settings: &Idempotency) -> String {
    if settings.attempts == 1 {
        return "Ana's phone makes only 1 attempt, so no retry can charge her twice. But if the \
                request or its reply is lost, she never learns the result."
            .to_string();
    }
    let limit = format!(
        "Ana's phone makes at most {} attempts, and the last one may come {} after the first.",
        settings.attempts,
        settings.retry_window()
    );
    match settings.short_ttl() {
        Some(ttl) => {
            format!("{limit} A key is kept for only {ttl}, so a late retry may be charged again.")
        }
        None => limit,
    }
}

pub(crate) fn lost_reply(name: Option<String>) -> String {
    format!(
        "The card has been charged{}, but a “Paid” reply is lost on its way to Ana's phone. The \
         service does not notice that.",
        for_purchase(name)
    )
}

/// Describes the wait before a retry, which lasts at most `longest`.
pub(crate) fn backoff(backoff: Backoff, longest: Span) -> String {
    match backoff {
        Backoff::None => {
            "There is no backoff, so Ana's phone does not wait before a retry. That is \
                          fastest for Ana, but an overloaded service would get no time to recover."
                .to_string()
        }
        Backoff::Doubling => format!(
            "Ana's phone waits exactly {longest} before a retry. Further waits would double, up to \
             8\u{a0}s (exponential backoff). Nothing is random, so phones that fail together \
             also retry together."
        ),
        Backoff::Jitter => format!(
            "Ana's phone waits a random time of up to {longest} before a retry (jitter). That \
             keeps phones that fail together from all retrying at the same moment."
        ),
    }
}

pub(crate) fn twice(settings: &Idempotency) -> &'static str {
    if settings.keys {
        "The service did not recognize a repeated request, so it charges a second $40 for the same \
         purchase."
    } else {
        "Without a key, a repeated request looks like a new purchase. So the service charges a \
         second $40 for the same purchase."
    }
}

pub(crate) fn busy() -> String {
    format!(
        "The service runs {WORKERS} requests at a time and answers “Busy” to any others. A \
         rejected phone keeps waiting until its timeout."
    )
}

pub(crate) fn running(settings: &Idempotency) -> &'static str {
    if settings.is_on(Line::Replay) {
        "No reply is stored yet, but the key is marked as running. The service answers “Still \
         running” and starts nothing."
    } else {
        "The key is marked as running, so the service answers “Still running” and starts nothing."
    }
}

pub(crate) fn charge(settings: &Idempotency) -> &'static str {
    if !settings.keys {
        "The service saves a charge of $40 in its database."
    } else if settings.is_on(Line::Atomic) {
        "The service saves the charge, the key and the reply in one transaction. A crash cannot \
         separate them."
    } else {
        "The service saves the charge. Its key needs a second write, which takes 20\u{a0}ms."
    }
}

pub(crate) fn retry(settings: &Idempotency, name: Option<String>) -> String {
    let key = match settings {
        _ if !settings.keys => "",
        _ if settings.is_on(Line::SameKey) => ", with the same key",
        _ => ", with a new key",
    };
    let for_it = if name.is_some() { " for it" } else { "" };
    format!(
        "Ana's phone has not heard “Paid”{}, and it cannot know whether her card was \
         charged{for_it}. It sends the request again{key}.",
        for_purchase(name)
    )
}

pub(crate) fn give_up(name: Option<String>) -> String {
    format!(
        "Ana's phone sends no more requests{} and shows “Result unknown”. From the phone, a lost \
         request and a lost reply look the same.",
        for_purchase(name)
    )
}

pub(crate) fn confirmed(
    settings: &Idempotency,
    name: Option<String>,
    attempt: u32,
    charges: usize,
) -> String {
    let times = match charges {
        1 => "once".to_string(),
        count => format!("{count} times"),
    };
    let reacts = match name {
        _ if !can_retry(settings, attempt) => format!("shows “Paid”{}", for_purchase(name)),
        Some(name) => format!("stops retrying {name}"),
        None => "stops retrying".to_string(),
    };
    format!("Ana's phone {reacts}. So far, this purchase has been charged {times}.")
}
