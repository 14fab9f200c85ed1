//! Tells what no chapter has written: experiments, runs outside the chapters, and the reader's
//! faults. All of that needs a pattern's adaptive story, so a release page keeps this code in the
//! chunk `narration`, which loads with every chunk but a pattern's first.

use super::experiments;
use super::origin::Origin;
use super::place::StoryPlace;
use crate::Session;
use crate::measure::found_run::told_finding;
use course::catalog::Catalog;
use export::narrator;
use lesson::link::Link;
use lesson::link::intervention::AnyIntervention;
use lesson::run::Trace;
use lesson::run::trace::{InterventionSource, StoryPart};
use lesson::split::Chunk;
use lesson::{AnyLesson, Experiment, chunk};
use what_if::PartWriters;

/// The session's functions in the chunk `narration`.
pub(crate) struct Narration {
    pub narrate_outside_chapter: fn(&dyn AnyLesson, &Link, &mut Trace) -> StoryPlace,
    pub narrate_experiment:
        fn(&dyn AnyLesson, &'static Experiment, &Link, &mut Trace) -> StoryPlace,
    pub part_writers: PartWriters,
    pub as_main_chapter: fn(&Session, &Catalog, &Link) -> Option<Session>,
}

const NARRATION: Chunk<Narration> = chunk!(
    "narration",
    Narration,
    Narration {
        narrate_outside_chapter: outside,
        narrate_experiment: experiment,
        part_writers: PartWriters::ALL,
        as_main_chapter: Session::as_main_chapter,
    }
);

/// Returns the functions, and panics if their chunk has not loaded.
pub(crate) fn narration() -> Narration {
    NARRATION.require()
}

/// Whether the code has loaded that tells any run of `lesson`.
pub(crate) fn can_narrate(lesson: &dyn AnyLesson) -> bool {
    lesson.has_loaded_adaptive_story() && NARRATION.get().is_some()
}

/// Tells `trace`, the run of `link`, which belongs to no chapter or experiment, and returns its
/// place.
fn outside(lesson: &dyn AnyLesson, link: &Link, trace: &mut Trace) -> StoryPlace {
    let name = told_finding(link);
    let Some(verdict) = trace.verdicts.iter().find(|verdict| Some(verdict.name) == name) else {
        add_narrator(trace);
        follow_additions(link, &[], trace);
        return StoryPlace::Outside;
    };
    trace.parts = super::found::parts(lesson, link, trace, verdict);
    let first = trace.parts.iter().find_map(|part| part.trigger_event).unwrap_or_default();
    trace.opening_event = trace.opening_event.min(first.saturating_sub(1));
    StoryPlace::Found
}

/// Tells `trace`, the run of `link`, as `experiment`, and returns its place.
fn experiment(
    lesson: &dyn AnyLesson,
    experiment: &'static Experiment,
    link: &Link,
    trace: &mut Trace,
) -> StoryPlace {
    if Origin::Experiment(experiment).is_changed_in(lesson, link) {
        tell_experiment(lesson, trace);
        follow_additions(link, &experiment.opening_link(trace.pattern).interventions, trace);
        return StoryPlace::ChangedExperiment(experiment);
    }
    let stops =
        crate::stops::parse_declared_stops(trace.experiment_stops_text(), trace, experiment.id)
            .unwrap_or_default();
    tell_experiment(lesson, trace);
    if stops.is_empty() {
        return StoryPlace::Experiment(experiment);
    }
    let first_told = experiments::first_told_event(trace);
    trace.parts = stops;
    StoryPlace::WithStops { experiment, first_told }
}

/// Adds the shared narrator's parts to the adaptive story of `trace`.
fn add_narrator(trace: &mut Trace) {
    let outcomes = narrator::untold_outcome_parts(trace);
    narrator::insert_parts(&mut trace.parts, outcomes);
    let faults = narrator::untold_fault_parts(trace, &trace.parts);
    narrator::insert_parts(&mut trace.parts, faults);
}

/// Adapts the story of `trace` to the interventions of `link` that are not `prepared`. Adds the
/// requests that it skips, and removes its parts about faults whose message is never sent.
fn follow_additions(link: &Link, prepared: &[String], trace: &mut Trace) {
    let is_added = |index: usize| !prepared.contains(&link.interventions[index]);
    let misses = |event: u32| {
        let planned = &trace.interventions[trace.record(event).intervention? as usize];
        let InterventionSource::Link(index) = planned.source else { return None };
        match AnyIntervention::parse(&[], &trace.cast, &link.interventions[index as usize]).ok()? {
            (_, AnyIntervention::MessageFault(name, _)) => {
                Some(trace.messages.iter().all(|message| message.name != name))
            }
            _ => None,
        }
    };
    // A part also tells the faults of its kind that come right before its own.
    let is_void = |part: &StoryPart| {
        let Some(event) = part.trigger_event.filter(|_| narrator::is_about_one_fault(part)) else {
            return false;
        };
        let kind = trace.fault_kind(event);
        let mut burst = (0..=event).rev().take_while(|at| trace.fault_kind(*at) == kind);
        kind.is_some() && burst.all(|at| misses(at) == Some(true))
    };
    trace.parts = trace.parts.iter().filter(|part| !is_void(part)).cloned().collect();
    let requests = narrator::untold_request_parts(trace, &is_added);
    narrator::insert_parts(&mut trace.parts, requests);
}

/// Like [`add_narrator`], but leaves out what an experiment does not need.
pub(crate) fn tell_experiment(lesson: &dyn AnyLesson, trace: &mut Trace) {
    let outcomes = narrator::untold_outcome_parts(trace);
    narrator::insert_parts(&mut trace.parts, outcomes);
    if lesson.storyboard().is_some() {
        experiments::drop_repeats(trace, &lesson.run(&Link::of(trace.pattern)));
    }
    // An experiment opens with its instructions, which an earlier part would replace.
    let first = experiments::first_told_event(trace);
    let mut faults = narrator::untold_fault_parts(trace, &trace.parts);
    faults.retain(|part| part.trigger_event >= Some(first));
    narrator::insert_parts(&mut trace.parts, faults);
}
