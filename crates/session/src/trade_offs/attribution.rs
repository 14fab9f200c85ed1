//! Decides whether a difference between two runs is the effect of their settings. It is not if the
//! settings have also moved a request to another node, or changed what a fault hits.

use super::own_run::END;
use crate::TradeOffsView;
use crate::settings::change::Before;
use crate::story::origin::Origin;
use lesson::Tone;
use lesson::link::intervention::AnyIntervention;
use lesson::run::Trace;
use lesson::run::fault_kinds::FaultKind;
use lesson::run::trace::{InterventionSource, PlannedIntervention, RecordKind, StateInterval};
use sim::{NodeId, Time};
use what_if::AddedIntervention;
use what_if::scripts::longest_matching_script;

impl TradeOffsView<'_> {
    /// Whether the settings alone explain how this run differs from `compared`, which stands for
    /// the run `before` their change.
    pub(super) fn is_attributable(self, before: &Before, compared: &Trace) -> bool {
        let until = if self.live().is_some() { before.changed_at } else { END };
        let has_moved = |earlier: &Trace| has_moved_request([earlier, self.trace()]);
        if before.has_adapted || has_moved(&before.trace) || has_moved(compared) {
            return false;
        }
        let script = self.scripted_interventions().unwrap_or_default();
        let mut due =
            self.trace().interventions.iter().filter(|intervention| is_due(intervention, until));
        victims(compared, until) == victims(self.trace(), until)
            && due.all(|intervention| {
                self.hits_the_same(intervention, &script, compared).unwrap_or(true)
            })
    }

    /// Returns the interventions that the link has from its chapter or experiment.
    fn scripted_interventions(self) -> Option<Vec<String>> {
        let script = match self.place().origin()? {
            Origin::Chapter(index, part) => {
                longest_matching_script(self.lesson()?, (index, part), self.link())
            }
            experiment => experiment.link(self.lesson()?),
        };
        Some(script?.interventions)
    }

    /// Whether a fault of the reader hits the same message or role in `compared`. Returns `None`
    /// for any other intervention.
    fn hits_the_same(
        self,
        planned: &PlannedIntervention,
        script: &[String],
        compared: &Trace,
    ) -> Option<bool> {
        let InterventionSource::Link(index) = planned.source else { return None };
        let index = index as usize;
        let text = self.link().interventions.get(index).filter(|text| !script.contains(text))?;
        let (_, intervention) = self.parse_intervention(text)?;
        let counterpart =
            compared.interventions.iter().find(|other| other.source == planned.source)?;
        let fault = AddedIntervention::new(self.trace(), index, intervention, planned);
        match fault.intervention {
            AnyIntervention::Command(..) => None,
            _ if planned.no_effect.is_some() != counterpart.no_effect.is_some() => Some(false),
            AnyIntervention::MessageFault(..) => {
                Some(label_of(&fault, self.trace()) == label_of(&fault, compared))
            }
            _ => {
                let node = self.trace().record(fault.injection_event).node;
                let nodes =
                    fault.smaller_partition_side(self.trace()).or(node.map(|node| vec![node]))?;
                let earlier = has_active_role(compared, &nodes, counterpart.event?)?;
                Some(earlier == has_active_role(self.trace(), &nodes, fault.injection_event)?)
            }
        }
    }
}

fn is_due(intervention: &PlannedIntervention, until: Time) -> bool {
    !intervention.skipped && intervention.time.is_some_and(|time| time <= until)
}

fn label_of<'t>(fault: &AddedIntervention, trace: &'t Trace) -> Option<&'t str> {
    Some(&fault.message(trace)?.label)
}

/// Whether one of `nodes` has an active role just before `event`, such as that of the leader.
/// Returns `None` if no node has one.
fn has_active_role(trace: &Trace, nodes: &[NodeId], event: u32) -> Option<bool> {
    let is_active = |bar: &&StateInterval| {
        bar.state.tone == Tone::Active
            && bar.start_event < event
            && bar.end_event.is_none_or(|to| to >= event)
    };
    trace.state_intervals.iter().filter(is_active).map(|bar| nodes.contains(&bar.node)).max()
}

/// Returns the faults of nodes and connections that take effect, each with its node's code.
fn victims(trace: &Trace, until: Time) -> Vec<(FaultKind, Option<&str>)> {
    use FaultKind::{Clock, Crash, CutConnections, Disk, Partition, Pause};
    let victim = |intervention: &PlannedIntervention| {
        let event = intervention
            .event
            .filter(|_| is_due(intervention, until) && intervention.no_effect.is_none())?;
        let kind = trace.fault_kind(event)?;
        matches!(kind, Clock | Crash | CutConnections | Disk | Pause | Partition)
            .then(|| (kind, code_at(trace, event)))
    };
    trace.interventions.iter().filter_map(victim).collect()
}

fn code_at(trace: &Trace, event: u32) -> Option<&str> {
    Some(&trace.cast[trace.record(event).node?.index()].code)
}

/// Whether one run has a request in place of the other's, and it may go to another node.
fn has_moved_request([one, other]: [&Trace; 2]) -> bool {
    let removed = nodes_of_unmatched_requests(one, other);
    let added = nodes_of_unmatched_requests(other, one);
    // A person's request may name its server, which the script chooses among the run's nodes.
    let has_other_nodes = one.cast.len() != other.cast.len();
    !removed.is_empty() && !added.is_empty() && (has_other_nodes || removed != added)
}

/// Returns the node of each request that only `trace` has, or `None` if it never gets there.
fn nodes_of_unmatched_requests<'t>(trace: &'t Trace, other: &Trace) -> Vec<Option<&'t str>> {
    let mut unmatched = requests(trace);
    for request in requests(other) {
        if let Some(index) = unmatched.iter().position(|own| own.text == request.text) {
            unmatched.remove(index);
        }
    }
    unmatched.iter().map(|request| code_at(trace, request.event?)).collect()
}

fn requests(trace: &Trace) -> Vec<&PlannedIntervention> {
    let is_request = |intervention: &&PlannedIntervention| match intervention.event {
        Some(event) => trace.record(event).kind == RecordKind::Command,
        // A request to a node that stays paused has no event.
        None => intervention.time.is_some() && !intervention.skipped,
    };
    trace.interventions.iter().filter(is_request).collect()
}
