//! Tells the chapter's own faults if a changed setting makes its parts end before them.

use super::length::shorten;
use super::{Teller, numbered_part_id};
use crate::edits::additions::AddedIntervention;
use crate::explain::fault_texts::FaultTexts;
use lesson::link::intervention::{AnyIntervention, Target};
use lesson::run::trace::{FaultInterval, FaultIntervalKind};
use lesson::telling::{Telling, ToldPart, intern_label};

pub(super) const SCRIPTED_FAULT: &str = "other-fault";

/// Returns the crash, the pause or the cut that begins `interval`.
fn intervention_of(interval: &FaultInterval) -> Option<AnyIntervention> {
    match &interval.kind {
        FaultIntervalKind::Down(node) => Some(AnyIntervention::Crash(Target::Node(*node))),
        FaultIntervalKind::Paused(node) => Some(AnyIntervention::Pause(Target::Node(*node))),
        FaultIntervalKind::Cut(pairs) => {
            let (sender, receiver) = *pairs.first()?;
            let blocked = pairs.iter().filter(|(from, _)| *from == sender);
            let far_side = blocked.map(|(_, to)| Target::Node(*to)).collect();
            if pairs.contains(&(receiver, sender)) {
                return Some(AnyIntervention::Partition(vec![far_side]));
            }
            Some(AnyIntervention::CutConnections(vec![Target::Node(sender)], far_side))
        }
        FaultIntervalKind::ClockSkewed(_) | FaultIntervalKind::SlowDisk(_) => None,
    }
}

impl Teller<'_> {
    /// Gives a part to each fault after the event `told`.
    pub(super) fn tell_scripted_faults(&self, telling: &mut Telling, told: u32) {
        if telling.fits
            || self.edits.first_unscripted_event.is_some()
            || !self.edits.faults.is_empty()
        {
            return;
        }
        let texts = FaultTexts { story: self.story, trace: self.trace };
        let untold = self.trace.fault_intervals.iter().filter(|it| it.start_event > told);
        for (number, fault) in untold.filter_map(|it| self.fault_behind(it)).enumerate() {
            let id = numbered_part_id(SCRIPTED_FAULT, number);
            let part = ToldPart::new(id, fault.effect_event, intern_label(texts.title(&fault)));
            let index = telling.parts.partition_point(|other| other.event < fault.effect_event);
            shorten(self.insert(telling, index, part).say(texts.explanation(&fault)));
        }
    }

    fn fault_behind(&self, interval: &FaultInterval) -> Option<AddedIntervention> {
        let index = self.trace.record(interval.start_event).intervention? as usize;
        Some(AddedIntervention::new(
            self.trace,
            index,
            intervention_of(interval)?,
            &self.trace.interventions[index],
        ))
    }
}
