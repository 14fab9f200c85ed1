//! The repair or the request that a changed story offers, and the link that makes it. At a run's
//! last part, the main button has it. Before that, the card offers the repair.

use crate::StoryView;
use lesson::link::Link;
use lesson::telling::Offer;
use sim::time::Time;
use what_if::{FaultTexts, repair_label, repair_time};

impl StoryView<'_> {
    /// Returns the offer of the main button, once the run's last part is showing. A teacher's notes
    /// keep the reader in their run.
    pub fn offer(self) -> Option<Offer> {
        let is_due = self.is_at_last_own_part() && self.reading().notes().is_empty();
        self.coming_offer().filter(|_| is_due && self.question().is_none())
    }

    /// Returns the offer that this run's last part has, wherever the reader is.
    pub(crate) fn coming_offer(self) -> Option<Offer> {
        self.place().edits().and(self.chapter())?.1.offer
    }

    /// Whether no later part is shown in this run.
    pub fn is_at_last_own_part(self) -> bool {
        let is_later = |event: Option<u32>| event > Some(self.cursor());
        let has_later_part = self.trace().parts.iter().any(|part| is_later(part.trigger_event));
        self.follows_story()
            && !has_later_part
            && !self.playhead().has_pending_part()
            && !self.is_part_still_moving()
    }

    /// Whether the offered request would restore the broken guarantee with this name.
    pub fn will_restore(self, guarantee: &str) -> bool {
        self.coming_offer().is_some_and(|offer| offer.restored_guarantees.contains(&guarantee))
    }

    /// Returns the label of the button that repairs the reader's faults at the cursor. There is
    /// none in the instant of a fault, unless the story ends there.
    pub fn repair_label(self) -> Option<String> {
        let edits = self.place().edits()?;
        let is_instant = repair_time(edits, self.trace(), self.cursor()) > self.intervention_time();
        let texts = FaultTexts { story: self.lesson()?.story()?, trace: self.trace() };
        repair_label(edits, texts, self.cursor())
            .filter(|_| !is_instant || self.is_at_last_own_part())
    }

    /// Returns the link that repairs the reader's faults after `event`, or else makes the offered
    /// request, and the time of that change. The link has no moment.
    pub(crate) fn link_with_offer(self, event: u32) -> Option<(Link, Time)> {
        let edits = self.place().edits()?;
        let time = repair_time(edits, self.trace(), event);
        let repairs = edits.repairs(self.trace(), event);
        let mut added: Vec<String> =
            repairs.iter().map(|repair| repair.text_at(time, &self.trace().cast)).collect();
        if added.is_empty() {
            added.push(format!("{}.{}", time.exact(), self.coming_offer()?.request?));
        }
        let mut edited = self.link().clone();
        // A repair that the reader made at a later moment moves here.
        for later in edits.faults.iter().filter(|it| it.injection_event > event) {
            if repairs.contains(&later.intervention) {
                edited.interventions.retain(|text| *text != self.link().interventions[later.index]);
            }
        }
        edited.interventions.extend(added);
        Some((self.keeping_requests(edited, time)?, time))
    }
}
