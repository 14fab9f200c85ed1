//! How long the clients of each service go without answers, and why.

use super::NOTICED;
use super::alarms::{harmless_fault, learned_patience, why_raised};
use super::orders::{Order, heartbeat_fault, holdup, open_alarm};
use crate::Action;
use crate::engine::algorithm::Line;
use crate::engine::message::{GATEWAY, MONITOR, Note, STANDBY, Site, code, name};
use crate::scene::{MIN_SHOWN_DOWNTIME, seconds};
use crate::story::facts::{Alarm, Facts, NEVER, Trouble};
use lesson::telling::Outcome;
use pieces::causes::obstacle_clause;
use sim::{NodeId, Span};

/// A time without answers for the clients of `service`.
#[derive(Copy, Clone)]
struct Wait {
    service: NodeId,
    from: u32,
    /// The event that ends it, or [`NEVER`].
    to: u32,
}

fn row(outcome: Outcome, service: NodeId, cell: &str) -> Outcome {
    outcome.row(
        &format!("clients-{}", code(service)),
        &format!("{}’s clients", name(service)),
        cell,
    )
}

pub(super) fn unharmed(facts: &Facts, service: NodeId) -> Outcome {
    let name = name(service);
    let moved = facts.moved(service, Site::Standby, 0);
    let alarm = facts.alarm_about(service, 0);
    let cause = if let Some((alarm, moved)) = alarm.zip(moved) {
        let stops = facts.trouble(service, moved, NEVER).is_some();
        let when =
            if stops { "before the service really stops" } else { "without a noticeable gap" };
        format!(
            "{} That false alarm moves them to the standby {when}.",
            why_raised(facts, &alarm, moved)
        )
    } else if let Some(holdup) = alarm.and_then(|it| holdup(facts, Order::Failover, &it, NEVER)) {
        format!("{holdup} So they stay with {name}, which is running despite the alarm.")
    } else if let Some(fault) = harmless_fault(facts, service).filter(|_| alarm.is_none()) {
        format!("{fault} So the monitor leaves the service in use.")
    } else {
        format!("Their requests need only the gateway and {name}, not the monitor.")
    };
    let result = format!("The clients of {name} keep getting answers.");
    row(Outcome::new(facts.run.trace.last(), result).because(cause), service, "Get answers")
}

/// Returns `None` if the clients of `service` notice no outage.
pub(super) fn harmed(facts: &Facts, service: NodeId) -> Option<Outcome> {
    let run = facts.run;
    let name = name(service);
    let mut waits = waits(facts, service);
    let open = *waits.last()?;
    if open.to == NEVER {
        let result = format!("{}its clients are left without answers.", occasion(facts, open));
        let outcome = Outcome::new(run.trace.last(), result).because(cause(facts, open));
        return Some(row(outcome, service, "No answers").failed());
    }
    waits.retain(|wait| run.time_between(wait.from, wait.to) >= MIN_SHOWN_DOWNTIME);
    let latest = *waits.last()?;
    let total = Span(waits.iter().map(|wait| run.time_between(wait.from, wait.to).0).sum());
    let time = seconds(total);
    let result = if waits.len() > 1 {
        format!("The clients of {name} wait {time} in all, in {} outages.", waits.len())
    } else {
        format!("{}its clients wait {time}, {}.", occasion(facts, latest), relief(facts, latest))
    };
    let cause = if waits.len() > 1 { several_causes(facts, &waits) } else { cause(facts, latest) };
    let outcome = Outcome::new(latest.to, result).because(cause);
    let outcome = row(outcome, service, &format!("Wait {time}"));
    Some(outcome.measured(total.0, NOTICED.0).costing(total.0))
}

fn waits(facts: &Facts, service: NodeId) -> Vec<Wait> {
    let run = facts.run;
    let mut all: Vec<Wait> = Vec::new();
    let mut site = Site::Own;
    let mut is_running = true;
    let mut is_standby_ready = false;
    let mut notes = run.notes(0).iter().peekable();
    for event in 0..=run.trace.last() {
        while let Some((_, by, note)) = notes.next_if(|(at, ..)| *at <= event) {
            match note {
                Note::Moved { service: moved, to } if *moved == service => site = *to,
                Note::Ready { service: ready } if *ready == service => is_standby_ready = true,
                _ if *by != service => {}
                Note::Started { .. } | Note::Awake => is_running = true,
                Note::Starting { .. } | Note::Stopped | Note::Collecting { .. } => {
                    is_running = false;
                }
                _ => {}
            }
        }
        let is_up = |node| run.crash_or_pause(node, event).is_none();
        let answers = match site {
            Site::Own => is_running && is_up(service),
            Site::Standby => is_standby_ready && is_up(STANDBY),
        };
        let is_served = answers && is_up(GATEWAY);
        match all.last_mut().filter(|wait| wait.to == NEVER) {
            Some(open) if is_served => open.to = event,
            None if !is_served => all.push(Wait { service, from: event, to: NEVER }),
            _ => {}
        }
    }
    all
}

/// Returns what stops `service` at the instant of the event `from`. A crash outweighs a pause that
/// begins at the same time.
fn stop_at(facts: &Facts, service: NodeId, from: u32) -> Option<Trouble> {
    let trace = facts.run.trace;
    facts.trouble(service, from, trace.event_at(trace.record(from).time))
}

/// Returns the opening of a sentence about the service's clients, which says how `wait` begins.
fn occasion(facts: &Facts, Wait { service, from, .. }: Wait) -> String {
    let what = match stop_at(facts, service, from) {
        _ if facts.trouble(GATEWAY, from, from).is_some() => "is out of reach, like every service",
        _ if facts.is_on_standby(service, from + 1) => "depends on the standby",
        Some(Trouble::Crash) => "has crashed",
        Some(Trouble::Pause) => "has paused",
        None => "is restarted for nothing",
    };
    format!("{} {what}, and ", name(service))
}

fn relief(facts: &Facts, Wait { service, from, to }: Wait) -> &'static str {
    if facts.trouble(GATEWAY, to - 1, to - 1).is_some() {
        "until the gateway is back"
    } else if facts.is_on_standby(service, to + 1) {
        "until the standby answers them"
    } else if facts.moved(service, Site::Own, from) == Some(to) {
        "until they move back to it"
    } else if facts.restart(service, from).is_some_and(|at| at < to) {
        "until its restart is complete"
    } else {
        "until the service runs again"
    }
}

fn several_causes(facts: &Facts, waits: &[Wait]) -> String {
    // A wait for the detector is the ordinary kind, and needs the fewest words.
    let has_other_cause = |wait: &&Wait| {
        [GATEWAY, STANDBY, MONITOR]
            .iter()
            .any(|it| facts.trouble(*it, wait.from, wait.to).is_some())
            || open_alarm(facts, wait.service, wait.from)
                .is_some_and(|alarm| holdup(facts, Order::Failover, &alarm, wait.to).is_some())
    };
    let state = |it: &Wait| stop_at(facts, it.service, it.from).map_or("replaced", Trouble::state);
    let [first, last] = [&waits[0], &waits[waits.len() - 1]].map(state);
    match waits.iter().rfind(has_other_cause) {
        Some(wait) => format!("A further fault adds to their wait. {}", cause(facts, *wait)),
        None => format!(
            "{} is {first}, and later {}. Each time, they wait for a failover or for its return.",
            name(waits[0].service),
            if first == last { "again".to_string() } else { format!("it is {last}") },
        ),
    }
}

fn cause(facts: &Facts, wait: Wait) -> String {
    let Wait { service, from, to } = wait;
    // An outage that is over does not explain a wait that never ends.
    let since = if to == NEVER { facts.run.trace.last() } else { from };
    let state = |node| facts.trouble(node, since, to - 1).map(Trouble::state);
    if let Some(state) = state(GATEWAY) {
        return format!("Every request has to pass through the gateway, which is {state}.");
    }
    if let Some(state) = state(STANDBY).filter(|_| facts.is_on_standby(service, to)) {
        return format!("The gateway sends them to the standby, which is {state} itself.");
    }
    if facts.settings.action != Action::Failover {
        return "The monitor is set to order no failover.".to_string();
    }
    slow_failover(facts, wait)
}

/// Says from when the silence behind `alarm` counts, if its service stops at `outage`.
fn silence_start(facts: &Facts, alarm: &Alarm, outage: u32) -> String {
    let kind = match stop_at(facts, alarm.service, outage) {
        Some(Trouble::Crash) => "crash",
        Some(Trouble::Pause) => "pause",
        None => "outage",
    };
    let stop = format!("{}’s {kind}", name(alarm.service));
    if alarm.since == 0 || facts.trouble(MONITOR, alarm.since, alarm.at) == Some(Trouble::Crash) {
        format!("when a first heartbeat was due, not from {stop}")
    } else if alarm.since < outage {
        format!(
            "a heartbeat {} before {stop}",
            seconds(facts.run.time_between(alarm.since, outage))
        )
    } else {
        format!("a heartbeat {} after {stop}", seconds(facts.run.time_between(outage, alarm.since)))
    }
}

/// Says why the standby does not take over any sooner, or at all.
fn slow_failover(facts: &Facts, Wait { service, from, to }: Wait) -> String {
    let alarm = open_alarm(facts, service, from).filter(|alarm| alarm.at <= to);
    if let Some(holdup) = alarm.and_then(|alarm| holdup(facts, Order::Failover, &alarm, to)) {
        let is_overcome = facts.moved(service, Site::Standby, from) == Some(to);
        return holdup + if is_overcome { " It succeeds in the end." } else { "" };
    }
    let blindness = facts.trouble(MONITOR, from, alarm.map_or(to, |alarm| alarm.at));
    let is_unknown = !facts.settings.is_enabled(Line::FirstHeartbeat)
        && facts.last_heartbeat_of(service, from).is_none();
    let state = stop_at(facts, service, from).map_or("starting", Trouble::state);
    let stopped = format!("{} was {state}", name(service));
    match (alarm, blindness.map(Trouble::state)) {
        (Some(_), Some(state)) => {
            format!("The monitor is {state} for a while, and can act only once it is back.")
        }
        (None, Some(state)) => {
            format!("The monitor is {state}, so it notices nothing and orders no failover.")
        }
        (Some(_), None) if to != NEVER && !facts.is_on_standby(service, to + 1) => {
            format!("{stopped}, but is back before the failover takes effect.")
        }
        (Some(alarm), None) if alarm.gaps.is_none() => format!(
            "The monitor fails over at the alert threshold, after only {} of silence.",
            seconds(alarm.silence),
        ),
        (Some(alarm), None) => {
            let silence = seconds(alarm.silence);
            if let Some(fault) = heartbeat_fault(facts, service, alarm.since, from) {
                let fault = obstacle_clause(facts.run, fault, alarm.at);
                return format!(
                    "The silence begins while the service still runs, because {fault}. The monitor \
                     acts after {silence} of it."
                );
            }
            let start = silence_start(facts, &alarm, from);
            let patience = learned_patience(facts, service, alarm.at);
            format!("The monitor waits {silence}, counted from {start}.{patience}")
        }
        _ if is_unknown => "The monitor ignores a service that it has never heard.".to_string(),
        _ => format!("{stopped}, but its silence does not reach the limit for a failover."),
    }
}
