//! The outcomes of a run with a monitor: false alarms, alerts, and the clients' downtime.

use super::{NAMED_MAX, network_trouble};
use crate::Action;
use crate::engine::gaps::Gaps;
use crate::engine::message::{
    FIRST, GATEWAY, Level, MONITOR, Note, ORCHESTRATOR, STANDBY, Site, name,
};
use crate::lesson::telling::Outcome;
use crate::scene::seconds;
use crate::sim::NodeId;
use crate::story::facts::{Alarm, Cause, Facts, NEVER, Outage, Trouble};

/// The nodes that a failover needs.
const FAILOVER: &[NodeId] = &[MONITOR, GATEWAY, STANDBY];

pub(super) fn outcomes(facts: &Facts) -> Vec<Outcome> {
    let mut all = false_alarms(facts);
    let is_turbulent = all.len() > NAMED_MAX;
    if is_turbulent {
        all.truncate(1);
        all[0].result = "Several services are declared dead although they are alive.".to_string();
    }
    all.extend(facts.alarms.iter().find_map(|alarm| failed_failover(facts, alarm)));
    let alerts = facts.settings.watched().filter_map(|service| harmless_alert(facts, service));
    all.extend(alerts.take(NAMED_MAX));
    all.extend(facts.outages.iter().filter_map(|outage| of_outage(facts, outage)));
    if !is_turbulent && facts.trouble(GATEWAY, NEVER - 1, NEVER).is_none() {
        all.extend(facts.settings.watched().filter_map(|service| at_the_end(facts, service)));
    }
    if all.is_empty() {
        let calm = "Every service keeps running, and keeps its clients.";
        all.push(Outcome::new(facts.run.trace.last(), calm));
    }
    let end = facts.outages.iter().find(|it| it.node == MONITOR && it.to == NEVER);
    all.extend(end.map(|it| Outcome::new(it.from, "No further crash can be detected.")));
    all
}

/// Names the first of `nodes` that does not work between two events.
fn outage_among(facts: &Facts, nodes: &[NodeId], from: u32, to: u32) -> Option<String> {
    let (node, trouble) = nodes.iter().find_map(|it| Some((*it, facts.trouble(*it, from, to)?)))?;
    let state = if trouble == Trouble::Crash { "has crashed" } else { "is paused" };
    let name = facts.run.trace.name(node);
    if node.0 >= FIRST {
        return Some(format!("{name} {state}."));
    }
    Some(format!("The {} {state}.", name.to_ascii_lowercase()))
}

/// Says what holds up work that needs `nodes` between two events, or returns an empty text.
fn obstacle(facts: &Facts, nodes: &[NodeId], from: u32, to: u32) -> String {
    outage_among(facts, nodes, from, to).unwrap_or_else(|| network_trouble(facts, from, to).into())
}

/// Returns the first false alarm about each service.
fn false_alarms(facts: &Facts) -> Vec<Outcome> {
    let mut hit = Vec::new();
    let mut all = Vec::new();
    for alarm in &facts.alarms {
        if !hit.contains(&alarm.service)
            && let Some(outcome) = false_alarm(facts, alarm)
        {
            hit.push(alarm.service);
            all.push(outcome);
        }
    }
    all
}

fn false_alarm(facts: &Facts, alarm: &Alarm) -> Option<Outcome> {
    let cause = match facts.cause(alarm) {
        Cause::Outage(Trouble::Crash) => return None,
        Cause::Outage(Trouble::Pause) => "To the monitor, a pause looks like a crash.",
        _ if alarm.gaps.is_none() => "The monitor acts on a mere alert.",
        Cause::Impatience => "The monitor does not wait long enough for an ordinary heartbeat.",
        Cause::LostHeartbeat => "The monitor misses a heartbeat that was lost.",
        Cause::LateHeartbeat => "The monitor does not wait for a delayed heartbeat.",
        Cause::Unknown => "",
    };
    let service = name(alarm.service);
    let result = if facts.restart(alarm.service, alarm.at).is_some() {
        format!("{service} is restarted because of a false alarm.")
    } else {
        format!("{service} is wrongly declared dead, but is not restarted.")
    };
    Some(Outcome::new(alarm.at, result).because(cause))
}

/// Returns the outcome of a false alarm whose restart the standby does not cover.
fn failed_failover(facts: &Facts, alarm: &Alarm) -> Option<Outcome> {
    let Alarm { service, at, .. } = *alarm;
    let restart = facts.restart(service, at)?;
    let back =
        facts.first(restart, &|by, it| by == service && matches!(it, Note::Started { .. }))?;
    let is_covered = facts.is_on_standby(service, at) || facts.is_on_standby(service, back);
    let is_false = !matches!(facts.cause(alarm), Cause::Outage(Trouble::Crash));
    let cause = obstacle(facts, FAILOVER, at, back);
    let is_hindered = facts.settings.action == Action::Failover && !cause.is_empty();
    let result = format!("The clients of {} get no answers while it restarts.", name(service));
    (is_false && is_hindered && !is_covered).then(|| Outcome::new(back, result).because(cause))
}

/// Returns the first alert about `of` that a heartbeat ends before it has consequences.
fn harmless_alert(facts: &Facts, of: NodeId) -> Option<Outcome> {
    let at = facts.first(0, &|_, note| {
        matches!(note, Note::Heard { service, was: Level::Alerted, .. } if *service == of)
    })?;
    let is_harmless = facts.alarm_about(of, 0).is_none_or(|it| it.at > at || it.gaps.is_some());
    let result = format!("The on-call engineer gets a harmless alert about {}.", name(of));
    is_harmless.then(|| Outcome::new(at, result).because("Its heartbeat is only late."))
}

fn of_outage(facts: &Facts, outage: &Outage) -> Option<Outcome> {
    let Outage { node, from, to, .. } = *outage;
    let result = match node {
        GATEWAY if to == NEVER => "All clients are left without answers.",
        GATEWAY => "For a while, no client gets answers.",
        STANDBY if facts.settings.watched().any(|it| facts.is_on_standby(it, from)) => {
            "The clients that have moved to the standby get no answers there."
        }
        MONITOR | ORCHESTRATOR | STANDBY => return None,
        _ if outage.kind == Trouble::Crash => return of_crash(facts, outage),
        _ => return of_pause(facts, outage),
    };
    Some(Outcome::new(from, result).because(obstacle(facts, &[node], from, from)))
}

fn of_crash(facts: &Facts, crash: &Outage) -> Option<Outcome> {
    let settings = facts.settings;
    let service = name(crash.node);
    if facts.is_on_standby(crash.node, crash.from) {
        let result = format!("The clients of {service} do not notice its crash.");
        return Some(Outcome::new(crash.from, result).because("The standby already has them."));
    }
    let back = facts
        .first(crash.from, &|by, note| by == crash.node && matches!(note, Note::Started { .. }));
    let moved = facts.moved(crash.node, Site::Standby, crash.from);
    let Some(moved) = moved.filter(|moved| *moved < back.unwrap_or(NEVER)) else {
        // Without the gateway, a new instance does not help them either.
        let back = back.filter(|back| facts.trouble(GATEWAY, *back, *back).is_none());
        let result = format!("The clients of {service} get no answers until it runs again.");
        return Some(
            Outcome::new(back?, result).because(why_no_failover(facts, crash.from, back?)),
        );
    };
    let wait = facts.run.span(crash.from, moved);
    let usual = facts.limit(&Gaps::around(settings.heartbeat)).0 + settings.delay.times(10).0;
    let when = if wait.0 > usual { "unusually late" } else { "in the usual time" };
    let result = format!("The standby takes over from the crashed {service} {when}.");
    let cause = format!("That leaves its clients without answers for {}.", seconds(wait));
    Some(Outcome::new(moved, result).because(cause))
}

fn why_no_failover(facts: &Facts, from: u32, to: u32) -> String {
    if facts.settings.action == Action::Failover {
        return obstacle(facts, FAILOVER, from, to);
    }
    "The monitor is set to order no failover.".to_string()
}

/// Returns the outcome of a pause that causes no alarm.
fn of_pause(facts: &Facts, pause: &Outage) -> Option<Outcome> {
    let is_unwatched = pause.to != NEVER && facts.trouble(MONITOR, pause.to, pause.to).is_some();
    let heard = facts.next_heartbeat_of(pause.node, pause.to).map(|(event, _)| event);
    let heard = heard.or(is_unwatched.then_some(pause.to))?;
    let is_spared = facts.alarm_about(pause.node, pause.from).is_none_or(|alarm| alarm.at > heard);
    let result = format!("{} keeps its clients, who wait out its pause.", name(pause.node));
    let luck = "By luck, the monitor is out of action and cannot declare it dead.";
    is_spared.then(|| Outcome::new(heard, result).because(if is_unwatched { luck } else { "" }))
}

/// Returns the state of a service's clients at the end of the run, unless it is normal.
fn at_the_end(facts: &Facts, service: NodeId) -> Option<Outcome> {
    let history = facts.run.end.world.history().accounts.get(&service)?;
    let last = facts.run.trace.last();
    let clients = format!("The clients of {}", name(service));
    if let Some(down) = history.down {
        let cause = why_no_failover(facts, facts.run.trace.event_at(down), last);
        let result = format!("{clients} are left without answers.");
        return Some(Outcome::new(last, result).because(cause));
    }
    let moved =
        facts.last(NEVER, &|_, note| *note == Note::Moved { service, to: Site::Standby })?;
    let is_down = |it: &Outage| {
        it.node == service && it.to == NEVER && facts.run.trace.record(it.from).notes.is_empty()
    };
    let cause = if facts.outages.iter().any(is_down) {
        "No new instance can start on the crashed machine.".to_string()
    } else {
        obstacle(facts, &[ORCHESTRATOR, MONITOR, GATEWAY], moved, last)
    };
    let outcome = Outcome::new(last, format!("{clients} stay on the standby.")).because(cause);
    (history.site == Site::Standby).then_some(outcome)
}
