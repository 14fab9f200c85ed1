//! Finds the messages that arrive in place of one that a fault has stopped or held up.

use crate::kit::words::{listed, spelled};
use crate::live::duration;
use crate::run::Trace;
use crate::run::trace::{Message, RecordKind};
use crate::story::changed::fault_texts::{FaultTexts, NAMED_MAX};
use crate::story::changed::impact::arrival;

/// Returns a clause that begins with ", but", or nothing if `missed` has no substitute.
pub(super) fn substitute(texts: FaultTexts, missed: &Message) -> String {
    let deadline = arrival(missed).unwrap_or(u32::MAX);
    let is_sooner = |it: &&Message| arrival(it).is_some_and(|event| event < deadline);
    let originals = texts.trace.letters.iter().filter(|it| it.copy_of.is_none());
    let arrived: Vec<&Message> = originals.filter(is_sooner).collect();
    let clause = repetition(texts, missed, &arrived)
        .or_else(|| other_receivers(texts, missed, &arrived))
        .or_else(|| other_replies(texts.trace, missed, &arrived));
    clause.map(|clause| format!(", but {clause}")).unwrap_or_default()
}

fn repetition(texts: FaultTexts, missed: &Message, arrived: &[&Message]) -> Option<String> {
    let trace = texts.trace;
    let next = arrived.iter().find(|it| {
        (it.name.from, it.name.to) == (missed.name.from, missed.name.to)
            && it.sent > missed.sent
            && trace.message_title(it) == trace.message_title(missed)
            && follows_a_timer(trace, it, missed.sent_by)
    })?;
    let gap = duration(next.sent.since(missed.sent));
    if next.label == missed.label {
        return Some(format!("the same message is sent again {gap} later and arrives"));
    }
    Some(format!("another one follows {gap} later and arrives"))
}

/// Whether a timer after the event `since` has led to `message`. Otherwise it is no retry, and
/// belongs to another request.
fn follows_a_timer(trace: &Trace, message: &Message, since: u32) -> bool {
    let earlier = |event: &u32| trace.record(*event).cause.filter(|cause| cause < event);
    let causes = std::iter::successors(Some(message.sent_by), earlier);
    let kinds = causes.take_while(|event| *event > since).map(|event| trace.record(event).kind);
    let origin =
        kinds.filter(|kind| matches!(kind, RecordKind::Timer | RecordKind::Command)).last();
    origin == Some(RecordKind::Timer)
}

fn other_receivers(texts: FaultTexts, missed: &Message, arrived: &[&Message]) -> Option<String> {
    let same = arrived.iter().filter(|it| it.sent_by == missed.sent_by && it.label == missed.label);
    let others = same.map(|it| it.name.to).filter(|node| *node != missed.name.to);
    let names: Vec<String> = others.map(|node| texts.noun(node)).collect();
    match names.len() {
        0 => None,
        1..=NAMED_MAX => Some(format!("the same message gets through to {}", listed(&names))),
        count => Some(format!("the same message gets through to {} others", spelled(count))),
    }
}

fn other_replies(trace: &Trace, missed: &Message, arrived: &[&Message]) -> Option<String> {
    let asked = asked_at(trace, missed)?;
    let others = arrived.iter().filter(|it| it.name.from != missed.name.from);
    match others.filter(|it| asked_at(trace, it) == Some(asked)).count() {
        0 => None,
        1 => Some("another reply to the same request gets through".to_string()),
        count => Some(format!("{} other replies to that request get through", spelled(count))),
    }
}

/// Returns the event that has sent the message to which `reply` responds.
fn asked_at(trace: &Trace, reply: &Message) -> Option<u32> {
    let mut step = trace.record(reply.sent_by);
    if step.kind == RecordKind::Forced {
        step = trace.record(step.cause?);
    }
    let request = &trace.letters[step.message? as usize];
    (request.name.from == reply.name.to).then_some(request.sent_by)
}
