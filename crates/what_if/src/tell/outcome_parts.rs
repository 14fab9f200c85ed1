//! Gives a part to each outcome that the written parts leave out. Its title is the outcome's
//! subject, and its text is the result and the cause, as the pattern wrote them. Short outcomes of
//! one event share a part.

use super::length::{WORDS_MAX, shorten, words};
use super::{Teller, numbered};
use crate::compare::{Comparison, is_lasting, newly_broken};
use crate::lesson::telling::{Outcome, Telling, ToldPart, label};
use crate::sim::sorted::sort_by_key;

pub(super) const OUTCOME: &str = "other-course";
/// The id in a chapter that has all its parts, and differs only in settings.
const OTHER_SETTINGS: &str = "other-settings";
const ORIGINAL_RUN: &str = "Play the original run";
/// Maximum number of parts about outcomes.
const PARTS_MAX: usize = 4;
/// An outcome with at most this many words says little more than its row.
const SHORT_WORDS_MAX: usize = 25;
/// The title of a part about several outcomes.
const SHARED_TITLE: &str = "The results";

/// Returns the title of the part about `outcome`.
fn title_of(outcome: &Outcome) -> &'static str {
    outcome.row.as_ref().map_or("What happens next", |row| label(row.subject.as_str()))
}

fn tell(part: &mut ToldPart, outcome: &Outcome) {
    part.say(&outcome.result);
    for sentence in outcome.cause.split_inclusive(". ").map(str::trim_end) {
        if !part.text.contains(sentence) {
            part.say(sentence);
        }
    }
    part.rows.extend(outcome.row.iter().map(|row| row.key.clone()));
    shorten(part);
}

/// Adds `outcome` to `part` if one of them is short, and returns whether there was room. The card
/// has the cause if only the result fits.
fn merge(part: &mut ToldPart, outcome: &Outcome) -> bool {
    let told = words(&part.text);
    let result = words(&outcome.result);
    let whole = result + words(&outcome.cause);
    if told.min(whole) > SHORT_WORDS_MAX || !part.detail.is_empty() {
        return false;
    }
    if told + whole <= WORDS_MAX {
        tell(part, outcome);
    } else if whole <= SHORT_WORDS_MAX && told + result <= WORDS_MAX {
        part.say(&outcome.result);
    } else {
        return false;
    }
    part.title = SHARED_TITLE;
    true
}

impl Teller<'_> {
    pub(super) fn tell_outcomes(&self, telling: &mut Telling) {
        let comparison = self.comparison();
        let is_about_settings = telling.fits && !telling.has_what_if;
        let id = if is_about_settings { OTHER_SETTINGS } else { OUTCOME };
        let mut parts: Vec<ToldPart> = Vec::new();
        for outcome in self.untold(telling, comparison) {
            let mut event = self.event_of(outcome);
            if is_lasting(outcome) {
                event = event.max(self.last_told(telling));
            }
            let previous = parts.last_mut().filter(|it| telling.has_what_if && it.event == event);
            if !previous.is_some_and(|part| merge(part, outcome)) {
                let mut part = ToldPart::new(numbered(id, parts.len()), event, title_of(outcome));
                tell(&mut part, outcome);
                parts.push(part);
            }
        }
        for part in parts {
            self.insert(telling, place_for(telling, part.event), part);
        }
        // The card has its own way back.
        let needs_way_back = !telling.fits && !telling.has_what_if;
        if let Some(last) = telling.parts.last_mut().filter(|_| needs_way_back) {
            last.button(ORIGINAL_RUN, telling.query);
        }
    }

    /// Returns the part that stands in for a further run's own: its first changed outcome, or else
    /// its last outcome. `original` is the link of the unchanged run.
    pub(super) fn stand_in(&self, id: &'static str, original: &'static str) -> ToldPart {
        let comparison = self.comparison();
        let changed = comparison.now.iter().find(|outcome| comparison.is_changed(outcome));
        let mut part = match changed.or(comparison.now.iter().max_by_key(|it| it.event)) {
            Some(outcome) => {
                let mut part = ToldPart::new(id, self.event_of(outcome), title_of(outcome));
                tell(&mut part, outcome);
                part
            }
            None => super::own_run(id, self.trace.last()),
        };
        if !self.edits.has_what_if() {
            part.button(ORIGINAL_RUN, original);
        }
        part
    }

    pub(super) fn comparison(&self) -> &Comparison {
        self.edits.comparison(self.story, self.trace)
    }

    /// Returns the event of the last written part, or of the last one about a fault.
    fn last_told(&self, telling: &Telling) -> u32 {
        let mut last = telling.parts.last().map(|part| part.event);
        for fault in &self.edits.faults {
            let hit = self.first_hit(fault).map(|(event, _)| event);
            last = last.max(Some(fault.event)).max(hit).max(fault.end(self.trace));
        }
        last.unwrap_or(0)
    }

    fn event_of(&self, outcome: &Outcome) -> u32 {
        outcome.event.max(self.edits.onset()).max(self.trace.opening)
    }

    /// Returns the outcomes that get a part, in order, and normally one for each event. Unchanged
    /// ones count only after the last written part, if the chapter has stopped early or the card
    /// has their rows. The scene then shows each result when the card does.
    fn untold<'c>(&self, telling: &Telling, comparison: &'c Comparison) -> Vec<&'c Outcome> {
        let told = telling.parts.last().map_or(0, |part| part.event);
        // A setting such as the number of nodes changes the final state without doing any harm.
        let broken = self.edits.baseline.as_ref().and_then(|it| newly_broken(self.trace, it));
        let tells_state = telling.has_what_if || !telling.fits || broken.is_some();
        let all = comparison.now.iter().filter(|outcome| tells_state || !is_lasting(outcome));
        let changed =
            all.clone().filter(|it| comparison.is_changed(it) && !self.is_written(telling, it));
        let onset = self.edits.onset();
        let goes_on = !telling.fits || (telling.has_what_if && !comparison.is_late(onset));
        let remaining = all.filter(|it| goes_on && it.event > told && it.event >= onset);
        let is_harm = |outcome: &Outcome| is_lasting(outcome) && comparison.is_changed(outcome);
        // After a fault, each changed request is told, even if several end together.
        let requests = changed.clone().filter(|it| telling.has_what_if && !is_lasting(it));
        let mut chosen: Vec<&Outcome> = requests.collect();
        for outcome in changed.chain(remaining) {
            // Lasting harm is told even if a request ends at the same event.
            let mut rivals = chosen.iter().filter(|other| !is_harm(outcome) || is_lasting(other));
            if rivals.all(|other| self.event_of(other) != self.event_of(outcome)) {
                chosen.push(outcome);
            }
        }
        while chosen.len() > PARTS_MAX {
            chosen.remove(chosen.iter().rposition(|it| !is_harm(it)).unwrap_or(PARTS_MAX));
        }
        sort_by_key(&mut chosen, |outcome| u32::from(is_lasting(outcome)));
        sort_by_key(&mut chosen, |outcome| outcome.event);
        chosen
    }

    /// Whether a written part is at the event of this request's end, and so tells it.
    fn is_written(&self, telling: &Telling, outcome: &Outcome) -> bool {
        !is_lasting(outcome) && telling.parts.iter().any(|it| it.event == self.event_of(outcome))
    }
}

/// Returns the index for a part at `event`. It never stands between a question and its answer.
fn place_for(telling: &Telling, event: u32) -> usize {
    let parts = &telling.parts;
    let first = parts.partition_point(|part| part.event <= event).max(1);
    let has_room = |index: &usize| {
        let before = &parts[index - 1];
        before.quiz.is_none() && before.event < parts[*index].event
    };
    (first..parts.len()).find(has_room).unwrap_or(parts.len())
}
