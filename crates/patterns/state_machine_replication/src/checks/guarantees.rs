//! Raft's guarantees: how each is checked, under which settings it is promised, and when a damaged
//! disk or a drifting clock excuses a violation. Some violations, such as two leaders in one term,
//! are detected in `history.rs`.
//!
//! Five guarantees come from Figure 3 of the Raft paper. The others cover elections, clients and
//! the event stream. The event stream tells its subscribers when the factory machine's status
//! changes.

use super::history::Violation;
use crate::engine::algorithm::Line;
use crate::engine::log::{Log, Payload, Position};
use crate::engine::machine::Status;
use crate::engine::state::{Role, Server, Subscription};
use crate::engine::voters::Voters;
use crate::kit::guarantees::{FinalFinding, Unmet, final_guarantee, guarantee};
use crate::lesson::Switch;
use crate::sim::When::{Always, Sometimes};
use crate::sim::time::TRUE_RATE_PPM;
use crate::sim::{NodeId, Property, Status as NodeStatus, World};
use crate::text::{because, broken, obstacle, open, unless};
use crate::{Raft, ReadsBy, Replication};

/// Election Safety: at most one leader per term.
pub const ONE_LEADER: &str = "one_leader";
/// A node votes for at most one candidate per term.
pub const ONE_VOTE: &str = "one_vote";
/// Leader Append-Only: a leader never overwrites or deletes its own entries.
pub const APPEND_ONLY: &str = "append_only";
/// Leader Completeness: every later leader has all committed entries.
pub const COMPLETE: &str = "complete";
/// A node's term never decreases, and its commitIndex decreases only when it crashes.
pub const FORWARD: &str = "forward";
/// A disruptive node cannot depose a leader that a majority follows (PreVote).
pub const NOT_DEPOSED: &str = "not_deposed";
/// A leader can commit the entries of earlier terms (the no-op entry).
pub const CAN_COMMIT: &str = "can_commit";
/// A leader that cannot reach a majority steps down (CheckQuorum).
pub const HEARD: &str = "heard";
/// A connected majority elects a leader (randomized timeouts).
pub const ELECTED: &str = "elected";
/// Log Matching: logs that share an entry are identical up to that entry.
pub const MATCHING: &str = "matching";
/// State Machine Safety: all nodes apply the same entry at each index.
pub const SAME: &str = "same";
/// lastApplied ≤ commitIndex ≤ last log index.
pub const IN_ORDER: &str = "in_order";
/// Every committed entry is on disk at a majority.
pub const DURABLE: &str = "durable";
/// A new node catches up before it becomes a voter.
pub const COPIED: &str = "copied";
/// Each request takes effect at most once (client sessions).
pub const ONCE: &str = "once";
/// The client history is linearizable.
pub const LINEARIZABLE: &str = "linearizable";
/// The event stream holds only committed changes of the machine's status, in order.
pub const PUBLISHED: &str = "published";
/// Subscribers consume each event once, in order.
pub const TAKEN: &str = "taken";
/// While a leader serves reads from its lease, no leader of a later term exists.
pub const ALONE: &str = "reads_alone";
/// Reachability: a leader is elected.
pub const LED: &str = "led";
/// Reachability: an entry is committed.
pub const COMMITTED: &str = "committed";
/// Reachability: every voter shuts the machine down, which is the scenario's goal.
pub const STOPPED: &str = "stopped";

type Outcome = Result<(), String>;

/// Returns the guarantees for these settings. `COPIED` applies only with standby nodes, and `ALONE`
/// only with lease reads.
pub(crate) fn for_settings(raft: &Raft) -> Vec<Property<Raft>> {
    let mut all = all();
    if raft.standby > 0 {
        all.push(guarantee(COPIED, Always, copied).of_history().given(replicated));
    }
    if raft.uses_leases() {
        all.push(guarantee(ALONE, Always, alone).of_history().given(leases_are_protected));
    }
    all
}

pub(crate) fn all() -> Vec<Property<Raft>> {
    vec![
        guarantee(ONE_LEADER, Always, one_leader).of_history().given(replicated),
        guarantee(ONE_VOTE, Always, one_vote).of_history().given(replicated),
        guarantee(APPEND_ONLY, Always, append_only).of_history().given(replicated),
        guarantee(COMPLETE, Always, complete).given(replicated),
        guarantee(FORWARD, Always, forward).given(replicated),
        guarantee(NOT_DEPOSED, Always, not_deposed).given(uses_prevote),
        guarantee(CAN_COMMIT, Always, can_commit).given(replicated),
        final_guarantee!(HEARD, heard).given(checks_quorum),
        final_guarantee!(ELECTED, elected).given(only_probabilistic),
        guarantee(MATCHING, Always, matching).given(replicated),
        guarantee(SAME, Always, same).of_history().given(replicated),
        guarantee(IN_ORDER, Always, in_order).given(replicated),
        guarantee(DURABLE, Always, durable).given(replicated),
        guarantee(ONCE, Always, once).of_history().given(replicated),
        guarantee(LINEARIZABLE, Always, linearizable)
            .of_history()
            .given(leases_are_protected)
            .within(|_, world| world.history().calls.judged()),
        guarantee(PUBLISHED, Always, published).of_history().given(replicated),
        guarantee(TAKEN, Always, taken).of_history().within(all_events_taken),
        guarantee(LED, Sometimes, led).given(replicated),
        guarantee(COMMITTED, Sometimes, committed).given(replicated),
        guarantee(STOPPED, Sometimes, stopped).given(replicated),
    ]
}

fn replicated(raft: &Raft) -> Outcome {
    match raft.replication {
        Replication::Raft => Ok(()),
        Replication::None => Err(unless::ALONE.to_string()),
    }
}

fn uses_prevote(raft: &Raft) -> Outcome {
    replicated(raft)?;
    match raft.prevote {
        Switch::On => Ok(()),
        Switch::Off => Err(unless::NO_PREVOTE.to_string()),
    }
}

fn checks_quorum(raft: &Raft) -> Outcome {
    replicated(raft)?;
    match raft.check_quorum {
        Switch::On => Ok(()),
        Switch::Off => Err(unless::NO_CHECK_QUORUM.to_string()),
    }
}

/// Leases require CheckQuorum, so that a node refuses votes while it hears from a leader.
fn leases_are_protected(raft: &Raft) -> Outcome {
    replicated(raft)?;
    match (raft.reads, raft.check_quorum) {
        (ReadsBy::Lease, Switch::Off) => Err(unless::LEASE_WITHOUT_CHECK_QUORUM.to_string()),
        _ => Ok(()),
    }
}

/// Marks a guarantee as never promised. Raft elects a leader only with high probability, so no
/// deadline for winning an election is guaranteed. If the settings work against every election, the
/// reason names them. The violation names what happened in the run.
fn only_probabilistic(raft: &Raft) -> Outcome {
    replicated(raft)?;
    let built_in = raft.built_in_obstacle().map(|why| obstacle(raft, why));
    Err(built_in.unwrap_or_else(|| unless::NO_DEADLINE.to_string()))
}

/// If the run broke one of Raft's assumptions, returns the reason why a violation of `guarantee`
/// does not count. The possible reasons are:
///
/// - A damaged disk has lost its contents.
/// - An isolated leader may not have had time to notice its isolation, because of a mid-step crash
///   or a clock with the wrong rate.
/// - Clocks drifted more than the lease allows for.
///
/// If the guarantee is broken, only a fault that explains this violation counts.
pub(crate) fn excuse(raft: &Raft, world: &World<Raft>, guarantee: &str) -> Option<String> {
    let history = world.history();
    match guarantee {
        // Drift does harm only by letting a replaced leader answer a read.
        LINEARIZABLE if linearizable(raft, world).is_err() && alone(raft, world).is_ok() => None,
        ALONE | LINEARIZABLE if raft.uses_leases() => {
            let (slowest, fastest) = history.rates(raft.servers());
            let allowed = u64::from(fastest) * u64::from(100 - raft.drift.min(100));
            let is_safe = u64::from(slowest) * 100 >= allowed;
            (!is_safe).then(|| unless::drift(slowest, fastest, raft.drift))
        }
        DURABLE | COPIED => {
            let who = match (guarantee, under_replicated(raft, world), empty_voter(raft, world)) {
                (DURABLE, Some(entry), _) => lost_copy(raft, world, entry),
                (COPIED, _, Some((_, empty))) => history.damaged.contains(&empty).then_some(empty),
                _ => history.damaged.first().copied(),
            };
            who.map(unless::broken_disk)
        }
        HEARD if raft.is_enabled(Line::QuorumCheck) => why_still_leading(raft, world),
        _ => None,
    }
}

/// Returns a voter that lost `entry` with its disk, if such losses account for all missing copies.
fn lost_copy(raft: &Raft, world: &World<Raft>, entry: UnderReplicated) -> Option<NodeId> {
    let has_lost = |(id, server, _): &(NodeId, &Server, NodeStatus)| {
        entry.voters.has(*id)
            && !has_on_disk(server, entry.position)
            && server.disk.lost.is_some_and(|lost| lost.index >= entry.position.index)
    };
    let lost: Vec<NodeId> = servers(raft, world).filter(has_lost).map(|(id, ..)| id).collect();
    lost.first().copied().filter(|_| entry.have + lost.len() >= entry.needed)
}

/// Returns the reason why a leader may not have noticed yet that it has lost its majority.
fn why_still_leading(raft: &Raft, world: &World<Raft>) -> Option<String> {
    let (id, server) = isolated_leaders(raft, world).find(|(id, _)| world.is_up(*id))?;
    let voters = raft.voters(server);
    let crashed_in_step = |other: &NodeId| {
        world.slot(*other).status == NodeStatus::Down
            && world.history().has_mid_step_crash(*other)
            && world.reaches(id, *other)
            && world.reaches(*other, id)
    };
    let crashed = voters.iter().filter(crashed_in_step).count();
    if reachable_voters(voters, world, id) + crashed >= voters.majority() {
        return Some(unless::MID_STEP_CRASH.to_string());
    }
    (world.slot(id).clock.rate_ppm() < TRUE_RATE_PPM).then(|| unless::wrong_clock(id))
}

fn no_violation(world: &World<Raft>, kind: Violation) -> Outcome {
    match world.history().wrong.get(&kind) {
        Some(message) => Err(message.clone()),
        None => Ok(()),
    }
}

fn one_leader(_: &Raft, world: &World<Raft>) -> Outcome {
    no_violation(world, Violation::Leaders)
}

fn one_vote(_: &Raft, world: &World<Raft>) -> Outcome {
    no_violation(world, Violation::Votes)
}

fn append_only(_: &Raft, world: &World<Raft>) -> Outcome {
    no_violation(world, Violation::LeaderCut)
}

pub(crate) fn same(_: &Raft, world: &World<Raft>) -> Outcome {
    no_violation(world, Violation::Applied)
}

pub(crate) fn once(_: &Raft, world: &World<Raft>) -> Outcome {
    no_violation(world, Violation::Twice)
}

fn published(_: &Raft, world: &World<Raft>) -> Outcome {
    no_violation(world, Violation::Published)
}

fn taken(_: &Raft, world: &World<Raft>) -> Outcome {
    no_violation(world, Violation::Taken)
}

/// Returns an error if the run ends while a subscriber lacks a published event.
fn all_events_taken(raft: &Raft, world: &World<Raft>) -> Outcome {
    let published = world.history().deliveries.items().len() as u32;
    for (id, who) in [(raft.database(), "the database"), (raft.operators(), "the operator")] {
        let Some(subscriber) = world.node(id).subscriber() else { continue };
        if subscriber.wants == Subscription::Events && subscriber.next <= published {
            return Err(open::not_taken(who, subscriber.next));
        }
    }
    Ok(())
}

fn alone(_: &Raft, world: &World<Raft>) -> Outcome {
    no_violation(world, Violation::Alone)
}

fn linearizable(_: &Raft, world: &World<Raft>) -> Outcome {
    world.history().calls.linearizable()
}

/// Returns every server with its id and status.
fn servers<'w>(
    raft: &Raft,
    world: &'w World<Raft>,
) -> impl Iterator<Item = (NodeId, &'w Server, NodeStatus)> + use<'w> {
    raft.servers().filter_map(|id| {
        let slot = world.slot(id);
        Some((id, slot.node.server()?, slot.status))
    })
}

/// Returns the nodes that have not crashed and consider themselves leaders.
fn leaders<'w>(
    raft: &Raft,
    world: &'w World<Raft>,
) -> impl Iterator<Item = (NodeId, &'w Server)> + use<'w> {
    let leads = |(_, server, status): &(NodeId, &Server, NodeStatus)| {
        *status != NodeStatus::Down && matches!(server.role, Role::Leader(_))
    };
    servers(raft, world).filter(leads).map(|(id, server, _)| (id, server))
}

/// Checks Leader Completeness. By Log Matching, it suffices to check that each leader has the last
/// entry that was committed in an earlier term.
fn complete(raft: &Raft, world: &World<Raft>) -> Outcome {
    let history = world.history();
    for (id, server) in leaders(raft, world) {
        let earlier = history.frontier.iter().rev().find(|(term, _)| **term < server.term);
        let Some((commit_term, position)) = earlier else { continue };
        let has = server.log.term(position.index) == Some(position.term);
        if !has && server.log.base().index < position.index {
            return Err(broken::complete(id, server.term, position.index, *commit_term));
        }
    }
    Ok(())
}

fn forward(raft: &Raft, world: &World<Raft>) -> Outcome {
    for (id, server, status) in servers(raft, world) {
        let reached = world.history().reached.get(&id).copied().unwrap_or_default();
        if server.term.min(server.disk.term) < reached.term {
            return Err(broken::earlier_term(id, server.disk.term, reached.term));
        }
        if status != NodeStatus::Down && server.commit < reached.commit {
            return Err(broken::earlier_commit(id, server.commit, reached.commit));
        }
    }
    Ok(())
}

/// Checks that a higher term deposes a leader only for good reason: either a majority granted a
/// PreVote for that term, or a majority no longer follows the leader.
///
/// After a membership change, the candidate's majority may have a different size. The check then
/// accepts two PreVotes, including the candidate's own.
fn not_deposed(raft: &Raft, world: &World<Raft>) -> Outcome {
    let Some((leader, term)) = world.history().deposed() else { return Ok(()) };
    let Some(deposed) = world.node(leader).server() else { return Ok(()) };
    let follows = |(id, server, _): &(NodeId, &Server, NodeStatus)| {
        // A node that has only adopted the candidate's term, without voting in it, still counts as
        // a follower. The node may simply have learned of that term before the leader did.
        let has_adopted_term = server.role == Role::Follower(None)
            && server.term == deposed.term
            && server.vote.is_none();
        *id != leader && has_adopted_term
            || server.role == Role::Follower(Some(leader)) && server.term == term
    };
    let voters = raft.voters(deposed);
    let followers = servers(raft, world).filter(follows).filter(|(id, ..)| voters.has(*id)).count();
    let needed = voters.majority();
    let is_followed = followers + usize::from(voters.has(leader)) >= needed;
    let prevotes = world.history().prevote_count(deposed.term);
    let enough = if world.history().has_changed_voters() { needed.min(2) } else { needed };
    if !is_followed || prevotes >= enough {
        Ok(())
    } else {
        Err(broken::not_deposed(leader, term, prevotes))
    }
}

/// Checks that a leader is able to commit earlier entries, which it can do only by committing an
/// entry of its own term.
fn can_commit(raft: &Raft, world: &World<Raft>) -> Outcome {
    let stuck = |(_, server): &(NodeId, &Server)| {
        let last = server.log.last();
        last.index > server.commit && last.term != server.term
    };
    match leaders(raft, world).find(stuck) {
        None => Ok(()),
        Some((id, server)) => Err(broken::can_commit(id, server.term, server.log.last())),
    }
}

/// Returns the number of running voters that `id` is connected to, including itself.
fn reachable_voters(voters: Voters, world: &World<Raft>, id: NodeId) -> usize {
    let both = |other: &NodeId| world.reaches(id, *other) && world.reaches(*other, id);
    voters.iter().filter(|other| world.is_up(*other) && (*other == id || both(other))).count()
}

/// Returns the leaders that do not reach a majority of their voters, including paused leaders.
fn isolated_leaders<'w>(
    raft: &'w Raft,
    world: &'w World<Raft>,
) -> impl Iterator<Item = (NodeId, &'w Server)> {
    leaders(raft, world).filter(|(id, server)| {
        let voters = raft.voters(server);
        let paused_self = usize::from(!world.is_up(*id) && voters.has(*id));
        reachable_voters(voters, world, *id) + paused_self < voters.majority()
    })
}

fn heard(raft: &Raft, world: &World<Raft>) -> FinalFinding {
    if let Some((id, server)) = isolated_leaders(raft, world).find(|(id, _)| world.is_up(*id)) {
        let voters = raft.voters(server);
        let reached = reachable_voters(voters, world, id);
        return Err(Unmet::Broken(broken::heard(id, server.term, reached, voters.count())));
    }
    let paused = isolated_leaders(raft, world).next();
    paused.map_or(Ok(()), |(id, _)| Err(Unmet::NotJudged(open::paused_leader(id))))
}

fn elected(raft: &Raft, world: &World<Raft>) -> FinalFinding {
    let voters = raft.latest_voters(world);
    let groups = world.groups(voters.iter(), |id| voters.iter().filter(|it| *it != id).collect());
    let is_majority = |group: &&Vec<NodeId>| group.len() >= voters.majority();
    let Some(group) = groups.iter().find(is_majority) else {
        return Err(Unmet::NotJudged(open::NO_MAJORITY.to_string()));
    };
    if leaders(raft, world).any(|(id, _)| group.contains(&id)) {
        Ok(())
    } else {
        let why = raft.obstacle(world).filter(|_| raft.replication == Replication::Raft);
        Err(Unmet::Broken(broken::elected(group.len(), voters.count()) + &because(raft, why)))
    }
}

/// Checks Log Matching, but only for the most recently modified log and from the modified index on.
/// Earlier entries were checked when they were written.
pub(crate) fn matching(raft: &Raft, world: &World<Raft>) -> Outcome {
    let Some((modified, from)) = world.history().touched else { return Ok(()) };
    let Some(server) = world.node(modified).server() else { return Ok(()) };
    for (id, other, _) in servers(raft, world).filter(|(id, ..)| *id != modified) {
        if let Some(index) = first_divergence(&server.log, &other.log, from) {
            return Err(broken::matching([modified, id], index));
        }
    }
    Ok(())
}

/// Returns the first index at which two logs violate Log Matching. The entries at that index
/// differ, although the logs have the same term at that index or at a later one. Only indexes from
/// `from - 1` on are examined.
fn first_divergence(a: &Log, b: &Log, from: u32) -> Option<u32> {
    let last = a.last().index.min(b.last().index);
    let first = from.max(a.first()).max(b.first());
    let common = (first..=last).rev().find(|index| a.term(*index) == b.term(*index))?;
    let before = first - 1;
    if a.term(before) != b.term(before) {
        return Some(before);
    }
    (first..=common).find(|index| a.get(*index) != b.get(*index))
}

fn in_order(raft: &Raft, world: &World<Raft>) -> Outcome {
    for (id, server, _) in servers(raft, world) {
        let (applied, commit, last) = (server.applied, server.commit, server.log.last().index);
        if applied > commit || commit > last {
            return Err(broken::in_order(id, applied, commit, last));
        }
    }
    Ok(())
}

/// A committed entry that is on too few disks.
#[derive(Copy, Clone)]
struct UnderReplicated {
    position: Position,
    voters: Voters,
    /// Number of voters that have the entry on disk.
    have: usize,
    /// Number of voters that must have it.
    needed: usize,
}

fn has_on_disk(server: &Server, position: Position) -> bool {
    let log = &server.disk.log;
    log.base().index >= position.index || log.term(position.index) == Some(position.term)
}

/// Returns the last committed entry, if it is on too few disks.
fn under_replicated(raft: &Raft, world: &World<Raft>) -> Option<UnderReplicated> {
    let history = world.history();
    let position = *history.frontier.last_key_value()?.1;
    let voters = history.voters.unwrap_or(raft.initial_voters());
    let have = servers(raft, world)
        .filter(|(id, server, _)| voters.has(*id) && has_on_disk(server, position))
        .count();
    // After a membership change, the leader may have committed the entry under a newer
    // configuration. So require only enough copies that every majority of `voters` includes one.
    let needed = if history.has_changed_voters() {
        voters.count() + 1 - voters.majority()
    } else {
        voters.majority()
    };
    (have < needed).then_some(UnderReplicated { position, voters, have, needed })
}

fn durable(raft: &Raft, world: &World<Raft>) -> Outcome {
    under_replicated(raft, world).map_or(
        Ok(()),
        |UnderReplicated { position, voters, have, .. }| {
            Err(broken::durable(position.index, (have, voters.count()), voters.majority()))
        },
    )
}

/// Returns the leader that has just promoted a node which has acknowledged none of the log, and
/// that node.
fn empty_voter(raft: &Raft, world: &World<Raft>) -> Option<(NodeId, NodeId)> {
    let leader = world.history().changed_voters()?;
    let server = world.node(leader).server()?;
    let (index, voters) = server.log.voters()?;
    let lead = server.lead()?;
    let before = voters_before(raft, server, index);
    let is_empty = |id: &NodeId| lead.peers.get(id).is_some_and(|peer| peer.matched.is_none());
    let empty = voters.iter().find(|id| !before.has(*id) && is_empty(id))?;
    Some((leader, empty))
}

fn copied(raft: &Raft, world: &World<Raft>) -> Outcome {
    empty_voter(raft, world).map_or(Ok(()), |(leader, empty)| Err(broken::copied(leader, empty)))
}

/// Returns the configuration that was in effect before entry `index` of this server's log.
pub(crate) fn voters_before(raft: &Raft, server: &Server, index: u32) -> Voters {
    let log = &server.log;
    let mut earlier = (log.first()..index).rev().filter_map(|index| log.get(index));
    let configured = earlier.find_map(|entry| match entry.what {
        Payload::Voters(voters) => Some(voters),
        Payload::Noop | Payload::Apply(_) => None,
    });
    configured.or(server.snapshot.machine.voters.0).unwrap_or(raft.initial_voters())
}

fn led(_: &Raft, world: &World<Raft>) -> Outcome {
    if world.history().leaders.is_empty() { Err(broken::NOT_LED.to_string()) } else { Ok(()) }
}

fn committed(_: &Raft, world: &World<Raft>) -> Outcome {
    if world.history().committed().is_empty() {
        Err(broken::NOT_COMMITTED.to_string())
    } else {
        Ok(())
    }
}

fn stopped(raft: &Raft, world: &World<Raft>) -> Outcome {
    let voters = raft.latest_voters(world);
    let is_shut_down = |(id, server, _): (NodeId, &Server, _)| {
        !voters.has(id) || server.machine.view.status == Status::ShutDown
    };
    if servers(raft, world).all(is_shut_down) {
        Ok(())
    } else {
        Err(broken::NOT_STOPPED.to_string())
    }
}
