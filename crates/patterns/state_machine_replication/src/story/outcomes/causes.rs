//! Explains the course of a request that is repeated or has no answer, and why no node leads.

use super::obstacles::{self, told};
use super::{Task, is_replicated};
use crate::checks::leaderless::Obstacle::{Chance, Unanswered};
use crate::engine::algorithm::Line;
use crate::engine::machine::Action;
use crate::story::Run;
use crate::story::facts::cluster::{candidacies, wins};
use crate::story::facts::requests::{Order, Request, requests};
use crate::text;
use lesson::kit::words::capitalize;
use lesson::telling::{DeliveryObstacle, FaultDelay, Outcome};
use pieces::causes::{
    because_clause, connection_obstacle, noun_for_node, outage, with_wait_and_holdups,
};
use sim::{NodeId, Span};

/// The largest change of a wait that makes no difference to the factory.
const TOLERANCE: Span = Span::ms(100);

/// Returns the request of `client` that has no answer yet at `event`.
pub(super) fn open_request(run: &Run, client: NodeId, event: u32) -> Option<Request> {
    let latest = requests(run).into_iter().rfind(|it| it.op.node == client && it.sent <= event)?;
    let is_open = run.at(event, |now| now.world.node(client).client()?.open).is_some();
    is_open.then_some(latest)
}

pub(super) fn why_leaderless(run: &Run) -> String {
    let raft = run.settings;
    let faults = told(run, ". In the end, ", &obstacles::at_end(run, None), run.trace.last());
    if let Some(leader) = raft.blocking_leader(run.end.world) {
        return format!("There is no working leader{faults}. {}", text::blocks_election(leader));
    }
    let reason = raft.obstacle(run.end.world).or(raft.built_in_obstacle());
    // A vote that waits for a slow disk looks like bad luck, or like a lost message.
    let reason = reason.filter(|it| !matches!(it, Unanswered | Chance) || faults.is_empty());
    format!("There is no working leader{}{faults}.", text::because(raft, reason))
}

pub(super) fn why_failed(run: &Run, (order, request): &Task) -> String {
    let last = run.trace.last();
    if order.time.is_none() {
        if is_replicated(run) && wins(run, 0, last).is_empty() {
            return format!("Requests begin once there is a leader. {}", why_leaderless(run));
        }
        let open = requests(run).into_iter().find(|it| it.answer(run).is_none());
        let faults = open.map(|it| obstacles::of_request(run, &it, last)).unwrap_or_default();
        let why = told(run, ". An earlier one gets no answer, because ", &faults, last);
        return format!("The chapter never gets as far as this request{why}.");
    }
    let stoppage = outage(run.trace, order.node, order.due_event, last);
    if stoppage == Some(DeliveryObstacle::Down(order.node))
        || run.crash_or_pause(order.node, last).is_some()
    {
        let stage = if request.is_some() { "completed" } else { "sent" };
        return format!("The request is never {stage}{}.", because_clause(run, stoppage, last));
    }
    if let Some(request) = request {
        return why_unanswered(run, request);
    }
    let why = open_request(run, order.node, last).map(|it| why_unanswered(run, &it));
    let client = capitalize(&noun_for_node(run, order.node));
    format!("{client} is stuck on its previous request. {}", why.unwrap_or_default())
}

fn why_unanswered(run: &Run, request: &Request) -> String {
    let last = run.trace.last();
    let own = told(run, ", because ", &obstacles::of_request(run, request, last), last);
    if !is_replicated(run) {
        if run.settings.listeners(request.op.node).next().is_none() {
            let client = noun_for_node(run, request.op.node);
            return format!("No node listens to {client}, so that request is never sent.");
        }
        return format!("That request is sent once and gets no reply{own}.");
    }
    let Some((leader, _)) = run.settings.working_leader(run.end.world) else {
        return why_leaderless(run);
    };
    let why = match connection_obstacle(run, request.op.node, leader, last) {
        None => own,
        obstacle => because_clause(run, obstacle, last),
    };
    format!("No try gets an answer from the leader{why}.")
}

/// Gives the `outcome` of a request that succeeds its wait and its cause. The clause `plain`
/// explains it if its first try is enough.
pub(super) fn with_course(
    run: &Run,
    outcome: Outcome,
    (order, request): (&Order, &Request),
    plain: &str,
) -> Outcome {
    let event = outcome.event;
    let has_election = !wins(run, order.due_event, event).is_empty();
    // Random timers alone move the end of an election.
    let tolerance = if has_election { run.settings.election_most } else { TOLERANCE };
    let mut outcome =
        with_wait_and_holdups(run, outcome, order.time.unwrap_or_default(), tolerance);
    let previous = open_request(run, order.node, order.due_event).filter(|it| it.op != request.op);
    let mut own = Vec::from_iter(outage(run.trace, order.node, order.due_event, request.sent));
    own.extend(
        previous.iter().chain([request]).flat_map(|it| obstacles::of_request(run, it, event)),
    );
    let leader = wins(run, 0, event).pop().map_or(order.node, |win| win.node);
    let mut others = obstacles::among_nodes(run, leader, order.due_event, event);
    // An alert takes effect without a reply, so a later try may play no part.
    let decisive_try = request.decisive_try(run).filter(|_| request.ask == Action::Alert);
    let opening = match (previous, request.tries(run, decisive_try.unwrap_or(event))) {
        (Some(_), _) => "waits for the previous one".to_string(),
        // `plain` tells how the entry has outlived its term, which also explains the wait.
        (None, 1) if decisive_try.is_some() && has_outlived_term(run, request, event) => {
            outcome.fault_delays.clear();
            let faults = told(run, ". Meanwhile, ", &[own, others].concat(), event);
            return outcome.because(format!("{plain}{faults}."));
        }
        (None, 1) => {
            let faults = told(run, ", although ", &[own, others].concat(), event);
            return outcome.because(format!("{plain}{faults}."));
        }
        (None, tries) => format!("takes {tries} tries"),
    };
    let waits = outcome.fault_delays.drain(..).map(|it| it.obstacle);
    let is_stall = |it: &DeliveryObstacle| {
        matches!(it, DeliveryObstacle::SlowDisk(_) | DeliveryObstacle::Paused(_))
    };
    own.extend(waits.filter(is_stall));
    // A partition that separates the client from some nodes is told only once.
    let is_split =
        |it: &DeliveryObstacle| matches!(it, DeliveryObstacle::Cut(_, to) if *to == order.node);
    let is_same_split =
        |it: &DeliveryObstacle| matches!(it, DeliveryObstacle::Cut(_, to) if *to == leader);
    others.retain(|it| !(own.contains(it) || own.iter().any(is_split) && is_same_split(it)));
    let why = told(run, ", because ", &own, event);
    let aside = outnumbered(run, &own, request.sent).unwrap_or_default();
    let election = election(run, order.due_event, event).unwrap_or_default();
    let kind = if matches!(request.ask, Action::Reading(..)) { "slowest one" } else { "request" };
    // Without a leader, no try could have succeeded, whatever else was in its way.
    if has_election && has_split_votes(run) {
        let faults = told(run, " Meanwhile, ", &[own, others].concat(), event);
        let stop = if faults.is_empty() { "" } else { "." };
        return outcome.because(format!("The {kind} {opening}.{election}{faults}{stop}"));
    }
    let cause = |lead_in: &str, faults: &[DeliveryObstacle]| {
        format!("The {kind} {opening}{why}{}.{aside}{election}", told(run, lead_in, faults, event))
    };
    // An earlier fault may have made the node lead that the script then crashes.
    let fallen =
        wins(run, 0, order.due_event).pop().filter(|it| own == [DeliveryObstacle::Down(it.node)]);
    let earlier = fallen.map(|old| obstacles::among_nodes(run, old.node, 0, old.at));
    if let Some(faults) = earlier.filter(|it| !it.is_empty() && request.ask == Action::Alert) {
        return outcome.because(cause(". That node led, elected during a fault: ", &faults));
    }
    // A stalled node may be a bystander, so it is named only if the wait has grown.
    let sentence = cause(". Meanwhile, ", &others);
    let stall = others.extract_if(.., |it| is_stall(it)).last();
    let wait = request.age(run, event);
    outcome.fault_delays.extend(stall.map(|obstacle| FaultDelay { obstacle, wait, sentence }));
    outcome.because(cause(". Meanwhile, ", &others))
}

/// Whether a leader is elected between the append of `request` and its application at `event`.
fn has_outlived_term(run: &Run, request: &Request, event: u32) -> bool {
    request.applied_append(run).is_some_and(|append| !wins(run, append.at, event).is_empty())
}

/// Returns a sentence about a stopped node among `faults` that is cut off from a majority at
/// `event`, after a space.
fn outnumbered(run: &Run, faults: &[DeliveryObstacle], event: u32) -> Option<String> {
    let voters = run.settings.latest_voters(run.end.world);
    let node = faults.iter().find_map(|fault| match *fault {
        DeliveryObstacle::Down(id) | DeliveryObstacle::Paused(id) => {
            voters.iter().find(|voter| *voter == id)
        }
        _ => None,
    })?;
    let side = voters.iter().filter(|other| !run.is_cut_off(node, *other, event));
    let name = text::node(node);
    (side.count() < voters.majority())
        .then(|| format!(" During the cut, {name} had no majority for a commit anyway."))
}

/// Returns a sentence about the last election between two events, after a space.
fn election(run: &Run, from: u32, to: u32) -> Option<String> {
    let win = wins(run, from, to).pop()?;
    let wins_term = format!("{} wins term {}", text::node(win.node), win.term);
    let ends = run.trace.fault_intervals.iter().filter_map(|it| it.end_event);
    let mut repairs = ends.filter(|at| (from + 1..win.at).contains(at));
    if repairs.any(|at| !run.with_world_before(at, |world| run.settings.has_majority(world))) {
        return Some(format!(" No side had a majority at first. Then {wins_term}."));
    }
    if has_split_votes(run) {
        return Some(format!(" Equal timers split the votes until {wins_term}."));
    }
    Some(format!(" It succeeds after {wins_term}."))
}

/// Whether equal timers have made several nodes candidates in the first term.
fn has_split_votes(run: &Run) -> bool {
    !run.settings.is_enabled(Line::RandomTimeout) && candidacies(run, 1).len() > 1
}
