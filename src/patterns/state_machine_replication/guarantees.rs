//! What replication guarantees and under which settings (figure 3 of the paper, and more).

use super::history::Wrong;
use super::log::{Log, What};
use super::machine::Status;
use super::state::{Role, Server};
use super::text::{broken, unless};
use super::voters::Voters;
use super::{Raft, ReadsBy, Replication};
use crate::lesson::Switch;
use crate::patterns::kit::guarantees::guarantee;
use crate::sim::When::{Always, Finally, Sometimes};
use crate::sim::time::TRUE_RATE_PPM;
use crate::sim::{NodeId, Property, Status as NodeStatus, World};

/// Election safety.
pub const ONE_LEADER: &str = "one_leader";
/// One vote.
pub const ONE_VOTE: &str = "one_vote";
/// Leader append-only.
pub const APPEND_ONLY: &str = "append_only";
/// Leader completeness.
pub const COMPLETE: &str = "complete";
/// Terms and commit indexes.
pub const FORWARD: &str = "forward";
/// What PreVote is for.
pub const NOT_DEPOSED: &str = "not_deposed";
/// What a leader's empty entry is for.
pub const CAN_COMMIT: &str = "can_commit";
/// What CheckQuorum is for.
pub const HEARD: &str = "heard";
/// What random timeouts are for.
pub const ELECTED: &str = "elected";
/// Log matching.
pub const MATCHING: &str = "matching";
/// State-machine safety.
pub const SAME: &str = "same";
/// The order of the three indexes.
pub const IN_ORDER: &str = "in_order";
/// What a majority has.
pub const DURABLE: &str = "durable";
/// What copying the log first is for.
pub const COPIED: &str = "copied";
/// Sessions.
pub const ONCE: &str = "once";
/// What clients see.
pub const LINEARIZABLE: &str = "linearizable";
/// What the stream has.
pub const PUBLISHED: &str = "published";
/// What subscribers get.
pub const TAKEN: &str = "taken";
/// What leases are for.
pub const ALONE: &str = "reads_alone";
/// Something good happens.
pub const LED: &str = "led";
/// Something good happens.
pub const COMMITTED: &str = "committed";
/// What it is all for.
pub const STOPPED: &str = "stopped";

type Held = Result<(), String>;

/// What is to be seen under these settings. That a node copies the log before it votes is of
/// interest only where nodes stand by, and that nobody else leads only where leaders have leases.
pub(super) fn of(raft: &Raft) -> Vec<Property<Raft>> {
    let mut all = all();
    if raft.standby > 0 {
        all.push(guarantee(COPIED, Always, copied).of_history().given(replicated));
    }
    if raft.leases() {
        all.push(guarantee(ALONE, Always, alone).of_history().given(leases_are_kept));
    }
    all
}

pub(super) fn all() -> Vec<Property<Raft>> {
    vec![
        guarantee(ONE_LEADER, Always, one_leader).of_history().given(replicated),
        guarantee(ONE_VOTE, Always, one_vote).of_history().given(replicated),
        guarantee(APPEND_ONLY, Always, append_only).of_history().given(replicated),
        guarantee(COMPLETE, Always, complete).given(replicated),
        guarantee(FORWARD, Always, forward).given(replicated),
        guarantee(NOT_DEPOSED, Always, not_deposed).given(asks_first),
        guarantee(CAN_COMMIT, Always, can_commit).given(replicated),
        guarantee(HEARD, Finally, heard).given(checks_quorum),
        guarantee(ELECTED, Finally, elected).given(never),
        guarantee(MATCHING, Always, matching).given(replicated),
        guarantee(SAME, Always, same).of_history().given(replicated),
        guarantee(IN_ORDER, Always, in_order).given(replicated),
        guarantee(DURABLE, Always, durable).given(replicated),
        guarantee(ONCE, Always, once).of_history().given(replicated),
        guarantee(LINEARIZABLE, Always, linearizable)
            .of_history()
            .given(leases_are_kept)
            .within(|_, world| world.history().calls.judged()),
        guarantee(PUBLISHED, Always, published).of_history().given(replicated),
        guarantee(TAKEN, Always, taken).of_history(),
        guarantee(LED, Sometimes, led).given(replicated),
        guarantee(COMMITTED, Sometimes, committed).given(replicated),
        guarantee(STOPPED, Sometimes, stopped).given(replicated),
    ]
}

fn replicated(raft: &Raft) -> Held {
    match raft.replication {
        Replication::Raft => Ok(()),
        Replication::None => Err(unless::ALONE.to_string()),
    }
}

fn asks_first(raft: &Raft) -> Held {
    replicated(raft)?;
    match raft.prevote {
        Switch::On => Ok(()),
        Switch::Off => Err(unless::NO_PREVOTE.to_string()),
    }
}

fn checks_quorum(raft: &Raft) -> Held {
    replicated(raft)?;
    match raft.check_quorum {
        Switch::On => Ok(()),
        Switch::Off => Err(unless::NO_CHECK_QUORUM.to_string()),
    }
}

/// A lease relies on nodes that vote for no other leader while they hear one.
fn leases_are_kept(raft: &Raft) -> Held {
    replicated(raft)?;
    match (raft.reads, raft.check_quorum) {
        (ReadsBy::Lease, Switch::Off) => Err(unless::LEASE_WITHOUT_CHECK_QUORUM.to_string()),
        _ => Ok(()),
    }
}

/// No time can be named by which an election is won.
fn never(raft: &Raft) -> Held {
    replicated(raft)?;
    Err(unless::CHANCE.to_string())
}

/// What goes beyond the settings: a disk that breaks takes away what was on it, a leader that has
/// had no time yet may not have noticed that it is alone, and a clock may be slower than leases
/// allow for.
pub(super) fn excuse(raft: &Raft, world: &World<Raft>, guarantee: &str) -> Option<String> {
    let history = world.history();
    match guarantee {
        ALONE | LINEARIZABLE if raft.leases() => {
            let (slowest, fastest) = history.rates(raft.servers());
            let allowed = u64::from(fastest) * u64::from(100 - raft.drift.min(100));
            let is_safe = u64::from(slowest) * 100 >= allowed;
            (!is_safe).then(|| unless::drift(slowest, fastest, raft.drift))
        }
        DURABLE | COPIED => history.damaged.first().map(|who| unless::broken_disk(*who)),
        HEARD if history.has_fuse() => Some(unless::FUSE.to_string()),
        HEARD => {
            let wrong = |who: &NodeId| world.slot(*who).clock.rate_ppm() != TRUE_RATE_PPM;
            history.leading.keys().copied().find(wrong).map(unless::wrong_clock)
        }
        _ => None,
    }
}

fn right(world: &World<Raft>, what: Wrong) -> Held {
    match world.history().wrong.get(&what) {
        Some(words) => Err(words.clone()),
        None => Ok(()),
    }
}

fn one_leader(_: &Raft, world: &World<Raft>) -> Held {
    right(world, Wrong::Leaders)
}

fn one_vote(_: &Raft, world: &World<Raft>) -> Held {
    right(world, Wrong::Votes)
}

fn append_only(_: &Raft, world: &World<Raft>) -> Held {
    right(world, Wrong::LeaderCut)
}

fn same(_: &Raft, world: &World<Raft>) -> Held {
    right(world, Wrong::Applied)
}

fn once(_: &Raft, world: &World<Raft>) -> Held {
    right(world, Wrong::Twice)
}

fn published(_: &Raft, world: &World<Raft>) -> Held {
    right(world, Wrong::Published)
}

fn taken(_: &Raft, world: &World<Raft>) -> Held {
    right(world, Wrong::Taken)
}

fn alone(_: &Raft, world: &World<Raft>) -> Held {
    right(world, Wrong::Alone)
}

fn linearizable(_: &Raft, world: &World<Raft>) -> Held {
    world.history().calls.linearizable()
}

/// Every node that keeps a log, with its id, and whether it is up.
fn servers<'w>(
    raft: &Raft,
    world: &'w World<Raft>,
) -> impl Iterator<Item = (NodeId, &'w Server, NodeStatus)> + use<'w> {
    raft.servers().filter_map(|id| {
        let slot = world.slot(id);
        Some((id, slot.node.server()?, slot.status))
    })
}

/// Every node that leads, as far as it knows, and is not down.
fn leaders<'w>(
    raft: &Raft,
    world: &'w World<Raft>,
) -> impl Iterator<Item = (NodeId, &'w Server)> + use<'w> {
    let leads = |(_, server, status): &(NodeId, &Server, NodeStatus)| {
        *status != NodeStatus::Down && matches!(server.role, Role::Leader(_))
    };
    servers(raft, world).filter(leads).map(|(id, server, _)| (id, server))
}

/// Because logs match, it is enough to look at the last entry that was committed in an earlier
/// term than the leader's.
fn complete(raft: &Raft, world: &World<Raft>) -> Held {
    let history = world.history();
    for (id, server) in leaders(raft, world) {
        let earlier = history.frontier.iter().rev().find(|(term, _)| **term < server.term);
        let Some((by, place)) = earlier else { continue };
        let has = server.log.term(place.index) == Some(place.term);
        if !has && server.log.base().index < place.index {
            return Err(broken::complete(id, server.term, place.index, *by));
        }
    }
    Ok(())
}

fn forward(raft: &Raft, world: &World<Raft>) -> Held {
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

/// A leader gives way to a later term only if a majority would have voted for a candidate of that
/// term, or follows it no longer. Where sets have changed, the candidate's may be another one: then
/// it is enough that it was not alone.
fn not_deposed(raft: &Raft, world: &World<Raft>) -> Held {
    let Some((leader, term)) = world.history().deposed() else { return Ok(()) };
    let Some(deposed) = world.node(leader).server() else { return Ok(()) };
    let follows = |(id, server, _): &(NodeId, &Server, NodeStatus)| {
        // The candidate may have reached a follower first, which has not voted for it.
        let is_dragged = server.role == Role::Follower(None)
            && server.term == deposed.term
            && server.vote.is_none();
        *id != leader && is_dragged
            || server.role == Role::Follower(Some(leader)) && server.term == term
    };
    let voters = raft.voters(deposed);
    let followers = servers(raft, world).filter(follows).filter(|(id, ..)| voters.has(*id)).count();
    let needed = voters.majority();
    let is_followed = followers + usize::from(voters.has(leader)) >= needed;
    let support = world.history().support(deposed.term);
    let enough = if world.history().has_changed_voters() { needed.min(2) } else { needed };
    match !is_followed || support >= enough {
        true => Ok(()),
        false => Err(broken::not_deposed(leader, term, support)),
    }
}

/// With an entry of its own term a leader commits all that are before it.
fn can_commit(raft: &Raft, world: &World<Raft>) -> Held {
    let stuck = |(_, server): &(NodeId, &Server)| {
        let last = server.log.last();
        last.index > server.commit && last.term != server.term
    };
    match leaders(raft, world).find(stuck) {
        None => Ok(()),
        Some((id, server)) => Err(broken::can_commit(id, server.term, server.log.last())),
    }
}

/// So many of the voters `id` can talk to now, itself among them.
fn reached(voters: Voters, world: &World<Raft>, id: NodeId) -> usize {
    let both = |other: &NodeId| world.reaches(id, *other) && world.reaches(*other, id);
    voters.iter().filter(|other| world.is_up(*other) && (*other == id || both(other))).count()
}

fn heard(raft: &Raft, world: &World<Raft>) -> Held {
    let alone = |(id, server): &(NodeId, &Server)| {
        let voters = raft.voters(server);
        world.is_up(*id) && reached(voters, world, *id) < voters.majority()
    };
    match leaders(raft, world).find(alone) {
        None => Ok(()),
        Some((id, server)) => {
            let voters = raft.voters(server);
            Err(broken::heard(id, server.term, reached(voters, world, id), voters.count()))
        }
    }
}

fn elected(raft: &Raft, world: &World<Raft>) -> Held {
    let voters = raft.electorate(world);
    let groups = world.groups(voters.iter(), |id| voters.iter().filter(|it| *it != id).collect());
    let is_majority = |group: &&Vec<NodeId>| group.len() >= voters.majority();
    let Some(group) = groups.iter().find(is_majority) else { return Ok(()) };
    match leaders(raft, world).any(|(id, _)| group.contains(&id)) {
        true => Ok(()),
        false => Err(broken::elected(group.len(), voters.count())),
    }
}

/// Looks at the log that was written last, from where it was written: what is before that place was
/// looked at when it was written.
fn matching(raft: &Raft, world: &World<Raft>) -> Held {
    let Some((mine, from)) = world.history().touched else { return Ok(()) };
    let Some(server) = world.node(mine).server() else { return Ok(()) };
    for (id, other, _) in servers(raft, world).filter(|(id, ..)| *id != mine) {
        if let Some(index) = part(&server.log, &other.log, from) {
            return Err(broken::matching([mine, id], index));
        }
    }
    Ok(())
}

/// The first index, from the one before `from` on, at which two logs part, although they have an
/// entry of one term at a later index.
fn part(a: &Log, b: &Log, from: u32) -> Option<u32> {
    let last = a.last().index.min(b.last().index);
    let first = from.max(a.first()).max(b.first());
    let common = (first..=last).rev().find(|index| a.term(*index) == b.term(*index))?;
    let before = first - 1;
    if a.term(before) != b.term(before) {
        return Some(before);
    }
    (first..=common).find(|index| a.get(*index) != b.get(*index))
}

fn in_order(raft: &Raft, world: &World<Raft>) -> Held {
    for (id, server, _) in servers(raft, world) {
        let (applied, commit, last) = (server.applied, server.commit, server.log.last().index);
        if applied > commit || commit > last {
            return Err(broken::in_order(id, applied, commit, last));
        }
    }
    Ok(())
}

fn durable(raft: &Raft, world: &World<Raft>) -> Held {
    let Some((_, place)) = world.history().frontier.last_key_value() else { return Ok(()) };
    let has = |server: &Server| {
        let log = &server.disk.log;
        log.base().index >= place.index || log.term(place.index) == Some(place.term)
    };
    let history = world.history();
    let voters = history.voters.unwrap_or(raft.founders());
    let have = servers(raft, world).filter(|(id, server, _)| voters.has(*id) && has(server));
    let (have, nodes) = (have.count(), voters.count());
    // A leader may have counted by the next set already, whose majorities meet those of this one.
    let needed = match history.has_changed_voters() {
        true => nodes + 1 - voters.majority(),
        false => voters.majority(),
    };
    match have >= needed {
        true => Ok(()),
        false => Err(broken::durable(place.index, (have, nodes), voters.majority())),
    }
}

/// A leader that has just added a node knows that this has a part of its log.
fn copied(raft: &Raft, world: &World<Raft>) -> Held {
    let Some(leader) = world.history().changed_voters() else { return Ok(()) };
    let Some(server) = world.node(leader).server() else { return Ok(()) };
    let Some((index, voters)) = server.log.voters() else { return Ok(()) };
    let Some(lead) = server.lead() else { return Ok(()) };
    let before = voters_before(raft, server, index);
    let is_empty = |id: &NodeId| lead.peers.get(id).is_some_and(|peer| peer.matched.is_none());
    match voters.iter().find(|id| !before.has(*id) && is_empty(id)) {
        None => Ok(()),
        Some(empty) => Err(broken::copied(leader, empty)),
    }
}

/// Who voted for this node before entry `index` of its log.
pub(super) fn voters_before(raft: &Raft, server: &Server, index: u32) -> Voters {
    let log = &server.log;
    let mut earlier = (log.first()..index).rev().filter_map(|index| log.get(index));
    let set = earlier.find_map(|entry| match entry.what {
        What::Voters(voters) => Some(voters),
        What::Noop | What::Apply(_) => None,
    });
    set.or(server.snapshot.machine.voters.0).unwrap_or(raft.founders())
}

fn led(_: &Raft, world: &World<Raft>) -> Held {
    match world.history().leaders.is_empty() {
        true => Err(broken::NOT_LED.to_string()),
        false => Ok(()),
    }
}

fn committed(_: &Raft, world: &World<Raft>) -> Held {
    match world.history().committed().is_empty() {
        true => Err(broken::NOT_COMMITTED.to_string()),
        false => Ok(()),
    }
}

fn stopped(raft: &Raft, world: &World<Raft>) -> Held {
    let voters = raft.electorate(world);
    let on = |(id, server, _): (NodeId, &Server, _)| {
        !voters.has(id) || server.machine.view.status == Status::ShutDown
    };
    match servers(raft, world).all(on) {
        true => Ok(()),
        false => Err(broken::NOT_STOPPED.to_string()),
    }
}
