//! Tells the chapter's own faults if a changed setting makes its parts end before them.

use super::length::shorten;
use super::{Teller, numbered};
use crate::edits::additions::Addition;
use crate::explain::fault_texts::FaultTexts;
use lesson::link::intervention::{AnyIntervention, Target};
use lesson::run::trace::{Stretch, StretchKind};
use lesson::telling::{Telling, ToldPart, label};

const SCRIPTED_FAULT: &str = "other-fault";

/// Returns the crash, the pause or the cut that begins `stretch`.
fn intervention_of(stretch: &Stretch) -> Option<AnyIntervention> {
    match &stretch.kind {
        StretchKind::Down(node) => Some(AnyIntervention::Crash(Target::Node(*node))),
        StretchKind::Paused(node) => Some(AnyIntervention::Pause(Target::Node(*node))),
        StretchKind::Cut(pairs) => {
            let (sender, receiver) = *pairs.first()?;
            let blocked = pairs.iter().filter(|(from, _)| *from == sender);
            let far_side = blocked.map(|(_, to)| Target::Node(*to)).collect();
            if pairs.contains(&(receiver, sender)) {
                return Some(AnyIntervention::Split(vec![far_side]));
            }
            Some(AnyIntervention::Cut(vec![Target::Node(sender)], far_side))
        }
        StretchKind::Skewed(_) | StretchKind::Slow(_) => None,
    }
}

impl Teller<'_> {
    /// Gives a part to each fault after the event `told`.
    pub(super) fn tell_scripted_faults(&self, telling: &mut Telling, told: u32) {
        if telling.fits || self.edits.departure.is_some() || !self.edits.faults.is_empty() {
            return;
        }
        let texts = FaultTexts { story: self.story, trace: self.trace };
        let untold = self.trace.stretches.iter().filter(|it| it.from > told);
        for (number, fault) in untold.filter_map(|it| self.fault_behind(it)).enumerate() {
            let id = numbered(SCRIPTED_FAULT, number);
            let part = ToldPart::new(id, fault.event, label(texts.title(&fault)));
            let index = telling.parts.partition_point(|other| other.event < fault.event);
            shorten(self.insert(telling, index, part).say(texts.meaning(&fault)));
        }
    }

    fn fault_behind(&self, stretch: &Stretch) -> Option<Addition> {
        let index = self.trace.record(stretch.from).intervention? as usize;
        Some(Addition::new(
            self.trace,
            index,
            intervention_of(stretch)?,
            &self.trace.interventions[index],
        ))
    }
}
