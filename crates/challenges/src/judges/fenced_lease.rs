//! Fenced lease: the store's history only grows, has each price once, and has every confirmed one.

use super::{Ruling, asked, first_repeat, label};
use crate::guarantees::{ONLY_GROWS, PRICE_KEPT, PRICED_ONCE};
use crate::history::{Exhibit, History, Outcome, Request, Violation};
use crate::json::show;
use crate::sim::NodeId;
use crate::texts::phrases::clock;
use serde_json::Value;

/// Judges a write that is about to replace the store's prices.
pub(crate) fn stored(history: &History, worker: NodeId, written: &Value) -> Ruling {
    let (worker, prices) = (history.challenge.name_of(worker), list(written));
    let is_real = |price: &Value| {
        let mut accepted = history.requests.iter().filter(|it| it.outcome != Outcome::Refused);
        accepted.any(|request| request.fields["price"] == *price)
    };
    let violation = if !prices.starts_with(list(&history.prices)) {
        let text = format!("The history that {worker} wrote does not begin with the stored one.");
        Violation::new(ONLY_GROWS, "A write erased a price", &text)
    } else if let Some(price) = first_repeat(prices) {
        let text = format!("The price ${} was sent only once.", show(price));
        Violation::new(PRICED_ONCE, "A price was added twice", &text)
    } else if let Some(price) = prices.iter().find(|price| !is_real(price)) {
        let text = format!("No accepted request has the price {}.", show(price));
        Violation::new(PRICED_ONCE, "The store got an invented price", &text)
    } else {
        return Ok(());
    };
    let label = format!("At {}, {worker} wrote the prices", clock(history.now));
    Err(violation
        .showing([in_store(history), Exhibit { label, value: show(written), request: None }]))
}

pub(super) fn confirmed(history: &History, record: &Request) -> Ruling {
    if is_stored(history, record) {
        return Ok(());
    }
    let text = "A worker may confirm a price only after the store has accepted it.";
    let violation = Violation::new(PRICE_KEPT, "A confirmed price is not in the store", text);
    Err(violation.showing([super::confirmed(history, record), in_store(history)]))
}

pub(super) fn refused(history: &History, record: &Request) -> Ruling {
    if !is_stored(history, record) {
        return Ok(());
    }
    let text = "A refusal promises that the price is never stored.";
    let refusal =
        Exhibit { label: label(history, record, "was refused"), ..asked(history, record) };
    let violation = Violation::new(PRICED_ONCE, "A refused request had an effect", text);
    Err(violation.showing([in_store(history), refusal]))
}

fn list(prices: &Value) -> &[Value] {
    prices.as_array().map_or(&[], Vec::as_slice)
}

fn is_stored(history: &History, record: &Request) -> bool {
    list(&history.prices).contains(&record.fields["price"])
}

fn in_store(history: &History) -> Exhibit {
    Exhibit {
        label: "The store held the prices".to_string(),
        value: show(&history.prices),
        request: None,
    }
}
