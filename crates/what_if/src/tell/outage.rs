//! Finds the reader's latest outage: a crash or a cut, and those that overlap it. A run with any
//! other kind of change has none, except for the requests that the story has offered.

use super::Teller;
use super::earlier::Earlier;
use crate::edits::additions::AddedIntervention;
use crate::explain::impact::{Hit, hits};
use lesson::link::intervention::{AnyIntervention, split_time};
use lesson::run::trace::FaultIntervalKind;
use lesson::telling::Outage;
use sim::NodeId;

impl<'t> Teller<'t> {
    /// Returns the faults of the latest outage, in order.
    pub(super) fn outage_faults(
        &self,
        earlier: Option<&Earlier>,
    ) -> Option<Vec<&'t AddedIntervention>> {
        let mut latest: Vec<&AddedIntervention> = Vec::new();
        for fault in &self.edits.faults {
            if matches!(fault.intervention, AnyIntervention::Restart(_) | AnyIntervention::Heal) {
                continue;
            }
            match &fault.fault_interval(self.trace)?.kind {
                FaultIntervalKind::Down(_) => {}
                FaultIntervalKind::Cut(pairs) if !pairs.is_empty() => {}
                _ => return None,
            }
            if self.end_of(&latest).is_some_and(|end| end < fault.effect_event) {
                latest.clear();
            }
            latest.push(fault);
        }
        let first_request = self.edits.requests.iter().map(|it| it.injection_event).min();
        let follows_script = self.edits.first_unscripted_event == first_request;
        let is_told = self.trace.end_reason.is_final() && self.has_few_additions();
        (is_told && follows_script && !latest.is_empty() && self.has_only_offered_requests(earlier))
            .then_some(latest)
    }

    /// Whether the earlier stories have offered each request of the reader.
    fn has_only_offered_requests(&self, earlier: Option<&Earlier>) -> bool {
        let Some(earlier) = earlier.filter(|it| it.telling.tells_outage) else {
            return self.edits.requests.is_empty();
        };
        let offered = earlier.telling.offer.and_then(|offer| offer.request);
        let last_part = earlier.telling.parts.last().map_or(0, |part| part.event);
        self.edits.requests.iter().filter(|it| it.injection_event >= earlier.since).all(|request| {
            let text = split_time(&self.run.link.interventions[request.index]).map(|(_, it)| it);
            text == offered && request.injection_event > last_part
        })
    }

    /// Returns the event by which all of `faults` have ended.
    fn end_of(&self, faults: &[&AddedIntervention]) -> Option<u32> {
        faults.iter().try_fold(0, |end, fault| Some(fault.end_event(self.trace)?.max(end)))
    }

    /// Returns the facts about `faults`, which make up one outage.
    pub(super) fn outage(&self, faults: &[&AddedIntervention]) -> Option<Outage<'t>> {
        let (comparison, baseline) = (self.comparison(), self.edits.baseline.as_deref()?);
        let start = faults.first()?.effect_event;
        let requests = self.edits.requests.iter().map(|it| it.injection_event);
        let is_alike = faults.iter().all(|it| it.noun() == faults[0].noun());
        let mut changed_results = Vec::from_iter(
            comparison.edited_outcomes.iter().filter(|it| comparison.is_changed(it)),
        );
        sim::sorted::sort_by_key(&mut changed_results, |it| it.event);
        let mut outage = Outage {
            start,
            end: self.end_of(faults),
            noun: if is_alike { faults[0].noun() } else { "outage" },
            crashes: Vec::new(),
            nodes: Vec::new(),
            losses: Vec::new(),
            missed_commands: Vec::new(),
            requests: requests.filter(|event| *event > start).collect(),
            baseline,
            changed_results,
        };
        for fault in faults {
            if let FaultIntervalKind::Down(node) = fault.fault_interval(self.trace)?.kind {
                outage.crashes.push((node, fault.effect_event));
            }
            outage.nodes.extend(self.nodes_of(fault));
            for (event, hit) in hits(fault, self.trace, baseline) {
                match hit {
                    _ if hit.is_lost_in_baseline(baseline) => {}
                    Hit::Lost(_) => outage.losses.push(event),
                    Hit::Refused(..) => outage.missed_commands.push(event),
                    _ => {}
                }
            }
        }
        sim::sorted::sort_by_key(&mut outage.nodes, |node| *node);
        outage.nodes.dedup();
        for events in [&mut outage.losses, &mut outage.missed_commands] {
            sim::sorted::sort_by_key(events, |event| *event);
            events.dedup();
        }
        Some(outage)
    }

    /// Returns the node that `fault` crashes, or those that it cuts off.
    pub(super) fn nodes_of(&self, fault: &AddedIntervention) -> Vec<NodeId> {
        match fault.fault_interval(self.trace).map(|it| &it.kind) {
            Some(FaultIntervalKind::Down(node)) => vec![*node],
            _ => fault.smaller_partition_side(self.trace).unwrap_or_default(),
        }
    }
}
