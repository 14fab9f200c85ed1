//! Finds the messages that arrive in place of one that a fault has stopped or held up.

use super::fault_texts::{FaultTexts, NAMED_MAX};
use super::impact::{arrival, keeps_state};
use lesson::kit::words::{english_list, number_in_words};
use lesson::live::duration;
use lesson::run::Trace;
use lesson::run::trace::{Message, MessageRole, Record, RecordKind};
use sim::time::NodeId;

/// Returns a clause about the substitute of `missed`, if it has one.
pub(super) fn substitute(texts: FaultTexts, baseline: &Trace, missed: &Message) -> Option<String> {
    let deadline = arrival(missed).unwrap_or(u32::MAX);
    let is_sooner = |it: &&Message| arrival(it).is_some_and(|event| event < deadline);
    let originals = texts.trace.messages.iter().filter(|it| it.copy_of.is_none());
    let arrived: Vec<&Message> = originals.filter(is_sooner).collect();
    repetition(texts.trace, baseline, missed, &arrived)
        .or_else(|| other_replies(texts.trace, baseline, missed, &arrived))
        .or_else(|| needless(texts, baseline, missed))
        .or_else(|| other_receivers(texts, missed, &arrived))
        .or_else(|| only_noted(texts, baseline, missed))
}

/// Finds a retry, or the next periodic message. A look-alike may serve another request.
fn repetition(
    trace: &Trace,
    baseline: &Trace,
    missed: &Message,
    arrived: &[&Message],
) -> Option<String> {
    let is_alike = |run: &Trace, it: &Message| {
        (it.name.from, it.name.to) == (missed.name.from, missed.name.to)
            && run.message_title(it) == trace.message_title(missed)
    };
    let count_in = |run: &Trace| run.messages.iter().filter(|it| is_alike(run, it)).count();
    let follows_a_timer = |it: &Message| {
        let mut recent = causes(trace, it).take_while(|record| record.time > missed.sent_at);
        recent.any(|record| record.kind == RecordKind::Timer)
    };
    let next = arrived.iter().find(|it| is_alike(trace, it) && follows_a_timer(it))?;
    let gap = duration(next.sent_at.since(missed.sent_at));
    let is_extra = count_in(trace) > count_in(baseline);
    if is_extra && next.label == missed.label {
        return Some(format!("the same message is sent again {gap} later and arrives"));
    }
    let is_periodic =
        next.is_routine || causes(trace, next).all(|it| it.kind != RecordKind::Command);
    (is_extra || is_periodic).then(|| format!("another one follows {gap} later and arrives"))
}

/// Returns the events that have led to `message`, the latest first.
fn causes<'t>(trace: &'t Trace, message: &Message) -> impl Iterator<Item = &'t Record> + use<'t> {
    let earlier = |event: &u32| trace.record(*event).cause.filter(|cause| cause < event);
    std::iter::successors(Some(message.send_event), earlier).map(|event| trace.record(event))
}

/// Returns the event at which `missed` arrives in `baseline`, if that leads to no further step.
fn quiet_arrival(baseline: &Trace, missed: &Message) -> Option<u32> {
    let is_same = |it: &&Message| it.name == missed.name && it.label == missed.label;
    let event = arrival(baseline.messages.iter().find(is_same)?)?;
    let has_effect = !baseline.record(event).sent.is_empty()
        || baseline.records.iter().any(|record| record.cause == Some(event));
    (!has_effect).then_some(event)
}

/// Says so if a message that never arrives would have led to no further step, like most ACKs. A
/// request may only wait in line, so any later message back may be its reply.
fn only_noted(texts: FaultTexts, baseline: &Trace, missed: &Message) -> Option<String> {
    let event = quiet_arrival(baseline, missed).filter(|_| arrival(missed).is_none())?;
    let may_be_reply = |it: &Message| {
        it.send_event > event && (it.name.to, it.name.from) == (missed.name.from, missed.name.to)
    };
    if missed.role != MessageRole::Answer && baseline.messages.iter().any(may_be_reply) {
        return None;
    }
    let receiver = texts.noun_for_node(missed.name.to);
    Some(format!("{receiver} would only have noted it, and sent nothing in response"))
}

/// Says so if the message has no effect where it does arrive.
fn needless(texts: FaultTexts, baseline: &Trace, missed: &Message) -> Option<String> {
    let is_needless = keeps_state(baseline, missed.name.to, quiet_arrival(baseline, missed)?);
    let receiver = texts.noun_for_node(missed.name.to);
    is_needless.then(|| format!("it would not have changed what {receiver} stores"))
}

fn other_receivers(texts: FaultTexts, missed: &Message, arrived: &[&Message]) -> Option<String> {
    let same =
        arrived.iter().filter(|it| it.send_event == missed.send_event && it.label == missed.label);
    let others = same.map(|it| it.name.to).filter(|node| *node != missed.name.to);
    let names: Vec<String> = others.map(|node| texts.noun_for_node(node)).collect();
    match names.len() {
        0 => None,
        1..=NAMED_MAX => Some(format!("the same message gets through to {}", english_list(&names))),
        count => {
            Some(format!("the same message gets through to {} others", number_in_words(count)))
        }
    }
}

fn other_replies(
    trace: &Trace,
    baseline: &Trace,
    missed: &Message,
    arrived: &[&Message],
) -> Option<String> {
    let request = request_of(trace, missed)?;
    let others = arrived.iter().filter(|it| it.name.from != missed.name.from);
    let others = others.filter(|it| request_of(trace, it).as_ref() == Some(&request));
    // Replies stand in for each other only if the receiver acts on them, as on a quorum.
    let is_acted_on = |reply: &Message| {
        let record = arrival(reply).map(|event| trace.record(event));
        record.is_some_and(|it| !it.notes.is_empty() || !it.sent.is_empty())
    };
    let is_pooled = others.clone().any(|reply| is_acted_on(reply));
    match others.count() {
        0 => None,
        _ if !is_pooled && quiet_arrival(baseline, missed).is_some() => None,
        _ if !goes_on(trace, baseline, missed.name.to) => {
            Some("the run reaches the same results in another way".to_string())
        }
        1 => Some("another reply to the same request gets through".to_string()),
        count => {
            Some(format!("{} other replies to that request get through", number_in_words(count)))
        }
    }
}

/// Whether `node` still sends every kind of message that it sends in `baseline`.
fn goes_on(trace: &Trace, baseline: &Trace, node: NodeId) -> bool {
    let is_own = |it: &&Message| it.name.from == node;
    baseline.messages.iter().filter(is_own).all(|usual| {
        let title = baseline.message_title(usual);
        trace.messages.iter().filter(is_own).any(|it| trace.message_title(it) == title)
    })
}

/// Identifies the request to which `reply` responds, by the event that has sent it and its title.
/// One event may send different requests.
fn request_of(trace: &Trace, reply: &Message) -> Option<(u32, String)> {
    let mut step = trace.record(reply.send_event);
    if step.kind == RecordKind::Fsynced {
        step = trace.record(step.cause?);
    }
    let request = &trace.messages[step.message? as usize];
    (request.name.from == reply.name.to)
        .then(|| (request.send_event, trace.message_title(request).to_string()))
}
