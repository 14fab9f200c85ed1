//! The names that the scene, the diagram and the captions use for messages, log entries, machine
//! states and servers, such as "Heartbeat", "ALERT" or "shut down". The names in the list of a
//! run's nodes are in `engine/cast.rs`.

use crate::engine::log::{Entry, Payload};
use crate::engine::machine::{Action, Status};
use crate::engine::message::{Item, Message};
use crate::engine::rules::{Answer, Round};
use crate::engine::state::Subscription;
use crate::engine::voters::{Change, Voters};
use lesson::Caption;
use lesson::kit::names as cast;
use lesson::kit::words::{english_list, pluralize};
use sim::NodeId;

/// Returns the short name of a request: "71 °C", "ALERT".
pub(crate) fn request(action: Action) -> String {
    match action {
        Action::Reading(quantity, value) => {
            format!("{} {}", reading_value(value), quantity.unit())
        }
        Action::Alert => "ALERT".to_string(),
        Action::Reset => "reset".to_string(),
        Action::Read => "read".to_string(),
    }
}

/// Formats the value of a reading, with a typographic minus sign if it is negative.
fn reading_value(value: i32) -> String {
    let sign = if value < 0 { "−" } else { "" };
    format!("{sign}{}", value.unsigned_abs())
}

/// Returns the short name of a log entry.
pub(crate) fn entry(entry: &Entry) -> String {
    match entry.what {
        Payload::Noop => "no-op".to_string(),
        Payload::Apply(it) => request(it.ask),
        Payload::Voters(_) => "voters".to_string(),
    }
}

/// Returns the alternative names of a log entry, longest first: "71 °C", "71°C" and "71".
pub(crate) fn entry_wordings(log_entry: &Entry) -> Vec<String> {
    let mut wordings = vec![entry(log_entry)];
    if let Payload::Apply(request) = log_entry.what
        && let Action::Reading(quantity, value) = request.ask
    {
        let value = reading_value(value);
        wordings.extend([format!("{value}{}", quantity.unit()), value]);
    }
    wordings
}

/// Returns the name of a state of the factory machine. If you change a name, also check the colored
/// words in `story/chapters.rs`, which include two of these names.
pub(crate) const fn status(status: Status) -> &'static str {
    match status {
        Status::Running => "running",
        Status::Slowed => "slowed",
        Status::ShutDown => "shut down",
    }
}

/// Returns the short name of an event of the stream.
pub(crate) fn event(item: Item) -> String {
    match item {
        Item::Transition(transition) => transition.status.to_string(),
        Item::Unreadable(id) => format!("{} lost log", letter(id)),
    }
}

/// Returns the name of a message without its content.
pub(crate) fn kind(message: &Message) -> &'static str {
    match message {
        Message::Vote { round: Round::Pre, .. } => "PreVote",
        Message::Vote { round: Round::Real, .. } => "RequestVote",
        Message::Voted { round: Round::Pre, answer: Answer::Yes, .. } => "PreVote granted",
        Message::Voted { round: Round::Pre, answer: Answer::No, .. } => "PreVote denied",
        Message::Voted { round: Round::Real, answer: Answer::Yes, .. } => "Vote granted",
        Message::Voted { round: Round::Real, answer: Answer::No, .. } => "Vote denied",
        Message::Append { entries, .. } if entries.is_empty() => "Heartbeat",
        Message::Append { .. } => "AppendEntries",
        Message::Accepted { .. } => "Stored",
        Message::Rejected { .. } => "Rejected",
        Message::Install { .. } => "InstallSnapshot",
        Message::Request { .. } => "Request",
        Message::Reply { .. } => "Reply",
        Message::Redirect { leader: Some(_), .. } => "Redirect",
        Message::Redirect { leader: None, .. } => "No leader",
        Message::Publish { .. } => "Publish",
        Message::Published { .. } | Message::Taken { .. } | Message::Reported { .. } => "Ack",
        Message::Report { .. } => "Log unreadable",
        Message::Subscribe { .. } => "Subscribe",
        Message::Unsubscribe => "Unsubscribe",
        Message::Event { .. } => "Event",
        Message::Noted { wants: Subscription::Events } => "Subscribed",
        Message::Noted { wants: Subscription::Nothing } => "Unsubscribed",
        Message::Reconfigure { change: Change::Add(_) } => "Add voter",
        Message::Reconfigure { change: Change::Remove(_) } => "Remove voter",
    }
}

/// Returns the title of a message: its kind, and its main content in parentheses.
pub(crate) fn title(message: &Message) -> String {
    let content = match message {
        Message::Append { prev, entries, .. } if !entries.is_empty() => match entries.as_slice() {
            [only] => format!("entry {}: {}", prev.index + 1, entry(only)),
            all => format!("entries {}–{}", prev.index + 1, prev.index + all.len() as u32),
        },
        Message::Vote { term, .. }
        | Message::Voted { term, .. }
        | Message::Append { term, .. }
        | Message::Rejected { term, .. } => format!("term {term}"),
        Message::Accepted { matched: 0, .. } => "no entries".to_string(),
        Message::Accepted { matched, .. } => format!("up to entry {matched}"),
        Message::Install { snapshot, .. } => format!("up to entry {}", snapshot.last.index),
        Message::Request { ask, .. } => request(*ask),
        Message::Reply { view, .. } => view.status.to_string(),
        Message::Redirect { leader: Some(leader), .. } => format!("to {}", node(*leader)),
        Message::Publish { transitions, .. } => match transitions.last() {
            Some(last) => last.status.to_string(),
            None => "no events".to_string(),
        },
        Message::Event { item, .. } => item.to_string(),
        Message::Reconfigure { change: Change::Add(id) | Change::Remove(id) } => node(*id),
        Message::Redirect { leader: None, .. }
        | Message::Published { .. }
        | Message::Taken { .. }
        | Message::Report { .. }
        | Message::Reported { .. }
        | Message::Subscribe { .. }
        | Message::Unsubscribe
        | Message::Noted { .. } => return kind(message).to_string(),
    };
    format!("{} ({content})", kind(message))
}

/// Returns a server's letter. Servers have the lowest node ids, so id 0 is A.
pub(crate) fn letter(id: NodeId) -> char {
    cast::letter(id.0)
}

/// Returns a server's name: "Node A".
pub(crate) fn node(id: NodeId) -> String {
    cast::named("Node", id)
}

/// Returns a server's name in a caption.
pub(crate) fn actor(id: NodeId) -> Caption {
    Caption::node(id, node(id))
}

/// Returns the voters' letters: "A B D".
pub(crate) fn letters(voters: Voters) -> String {
    voters.iter().map(|id| letter(id).to_string()).collect::<Vec<_>>().join(" ")
}

/// Lists the voters: "Nodes A, B and D".
pub(crate) fn nodes(voters: Voters) -> String {
    let letters: Vec<String> = voters.iter().map(|id| letter(id).to_string()).collect();
    match letters.as_slice() {
        [one] => format!("Node {one}"),
        all => format!("Nodes {}", english_list(all)),
    }
}

/// Formats a count: "1 entry", "4 entries".
pub(crate) fn entries(count: usize) -> String {
    match count {
        1 => "1 entry".to_string(),
        _ => format!("{count} entries"),
    }
}

/// Formats a count: "1 alert", "2 alerts".
pub(crate) fn alerts(count: u32) -> String {
    pluralize(count, "alert")
}
