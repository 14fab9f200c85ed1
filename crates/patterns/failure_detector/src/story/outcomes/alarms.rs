//! The monitor's false alarms, and why it raises them or avoids them.

use super::orders::{Order, heartbeat_fault, holdup};
use super::{alarm_row, few, nodes_are};
use crate::Model;
use crate::engine::message::{GapHandling, Level, MONITOR, Note, name};
use crate::scene::seconds;
use crate::story::facts::{Alarm, Cause, Facts, NEVER, Trouble};
use lesson::kit::words::{capitalize, count_in_words};
use lesson::telling::Outcome;
use pieces::causes::{because_clause, obstacle_clause, outage};
use sim::NodeId;

pub(super) fn outcome(facts: &Facts) -> Outcome {
    let is_false = |alarm: &&Alarm| facts.cause(alarm) != Cause::Outage(Trouble::Crash);
    // A short timeout raises alarms without end, so only the first rounds are read.
    let most = 2 * usize::from(facts.settings.services) + 3;
    let alarms: Vec<&Alarm> = facts.alarms.iter().filter(is_false).take(most).collect();
    let Some(latest) = alarms.last() else {
        let outcome = Outcome::new(facts.run.trace.last(), "No live service is declared dead.");
        return alarm_row(facts, outcome.because(why_none(facts)), &[]);
    };
    let victims: Vec<NodeId> = alarms.iter().map(|alarm| alarm.service).collect();
    let accounts = facts.run.end.world.history().accounts.values();
    let cost = match accounts.map(|account| account.needless as usize).sum() {
        0 => {
            let is_blocked = holdup(facts, Order::Restart, latest, NEVER).is_some();
            format!(
                ", but no restart {}",
                if is_blocked { "order gets through" } else { "follows" }
            )
        }
        restarts => format!(", which costs {}", count_in_words(restarts, "needless restart")),
    };
    let result =
        format!("{} declared dead while alive{cost}.", nodes_are(facts, &victims, "service"));
    let cause = few(&mut alarms.iter().rev().map(|alarm| why_raised(facts, alarm, latest.at)));
    let outcome = alarm_row(facts, Outcome::new(latest.at, result).because(cause), &victims);
    // A written part tells only one alarm, so it cannot stand in for the run's total.
    if victims.len() > 1 { outcome.lasting() } else { outcome }
}

/// Explains `alarm` to a reader who is at the event `told`.
pub(super) fn why_raised(facts: &Facts, alarm: &Alarm, told: u32) -> String {
    let Alarm { service, since, at, .. } = *alarm;
    let name = name(service);
    let is_cut = (since..=at).any(|event| facts.run.is_cut_off(service, MONITOR, event));
    match facts.cause(alarm) {
        Cause::LateHeartbeat if alarm.gaps.is_none() => {
            format!("A delayed heartbeat from {name} raises an alert, and the monitor acts on it.")
        }
        _ if alarm.gaps.is_none() => {
            "The monitor fails over as soon as φ reaches the alert threshold.".to_string()
        }
        Cause::Impatience => "The monitor’s limit is too short for an ordinary gap.".to_string(),
        Cause::Outage(_) => format!("To the monitor, the pause of {name} looks like a crash."),
        Cause::LostHeartbeat | Cause::Unknown if is_cut => {
            let is_apart = |id: &NodeId| {
                facts.run.is_cut_off(*id, MONITOR, at) || facts.run.is_cut_off(*id, MONITOR, told)
            };
            if facts.settings.watched().filter(is_apart).count() <= 1 {
                format!("The cut stops every heartbeat of {name}, which looks like a crash.")
            } else {
                "The cut stops the heartbeats of several services, which looks like a crash.".into()
            }
        }
        _ if facts.trouble(MONITOR, since, at) == Some(Trouble::Pause) => {
            "The monitor hears no heartbeat while it is paused.".to_string()
        }
        Cause::LostHeartbeat => format!("A lost heartbeat makes {name} silent for too long."),
        Cause::LateHeartbeat if facts.run.is_cut_off(service, MONITOR, at) => {
            format!("The heartbeat of {name} is delayed, and the cut is in its way too.")
        }
        Cause::LateHeartbeat => format!("A delayed heartbeat makes {name} silent for too long."),
        Cause::Unknown => format!("By the monitor’s clock, {name} is silent for too long."),
    }
}

fn why_none(facts: &Facts) -> String {
    let gaps = facts.run.notes(0).iter().filter_map(|(at, _, note)| match *note {
        Note::Heard { service, gap, learning: GapHandling::Learns, was, .. } => {
            (was != Level::Suspected).then_some((gap, service, *at))
        }
        _ => None,
    });
    let longest = gaps.max().filter(|(gap, ..)| facts.is_long(*gap));
    let judged = longest.map_or(NEVER, |(.., at)| at);
    if let Some(trouble) = facts.trouble(MONITOR, 0, judged) {
        return format!("While the monitor is {}, it judges no silence.", trouble.state());
    }
    let cause = match longest {
        Some((gap, service, _)) => format!(
            "{} was once silent for {}, still within the limit for that service.",
            name(service),
            seconds(gap),
        ),
        None if facts.alarms.is_empty() => "No silence reaches the monitor’s limit.".to_string(),
        None => "Every service that is declared dead has really crashed.".to_string(),
    };
    let harmless = facts.settings.watched().find_map(|service| harmless_fault(facts, service));
    harmless.map_or(cause.clone(), |sentence| format!("{sentence} {cause}"))
}

/// Says why a fault of the network that hits a heartbeat of `service` raises no alarm.
pub(super) fn harmless_fault(facts: &Facts, service: NodeId) -> Option<String> {
    let alarm = facts.alarm_about(service, 0).map_or(NEVER, |alarm| alarm.at);
    let heard = facts.last_heartbeat_of(service, alarm)?;
    let fault = heartbeat_fault(facts, service, 0, heard)?;
    let fault = capitalize(&obstacle_clause(facts.run, fault, heard));
    let is_watched = facts.trouble(MONITOR, 0, heard).is_none();
    is_watched.then(|| format!("{fault}, but a heartbeat still arrives in time."))
}

/// Returns a further sentence if something before `until` has changed the limit for a service.
pub(super) fn learned_patience(facts: &Facts, of: NodeId, until: u32) -> String {
    let long_gap = facts.last(until, &|_, note| {
        matches!(note, Note::Heard { service, gap, learning: GapHandling::Learns, .. }
            if *service == of && facts.is_long(*gap))
    });
    match (facts.trouble(MONITOR, 0, until), long_gap) {
        _ if facts.settings.model == Model::Timeout => String::new(),
        (Some(trouble), _) => format!(" It was {}, so it knows fewer gaps.", trouble.state()),
        (None, Some(at)) => {
            let fault = heartbeat_fault(facts, of, 0, at).or(outage(facts.run.trace, of, 0, at));
            format!(
                " An earlier long gap has raised the limit{}.",
                because_clause(facts.run, fault, until)
            )
        }
        (None, None) => String::new(),
    }
}
