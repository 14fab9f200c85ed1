//! Tells the requests that a story skips, because they end like an earlier one. A later result may
//! depend on them, as a read does on the write that it returns.

use super::outcomes::{outcome_of, report};
use super::{is_about_faults, is_narrated, part};
use lesson::kit::words::pluralize;
use lesson::narration::ENDING_PART_ID;
use lesson::run::trace::{InterventionSource, RecordKind, StoryPart, Trace};
use sim::sorted::sort_by_key;

/// Maximum number of parts about skipped requests. Earlier requests are only counted.
const PARTS_MAX: usize = 4;

/// Returns a part for each request of the link that took effect, and that no part of `trace` tells.
/// `is_added` selects the reader's requests by their index in the link.
pub fn untold_request_parts(trace: &Trace, is_added: &dyn Fn(usize) -> bool) -> Vec<StoryPart> {
    if !is_narrated(trace) {
        return Vec::new();
    }
    let added = trace.interventions.iter().filter(|it| {
        matches!(it.source, InterventionSource::Link(index) if is_added(index as usize))
            && it.no_effect.is_none()
    });
    let told = causes_of_parts(trace);
    let is_untold =
        |event: &u32| trace.record(*event).kind == RecordKind::Command && !told[*event as usize];
    let mut untold: Vec<u32> = added.filter_map(|it| it.event).filter(is_untold).collect();
    sort_by_key(&mut untold, |event| *event);
    let skipped = untold.len().saturating_sub(PARTS_MAX);
    let tell = |event: &u32| {
        let record = trace.record(*event);
        part("other-request", "What else happens", report(&record.text, record), *event)
    };
    let mut parts: Vec<StoryPart> = untold[skipped..].iter().map(tell).collect();
    if skipped > 0 {
        let requests = pluralize(skipped as u64, "earlier request");
        parts[0].text += &format!(" The story skips {requests}.");
    }
    parts
}

/// Tells the last request, if no part tells anything that followed from it. A run is usually about
/// its last request.
pub(super) fn last_request(trace: &Trace) -> Option<StoryPart> {
    let request = (0..=trace.last()).rfind(|at| trace.record(*at).kind == RecordKind::Command)?;
    if causes_of_parts(trace)[request as usize] {
        return None;
    }
    let outcome = outcome_of(trace, request)?;
    let text = report(&trace.record(request).text, trace.record(outcome));
    Some(part("last-request", "The last request", text, outcome))
}

/// Returns, for each event, whether a part is at it or follows from it. The ending and the
/// narrator's parts about faults do not count.
fn causes_of_parts(trace: &Trace) -> Vec<bool> {
    let mut is_cause = vec![false; trace.records.len()];
    let own = trace.parts.iter().filter(|it| it.name != ENDING_PART_ID && !is_about_faults(it));
    for part in own {
        let mut next = part.trigger_event;
        while let Some(event) = next.filter(|event| !is_cause[*event as usize]) {
            is_cause[event as usize] = true;
            next = trace.record(event).cause;
        }
    }
    is_cause
}
