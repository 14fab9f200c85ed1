//! Fills in a row's subtitle, and decides whether it is true of the picture and of several events.

use super::names::{list, name};
use super::picture_rows::PictureRows;
use super::sentences::{first_caption_sentence, to_sentence};
use super::table::{Importance, Row, required_key};
use crate::stage::Change;
use lesson::run::Trace;
use lesson::run::fault_kinds::FaultKind;
use lesson::run::trace::{Message, RecordKind};
use lesson::template::{expand, placeholders};
use sim::time::NodeId;

/// The placeholders whose values have to be the same for all events of a subtitle.
const VALUES: [&str; 7] = ["from", "to", "message", "sent", "sentence", "note", "text"];
/// The placeholders that describe those events together.
const TOTALS: [&str; 3] = ["node", "nodes", "count"];

pub(super) fn is_valid(template: &str, picture: Option<PictureRows>) -> bool {
    let is_own = |name: &str| picture.is_some_and(|it| it.placeholder(name).is_some());
    placeholders(template)
        .all(|name| VALUES.contains(&name) || TOTALS.contains(&name) || is_own(name))
}

impl Row {
    /// Returns the subtitle for `events`, which have this row. It is empty if the row is quiet.
    pub fn subtitle(&self, trace: &Trace, events: &[u32]) -> String {
        if self.importance == Importance::Quiet {
            String::new()
        } else {
            self.filled(trace, events)
        }
    }

    /// Returns the words that **Step** says about `event`, if this is a picture's row that has any.
    pub fn step_words(&self, trace: &Trace, event: u32) -> Option<String> {
        (self.picture.is_some() && !self.one.is_empty()).then(|| self.filled(trace, &[event]))
    }

    fn value(&self, placeholder: &str, trace: &Trace, events: &[u32]) -> String {
        match self.picture.and_then(|picture| picture.placeholder(placeholder)) {
            Some(own_value) => own_value(trace, events[0]),
            None => value(placeholder, trace, events),
        }
    }

    fn filled(&self, trace: &Trace, events: &[u32]) -> String {
        let value = |name: &str| Some(self.value(name, trace, events));
        expand(self.template(trace, events), &value).unwrap_or_default().trim().to_string()
    }

    /// Chooses between the row's two subtitles. A plural needs different nodes, unless it counts.
    fn template(&self, trace: &Trace, events: &[u32]) -> &'static str {
        let node = |event: &u32| trace.record(*event).node;
        let is_one_node = events.iter().all(|event| node(event) == node(&events[0]));
        let is_about_node = self.one.starts_with("{node}") || self.several.contains("{nodes}");
        let is_singular = is_one_node && is_about_node && !self.several.contains("{count}");
        if events.len() == 1 || is_singular { self.one } else { self.several }
    }

    /// Whether one subtitle is true of `event` and of each of the earlier `events`.
    pub fn can_join(&self, trace: &Trace, events: &[u32], event: u32) -> bool {
        if self.several.is_empty() {
            return false;
        }
        let all = [events, &[event]].concat();
        let mut named = placeholders(self.template(trace, &all));
        named.all(|placeholder| {
            if ["nodes", "count"].contains(&placeholder) {
                return true;
            }
            let own = self.value(placeholder, trace, &[event]);
            events.iter().all(|other| self.value(placeholder, trace, &[*other]) == own)
        })
    }

    /// Whether the picture shows `event` and everything that its subtitle names. `change` is the
    /// event's effect on that picture.
    pub fn is_shown(&self, trace: &Trace, event: u32, change: Change) -> bool {
        if required_key(trace, event).is_some() {
            return true;
        }
        let drawn = change.drawn_participants;
        let is_visible = match trace.record(event).kind {
            RecordKind::Fault => !is_scheduled_crash(trace, event),
            RecordKind::Lost | RecordKind::MessageFault => {
                change.changes_items || drawn.incoming_message
            }
            _ => change.is_significant(),
        };
        let is_drawn = |placeholder: &str| match placeholder {
            "from" => drawn.sender,
            "to" => drawn.receiver,
            "message" => drawn.incoming_message,
            "sent" => drawn.outgoing_message,
            _ => drawn.node,
        };
        is_visible && placeholders(self.one).all(is_drawn)
    }
}

/// Whether `event` only arranges a crash in the middle of a later step.
fn is_scheduled_crash(trace: &Trace, event: u32) -> bool {
    trace.fault_kind(event) == Some(FaultKind::Crash)
        && trace.crashing_nodes(event).next().is_none()
}

/// Returns the text of a placeholder. It is empty if the event has no such thing.
fn value(placeholder: &str, trace: &Trace, events: &[u32]) -> String {
    let event = events[0];
    let record = trace.record(event);
    let message = record.message.map(|id| &trace.messages[id as usize]);
    let sent = record.sent.first().map(|id| &trace.messages[*id as usize]);
    let title = |message: &Message| trace.message_title(message).to_string();
    let text = match placeholder {
        "node" | "nodes" => Some(list(&node_names(trace, events))),
        "count" => Some(events.len().to_string()),
        "from" => message.map(|it| name(trace, event, it.name.from)),
        "to" => sent.map(|it| name(trace, event, it.name.to)),
        "message" => message.map(title),
        "sent" => sent.map(title),
        "sentence" => Some(first_caption_sentence(record)),
        "note" => record.notes.first().map(|note| to_sentence(&note.text)),
        _ => Some(record.text.clone()),
    };
    text.unwrap_or_default()
}

/// Returns the name of each node at which one of `events` happens, in the order of the cast.
fn node_names(trace: &Trace, events: &[u32]) -> Vec<String> {
    let mut names = Vec::new();
    for node in (0..).map(NodeId).take(trace.cast.len()) {
        if let Some(event) = events.iter().find(|it| trace.record(**it).node == Some(node)) {
            names.push(name(trace, *event, node));
        }
    }
    names
}
