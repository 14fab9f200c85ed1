//! Tells a changed run of a chapter that is a function of its run.
//!
//! The pattern writes the parts, for any settings. This folder adds one for each fault. If the
//! pattern tells the reader's outage, its parts follow. Otherwise a few parts have the results that
//! the written ones leave out. Each says what happened, and why.

mod change_parts;
mod earlier;
mod length;
mod offer;
mod outage;
mod outage_parts;
mod outcome_parts;
mod result_parts;
mod script_parts;

use crate::edits::Edits;
use crate::edits::scripts::ScriptLocation;
use lesson::AnyLesson;
use lesson::algorithm::Rule;
use lesson::link::Link;
use lesson::run::Trace;
use lesson::storyboard::{Chapter, Part};
use lesson::telling::{AnyStory, OTHER_RUN_EVENT, Telling, ToldPart, intern_all, intern_label};

/// The id of the first part, if the chapter has written none.
const OWN_RUN: &str = "own-run";

/// The functions that add the parts. Only [`PartWriters::ALL`] refers to them, so the caller
/// decides which chunk of the page has their code.
#[derive(Copy, Clone)]
pub struct PartWriters {
    tell_edits: fn(&Teller<'_>, &mut Telling),
    end_further_run: fn(&Teller<'_>, &mut Telling, &Part),
}

impl PartWriters {
    pub const ALL: PartWriters = PartWriters {
        tell_edits: |teller, telling| teller.tell_edits(telling),
        end_further_run: |teller, telling, part| teller.end_further_run(telling, part),
    };
}

/// A changed run of the chapter or the further run at `place`.
#[derive(Copy, Clone)]
pub struct ChangedRun<'r> {
    pub lesson: &'r dyn AnyLesson,
    pub place: ScriptLocation,
    pub link: &'r Link,
    pub trace: &'r Trace,
    pub edits: &'r Edits,
}

struct Teller<'t> {
    story: &'t dyn AnyStory,
    run: ChangedRun<'t>,
    trace: &'t Trace,
    edits: &'t Edits,
    /// The parts of the run without the reader's additions, if there are any.
    usual_parts: &'t [ToldPart],
    writers: Option<PartWriters>,
}

/// Tells `run`. Without `writers`, the result [lacks the parts about
/// outcomes](Telling::lacks_outcomes).
pub fn tell(story: &dyn AnyStory, run: ChangedRun<'_>, writers: Option<PartWriters>) -> Telling {
    let ChangedRun { place: (index, further), trace, edits, .. } = run;
    let chapter = &story.chapters()[index];
    let written = chapter.parts;
    let function = (index, further.map(|part| written[part].id));
    let mut telling = story.tell(function, trace);
    telling.has_user_changes = edits.has_what_if_card();
    if !telling.fits || edits.baseline.is_some() {
        telling.lacks_outcomes = writers.is_none();
        let baseline = edits.baseline.as_ref().filter(|_| edits.first_effect_event() > 0);
        let usual = baseline.map(|it| story.tell(function, it).parts).unwrap_or_default();
        let teller = Teller { story, run, trace, edits, usual_parts: &usual, writers };
        // A further run's function may give up after it has begun its last part.
        if let Some(part) = further.filter(|_| !telling.fits) {
            let id = written[chapter.last_part_of_run(part)].id;
            telling.truncate_parts(telling.parts.iter().take_while(|part| part.id != id).count());
        }
        teller.restore_earlier_parts(&mut telling);
        teller.cut(&mut telling);
        match further {
            Some(part) => {
                teller.complete_further_run(&mut telling, &written[chapter.last_part_of_run(part)])
            }
            None => teller.complete_chapter(&mut telling),
        }
    }
    for part in &mut telling.parts {
        part.original_index = written.iter().position(|it| it.id == part.id);
    }
    match further {
        Some(part) => list_other_parts(&mut telling, chapter, part),
        None => {
            let keeps_lesson = edits.first_unscripted_event.is_none() || telling.tells_outage;
            let usual = if keeps_lesson { usual_offers(story, index, edits) } else { Vec::new() };
            list_offered_runs(&mut telling, chapter, &usual);
        }
    }
    telling
}

fn elsewhere(written: &[Part], index: usize) -> ToldPart {
    let mut part = ToldPart::from(&written[index]);
    (part.event, part.original_index) = (OTHER_RUN_EVENT, Some(index));
    part
}

/// Returns the further runs that the chapter with this index offers without the reader's faults and
/// rules. They teach its remedy, so they stay even if those changes keep its problem away.
fn usual_offers(story: &dyn AnyStory, index: usize, edits: &Edits) -> Vec<&'static str> {
    let baseline = edits.baseline.as_ref().filter(|_| edits.has_what_if_card());
    baseline.map(|usual| story.tell((index, None), usual).offered_run_ids).unwrap_or_default()
}

fn list_offered_runs(telling: &mut Telling, chapter: &Chapter, usual: &[&str]) {
    for index in 0..chapter.parts.len() {
        let id = chapter.parts[chapter.last_part_of_run(index)].id;
        if telling.offered_run_ids.contains(&id) || usual.contains(&id) {
            // The chapter may have written a substitute under the same id.
            for own in telling.parts.iter_mut().filter(|part| part.original_index == Some(index)) {
                own.id = numbered_part_id(own.id, 1);
                own.original_index = None;
            }
            // A run that the chapter lists between its parts does not interrupt a fault's story.
            let is_next = |part: &ToldPart| part.original_index > Some(index);
            let next = telling.parts.iter().position(is_next).filter(|_| !telling.has_user_changes);
            telling
                .parts
                .insert(next.unwrap_or(telling.parts.len()), elsewhere(chapter.parts, index));
        }
    }
}

/// Surrounds the parts of a further run, from the written part `first` on, with the unchanged
/// chapter's other parts.
fn list_other_parts(telling: &mut Telling, chapter: &Chapter, first: usize) {
    let written = chapter.parts;
    let mut all: Vec<ToldPart> = (0..first).map(|it| elsewhere(written, it)).collect();
    for mut own in std::mem::take(&mut telling.parts) {
        let index = own.original_index.unwrap_or(first);
        if index >= first {
            own.run_buttons.insert(0, written[index].run_buttons[0]);
            all.push(own);
        }
    }
    let next = if all.len() > first { chapter.last_part_of_run(first) + 1 } else { first };
    all.extend((next..written.len()).map(|it| elsewhere(written, it)));
    telling.parts = all;
}

/// Returns the id of the part with this index among those of its kind: `id`, `id-2` and so on.
pub fn numbered_part_id(id: &'static str, index: usize) -> &'static str {
    if index == 0 { id } else { intern_label(format!("{id}-{}", index + 1)) }
}

/// Returns the first event that reaches the line of `rule`.
pub fn first_event_using_rule(trace: &Trace, rule: &Rule) -> Option<u32> {
    let line = trace.algorithm.line(rule.line)?.bit;
    (0..=trace.last()).find(|event| trace.record(*event).pseudocode_lines.intersects(line))
}

/// Returns the part for a run that the chapter has no words for at all.
fn own_run(id: &'static str, event: u32) -> ToldPart {
    let mut part = ToldPart::new(id, event, "Your own run");
    part.say("With your changes, this run takes another course than the chapter.");
    part
}

impl Teller<'_> {
    fn complete_chapter(&self, telling: &mut Telling) {
        if telling.parts.is_empty() {
            self.insert(telling, 0, own_run(OWN_RUN, 0));
        }
        if let Some(writers) = self.writers {
            (writers.tell_edits)(self, telling);
        }
    }

    /// Adds the parts about the reader's changes and their outcomes.
    fn tell_edits(&self, telling: &mut Telling) {
        let earlier = self.earlier();
        if let Some(told) = self.tell_outage(telling, earlier.as_ref()) {
            *telling = told;
        } else {
            earlier.iter().for_each(|it| it.restore_written_parts(telling));
            let untold = self.untold_scripted_events(telling);
            self.tell_outcomes(telling);
            self.tell_changes(telling);
            self.tell_scripted_faults(telling, untold);
            earlier.iter().for_each(|it| it.restore_outage(telling, self));
            outcome_parts::offer_way_back(telling);
        }
        self.offer_repair(telling);
    }

    /// Goes on as a chapter does if the reader has added something after a part of the further
    /// run. Otherwise, replaces its last part if the run does not fit, and the card tells the rest.
    fn complete_further_run(&self, telling: &mut Telling, written: &Part) {
        if telling.parts.first().is_some_and(|first| first.event < self.edits.first_effect_event())
        {
            self.complete_chapter(telling);
        } else if let Some(writers) = self.writers {
            (writers.end_further_run)(self, telling, written);
        } else if !telling.fits {
            // The run needs a part until the chunk has loaded.
            telling.parts.push(own_run(written.id, self.trace.last()));
        }
    }

    fn end_further_run(&self, telling: &mut Telling, written: &Part) {
        if !telling.fits {
            let mut part = self.stand_in(written.id, written.run_buttons[0].1);
            part.cues(self.layout_of(written.cues));
            telling.parts.retain(|earlier| earlier.id != written.id);
            if let Some(previous) = telling.parts.last_mut() {
                previous.question = None;
                part.event = part.event.max(previous.event);
            }
            telling.parts.push(part);
        }
        self.tell_limit(telling);
        self.offer_repair(telling);
    }

    /// Puts back the parts before the reader's first addition that the story's function has left
    /// out because of a later fact. Both runs are the same until then.
    fn restore_earlier_parts(&self, telling: &mut Telling) {
        let onset = self.edits.first_effect_event();
        let usual = self.usual_parts;
        let is_usual = |part: &ToldPart| usual.iter().any(|other| other.id == part.id);
        for part in usual {
            let event = self.counterpart_of(part.event);
            let replaces =
                |own: &ToldPart| own.id == part.id || (own.event == event && !is_usual(own));
            if event >= onset || telling.parts.iter().any(replaces) {
                continue;
            }
            let mut restored = part.clone();
            restored.event = event;
            earlier::insert_read_part(telling, restored);
        }
    }

    /// Returns the number that an early event of the baseline has in this run, where injecting a
    /// fault is an event too.
    fn counterpart_of(&self, usual: u32) -> u32 {
        let is_shared =
            |event: &u32| self.edits.faults.iter().all(|it| it.injection_event != *event);
        (0..).filter(is_shared).nth(usual as usize).unwrap_or(usual)
    }

    /// Drops the parts that assume a script which the run no longer has.
    fn cut(&self, telling: &mut Telling) {
        let Some(event) = self.edits.first_unscripted_event else { return };
        let kept = telling.parts.partition_point(|part| part.event < event);
        if kept < telling.parts.len() {
            telling.offered_run_ids.clear();
        }
        telling.truncate_parts(kept);
        telling.fits = false;
    }

    /// Inserts a part that keeps the layout of the one before it, and is not earlier.
    fn insert<'p>(
        &self,
        telling: &'p mut Telling,
        index: usize,
        mut part: ToldPart,
    ) -> &'p mut ToldPart {
        let before = telling.parts[..index].last();
        part.event = part.event.max(before.map_or(self.trace.opening_event, |it| it.event));
        part.cues(self.layout_of(before.map_or(&[], |it| it.cues))).keep_cues();
        telling.parts.insert(index, part);
        &mut telling.parts[index]
    }

    fn layout_of(&self, cues: &[&'static str]) -> &'static [&'static str] {
        intern_all(cues.iter().filter(|cue| self.story.layout_cues().contains(cue)))
    }
}
