//! Decides whether a request that was refused or not answered had to succeed.

use super::{Ruling, asked, got, server_of};
use crate::guarantees::ANSWERS;
use crate::history::{Exhibit, History, Outcome, Request, Violation};
use crate::protocol::{PATIENCE, PROMPT};
use crate::texts::phrases::clock;
use sim::{Span, Status};

/// A request is alone if no other is sent within this time of it.
const ALONE: Span = Span::ms(250);

type Condition = fn(&History, &Request) -> bool;

/// The requests that must succeed.
#[derive(Copy, Clone)]
pub(crate) enum Progress {
    /// A running server answers every request promptly, whatever the faults.
    Always,
    /// A request that meets the condition succeeds in a calm period.
    WhenCalm(Condition),
    /// Like `WhenCalm`. A request that meets the second condition is answered promptly, for the
    /// given reason.
    Both(Condition, Condition, &'static str),
}

/// Judges a request that ended without success.
pub(super) fn unanswered(history: &History, request: &Request) -> Ruling {
    prompt(history, request)?;
    let grace = history.grace();
    let (Progress::WhenCalm(is_easy) | Progress::Both(is_easy, ..)) =
        history.challenge.judge().rules().progress
    else {
        return Ok(());
    };
    let is_bound = history.faults.is_calm(grace, request.began)
        && is_reachable(history, request)
        && is_easy(history, request);
    if !is_bound {
        return Ok(());
    }
    let server = server_of(history, request);
    let challenge = history.challenge;
    let down = challenge.servers().find(|it| history.faults.status(*it) == Status::Down);
    let without = down.map(|it| format!(", even without {}", challenge.node_name(it)));
    let text = format!(
        "{server} was running, and there had been no new fault for {grace}, so this request had to \
         succeed{}.",
        without.unwrap_or_default()
    );
    Err(violation(history, request, &text, PATIENCE))
}

/// Judges a request that has not succeeded by the deadline for a prompt answer.
pub(super) fn prompt(history: &History, request: &Request) -> Ruling {
    let reason = match history.challenge.judge().rules().progress {
        Progress::Always => "even if it cannot reach the others",
        Progress::Both(_, is_urgent, reason) if is_urgent(history, request) => reason,
        _ => return Ok(()),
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

/// Returns the number of other requests that were sent within `span` of `request`.
pub(crate) fn others_within(history: &History, request: &Request, span: Span) -> usize {
    let is_near = |it: &&Request| it.began.0.abs_diff(request.began.0) <= span.0;
    history.requests.iter().filter(is_near).count() - 1
}

pub(crate) fn is_alone(history: &History, request: &Request) -> bool {
    others_within(history, request, ALONE) == 0
}

fn violation(history: &History, request: &Request, text: &str, deadline: Span) -> Violation {
    let server = server_of(history, request);
    let (title, outcome) = if request.outcome == Outcome::Refused {
        (format!("{server} refused a request"), got(history, request, ""))
    } else {
        let client = history.challenge.node_name(request.client);
        let label = format!("At {}, {client} had", clock(history.now));
        let value = format!("no answer after {deadline}");
        (format!("{server} did not answer"), Exhibit { label, value, request: Some(request.id) })
    };
    Violation::new(ANSWERS, &title, text).showing([asked(history, request), outcome])
}
