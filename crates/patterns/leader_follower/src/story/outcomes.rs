//! Tells what the users got in any run, and what a failover did to their saved changes.

use super::Run;
use super::facts::requests::{End, Request, requests};
use super::facts::{Transit, failover, leader_waits, status};
use crate::checks::history::PageLoad;
use crate::engine::cast::{USERS, name};
use crate::engine::note::Note;
use crate::engine::protocol::newest_leader;
use crate::lesson::telling::Outcome;
use crate::live::duration;
use crate::run::trace::PlannedIntervention;
use crate::sim::simulation::Loss;
use crate::sim::sorted::sort_by_key;
use crate::sim::{NodeId, Status};

/// More confirmed saves than this are told as one outcome.
const SAVES_MAX: usize = 3;

pub(super) fn outcomes(run: &Run) -> Vec<Outcome> {
    let mut all = Vec::new();
    let mut sent: Vec<Request> = requests(run).collect();
    let confirmed = run.events(|note| matches!(note, Note::Saved { .. }));
    if let Some(last) = confirmed.last().filter(|_| confirmed.len() > SAVES_MAX) {
        all.push(Outcome::new(*last, format!("In all, {} saves are confirmed.", confirmed.len())));
        sent.retain(|request| !request.is_confirmed_by(*last));
    }
    all.extend(sent.iter().map(|request| of_request(run, request)));
    for outcome in run.trace.acts.iter().filter_map(|act| ignored_command(run, act)) {
        if all.iter().all(|told| told.result != outcome.result) {
            all.push(outcome);
        }
    }
    all.extend(of_failover(run));
    sort_by_key(&mut all, |outcome| outcome.event);
    all
}

fn of_request(run: &Run, request: &Request) -> Outcome {
    let user = name(request.user);
    let subject = match request.saves {
        Some(address) => format!("{user}’s save of {address}"),
        None => format!("{user}’s {}", which_reload(run, request)),
    };
    let delay = if request.is_slow(run) { " after a long wait" } else { "" };
    let time = format!("That takes {}.", duration(request.wait(run)));
    let (result, cause) = match request.end {
        End::Confirmed => (format!("is confirmed{delay}"), time),
        End::Page(page) if page.missed.is_some() || page.went_back_from.is_some() => {
            let shows =
                if page.went_back_from.is_some() { "goes back to" } else { "shows the stale" };
            (format!("{shows} {}{delay}", page.reply.address), why_stale(run, request, page))
        }
        End::Page(page) if precedes_every_change(run, request) => {
            let cause = "No change has reached the leader.".to_string();
            (format!("shows {}{delay}", page.reply.address), cause)
        }
        End::Page(page) => (format!("shows {}{delay}", page.reply.address), String::new()),
        End::KeptNewer(address) => (format!("shows {address}{delay}"), String::new()),
        End::TimedOut | End::Abandoned | End::Open => {
            ("gets no answer".to_string(), why_unanswered(run, request))
        }
    };
    Outcome::new(request.ended, format!("{subject} {result}.")).because(cause)
}

fn precedes_every_change(run: &Run, read: &Request) -> bool {
    run.events(|note| matches!(note, Note::Appended { .. })).iter().all(|at| *at > read.ended)
}

fn why_stale(run: &Run, read: &Request, page: &PageLoad) -> String {
    let node = name(read.node);
    if page.missed.as_ref().is_some_and(|save| save.position.epoch < page.reply.position.epoch) {
        return "The new leader’s log lacks the saved change.".to_string();
    }
    if Transit::at(run, read.node, read.ended) == Some(Transit::Lost) {
        return format!("The copy for {node} is lost.");
    }
    format!("The change has not reached {node}.")
}

fn why_unanswered(run: &Run, request: &Request) -> String {
    let [user, node] = [request.user, request.node].map(name);
    if let Some((receiver, reason)) = request.loss {
        let message = if receiver == request.node { "request" } else { "reply" };
        return match reason {
            Loss::Down => format!("{} is down when the {message} arrives.", device(run, receiver)),
            Loss::Cut => format!("The connection between {user} and {node} is cut."),
            Loss::Weather | Loss::Dropped => format!("The {message} is lost on the way."),
        };
    }
    let is_answered = request.answered.is_some_and(|event| event < request.ended);
    let stopped = outage(run, request.user, request.ended);
    let stopped = stopped.or(outage(run, request.node, request.ended).filter(|_| !is_answered));
    stopped.unwrap_or_else(|| match request.end {
        End::Abandoned => format!("{user} sends another request before the page arrives."),
        End::Open => format!("{user}’s phone is interrupted while it waits."),
        _ if !is_answered && request.held.is_some() => {
            format!("{node} holds the read for a change that it lacks.")
        }
        _ if !is_answered && request.saves.is_some() && leader_waits(run) => {
            format!("{node} does not get enough acknowledgments in time.")
        }
        _ => format!("The app gives up after its timeout of {}.", run.settings.timeout),
    })
}

/// Names a node at the start of a sentence about its failure.
fn device(run: &Run, id: NodeId) -> String {
    if USERS.contains(&id) {
        format!("{}’s phone", name(id))
    } else if id == run.settings.manager() {
        "The failover manager".to_string()
    } else {
        name(id)
    }
}

fn outage(run: &Run, id: NodeId, event: u32) -> Option<String> {
    let state = match status(run, id, event) {
        Status::Up => return None,
        Status::Paused => "is paused",
        Status::Down => "has crashed",
    };
    Some(format!("{} {state}.", device(run, id)))
}

/// Returns the node and the verb of a command. A run has only the description of a command that no
/// node has seen.
fn command<'a>(run: &Run, act: &'a PlannedIntervention) -> Option<(NodeId, &'a str)> {
    let (addressee, command) = act.text.split_once(": ")?;
    let mut nodes = USERS.into_iter().chain([run.settings.manager()]);
    let id = nodes.find(|id| addressee.starts_with(run.trace.name(*id)))?;
    Some((id, command.split(' ').next()?))
}

/// Numbers `read` among its user's reloads, including those that a stopped phone never sends.
fn which_reload(run: &Run, read: &Request) -> &'static str {
    let is_reload = |act: &&PlannedIntervention| {
        !act.skipped && command(run, act) == Some((read.user, "reload"))
    };
    let planned = run.trace.acts.iter().filter(is_reload);
    let earlier = planned.clone().filter(|act| act.event.is_some_and(|event| event < read.began));
    match earlier.count() {
        0 if planned.count() > 1 => "first reload",
        0 => "reload",
        1 => "second reload",
        _ => "next reload",
    }
}

/// Tells a command that was never carried out, because its node was down or stayed paused.
fn ignored_command(run: &Run, act: &PlannedIntervention) -> Option<Outcome> {
    let event = match act.event {
        Some(event) if act.void.is_some() => event,
        None if act.time.is_some() && !act.skipped => run.trace.last(),
        _ => return None,
    };
    let (id, verb) = command(run, act)?;
    let result = if USERS.contains(&id) {
        format!("{} cannot {verb}.", name(id))
    } else {
        "The failover never starts.".to_string()
    };
    Some(Outcome::new(event, result).because(outage(run, id, event)?))
}

/// Tells a failover that does not finish, or that loses a saved change.
fn of_failover(run: &Run) -> Option<Outcome> {
    let started = failover::start(run)?;
    let Some(&promoted) = run.events(|note| matches!(note, Note::Promoted { .. })).last() else {
        let chosen = run.first(started, |note| match note {
            Note::Chose { replica, .. } => Some(*replica),
            _ => None,
        });
        let cause = match chosen {
            Some((_, node)) => format!("The promotion does not reach {}.", name(node)),
            None => "The failover manager hears from too few nodes.".to_string(),
        };
        let event = chosen.map_or(started, |(event, _)| event);
        return Some(Outcome::new(event, "The failover never finishes.").because(cause));
    };
    let (leader, newest) = newest_leader(run.end.world);
    let lost: Vec<_> = run.end.world.history().lost_by(newest).collect();
    let (changes, them) = match lost[..] {
        [] => return None,
        [save] => (format!("{}’s saved change to {}", name(save.user), save.address), "it"),
        _ => (format!("{} saved changes", lost.len()), "them"),
    };
    let cause = format!("{} becomes the leader without {them}.", name(leader));
    Some(Outcome::new(promoted, format!("The failover loses {changes}.")).because(cause))
}
