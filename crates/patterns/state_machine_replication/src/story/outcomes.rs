//! Tells in any run whether the machine is shut down, what the operator and the sensors get, and
//! whether the cluster keeps working.

use super::Run;
use super::facts::cluster::{crashes, leaders, next_win, reached, wins};
use super::facts::requests::{Replies, Request, orders, requests};
use crate::checks::guarantees::{COMPLETE, ONCE, SAME};
use crate::engine::machine::Action;
use crate::kit::words::capitalize;
use crate::lesson::telling::Outcome;
use crate::run::trace::{PlannedIntervention, PropertyStatus, Verdict};
use crate::sim::simulation::End;
use crate::sim::sorted::sort_by_key;
use crate::sim::{NodeId, Span, Status};
use crate::text::names;
use crate::{Replication, text};

const NO_SHUTDOWN: &str = "The machine keeps overheating.";
const NO_ALERT: &str = "The machine is not shut down despite a dangerous temperature.";
const NO_READING: &str = "A reading is never sent.";
const NO_ANSWER: &str = "The operator's request gets no answer.";
/// The unit in which the machine's overheating is told. Less than one makes no difference.
const TENTH: Span = Span::ms(100);

pub(super) fn outcomes(run: &Run) -> Vec<Outcome> {
    let requests = requests(run);
    let mut all: Vec<Outcome> = requests.iter().filter_map(|it| outcome(run, it)).collect();
    all.extend(run.trace.acts.iter().filter_map(|act| unsent(run, &requests, act)));
    if is_replicated(run) {
        all.extend(run.trace.verdicts.iter().filter_map(violation).min_by_key(|it| it.event));
        all.extend(leaderless(run));
    }
    if all.is_empty() {
        all.push(uneventful(run, &requests));
    }
    sort_by_key(&mut all, |outcome| outcome.event);
    all
}

fn is_replicated(run: &Run) -> bool {
    run.settings.replication == Replication::Raft
}

/// Returns the name with which a sentence about a node or a client begins.
fn subject<'r>(run: &Run<'r>, id: NodeId) -> &'r str {
    if id == run.settings.operators() { "The operator's computer" } else { run.trace.name(id) }
}

/// Tells a request, unless it is a reading that gets its reply.
fn outcome(run: &Run, request: &Request) -> Option<Outcome> {
    let failure = match (request.ask, request.answer(run)) {
        (Action::Alert, _) => match request.applications(run).first() {
            Some(first) => return Some(shutdown(run, request, first.at)),
            None => NO_SHUTDOWN.to_string(),
        },
        (Action::Reading(..), Some(_)) => return None,
        // The outcome about the missing leader covers these readings.
        (Action::Reading(..), None) if is_replicated(run) && leaderless(run).is_some() => {
            return None;
        }
        (Action::Reading(..), None) => {
            format!("The reading of {} gets no reply.", names::request(request.ask))
        }
        (_, Some((at, view))) => return Some(told(run, request, at, names::status(view.status))),
        (_, None) => NO_ANSWER.to_string(),
    };
    Some(Outcome::new(run.trace.last(), failure).because(why_unanswered(run, request)))
}

fn shutdown(run: &Run, alert: &Request, at: u32) -> Outcome {
    if is_replicated(run) && alert.commits(run).is_empty() {
        return Outcome::new(at, "The machine is shut down by an alert that is never committed.");
    }
    let heat = alert.age(run, at);
    if heat < TENTH {
        return Outcome::new(at, "The machine is shut down promptly.");
    }
    let tenths = (heat.0 + TENTH.0 / 2) / TENTH.0;
    let seconds = format!("{}.{}\u{a0}s", tenths / 10, tenths % 10);
    let majority = run.settings.initial_voters().majority();
    let has_election = !wins(run, alert.sent, at).is_empty();
    let is_lost = is_replicated(run) && alert.loss(run).is_some_and(|loss| loss.at < at);
    let cause = if alert.age(run, alert.sent) >= TENTH {
        "The sensor cannot send its alert at once."
    } else if is_replicated(run) && reached(run, alert.sent, alert.op.at).count() < majority {
        "The sensor reaches no majority at first."
    } else if has_election && is_lost {
        "The alert is lost and a leader has to be elected."
    } else if has_election {
        "The alert has to wait for an election."
    } else if is_lost {
        "The alert is lost and has to be sent again."
    } else {
        ""
    };
    Outcome::new(at, format!("The machine overheats for about {seconds} before it is shut down."))
        .because(cause)
}

fn told(run: &Run, read: &Request, at: u32, status: &str) -> Outcome {
    let replies = Replies::find(run, read).filter(|it| it.disagree() && !is_replicated(run));
    if let Some(replies) = replies {
        return Outcome::new(replies.at, "The operator gets contradictory answers.")
            .because("The nodes do not share their inputs.");
    }
    let wrongly = if run.end.world.history().calls.is_stale(read.op) { "wrongly " } else { "" };
    Outcome::new(at, format!("The operator is {wrongly}told that the machine is {status}."))
}

/// Says that `id` is down or paused at `event`, if it is.
fn outage(run: &Run, id: NodeId, event: u32) -> Option<String> {
    let state = match run.at(event, |now| now.status(id)) {
        Status::Down => "down",
        Status::Paused => "paused",
        Status::Up => return None,
    };
    Some(format!("{} is {state}.", subject(run, id)))
}

/// Says that the simulation has stopped at one of its limits, if it has.
fn limit(run: &Run) -> Option<String> {
    let is_cut_short = matches!(run.trace.end, End::Events | End::Messages | End::Time);
    is_cut_short.then(|| "The simulation reaches its limit first.".to_string())
}

fn why_unanswered(run: &Run, request: &Request) -> String {
    let client = request.op.at;
    let end = run.trace.last();
    if crashes(run).iter().any(|crash| crash.node == client && crash.at > request.sent) {
        return format!("{} crashes and forgets its request.", subject(run, client));
    }
    if let Some(cause) = outage(run, client, end) {
        return cause;
    }
    if !is_replicated(run) {
        if let Some(loss) = request.loss(run) {
            return outage(run, loss.node, loss.at).unwrap_or("The request is lost.".to_string());
        }
        return run
            .settings
            .listeners(client)
            .find_map(|id| outage(run, id, end))
            .unwrap_or_default();
    }
    match run.settings.working_leader(run.end.world) {
        None => "No leader has a majority behind it.".to_string(),
        Some((leader, _)) if run.end.is_cut(client, leader) => {
            format!("{} is cut off from the leader.", subject(run, client))
        }
        Some(_) => limit(run).unwrap_or_default(),
    }
}

/// Tells a command for which its client never sends a request.
fn unsent(run: &Run, requests: &[Request], act: &PlannedIntervention) -> Option<Outcome> {
    let raft = run.settings;
    let (addressee, _) = act.text.split_once(": ")?;
    let mut clients = (1..=raft.sensors).map(|it| raft.sensor(it)).chain([raft.operators()]);
    let client = clients.find(|id| addressee.starts_with(run.trace.name(*id)))?;
    if act.skipped || act.time.is_none() || requests.iter().any(|it| it.follows(run, act)) {
        return None;
    }
    let name = subject(run, client);
    let result = if orders(act, Action::Alert) {
        NO_ALERT.to_string()
    } else if orders(act, Action::Read) {
        NO_ANSWER.to_string()
    } else if client == raft.operators() {
        return None;
    } else {
        NO_READING.to_string()
    };
    let end = run.trace.last();
    let waits = act.event.map(|_| format!("{name} is held up by its previous request."));
    let outage = outage(run, client, act.event.unwrap_or(end));
    let at = act.event.filter(|_| outage.is_some()).unwrap_or(end);
    Some(Outcome::new(at, result).because(outage.or(waits)?))
}

fn violation(verdict: &Verdict) -> Option<Outcome> {
    let PropertyStatus::Broken(at, _) = verdict.standing else { return None };
    let result = match verdict.name {
        COMPLETE | SAME => "The nodes disagree about an entry that has already been applied.",
        ONCE => "A request takes effect twice.",
        _ => return None,
    };
    Some(Outcome::new(at, result))
}

fn leaderless(run: &Run) -> Option<Outcome> {
    let raft = run.settings;
    if raft.working_leader(run.end.world).is_some() {
        return None;
    }
    let result = match next_win(run, 0) {
        Some(_) => "The cluster ends up unable to commit.",
        None => "The cluster never elects a leader and commits nothing.",
    };
    let obstacle = raft.obstacle(run.end.world).or(raft.built_in_obstacle());
    let cause = obstacle.map(|why| format!("{}.", capitalize(&text::obstacle(raft, why))));
    Some(Outcome::new(run.trace.last(), result).because(cause.unwrap_or_default()))
}

/// Tells a run without an alert, in which nothing fails.
fn uneventful(run: &Run, requests: &[Request]) -> Outcome {
    let end = run.trace.last();
    let result = match leaders(run, end).iter().next() {
        _ if !requests.is_empty() => "Every reading gets its reply, and no alert is sent.".into(),
        Some(leader) => format!("{} leads in the end, but no input is sent.", text::node(leader)),
        None => "No input is sent.".to_string(),
    };
    Outcome::new(end, result).because(limit(run).unwrap_or_default())
}
