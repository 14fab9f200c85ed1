//! Finds the cause of a failure in which something took effect twice: the call in which a server
//! handled the same message again. A client sees the wrong answer only later.

use crate::guarantees::{
    ATOMIC, CHARGED_ONCE, IN_ORDER, LOGGED_ONCE, NO_EXTRA, ONE_RECEIPT, PRICED_ONCE, REAL_POSTS,
};
use crate::heartbeats::notable_events;
use crate::inspect::{FirstViolation, HandlerReport, handler_report_at};
use crate::json;
use crate::protocol::{ChallengeProtocol, Message, Note, Trigger};
use crate::requests::{IDEMPOTENCY_KEY, RequestKind};
use crate::texts::phrases::clock;
use lesson::run::Trace;
use script::Warning;
use sim::SortedSet;

/// The guarantees that a repeated effect breaks.
const AT_MOST_ONCE: [&str; 8] =
    [ONE_RECEIPT, CHARGED_ONCE, IN_ORDER, NO_EXTRA, REAL_POSTS, PRICED_ONCE, ATOMIC, LOGGED_ONCE];

/// A call that changed a server's state for a message that had done so before.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RepeatedHandling {
    pub event: u32,
    /// A sentence such as "Server A handled the same pay again."
    pub summary: String,
    /// The change, at the line that made it.
    pub warning: Warning,
}

/// Returns the first repeat that can have caused `failure`. `source` is the code of the run.
pub fn repeat_causing(
    trace: &Trace,
    failure: &FirstViolation,
    source: &str,
) -> Option<RepeatedHandling> {
    if !AT_MOST_ONCE.contains(&failure.violation.guarantee) {
        return None;
    }
    let event = first_repeat(trace, failure.detection_event)?;
    let step = handler_report_at(trace, event)?;
    let (line, change) = first_change(&step, source)?;
    let summary = format!("{} handled the same {} again.", step.server_name, step.handler_name);
    let time = clock(trace.record(event).time);
    let text = format!("At {time}, the same {} took effect again: {change}", step.handler_name);
    Some(RepeatedHandling {
        event,
        summary,
        warning: Warning { line, text: text.into(), is_routine: false },
    })
}

fn first_repeat(trace: &Trace, last: u32) -> Option<u32> {
    let notable = notable_events(trace);
    trace.with_shot::<ChallengeProtocol, _>(last, |protocol, shot| {
        let requests = protocol.challenge.spec().requests;
        let mut applied = SortedSet::new();
        shot.notes().iter().find_map(|(event, node, note)| {
            let Note::Handled(call) = note else { return None };
            let Trigger::Message { from, message } = &call.trigger else { return None };
            let has_effect = call.changes_disk || call.changes_memory;
            let is_repeat =
                has_effect && !applied.insert((*node, *from, identity(requests, message)));
            (is_repeat && notable.binary_search(event).is_ok()).then_some(*event)
        })
    })?
}

/// Returns what two copies of `message` share. Requests with one key may have different ids.
fn identity(requests: &[RequestKind], message: &Message) -> Message {
    let request = requests.iter().find(|it| *it.verb == *message.kind);
    let has_key = request.is_some_and(|it| it.args.iter().any(|arg| arg.label == IDEMPOTENCY_KEY));
    match json::parse(&message.fields).get(IDEMPOTENCY_KEY).filter(|_| has_key) {
        Some(key) => Message { fields: key.to_string().into(), ..message.clone() },
        None => message.clone(),
    }
}

/// Returns the change that comes first in the handler of `step`, with its line. The engine does not
/// report such lines, so this is the statement that begins with the changed field, or else the
/// handler's first line.
fn first_change<'s>(step: &'s HandlerReport, source: &str) -> Option<(u32, &'s String)> {
    let (first, last) = step.line_range?;
    let mut lines = (1..).zip(source.lines()).filter(|(line, _)| (first..=last).contains(line));
    let found = lines.find_map(|(line, text)| {
        let change = step.changes.iter().find(|change| field(change) == field(text))?;
        Some((line, change))
    });
    found.or(step.changes.first().map(|change| (first, change)))
}

/// Returns the first two names in `text`, such as `disk` and `total`.
fn field(text: &str) -> Vec<&str> {
    text.trim_start().split(|it: char| !it.is_alphanumeric() && it != '_').take(2).collect()
}
