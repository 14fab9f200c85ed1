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
pub fn added_faults(trace: &Trace, faults: &[AddedFault]) -> Option<(u32, String)> {
    let mut all: Vec<(u32, String)> = faults.iter().map(|fault| tell(trace, fault)).collect();
    sort_by_key(&mut all, |(event, _)| *event);
    let ((first, opening), later) = all.split_first()?;
    let mut sentences = vec![opening.clone()];
    for (event, sentence) in later.iter().take(TOLD_MAX - 1) {
        let wait = trace.record(*event).time.since(trace.record(*first).time);
        let sentence = sentence.clone();
        sentences.push(if wait == Span(0) { sentence } else { after(wait, &sentence) });
    }
    if all.len() > TOLD_MAX {
        sentences.push(format!("You have added {} more.", all.len() - TOLD_MAX));
    }
    Some((*first, sentences.join(" ")))
}

fn after(wait: Span, sentence: &str) -> String {
    let articles = [("The ", "the "), ("A ", "a "), ("All ", "all ")];
    let lowered = articles.iter().find_map(|(upper, lower)| {
        sentence.strip_prefix(upper).map(|rest| format!("{lower}{rest}"))
    });
    format!("After {}, {}", duration(wait), lowered.as_deref().unwrap_or(sentence))
}

/// Returns the event at which `fault` takes effect, and its sentences.
fn tell(trace: &Trace, fault: &AddedFault) -> (u32, String) {
    let (event, record) = (fault.event, trace.record(fault.event));
    let message = trace.letters.iter().find(|message| Some(message.name) == fault.message);
    let told = match (trace.fault_kind(event), record.node) {
        (Some(FaultKind::Crash), Some(node)) => {
            let outage = stretch(trace, event, |kind| *kind == StretchKind::Down(node));
            outage.map(|it| (it.from, lasting(trace.name(node), it, "crashes", "stays down")))
        }
        (Some(FaultKind::Pause), Some(node)) => {
            let pause = stretch(trace, event, |kind| *kind == StretchKind::Paused(node));
            pause.map(|it| (it.from, lasting(trace.name(node), it, "pauses", "never resumes")))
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
    let fate = match (kind, message.ending) {
        (FaultKind::Loss, Ending::Lost(lost, _)) => return Some((lost, loss(trace, message))),
        (FaultKind::Duplicate, _) => "is sent twice",
        (FaultKind::Delay, _) if message.held.is_some() => "is held back",
        (FaultKind::Delay, _) => "is delayed",
        _ => return None,
    };
    let (from, to) = (trace.name(message.name.from), trace.name(message.name.to));
    let title = in_sentence(trace.message_title(message));
    Some((event.max(message.sent_by), format!("A message from {from} to {to} {fate}: {title}.")))
}
