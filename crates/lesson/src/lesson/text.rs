//! The sentences that all patterns share: default event captions ("B receives …"), descriptions of
//! faults ("the network splits"), and linearizability verdicts. Helpers form plurals, capitalize
//! text, and keep a vector such as `[1, 0]` on one line.
//!
//! The functions only format the facts that they are given. Text that is specific to a pattern is
//! in that pattern's `text` module.

use super::cuts::describe_cut;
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

/// Returns the caption for a delivered message.
pub fn message_delivered(message: &dyn Display, from: &str, to: &str) -> String {
    format!("{to} receives {message} from {from}.")
}

/// Returns the caption for a lost message.
pub(crate) fn message_lost(message: &dyn Display, from: &str, to: &str, why: &str) -> String {
    format!("{message} from {from} to {to} is lost: {why}.")
}

/// Returns the caption for a timer that fires.
pub fn timer_fired(node: &str, timer: &dyn Display) -> String {
    format!("{node}: {timer}.")
}

/// Returns the caption for a completed fsync.
pub fn fsync_completed(node: &str) -> String {
    format!("The forced write of {node} is on disk.")
}

/// Returns the caption for a client command. If the command had no effect, `no_effect` is the
/// reason.
pub fn command_issued(node: &str, command: &dyn Display, no_effect: Option<&str>) -> String {
    with_effect(format!("{node} is asked: {command}"), no_effect)
}

/// Turns the description of an intervention into a sentence. If the intervention had no effect,
/// `no_effect` is the reason, which is appended.
pub(crate) fn with_effect(description: String, no_effect: Option<&str>) -> String {
    match no_effect {
        None => format!("{}.", capitalize(&description)),
        Some(why) => format!("{}. It has no effect: {why}.", capitalize(&description)),
    }
}

/// Returns the sentence that is appended when a node crashes in the middle of a step. `recipients`
/// has one name for each message that the node sent before the crash.
pub(crate) fn crashes_mid_step(node: &str, recipients: &[&str]) -> String {
    let when = match recipients {
        [] => "before it sends anything".to_string(),
        [one] if *one == node => "after one message to itself".to_string(),
        [one] => format!("after one message to {one}"),
        all => format!("after {} messages", all.len()),
    };
    format!("{node} crashes in the middle of it, {when}.")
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
    let to_upper = |letter: char| match u8::try_from(letter) {
        Ok(small @ (b'a'..=b'z' | 0xe0..=0xf6 | 0xf8..=0xfe)) => char::from(small - 0x20),
        _ => letter,
    };
    let mut chars = text.chars();
    chars.next().map(to_upper).into_iter().chain(chars).collect()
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
        Intervention::Fault(fault) => describe_fault(P::devices_by_node_kind(), fault, cast),
        Intervention::MessageFault(message, message_fault) => {
            describe_message_fault(*message, *message_fault, cast)
        }
    }
}

fn describe_command(node: NodeId, command: &dyn Display, cast: &[NodeInfo]) -> String {
    format!("{}: {command}", cast[node.index()].name)
}

/// Describes a message fault.
pub fn describe_message_fault(
    message: MessageName,
    fault: MessageFault,
    cast: &[NodeInfo],
) -> String {
    message_fault(message, fault, cast, ["is", "takes"])
}

/// Describes a fault for a message that has not been sent yet, and may never be.
pub(crate) fn describe_future_message_fault(
    message: MessageName,
    fault: MessageFault,
    cast: &[NodeInfo],
) -> String {
    message_fault(message, fault, cast, ["will be", "will take"])
}

fn message_fault(
    MessageName { from, to, ordinal }: MessageName,
    message_fault: MessageFault,
    cast: &[NodeInfo],
    [is, takes]: [&str; 2],
) -> String {
    let name = |id: NodeId| cast[id.index()].name.as_str();
    let subject = format!("message {ordinal} from {} to {} {is}", name(from), name(to));
    match message_fault {
        MessageFault::Drop => format!("{subject} dropped"),
        MessageFault::Duplicate => format!("{subject} sent twice"),
        MessageFault::Hold => format!("{subject} held"),
        MessageFault::Deliver => format!("{subject} delivered at once"),
        MessageFault::Delay(span) => format!("{subject} slow: it {takes} {span}"),
    }
}

/// Describes a fault in a pattern whose people have these `devices`.
pub(crate) fn describe_fault(
    devices: DevicesByNodeKind,
    fault: &Fault,
    cast: &[NodeInfo],
) -> String {
    let name = |id: &NodeId| cast[id.index()].name.as_str();
    let machine = |id: &NodeId| cast[id.index()].machine(devices);
    match fault {
        Fault::Crash(node) => format!("{} crashes", machine(node)),
        Fault::CrashAfter(node, 0) => {
            format!("{} will crash before its next message", machine(node))
        }
        Fault::CrashAfter(node, 1) => {
            format!("{} will crash after sending one more message", machine(node))
        }
        Fault::CrashAfter(node, k) => {
            format!("{} will crash after sending {k} more messages", machine(node))
        }
        Fault::Restart(node) => format!("{} restarts", machine(node)),
        Fault::Pause(node) => format!("{} pauses", machine(node)),
        Fault::Resume(node) => format!("{} resumes", machine(node)),
        Fault::Cut(pairs) => describe_cut(pairs, pairs, cast),
        Fault::Heal => "all connections work again".to_string(),
        Fault::Clock(node, offset_us, rate_ppm) => {
            let sign = if *offset_us < 0 { "−" } else { "+" };
            let offset = Span(offset_us.unsigned_abs());
            let percent = Percent(*rate_ppm);
            format!("{}'s clock is set to {sign}{offset} and {percent} speed", name(node))
        }
        Fault::Disk(node, Some(span)) => {
            let takes = if span.0 == 0 { "no time".to_string() } else { span.to_string() };
            format!("{}'s disk changes speed: a write takes {takes}", name(node))
        }
        Fault::Disk(node, None) => format!("{}'s disk is as fast as usual again", name(node)),
    }
}
