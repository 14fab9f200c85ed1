//! The text of the tooltips and screen reader labels for events, messages and nodes. For example, a
//! message's label says when it was sent, and whether it arrived, is held or was lost, and why.

use super::ring::log_strip;
use lesson::Card;
use lesson::inspect::has_groups;
use lesson::run::trace::{FaultIntervalKind, Message, MessageOutcome, Trace};
use sim::simulation::LossReason;
use sim::time::{NodeId, Time};
use sim::world::Status;

pub use super::css_classes::{kind_class, push_selection_classes, role_class, tone_class};
pub use super::text_width::{FONT_SIZE_MIN, Face, text_width, truncate_to_width};

/// Rounds `time` to three significant digits, for short labels.
pub fn rounded(time: Time) -> Time {
    let mut unit = 1;
    while time.0 / unit >= 1_000 {
        unit *= 10;
    }
    Time(time.0.saturating_add(unit / 2) / unit * unit)
}

/// Returns an event's label: "event 9, 20.6ms: Clinic A receives ACK v2 from Clinic B."
pub fn event_label(trace: &Trace, event: u32) -> String {
    let record = trace.record(event);
    let clock = trace.clock_text(event).map_or(String::new(), |clock| format!(" Clock {clock}."));
    let time = if trace.is_timed() { format!(", {}", record.time) } else { String::new() };
    format!("event {event}{time}: {}{clock}", record.text)
}

/// Returns a message's name, such as "ACK v2 from Clinic B to Clinic A". A duplicate that the
/// network made is marked "(a copy)".
fn message_name(trace: &Trace, message: &Message) -> String {
    let (from, to) = (trace.name(message.name.from), trace.name(message.name.to));
    let to = if message.name.from == message.name.to { "itself" } else { to };
    let copy = match message.copy_of {
        Some(_) => " (a copy)",
        None => "",
    };
    format!("{}{copy} from {from} to {to}", trace.message_title(message))
}

/// Returns a message's label, including its outcome: "ACK v2 from Clinic B to Clinic A, sent 13 ms,
/// arrives 10 ms later". If the trace has no times, the label is only the message's name.
pub fn message_label(trace: &Trace, message: &Message) -> String {
    let name = message_name(trace, message);
    if !trace.is_timed() {
        return name;
    }
    let held = match message.held_at {
        Some(time) => format!(", held by hand at {time}"),
        None => String::new(),
    };
    // Report the latency instead of the end time, which could round to the same text as the send
    // time.
    let later = |event: u32| trace.record(event).time.since(message.sent_at);
    let end = match message.outcome {
        MessageOutcome::Arrived(event) => format!("arrives {} later", later(event)),
        MessageOutcome::Lost(event, why) => {
            format!("lost {} later: {}", later(event), loss_reason_text(why))
        }
        MessageOutcome::InFlight(Some(due)) => format!("due {due}, after the end of the run"),
        MessageOutcome::InFlight(None) => "never delivered in this run".to_string(),
    };
    format!("{name}, sent {}{held}, {end}", message.sent_at)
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
    let state = match message.held_at {
        Some(held) if held <= now => format!("held by hand since {held}"),
        _ if is_waiting => format!("waiting until {} goes on", trace.name(message.name.to)),
        _ => "on its way".to_string(),
    };
    format!("{name}, sent {}, {state}", message.sent_at)
}

/// Describes why a message was lost.
pub fn loss_reason_text(loss: LossReason) -> &'static str {
    match loss {
        LossReason::Random => "the network lost it",
        LossReason::LinkCut => "the connection is cut",
        LossReason::ReceiverDown => "the receiver is down",
        LossReason::Dropped => "dropped by hand",
    }
}

/// Returns the label of every node in a scene of event `at`. A node's label is the first sentence
/// of the scene's `summary` that starts with its name, or else the line on its card.
pub fn scene_node_labels(trace: &Trace, at: u32, summary: &str) -> Vec<String> {
    let mut sentences = vec![None; trace.cast.len()];
    for sentence in summary.strip_suffix('.').unwrap_or(summary).split(". ") {
        if let Some(index) = subject(trace, sentence) {
            sentences[index].get_or_insert(sentence);
        }
    }
    let cards = trace.state_queries().brief_cards(at);
    let label = |(node, status): (NodeId, Status)| {
        let name = trace.name(node);
        let phrase = match sentences[node.index()] {
            Some(sentence) => sentence.to_string(),
            None => card_phrase(name, &cards[node.index()]),
        };
        with_status(
            &trace.name_in_fault_text(node),
            phrase,
            status,
            stopped_at(trace, node, at).unwrap_or_default(),
        )
    };
    (0..).map(NodeId).zip(trace.state_queries().statuses(at)).map(label).collect()
}

/// Returns the index of the node with whose name `sentence` starts. The longest name wins, because
/// "Feed A replica" also starts with "Feed A".
fn subject(trace: &Trace, sentence: &str) -> Option<usize> {
    let sentence = sentence.strip_prefix("The ").unwrap_or(sentence).as_bytes();
    let name = |index: &usize| trace.cast[*index].name.as_bytes();
    let is_subject = |index: &usize| {
        sentence.split_at_checked(name(index).len()).is_some_and(|(start, rest)| {
            start.eq_ignore_ascii_case(name(index))
                && !rest.first().is_some_and(u8::is_ascii_alphanumeric)
        })
    };
    (0..trace.cast.len()).filter(is_subject).max_by_key(|index| name(index).len())
}

fn card_phrase(name: &str, card: &Card) -> String {
    if name.ends_with(&card.line) { name.to_string() } else { format!("{name}, {}", card.line) }
}

fn with_status(name: &str, phrase: String, status: Status, since: Time) -> String {
    match status {
        Status::Up => phrase,
        Status::Paused if phrase.contains("paused") => {
            phrase.replacen("paused", &format!("paused at {since}"), 1)
        }
        Status::Paused => format!("{phrase}, paused at {since}"),
        Status::Down => format!("{name}, crashed at {since}"),
    }
}

/// Returns the label of a node on the ring, such as "Clinic A, Allergy: penicillin (v2)". For a
/// crashed or paused node, it includes `since`, the time at which the node stopped.
pub fn ring_node_label(
    trace: &Trace,
    node: NodeId,
    card: &Card,
    status: Status,
    since: Time,
) -> String {
    let name = trace.name(node);
    let mut phrase = card_phrase(name, card);
    // A long vector's badge has no separators, and would be read as one number.
    let is_vector = card.cells.len() > 2 && card.badge.len() == card.cells.len();
    if is_vector && card.badge.bytes().all(|it| it.is_ascii_digit()) {
        let entries: Vec<String> = card.badge.chars().map(String::from).collect();
        phrase += &format!(" [{}]", entries.join(", "));
    } else if !card.line.contains(&card.badge) {
        phrase += &format!(" ({})", card.badge);
    }
    if !card.marks.is_empty() || has_groups(&card.cells) {
        phrase += &log_strip::accessible_label(&card.cells, &card.marks);
    } else if card.badge.is_empty() && !card.cells.is_empty() {
        // Without a badge, nothing else says what the cells show.
        phrase = format!("{name}: {}", card.line);
        for cell in &card.cells {
            phrase += &format!("; {} {}", cell.label, cell.value);
        }
    }
    with_status(&trace.name_in_fault_text(node), phrase, status, since)
}

/// Returns the time at which `node` crashed or paused, if it is still stopped at event `at`.
pub fn stopped_at(trace: &Trace, node: NodeId, at: u32) -> Option<Time> {
    let stops_node = |kind: &FaultIntervalKind| match kind {
        FaultIntervalKind::Down(stopped) | FaultIntervalKind::Paused(stopped) => *stopped == node,
        FaultIntervalKind::ClockSkewed(_)
        | FaultIntervalKind::SlowDisk(_)
        | FaultIntervalKind::Cut(_) => false,
    };
    let open = |from: u32, to: Option<u32>| from <= at && to.is_none_or(|to| to > at);
    let mut all = trace.fault_intervals.iter().rev();
    let interval = all.find(|interval| {
        stops_node(&interval.kind) && open(interval.start_event, interval.end_event)
    })?;
    Some(trace.record(interval.start_event).time)
}
