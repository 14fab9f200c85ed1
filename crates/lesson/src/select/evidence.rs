//! Matches a selector against the events of a run.
//!
//! Each condition narrows the match so far. `sends=ACK to=C` first picks each ACK that the event
//! sends, and then tests the receiver of that message.

use super::{Condition, FAULTS, KINDS, Key, Selector};
use crate::run::Trace;
use crate::run::trace::{MessageOutcome, RecordKind};
use crate::{DerivedFact, Params, Value, Values};
use sim::time::NodeId;
use std::cell::OnceCell;

/// An event, with the node and the message that a selector has picked in it.
#[derive(Copy, Clone, Debug, Default)]
pub struct Match<'r> {
    /// The event.
    pub event: u32,
    /// The node at which it happens.
    pub node: Option<NodeId>,
    /// The message, as an index into [`Trace::messages`].
    pub message: Option<u32>,
    /// The message's sender.
    pub from: Option<NodeId>,
    /// The message's receiver, or the second node of a derived fact.
    pub to: Option<NodeId>,
    /// The text of a finding, or the id of a part.
    pub text: &'r str,
}

impl<'r> Match<'r> {
    /// Returns `event` with its own node and message.
    pub fn at(trace: &Trace, event: u32) -> Match<'r> {
        let record = trace.record(event);
        let found = Match { event, node: record.node, ..Match::default() };
        record.message.map_or(found, |id| found.with_message(trace, id))
    }

    /// Replaces the message.
    pub fn with_message(self, trace: &Trace, id: u32) -> Match<'r> {
        let name = trace.messages[id as usize].name;
        Match { message: Some(id), from: Some(name.from), to: Some(name.to), ..self }
    }

    /// Returns the message's label in exports, or else the text.
    pub fn label(&self, trace: &'r Trace) -> &'r str {
        self.message.map_or(self.text, |id| &trace.messages[id as usize].label)
    }
}

/// Something that is true of a run, but that only the caller knows, such as a missed goal.
#[derive(Clone, Debug)]
pub struct Finding {
    /// The key by which a selector asks for it.
    pub key: Key,
    /// The value by which a selector asks for it.
    pub name: String,
    /// The text that sentences quote.
    pub text: String,
    /// Its event, nodes and message.
    pub place: Match<'static>,
}

impl Finding {
    /// Creates a finding without a text.
    pub fn new(key: Key, name: &str, place: Match<'static>) -> Finding {
        Finding { key, name: name.to_string(), text: String::new(), place }
    }

    /// Creates a finding about the whole run.
    pub fn about_run(key: Key, name: &str, text: &str) -> Finding {
        Finding { text: text.to_string(), ..Finding::new(key, name, Match::default()) }
    }

    /// Whether `value` asks for this finding. It may require a text too, as `leases:off` does.
    fn is_named(&self, value: &str) -> bool {
        let (name, text) = value.split_once(':').unwrap_or((value, &self.text));
        self.name == name && self.text == text
    }
}

/// Receives each match, and returns whether to stop.
type Visit<'v, 'r> = &'v mut dyn FnMut(Match<'r>) -> bool;

/// Everything that a selector can ask about one run.
pub struct Evidence<'r> {
    /// The run.
    pub trace: &'r Trace,
    findings: Vec<Finding>,
    derived_facts: OnceCell<Vec<DerivedFact>>,
    /// The last event that counts.
    pub until: u32,
}

impl<'r> Evidence<'r> {
    /// Returns the evidence that `trace` has by itself.
    pub fn of(trace: &'r Trace) -> Evidence<'r> {
        Evidence {
            trace,
            findings: Vec::new(),
            derived_facts: OnceCell::new(),
            until: trace.last(),
        }
    }

    /// Adds `findings`.
    pub fn with(mut self, findings: impl IntoIterator<Item = Finding>) -> Evidence<'r> {
        self.findings.extend(findings);
        self
    }

    /// Adds the run's settings.
    pub fn with_settings(self, params: &Params, values: &Values) -> Evidence<'r> {
        self.with(params.iter().map(|param| {
            let text = match values.get(param.name) {
                Value::Span(span) => span.to_string(),
                value => param.text(value),
            };
            Finding::about_run(Key::Set, param.name, &text)
        }))
    }

    /// Hides the events after `until` from [`matches`](Self::matches).
    pub fn until(self, until: u32) -> Evidence<'r> {
        Evidence { until, ..self }
    }

    /// Whether `conditions` all hold at `event`.
    pub fn holds(&self, conditions: &[Condition<'_>], event: u32) -> bool {
        self.narrow(conditions, Match::at(self.trace, event), &mut |_| true)
    }

    /// Returns every match, in the order of events. A selector that is only about the whole run
    /// matches once, at the start.
    pub fn matches(&self, selector: &Selector<'_>) -> Vec<Match<'_>> {
        let is_about_run = selector.conditions.iter().all(|it| it.key.is_about_run());
        let mut all = Vec::new();
        for event in 0..=if is_about_run { 0 } else { self.until } {
            self.narrow(&selector.conditions, Match::at(self.trace, event), &mut |found| {
                all.push(found);
                false
            });
        }
        all
    }

    /// Visits each way in which `conditions` narrow `it`. Returns whether `visit` has stopped that.
    fn narrow<'s>(&'s self, all: &[Condition<'_>], it: Match<'s>, visit: Visit<'_, 's>) -> bool {
        match all.split_first() {
            None => visit(it),
            Some((first, rest)) if first.is_negated => {
                !self.test(first, it, &mut |_| true) && self.narrow(rest, it, visit)
            }
            Some((first, rest)) => self.test(first, it, &mut |next| self.narrow(rest, next, visit)),
        }
    }

    /// Like `narrow`, for one condition without its negation.
    fn test<'s>(&'s self, condition: &Condition<'_>, it: Match<'s>, visit: Visit<'_, 's>) -> bool {
        let Condition { key, ref values, lines, .. } = *condition;
        let (trace, event) = (self.trace, it.event);
        let record = trace.record(event);
        let is_named = |name: &str| values.is_empty() || values.contains(&name);
        let is_node = |node: Option<NodeId>| {
            let Some(info) = node.map(|node| &trace.cast[node.index()]) else { return false };
            values.iter().any(|it| info.code == *it || info.kind.split(' ').eq(it.split('-')))
        };
        let mut visit_message = |id: &u32| {
            is_named(trace.messages[*id as usize].type_name()) && visit(it.with_message(trace, *id))
        };
        let mut visit_own =
            |kind| record.kind == kind && record.message.iter().any(&mut visit_message);
        match key {
            Key::Kind => KINDS.iter().any(|it| it.1 == record.kind && is_named(it.0)) && visit(it),
            Key::Fault => {
                matches!(record.kind, RecordKind::Fault | RecordKind::MessageFault)
                    && FAULTS
                        .iter()
                        .any(|it| is_named(it.0) && trace.fault_kind(event) == Some(it.1))
                    && !trace.has_no_effect(event)
                    && visit(it)
            }
            Key::Crashes => {
                trace.crashing_nodes(event).any(|node| visit(Match { node: Some(node), ..it }))
            }
            Key::Void => trace.has_no_effect(event) && visit(it),
            Key::Fact => (record.notes.iter())
                .any(|note| is_named(note.fact_id) && visit(Match { node: Some(note.node), ..it })),
            Key::Has => values.iter().any(|name| self.test_own_condition(name, it, visit)),
            Key::Sends => record.sent.iter().any(visit_message),
            Key::Gets => visit_own(RecordKind::Deliver),
            Key::Loses => record.message.is_some_and(|id| {
                // A `drop` of a message in flight loses it at the event of that fault.
                let message = &trace.messages[id as usize];
                matches!(message.outcome, MessageOutcome::Lost(at, _) if at == event)
                    && is_named(message.type_name())
                    && visit(Match { node: Some(message.name.to), ..it.with_message(trace, id) })
            }),
            Key::Meets => visit_own(RecordKind::MessageFault),
            Key::At => is_node(it.node) && visit(it),
            Key::From => is_node(it.from) && visit(it),
            Key::To => is_node(it.to) && visit(it),
            Key::With => {
                let label = it.label(trace).replace(' ', "_");
                values.iter().any(|part| label.contains(part)) && visit(it)
            }
            Key::Line => {
                record.pseudocode_lines.intersects(lines.without(trace.algorithm.off)) && visit(it)
            }
            Key::Reaches => record.pseudocode_lines.intersects(lines) && visit(it),
            Key::Off => trace.algorithm.off.intersects(lines) && visit(it),
            Key::Breaks => (record.violated_guarantees.iter())
                .any(|index| is_named(trace.verdicts[*index as usize].name) && visit(it)),
            Key::Part => trace.parts.iter().any(|part| {
                part.trigger_event == Some(event)
                    && is_named(part.name)
                    && visit(Match { text: part.name, ..it })
            }),
            Key::Start => event == trace.opening_event && visit(it),
            Key::End => event == trace.last() && visit(it),
            _ => self.findings.iter().any(|finding| {
                finding.key == key
                    && (finding.place.event == event || key.is_about_run())
                    && (values.is_empty() || values.iter().any(|value| finding.is_named(value)))
                    && visit(Match { event, text: &finding.text, ..finding.place })
            }),
        }
    }

    /// Like `test`, for `has=NAME`. There are no derived facts before the names have loaded.
    fn test_own_condition<'s>(&self, name: &str, it: Match<'s>, visit: Visit<'_, 's>) -> bool {
        let trace = self.trace;
        if trace.condition_names().is_none_or(|names| names.contains(&name)) {
            return trace.state_queries().has_condition(trace, it.event, name) && visit(it);
        }
        self.derived_facts.get_or_init(|| trace.derived_facts()).iter().any(|fact| {
            (fact.event, fact.id) == (it.event, name)
                && visit(Match { node: Some(fact.node), to: fact.other.or(it.to), ..it })
        })
    }
}
