//! Tells the chapter's own faults if a changed setting makes its parts end before them.

use super::length::shorten;
use super::{Teller, numbered};
use crate::edits::additions::Addition;
use crate::explain::fault_texts::FaultTexts;
use lesson::link::intervention::{AnyIntervention, Target};
use lesson::run::trace::{FaultInterval, FaultIntervalKind};
use lesson::telling::{Telling, ToldPart, label};

const SCRIPTED_FAULT: &str = "other-fault";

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
                return Some(AnyIntervention::Split(vec![far_side]));
            }
            Some(AnyIntervention::Cut(vec![Target::Node(sender)], far_side))
        }
        FaultIntervalKind::Skewed(_) | FaultIntervalKind::Slow(_) => None,
    }
}

impl Teller<'_> {
    /// Gives a part to each fault after the event `told`.
    pub(super) fn tell_scripted_faults(&self, telling: &mut Telling, told: u32) {
        if telling.fits || self.edits.departure.is_some() || !self.edits.faults.is_empty() {
            return;
        }
        let texts = FaultTexts { story: self.story, trace: self.trace };
        let untold = self.trace.fault_intervals.iter().filter(|it| it.from > told);
        for (number, fault) in untold.filter_map(|it| self.fault_behind(it)).enumerate() {
            let id = numbered(SCRIPTED_FAULT, number);
            let part = ToldPart::new(id, fault.event, label(texts.title(&fault)));
            let index = telling.parts.partition_point(|other| other.event < fault.event);
            shorten(self.insert(telling, index, part).say(texts.meaning(&fault)));
        }
    }

    fn fault_behind(&self, interval: &FaultInterval) -> Option<Addition> {
        let index = self.trace.record(interval.from).intervention? as usize;
        Some(Addition::new(
            self.trace,
            index,
            intervention_of(interval)?,
            &self.trace.interventions[index],
        ))
    }
}
