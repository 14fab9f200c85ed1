//! The guarantees of a federated query, the settings under which they apply, and their model
//! checks.

use super::answer::{Answer, Moments, Read};
use super::cast::ENGINE;
use super::engine::{Branch, Running, Stage};
use super::history::Said;
use super::text::{broken, check, unless};
use super::{Federation, Known, Line};
use crate::lesson::{Bounds, Check, Pace, Timers};
use crate::patterns::kit::guarantees::guarantee;
use crate::patterns::kit::tables::{breaks, holds};
use crate::sim::When::{Always, Sometimes};
use crate::sim::{LocalTime, Property, Span, World};

/// The main guarantee: a result equals that of a single database with the same data.
pub const EQUAL: &str = "equal";
/// Provenance: every row names its source and the time of its data.
pub const TRACED: &str = "traced";
/// Bounded staleness: no data is older than the bound, unless the result reports it.
pub const BOUND: &str = "bound";
/// No source is counted twice.
pub const ONCE: &str = "once";
/// A result reports every missing source.
pub const SAID: &str = "said";
/// Source pruning: only sources that can contribute are queried.
pub const NEEDED: &str = "needed";
/// A result claims a consistent snapshot only if it has one.
pub const MOMENT: &str = "moment";
/// Liveness: some query gets a complete result.
pub const WHOLE: &str = "whole";
/// Failover: a source is missing only after all its replicas were tried.
pub const TRIED: &str = "tried";
/// No source serves data that is older than the freshness bound.
pub const YOUNG: &str = "young";
/// Monotonic reads: no replica goes back to older data.
pub const FORWARD: &str = "forward";
/// Idempotency: no sell order is executed twice.
pub const ORDER: &str = "order";

type CheckResult = Result<(), String>;
type Cluster = World<Federation>;

pub(super) fn all() -> Vec<Property<Federation>> {
    vec![
        guarantee(EQUAL, Always, |it, world| {
            results(world).try_for_each(|result| it.check_result(result, world.history()))
        })
        .of_history(),
        guarantee(TRACED, Always, |it, world| {
            results(world).try_for_each(|result| traced(it, world, result))
        })
        .of_history(),
        guarantee(BOUND, Always, |it, world| {
            results(world).try_for_each(|result| fresh(it, result))
        })
        .of_history()
        .given(bounded),
        guarantee(ONCE, Always, |_, world| results(world).try_for_each(once)).of_history(),
        guarantee(SAID, Always, |it, world| results(world).try_for_each(|result| said(it, result)))
            .of_history(),
        guarantee(NEEDED, Always, needed).of_history().given(proven),
        guarantee(MOMENT, Always, |it, world| {
            results(world).try_for_each(|result| one_moment(it, world, result))
        })
        .of_history(),
        guarantee(WHOLE, Sometimes, whole).of_history(),
        guarantee(TRIED, Always, tried).of_history(),
        guarantee(YOUNG, Always, young).of_history().given(bounded),
        guarantee(FORWARD, Always, forward).of_history(),
        guarantee(ORDER, Always, order).of_history(),
    ]
}

/// Returns the reason for waiving guarantee `id`, if there is one. Guarantees that rely on
/// timestamps from different nodes are waived once a fault has changed any node's clock.
pub(super) fn excuse(world: &Cluster, id: &str) -> Option<String> {
    let compares = matches!(id, BOUND | MOMENT | TRACED | EQUAL | YOUNG | FORWARD);
    (compares && world.history().skewed).then(|| unless::SKEWED.to_string())
}

/// Describes the first applicable guarantee that is currently violated, if any.
pub(super) fn breach(it: &Federation, world: &Cluster) -> Option<String> {
    let applies = |one: &Property<Federation>| {
        one.when == Always && (one.promised)(it).is_ok() && excuse(world, one.name).is_none()
    };
    all().iter().filter(|one| applies(one)).find_map(|one| (one.holds)(it, world).err())
}

/// Returns the results of the last step. There can be several, because a step may finish one query
/// and serve the next from the cache.
fn results(world: &Cluster) -> impl Iterator<Item = &Answer> {
    world.history().said.iter().filter_map(|said| match said {
        Said::Answered(answer) => Some(&**answer),
        _ => None,
    })
}

// Preconditions on the settings.

fn bounded(it: &Federation) -> CheckResult {
    it.freshness.map(|_| ()).ok_or_else(|| unless::NO_BOUND.to_string())
}

fn proven(it: &Federation) -> CheckResult {
    match it.catalog {
        Known::Fresh => Ok(()),
        Known::Stale => Err(unless::STALE_CATALOG.to_string()),
    }
}

// Checks of a result.

/// Checks that every row comes from a sub-query. Also checks the version that each sub-query read:
/// the source must really have had it, and it must have been current at the reported moment.
fn traced(it: &Federation, world: &Cluster, result: &Answer) -> CheckResult {
    let history = world.history();
    for read in &result.reads {
        let of_source = (0..it.replicas).any(|at| it.replica(read.source, at) == read.from);
        let there = history.version(read.source, read.version).len() as u32 == read.version;
        if !of_source || !there || read.as_of > result.done {
            return Err(broken::other_version(&it.source_name(read.source)));
        }
        let (_, until): (_, LocalTime) = history.stood(read.source, read.version);
        if read.as_of > until {
            return Err(broken::other_time(&it.source_name(read.source), read.as_of, until));
        }
    }
    match (0..result.rows.rows().len()).find(|row| result.reads_of(*row).next().is_none()) {
        Some(row) => Err(broken::no_origin(row + 1)),
        None => Ok(()),
    }
}

fn fresh(it: &Federation, result: &Answer) -> CheckResult {
    let Some(bound) = it.freshness else { return Ok(()) };
    let silent = |read: &&Read| !result.stale.contains(&read.source);
    for read in result.reads.iter().filter(silent) {
        let old: Span = result.done.since(read.as_of);
        if old > bound {
            return Err(broken::bound(&it.source_name(read.source), old, bound));
        }
    }
    Ok(())
}

fn once(result: &Answer) -> CheckResult {
    for (at, read) in result.reads.iter().enumerate() {
        if result.reads[..at].iter().any(|before| before.branch == read.branch) {
            return Err(broken::once(result.number, read.rows));
        }
    }
    Ok(())
}

fn said(it: &Federation, result: &Answer) -> CheckResult {
    for at in &result.absent {
        let source = it.split.parts[*at as usize].query.source;
        if !result.missing.contains(&source) {
            return Err(broken::said(result.number, &it.source_name(source)));
        }
    }
    Ok(())
}

/// Checks that a result claims a consistent snapshot only if it has one.
pub(super) fn one_moment(it: &Federation, world: &Cluster, result: &Answer) -> CheckResult {
    let prices = result.reads.iter().filter(|read| it.is_feed(read.source));
    let versions = prices.map(|read| (read.source, read.version));
    match result.moments {
        Moments::One if !world.history().one_moment(versions) => Err(broken::moment(result.number)),
        _ => Ok(()),
    }
}

fn whole(it: &Federation, world: &Cluster) -> CheckResult {
    let young = |result: &Answer, read: &Read| {
        it.freshness.is_none_or(|bound| result.done.since(read.as_of) <= bound)
    };
    // A source that a stale catalog wrongly pruned gets no sub-query, so it never appears in
    // `absent`. Detect that case by comparing the rows with those of a single database.
    let skipped = |result: &Answer| {
        !it.is_enabled(Line::ProveFirst) && it.check_result(result, world.history()).is_err()
    };
    let is_whole = |result: &Answer| {
        let all_young = result.reads.iter().all(|read| young(result, read));
        result.absent.is_empty() && all_young && !skipped(result)
    };
    match results(world).any(is_whole) {
        true => Ok(()),
        false => Err(broken::WHOLE.to_string()),
    }
}

// Checks of the engine's and the sources' behavior.

fn needed(it: &Federation, world: &Cluster) -> CheckResult {
    for said in &world.history().said {
        if let Said::Sent(id, source) = said
            && id.ask > 0
            && !it.may_matter(*source)
        {
            return Err(broken::needed(&it.source_name(*source)));
        }
    }
    Ok(())
}

/// Checks that every replica of a missing source was tried.
fn tried(it: &Federation, world: &Cluster) -> CheckResult {
    let Some(engine) = world.node(ENGINE).engine() else { return Ok(()) };
    let last = engine.last.iter().map(|last| &last.running);
    let branches = engine.running.values().chain(last).flat_map(|one: &Running| &one.branches);
    for branch in branches.filter(|branch: &&Branch| branch.stage == Stage::Missing) {
        let source = branch.query.source;
        let asked = |id| branch.attempts.iter().any(|attempt| attempt.to == id);
        let mut replicas = branch.query.replicas.iter().filter(|at| **at < it.replicas.into());
        if let Some(left) = replicas.find(|at| !asked(it.replica(source, **at as u16))) {
            let id = it.replica(source, *left as u16);
            return Err(broken::tried(&it.source_name(source), &it.node_in_sentence(id)));
        }
    }
    Ok(())
}

fn young(it: &Federation, world: &Cluster) -> CheckResult {
    world.history().said.iter().try_for_each(|said| match said {
        Said::SentOld(who, age) => Err(broken::young(&it.node_in_sentence(*who), *age)),
        _ => Ok(()),
    })
}

fn forward(it: &Federation, world: &Cluster) -> CheckResult {
    world.history().said.iter().try_for_each(|said| match said {
        Said::WentBack(who) => Err(broken::forward(&it.node_in_sentence(*who))),
        _ => Ok(()),
    })
}

fn order(it: &Federation, world: &Cluster) -> CheckResult {
    world.history().said.iter().try_for_each(|said| match said {
        Said::SoldAgain(who) => Err(broken::order(&it.node_in_sentence(*who))),
        _ => Ok(()),
    })
}

// The model checks use discrete time with 100 ms ticks. A sub-query takes one tick, the timeout is
// two ticks, and messages arrive instantly in any order. Prices do not change during a check, and
// the tables are small.

const CALM: Pace =
    Pace { tick: Span::ms(100), ticks: 8, longest: 0, rates: &[], failing: &[], pauses: 0 };

/// The nodes of a feed may crash.
pub(super) const CRASHES: Bounds = Bounds {
    crashes: 2,
    timers: Timers::Counted(&Pace { failing: &["FA1", "FA2"], ..CALM }),
    ..Bounds::CALM
};

/// A replica may pause.
pub(super) const PAUSE: Bounds = Bounds {
    timers: Timers::Counted(&Pace { failing: &["P2"], pauses: 1, ..CALM }),
    ..Bounds::CALM
};

const SMALL: &str = "rows=10&sources=2&work=100ms&timeout=200ms&tick=10s&join=bind";
const ASK: &[&str] = &["ask.M"];

/// The model checks. Each entry ends in a number. With `holds`, an exhaustive search must visit
/// that many states and find no violation. With `breaks`, a rule is switched off, and the shortest
/// counterexample must have that many moves.
pub(super) const CHECKS: &[Check] = &[
    holds(check("equal-crashes"), SMALL, ASK, CRASHES, EQUAL, 40_498),
    holds(check("said-crashes"), SMALL, ASK, CRASHES, SAID, 40_498),
    holds(check("once-paused"), SMALL, ASK, PAUSE, ONCE, 41_493),
    breaks(
        check("say-missing"),
        "rows=10&sources=2&work=100ms&timeout=200ms&tick=10s&join=bind&mistake=silent",
        ASK,
        CRASHES,
        SAID,
        13,
    ),
    breaks(
        check("count-once"),
        "rows=10&sources=2&work=100ms&timeout=200ms&tick=10s&join=bind&mistake=double",
        ASK,
        PAUSE,
        ONCE,
        17,
    ),
];
