//! Text in drawings: width estimates, truncation, and labels for tooltips and screen readers.

use super::ring::log_strip;
use super::shapes::Target;
use crate::lesson::inspect::has_groups;
use crate::lesson::{Card, Cell, Tone};
use crate::run::trace::{Ending, Message, MessageRole, RecordKind, StretchKind, Trace};
use crate::sim::simulation::Loss;
use crate::sim::time::{NodeId, Time};
use crate::sim::world::Status;

#[doc(hidden)]
pub use crate::compat::renamed::view_labels::*;

/// The smallest font size in a drawing.
pub const SMALL: f64 = 12.0;

/// A typeface, for estimating text widths.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Face {
    /// The proportional face, for prose.
    Sans,
    /// The monospace face, for versions, clocks and times.
    Mono,
}

/// Estimates the width of `text` at font size `size`, erring on the wide side.
pub fn text_width(text: &str, size: f64, face: Face) -> f64 {
    text.chars().map(|c| char_width(c, face)).sum::<f64>() * size
}

fn char_width(c: char, face: Face) -> f64 {
    match (face, c) {
        // East Asian characters and emoji are one em wide in either typeface.
        (_, '\u{1100}'..='\u{115f}' | '\u{2e80}'..='\u{ffdc}' | '\u{1f000}'..) => 1.0,
        (Face::Mono, _) => 0.61,
        // Widths in em, measured on DejaVu Sans, the widest of the page's fallback fonts.
        (Face::Sans, 'i' | 'j' | 'l' | '\'' | '|') => 0.29,
        (Face::Sans, 'f' | 'r' | 't' | '.' | ',' | ':' | ';' | ' ' | '-' | '(' | ')') => 0.40,
        (Face::Sans, 'm' | 'w' | 'M' | 'W' | '…' | '→' | '“' | '”') => 0.98,
        (Face::Sans, 'A'..='Z') => 0.70,
        (Face::Sans, _) => 0.63,
    }
}

/// Rounds `time` to three significant digits, for short labels.
pub fn rounded(time: Time) -> Time {
    let mut unit = 1;
    while time.0 / unit >= 1_000 {
        unit *= 10;
    }
    Time((time.0 + unit / 2) / unit * unit)
}

/// Truncates `text` with an ellipsis so that it is at most `width` wide.
pub fn fit(text: &str, width: f64, size: f64, face: Face) -> String {
    if text_width(text, size, face) <= width {
        return text.to_string();
    }
    let mut room = width - char_width('…', face) * size;
    let mut out = String::new();
    for c in text.chars() {
        room -= char_width(c, face) * size;
        if room < 0.0 {
            break;
        }
        out.push(c);
    }
    let out = out.trim_end();
    if out.is_empty() {
        return String::new();
    }
    format!("{out}…")
}

/// Returns an event's label: "event 9, 20.6ms: Clinic A receives ACK v2 from Clinic B."
pub fn event(trace: &Trace, event: u32) -> String {
    let record = trace.record(event);
    let clock = trace.clock_text(event).map_or(String::new(), |clock| format!(" Clock {clock}."));
    let time = if trace.is_timed() { format!(", {}", record.time) } else { String::new() };
    format!("event {event}{time}: {}{clock}", record.text)
}

/// Returns a message's name, such as "ACK v2 from Clinic B to Clinic A". Copies are marked as such.
fn message_name(trace: &Trace, message: &Message) -> String {
    let (from, to) = (trace.name(message.name.from), trace.name(message.name.to));
    let to = match message.name.from == message.name.to {
        true => "itself",
        false => to,
    };
    let copy = match message.copy_of {
        Some(_) => " (a copy)",
        None => "",
    };
    format!("{}{copy} from {from} to {to}", trace.message_title(message))
}

/// Returns a message's label, including its outcome: "ACK v2 from Clinic B to Clinic A, sent 13 ms,
/// arrives 10 ms later".
pub fn message_label(trace: &Trace, message: &Message) -> String {
    let name = message_name(trace, message);
    if !trace.is_timed() {
        return name;
    }
    let held = match message.held {
        Some(time) => format!(", held by hand at {time}"),
        None => String::new(),
    };
    // Report the latency instead of the end time, which could round to the same text as the send
    // time.
    let later = |event: u32| trace.record(event).time.since(message.sent);
    let end = match message.ending {
        Ending::Arrived(event) => format!("arrives {} later", later(event)),
        Ending::Lost(event, why) => format!("lost {} later: {}", later(event), loss(why)),
        Ending::Open(Some(due)) => format!("due {due}, after the end of the run"),
        Ending::Open(None) => "never delivered in this run".to_string(),
    };
    format!("{name}, sent {}{held}, {end}", message.sent)
}

/// Returns a message's label as of `now`, without revealing its outcome. `is_waiting` is true if
/// the message is waiting for a paused receiver.
pub fn message_label_so_far(
    trace: &Trace,
    message: &Message,
    now: Time,
    is_waiting: bool,
) -> String {
    let name = message_name(trace, message);
    let state = match message.held {
        Some(held) if held <= now => format!("held by hand since {held}"),
        _ if is_waiting => format!("waiting until {} goes on", trace.name(message.name.to)),
        _ => "on its way".to_string(),
    };
    format!("{name}, sent {}, {state}", message.sent)
}

/// Describes why a message was lost.
pub fn loss(loss: Loss) -> &'static str {
    match loss {
        Loss::Weather => "the network lost it",
        Loss::Cut => "the connection is cut",
        Loss::Down => "the receiver is down",
        Loss::Dropped => "dropped by hand",
    }
}

/// Returns a node's label, such as "Clinic A, v2: Allergy: penicillin". For a crashed or paused
/// node, it includes `since`, the time at which the node stopped.
pub fn node(trace: &Trace, node: NodeId, card: &Card, status: Status, since: Time) -> String {
    let name = trace.name(node);
    let summary = match status {
        Status::Down => return format!("{name}, crashed at {since}"),
        Status::Paused => format!("{name}, paused at {since}, {}: {}", card.badge, card.line),
        Status::Up if card.badge.is_empty() => format!("{name}: {}", card.line),
        Status::Up => format!("{name}, {}: {}", card.badge, card.line),
    };
    if !card.marks.is_empty() || has_groups(&card.cells) {
        return summary + &log_strip::accessible_label(&card.cells, &card.marks);
    }
    let cell = |cell: &Cell| format!("; {} {}", cell.label, cell.value);
    let cells: String = card.cells.iter().map(cell).collect();
    summary + &cells
}

/// Returns the time at which `node` crashed or paused, if it is still stopped at event `at`.
pub fn stopped_at(trace: &Trace, node: NodeId, at: u32) -> Option<Time> {
    let stops_node = |kind: &StretchKind| match kind {
        StretchKind::Down(of) | StretchKind::Paused(of) => *of == node,
        StretchKind::Skewed(_) | StretchKind::Slow(_) | StretchKind::Cut(_) => false,
    };
    let open = |from: u32, to: Option<u32>| from <= at && to.is_none_or(|to| to > at);
    let mut all = trace.stretches.iter().rev();
    let stretch =
        all.find(|stretch| stops_node(&stretch.kind) && open(stretch.from, stretch.to))?;
    Some(trace.record(stretch.from).time)
}

/// Returns the CSS class of a message's role.
pub fn look_class(role: MessageRole) -> &'static str {
    match role {
        MessageRole::Request => "look-request",
        MessageRole::Answer => "look-answer",
        MessageRole::Question => "look-question",
    }
}

/// Returns the CSS class of a tone.
pub fn tone_class(tone: Tone) -> &'static str {
    match tone {
        Tone::Plain => "tone-plain",
        Tone::Active => "tone-active",
        Tone::Good => "tone-good",
        Tone::Warn => "tone-warn",
        Tone::Bad => "tone-bad",
    }
}

/// Returns the CSS class of an event kind.
pub fn kind_class(kind: RecordKind) -> &'static str {
    match kind {
        RecordKind::Start => "kind-start",
        RecordKind::Deliver => "kind-deliver",
        RecordKind::Lost => "kind-lost",
        RecordKind::Timer => "kind-timer",
        RecordKind::Forced => "kind-forced",
        RecordKind::Command => "kind-command",
        RecordKind::Fault => "kind-fault",
        RecordKind::Fate => "kind-fate",
    }
}

/// Appends the classes `selected` and `hovered` if they apply to `target`.
pub fn mark_target(
    class: &mut String,
    target: Target,
    selected: Option<Target>,
    hovered: Option<Target>,
) {
    if selected == Some(target) {
        class.push_str(" selected");
    }
    if hovered == Some(target) {
        class.push_str(" hovered");
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_is_truncated_to_its_width() {
        let fits = |text: &str, width| fit(text, width, 10.0, Face::Mono);
        assert_eq!(fits("v2", 20.0), "v2");
        assert_eq!(fits("a longer word", 40.0), "a lon…");
        assert_eq!(fits("two words", 31.0), "two…");
        assert_eq!(fits("anything", 3.0), "");
        assert_eq!(fits("記録記録", 30.0), "記録…");
    }
}
