//! Explains why a request is late or has no answer, and why the cluster has no leader.

use super::{Task, is_replicated};
use crate::engine::algorithm::Line;
use crate::engine::message::{Message, Note, Why};
use crate::kit::words::{capitalize, listed};
use crate::lesson::telling::Obstacle;
use crate::run::trace::{self, StretchKind};
use crate::sim::NodeId;
use crate::story::Run;
use crate::story::facts::cluster::{Win, candidacies, nodes_where, reached, running, steps, wins};
use crate::story::facts::requests::{Order, Request, requests};
use crate::text::{self, names};
use pieces::causes::{barrier, because, clause, noun, outage, setbacks};

/// Returns the faults that hit the tries of `request` and their replies by `event`.
pub(super) fn own_setbacks(run: &Run, request: &Request, event: u32) -> Vec<Obstacle> {
    let is_own = |message: &trace::Message, payload: &Message| {
        let (Message::Request { sequence, .. }
        | Message::Reply { sequence, .. }
        | Message::Redirect { sequence, .. }) = payload
        else {
            return false;
        };
        *sequence == request.op.number
            && [message.name.from, message.name.to].contains(&request.op.at)
    };
    let all = setbacks(run, event, run.settings.delay.times(3), &is_own);
    if !all.is_empty() || is_replicated(run) || event < run.trace.last() {
        return all;
    }
    // Without timers, the run may end before a held message counts as late.
    let sent = run.trace.letters.iter().zip(run.end.payloads);
    let own = sent.filter(|(message, payload)| is_own(message, payload));
    own.filter_map(|(message, _)| run.obstacle_of(message, event)).collect()
}

/// Returns a clause about the fault that stops `client`, or its open request, at `event`.
pub(super) fn why_stuck(run: &Run, client: NodeId, event: u32) -> String {
    if run.settings.servers().all(|id| run.is_cut_off(client, id, event)) {
        return format!(", because {} is cut off from every node", noun(run, client));
    }
    let latest = requests(run).into_iter().rfind(|it| it.op.at == client && it.sent <= event);
    let open = latest.filter(|it| it.answer(run).is_none_or(|(at, _)| at > event));
    let setback = open.and_then(|it| own_setbacks(run, &it, event).first().copied());
    because(run, run.stoppage(client, event).or(setback), event)
}

/// Returns the last event of a partition that heals between two events, if no side has a majority.
fn stalemate(run: &Run, from: u32, to: u32) -> Option<u32> {
    let cuts = run.trace.stretches.iter().filter(|it| matches!(it.kind, StretchKind::Cut(_)));
    let healed = cuts.filter_map(|it| it.to).filter(|at| (from + 1..to).contains(at)).max()?;
    Some(healed - 1).filter(|at| !run.at(*at, |now| run.settings.has_majority(now.world)))
}

/// Returns a sentence about the nodes that are down, paused or cut off at `event`, after a space.
pub(super) fn absences(run: &Run, event: u32) -> String {
    let mut clauses = Vec::new();
    for (state, kind) in
        [("down", Obstacle::Down as fn(NodeId) -> Obstacle), ("paused", Obstacle::Paused)]
    {
        let nodes = nodes_where(run, &|id| run.stoppage(id, event) == Some(kind(id)));
        match nodes.count() {
            0 => {}
            1 => clauses.push(format!("{} is {state}", names::nodes(nodes))),
            _ => clauses.push(format!("{} are {state}", names::nodes(nodes))),
        }
    }
    clauses.extend(division(run, event));
    if clauses.is_empty() { String::new() } else { format!(" {}.", capitalize(&listed(&clauses))) }
}

/// Returns a clause about the running nodes that the best-connected one cannot reach.
fn division(run: &Run, event: u32) -> Option<String> {
    let up = running(run, event);
    let beyond = |from| nodes_where(run, &|id| up.has(id) && run.is_cut_off(from, id, event));
    // Stopped nodes count toward a side, so that a crash does not change which side is named.
    let cuts = |from| run.settings.servers().filter(|id| run.is_cut_off(from, *id, event)).count();
    let far = beyond(up.iter().min_by_key(|id| cuts(*id))?);
    (far.count() > 0).then(|| format!("the network cuts off {}", names::nodes(far)))
}

pub(super) fn why_leaderless(run: &Run) -> String {
    let raft = run.settings;
    let why = text::because(raft, raft.obstacle(run.end.world).or(raft.built_in_obstacle()));
    format!("Nothing can be committed{why}.{}", absences(run, run.trace.last()))
}

fn previous_request(run: &Run, order: &Order) -> Option<Request> {
    requests(run).into_iter().rfind(|it| it.op.at == order.node && it.sent < order.due)
}

pub(super) fn why_failed(run: &Run, (order, request): &Task) -> String {
    let last = run.trace.last();
    if order.time.is_none() {
        if is_replicated(run) && wins(run, 0, last).is_empty() {
            let why = why_leaderless(run);
            return format!("This chapter’s requests begin only once there is a leader. {why}");
        }
        return "The chapter never gets as far as this request.".to_string();
    }
    if let Some(obstacle) = outage(run.trace, order.node, order.due, last) {
        let stage = if request.is_some() { "completed" } else { "sent" };
        if matches!(obstacle, Obstacle::Down(_)) || run.stoppage(order.node, last).is_some() {
            return format!("The request is never {stage}{}.", because(run, Some(obstacle), last));
        }
    }
    if let Some(request) = request {
        return why_unanswered(run, request);
    }
    let why = previous_request(run, order).map(|it| why_unanswered(run, &it)).unwrap_or_default();
    format!(
        "{} sends nothing new until its previous request is answered. {why}",
        capitalize(&noun(run, order.node))
    )
}

fn why_unanswered(run: &Run, request: &Request) -> String {
    let last = run.trace.last();
    let client = request.op.at;
    let setback = own_setbacks(run, request, last).pop();
    if !is_replicated(run) {
        let why = because(run, setback, last);
        return format!("That request is sent once and gets no reply{why}.");
    }
    let Some((leader, _)) = run.settings.working_leader(run.end.world) else {
        return why_leaderless(run);
    };
    let obstacle = barrier(run, client, leader, last);
    format!("No try gets an answer from the leader{}.", because(run, obstacle.or(setback), last))
}

/// Explains why `request` takes effect only at `event`.
pub(super) fn why_late(run: &Run, order: &Order, request: &Request, event: u32) -> String {
    let client = noun(run, order.node);
    // A client that is still stopped had already sent the try that succeeds.
    if run.stoppage(order.node, event).is_none()
        && let Some(obstacle @ Obstacle::Paused(_)) =
            outage(run.trace, order.node, order.due, event)
    {
        return format!("The request has to wait{}.", because(run, Some(obstacle), event));
    }
    let near = reached(run, order.due, order.node);
    let previous = previous_request(run, order).filter(|_| order.due < request.sent);
    let own = own_setbacks(run, &previous.unwrap_or(*request), event);
    let setback = own.first().copied();
    let why = because(run, setback, event);
    if !is_replicated(run) {
        return format!("The request has to wait{why}.");
    }
    let wins = wins(run, order.due, event);
    let interim = wins.iter().rev().skip(1).find(|it| run.stoppage(it.node, event).is_some());
    let voters = run.settings.initial_voters();
    let mut untold = own.iter().copied().rfind(is_message_fault);
    if let Some(at) = stalemate(run, order.due, event)
        && let Some(win) = wins.last().filter(|win| win.at > at)
    {
        let stoppage = run.settings.servers().find_map(|id| run.stoppage(id, at));
        let why = because(run, stoppage, event);
        return format!(
            "No side had a majority{why}. So the request waited for the network to heal, and \
             then for {} to win an election.",
            text::node(win.node)
        );
    }
    let start = if has_split_first_votes(run, order.due) {
        "Equal timers split the votes, so at first there is no leader.".to_string()
    } else if near.count() == 0 {
        format!("At first, {client} cannot reach any node.")
    } else if near.count() < voters.majority() {
        let far = names::nodes(nodes_where(run, &|id| voters.has(id) && !near.has(id)));
        format!("At first, {client} cannot reach {far}, which leaves no majority.")
    } else if previous.is_some() {
        untold = None;
        format!("The previous request is still open{why}.")
    } else if let Some(win) = interim {
        format!("The new leader, {}, fails, so another election is needed.", text::node(win.node))
    } else if setback.is_some() {
        untold = own.iter().copied().rfind(|it| Some(*it) != setback);
        format!("A try goes unanswered{why}.")
    } else {
        "At first, no leader hears from a majority.".to_string()
    };
    let is_reconnected = |win: &Win| {
        let is_apart = |at| run.is_cut_off(order.node, win.node, at);
        is_apart(win.at)
            && request.appends(run, event).iter().any(|it| it.node == win.node && it.at > win.at)
    };
    let end = match (wins.last(), request.tries(run, event)) {
        (Some(win), _) if is_reconnected(win) => format!(
            " {} wins term {}, but the request reaches it only after the network heals.",
            text::node(win.node),
            win.term
        ),
        (Some(win), _) => format!(
            " The request succeeds after {} has won term {}.",
            text::node(win.node),
            win.term
        ),
        (None, 1) => String::new(),
        (None, tries) => format!(" The request is sent {tries} times until it succeeds."),
    };
    let failure =
        if previous.is_some() { "Its previous request is open" } else { "Another try fails" };
    let further = untold.map(|it| format!("{failure}{}.", because(run, Some(it), event)));
    match further.or_else(|| election_trouble(run, order.due, event)) {
        Some(further) => format!("{start} {further}{end}"),
        None => format!("{start}{end}{}", absences(run, event)),
    }
}

fn is_message_fault(obstacle: &Obstacle) -> bool {
    matches!(obstacle, Obstacle::Lost(..) | Obstacle::Late(..))
}

/// Whether equal timers have left the cluster without any leader until `event`.
fn has_split_first_votes(run: &Run, event: u32) -> bool {
    !run.settings.is_enabled(Line::RandomTimeout)
        && wins(run, 0, event).is_empty()
        && candidacies(run, 1).len() > 1
}

/// Tells what disturbs the elections between two events, other than a crash or a cut.
fn election_trouble(run: &Run, from: u32, to: u32) -> Option<String> {
    let first = *wins(run, from, to).first()?;
    let yields =
        steps(run, &|it| *it == Note::StepsDown { term: first.term, why: Why::HigherTerm });
    let is_unseated = yields.iter().any(|it| it.node == first.node && it.at < to);
    if is_unseated && !run.settings.is_enabled(Line::AskFirst) {
        return Some("Without PreVote, a candidate then unseats the new leader.".to_string());
    }
    let votes = setbacks(run, first.at, run.settings.delay.times(3), &|message, payload| {
        message.sent_by >= from && matches!(payload, Message::Vote { .. } | Message::Voted { .. })
    });
    let obstacle = votes.into_iter().find(is_message_fault)?;
    Some(format!("In the election, {}.", clause(run, obstacle, to)))
}
