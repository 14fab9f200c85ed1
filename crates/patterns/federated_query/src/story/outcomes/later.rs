//! The state in which a run ends: what later queries would get while its faults last.

use super::Told;
use super::obstacles::{clause, name};
use crate::engine::algorithm::Line;
use crate::engine::cast::{ENGINE, MANAGER};
use crate::story::Run;
use crate::story::facts::is_central;
use pieces::causes::barrier;

pub(super) fn tell(run: &Run) -> Told {
    let end = run.trace.last();
    if let Some(obstacle) = barrier(run, MANAGER, ENGINE, end) {
        let cause = format!("{}, and every query needs that machine.", clause(run, obstacle));
        return Told::new(end, "would get no result", "No result", &cause);
    }
    let sources = run.settings.split.queried.iter();
    let mut harms: Vec<Told> = sources.filter_map(|source| harm(run, *source)).collect();
    if let [first, .., last] = &harms[..] {
        let count = harms.len();
        let predicate = format!("would have trouble with {count} sources");
        let cause = format!("{} {}", first.cause, last.cause);
        return Told::new(end, &predicate, &format!("Trouble at {count} sources"), &cause);
    }
    harms.pop().unwrap_or_else(|| {
        let cause = "At the end, every source that the query needs can be reached.";
        Told::new(end, "would work as usual", "Work as usual", cause)
    })
}

/// Tells the lasting harm at one source, if it has any.
fn harm(run: &Run, source: u8) -> Option<Told> {
    let it = run.settings;
    let end = run.trace.last();
    let (full, short) = (it.source_name(source), it.short_source_name(source));
    let primary = it.replica(source, 0);
    let aging = |cause: String| {
        let predicate = format!("would get ever older data from {full}");
        Told::new(end, &predicate, &format!("Old {short} data"), &cause)
    };
    let missing = |cause: String| {
        Told::new(end, &format!("would lack {full}"), &format!("Without {short}"), &cause)
    };
    let at_primary = barrier(run, ENGINE, primary, end).map(|obstacle| clause(run, obstacle));
    let replicas = (1..it.replicas).map(|index| it.replica(source, index));
    let at_replica = replicas.clone().find_map(|id| barrier(run, ENGINE, id, end));
    let mut reachable = replicas.filter(|id| barrier(run, ENGINE, *id, end).is_none());
    let has_bound = it.is_enabled(Line::RejectOld) && !is_central(run);
    if let Some(why) = at_primary {
        return Some(if is_central(run) {
            aging(format!("{why}, so the central copy gets nothing new from there."))
        } else if reachable.next().is_none() {
            missing(format!("{why}, and no replica can answer."))
        } else if has_bound {
            missing(format!("{why}, so its replica gets too old for the bound."))
        } else {
            aging(format!("{why}, so its replica answers without getting updates."))
        });
    }
    if let Some(stale) = reachable.find(|id| run.end.is_cut(primary, *id) && !has_bound) {
        return Some(aging(format!("{} stays cut off from its primary.", name(run, stale))));
    }
    let why = clause(run, at_replica.filter(|_| !is_central(run))?);
    let cause = format!("{why}, but the engine keeps trying it first.");
    if !it.is_enabled(Line::NextReplica) {
        return Some(missing(cause));
    }
    Some(Told::new(end, "would wait for a timeout", "Wait for a timeout", &cause))
}
