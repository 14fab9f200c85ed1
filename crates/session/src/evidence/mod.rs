//! Lists what happened in a run, in one form that rules can search. Tables of such rules name the
//! cause of a failed try at an exercise, and of a failure that **Break it** has found.
//!
//! | Kind | Meaning | Text |
//! |---|---|---|
//! | `leads` | A node reports the fact with this id | |
//! | `sent`, `got`, `lost` | A message leaves, arrives or is lost | Its title |
//! | `down`, `up` | A node crashes or restarts | |
//! | `set.NAME` | A setting | Its value |

mod rule;

pub use rule::Rule;

use lesson::run::Trace;
use lesson::run::trace::{FaultIntervalKind, Message, MessageOutcome};
use lesson::{Params, Value, Values};
use sim::time::NodeId;

/// Something that happened in a run, or that is true of it.
#[derive(Default)]
pub struct Evidence {
    /// The name by which a clause asks for it.
    pub kind: String,
    /// The event, or 0 if it is about the whole run.
    pub event: u32,
    /// The node. For a message, its sender.
    pub node: Option<NodeId>,
    /// The receiver of a message.
    pub receiver: Option<NodeId>,
    /// The text that rules search: a message's label in exports, or else `text`.
    pub label: String,
    /// The text that sentences quote.
    pub text: String,
}

impl Evidence {
    /// Creates evidence about the whole run.
    pub fn new(kind: impl Into<String>, text: String) -> Evidence {
        Evidence { kind: kind.into(), label: text.clone(), text, ..Evidence::default() }
    }

    /// Creates evidence about one node at one event.
    pub fn at(kind: &str, event: u32, node: NodeId) -> Evidence {
        Evidence { kind: kind.to_string(), event, node: Some(node), ..Evidence::default() }
    }

    /// Creates evidence about a message.
    pub fn message(trace: &Trace, kind: &str, event: u32, message: &Message) -> Evidence {
        Evidence {
            receiver: Some(message.name.to),
            label: message.label.clone(),
            text: trace.message_title(message).to_string(),
            ..Evidence::at(kind, event, message.name.from)
        }
    }
}

/// Returns the evidence of `trace`, whose settings are `values`. Rules need it sorted by event.
pub fn of_run(trace: &Trace, params: &Params, values: &Values) -> Vec<Evidence> {
    let mut all = Vec::new();
    for param in params.iter() {
        let text = match values.get(param.name) {
            Value::Span(span) => span.to_string(),
            value => param.text(value),
        };
        all.push(Evidence::new(format!("set.{}", param.name), text));
    }
    for (event, record) in (0..).zip(&trace.records) {
        all.extend(record.notes.iter().map(|note| Evidence::at(note.fact_id, event, note.node)));
    }
    for message in &trace.messages {
        let mut add = |kind, event| all.push(Evidence::message(trace, kind, event, message));
        add("sent", message.send_event);
        match message.outcome {
            MessageOutcome::Arrived(event) => add("got", event),
            MessageOutcome::Lost(event, _) => add("lost", event),
            MessageOutcome::InFlight(_) => {}
        }
    }
    for interval in &trace.fault_intervals {
        if let FaultIntervalKind::Down(node) = interval.kind {
            all.push(Evidence::at("down", interval.start_event, node));
            all.extend(interval.end_event.map(|event| Evidence::at("up", event, node)));
        }
    }
    all
}
