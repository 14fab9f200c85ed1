//! Gives a part to each outcome that neither the written parts nor a card show, as after a change
//! of a setting. Its title is the outcome's subject, and its text is the result and the cause, as
//! the pattern wrote them.

use super::length::shorten;
use super::{Teller, numbered_part_id};
use crate::compare::{Comparison, is_about_final_state, newly_broken};
use lesson::telling::{Outcome, Row, Telling, ToldPart, intern_label};
use sim::sorted::sort_by_key;

pub(super) const OUTCOME: &str = "other-course";
/// The id in a chapter that has all its parts, and differs only in settings.
const OTHER_SETTINGS: &str = "other-settings";
const ORIGINAL_RUN: &str = "Play the original run";
/// Maximum number of parts about outcomes.
const PARTS_MAX: usize = 4;

/// Returns the title of the part about `outcome`.
fn title_of(outcome: &Outcome) -> &'static str {
    outcome.row.as_ref().map_or("What happens next", |row| intern_label(row.subject.as_str()))
}

/// Ends a chapter that has stopped early with the way back to its own run. The card has its own.
pub(super) fn offer_way_back(telling: &mut Telling) {
    let needs_way_back = !telling.fits && !telling.has_user_changes;
    if let Some(last) = telling.parts.last_mut().filter(|_| needs_way_back) {
        last.button(ORIGINAL_RUN, telling.query);
    }
}

impl<'t> Teller<'t> {
    pub(super) fn tell_outcomes(&self, telling: &mut Telling) {
        let is_about_settings = telling.fits && !telling.has_user_changes;
        let id = if is_about_settings { OTHER_SETTINGS } else { OUTCOME };
        let told = telling.parts.last().map_or(0, |part| part.event);
        for (number, outcome) in self.untold(telling, told).into_iter().enumerate() {
            let part = self.part_about(numbered_part_id(id, number), outcome);
            self.insert(telling, place_for(telling, part.event), part);
        }
    }

    /// Returns the part that stands in for a further run's own: its first changed outcome, or else
    /// its last outcome. `original` is the link of the unchanged run.
    pub(super) fn stand_in(&self, id: &'static str, original: &'static str) -> ToldPart {
        let comparison = self.comparison();
        let changed =
            comparison.edited_outcomes.iter().find(|outcome| comparison.is_changed(outcome));
        let mut part = match changed.or(comparison.edited_outcomes.iter().max_by_key(|it| it.event))
        {
            Some(outcome) => self.part_about(id, outcome),
            None => super::own_run(id, self.trace.last()),
        };
        // Like the part that it replaces, it has its title, unless it tells a row of the card.
        part.result_heading.take_if(|_| part.outcome_row_keys.is_empty());
        if !self.edits.has_what_if_card() {
            part.button(ORIGINAL_RUN, original);
        }
        part
    }

    pub(super) fn comparison(&self) -> &'t Comparison {
        self.edits.comparison(self.story, self.trace)
    }

    pub(super) fn part_about(&self, id: &'static str, outcome: &Outcome) -> ToldPart {
        let mut part = ToldPart::new(id, self.event_of(outcome), title_of(outcome));
        part.result_heading = Some(outcome.result.clone());
        self.append(&mut part, outcome);
        part
    }

    /// Appends the result of `outcome` to `part`, with its cause.
    pub(super) fn append(&self, part: &mut ToldPart, outcome: &Outcome) {
        part.say(outcome.whole_result()).say(&outcome.cause);
        part.outcome_row_keys.extend(self.row_on_card(outcome).map(|row| row.key.clone()));
        shorten(part);
    }

    pub(super) fn row_on_card<'o>(&self, outcome: &'o Outcome) -> Option<&'o Row> {
        outcome.row.as_ref().filter(|_| self.edits.has_what_if_card())
    }

    pub(super) fn event_of(&self, outcome: &Outcome) -> u32 {
        outcome.event.max(self.edits.first_effect_event()).max(self.trace.opening_event)
    }

    /// Returns the outcomes that get a part, in order, and normally one for each event. Unchanged
    /// ones count only after `told`, the event of the last written part, if the chapter has stopped
    /// early or a fault may have affected them.
    fn untold(&self, telling: &Telling, told: u32) -> Vec<&Outcome> {
        let comparison = self.comparison();
        // A setting such as the number of nodes changes the final state without doing any harm.
        let broken = self.edits.baseline.as_ref().and_then(|it| newly_broken(self.trace, it));
        let tells_state = !telling.fits || broken.is_some() && !telling.tells_final_state;
        let off_card =
            comparison.edited_outcomes.iter().filter(|it| self.row_on_card(it).is_none());
        let all = off_card.filter(|outcome| tells_state || !is_about_final_state(outcome));
        let changed =
            all.clone().filter(|it| comparison.is_changed(it) && !self.is_written(telling, it));
        let onset = self.edits.first_effect_event();
        let goes_on = !telling.fits || telling.has_user_changes;
        let remaining = all.filter(|it| goes_on && it.event > told && it.event >= onset);
        let is_harm =
            |outcome: &Outcome| is_about_final_state(outcome) && comparison.is_changed(outcome);
        let mut chosen: Vec<&Outcome> = Vec::new();
        for outcome in changed.chain(remaining) {
            // Lasting harm is told even if a request ends at the same event.
            let mut rivals =
                chosen.iter().filter(|other| !is_harm(outcome) || is_about_final_state(other));
            if rivals.all(|other| self.event_of(other) != self.event_of(outcome)) {
                chosen.push(outcome);
            }
        }
        while chosen.len() > PARTS_MAX {
            chosen.remove(chosen.iter().rposition(|it| !is_harm(it)).unwrap_or(PARTS_MAX));
        }
        sort_by_key(&mut chosen, |outcome| u32::from(is_about_final_state(outcome)));
        sort_by_key(&mut chosen, |outcome| outcome.event);
        chosen
    }

    /// Whether a written part is at the event of this request's end, and so tells it.
    fn is_written(&self, telling: &Telling, outcome: &Outcome) -> bool {
        !is_about_final_state(outcome)
            && telling.parts.iter().any(|it| it.event == self.event_of(outcome))
    }
}

/// Returns the index for a part at `event`. It never stands between a question and its answer.
fn place_for(telling: &Telling, event: u32) -> usize {
    let parts = &telling.parts;
    let first = parts.partition_point(|part| part.event <= event).max(1);
    let has_room = |index: &usize| {
        let before = &parts[index - 1];
        before.question.is_none() && before.event < parts[*index].event
    };
    (first..parts.len()).find(has_room).unwrap_or(parts.len())
}
