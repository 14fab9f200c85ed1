//! Finds where the reader's faults and repairs interfere with the chapter's own: one of those no
//! longer happens, comes too early, or is ended too.

use super::fault_texts::FaultTexts;
use super::impact::usual_intervention;
use crate::edits::Edits;
use crate::edits::additions::AddedIntervention;
use lesson::live::duration;
use lesson::run::Trace;
use lesson::run::fault_kinds::FaultKind;
use lesson::run::trace::{FaultInterval, FaultIntervalKind, PlannedIntervention};
use sim::time::{NodeId, Span};
use std::mem::discriminant;

pub struct ScriptConflict {
    pub event: u32,
    pub text: String,
}

pub struct ScriptConflictFinder<'t> {
    texts: FaultTexts<'t>,
    trace: &'t Trace,
    baseline: &'t Trace,
    edits: &'t Edits,
    /// The intervals of the faults that are not the reader's.
    scripted: Vec<&'t FaultInterval>,
    /// The events of the script's crashes and pauses of nodes that the reader has stopped already.
    preempted: Vec<u32>,
}

impl<'t> ScriptConflictFinder<'t> {
    /// Returns the clashes of the reader's faults and repairs, if there are any.
    pub fn find(texts: FaultTexts<'t>, edits: &'t Edits) -> Vec<ScriptConflict> {
        let baseline = edits.baseline.as_deref().filter(|_| !edits.faults.is_empty());
        let Some(baseline) = baseline else { return Vec::new() };
        let trace = texts.trace;
        let mut scripted: Vec<&FaultInterval> = trace.fault_intervals.iter().collect();
        for own in edits.faults.iter().filter_map(|fault| fault.fault_interval(trace)) {
            scripted.retain(|it| *it != own);
        }
        let mut it =
            ScriptConflictFinder { texts, trace, baseline, edits, scripted, preempted: Vec::new() };
        it.preempted = trace
            .interventions
            .iter()
            .filter_map(|intervention| it.preemption(intervention))
            .collect();
        let early_repairs =
            trace.interventions.iter().filter_map(|intervention| it.early_repair(intervention));
        let overreaches = edits.faults.iter().filter_map(|repair| it.overreach(repair));
        early_repairs.chain(it.omission()).chain(overreaches).collect()
    }

    /// Says so if the reader's `repair` also ends a fault of the script.
    fn overreach(&self, repair: &AddedIntervention) -> Option<ScriptConflict> {
        let is_ended =
            |it: &&FaultInterval| repair.is_repair() && it.end_event == Some(repair.effect_event);
        let own = self
            .edits
            .faults
            .iter()
            .filter_map(|it| it.fault_interval(self.trace))
            .find(is_ended)?;
        let is_covered = |event: &u32| {
            let node = self.trace.record(*event).node;
            (own.start_event..repair.effect_event).contains(event)
                && node == self.trace.record(repair.effect_event).node
        };
        let effect = if self.scripted().any(|it| is_ended(&it)) {
            "reconnects the whole network, so it also ends the chapter’s own cut"
        } else if self.preempted.iter().any(is_covered) {
            "brings back a node that the chapter would have stopped too"
        } else {
            return None;
        };
        let text = format!("Your repair {effect}. That alone can change later results.");
        Some(ScriptConflict { event: repair.effect_event, text })
    }

    /// Returns the first fault of the script that no longer happens.
    fn omission(&self) -> Option<ScriptConflict> {
        if self.edits.first_unscripted_event.is_some() || !self.trace.end_reason.is_final() {
            return None;
        }
        let (usual_event, action) = self.omitted_fault()?;
        let time = self.baseline.record(usual_event).time;
        let event = self.trace.event_at(time);
        let text = format!(
            "Without your fault, the chapter {action} at {}. It does so only after the steps \
             that lead there, and your run takes another course.",
            duration(Span(time.0))
        );
        Some(ScriptConflict { event: event.max(self.edits.first_effect_event()), text })
    }

    fn preemption(&self, intervention: &PlannedIntervention) -> Option<u32> {
        let event = self.newly_ineffective(intervention)?;
        let is_stop = matches!(self.trace.fault_kind(event)?, FaultKind::Crash | FaultKind::Pause);
        (is_stop && self.has_stopped(self.trace.record(event).node?, event)).then_some(event)
    }

    fn early_repair(&self, intervention: &PlannedIntervention) -> Option<ScriptConflict> {
        let event = self.newly_ineffective(intervention)?;
        let usual_event = usual_intervention(self.baseline, intervention)?.event;
        let usual = self.baseline.fault_intervals.iter().find(|it| it.end_event == usual_event)?;
        let mut same = self.scripted().filter(|it| it.kind == usual.kind);
        same.next().filter(|first| first.start_event > event)?;
        let (fault, repair) = match usual.kind {
            FaultIntervalKind::Down(node) => {
                (format!("crash of {}", self.texts.noun_for_node(node)), "restart")
            }
            FaultIntervalKind::Paused(node) => {
                (format!("pause of {}", self.texts.noun_for_node(node)), "repair")
            }
            FaultIntervalKind::Cut(_) => ("cut".to_string(), "repair"),
            _ => return None,
        };
        let text = format!(
            "Your fault delays the chapter’s own {fault}, but not the {repair} that should follow \
             it. So that {repair} comes too early, and has no effect."
        );
        Some(ScriptConflict { event, text })
    }

    /// Compares the numbers of faults of each kind, because a script may choose its node by role.
    fn omitted_fault(&self) -> Option<(u32, String)> {
        let is_omitted = |usual: &&FaultInterval| {
            let is_alike =
                |it: &&FaultInterval| discriminant(&it.kind) == discriminant(&usual.kind);
            let expected = self.baseline.fault_intervals.iter().filter(is_alike).count();
            self.scripted().filter(is_alike).count() + self.preempted.len() < expected
                && self.scripted().all(|it| it.kind != usual.kind)
        };
        let usual = self.baseline.fault_intervals.iter().rfind(is_omitted)?;
        let action = match usual.kind {
            FaultIntervalKind::Down(node) => format!("crashes {}", self.texts.noun_for_node(node)),
            FaultIntervalKind::Paused(node) => format!("pauses {}", self.texts.noun_for_node(node)),
            FaultIntervalKind::Cut(_) => "cuts the network".to_string(),
            FaultIntervalKind::ClockSkewed(node) => {
                format!("sets the clock of {}", self.texts.noun_for_node(node))
            }
            FaultIntervalKind::SlowDisk(node) => {
                format!("sets the disk speed of {}", self.texts.noun_for_node(node))
            }
        };
        Some((usual.start_event, action))
    }

    /// Returns the event of a step of the script that has an effect only in the baseline.
    fn newly_ineffective(&self, intervention: &PlannedIntervention) -> Option<u32> {
        let event = intervention
            .event
            .filter(|event| intervention.no_effect.is_some() && !self.is_by_reader(*event))?;
        usual_intervention(self.baseline, intervention)?.no_effect.is_none().then_some(event)
    }

    /// Whether a crash or a pause of the reader has stopped `node` at `event`.
    fn has_stopped(&self, node: NodeId, event: u32) -> bool {
        let stops = |it: &FaultInterval| {
            [FaultIntervalKind::Down(node), FaultIntervalKind::Paused(node)].contains(&it.kind)
                && (it.start_event..it.end_event.unwrap_or(u32::MAX)).contains(&event)
        };
        self.edits.faults.iter().any(|fault| fault.fault_interval(self.trace).is_some_and(stops))
    }

    fn scripted(&self) -> impl Iterator<Item = &FaultInterval> {
        self.scripted.iter().copied()
    }

    fn is_by_reader(&self, event: u32) -> bool {
        self.edits
            .faults
            .iter()
            .chain(&self.edits.ineffective_faults)
            .any(|fault| fault.injection_event == event)
    }
}
