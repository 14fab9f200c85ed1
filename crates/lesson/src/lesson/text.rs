//! The sentences that all patterns share: default event captions ("B receives …"), descriptions of
//! faults ("the network splits"), and linearizability verdicts. Helpers form plurals, capitalize
//! text, and keep a vector such as `[1, 0]` on one line.
//!
//! The functions only format the facts that they are given. Text that is specific to a pattern is
//! in that pattern's `text` module.

use super::Caption;
use super::cuts::describe_cut;
use crate::caption;
use crate::link::node_info::NodeInfo;
use sim::fault::{Fault, Intervention, MessageFault, MessageName};
use sim::machines::DevicesByNodeKind;
use sim::protocol::Protocol;
use sim::time::{NodeId, Percent, Span};
use std::fmt::Display;

// Events.

/// The caption of the first event of every run.
pub(crate) const START: &str = "The cluster starts.";

/// Returns the title of a message for use inside a sentence: quoted if it has its own punctuation,
/// unless it already contains quotes.
pub fn quote_title_if_needed(title: &str) -> String {
    let has_punctuation = title.contains([':', '?']) || title.contains(", ");
    if has_punctuation && !title.contains('“') {
        format!("“{title}”")
    } else {
        title.to_string()
    }
}

/// Returns the name that the cast gives a node.
pub(crate) fn node_name(id: NodeId, cast: &[NodeInfo]) -> Caption {
    Caption::node(id, cast[id.index()].name.clone())
}

/// Returns the caption for a delivered message.
pub(crate) fn message_delivered(message: &dyn Display, from: Caption, to: Caption) -> Caption {
    caption!("{to} receives {message} from {from}.")
}

/// Returns the caption for a lost message.
pub(crate) fn message_lost(
    message: &dyn Display,
    from: Caption,
    to: Caption,
    why: &'static str,
) -> Caption {
    caption!("{message} from {from} to {to} is lost: {why}.")
}

/// Returns the caption for a timer that fires.
pub(crate) fn timer_fired(node: Caption, timer: &dyn Display) -> Caption {
    caption!("{node}: {timer}.")
}

/// Returns the caption for a completed fsync.
pub(crate) fn fsync_completed(node: Caption) -> Caption {
    caption!("The forced write of {node} is on disk.")
}

/// Returns the caption for a client command. If the command had no effect, `no_effect` is the
/// reason.
pub fn command_issued(
    node: Caption,
    command: &dyn Display,
    no_effect: Option<&'static str>,
) -> Caption {
    with_effect(caption!("{node} is asked: {command}"), no_effect)
}

/// Turns the description of an intervention into a sentence. If the intervention had no effect,
/// `no_effect` is the reason, which is appended.
pub(crate) fn with_effect(description: Caption, no_effect: Option<&'static str>) -> Caption {
    match no_effect {
        None => description.sentence(),
        Some(why) => caption!("{description}. It has no effect: {why}").sentence(),
    }
}

/// Returns the sentence that is appended when a node crashes in the middle of a step. `recipients`
/// has one node for each message that the node sent before the crash.
pub(crate) fn crashes_mid_step(
    node: NodeId,
    recipients: &[NodeId],
    cast: &[NodeInfo],
    devices: DevicesByNodeKind,
) -> Caption {
    let when = match recipients {
        [] => caption!("before it sends anything"),
        [one] if *one == node => caption!("after one message to itself"),
        [one] => caption!("after one message to {}", node_name(*one, cast)),
        all => caption!("after {} messages", all.len()),
    };
    let machine = Caption::node(node, cast[node.index()].machine(devices));
    caption!("{machine} crashes in the middle of it, {when}.")
}

/// Rewords a sentence about a message that a crash may have prevented: "It sends" becomes "It is
/// about to send". `verbs` are in the third person, or passive, such as "is sent".
pub(crate) fn as_intention(sentence: String, verbs: &[&str]) -> String {
    verbs.iter().fold(sentence, |sentence, verb| {
        let infinitive = match (verb.strip_prefix("is "), verb.strip_suffix("ies")) {
            (Some(participle), _) => format!("be {participle}"),
            (None, Some(stem)) => format!("{stem}y"),
            (None, None) => verb.strip_suffix('s').unwrap_or(verb).to_string(),
        };
        sentence.replacen(&format!(" {verb} "), &format!(" is about to {infinitive} "), 1)
    })
}

/// Formats a count with a regular plural: `1 row`, `2 rows`.
pub fn pluralize(count: impl Into<u64>, noun: &str) -> String {
    match count.into() {
        1 => format!("1 {noun}"),
        count => format!("{count} {noun}s"),
    }
}

/// Splits `text` into pieces. The flag is true for a piece in square brackets, such as the vector
/// `[1, 0]`, which must not be wrapped across lines. A vector that is too long for a narrow column
/// counts as ordinary text.
pub fn split_bracketed_spans(text: &str) -> Vec<(&str, bool)> {
    const LENGTH_MAX: usize = 36;
    let (mut pieces, mut start) = (Vec::new(), 0);
    for (close, _) in text.match_indices(']') {
        let Some(open) = text[start..close].rfind('[').map(|at| start + at) else { continue };
        let vector = &text[open..=close];
        if vector.chars().count() <= LENGTH_MAX {
            pieces.extend([(&text[start..open], false), (vector, true)]);
            start = close + 1;
        }
    }
    pieces.push((&text[start..], false));
    pieces.retain(|(piece, _)| !piece.is_empty());
    pieces
}

/// Capitalizes the first character if it is a Latin-1 letter. This leaves symbols such as φ
/// unchanged, and keeps the Unicode case tables out of the page's WebAssembly.
pub fn capitalize(text: &str) -> String {
    let mut chars = text.chars();
    chars.next().map(capital).into_iter().chain(chars).collect()
}

pub(super) fn capital(letter: char) -> char {
    match u8::try_from(letter) {
        Ok(small @ (b'a'..=b'z' | 0xe0..=0xf6 | 0xf8..=0xfe)) => char::from(small - 0x20),
        _ => letter,
    }
}

// Linearizability verdicts.

/// Returns the reason that a history is not linearizable. `operations` is a set of operations for
/// which no valid order exists.
pub fn not_linearizable_reason(operations: &[String]) -> String {
    format!("no order explains: {}", operations.join("; "))
}

/// Returns the reason that a history of more than `max` operations is not checked.
pub fn history_too_long_reason(max: usize) -> String {
    format!("only histories of up to {max} operations are judged")
}

/// The reason that a history with many concurrent operations is not checked.
pub const TOO_CONCURRENT_REASON: &str =
    "so many operations overlap that not every order could be tried";

// Interventions.

/// Describes an intervention: "Clinic E crashes".
pub fn describe_intervention<P: Protocol>(
    intervention: &Intervention<P>,
    cast: &[NodeInfo],
) -> String {
    match intervention {
        Intervention::Command(node, command) => describe_command(*node, command, cast),
        Intervention::Fault(fault) => describe_fault(P::devices_by_node_kind(), fault, cast).text(),
        Intervention::MessageFault(message, message_fault) => {
            describe_message_fault(*message, *message_fault, cast).text()
        }
    }
}

fn describe_command(node: NodeId, command: &dyn Display, cast: &[NodeInfo]) -> String {
    format!("{}: {command}", cast[node.index()].name)
}

/// Describes a message fault.
pub(crate) fn describe_message_fault(
    message: MessageName,
    fault: MessageFault,
    cast: &[NodeInfo],
) -> Caption {
    message_fault(numbered(message), message, fault, cast, ["is", "takes"])
}

/// Describes a fault for a message that has not been sent yet, and may never be.
pub(crate) fn describe_future_message_fault(
    message: MessageName,
    fault: MessageFault,
    cast: &[NodeInfo],
) -> Caption {
    message_fault(numbered(message), message, fault, cast, ["will be", "will take"])
}

/// Describes a fault of the message with this `title`.
pub fn describe_titled_message_fault(
    title: &str,
    message: MessageName,
    fault: MessageFault,
    cast: &[NodeInfo],
) -> String {
    let title = caption!("“{}”", Caption::value(&title));
    message_fault(title, message, fault, cast, ["is", "takes"]).text()
}

fn numbered(message: MessageName) -> Caption {
    caption!("message {}", message.ordinal)
}

fn message_fault(
    message: Caption,
    MessageName { from, to, .. }: MessageName,
    message_fault: MessageFault,
    cast: &[NodeInfo],
    [is, takes]: [&'static str; 2],
) -> Caption {
    let name = |id: NodeId| node_name(id, cast);
    let subject = caption!("{message} from {} to {} {is}", name(from), name(to));
    match message_fault {
        MessageFault::Drop => caption!("{subject} dropped"),
        MessageFault::Duplicate => caption!("{subject} sent twice"),
        MessageFault::Hold => caption!("{subject} held"),
        MessageFault::Deliver => caption!("{subject} delivered at once"),
        MessageFault::Delay(span) => caption!("{subject} slow: it {takes} {span}"),
    }
}

/// Describes a fault in a pattern whose people have these `devices`.
pub(crate) fn describe_fault(
    devices: DevicesByNodeKind,
    fault: &Fault,
    cast: &[NodeInfo],
) -> Caption {
    let name = |id: &NodeId| node_name(*id, cast);
    let machine = |id: &NodeId| Caption::node(*id, cast[id.index()].machine(devices));
    match fault {
        Fault::Crash(node) => caption!("{} crashes", machine(node)),
        Fault::CrashAfter(node, 0) => {
            caption!("{} will crash before its next message", machine(node))
        }
        Fault::CrashAfter(node, 1) => {
            caption!("{} will crash after sending one more message", machine(node))
        }
        Fault::CrashAfter(node, k) => {
            caption!("{} will crash after sending {k} more messages", machine(node))
        }
        Fault::Restart(node) => caption!("{} restarts", machine(node)),
        Fault::Pause(node) => caption!("{} pauses", machine(node)),
        Fault::Resume(node) => caption!("{} resumes", machine(node)),
        Fault::Cut(pairs) => describe_cut(pairs, pairs, cast),
        Fault::Heal => caption!("all connections work again"),
        Fault::Clock(node, offset_us, rate_ppm) => {
            let sign = if *offset_us < 0 { "−" } else { "+" };
            let offset = Span(offset_us.unsigned_abs());
            let percent = Percent(*rate_ppm);
            caption!("{}'s clock is set to {sign}{offset} and {percent} speed", name(node))
        }
        Fault::Disk(node, Some(span)) => {
            let takes = if span.0 == 0 { caption!("no time") } else { Caption::value(span) };
            caption!("{}'s disk changes speed: a write takes {takes}", name(node))
        }
        Fault::Disk(node, None) => caption!("{}'s disk is as fast as usual again", name(node)),
    }
}
