//! The state in which a run ends: what later queries would get while its faults last.

use super::Told;
use crate::Moment;
use crate::engine::algorithm::Line;
use crate::engine::cast::{ENGINE, MANAGER};
use crate::story::Run;
use crate::story::facts::is_central;
use lesson::kit::words::{capitalize, english_list};
use lesson::telling::{DeliveryObstacle, Harm};
use pieces::causes::{connection_obstacle, obstacle_clause, one_way_obstacle};
use sim::sorted::sort_by_key;

const ALL_WELL: &str = "At the end, an up-to-date machine of every source can be reached.";

#[derive(Copy, Clone, PartialEq, Eq)]
enum Flaw {
    Missing,
    AtRisk,
    Aging,
    Waiting,
}

/// The lasting harm at one source.
struct Trouble {
    source: u8,
    flaw: Flaw,
    obstacle: DeliveryObstacle,
    /// A clause about what follows from the obstacle.
    effect: &'static str,
}

pub(super) fn tell(run: &Run) -> Told {
    let end = run.trace.last();
    if let Some(obstacle) = connection_obstacle(run, MANAGER, ENGINE, end) {
        let cause = format!(
            "{}, and there is no other way to a result.",
            obstacle_clause(run, obstacle, end)
        );
        let harm = Harm { failed_results: usize::MAX, cost: 0 };
        return Told { harm, ..Told::new(end, "would get no result", "No result", &cause) };
    }
    // The chapters explain the feed that they follow, so the causes at other sources come first.
    let mut sources = run.settings.split.queried.clone();
    sort_by_key(&mut sources, |source| *source == run.settings.last_feed());
    let all: Vec<Trouble> = sources.iter().filter_map(|source| trouble(run, *source)).collect();
    let (predicate, cell) = match &all[..] {
        [] => {
            return Told::new(end, "would work as usual", "Work as usual", ALL_WELL).right(0);
        }
        [only] => effect_of_one(run, only),
        _ => effect_of_several(&all),
    };
    let failed_results = all.iter().filter(|it| it.flaw != Flaw::Waiting).count();
    let harm = Harm { failed_results, cost: all.len() as u64 };
    Told { harm, ..Told::new(end, &predicate, &cell, &cause(run, &all)) }
}

/// Returns the predicate and the cell.
fn effect_of_one(run: &Run, trouble: &Trouble) -> (String, String) {
    let full = run.settings.source_name(trouble.source);
    let short = run.settings.short_source_name(trouble.source);
    match trouble.flaw {
        Flaw::Missing => (format!("would lack {full}"), format!("Without {short}")),
        Flaw::AtRisk => (format!("may lack {full}"), format!("May lack {short}")),
        Flaw::Aging => {
            (format!("would get ever older data from {full}"), format!("Old {short} data"))
        }
        Flaw::Waiting => ("would wait for a timeout".into(), "Wait for a timeout".into()),
    }
}

fn effect_of_several(all: &[Trouble]) -> (String, String) {
    let kinds = [
        (Flaw::Missing, "partial"),
        (Flaw::AtRisk, "unreliable"),
        (Flaw::Aging, "old"),
        (Flaw::Waiting, "slow"),
    ];
    let present = kinds.into_iter().filter(|(flaw, _)| all.iter().any(|it| it.flaw == *flaw));
    let adjectives: Vec<&str> = present.map(|(_, adjective)| adjective).collect();
    let cell = match adjectives[..] {
        [_] if all[0].flaw == Flaw::Missing => format!("Without {} sources", all.len()),
        [only] => format!("{only} at {} sources", all.len()),
        _ => adjectives.join(", "),
    };
    (format!("would get {} results", english_list(&adjectives)), capitalize(&cell))
}

fn cause(run: &Run, all: &[Trouble]) -> String {
    let end = run.trace.last();
    if all.len() > 2 {
        let obstacles: Vec<DeliveryObstacle> = all.iter().map(|it| it.obstacle).collect();
        return super::obstacles::joint_clause(run, &obstacles, end) + ".";
    }
    let sentence =
        |it: &Trouble| format!("{}, {}.", obstacle_clause(run, it.obstacle, end), it.effect);
    Vec::from_iter(all.iter().map(|it| capitalize(&sentence(it)))).join(" ")
}

/// Follows a sub-query through the machines of `source`, in the order in which they are asked.
fn trouble(run: &Run, source: u8) -> Option<Trouble> {
    let it = run.settings;
    let end = run.trace.last();
    let primary = it.replica(source, 0);
    let at_primary = connection_obstacle(run, ENGINE, primary, end);
    let found = |flaw, obstacle, effect| Some(Trouble { source, flaw, obstacle, effect });
    if is_central(run) {
        let copies = &run.end.world.node(ENGINE).engine()?.copies;
        let flaw =
            if copies.keys().any(|key| key.0 == source) { Flaw::Aging } else { Flaw::Missing };
        return found(flaw, at_primary?, "so the central copy gets nothing new from there");
    }
    let bound = it.freshness.filter(|_| it.cut != Moment::Common && it.is_enabled(Line::RejectOld));
    let mut timeout = None;
    for replica in (1..it.replicas).map(|index| it.replica(source, index)) {
        let silence = connection_obstacle(run, ENGINE, replica, end);
        let Some(obstacle) = silence.or(one_way_obstacle(run, primary, replica, end)) else {
            if at_primary.is_some() && bound.is_some_and(|bound| bound < it.snapshot_lag()) {
                return found(Flaw::AtRisk, at_primary?, "and a replica can be too old");
            }
            return found(Flaw::Waiting, timeout?, "so another replica answers after the timeout");
        };
        if silence.is_none() && !it.is_enabled(Line::RejectOld) {
            return found(Flaw::Aging, obstacle, "so the replica answers without getting updates");
        }
        if !it.is_enabled(Line::NextReplica) {
            return found(Flaw::Missing, obstacle, "and no other machine is asked");
        }
        timeout = timeout.or(silence);
    }
    match at_primary {
        Some(obstacle) if timeout.is_none() && it.replicas > 1 => {
            found(Flaw::Missing, obstacle, "and its replica gets too old for the bound")
        }
        Some(obstacle) => found(Flaw::Missing, obstacle, "and no replica can answer"),
        None => found(Flaw::Waiting, timeout?, "so the primary answers after the timeout"),
    }
}
