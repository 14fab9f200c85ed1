//! Chooses the events that tell why a run ends as it does: its requests and faults, its first own
//! step, the report that tells it from the other run, and its outcome.

use super::{Detail, Stretch};
use crate::lesson::inspect::Tone;
use crate::playback::kinds::is_routine;
use crate::playback::sentences::{described, first_sentence, sentence};
use crate::run::trace::{Announcement, Record, RecordKind};
use crate::sim::sorted::sort_by_key;

/// A way with more requests and faults than this, or more outcomes, leaves them to the plan.
const LANDMARKS_MAX: usize = 4;
/// Number of events among which a way's first step is looked for.
const SEARCHED: usize = 60;

/// The events after the first, up to and including the second.
type Events = (u32, u32);

/// Returns the key events of the way that both runs share. A report may hold for only one of them,
/// so each has its caption alone.
pub(super) fn of_shared_way(first: &Stretch, end: u32) -> Vec<(u32, String)> {
    let way = (first.start, end);
    let mut events = landmarks(first, way, is_cause);
    events.extend(first_step(first, way).filter(|step| !events.contains(step)));
    events.into_iter().map(|event| (event, caption(first, event).to_string())).collect()
}

/// Returns the key events of a `way` that one run goes alone. `other` is the run beside it, with
/// the last event that it shares.
pub(super) fn of_own_way(
    stretch: &Stretch,
    way: Events,
    other: Option<(&Stretch, u32)>,
) -> Vec<(u32, String)> {
    let others_facts = other.map(|(other, _)| facts(other));
    let is_distinct =
        |note: &Announcement| others_facts.as_ref().is_some_and(|it| !it.contains(&note.fact));
    let mut reported = vec![way.1];
    reported.extend(first_step(stretch, way));
    reported
        .extend(turning_point(stretch, way, &is_distinct).or_else(|| echo(stretch, way, other?)));
    if stretch.detail == Detail::Full {
        reported.extend(landmarks(stretch, way, |it| it.notes.iter().any(|it| it.flag.is_some())));
    }
    let mut events = [reported.clone(), landmarks(stretch, way, is_cause)].concat();
    sort_by_key(&mut events, |event| *event);
    events.dedup();
    let words = |event: u32| {
        if reported.contains(&event) {
            with_report(stretch, event, &is_distinct)
        } else {
            caption(stretch, event).to_string()
        }
    };
    events.into_iter().map(|event| (event, words(event))).collect()
}

/// Whether `record` is a request or a fault. A message's fault shows only when it takes effect.
fn is_cause(record: &Record) -> bool {
    matches!(record.kind, RecordKind::Command | RecordKind::Fault)
}

/// Returns the events of one sort, unless there are too many of them.
fn landmarks(stretch: &Stretch, (start, end): Events, is_one: fn(&Record) -> bool) -> Vec<u32> {
    let events = (start + 1..=end).filter(|event| is_one(stretch.run.trace.record(*event)));
    let events: Vec<u32> = events.collect();
    if events.len() > LANDMARKS_MAX { Vec::new() } else { events }
}

/// Returns the first event before the end with the weightiest of the distinct reports.
fn turning_point(
    stretch: &Stretch,
    (start, end): Events,
    is_distinct: &dyn Fn(&Announcement) -> bool,
) -> Option<u32> {
    let weight = |event: u32| {
        let notes = stretch.run.trace.record(event).notes.iter().filter(|it| is_distinct(it));
        notes.map(|note| (note.flag.is_some(), note.tone != Tone::Plain)).max()
    };
    (start + 1..end).rev().filter(|event| weight(*event).is_some()).max_by_key(|it| weight(*it))
}

/// Returns the event at which this run reports what the other one reports in its first own step.
/// Two runs that make the same reports differ in their times.
fn echo(stretch: &Stretch, (start, end): Events, (other, fork): (&Stretch, u32)) -> Option<u32> {
    let fact = other.run.trace.record(first_step(other, (fork, other.stop))?).notes.first()?.fact;
    (start + 1..end).find(|it| stretch.run.trace.record(*it).notes.iter().any(|it| it.fact == fact))
}

/// Returns the ids of all reports that `stretch` plays.
fn facts(stretch: &Stretch) -> Vec<&'static str> {
    let mut all = Vec::new();
    for event in stretch.start + 1..=stretch.end {
        for note in &stretch.run.trace.record(event).notes {
            if !all.contains(&note.fact) {
                all.push(note.fact);
            }
        }
    }
    all
}

fn first_step(Stretch { run, .. }: &Stretch, (start, end): Events) -> Option<u32> {
    let events = (start + 1..=end).filter(|event| !is_routine(run.trace, *event));
    events.take(SEARCHED).find(|event| run.change(*event).is_step())
}

fn caption<'s>(stretch: &'s Stretch, event: u32) -> &'s str {
    first_sentence(&stretch.run.trace.record(event).text)
}

/// Returns the caption of `event` with the report that matters most: one that tells the runs apart
/// before their outcomes, or one that the diagram flags, or else the first.
fn with_report(
    stretch: &Stretch,
    event: u32,
    is_distinct: &dyn Fn(&Announcement) -> bool,
) -> String {
    let notes = stretch.run.trace.record(event).notes.iter().filter(|_| stretch.shows_reports);
    let caption = caption(stretch, event);
    let is_outcome = event == stretch.end;
    match notes.rev().max_by_key(|note| (is_distinct(note) && !is_outcome, note.flag.is_some())) {
        Some(note) => format!("{caption} {}", sentence(&note.text)),
        None => caption.to_string(),
    }
}

/// Returns the description of `event` for a reader who steps.
pub(super) fn full_sentence(stretch: &Stretch, event: u32) -> String {
    let record = stretch.run.trace.record(event);
    if stretch.shows_reports { described(record) } else { record.text.clone() }
}

/// Like [`full_sentence`], for a shared event. It leaves out what holds for only one run.
pub(super) fn shared_sentence(sides: [(&Stretch, u32); 2]) -> String {
    let [one, other] = sides.map(|(stretch, event)| full_sentence(stretch, event));
    if one == other { one } else { first_sentence(&one).to_string() }
}
