//! The outcomes of a SWIM run: which members are declared dead, rightly or not, and which remain.

use super::{alarm_row, few, nodes_are};
use crate::engine::algorithm::Line;
use crate::engine::swim::{Note, Order};
use crate::scene::seconds;
use crate::story::adaptive::swim::members;
use crate::story::facts::swim::{Report, declared_dead};
use crate::story::facts::{Facts, NEVER, Outage, Trouble};
use crate::text::swim::member;
use lesson::telling::Outcome;
use sim::NodeId;

pub(super) fn outcomes(facts: &Facts) -> Vec<Outcome> {
    vec![false_deaths(facts), crashes(facts), group(facts)]
}

/// Returns whether the instance that `death` is about has really crashed.
fn has_crashed(facts: &Facts, id: NodeId, death: &Report) -> bool {
    let is_earlier =
        |it: &&Outage| it.node == id && it.kind == Trouble::Crash && it.from < death.at;
    let crashes = facts.outages.iter().filter(is_earlier).count();
    let is_old = matches!(death.note, Note::Learns { is, .. }
        if is.incarnation.generation as usize <= crashes);
    is_old || facts.trouble(id, death.at, death.at) == Some(Trouble::Crash)
}

fn false_deaths(facts: &Facts) -> Outcome {
    let mut victims = Vec::new();
    let mut deaths = Vec::new();
    for death in facts.reports(0) {
        let Some(id) = declared_dead(death.note) else { continue };
        if !victims.contains(&id) && !has_crashed(facts, id, &death) {
            victims.push(id);
            deaths.push(death);
        }
    }
    let outcome = if let Some(latest) = deaths.last() {
        let result = format!("{} wrongly declared dead.", nodes_are(facts, &victims, "member"));
        let mut reasons = victims.iter().zip(&deaths).map(|(id, it)| why_dead(facts, *id, it));
        Outcome::new(latest.at, result).because(few(&mut reasons))
    } else {
        let cause = match facts.report(0, &|_, note| matches!(note, Note::Refutes { .. })) {
            Some(objection) => {
                format!("{} is suspected, but objects in time.", member(objection.by))
            }
            None => "No live member stays silent for long enough.".to_string(),
        };
        Outcome::new(facts.run.trace.last(), "No live member is declared dead.").because(cause)
    };
    alarm_row(facts, outcome, &victims)
}

fn why_dead(facts: &Facts, id: NodeId, death: &Report) -> String {
    let settings = facts.settings;
    let name = member(id);
    let may_object = settings.swim.probe != Order::Everybody
        && settings.is_enabled(Line::TimeToRefute)
        && settings.is_enabled(Line::Refute);
    let waited = death.time_to_object().unwrap_or(settings.swim.period);
    let mut recent =
        (0..=death.at).rev().take_while(|at| facts.run.time_between(*at, death.at) <= waited);
    if recent.any(|at| facts.run.is_cut_off(id, death.by, at)) {
        "Pings or their answers are lost in the cut, which looks like a crash.".to_string()
    } else if !may_object {
        "With these rules, a silent member has no way to object.".to_string()
    } else if facts.trouble(id, death.at, death.at).is_some() {
        format!("{name} is paused, so it cannot object.")
    } else {
        format!("No objection from {name} reaches {} in time.", member(death.by))
    }
}

/// Returns the first declaration that the instance which ends in `crash` is dead.
fn detection<'r>(facts: &Facts<'r>, crash: &Outage) -> Option<Report<'r>> {
    facts.death(crash.node, crash.from).filter(|death| has_crashed(facts, crash.node, death))
}

fn crashes(facts: &Facts) -> Outcome {
    let last = facts.run.trace.last();
    let all = || facts.outages.iter().filter(|outage| outage.kind == Trouble::Crash);
    let found = all().filter_map(|crash| detection(facts, crash)).count();
    let total = all().count();
    let decided = all().map(|it| detection(facts, it).map_or(it.to.min(last), |death| death.at));
    let Some(event) = decided.max() else {
        let outcome =
            Outcome::new(last, "No member crashes.").because("There is nothing to detect.");
        return outcome.row("crashes", "Crashes detected", "No crash");
    };
    let share = if found == total { "Every" } else { "Not every" };
    Outcome::new(event, format!("{share} crash is detected."))
        .because(few(&mut all().rev().map(|crash| fate_of(facts, crash))))
        .row("crashes", "Crashes detected", &format!("{found} of {total}"))
        .failed_results(total - found)
}

fn fate_of(facts: &Facts, crash: &Outage) -> String {
    let name = member(crash.node);
    if let Some(death) = detection(facts, crash) {
        let wait = seconds(facts.run.time_between(crash.from, death.at));
        format!("{} declares the silent {name} dead after {wait}.", member(death.by))
    } else if crash.to != NEVER {
        format!("{name} restarts before its crash is confirmed.")
    } else {
        format!("No member declares {name} dead after this crash.")
    }
}

fn group(facts: &Facts) -> Outcome {
    let run = facts.run;
    let last = run.trace.last();
    let total = facts.settings.swim.members;
    let active: Vec<NodeId> = members(run.end.world).map(|(id, _)| id).collect();
    let rift = members(run.end.world).find_map(|(id, state)| {
        let living = state.living();
        Some((id, *active.iter().find(|other| **other != id && !living.contains(other))?))
    });
    if let Some((id, other)) = rift {
        let result =
            format!("{} is running, but not in the group of {}.", member(other), member(id));
        let cause = if run.is_cut_off(other, id, last) {
            "The cut blocks the messages that would correct that list."
        } else {
            "News of a new instance would correct that list, but none has arrived."
        };
        let outcome = Outcome::new(last, result).because(cause);
        return outcome.row("group", "The group", "Divided").failed().lasting();
    }
    let absent: Vec<NodeId> = (0..total).map(NodeId).filter(|id| !active.contains(id)).collect();
    let cause = if absent.is_empty() {
        "All are running, and any that was declared dead has joined again.".to_string()
    } else {
        let is_paused = |id: &NodeId| facts.trouble(*id, last, last) == Some(Trouble::Pause);
        let state = if absent.iter().all(is_paused) { "paused" } else { "out of action" };
        format!("{} still {state}.", nodes_are(facts, &absent, "member"))
    };
    let cell = format!("{} of {total} members", active.len());
    let outcome = Outcome::new(last, format!("The group ends with {cell}.")).because(cause);
    outcome.row("group", "The group", &cell).costing(absent.len() as u64).lasting()
}
