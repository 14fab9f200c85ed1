//! The rules of the challenges. Each challenge has a file with its rules for safety and for
//! convergence, and `progress.rs` decides which requests must be answered.
//!
//! A rule must hold for every run that a link can describe, because learners and the shrinker edit
//! runs freely. It may use only what a client can observe, or the state that the task names.

mod charge_once;
mod election;
mod failure_detector;
mod fenced_lease;
mod gossip;
mod like_counter;
mod order_numbers;
mod own_writes;
mod progress;
mod register;
mod replicated_log;
mod ship_once;
mod transfer;
mod watch;

pub(crate) use fenced_lease::stored;
pub(crate) use watch::Watch;

use crate::challenge::Challenge;
use crate::guarantees::WELL_FORMED;
use crate::history::{Exhibit, History, Outcome, Request, Violation};
use crate::json;
use crate::texts::phrases::{clock, quantity};
use serde_json::Value;

pub(crate) type Ruling = Result<(), Violation>;

/// Step limit of one search for a linearization. A history that needs more counts as valid.
const SEARCH_STEPS: u32 = 100_000;

/// Judges a request that has just ended.
pub(crate) fn ended(history: &History, request: &Request) -> Ruling {
    match request.outcome {
        Outcome::Answered(_) => {
            safety(history, request)?;
            let is_calm = history.faults.is_calm(history.challenge.spec().grace, request.began);
            if is_calm { convergence(history, request) } else { Ok(()) }
        }
        Outcome::Refused => {
            had_no_effect(history, request)?;
            progress::unanswered(history, request)
        }
        Outcome::Open | Outcome::TimedOut => progress::unanswered(history, request),
    }
}

/// Judges a request that has missed the deadline for a prompt answer.
pub(crate) fn overdue(history: &History, id: u32) -> Ruling {
    history.request(id).map_or(Ok(()), |request| progress::prompt(history, request))
}

/// Judges a further answer to a request.
pub(crate) fn repeated(history: &History, id: u32, outcome: &Outcome) -> Ruling {
    let Some(first) = history.request(id).filter(|it| it.outcome != Outcome::TimedOut) else {
        return Ok(());
    };
    let again = Request { outcome: outcome.clone(), ended: Some(history.now), ..first.clone() };
    match history.challenge {
        Challenge::ChargeOnce => charge_once::repeated(history, first, &again),
        Challenge::ReplicatedLog if again.is_confirmed() => replicated_log::safety(history, &again),
        _ => Ok(()),
    }
}

/// Judges the servers' current state in a challenge without clients.
pub(crate) fn watched(history: &History) -> Ruling {
    match history.challenge {
        Challenge::FailureDetector => failure_detector::suspicions(history),
        Challenge::Election => election::agreement(history),
        _ => Ok(()),
    }
}

/// Returns the assumption of the challenge that a new request breaks, if any.
pub(crate) fn unexpected_request(history: &History, request: &Request) -> Option<&'static str> {
    let mut earlier = history.of_kind(request.kind);
    let (field, why) = match request.kind {
        "post" => ("text", "the same text was posted twice"),
        "save" => ("address", "the same address was saved twice"),
        "record" => ("price", "the same price was sent twice"),
        "append" => ("entry", "the same entry was sent twice"),
        "pay" => {
            let is_changed = |it: &Request| {
                it.fields["key"] == request.fields["key"] && it.fields != request.fields
            };
            return earlier.any(is_changed).then_some("one key was used for two amounts");
        }
        _ => return None,
    };
    earlier.any(|it| it.fields[field] == request.fields[field]).then_some(why)
}

/// Judges a successful answer by the rules that hold whatever the faults.
fn safety(history: &History, request: &Request) -> Ruling {
    match (history.challenge, request.kind) {
        (Challenge::OrderNumbers, _) => order_numbers::safety(history, request),
        (Challenge::ChargeOnce, "pay") => charge_once::receipt(history, request),
        (Challenge::ChargeOnce, _) => charge_once::total(history, request),
        (Challenge::ShipOnce, "shipped") => ship_once::safety(history, request),
        (Challenge::LikeCounter, "count") => like_counter::safety(history, request),
        (Challenge::Gossip, "read") => gossip::safety(history, request),
        (Challenge::OwnWrites, "load") => own_writes::safety(history, request),
        (Challenge::FencedLease, _) => fenced_lease::confirmed(history, request),
        (Challenge::Register, "read") => register::safety(history, request),
        (Challenge::Transfer, _) => transfer::safety(history, request),
        (Challenge::ReplicatedLog, _) => replicated_log::safety(history, request),
        _ => Ok(()),
    }
}

/// Judges whether an answer in a calm period is up to date.
fn convergence(history: &History, request: &Request) -> Ruling {
    match (history.challenge, request.kind) {
        (Challenge::ShipOnce, "shipped") => ship_once::convergence(history, request),
        (Challenge::LikeCounter, "count") => like_counter::convergence(history, request),
        (Challenge::Gossip, "read") => gossip::convergence(history, request),
        (Challenge::OwnWrites, "load") => own_writes::convergence(history, request),
        _ => Ok(()),
    }
}

/// Judges the earlier answers again, because they may show the effect of a refused request.
fn had_no_effect(history: &History, refused: &Request) -> Ruling {
    if history.challenge.spec().requests.first().is_none_or(|it| it.verb != refused.kind) {
        return Ok(());
    }
    if history.challenge == Challenge::FencedLease {
        return fenced_lease::refused(history, refused);
    }
    let is_witness = |it: &&Request| it.is_confirmed() && it.order.1 > refused.order.0;
    let ruling = history.requests.iter().filter(is_witness).try_for_each(|it| safety(history, it));
    ruling.map_err(|violation| {
        let title = "A refused request had an effect".to_string();
        let label = label(history, refused, "was refused");
        Violation { title, ..violation }.showing([Exhibit { label, ..asked(history, refused) }])
    })
}

/// Returns a field of an answer in the required form, which `form` describes: "a whole number".
fn required<'r, T>(
    history: &History,
    request: &'r Request,
    (name, form): (&str, &str),
    convert: impl FnOnce(&'r Value) -> Option<T>,
) -> Result<T, Violation> {
    request.answer(name).and_then(convert).ok_or_else(|| {
        let text = format!("The answer to {} needs the field {name}, with {form}.", request.kind);
        let shown = got(history, request, name);
        Violation::new(WELL_FORMED, "An answer has the wrong form", &text).showing([shown])
    })
}

fn whole_number(history: &History, request: &Request, name: &str) -> Result<i64, Violation> {
    required(history, request, (name, "a whole number"), Value::as_i64)
}

fn array<'r>(
    history: &History,
    request: &'r Request,
    name: &str,
) -> Result<&'r [Value], Violation> {
    required(history, request, (name, "an array"), |value| value.as_array().map(Vec::as_slice))
}

/// Returns the items of a field of an answer that has already been judged.
fn items<'r>(request: &'r Request, name: &str) -> &'r [Value] {
    request.answer(name).and_then(Value::as_array).map_or(&[], Vec::as_slice)
}

/// Returns the first item that occurs a second time.
fn first_repeat(items: &[Value]) -> Option<&Value> {
    (0..items.len()).find(|at| items[..*at].contains(&items[*at])).map(|at| &items[at])
}

fn server_of(history: &History, request: &Request) -> &'static str {
    history.challenge.name_of(request.server)
}

fn label(history: &History, request: &Request, verb: &str) -> String {
    let time = clock(request.ended.unwrap_or(request.began));
    format!("At {time}, {} {verb}", history.challenge.name_of(request.client))
}

/// Returns the exhibit of a field of an answer.
fn got(history: &History, request: &Request, name: &str) -> Exhibit {
    let value = match (&request.outcome, request.answer(name)) {
        (Outcome::Refused, _) => "a refusal".to_string(),
        (_, Some(value)) => quantity(history.challenge, name, value),
        (_, None) => format!("no {name}"),
    };
    Exhibit { label: label(history, request, "got"), value, request: Some(request.id) }
}

/// Returns the exhibit of a request as it was sent.
fn asked(history: &History, request: &Request) -> Exhibit {
    let value = match json::show_fields(&request.text).as_str() {
        "{}" => request.kind.to_string(),
        fields => format!("{} {fields}", request.kind),
    };
    let client = history.challenge.name_of(request.client);
    let label = format!("At {}, {client} sent", clock(request.began));
    Exhibit { label, value, request: Some(request.id) }
}

/// Returns the exhibit of a request that has succeeded.
fn confirmed(history: &History, request: &Request) -> Exhibit {
    Exhibit { label: label(history, request, "completed"), ..asked(history, request) }
}
