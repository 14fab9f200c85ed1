//! Traces from a run's messages what stops a request, a sub-query or an update. The texts are
//! clauses in lower case.

use super::LONG_WAIT;
use crate::engine::cast::{ENGINE, MANAGER};
use crate::engine::message::{Message, Note, SubId};
use crate::lesson::telling::Obstacle;
use crate::run::trace::Ending;
use crate::sim::{NodeId, Span};
use crate::story::Run;
use crate::story::facts::interruption;
use crate::story::facts::query::Query;
use crate::story::meaning::LAPTOP;

pub(super) const CUT_BLOCKS: &str = "the cut blocks contact ";

pub(super) fn name(run: &Run, node: NodeId) -> String {
    match node {
        MANAGER => LAPTOP.to_string(),
        ENGINE => format!("the {}", run.trace.name(ENGINE).to_ascii_lowercase()),
        _ if run.settings.replicas == 1 => run.settings.node_name(node),
        _ => run.settings.node_in_sentence(node),
    }
}

pub(super) fn clause(run: &Run, obstacle: Obstacle) -> String {
    let message = |from: NodeId, to: NodeId, fate: &str| {
        let direction = if from < to { "to" } else { "from" };
        format!("a message {direction} {} is {fate}", name(run, from.max(to)))
    };
    let has_held = |from, to| {
        let mut held = run.trace.letters.iter().filter(|it| it.held.is_some());
        held.any(|it| (it.name.from, it.name.to) == (from, to))
    };
    match obstacle {
        Obstacle::Down(id) => format!("{} is down", name(run, id)),
        Obstacle::Paused(id) => format!("{} is paused", name(run, id)),
        Obstacle::Cut(from, to) => format!("{CUT_BLOCKS}with {}", name(run, from.max(to))),
        Obstacle::SlowDisk(id) => format!("the disk of {} is slow", name(run, id)),
        Obstacle::Lost(from, to) => message(from, to, "lost"),
        Obstacle::Late(from, to) if has_held(from, to) => message(from, to, "held back"),
        Obstacle::Late(from, to) => message(from, to, "delayed"),
    }
}

/// Returns the obstacle of each wanted message that is lost or slow, and the event that shows it.
pub(super) fn hindered(run: &Run, is_wanted: &dyn Fn(&Message) -> bool) -> Vec<(u32, Obstacle)> {
    let mut all = Vec::new();
    for (message, _) in run.trace.letters.iter().zip(run.end.payloads).filter(|it| is_wanted(it.1))
    {
        let event = match message.ending {
            Ending::Lost(event, _) => event,
            _ => run.trace.event_at(message.sent.after(Span(LONG_WAIT.0 / 2))),
        };
        all.extend(run.obstacle_of(message, event).map(|obstacle| (event, obstacle)));
    }
    all
}

/// Returns why each attempt of `query` at `source` brings no rows in time, without repeats.
pub(super) fn failed_attempts(run: &Run, query: &Query, source: u8) -> Vec<String> {
    let mut all = Vec::new();
    for (event, _, note) in run.notes(query.planned).iter().take_while(|it| it.0 <= query.answered)
    {
        let &Note::Sent { id, source: asked, to, .. } = note else { continue };
        let mut reads = query.answer.reads.iter();
        let has_rows = reads.any(|read| read.sub_query == id.sub_query && read.from == to);
        if id.query == query.answer.number && asked == source && !has_rows {
            let why = why_no_rows(run, id, to, *event);
            if !all.contains(&why) {
                all.push(why);
            }
        }
    }
    all
}

fn why_no_rows(run: &Run, attempt: SubId, node: NodeId, sent: u32) -> String {
    let deadline = run.trace.event_at(run.trace.record(sent).time.after(run.settings.timeout));
    for (message, content) in run.trace.letters.iter().zip(run.end.payloads) {
        let (Message::Query { id, .. } | Message::Rows { id, .. } | Message::TooOld { id, .. }) =
            content
        else {
            continue;
        };
        if *id != attempt || !(sent..=deadline).contains(&message.sent_by) {
            continue;
        }
        if let Some(obstacle) = run.obstacle_of(message, deadline) {
            return clause(run, obstacle);
        }
        if matches!(content, Message::TooOld { .. }) {
            return format!("{} is too old", name(run, node));
        }
    }
    match interruption(run, node, sent, deadline) {
        Some((_, obstacle)) => clause(run, obstacle),
        None => format!("{} is too slow", name(run, node)),
    }
}

/// Returns why `replica` lacks its primary's latest data at `event`.
pub(super) fn why_behind(run: &Run, replica: NodeId, event: u32) -> &'static str {
    let primary = run.settings.replica(run.settings.source_of(replica), 0);
    let mut updates = run.trace.letters.iter().filter(|it| it.sent_by <= event);
    let latest = updates.rfind(|it| (it.name.from, it.name.to) == (primary, replica));
    let obstacle = if run.is_cut_off(primary, replica, event) {
        Some(Obstacle::Cut(primary, replica))
    } else {
        run.stoppage(primary, event).or_else(|| run.obstacle_of(latest?, event))
    };
    match obstacle {
        Some(Obstacle::Down(id)) if id == primary => "its primary is down",
        Some(Obstacle::Paused(id)) if id == primary => "its primary is paused",
        Some(Obstacle::Cut(..)) => "a cut has blocked its updates",
        Some(Obstacle::Down(_) | Obstacle::Lost(..)) => "it has missed the latest update",
        _ => "its next update has not arrived",
    }
}
