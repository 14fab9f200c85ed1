//! Tells a run that **Break it** has found as a short story: its faults, its requests, the causes
//! that the caller has found, the failure, and any greater harm that follows. It has no questions.

use super::ending::ending;
use super::faults::LOSS;
use super::outcomes::{outcome_of, report};
use super::unrepaired::UNREPAIRED;
use super::{part, untold_fault_parts};
use lesson::kit::words::capitalize;
use lesson::narration::ENDING_PART_ID;
use lesson::run::trace::{RecordKind, StoryPart, Trace, Verdict, VerdictStatus};
use lesson::telling::intern_label;
use sim::sorted::sort_by_key;

/// The most parts about faults and requests. Playback's subtitles tell any further ones.
const STEPS_MAX: usize = 7;
/// Number of requests that are told however many faults there are.
const REQUESTS_MIN: usize = 3;
/// Number of lost messages in a row from which they share one part.
const LOSSES_TO_JOIN: usize = 3;

const CAUSE: &str = "found-cause";

/// A sentence that says how one event leads to the failure.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cause {
    /// The event, which is not after the failure.
    pub event: u32,
    /// The title of its part, unless the event is a request, the failure or an earlier cause.
    pub title: &'static str,
    /// The sentence.
    pub text: String,
    /// The line of `causes.txt` that the sentence comes from, if any.
    pub template: Option<&'static str>,
}

/// Returns the story of `trace` about the guarantee of `verdict`. If the run keeps that guarantee,
/// the story leads to the run's ending. `harm` is a guarantee that the failure breaks later.
pub fn counterexample_story(
    trace: &Trace,
    verdict: &Verdict,
    causes: &[Cause],
    harm: Option<&Verdict>,
) -> Vec<StoryPart> {
    let last = match &verdict.status {
        VerdictStatus::Broken(event, why) => failure(trace, *event, why, causes),
        _ => {
            let own = trace
                .parts
                .iter()
                .find(|it| it.name == ENDING_PART_ID && it.trigger_event.is_some());
            own.cloned().unwrap_or_else(|| ending(trace))
        }
    };
    let end = last.trigger_event.unwrap_or(trace.last());
    let mut parts = fault_parts(trace, end);
    let mut requests: Vec<u32> = (1..end).filter(|at| is_request(trace, *at)).collect();
    // The first request usually starts the trouble, and the last ones reveal it.
    while parts.len() + requests.len() > STEPS_MAX && requests.len() > REQUESTS_MIN {
        requests.remove(1);
    }
    for cause in causes.iter().filter(|cause| cause.event < end) {
        add_cause(trace, &mut parts, cause);
    }
    for request in requests.into_iter().rev() {
        let is_told = |part: &StoryPart| part.trigger_event == Some(request) && part.name == CAUSE;
        if !parts.iter().any(is_told) {
            let later = parts.iter().filter_map(|it| it.trigger_event).filter(|at| *at >= request);
            let told = tell_request(trace, request, later.fold(end, u32::min));
            parts.insert(0, told);
        }
    }
    parts.push(last);
    parts.extend(harm.and_then(|harm| tell_harm(trace, harm)));
    sort_by_key(&mut parts, |part| part.trigger_event);
    (0..)
        .zip(parts)
        .map(|(declared_index, part)| StoryPart { declared_index, question: None, ..part })
        .collect()
}

fn is_request(trace: &Trace, event: u32) -> bool {
    trace.record(event).kind == RecordKind::Command
}

/// Tells the last faults and repairs up to the event `end`. It uses the general words, because a
/// pattern's own often say why a fault does no harm.
fn fault_parts(trace: &Trace, end: u32) -> Vec<StoryPart> {
    let mut parts = untold_fault_parts(trace, &[]);
    parts.retain(|fault| fault.trigger_event <= Some(end) && fault.name != UNREPAIRED);
    let is_loss = |part: &StoryPart| part.name == LOSS;
    let rows = parts.chunk_by(|one, next| is_loss(one) && is_loss(next));
    let mut parts: Vec<StoryPart> = rows.flat_map(join_losses).collect();
    parts.split_off(parts.len().saturating_sub(STEPS_MAX))
}

fn join_losses(row: &[StoryPart]) -> Vec<StoryPart> {
    if row.len() < LOSSES_TO_JOIN {
        return row.to_vec();
    }
    let text = format!("{} Several more are lost after it.", row[0].text);
    vec![StoryPart { text, ..row[0].clone() }]
}

/// Gives `cause` a part, or adds it to that of an earlier cause at its event. If that event is a
/// fault, the cause tells the fault too, and replaces its general part.
fn add_cause(trace: &Trace, parts: &mut Vec<StoryPart>, cause: &Cause) {
    let Cause { event, title, text, .. } = cause.clone();
    if let Some(told) =
        parts.iter_mut().find(|it| it.trigger_event == Some(event) && it.name == CAUSE)
    {
        told.text += &format!(" {text}");
        return;
    }
    if matches!(trace.record(event).kind, RecordKind::Fault | RecordKind::Lost) {
        parts.retain(|fault| fault.trigger_event != Some(event));
    }
    let title = if is_request(trace, event) { request_title(trace, event).0 } else { title };
    parts.insert(0, part(CAUSE, title, text, event));
}

/// Splits the caption of a request into its first sentence, as a title, and the other sentences. A
/// request without effect keeps its whole caption, which gives the reason.
fn request_title(trace: &Trace, request: u32) -> (&'static str, &str) {
    let record = trace.record(request);
    let planned = record.intervention.map(|index| &trace.interventions[index as usize]);
    if planned.is_some_and(|it| it.no_effect.is_some()) {
        return ("A request has no effect", &record.text);
    }
    let (first, rest) = record.text.split_once(". ").unwrap_or((&record.text, ""));
    (intern_label(first.trim_end_matches('.')), rest)
}

/// Tells a request, together with its outcome if that comes before the event of the `next` part.
fn tell_request(trace: &Trace, request: u32, next: u32) -> StoryPart {
    let outcome = outcome_of(trace, request).filter(|outcome| *outcome < next);
    let (title, rest) = request_title(trace, request);
    let events = [request].into_iter().chain(outcome);
    let text = events.fold(rest.to_string(), |text, event| report(&text, trace.record(event)));
    let text = if text.is_empty() { &trace.record(request).text } else { text.trim_start() };
    part("found-request", title, text.to_string(), outcome.unwrap_or(request))
}

/// Tells `why` the guarantee breaks, after the request and the causes at that event.
fn failure(trace: &Trace, event: u32, why: &str, causes: &[Cause]) -> StoryPart {
    let mut sentences = Vec::new();
    if is_request(trace, event) {
        sentences.push(trace.record(event).text.clone());
    }
    sentences.extend(causes.iter().filter(|it| it.event == event).map(|it| it.text.clone()));
    sentences.push(format!("{}.", capitalize(why)));
    part("found-failure", "The failure", sentences.join(" "), event)
}

fn tell_harm(trace: &Trace, harm: &Verdict) -> Option<StoryPart> {
    let VerdictStatus::Broken(event, why) = &harm.status else { return None };
    let text =
        format!("{}. {}.", trace.plain_statements().violation_headline(harm), capitalize(why));
    Some(part("found-harm", "The harm that follows", text, *event))
}
