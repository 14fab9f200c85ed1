//! Formats a selected node, event or message as text for a link, and parses that text.
//!
//! `B` is a node, and `event.12` is an event. `A-B.3` is the third message from A to B. If that
//! message was duplicated, `A-B.3.2` is the duplicate.

use crate::reducer::stale_ids::exists;
use lesson::run::Trace;
use lesson::run::trace::Message;
use view::Target;

/// Formats `target` for a link. The text is empty if the run has no such node or message.
pub fn text(trace: &Trace, target: Target) -> String {
    match target {
        Target::Node(_) | Target::Message(_) if !exists(trace, target) => String::new(),
        Target::Node(node) => trace.cast[node.index()].code.clone(),
        Target::Event(event) => format!("event.{event}"),
        Target::Message(at) => {
            let message = &trace.messages[at as usize];
            let earlier = trace.messages[..at as usize].iter();
            let copies = earlier.filter(|other| other.name == message.name).count();
            let name = message_name(trace, message);
            match copies {
                0 => name,
                _ => format!("{name}.{}", copies + 1),
            }
        }
    }
}

/// Returns a message's name as used in interventions: `A-B.3`.
pub fn message_name(trace: &Trace, message: &Message) -> String {
    let code = |node: sim::time::NodeId| trace.cast[node.index()].code.as_str();
    let name = &message.name;
    format!("{}-{}.{}", code(name.from), code(name.to), name.ordinal)
}

/// Parses `text` as a node, event or message of this run.
pub fn read(trace: &Trace, text: &str) -> Option<Target> {
    if let Some(node) = trace.node_by_code(text) {
        return Some(Target::Node(node));
    }
    if let Some(event) = text.strip_prefix("event.") {
        let event: u32 = event.parse().ok()?;
        return (event <= trace.last()).then_some(Target::Event(event));
    }
    let (ends, rest) = text.split_once('.')?;
    let (ordinal, copy) = rest.split_once('.').unwrap_or((rest, "1"));
    let (from, to) = ends.split_once('-')?;
    let (from, to) = (trace.node_by_code(from)?, trace.node_by_code(to)?);
    let (ordinal, copy): (u32, usize) = (ordinal.parse().ok()?, copy.parse().ok()?);
    let is_named = |message: &Message| {
        message.name.from == from && message.name.to == to && message.name.ordinal == ordinal
    };
    let mut all = (0..).zip(&trace.messages);
    let mut same = all.by_ref().filter(|(_, message)| is_named(message));
    same.nth(copy.checked_sub(1)?).map(|(at, _)| Target::Message(at))
}
