//! The outcomes of a SWIM run: which members are declared dead, rightly or not, and which return.

use super::{NAMED_MAX, network_trouble};
use crate::engine::swim::Note;
use crate::lesson::telling::Outcome;
use crate::scene::seconds;
use crate::sim::NodeId;
use crate::story::facts::swim::{Report, declared_dead};
use crate::story::facts::{Facts, NEVER, Outage, Trouble};
use crate::text::swim::member;

pub(super) fn outcomes(facts: &Facts) -> Vec<Outcome> {
    let mut all = false_deaths(facts);
    if all.len() > NAMED_MAX {
        all.truncate(1);
        all[0].result = "Several members are declared dead although they are alive.".to_string();
    }
    for outage in &facts.outages {
        match outage.kind {
            Trouble::Crash => all.extend(of_crash(facts, outage)),
            Trouble::Pause => all.extend(of_pause(facts, outage)),
        }
    }
    if all.is_empty() {
        all.push(Outcome::new(facts.run.trace.last(), "No member is declared dead."));
    }
    all
}

/// Returns whether the instance that `death` is about has really crashed.
fn has_crashed(facts: &Facts, id: NodeId, death: &Report) -> bool {
    let is_earlier =
        |it: &&Outage| it.node == id && it.kind == Trouble::Crash && it.from < death.at;
    let crashes = facts.outages.iter().filter(is_earlier).count();
    let is_old = matches!(death.note, Note::Learns { is, .. }
        if is.incarnation.life as usize <= crashes);
    is_old || facts.trouble(id, death.at, death.at) == Some(Trouble::Crash)
}

/// Returns the first time that each member is declared dead although it is alive.
fn false_deaths(facts: &Facts) -> Vec<Outcome> {
    let mut hit = Vec::new();
    let mut all = Vec::new();
    for death in facts.reports(0) {
        let Some(id) = declared_dead(death.note) else { continue };
        if hit.contains(&id) || has_crashed(facts, id, &death) {
            continue;
        }
        let cause = match facts.trouble(id, 0, death.at) {
            Some(Trouble::Pause) => "To the other members, a pause looks like a crash.",
            _ => network_trouble(facts, 0, death.at),
        };
        let result = format!("{} is declared dead although it is alive.", member(id));
        hit.push(id);
        all.push(Outcome::new(death.at, result).because(cause));
        if all.len() > NAMED_MAX {
            break;
        }
    }
    all
}

fn of_crash(facts: &Facts, crash: &Outage) -> Vec<Outcome> {
    let name = member(crash.node);
    let mut all = Vec::new();
    if let Some(death) = facts.death(crash.node, crash.from) {
        let wait = seconds(facts.run.span(crash.from, death.at));
        let outcome = Outcome::new(death.at, format!("The crashed {name} is declared dead."));
        all.push(outcome.because(format!("This takes {wait}.")));
    } else if crash.to == NEVER {
        let result = format!("The run ends before the crashed {name} is declared dead.");
        all.push(Outcome::new(facts.run.trace.last(), result));
    }
    if let Some(joined) = facts.rejoining(crash.node, crash.to) {
        all.push(Outcome::new(joined, format!("{name} restarts, and joins the group again.")));
    }
    all
}

/// Returns the outcome of a pause that does not get its member declared dead.
fn of_pause(facts: &Facts, pause: &Outage) -> Option<Outcome> {
    let at = pause.to.min(facts.run.trace.last());
    let result = format!("{} stays in the group despite its pause.", member(pause.node));
    facts.death(pause.node, pause.from).is_none().then(|| Outcome::new(at, result))
}
