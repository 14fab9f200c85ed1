//! Gives a part to each of the chapter's own faults and repairs whose written part a change has
//! removed, unless the story has ended by then. Alike ones that follow each other share a part.

use super::length::shorten;
use super::{Teller, numbered_part_id};
use crate::edits::additions::AddedIntervention;
use crate::explain::fault_texts::FaultTexts;
use lesson::kit::words::{capitalize, english_list, number_in_words};
use lesson::link::intervention::{AnyIntervention, Target};
use lesson::run::trace::{FaultInterval, FaultIntervalKind};
use lesson::telling::{Telling, ToldPart, intern_label};

/// The id begins with `FAULT_PART_PREFIX`, so its part may follow a question.
const SCRIPTED_FAULT: &str = "fault-added-by-chapter";

/// Returns the intervention that begins `interval`, and the one that ends it.
fn interventions_of(interval: &FaultInterval) -> Option<[AnyIntervention; 2]> {
    use AnyIntervention::{Crash, CutConnections, Heal, Partition, Pause, Restart, Resume};
    Some(match &interval.kind {
        FaultIntervalKind::Down(node) => [Crash, Restart].map(|it| it(Target::Node(*node))),
        FaultIntervalKind::Paused(node) => [Pause, Resume].map(|it| it(Target::Node(*node))),
        FaultIntervalKind::Cut(pairs) => {
            let (sender, receiver) = *pairs.first()?;
            let blocked = pairs.iter().filter(|(from, _)| *from == sender);
            let far_side = blocked.map(|(_, to)| Target::Node(*to)).collect();
            if pairs.contains(&(receiver, sender)) {
                [Partition(vec![far_side]), Heal]
            } else {
                [CutConnections(vec![Target::Node(sender)], far_side), Heal]
            }
        }
        FaultIntervalKind::ClockSkewed(_) | FaultIntervalKind::SlowDisk(_) => return None,
    })
}

/// Whether `part` is about one of the script's faults after `event`.
pub(super) fn is_scripted_after(part: &ToldPart, event: u32) -> bool {
    part.id.starts_with(SCRIPTED_FAULT) && part.event > event
}

impl Teller<'_> {
    /// Returns the script's faults and repairs that none of the `written` parts tells, in order.
    pub(super) fn untold_scripted_events(&self, written: &Telling) -> Vec<AddedIntervention> {
        let intervals = &self.trace.fault_intervals;
        let is_untold = |event: u32| {
            let is_added = self.edits.faults.binary_search_by_key(&event, |it| it.effect_event);
            event > self.trace.opening_event && is_added.is_err() && !self.is_told(event, written)
        };
        let mut all = Vec::new();
        for interval in intervals {
            let Some([fault, repair]) = interventions_of(interval) else { continue };
            if is_untold(interval.start_event) {
                all.push(AddedIntervention::scripted(self.trace, fault, interval.start_event));
            }
            // A further fault may end the interval too.
            let is_repair = |end: &u32| intervals.iter().all(|other| other.start_event != *end);
            if let Some(end) = interval.end_event.filter(|end| is_untold(*end) && is_repair(end)) {
                all.push(AddedIntervention::scripted(self.trace, repair, end));
            }
        }
        sim::sorted::sort_by_key(&mut all, |it| it.effect_event);
        all.dedup_by_key(|it| it.effect_event);
        all
    }

    /// Whether a `written` part tells the script's fault at `event`. In the baseline, the first
    /// part from that fault on does. If the baseline lacks the fault, any later part is trusted to.
    fn is_told(&self, event: u32, written: &Telling) -> bool {
        let usual = self.usual_event_of_fault(event);
        let teller = usual.and_then(|at| self.usual_parts.iter().find(|part| part.event >= at));
        written.parts.iter().any(|part| {
            let is_teller = part.event >= event && teller.is_none_or(|it| it.id == part.id);
            // A part at the run's last event may be about anything.
            is_teller || part.event == event && event < self.trace.last()
        })
    }

    fn usual_event_of_fault(&self, event: u32) -> Option<u32> {
        let own = &self.trace.interventions[self.trace.record(event).intervention? as usize];
        let mut same = self.edits.baseline.as_ref()?.interventions.iter();
        same.find(|usual| usual.text == own.text && usual.event.is_some())?.event
    }

    /// Tells the `untold` events up to the last part. A chapter that only a setting has cut short
    /// goes on to its last fault.
    pub(super) fn tell_scripted_faults(
        &self,
        telling: &mut Telling,
        mut untold: Vec<AddedIntervention>,
    ) {
        let goes_on = !telling.fits
            && self.edits.first_unscripted_event.is_none()
            && self.edits.faults.is_empty();
        let last_fault = untold.iter().rfind(|it| goes_on && !it.is_repair());
        let last_part = telling.parts.last().map_or(0, |part| part.event);
        let end = last_fault.map_or(last_part, |it| it.effect_event.max(last_part));
        // Before a bare result, a repaired network would read as its cause. It has a subtitle.
        untold.retain(|it| it.effect_event <= end && it.intervention != AnyIntervention::Heal);
        self.add_scripted_parts(telling, &untold);
    }

    pub(super) fn add_scripted_parts(&self, telling: &mut Telling, events: &[AddedIntervention]) {
        let is_burst = |one: &AddedIntervention, next: &AddedIntervention| {
            let are_nodes = [one, next].map(|it| self.trace.record(it.effect_event).node.is_some());
            one.intervention.verb() == next.intervention.verb()
                && next.effect_event == one.effect_event + 1
                && are_nodes == [true, true]
        };
        for burst in events.chunk_by(is_burst) {
            let Some(last) = burst.last() else { continue };
            let (title, text) = self.burst_texts(burst, last);
            // The number depends on the event alone, so that no later change moves it.
            let id = numbered_part_id(SCRIPTED_FAULT, self.count_fault_events(last.effect_event));
            let part = ToldPart::new(id, last.effect_event, intern_label(title));
            shorten(self.insert_cause(telling, part).say(text));
        }
    }

    fn count_fault_events(&self, before: u32) -> usize {
        let ends =
            self.trace.fault_intervals.iter().flat_map(|it| [Some(it.start_event), it.end_event]);
        ends.flatten().filter(|event| *event < before).count()
    }

    /// Returns the title and the text about `burst`, which ends with `last`.
    fn burst_texts(
        &self,
        burst: &[AddedIntervention],
        last: &AddedIntervention,
    ) -> (String, String) {
        let texts = FaultTexts { story: self.story, trace: self.trace };
        if burst.len() > 1 {
            let nodes = burst.iter().filter_map(|it| self.trace.record(it.effect_event).node);
            let nouns: Vec<String> = nodes.map(|node| texts.noun_for_node(node)).collect();
            let (nouns, verb) = (english_list(&nouns), last.intervention.verb());
            let title = format!("{} nodes {verb}", capitalize(&number_in_words(burst.len())));
            return (title, format!("{} {verb}, as the chapter has planned.", capitalize(&nouns)));
        }
        let is_confusable = !last.is_repair() && !self.edits.faults.is_empty();
        let lead = if is_confusable {
            format!("This {} is the chapter’s own. ", last.noun())
        } else {
            String::new()
        };
        (texts.title(last), lead + &texts.explanation(last))
    }
}
