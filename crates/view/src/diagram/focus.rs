//! Decides what the space-time diagram highlights: selected and hovered items, and those related to
//! them. Comparing two events highlights the causal chain between them. "Check a snapshot"
//! highlights the messages that cross its cut.
//!
//! A message is related to the events in which it is sent and arrives or is lost. An event is
//! related to its node's lane and to its message.
//!
//! A `HighlightState` is computed once per drawing, and gives each shape its CSS classes.

use super::SpacetimeOptions;
use super::layout::Plot;
use super::routes;
use crate::labels::push_selection_classes;
use crate::shapes::{Shape, Target};
use crate::svg::path::PathData;
use lesson::run::cut::CutVerdict;
use lesson::run::trace::{Message, MessageOutcome, Relation, Trace};

/// The highlight state of a diagram.
pub struct HighlightState {
    selected: Option<Target>,
    hovered: Option<Target>,
    compared: Option<u32>,
    relations: Option<Vec<Relation>>,
    linked: Vec<Target>,
    /// The causal chain between the selected and the compared event, in order.
    chain: Vec<u32>,
    /// Whether the cut is consistent, and which messages cross it. `None` if there is no cut.
    pub cut_verdict: Option<CutVerdict>,
}

impl HighlightState {
    /// Computes the focus for these options.
    pub fn new(trace: &Trace, options: &SpacetimeOptions) -> HighlightState {
        let selected_event = match options.selected {
            Some(Target::Event(event)) if event <= trace.last() => Some(event),
            _ => None,
        };
        let compared = options.compared_event.filter(|event| *event <= trace.last());
        let chain = match (selected_event, compared) {
            (Some(a), Some(b)) => trace.causal_chain(a.min(b), a.max(b)),
            _ => None,
        };
        let targets = [options.selected, options.hovered];
        let linked = targets.into_iter().flatten().flat_map(|target| linked(trace, target));
        HighlightState {
            selected: options.selected,
            hovered: options.hovered,
            compared,
            relations: selected_event.map(|event| trace.causal_relations(event)),
            linked: linked.collect(),
            chain: chain.unwrap_or_default(),
            cut_verdict: options.cut.as_ref().map(|cut| cut.check_consistency(trace)),
        }
    }

    /// Returns the relation of event `at` to the selected event, or `None` if no event is selected.
    pub fn relation(&self, at: u32) -> Option<Relation> {
        self.relations.as_ref()?.get(at as usize).copied()
    }

    /// Whether event `at` is being compared with the selected event.
    pub fn is_compared(&self, at: u32) -> bool {
        self.compared == Some(at)
    }

    /// Whether `target` is highlighted, and so is drawn individually even in a dense diagram.
    pub fn is_highlighted(&self, target: Target) -> bool {
        let is_direct = self.selected == Some(target) || self.hovered == Some(target);
        is_direct
            || self.linked.contains(&target)
            || self.compared.map(Target::Event) == Some(target)
    }

    /// Appends the highlight classes of `target`.
    pub fn push_classes(&self, class: &mut String, target: Target) {
        push_selection_classes(class, target, self.selected, self.hovered);
        if self.linked.contains(&target) {
            class.push_str(" linked");
        }
        if self.compared.map(Target::Event) == Some(target) {
            class.push_str(" compared");
        }
    }

    /// Appends the classes for a message's role in the causal chain and in the cut.
    pub fn push_message_classes(&self, class: &mut String, id: u32, message: &Message) {
        if self.is_in_causal_chain(message) {
            class.push_str(" chain");
        }
        if self.is_orphan(id) {
            class.push_str(" orphan");
        }
        let verdict = self.cut_verdict.as_ref();
        if verdict.is_some_and(|verdict| verdict.in_flight_messages.binary_search(&id).is_ok()) {
            class.push_str(" channel");
        }
    }

    /// Whether this message is an orphan: received inside the cut, but sent outside it.
    pub fn is_orphan(&self, id: u32) -> bool {
        let verdict = self.cut_verdict.as_ref();
        verdict.is_some_and(|verdict| verdict.orphan_messages.binary_search(&id).is_ok())
    }

    /// Whether a message is part of the causal chain.
    pub fn is_in_causal_chain(&self, message: &Message) -> bool {
        let MessageOutcome::Arrived(event) = message.outcome else { return false };
        let Ok(at) = self.chain.binary_search(&event) else { return false };
        at > 0 && self.chain[at - 1] == message.send_event
    }
}

/// Returns the items that are highlighted along with `target`.
fn linked(trace: &Trace, target: Target) -> Vec<Target> {
    match target {
        Target::Node(_) => Vec::new(),
        Target::Event(at) if at > trace.last() => Vec::new(),
        Target::Event(at) => {
            let record = trace.record(at);
            let (node, message) =
                (record.node.map(Target::Node), record.message.map(Target::Message));
            node.into_iter().chain(message).collect()
        }
        Target::Message(id) => {
            let Some(message) = trace.messages.get(id as usize) else { return Vec::new() };
            let end = match message.outcome {
                MessageOutcome::Arrived(event) | MessageOutcome::Lost(event, _) => Some(event),
                MessageOutcome::InFlight(_) => None,
            };
            [Some(message.send_event), end].into_iter().flatten().map(Target::Event).collect()
        }
    }
}

/// Draws the causal chain as one wide line behind its events and messages.
pub fn causal_chain(plot: &Plot<'_>) -> Option<Shape> {
    let trace = plot.trace;
    let mut stroke = PathData::default();
    for pair in plot.highlight_state.chain.windows(2) {
        let arrived = trace.record(pair[1]).message.and_then(|id| trace.messages.get(id as usize));
        let paths = match arrived.filter(|message| plot.highlight_state.is_in_causal_chain(message))
        {
            Some(message) => {
                let route = routes::route(plot, message);
                let wait = route.wait_segment.map(|wait| wait.to_vec());
                route.paths.into_iter().chain(wait).collect()
            }
            None => vec![vec![plot.position(pair[0]), plot.position(pair[1])]],
        };
        for path in paths {
            let shown = routes::clip(&path, plot.scale.left, plot.scale.right);
            if shown.len() > 1 {
                stroke = stroke.append(PathData::through(&shown));
            }
        }
    }
    (!stroke.is_empty()).then(|| Shape::path(stroke, "chain-path"))
}
