//! Gives a part to the first and the last event that change a row of the card. The card has the
//! other rows.

use super::outcome_parts::OUTCOME;
use super::{Teller, numbered_part_id};
use crate::compare::is_about_final_state;
use lesson::telling::{Outcome, Telling};
use sim::sorted::sort_by_key;

fn count_results(telling: &Telling) -> usize {
    telling.parts.iter().filter(|part| part.id.starts_with(OUTCOME)).count()
}

impl Teller<'_> {
    pub(super) fn tell_results(&self, telling: &mut Telling) {
        let written = telling.parts.iter().rfind(|part| !part.is_about_fault());
        let untold_from =
            written.map_or(0, |part| part.event + 1).max(self.edits.first_effect_event());
        let changed = self.results(&|outcome| self.comparison().is_changed(outcome));
        for outcome in changed.first().into_iter().chain(changed.iter().skip(1).last()) {
            self.tell_result(telling, outcome);
        }
        if telling.fits || count_results(telling) > 1 {
            return;
        }
        // The chapter has stopped early, and still needs an ending or the request with its lesson.
        let further = if changed.is_empty() {
            self.results(&|outcome| outcome.event >= untold_from).pop()
        } else {
            let requests = self.results(&|it| it.event >= untold_from && !is_about_final_state(it));
            requests.into_iter().find(|it| telling.parts.iter().all(|part| part.event != it.event))
        };
        if let Some(outcome) = further {
            self.tell_result(telling, outcome);
        }
    }

    /// Returns the first wanted row's outcome of each event, in order.
    fn results(&self, is_wanted: &dyn Fn(&Outcome) -> bool) -> Vec<&Outcome> {
        let on_card =
            self.comparison().edited_outcomes.iter().filter(|it| self.row_on_card(it).is_some());
        let mut all: Vec<&Outcome> = on_card.filter(|it| is_wanted(it)).collect();
        sort_by_key(&mut all, |outcome| self.event_of(outcome));
        all.dedup_by_key(|outcome| self.event_of(outcome));
        all
    }

    /// Tells `outcome` in the part of a fault at its event, or else in a new part. Beside a written
    /// part, and between a question and its answer, only the card reveals it.
    fn tell_result(&self, telling: &mut Telling, outcome: &Outcome) {
        let event = self.event_of(outcome);
        let index = telling.parts.partition_point(|part| part.event <= event).max(1);
        let written = telling.parts[..index].iter().rfind(|part| !part.is_about_fault());
        if written.is_some_and(|part| part.event >= event) {
            return;
        }
        if telling.parts[index - 1].event == event {
            let fault = &mut telling.parts[index - 1];
            if event == self.trace.last() && !self.comparison().requests_end_before(event) {
                fault.say("No other event follows, so the run ends here.");
            }
            self.append(fault, outcome);
        } else if written.is_none_or(|part| part.question.is_none()) {
            let part = self.part_about(numbered_part_id(OUTCOME, count_results(telling)), outcome);
            self.insert(telling, index, part);
        }
    }
}
