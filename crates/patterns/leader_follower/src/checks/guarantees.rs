//! The guarantees, such as read-your-writes: their wording and checks, the settings that promise
//! each one, and when a failover excuses a violation.

use super::history::{PageLoad, Reply};
use crate::LeaderFollower;
use crate::engine::cast::name;
use crate::engine::protocol::{Cluster, can_communicate, newest_leader, replicas};
use crate::settings::{Reads, Replication};
use lesson::kit::guarantees::{
    FinalGuaranteeResult, GuaranteeResult, Unmet, final_guarantee, guarantee, require,
};
use pieces::{Guarantee, Guarantees, guarantees};
use sim::NodeId;
use sim::When::Always;

pub(crate) const OWN_WRITES: &str = "own_writes";
pub(crate) const MONOTONIC: &str = "monotonic";
pub(crate) const FRESH: &str = "fresh";
pub(crate) const DURABLE: &str = "durable";
pub(crate) const CONVERGED: &str = "converged";

/// The guarantees, ranked by how serious a violation is. Exports name each one by its id.
pub(crate) const GUARANTEES: Guarantees<LeaderFollower> = guarantees![
    Guarantee::new(
        OWN_WRITES,
        "Users see their own saved changes (read-your-writes)",
        "A reload includes every change that the same user had been told is saved before it began.",
    )
    .reported(
        "a user’s own change was missing after a reload",
        "no user has missed their own change"
    )
    .checked(|id| guarantee(id, Always, own_writes).of_history().promised_if(promises_own_writes))
    .excused(|config, world| excuse(config, world, OWN_WRITES))
    .exported_as(OWN_WRITES)
    .ranked(2),
    Guarantee::new(
        MONOTONIC,
        "No change disappears between a user’s reloads (monotonic reads)",
        "A reload includes every change that the same user’s previous reload included.",
    )
    .reported(
        "a change disappeared between two reloads",
        "no change has disappeared between two reloads"
    )
    .checked(|id| guarantee(id, Always, monotonic).of_history().promised_if(has_sessions))
    .excused(|config, world| excuse(config, world, MONOTONIC))
    .exported_as(MONOTONIC)
    .ranked(3),
    Guarantee::new(
        FRESH,
        "A reload includes every change that was saved before it began",
        "This covers the changes of all users, if they were confirmed before the reload began.",
    )
    .reported("a user saw an outdated address", "no user has seen an outdated address")
    .checked(|id| guarantee(id, Always, fresh).of_history().promised_if(promises_fresh))
    .excused(|config, world| excuse(config, world, FRESH))
    .exported_as(FRESH)
    .ranked(4),
    Guarantee::new(
        DURABLE,
        "The newest leader has every saved change",
        "A change that a user was told is saved survives every failover.",
    )
    .reported("a saved change was lost", "no saved change has been lost")
    .checked(|id| guarantee(id, Always, durable).promised_if(waits_for_a_follower))
    .exported_as(DURABLE)
    .ranked(1),
    Guarantee::new(
        CONVERGED,
        "Followers end up with the leader’s log",
        "At the end, every node has the newest leader’s log. This is not judged if a node lacks it \
         and cannot exchange messages with that leader.",
    )
    .reported(
        "a follower ended up without the leader’s log",
        "connected followers ended up with the leader’s log"
    )
    .checked(|id| final_guarantee!(id, converged))
    .exported_as(CONVERGED)
    .ranked(5),
];

// The settings that promise each guarantee

fn has_sessions(config: &LeaderFollower) -> GuaranteeResult {
    let why = "any node answers a read at once, even if it is behind";
    require(config.reads != Reads::Any, stale_read_cause(config, why))
}

/// Returns `lag`, unless these settings also let a failover cause a stale read.
fn stale_read_cause(config: &LeaderFollower, lag: &'static str) -> &'static str {
    match config.replication {
        Replication::Async => {
            "a node may answer without a change that is late or lost in a failover"
        }
        Replication::Semi | Replication::Sync => lag,
    }
}

fn waits_for_a_follower(config: &LeaderFollower) -> GuaranteeResult {
    require(config.acks_needed() > 0, "the leader confirms a change before a follower has it")
}

fn waits_for_all(config: &LeaderFollower) -> bool {
    config.acks_needed() == config.followers()
}

fn promises_own_writes(config: &LeaderFollower) -> GuaranteeResult {
    if waits_for_all(config) { Ok(()) } else { has_sessions(config) }
}

fn promises_fresh(config: &LeaderFollower) -> GuaranteeResult {
    let is_promised = waits_for_all(config) || config.reads == Reads::Leader;
    let why = "a follower may answer before a saved change has reached it";
    require(is_promised, stale_read_cause(config, why))
}

/// Returns how a failover made the latest reload violate the guarantee `id`. Returns `None` if the
/// reload does not violate it, or if no failover explains that.
fn excuse(config: &LeaderFollower, world: &Cluster, id: &str) -> Option<String> {
    let history = world.history();
    let page = history.pages.last()?;
    let missed = match id {
        OWN_WRITES => page.missed_own.as_ref()?.position,
        FRESH => page.missed.as_ref()?.position,
        MONOTONIC => page.went_back_from.as_ref().and(history.previous_page())?.reply.position,
        _ => return None,
    };
    let is_async = config.replication == Replication::Async;
    let is_lost = page.reply.position.epoch > missed.epoch
        || !history.includes(newest_leader(world).1.end, missed);
    if is_async && is_lost {
        return Some("with asynchronous replication, a failover can lose changes".to_string());
    }
    // Sessions protect the other two guarantees, whichever node is asked. Only `FRESH` relies on
    // the user knowing the leader.
    if id != FRESH || waits_for_all(config) {
        return None;
    }
    let asked = page.replica.0?;
    let (user, node) = (name(page.reply.user), name(asked));
    let chosen_in = || history.epochs_chosen_in(asked);
    let is_behind =
        page.reply.position.epoch < missed.epoch || chosen_in().all(|epoch| epoch != missed.epoch);
    (is_behind && chosen_in().any(|epoch| epoch < missed.epoch))
        .then(|| format!("{user} asked the old leader, {node}, which a failover replaced"))
}

// The read guarantees are checked whenever a node reports anything, so they only need to look at
// the latest read (`PageLoad`).

fn own_writes(_: &LeaderFollower, world: &Cluster) -> GuaranteeResult {
    let Some(page) = world.history().pages.last() else { return Ok(()) };
    page.missed_own.as_ref().map_or(Ok(()), |save| Err(describe_missed(world, page, save)))
}

fn fresh(_: &LeaderFollower, world: &Cluster) -> GuaranteeResult {
    let Some(page) = world.history().pages.last() else { return Ok(()) };
    page.missed.as_ref().map_or(Ok(()), |save| Err(describe_missed(world, page, save)))
}

fn describe_missed(world: &Cluster, page: &PageLoad, save: &Reply) -> String {
    super::missed_save::violation(world.history(), &page.reply, save)
}

fn monotonic(_: &LeaderFollower, world: &Cluster) -> GuaranteeResult {
    let Some(PageLoad { reply, went_back_from: Some(newer), .. }) = world.history().pages.last()
    else {
        return Ok(());
    };
    Err(format!("{} saw {newer}, and then {} without that change", name(reply.user), reply.address))
}

fn durable(_: &LeaderFollower, world: &Cluster) -> GuaranteeResult {
    let (id, leader) = newest_leader(world);
    let Some(Reply { user, address, .. }) = world.history().lost_by(leader).next() else {
        return Ok(());
    };
    Err(format!(
        "{} was told that {address} is saved, but {} leads without it",
        name(*user),
        name(id)
    ))
}

fn converged(_: &LeaderFollower, world: &Cluster) -> FinalGuaranteeResult {
    let (id, leader) = newest_leader(world);
    let differing = || replicas(world).filter(|(_, replica)| replica.log != leader.log);
    let is_served = |other: NodeId| leader.is_leader && can_communicate(world, id, other);
    if let Some((other, follower)) = differing().find(|(other, _)| is_served(*other)) {
        let (other, id) = (name(other), name(id));
        let why = format!("{other} stays at {}, although {id} is at {}", follower.end, leader.end);
        return Err(Unmet::Broken(why));
    }
    let Some((other, _)) = differing().next() else { return Ok(()) };
    let obstacle = if !leader.is_leader {
        "no node leads, because a failover did not finish".to_string()
    } else if let Some(stopped) = [id, other].into_iter().find(|it| !world.is_up(*it)) {
        format!("{} is not running", name(stopped))
    } else {
        "the connection between them is cut".to_string()
    };
    let (id, other) = (name(id), name(other));
    Err(Unmet::NotJudged(format!("{id} and {other} have different logs, and {obstacle}")))
}
