//! Decides whether a request that was refused or not answered had to succeed.

use super::{Ruling, asked, got, server_of, transfer};
use crate::challenge::Challenge;
use crate::guarantees::ANSWERS;
use crate::history::{Exhibit, History, Outcome, Request, Violation};
use crate::protocol::{PATIENCE, PROMPT};
use crate::sim::{Span, Status};
use crate::texts::phrases::clock;

/// A request is alone if no other is sent within this time of it.
const ALONE: Span = Span::ms(250);

/// Judges a request that ended without success.
pub(super) fn unanswered(history: &History, request: &Request) -> Ruling {
    prompt(history, request)?;
    let grace = history.challenge.spec().grace;
    let is_bound = !history.challenge.always_answers()
        && history.faults.is_calm(grace, request.began)
        && is_reachable(history, request)
        && is_easy(history, request);
    if !is_bound {
        return Ok(());
    }
    let server = server_of(history, request);
    let challenge = history.challenge;
    let down = challenge.servers().find(|it| history.faults.status(*it) == Status::Down);
    let without = down.map(|it| format!(", even without {}", challenge.name_of(it)));
    let text = format!(
        "{server} was running, and there had been no new fault for {grace}, so this request had to \
         succeed{}.",
        without.unwrap_or_default()
    );
    Err(violation(history, request, &text, PATIENCE))
}

/// Judges a request that has not succeeded by the deadline for a prompt answer.
pub(super) fn prompt(history: &History, request: &Request) -> Ruling {
    let reason = if history.challenge.always_answers() {
        "even if it cannot reach the others"
    } else if transfer::is_settled(history, request) {
        "because no transfer was in progress"
    } else {
        return Ok(());
    };
    if !is_reachable(history, request) {
        return Ok(());
    }
    let server = server_of(history, request);
    let text = format!("{server} was running, so it had to answer within {PROMPT}, {reason}.");
    Err(violation(history, request, &text, PROMPT))
}

fn is_reachable(history: &History, request: &Request) -> bool {
    history.faults.has_run_since(request.server, request.began)
        && history.faults.has_reached(request.client, request.began)
}

/// Whether `request` meets the challenge's further conditions for success in a calm period.
fn is_easy(history: &History, request: &Request) -> bool {
    let distances = history.requests.iter().filter(|other| other.id != request.id);
    let distances = distances.map(|other| Span(other.began.0.abs_diff(request.began.0)));
    let is_alone = || distances.clone().all(|distance| distance > ALONE);
    let grace = history.challenge.spec().grace;
    match history.challenge {
        Challenge::FencedLease => distances.clone().filter(|it| *it < grace).count() <= 1,
        Challenge::Transfer => is_alone() && transfer::is_easy(history, request),
        // The start counts as a fault, because there is no leader yet.
        Challenge::ReplicatedLog => is_alone() && request.began.0 >= grace.0,
        _ => true,
    }
}

fn violation(history: &History, request: &Request, text: &str, deadline: Span) -> Violation {
    let server = server_of(history, request);
    let (title, outcome) = if request.outcome == Outcome::Refused {
        (format!("{server} refused a request"), got(history, request, ""))
    } else {
        let client = history.challenge.name_of(request.client);
        let label = format!("At {}, {client} had", clock(history.now));
        let value = format!("no answer after {deadline}");
        (format!("{server} did not answer"), Exhibit { label, value, request: Some(request.id) })
    };
    Violation::new(ANSWERS, &title, text).showing([asked(history, request), outcome])
}
