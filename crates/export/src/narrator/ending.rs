//! Tells how a run ended, for a pattern that declares no ending: what users did not get, which
//! guarantees broke, and what the run leaves open.

use super::part;
use lesson::kit::words::pluralize;
use lesson::narration::ENDING_PART_ID;
use lesson::run::trace::{RecordKind, StoryPart, Trace, VerdictStatus};
use sim::NodeId;
use sim::sorted::sort_by_key;

pub(super) fn ending(trace: &Trace) -> StoryPart {
    let mut title = "How it ended";
    let mut sentences = Vec::new();
    if !trace.end_reason.is_final() {
        title = "Where the run stops";
        sentences.push("The run reached a limit before it was over.".to_string());
    }
    sentences.extend(failures(trace));
    sentences.extend(verdicts(trace));
    part(ENDING_PART_ID, title, sentences.join(" "), trace.last())
}

/// Returns sentences about the requests that were not served, earliest first.
fn failures(trace: &Trace) -> Vec<String> {
    let mut all = trace.state_queries().failed_outcomes(trace);
    let nodes = (0..).map(NodeId).take(trace.cast.len());
    all.extend(nodes.filter_map(|node| missed_requests(trace, node)));
    sort_by_key(&mut all, |(event, _)| *event);
    all.into_iter().map(|(_, sentence)| sentence).chain(deferred_requests(trace)).collect()
}

/// Tells the requests that found `node` down. They leave no note.
fn missed_requests(trace: &Trace, node: NodeId) -> Option<(u32, String)> {
    let is_request = |event: &u32| {
        let record = trace.record(*event);
        record.kind == RecordKind::Command && record.node == Some(node)
    };
    let no_effect =
        trace.interventions.iter().filter(|intervention| intervention.no_effect.is_some());
    let missed: Vec<u32> =
        no_effect.filter_map(|intervention| intervention.event).filter(is_request).collect();
    let last = *missed.iter().max()?;
    let requests = pluralize(missed.len() as u64, "request");
    Some((last, format!("{} missed {requests} while down.", trace.name_in_fault_text(node))))
}

/// Tells the requests that are queued at a paused node. No other intervention can be due and still
/// have no event.
fn deferred_requests(trace: &Trace) -> Option<String> {
    let is_over = trace.end_reason.is_final();
    let end = trace.record(trace.last()).time;
    let open = trace
        .interventions
        .iter()
        .filter(|intervention| !intervention.skipped && intervention.event.is_none());
    let count = open
        .filter_map(|intervention| intervention.time)
        .filter(|time| is_over || *time < end)
        .count();
    let requests = pluralize(count as u64, "request");
    (count > 0).then(|| format!("{requests} got no further than a paused node."))
}

fn verdicts(trace: &Trace) -> Vec<String> {
    let all = trace.verdicts.iter();
    let broken = all.filter(|it| matches!(it.status, VerdictStatus::Broken(..)));
    let mut sentences: Vec<String> = broken
        .map(|verdict| format!("{}.", trace.plain_statements().violation_headline(verdict)))
        .collect();
    if sentences.is_empty() {
        sentences.push("No guarantee was broken in this run.".to_string());
    }
    for verdict in &trace.verdicts {
        if let VerdictStatus::Unjudged(why) = &verdict.status {
            sentences.push(format!("“{}” is not judged: {why}.", verdict.title));
        }
    }
    sentences
}
