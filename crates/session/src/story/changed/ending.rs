//! Ends a chapter that has no words for the rest of its run. The ending names the reader's changes
//! once, and then tells what the people got, in at most three parts.

use super::outcomes::{are_alike, missing_from};
use super::{ORIGINAL_RUN, Teller, verdicts};
use crate::kit::words::listed;
use crate::lesson::telling::{Outcome, Telling, ToldPart};
use crate::sim::sorted::sort_by_key;

/// The id of the first part, if the chapter has written none.
const OWN_RUN: &str = "own-run";
const IDS: [&str; 3] = ["other-course", "other-course-2", "other-course-3"];
pub(super) const OTHER_ENDING: &str = "How this run ends";
/// Maximum number of outcomes in one part.
const OUTCOMES_MAX: usize = 2;

pub(super) fn is_ending(part: &ToldPart) -> bool {
    IDS.contains(&part.id)
}

impl Teller<'_> {
    pub(super) fn tell_ending(&self, telling: &mut Telling) {
        let told = telling.parts.last().map(|part| part.event);
        let mut opening = self.other_course();
        if told.is_none() {
            self.append(telling, OWN_RUN, 0, "Your own run").say(std::mem::take(&mut opening));
        }
        // The ending names the added faults, so it follows their part.
        let first_fault = self.faults().map_or(0, |(event, _)| event);
        let mut outcomes = self.untold(told, IDS.len() * OUTCOMES_MAX);
        let mut shared = None;
        if self.is_comparable() {
            let new = missing_from(&self.outcomes, &self.plain);
            outcomes.retain(|outcome| new.contains(outcome));
            let all = self.outcomes.iter().filter(|outcome| !new.contains(outcome));
            let last = all.max_by_key(|outcome| outcome.event);
            let is_untold = |event| Some(event) > told || event == self.trace.last();
            shared = last.filter(|outcome| new.is_empty() || is_untold(outcome.event));
        }
        let mut groups: Vec<&[&Outcome]> = outcomes.chunk_by(|a, b| a.event == b.event).collect();
        if groups.len() > IDS.len() || groups.iter().any(|group| group.len() > OUTCOMES_MAX) {
            groups = outcomes.chunks(OUTCOMES_MAX).collect();
        }
        if groups.is_empty() {
            groups.push(&[]);
        }
        for (index, group) in groups.iter().enumerate() {
            let is_last = index + 1 == groups.len();
            let title = match index {
                _ if is_last => OTHER_ENDING,
                0 if told.is_some() => "The run takes another course",
                _ => "What happens next",
            };
            let events = group.iter().copied().chain(shared.filter(|_| is_last));
            let event = events.map(|outcome| outcome.event).max().unwrap_or(self.trace.last());
            let query = telling.query;
            let part = self.append(telling, IDS[index], event.max(first_fault), title);
            part.say(std::mem::take(&mut opening)).say(self.sentences(group));
            if is_last {
                part.say(self.comparison(shared)).say(self.unnoticed_verdict().unwrap_or_default());
                part.button(ORIGINAL_RUN, query);
            }
        }
        telling.fits = false;
    }

    /// Returns the whole ending as one text.
    pub(super) fn ending_text(&self) -> String {
        let outcomes = self.sentences(&self.untold(None, OUTCOMES_MAX));
        format!("{} {outcomes}", self.other_course())
    }

    /// Returns the sentence that names the reader's changes.
    fn other_course(&self) -> String {
        let edits = &self.edits;
        let mut changes = edits.settings.clone();
        for (count, noun) in [(edits.faults.len(), "fault"), (edits.requests, "request")] {
            match count {
                0 => {}
                1 => changes.push(format!("the added {noun}")),
                _ => changes.push(format!("the added {noun}s")),
            }
        }
        if edits.has_removal {
            changes.push("your change to its script".to_string());
        }
        if changes.is_empty() {
            changes.clone_from(&edits.shown_settings);
        }
        if changes.is_empty() {
            return "This run takes another course than the chapter.".to_string();
        }
        let is_alike = self.has_same_results() && self.changed_verdict().is_none();
        let but = if is_alike { ", but it has the same outcome" } else { "" };
        format!("With {}, this run takes another course than the chapter{but}.", listed(&changes))
    }

    /// Whether there is a run without the reader's changes that has the same requests.
    fn is_comparable(&self) -> bool {
        self.edits.has_any() && self.edits.departure.is_none()
    }

    fn has_same_results(&self) -> bool {
        self.is_comparable() && are_alike(&self.outcomes, &self.plain)
    }

    fn your_change(&self) -> &'static str {
        let count = self.edits.settings.len() + self.edits.faults.len();
        if count > 1 { "your changes" } else { "your change" }
    }

    /// Names a guarantee that breaks only with the reader's changes, or only without them.
    pub(super) fn changed_verdict(&self) -> Option<String> {
        let plain = self.edits.plain.as_ref().or(self.edits.scripted.as_ref())?;
        verdicts::difference(self.trace, plain, self.your_change())
    }

    /// Returns the [changed verdict](Self::changed_verdict) if no result shows a difference.
    pub(super) fn unnoticed_verdict(&self) -> Option<String> {
        self.changed_verdict().filter(|_| self.has_same_results())
    }

    /// Returns what the people would have got without the reader's changes, and the outcome that
    /// both runs have, `shared`.
    fn comparison(&self, shared: Option<&Outcome>) -> String {
        if !self.is_comparable() {
            return String::new();
        }
        let change = self.your_change();
        let without = self.without(&self.outcomes, &self.plain, change);
        let Some(shared) = shared else { return without };
        // The same result may have another cause.
        let has_cause = self.plain.iter().any(|it| it.cause == shared.cause);
        let same = Some(self.explained(shared)).filter(|text| has_cause && !text.contains(". "));
        let same = self.continuing(same.as_ref().unwrap_or(&shared.result));
        if without.is_empty() {
            return format!("With or without {change}, {same}");
        }
        format!("{without} In both runs, {same}")
    }

    /// Tells `outcomes`. A cause is left out if an earlier outcome of the run has had it.
    fn sentences(&self, outcomes: &[&Outcome]) -> String {
        if self.outcomes.is_empty() {
            return "No request is made in this run.".to_string();
        }
        let new = missing_from(&self.outcomes, &self.plain);
        let sentence = |outcome: &&Outcome| {
            let is_told =
                new.iter().any(|it| it.cause == outcome.cause && it.event < outcome.event);
            if is_told { outcome.result.clone() } else { self.explained(outcome) }
        };
        outcomes.iter().map(sentence).collect::<Vec<_>>().join(" ")
    }

    /// Returns at most `limit` outcomes that are new or come after the event `told`, in order.
    /// The new ones have priority. If there are none, returns the last outcome again.
    fn untold(&self, told: Option<u32>, limit: usize) -> Vec<&Outcome> {
        let mut all = missing_from(&self.outcomes, &self.plain);
        for outcome in self.outcomes.iter().filter(|outcome| Some(outcome.event) > told) {
            if !all.iter().any(|known| std::ptr::eq(*known, outcome)) {
                all.push(outcome);
            }
        }
        if all.is_empty() {
            all.extend(self.outcomes.iter().max_by_key(|outcome| outcome.event));
        }
        all.truncate(limit);
        sort_by_key(&mut all, |outcome| outcome.event);
        all
    }
}
