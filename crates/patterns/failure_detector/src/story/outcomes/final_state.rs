//! The state in which a run with a monitor ends: which services are in use, and whether another
//! crash would be handled.

use super::orders::{Order, heartbeat_fault, holdup, obstacle};
use super::{NOTICED, few, nodes_are};
use crate::engine::algorithm::Line;
use crate::engine::message::{
    GATEWAY, GapHandling, Level, MONITOR, Note, ORCHESTRATOR, STANDBY, Site, name,
};
use crate::scene::seconds;
use crate::story::facts::{Alarm, Facts, NEVER, gaps_in};
use crate::{Action, Model};
use lesson::kit::words::capitalize;
use lesson::telling::{DeliveryObstacle, FaultDelay, Outcome};
use pieces::causes::{obstacle_clause, one_way_obstacle, outage};
use sim::NodeId;
use sim::sorted::sort_by_key;

pub(super) fn in_use(facts: &Facts) -> Outcome {
    let last = facts.run.trace.last();
    let history = facts.run.end.world.history();
    let is_unused = |service: &NodeId| {
        history.accounts.get(service).is_some_and(|it| it.down.is_some() || it.site != Site::Own)
    };
    let mut unused: Vec<NodeId> = facts.settings.watched().filter(is_unused).collect();
    // A machine that has stopped is plain to see, so the other reasons come first.
    sort_by_key(&mut unused, |it| u32::from(facts.run.crash_or_pause(*it, last).is_some()));
    let total = usize::from(facts.settings.services);
    let cell = format!("{} of {total}", total - unused.len());
    let recoveries = facts.alarms.iter().rev().take(total).filter_map(|alarm| {
        let back = facts.moved(alarm.service, Site::Own, alarm.at)?;
        // A quicker failback has needed no new instance, so it cannot be compared.
        let is_full = facts.run.time_between(alarm.at, back) >= facts.settings.start;
        (is_full && !unused.contains(&alarm.service)).then_some((alarm, back))
    });
    let slowest = recoveries.max_by_key(|(alarm, back)| facts.run.time_between(alarm.at, *back));
    let outcome = if unused.is_empty() {
        Outcome::new(last, "In the end, every service answers its own clients.")
            .because("All services are running, and no clients are left on the standby.")
    } else {
        let back = slowest.map(|(alarm, _)| format!(", but {} returns", name(alarm.service)));
        let subject = nodes_are(facts, &unused, "service");
        let result = format!("{subject} still out of use{}.", back.unwrap_or_default());
        let awaited = unused.iter().find_map(|it| awaited_restart(facts, *it)).unwrap_or_default();
        let reasons = few(&mut unused.iter().map(|it| why_unused(facts, *it)));
        Outcome::new(last, result).because(awaited + &reasons)
    };
    let mut outcome = outcome.row("in-use", "Services in use", &cell).lasting();
    outcome.harm.cost = unused.len() as u64;
    let Some((alarm, back)) = slowest else { return outcome };
    outcome.fault_delays.extend(slow_recovery(facts, alarm, back));
    outcome.with_wait(facts.run.time_between(alarm.at, back), NOTICED)
}

/// Returns a sentence and a space if the monitor hears `service`, but its restart is held up.
fn awaited_restart(facts: &Facts, service: NodeId) -> Option<String> {
    let last = facts.run.trace.last();
    let alarm = facts.alarms.iter().rfind(|alarm| alarm.service == service)?;
    holdup(facts, Order::Restart, alarm, NEVER)?;
    let all_run =
        [service, MONITOR, GATEWAY].iter().all(|it| facts.trouble(*it, last, last).is_none());
    let is_heard = all_run && !facts.run.is_cut_off(service, MONITOR, last);
    (is_heard && facts.restart(service, alarm.at).is_none())
        .then(|| format!("{} runs, but the monitor awaits a new instance. ", name(service)))
}

/// Returns the fault that comes between `alarm` and the failback at the event `back`.
fn slow_recovery(facts: &Facts, alarm: &Alarm, back: u32) -> Option<FaultDelay> {
    let run = facts.run;
    let restart = facts.restart(alarm.service, alarm.at).map_or(alarm.at, |at| at.min(back));
    let stopped = |node| outage(run.trace, node, alarm.at, back);
    let obstacle = obstacle(facts, Order::Failback, alarm, back)
        .or(obstacle(facts, Order::Restart, alarm, restart))
        .or(heartbeat_fault(facts, alarm.service, restart, back))
        .or([alarm.service, MONITOR].into_iter().find_map(stopped))?;
    let fault = obstacle_clause(run, obstacle, run.trace.last());
    let name = name(alarm.service);
    let sentence = format!("The clients move back to {name} later, because {fault}.");
    Some(FaultDelay { obstacle, wait: run.time_between(alarm.at, back), sentence })
}

fn why_unused(facts: &Facts, service: NodeId) -> String {
    let last = facts.run.trace.last();
    let name = name(service);
    if let Some(trouble) = facts.trouble(GATEWAY, last, last) {
        return format!("No request reaches a service while the gateway is {}.", trouble.state());
    }
    if let Some(stoppage) = facts.run.crash_or_pause(service, last) {
        let state = if stoppage == DeliveryObstacle::Down(service) { "crashed" } else { "paused" };
        return format!("Nothing can replace {name} on its {state} machine.");
    }
    let alarm = facts.alarms.iter().rfind(|alarm| alarm.service == service);
    let holdup = alarm.and_then(|alarm| {
        let is_restarted = facts.restart(service, alarm.at).is_some();
        holdup(facts, if is_restarted { Order::Failback } else { Order::Restart }, alarm, NEVER)
    });
    let is_cut = facts.run.is_cut_off(service, MONITOR, last);
    let is_only_unheard = is_cut && facts.trouble(service, last, last).is_none();
    if let Some(holdup) = holdup.filter(|_| !is_only_unheard) {
        holdup
    } else if let Some(trouble) = facts.trouble(MONITOR, last, last) {
        let state = trouble.state();
        format!("The monitor is {state}, so it gives no order to bring {name} back into use.")
    } else if is_cut {
        "Clients move back only after a heartbeat, and none crosses the cut.".to_string()
    } else if facts.settings.action == Action::Alert {
        "The monitor is set to order no replacement.".to_string()
    } else {
        format!("The run ends before {name} is replaced.")
    }
}

pub(super) fn next_crash(facts: &Facts) -> Outcome {
    let action = facts.settings.action;
    let last = facts.run.trace.last();
    let running =
        || facts.settings.watched().filter(|id| facts.run.crash_or_pause(*id, last).is_none());
    let each_service = |check: &dyn Fn(NodeId) -> Option<String>| running().find_map(check);
    let describe = |obstacle| {
        let spare = if matches!(obstacle, DeliveryObstacle::Cut(..)) {
            "route"
        } else {
            "node for its job"
        };
        format!(
            "{}, and there is no other {spare}.",
            capitalize(&obstacle_clause(facts.run, obstacle, last))
        )
    };
    let hop = |from, to| one_way_obstacle(facts.run, from, to, last).map(describe);
    let blindness = facts.run.crash_or_pause(MONITOR, last).map(describe);
    let failover = hop(MONITOR, GATEWAY).or(hop(GATEWAY, STANDBY));
    let failover =
        failover.or(hop(STANDBY, GATEWAY).filter(|_| facts.settings.is_enabled(Line::ReadyFirst)));
    let restart = |from, to| hop(from, to).filter(|_| action != Action::Alert);
    let (failures, cost, cell, fate, cause) = if let Some(cause) = blindness {
        (1, 0, "Goes unnoticed", "would go unnoticed", cause)
    } else if let Some(cause) = failover.filter(|_| action == Action::Failover) {
        (1, 0, "Gets no failover", "would get no failover", cause)
    } else if let Some(cause) = each_service(&|it| hop(it, MONITOR)) {
        (1, 0, "May go unnoticed", "or recovery behind the cut would go unnoticed", cause)
    } else if let Some(cause) = restart(MONITOR, ORCHESTRATOR) {
        (1, 0, "Gets no restart", "would be noticed, but get no restart", cause)
    } else if let Some(cause) = each_service(&|it| restart(ORCHESTRATOR, it)) {
        (1, 0, "May get no restart", "behind the cut would get no restart", cause)
    } else if let Some(cause) = each_service(&|it| learned_outage(facts, it)) {
        (0, 1, "Meets a raised limit", "may meet a raised limit", cause)
    } else {
        let cause = "The monitor is running, and its orders can get through.".to_string();
        (0, 0, "Is handled", "would be handled as usual", cause)
    };
    let outcome = Outcome::new(last, format!("The next crash {fate}."));
    let outcome = outcome.because(cause).failed_results(failures).costing(cost);
    outcome.row("next-crash", "The next crash", cell).lasting()
}

/// Says that an outage is still among the gaps that set the limit for a service, if one is.
fn learned_outage(facts: &Facts, of: NodeId) -> Option<String> {
    let gaps =
        gaps_in(facts.run.end.world, of).filter(|_| facts.settings.model != Model::Timeout)?;
    facts.first(0, &|_, note| match *note {
        Note::Heard {
            service, gap, learning: GapHandling::Learns, was: Level::Suspected, ..
        } => service == of && facts.is_long(gap) && gaps.iter().any(|it| it == gap),
        _ => false,
    })?;
    Some(format!(
        "The monitor has learned an outage as a normal gap, so {} may now be silent for {}.",
        name(of),
        seconds(facts.limit(&gaps)),
    ))
}
