//! Traces from a run's messages what stops a request, a sub-query or an update. The texts are
//! clauses in lower case.

use crate::engine::message::{Message, Note, SubId};
use crate::story::Run;
use crate::story::facts::query::{Query, SubQuery};
use lesson::kit::words::{english_list, number_in_words};
use lesson::run::trace::MessageOutcome;
use lesson::telling::DeliveryObstacle;
use pieces::causes::{
    message_obstacle, messages, noun_for_node, obstacle_clause, obstacle_clauses, one_way_obstacle,
    outage,
};
use sim::NodeId;

/// The reason why an attempt brings no rows in time.
#[derive(Copy, Clone, PartialEq, Eq)]
pub(super) enum Failure {
    Fault(DeliveryObstacle),
    TooOld(NodeId),
    TooSlow(NodeId),
}

/// Returns one clause about all `obstacles`. Several cuts are told together.
pub(super) fn joint_clause(run: &Run, obstacles: &[DeliveryObstacle], event: u32) -> String {
    let is_cut = |it: &&DeliveryObstacle| matches!(it, DeliveryObstacle::Cut(..));
    let mut others = Vec::new();
    let mut beyond = Vec::new();
    for obstacle in obstacles {
        match *obstacle {
            DeliveryObstacle::Cut(from, to) if obstacles.iter().filter(is_cut).count() > 1 => {
                beyond.push(noun_for_node(run, from.max(to)));
            }
            _ => others.push(*obstacle),
        }
    }
    let mut clauses = obstacle_clauses(run, &others, event);
    match beyond.len() {
        0 => {}
        2 => clauses.push(format!("the cut blocks contact with {}", english_list(&beyond))),
        count => clauses.push(format!("the cut blocks contact with {count} source machines")),
    }
    english_list(&clauses)
}

/// Returns one clause about `failures`.
pub(super) fn describe(run: &Run, failures: &[Failure], event: u32) -> String {
    let mut obstacles = Vec::new();
    let mut old = Vec::new();
    let mut slow = Vec::new();
    for failure in failures {
        match *failure {
            Failure::Fault(obstacle) => obstacles.push(obstacle),
            Failure::TooOld(node) => old.push(node),
            Failure::TooSlow(node) => slow.push(node),
        }
    }
    let mut clauses = Vec::new();
    for (nodes, kind, flaw) in [(old, "replicas", "old"), (slow, "machines", "slow")] {
        match nodes[..] {
            [] => {}
            [only] => clauses.push(format!("{} is too {flaw}", noun_for_node(run, only))),
            _ => clauses.push(format!("{} {kind} are too {flaw}", number_in_words(nodes.len()))),
        }
    }
    clauses.extend((!obstacles.is_empty()).then(|| joint_clause(run, &obstacles, event)));
    clauses.join(", and ")
}

/// Returns each fault that hits a wanted message by `until`, and the event that shows it.
pub(super) fn hindered(
    run: &Run,
    until: u32,
    is_wanted: &dyn Fn(&Message) -> bool,
) -> Vec<(u32, DeliveryObstacle)> {
    let mut all = Vec::new();
    for (message, _) in messages(run, until, &|_, content| is_wanted(content)) {
        let event = match message.outcome {
            MessageOutcome::Lost(event, _) | MessageOutcome::Arrived(event) => event.min(until),
            _ => until,
        };
        all.extend(message_obstacle(run, message, event).map(|obstacle| (event, obstacle)));
    }
    all
}

/// Returns why each attempt of `query` at a wanted source brings no rows in time, without repeats.
pub(super) fn failed_attempts(run: &Run, query: &Query, sources: &[u8]) -> Vec<Failure> {
    let mut all = Vec::new();
    for (event, _, note) in run.notes(query.planned).iter().take_while(|it| it.0 <= query.answered)
    {
        let &Note::Sent { id, source, to, .. } = note else { continue };
        let read = query.answer.reads.iter().find(|read| read.sub_query == id.sub_query);
        let has_rows = read.is_some_and(|read| read.from == to);
        // The rows of an earlier attempt may arrive before this one has had its time.
        let is_cut_short =
            |it: &SubQuery| run.time_between(*event, it.ended) < run.settings.timeout;
        let is_overtaken = read.is_some() && query.sub_query(source).is_some_and(is_cut_short);
        if id.query == query.answer.number
            && sources.contains(&source)
            && !has_rows
            && !is_overtaken
        {
            let why = why_no_rows(run, id, to, *event);
            if !all.contains(&why) {
                all.push(why);
            }
        }
    }
    all
}

pub(super) fn attempt_of(message: &Message) -> Option<SubId> {
    match message {
        Message::Query { id, .. } | Message::Rows { id, .. } | Message::TooOld { id, .. } => {
            Some(*id)
        }
        _ => None,
    }
}

fn why_no_rows(run: &Run, attempt: SubId, node: NodeId, sent: u32) -> Failure {
    let deadline = run.trace.event_at(run.trace.record(sent).time.after(run.settings.timeout));
    let own = messages(run, deadline, &|it, content| {
        it.send_event >= sent && attempt_of(content) == Some(attempt)
    });
    if let Some((reply, Message::TooOld { .. })) = own.last()
        && run.obstacle_of(reply, deadline).is_none()
    {
        return Failure::TooOld(node);
    }
    let stoppage = run.crash_or_pause(node, sent).and(run.crash_or_pause(node, deadline));
    let fault = stoppage.or(own.iter().rev().find_map(|it| message_obstacle(run, it.0, deadline)));
    fault.or(outage(run.trace, node, sent, deadline)).map_or(Failure::TooSlow(node), Failure::Fault)
}

/// Returns why `replica` lacks its primary's latest data at `event`.
pub(super) fn why_behind(run: &Run, replica: NodeId, event: u32) -> String {
    let primary = run.settings.replica(run.settings.source_of(replica), 0);
    let mut updates = run.trace.messages.iter().filter(|it| it.send_event <= event);
    let latest = updates.rfind(|it| (it.name.from, it.name.to) == (primary, replica));
    let is_cut = run.is_cut_off(primary, replica, event);
    let barrier = one_way_obstacle(run, primary, replica, event);
    match barrier.or_else(|| message_obstacle(run, latest?, event)) {
        Some(it) if is_cut || matches!(it, DeliveryObstacle::Cut(..)) => {
            "a cut has blocked its updates".into()
        }
        Some(obstacle) => obstacle_clause(run, obstacle, event),
        None => "its next update has not arrived".into(),
    }
}
