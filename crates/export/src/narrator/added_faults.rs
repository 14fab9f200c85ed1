//! Tells the faults that the reader has added to a chapter, all in one text.

use super::faults::{cut, loss};
use crate::lesson::text::in_sentence;
use crate::live::duration;
use crate::run::fault_kinds::FaultKind;
use crate::run::trace::{Actor, Ending, Message, Stretch, StretchKind, Trace};
use crate::sim::fault::MessageName;
use crate::sim::sorted::sort_by_key;
use crate::sim::time::Span;

/// Maximum number of faults that get a sentence.
const TOLD_MAX: usize = 3;

/// A fault or a repair of the reader.
pub struct AddedFault {
    /// The event that injects it.
    pub event: u32,
    /// The message that it hits, which may be sent only later.
    pub message: Option<MessageName>,
}

/// Returns the event at which the first of `faults` takes effect, and sentences about them all.
/// Each time counts from the fault before it.
pub fn added_faults(trace: &Trace, faults: &[AddedFault]) -> Option<(u32, String)> {
    let mut all: Vec<_> = faults.iter().map(|fault| (fault, tell(trace, fault))).collect();
    sort_by_key(&mut all, |(_, (event, _))| *event);
    let (_, (first, opening)) = all.first()?;
    let mut sentences = vec![opening.clone()];
    for pair in all.windows(2).take(TOLD_MAX - 1) {
        let (previous, (since, _)) = &pair[0];
        let (fault, (event, text)) = &pair[1];
        let wait = trace.record(*event).time.since(trace.record(*since).time);
        let is_sequel = fault.message == previous.message && delivers(trace, fault);
        sentences.push(after(trace, wait, if is_sequel { "It is delivered." } else { text }));
    }
    if all.len() > TOLD_MAX {
        sentences.push(format!("You have added {} more.", all.len() - TOLD_MAX));
    }
    Some((*first, sentences.join(" ")))
}

fn after(trace: &Trace, wait: Span, sentence: &str) -> String {
    let mut sentence = sentence.to_string();
    if wait == Span(0) {
        return sentence;
    }
    let starts_with_name = trace.cast.iter().any(|actor| sentence.starts_with(&actor.name));
    if !starts_with_name && let Some(initial) = sentence.get_mut(..1) {
        initial.make_ascii_lowercase();
    }
    format!("After {}, {sentence}", duration(wait))
}

/// Returns the message that `fault` hits, unless it came too late or the message is never sent.
fn target<'t>(trace: &'t Trace, fault: &AddedFault) -> Option<&'t Message> {
    let is_void = trace.acts.iter().any(|act| act.event == Some(fault.event) && act.void.is_some());
    trace.letters.iter().find(|message| Some(message.name) == fault.message).filter(|_| !is_void)
}

/// Whether `fault` makes a message reach its receiver.
fn delivers(trace: &Trace, fault: &AddedFault) -> bool {
    trace.fault_kind(fault.event) == Some(FaultKind::Delivery)
        && target(trace, fault).is_some_and(|it| matches!(it.ending, Ending::Arrived(_)))
}

/// Returns the event at which `fault` takes effect, and its sentences.
fn tell(trace: &Trace, fault: &AddedFault) -> (u32, String) {
    let (event, record) = (fault.event, trace.record(fault.event));
    let message = target(trace, fault);
    let told = match (trace.fault_kind(event), record.node) {
        (Some(FaultKind::Crash), Some(node)) => {
            let outage = stretch(trace, event, |kind| *kind == StretchKind::Down(node));
            outage.map(|it| (it.from, lasting(&trace.machine(node), it, "crashes", "stays down")))
        }
        (Some(FaultKind::Pause), Some(node)) => {
            let pause = stretch(trace, event, |kind| *kind == StretchKind::Paused(node));
            pause.map(|it| (it.from, lasting(&trace.machine(node), it, "pauses", "never resumes")))
        }
        (Some(FaultKind::Split | FaultKind::Cut), _) => {
            let split = stretch(trace, event, |kind| matches!(kind, StretchKind::Cut(_)));
            let lasts = split.is_some_and(|split| split.to.is_none());
            let remark = if lasts { " That is never repaired." } else { "" };
            Some((event, cut(trace, event) + remark))
        }
        (Some(kind), _) => message.and_then(|message| message_fault(trace, kind, message, event)),
        (None, _) => None,
    };
    let (event, text) = told.unwrap_or_else(|| (event, record.text.clone()));
    (event, with_articles(trace, text))
}

/// Turns the names that are roles into nouns: "Database crashes" into "The database crashes".
fn with_articles(trace: &Trace, mut text: String) -> String {
    for name in trace.cast.iter().filter(|actor| is_role(actor)).map(|actor| actor.name.as_str()) {
        let namesakes = trace.cast.iter().filter(|actor| actor.name.starts_with(name));
        if namesakes.count() > 1 {
            continue;
        }
        let noun = name.to_ascii_lowercase();
        if let Some(rest) = text.strip_prefix(name) {
            text = format!("The {noun}{rest}");
        }
        for word in ["from", "to"] {
            text = text.replace(&format!(" {word} {name} "), &format!(" {word} the {noun} "));
        }
    }
    text
}

/// Whether the node's name is a common noun, like "Failover manager" and unlike "Ana" or "Node A".
fn is_role(actor: &Actor) -> bool {
    if actor.name.contains(' ') {
        return actor.name.chars().skip(1).all(|letter| letter == ' ' || letter.is_lowercase());
    }
    actor.kind.starts_with(&actor.name.to_ascii_lowercase())
}

/// Returns the first stretch of this kind from `event` on.
fn stretch(trace: &Trace, event: u32, is_kind: impl Fn(&StretchKind) -> bool) -> Option<&Stretch> {
    trace.stretches.iter().find(|stretch| stretch.from >= event && is_kind(&stretch.kind))
}

fn lasting(name: &str, stretch: &Stretch, begins: &str, lasts: &str) -> String {
    match stretch.to {
        Some(_) => format!("{name} {begins}."),
        None => format!("{name} {begins} and {lasts}."),
    }
}

fn message_fault(
    trace: &Trace,
    kind: FaultKind,
    message: &Message,
    event: u32,
) -> Option<(u32, String)> {
    let event = event.max(message.sent_by);
    let fate = match (kind, message.ending) {
        (FaultKind::Loss, Ending::Lost(lost, _)) => return Some((lost, loss(trace, message))),
        (FaultKind::Duplicate, _) => "is sent twice",
        (FaultKind::Delay, _) if message.held == Some(trace.record(event).time) => "is held back",
        (FaultKind::Delay, _) => "is delayed",
        (FaultKind::Delivery, Ending::Arrived(_)) if message.held.is_some() => "is delivered",
        (FaultKind::Delivery, Ending::Arrived(_)) => "is delivered early",
        (FaultKind::Delivery, _) => "is sent on, but not received",
        _ => return None,
    };
    let (from, to) = (trace.name(message.name.from), trace.name(message.name.to));
    let title = in_sentence(trace.message_title(message));
    Some((event, format!("A message from {from} to {to} {fate}: {title}.")))
}
