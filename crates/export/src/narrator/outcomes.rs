//! Tells outcomes from the notes that the diagram flags: that of a run's last request if the story
//! skips it, and all of them, with its violations, for a pattern that declares no parts.

use super::ending::ending;
use super::requests::last_request;
use super::{is_narrated, part};
use lesson::inspect::Tone;
use lesson::kit::words::capitalize;
use lesson::narration::ENDING_PART_ID;
use lesson::run::trace::{EventNote, Record, StoryPart, Trace, VerdictStatus};

const GOES_WRONG: &str = "Something goes wrong";

/// Returns the parts about outcomes that the pattern's own story in `trace` leaves out.
pub fn untold_outcome_parts(trace: &Trace) -> Vec<StoryPart> {
    if !is_narrated(trace) {
        return Vec::new();
    }
    if trace.parts.iter().any(|part| part.name != ENDING_PART_ID) {
        return last_request(trace).into_iter().collect();
    }
    let mut parts = flagged_notes(trace);
    if trace.parts.is_empty() {
        add_violations(trace, &mut parts);
        add_deciding_events(trace, &mut parts);
        parts.push(ending(trace));
    }
    parts
}

fn flagged(record: &Record) -> impl Iterator<Item = &EventNote> {
    record.notes.iter().filter(|note| note.flag_label.is_some())
}

/// Continues `caption` with the notes of `record`.
pub(super) fn report(caption: &str, record: &Record) -> String {
    record.notes.iter().fold(caption.to_string(), |text, note| format!("{text} {}", note.text))
}

/// Tells the first flagged note of each fact and tone.
fn flagged_notes(trace: &Trace) -> Vec<StoryPart> {
    let (mut parts, mut told) = (Vec::new(), Vec::new());
    for (event, record) in (0..).zip(&trace.records) {
        let Some(note) = flagged(record).find(|it| !told.contains(&(it.fact_id, it.tone))) else {
            continue;
        };
        let declared =
            trace.plain_statements().fact_phrases.iter().find(|it| it.id == note.fact_id);
        let title = match (declared, note.tone) {
            (Some(phrase), _) => phrase.title,
            (None, Tone::Bad) => GOES_WRONG,
            (None, Tone::Warn) => "A warning sign",
            (None, Tone::Plain | Tone::Active | Tone::Good) => "What happens next",
        };
        let mut text = report(&record.text, record);
        if let Some(phrase) = declared.filter(|it| !it.text.is_empty()) {
            text = format!("{text} {}", phrase.text);
        }
        parts.push(part("flagged-note", title, text, event));
        told.extend(flagged(record).map(|it| (it.fact_id, it.tone)));
    }
    parts
}

/// Tells why each guarantee breaks, in the part that its event has already, or else in a new one.
/// A guarantee about the end of the run is left to the ending.
fn add_violations(trace: &Trace, parts: &mut Vec<StoryPart>) {
    for verdict in trace.verdicts.iter().filter(|it| it.when != "finally") {
        let VerdictStatus::Broken(event, why) = &verdict.status else { continue };
        let told = part_at(trace, parts, *event, "violation", GOES_WRONG);
        told.text += &format!(" {}.", capitalize(why));
    }
}

fn add_deciding_events(trace: &Trace, parts: &mut Vec<StoryPart>) {
    for (event, phrase) in trace.state_queries().deciding_events(trace) {
        let told = part_at(trace, parts, event, phrase.id, phrase.title);
        told.text += &format!(" {}", phrase.text);
    }
}

/// Returns the part at `event`. If there is none, inserts one that reports the event.
fn part_at<'p>(
    trace: &Trace,
    parts: &'p mut Vec<StoryPart>,
    event: u32,
    name: &'static str,
    title: &'static str,
) -> &'p mut StoryPart {
    let index = parts.partition_point(|part| part.trigger_event < Some(event));
    if parts.get(index).is_none_or(|part| part.trigger_event != Some(event)) {
        let record = trace.record(event);
        parts.insert(index, part(name, title, report(&record.text, record), event));
    }
    &mut parts[index]
}

/// Returns, for each event, whether it is `request` or follows from it.
fn consequences(trace: &Trace, request: u32) -> Vec<bool> {
    let mut follows = vec![false; trace.records.len()];
    for event in request..=trace.last() {
        let has_cause = trace.record(event).cause.is_some_and(|it| follows[it as usize]);
        follows[event as usize] = event == request || has_cause;
    }
    follows
}

/// Returns the event at which the node that got `request` reports its outcome.
pub(super) fn outcome_of(trace: &Trace, request: u32) -> Option<u32> {
    let follows = consequences(trace, request);
    (request + 1..=trace.last()).filter(|event| follows[*event as usize]).find(|event| {
        let record = trace.record(*event);
        record.node == trace.record(request).node && flagged(record).next().is_some()
    })
}
