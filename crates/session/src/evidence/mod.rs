//! Selects events by what happens in them. The stops of experiments and the cause templates share
//! this language, which `docs/changing-a-pattern.md` describes.
//!
//! `kind.rs` lists the evidence in a run, `clause.rs` parses a selector, and `search.rs` matches a
//! list of them. `template.rs` adds the sentence of a cause.

mod clause;
mod kind;
mod search;
mod template;

pub(crate) use clause::Clause;
pub use clause::{Name, Vocabulary};
pub use kind::Kind;
pub(crate) use search::Search;
pub use template::{CauseTemplate, Told};

use lesson::run::Trace;
use lesson::{Params, Value, Values};
use sim::time::NodeId;

/// Something that happened in a run, or that is true of it.
#[derive(Clone, Debug)]
pub struct Evidence {
    pub kind: Kind,
    /// The id of its fact, message type, setting or the like.
    pub name: String,
    /// The event, or 0 if it is about the whole run.
    pub event: u32,
    /// The node. For a message, its sender.
    pub node: Option<NodeId>,
    /// The receiver of a message, or the second node of a derived fact.
    pub receiver: Option<NodeId>,
    /// The message, as an index into `Trace::messages`.
    pub message: Option<u32>,
    /// The text that sentences quote.
    pub text: String,
}

impl Evidence {
    /// Creates evidence about the whole run.
    pub fn new(kind: Kind, name: &str) -> Evidence {
        let (name, text) = (name.to_string(), String::new());
        Evidence { kind, name, event: 0, node: None, receiver: None, message: None, text }
    }

    /// Creates evidence about `event` and its node.
    pub fn at(trace: &Trace, kind: Kind, name: &str, event: u32) -> Evidence {
        Evidence { event, node: trace.record(event).node, ..Evidence::new(kind, name) }
    }

    /// Creates evidence about the message `id`, which is named by its type.
    pub fn about_message(trace: &Trace, kind: Kind, event: u32, id: u32) -> Evidence {
        let message = &trace.messages[id as usize];
        Evidence {
            event,
            node: Some(message.name.from),
            receiver: Some(message.name.to),
            message: Some(id),
            text: trace.message_title(message).to_string(),
            ..Evidence::new(kind, message.type_name())
        }
    }

    /// Returns the text that `with` searches: a message's label in exports, or else the text.
    fn label<'e>(&'e self, trace: &'e Trace) -> &'e str {
        self.message.map_or(&self.text, |id| &trace.messages[id as usize].label)
    }
}

/// The evidence of one run.
pub struct RunEvidence<'r> {
    trace: &'r Trace,
    /// The evidence that the records do not show.
    added: Vec<Evidence>,
    /// The last event that counts.
    until: u32,
}

impl<'r> RunEvidence<'r> {
    /// Returns the evidence in the records of `trace`.
    pub(crate) fn of(trace: &'r Trace) -> RunEvidence<'r> {
        RunEvidence { trace, added: Vec::new(), until: trace.last() }
    }

    /// Like `RunEvidence::of`, with the run's settings and the pattern's derived facts.
    pub fn complete(trace: &'r Trace, params: &Params, values: &Values) -> RunEvidence<'r> {
        let settings = params.iter().map(|param| {
            let text = match values.get(param.name) {
                Value::Span(span) => span.to_string(),
                value => param.text(value),
            };
            Evidence { text, ..Evidence::new(Kind::Set, param.name) }
        });
        let facts = trace.derived_facts().into_iter().map(|fact| Evidence {
            event: fact.event,
            node: Some(fact.node),
            receiver: fact.other,
            ..Evidence::new(Kind::Fact, fact.id)
        });
        RunEvidence::of(trace).with(settings.chain(facts))
    }

    /// Adds evidence that only the caller knows.
    pub fn with(mut self, more: impl IntoIterator<Item = Evidence>) -> RunEvidence<'r> {
        self.added.extend(more);
        self
    }

    /// Hides everything after the event `until`.
    pub(crate) fn until(self, until: u32) -> RunEvidence<'r> {
        RunEvidence { until, ..self }
    }

    /// Returns the evidence of one kind, in the order of events.
    fn of_kind(&self, kind: Kind) -> Vec<Evidence> {
        let mut all = kind.recorded_in(self.trace);
        all.extend(self.added.iter().filter(|it| it.kind == kind).cloned());
        all.retain(|it| it.event <= self.until);
        sim::sorted::sort_by_key(&mut all, |it| it.event);
        all
    }
}

/// Returns the lines of `text` below `[heading]`, without comments and empty lines.
pub fn section(text: &'static str, heading: &str) -> impl Iterator<Item = &'static str> + use<> {
    let heading = format!("[{heading}]");
    let lines = text.lines().map(str::trim).filter(|it| !it.is_empty() && !it.starts_with('#'));
    lines.skip_while(move |line| *line != heading).skip(1).take_while(|line| !line.starts_with('['))
}
