//! The guarantees with their checks, and the cases in which one does not apply, such as after a
//! node's clock has changed. The comparison of a result with that of a single database is in
//! `oracle.rs`. Violations are worded in `violations.rs`.

use super::history::Event;
use super::violations::{broken, unless};
use crate::engine::answer::{Answer, Consistency, Read};
use crate::engine::cast::Node;
use crate::engine::source::Source;
use crate::{Federation, Known, Moment};
use lesson::Switch;
use lesson::kit::guarantees::{guarantee, require};
use pieces::{Guarantee, Guarantees, guarantees};
use sim::When::{Always, Sometimes};
use sim::{LocalTime, NodeId, Span, World};

/// The main guarantee: a result equals that of a single database with the same data.
pub(crate) const EQUAL: &str = "equal";
/// Provenance: every row names its source and the time of its data.
pub(crate) const TRACED: &str = "traced";
/// Bounded staleness: if a result uses data older than the `freshness` setting allows, it reports
/// that source as stale.
pub(crate) const BOUND: &str = "bound";
/// No source is counted twice.
pub(crate) const ONCE: &str = "once";
/// A result reports every missing source.
pub(crate) const MISSING_REPORTED: &str = "said";
/// Source pruning: only sources that can contribute are queried.
pub(crate) const NEEDED: &str = "needed";
/// A result claims a consistent snapshot only if it has one.
pub(crate) const MOMENT: &str = "moment";
/// Liveness: the engine computes a complete result.
pub(crate) const WHOLE: &str = "whole";
/// Failover: a source is missing only after all its replicas were tried.
pub(crate) const TRIED: &str = "tried";
/// No source serves data that is older than the freshness bound.
pub(crate) const FRESH: &str = "young";
/// Monotonic reads: no replica goes back to older data.
pub(crate) const FORWARD: &str = "forward";
/// Idempotency: no sell order is executed twice.
pub(crate) const ORDER: &str = "order";

type CheckResult = Result<(), String>;
type Cluster = World<Federation>;

/// The guarantees, ranked by how directly a user would notice a violation.
pub(crate) const GUARANTEES: Guarantees<Federation> = guarantees![
    Guarantee::new(
        EQUAL,
        "The result equals that of a single database with the same data",
        "To check this, the query is evaluated again in a single database, with exactly the data \
         that the sources had read.",
    )
    .exported_as("An answer is what one database would say of the same snapshots")
    .reported("a query returned a wrong result", "no query has returned a wrong result")
    .ranked(1)
    .checked(|id| {
        guarantee(id, Always, |it, world| {
            results(world).try_for_each(|result| it.check_result(result, world.history()))
        })
        .of_history()
        .promised_if(knows_every_unit)
    })
    .excused(clock_changed),
    Guarantee::new(
        TRACED,
        "Every row names its source and the time of its data",
        "A row names the sub-queries that it is made from. Each of those names a replica, a \
         version that its source really had, and a time at which that version was current.",
    )
    .exported_as("Every row says which source it is from and as of when")
    .reported(
        "a result gave a wrong or missing origin for its rows",
        "no result has given a wrong or missing origin for its rows",
    )
    .ranked(7)
    .checked(|id| {
        guarantee(id, Always, |it, world| {
            results(world).try_for_each(|result| check_provenance(it, world, result))
        })
        .of_history()
    })
    .excused(clock_changed),
    Guarantee::new(
        BOUND,
        "No data is older than the bound, unless the result says so",
        "Age counts from when data was known to be true at its source, not from when it was \
         requested or arrived.",
    )
    .exported_as("No row is older than the bound, or the answer says so")
    .reported(
        "a result was too old and did not say so",
        "no result has been too old without saying so",
    )
    .ranked(3)
    .checked(|id| {
        guarantee(id, Always, |it, world| {
            results(world).try_for_each(|result| check_staleness(it, result))
        })
        .of_history()
        .promised_if(has_freshness_bound)
    })
    .excused(clock_changed),
    Guarantee::new(
        ONCE,
        "No source is counted twice",
        "Two replicas of a source may send rows for the same sub-query. The result has the rows of \
         only one of them.",
    )
    .exported_as("Every source's rows are counted once")
    .reported("a source was counted twice", "no source has been counted twice")
    .ranked(4)
    .checked(|id| {
        guarantee(id, Always, |_, world| results(world).try_for_each(check_counted_once))
            .of_history()
    }),
    Guarantee::new(
        MISSING_REPORTED,
        "The result names everything that is missing from it",
        "The result has the rows of every source that holds some of them, or it names that source \
         as missing.",
    )
    .exported_as("What is missing from an answer is said in it")
    .reported(
        "a result lacked a source and did not say so",
        "no result has lacked a source without saying so",
    )
    .ranked(2)
    .checked(|id| {
        guarantee(id, Always, |it, world| {
            results(world).try_for_each(|result| check_missing_reported(it, world, result))
        })
        .of_history()
    }),
    Guarantee::new(
        NEEDED,
        "Only sources that can contribute are queried",
        "A source is left out when the catalog proves that it has none of the rows. A hash join \
         reads whole tables, and the central copy reads every source.",
    )
    .exported_as("Only sources that can contribute are asked")
    .reported(
        "the engine queried a source that had none of the rows",
        "no source has been queried needlessly",
    )
    .ranked(11)
    .checked(|id| guarantee(id, Always, check_pruning).of_history().promised_if(has_fresh_catalog)),
    Guarantee::new(
        MOMENT,
        "A result claims prices from the same moment only if that is true",
        "There must be a moment at which each of these prices was the latest one of its feed.",
    )
    .exported_as("An answer whose prices are of one moment is the only one to say so")
    .reported(
        "a result wrongly claimed that its prices were from the same moment",
        "no result has wrongly claimed prices from the same moment",
    )
    .ranked(6)
    .checked(|id| {
        guarantee(id, Always, |it, world| {
            results(world).try_for_each(|result| check_snapshot(it, world, result))
        })
        .of_history()
    })
    .excused(clock_changed),
    Guarantee::new(
        WHOLE,
        "The engine computes a complete result",
        "The result has rows from every source that is needed, and none of its data is older than \
         the bound.",
    )
    .exported_as("A question is answered in full")
    .reported("the engine computed a complete result", "no complete result has been computed")
    .ranked(12)
    .checked(|id| guarantee(id, Sometimes, check_complete).of_history()),
    Guarantee::new(
        TRIED,
        "A source is missing only after all its replicas were asked",
        "The primary counts as one of them. Each has until the timeout to send its rows.",
    )
    .reported(
        "a source was given up before all its replicas were asked",
        "no source has been given up before all its replicas were asked",
    )
    .ranked(10)
    .checked(|id| guarantee(id, Always, check_failover).of_history()),
    Guarantee::new(
        FRESH,
        "No source reads data that is older than the bound",
        "A replica knows when it last heard from its primary. If that is too long ago, it rejects \
         the sub-query.",
    )
    .reported(
        "a source read data that was older than the bound",
        "no source has read data that was older than the bound",
    )
    .ranked(8)
    .checked(|id| guarantee(id, Always, check_source_freshness).promised_if(sends_bound_to_sources))
    .excused(clock_changed),
    Guarantee::new(
        FORWARD,
        "No replica goes back to older data",
        "Updates may overtake each other on their way.",
    )
    .reported("a replica went back to older data", "no replica has gone back to older data")
    .ranked(9)
    .checked(|id| guarantee(id, Always, check_monotonic))
    .excused(clock_changed),
    Guarantee::new(
        ORDER,
        "No order is executed twice",
        "The network may deliver an order twice. The exchange recognizes it by its number.",
    )
    .reported("an order was executed twice", "no order has been executed twice")
    .ranked(5)
    .checked(|id| guarantee(id, Always, check_sold_once).of_history()),
];

/// Waives a guarantee that relies on timestamps from different nodes, once a fault has changed any
/// node's clock.
fn clock_changed(_: &Federation, world: &Cluster) -> Option<String> {
    world.history().skewed.then(|| unless::SKEWED.to_string())
}

/// Returns the ID and the description of each promised guarantee that is currently violated.
pub(crate) fn current_violations(it: &Federation, world: &Cluster) -> Vec<(&'static str, String)> {
    let all = GUARANTEES.guarantee_checks();
    let promised =
        all.into_iter().filter(|one| one.when == Always && (one.check_promised)(it).is_ok());
    promised.filter_map(|one| Some((one.name, (one.holds)(it, world).err()?))).collect()
}

/// Returns the query results of the most recent step that emitted a note. There can be several,
/// because a step may finish one query and serve the next from the cache.
fn results(world: &Cluster) -> impl Iterator<Item = &Answer> {
    world.history().events.iter().filter_map(|event| match event {
        Event::Answered(answer) => Some(&**answer),
        _ => None,
    })
}

// Preconditions on the settings.

fn has_freshness_bound(it: &Federation) -> CheckResult {
    it.freshness.map(|_| ()).ok_or_else(|| unless::NO_BOUND.to_string())
}

fn sends_bound_to_sources(it: &Federation) -> CheckResult {
    has_freshness_bound(it)?;
    require(it.centralised == Switch::Off, unless::COPIES_ANY_AGE)?;
    require(it.cut != Moment::Common, unless::READS_THE_PAST)
}

fn knows_every_unit(it: &Federation) -> CheckResult {
    it.misread_feed().map_or(Ok(()), |_| Err(unless::CHANGED_UNIT.to_string()))
}

fn has_fresh_catalog(it: &Federation) -> CheckResult {
    match it.catalog {
        Known::Fresh => Ok(()),
        Known::Stale => Err(unless::STALE_CATALOG.to_string()),
    }
}

// Checks of a result.

/// Checks that every row comes from a sub-query. Each sub-query must have read a real version of
/// its source, which had not yet been replaced at the reported `as_of` time.
fn check_provenance(it: &Federation, world: &Cluster, result: &Answer) -> CheckResult {
    let history = world.history();
    for read in &result.reads {
        let of_source = (0..it.replicas).any(|at| it.replica(read.source, at) == read.from);
        let exists = history.version(read.source, read.version).len() as u32 == read.version;
        if !of_source || !exists || read.as_of > result.finished_at {
            return Err(broken::other_version(&it.source_name(read.source)));
        }
        let (_, until): (_, LocalTime) = history.validity(read.source, read.version);
        if read.as_of > until {
            return Err(broken::other_time(&it.source_name(read.source), read.as_of, until));
        }
    }
    match (0..result.rows.rows().len()).find(|row| result.reads_of(*row).next().is_none()) {
        Some(row) => Err(broken::no_origin(row + 1)),
        None => Ok(()),
    }
}

fn check_staleness(it: &Federation, result: &Answer) -> CheckResult {
    let Some(bound) = it.freshness else { return Ok(()) };
    let is_unreported = |read: &&Read| !result.stale.contains(&read.source);
    for read in result.reads.iter().filter(is_unreported) {
        let age: Span = result.finished_at.since(read.true_as_of);
        if age > bound {
            return Err(broken::bound(&it.source_name(read.source), age, bound));
        }
    }
    Ok(())
}

fn check_counted_once(result: &Answer) -> CheckResult {
    for (at, read) in result.reads.iter().enumerate() {
        if result.reads[..at].iter().any(|before| before.sub_query == read.sub_query) {
            return Err(broken::once(result.number, read.rows));
        }
    }
    Ok(())
}

fn check_missing_reported(it: &Federation, world: &Cluster, result: &Answer) -> CheckResult {
    let mut lacking = it.lacking_sources(result, world.history()).into_iter();
    let Some(source) = lacking.find(|source| !result.missing.contains(source)) else {
        return Ok(());
    };
    let name = it.source_name(source);
    if result.absent.iter().any(|at| it.split.parts[*at as usize].query.source == source) {
        Err(broken::unreported_missing(result.number, &name))
    } else {
        Err(broken::overlooked(result.number, &name))
    }
}

/// Checks that a result claims a consistent snapshot only if it has one.
pub(crate) fn check_snapshot(it: &Federation, world: &Cluster, result: &Answer) -> CheckResult {
    let prices = result.reads.iter().filter(|read| it.is_feed(read.source));
    let versions = prices.map(|read| (read.source, read.version));
    match result.consistency {
        Consistency::Consistent if !world.history().is_consistent(versions) => {
            Err(broken::moment(result.number))
        }
        _ => Ok(()),
    }
}

fn check_complete(it: &Federation, world: &Cluster) -> CheckResult {
    let is_complete = |result: &Answer| {
        let is_fresh = it.freshness.is_none_or(|bound| result.true_age() <= bound);
        is_fresh && !it.is_partial(result, world.history())
    };
    if results(world).any(is_complete) { Ok(()) } else { Err(broken::WHOLE.to_string()) }
}

// Checks of the engine's and the sources' behavior.

fn check_pruning(it: &Federation, world: &Cluster) -> CheckResult {
    for event in &world.history().events {
        if let Event::Sent(id, source) = event
            && id.query > 0
            && !it.is_relevant(*source)
        {
            return Err(broken::needed(&it.source_name(*source)));
        }
    }
    Ok(())
}

/// Checks that the engine gave up on a sub-query only after sending it to every replica.
fn check_failover(it: &Federation, world: &Cluster) -> CheckResult {
    for (source, asked) in world.history().given_up.iter() {
        let mut replicas = (0..it.replicas).map(|at| it.replica(*source, at));
        if let Some(untried) = replicas.find(|id| !asked.contains(id)) {
            return Err(broken::tried(&it.source_name(*source), &it.node_in_sentence(untried)));
        }
    }
    Ok(())
}

fn source_nodes(world: &Cluster) -> impl Iterator<Item = (NodeId, &Source)> {
    world.nodes().filter_map(|(id, node)| match node {
        Node::Source(source) => Some((id, source)),
        _ => None,
    })
}

fn check_source_freshness(it: &Federation, world: &Cluster) -> CheckResult {
    let Some(bound) = it.freshness else { return Ok(()) };
    for (id, source) in source_nodes(world) {
        let age = source.serving.as_ref().and_then(|(_, result)| result.age);
        if let Some(age) = age.filter(|age| *age > bound) {
            return Err(broken::served_stale(&it.node_in_sentence(id), age));
        }
    }
    Ok(())
}

/// Judges a feed by its version, which no clock affects. Other sources have only a timestamp.
fn check_monotonic(it: &Federation, world: &Cluster) -> CheckResult {
    for (id, source) in source_nodes(world) {
        let went_back = if source.ticks.is_empty() {
            world.history().events.contains(&Event::Regressed(id))
        } else {
            (source.ticks.len() as u32) < source.highest_version
        };
        if went_back {
            return Err(broken::forward(&it.node_in_sentence(id)));
        }
    }
    Ok(())
}

fn check_sold_once(it: &Federation, world: &Cluster) -> CheckResult {
    world.history().events.iter().try_for_each(|event| match event {
        Event::SoldAgain(who) => Err(broken::order(&it.node_in_sentence(*who))),
        _ => Ok(()),
    })
}
