//! Tells a changed run of a chapter that is a function of its run.
//!
//! The pattern writes the parts, for any settings. This folder adds what is the same in every
//! pattern: a part about the reader's faults, one about a setting from the drawer that changes the
//! outcome, and the ending of a run that the chapter has no words for.

mod edits;
mod ending;
pub(crate) mod outcomes;
mod verdicts;

use super::scripts::Place;
use super::tour::ELSEWHERE;
use crate::kit::words::listed;
use crate::lesson::AnyLesson;
use crate::lesson::storyboard::{Part, Storyboard};
use crate::lesson::telling::{
    ADDED_FAULTS, AnyStory, OTHER_SETTINGS, Outcome, Telling, ToldPart, labels,
};
use crate::link::Link;
use crate::run::Trace;
use edits::Edits;
use export::narrator;

const ORIGINAL_RUN: &str = "Play the original run";

struct Teller<'t> {
    storyboard: &'static Storyboard,
    layout_cues: &'static [&'static str],
    trace: &'t Trace,
    edits: Edits,
    /// The outcomes of this run.
    outcomes: Vec<Outcome>,
    /// The outcomes without the reader's interventions.
    scripted: Vec<Outcome>,
    /// The outcomes without the settings from the drawer either.
    plain: Vec<Outcome>,
}

/// Tells `trace`, the run of `link`, as the chapter or the further run at `place`. Returns `None`
/// if the pattern's chapters are static.
pub(crate) fn tell(
    lesson: &'static dyn AnyLesson,
    place: Place,
    link: &Link,
    trace: &Trace,
) -> Option<Telling> {
    let (story, storyboard) = (lesson.story()?, lesson.storyboard()?);
    let (index, further) = place;
    let written = storyboard.chapters[index].parts;
    let mut telling = story.tell((index, further.map(|part| written[part].id)), trace);
    let edits = Edits::find(lesson, place, link, trace)?;
    if !telling.fits || edits.has_any() {
        let teller = Teller::new(lesson, story, trace, edits)?;
        match further {
            Some(part) => teller.complete_further_run(&mut telling, &written[part]),
            None => teller.complete_chapter(&mut telling),
        }
    }
    for part in &mut telling.parts {
        part.origin = written.iter().position(|it| it.id == part.id);
    }
    match further {
        Some(part) => list_other_parts(&mut telling, written, part),
        None => list_offered_runs(&mut telling, written),
    }
    Some(telling)
}

fn elsewhere(written: &[Part], index: usize) -> ToldPart {
    let mut part = ToldPart::from(&written[index]);
    (part.event, part.origin) = (ELSEWHERE, Some(index));
    part
}

fn list_offered_runs(telling: &mut Telling, written: &[Part]) {
    let offered = (0..written.len()).filter(|index| telling.offered.contains(&written[*index].id));
    telling.parts.extend(offered.map(|index| elsewhere(written, index)));
}

/// Surrounds the one part of a further run with the unchanged chapter's other parts.
fn list_other_parts(telling: &mut Telling, written: &[Part], index: usize) {
    let mut all: Vec<ToldPart> = (0..written.len()).map(|it| elsewhere(written, it)).collect();
    if let Some(mut own) = telling.parts.pop() {
        own.runs.insert(0, written[index].runs[0]);
        all[index] = own;
    }
    telling.parts = all;
}

impl<'t> Teller<'t> {
    fn new(
        lesson: &dyn AnyLesson,
        story: &dyn AnyStory,
        trace: &'t Trace,
        edits: Edits,
    ) -> Option<Teller<'t>> {
        let outcomes = story.outcomes(trace);
        let outcomes_of = |other: &Option<Trace>| other.as_ref().map(|it| story.outcomes(it));
        let scripted = outcomes_of(&edits.scripted).unwrap_or_else(|| outcomes.clone());
        let plain = outcomes_of(&edits.plain).unwrap_or_else(|| scripted.clone());
        let storyboard = lesson.storyboard()?;
        let layout_cues = lesson.retellings().layout_cues;
        Some(Teller { storyboard, layout_cues, trace, edits, outcomes, scripted, plain })
    }

    fn complete_chapter(&self, telling: &mut Telling) {
        self.cut(telling);
        if !telling.fits {
            telling.offered.clear();
        }
        if !telling.fits || self.edits.departure.is_some() {
            self.tell_ending(telling);
        } else {
            self.tell_settings(telling);
        }
        self.tell_faults(telling);
    }

    /// Gives a further run's only part all that a chapter would tell in several.
    fn complete_further_run(&self, telling: &mut Telling, written: &Part) {
        self.cut(telling);
        let faults = self.faults().map(|(_, text)| text).unwrap_or_default();
        if !telling.fits || self.edits.departure.is_some() {
            telling.fits = false;
            telling.parts.clear();
            let part = telling.part(written.id, self.trace.last(), ending::OTHER_ENDING);
            part.cues(self.layout_of(written.cues)).say(faults).say(self.ending_text());
            part.say(self.unnoticed_verdict().unwrap_or_default());
            part.button(ORIGINAL_RUN, written.runs[0].1);
        } else if let Some(part) = telling.parts.last_mut() {
            // The part itself tells the run up to its event.
            let new = outcomes::missing_from(&self.outcomes, &self.plain);
            let later = new.into_iter().find(|outcome| outcome.event > part.event);
            let result = later.map(|it| format!("Later, {}", self.continuing(&it.result)));
            // A written branch already tells what a setting changes.
            let verdict = self.changed_verdict().filter(|_| !self.edits.faults.is_empty());
            part.say(faults).say(result.or(verdict).unwrap_or_default());
        }
    }

    /// Drops the parts that assume a script which the run no longer has.
    fn cut(&self, telling: &mut Telling) {
        if let Some(event) = self.edits.departure {
            telling.cut_at(telling.parts.partition_point(|part| part.event < event));
        }
    }

    /// Adds a part about the settings from the drawer, if they change the outcome.
    fn tell_settings(&self, telling: &mut Telling) {
        let (these, title) = match self.edits.settings.len() {
            1 => ("that change", "What your setting changes"),
            _ => ("those changes", "What your settings change"),
        };
        // With faults too, the difference would be that of a run which the reader does not see.
        let is_this_run = outcomes::are_alike(&self.outcomes, &self.scripted);
        let difference = self.difference(&self.outcomes, &self.plain, these);
        let Some(difference) = difference.filter(|_| is_this_run) else { return };
        // As the last part, it sums up, and gives no later part away.
        let new = outcomes::missing_from(&self.outcomes, &self.plain);
        let event = new.iter().map(|outcome| outcome.event).max().unwrap_or(0);
        let part = self.append(telling, OTHER_SETTINGS, event, title);
        part.say(format!("This run has {}.", listed(&self.edits.settings))).say(difference);
    }

    /// Returns the event of the reader's first fault, and sentences about all of them.
    fn faults(&self) -> Option<(u32, String)> {
        narrator::added_faults(self.trace, &self.edits.faults)
    }

    fn tell_faults(&self, telling: &mut Telling) {
        let Some((event, text)) = self.faults() else { return };
        let (these, title) = match self.edits.faults.len() {
            1 => ("this fault", "An added fault"),
            _ => ("these faults", "Added faults"),
        };
        let index = self.insert(telling, ADDED_FAULTS, event, title);
        telling.parts[index].say(text);
        // An ending says itself what has changed.
        if !telling.fits {
            return;
        }
        let verdict = || verdicts::difference(self.trace, self.edits.scripted.as_ref()?, these);
        let difference = self.difference(&self.outcomes, &self.scripted, these);
        let Some(difference) = difference.or_else(verdict) else {
            telling.parts[index].say(format!("The outcome is the same as without {these}."));
            return;
        };
        telling.parts[index].say(difference);
        // This part may have given their answers away.
        telling.parts[index..].iter_mut().for_each(|later| later.quiz = None);
    }

    /// Inserts a part after those up to `event`, but before an ending at that event, and returns
    /// its index. It keeps the layout of the part before it.
    fn insert(
        &self,
        telling: &mut Telling,
        id: &'static str,
        event: u32,
        title: &'static str,
    ) -> usize {
        let is_before = |part: &&ToldPart| {
            part.event < event || (part.event == event && !ending::is_ending(part))
        };
        let index = telling.parts.iter().take_while(is_before).count().max(1);
        let later = telling.parts.split_off(index.min(telling.parts.len()));
        self.append(telling, id, event, title);
        let index = telling.parts.len() - 1;
        telling.parts.extend(later);
        index
    }

    /// Appends a part that keeps the layout of the one before it, and is not earlier.
    fn append<'p>(
        &self,
        telling: &'p mut Telling,
        id: &'static str,
        event: u32,
        title: &'static str,
    ) -> &'p mut ToldPart {
        let last = telling.parts.last();
        let event = event.max(last.map_or(self.trace.opening, |last| last.event));
        let cues = self.layout_of(last.map_or(&[], |last| last.cues));
        telling.part(id, event, title).cues(cues).lasting()
    }

    fn layout_of(&self, cues: &[&'static str]) -> &'static [&'static str] {
        labels(cues.iter().filter(|cue| self.layout_cues.contains(cue)))
    }
}
