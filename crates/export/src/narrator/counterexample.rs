//! Tells a run that **Break it** has found as a short story: its faults, its requests and the
//! failure. It has no questions.

use super::ending::ending;
use super::outcomes::{outcome_of, report};
use super::unrepaired::UNREPAIRED;
use super::{faults, part};
use crate::kit::words::capitalize;
use crate::lesson::narration::ENDING;
use crate::run::trace::{NarratedPart, PropertyStatus, RecordKind, Trace, Verdict};
use crate::sim::sorted::sort_by_key;

/// The most parts before the last one. Playback's subtitles tell any further requests and faults.
const CAUSES_MAX: usize = 5;

/// Returns the story of `trace` about the guarantee of `verdict`. If the run keeps that guarantee,
/// the story leads to the run's ending. `faulty` has the events of the commands that are faults.
pub fn counterexample(trace: &Trace, verdict: &Verdict, faulty: &[u32]) -> Vec<NarratedPart> {
    let last = match &verdict.standing {
        PropertyStatus::Broken(event, why) => failure(trace, *event, why),
        _ => {
            let own = trace.beats.iter().find(|it| it.name == ENDING && it.at.is_some());
            own.cloned().unwrap_or_else(|| ending(trace))
        }
    };
    let end = last.at.unwrap_or(trace.last());
    let mut parts = fault_parts(trace, end);
    let mut requests: Vec<u32> =
        (1..end).filter(|at| trace.record(*at).kind == RecordKind::Command).collect();
    // The first request usually starts the trouble, and the last ones reveal it.
    while parts.len() + requests.len() > CAUSES_MAX && !requests.is_empty() {
        requests.remove(1.min(requests.len() - 1));
    }
    for request in requests.into_iter().rev() {
        let later = parts.iter().filter_map(|it| it.at).filter(|at| *at > request);
        let told = tell_request(trace, request, later.fold(end, u32::min));
        let title = if faulty.contains(&request) { "A fault" } else { told.title };
        parts.push(NarratedPart { title, ..told });
    }
    parts.push(last);
    sort_by_key(&mut parts, |part| part.at);
    (0..).zip(parts).map(|(place, part)| NarratedPart { place, predict: None, ..part }).collect()
}

/// Returns the parts that the pattern's own story has at `event`, without its ending.
fn own_parts(trace: &Trace, event: Option<u32>) -> impl Iterator<Item = &NarratedPart> {
    trace.beats.iter().filter(move |part| part.at == event && part.name != ENDING)
}

/// Tells the last faults and repairs up to the event `end`, in the pattern's words if it has any.
fn fault_parts(trace: &Trace, end: u32) -> Vec<NarratedPart> {
    let general = faults(trace, &[]);
    let before_end = general.iter().filter(|fault| fault.at < Some(end));
    let mut parts: Vec<NarratedPart> =
        before_end.filter_map(|fault| own_parts(trace, fault.at).next()).cloned().collect();
    parts.extend(faults(trace, &parts));
    parts.retain(|fault| fault.at <= Some(end) && fault.name != UNREPAIRED);
    sort_by_key(&mut parts, |part| part.at);
    parts.split_off(parts.len().saturating_sub(CAUSES_MAX))
}

/// Tells a request, together with its outcome if that comes before the event of the `next` part.
fn tell_request(trace: &Trace, request: u32, next: u32) -> NarratedPart {
    let event = outcome_of(trace, request).filter(|outcome| *outcome < next).unwrap_or(request);
    let text = report(&trace.record(request).text, trace.record(event));
    part("found-request", "A request", text, event)
}

/// Tells `why` the guarantee breaks, after the pattern's fullest account of that event.
fn failure(trace: &Trace, event: u32, why: &str) -> NarratedPart {
    let verdict = format!("{}.", capitalize(why));
    let accounts = own_parts(trace, Some(event)).filter(|part| !part.text.contains(&verdict));
    let text = match accounts.max_by_key(|part| part.text.len()) {
        Some(account) => format!("{} {verdict}", account.text),
        None => verdict,
    };
    part("found-failure", "The failure", text, event)
}
