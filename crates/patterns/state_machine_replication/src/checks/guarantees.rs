//! Raft's guarantees: their wording, how each is checked, and under which settings it is promised.
//! Some violations, such as two leaders in one term, are detected in `history.rs`, and `logs.rs`
//! compares logs and disks. The sentences for violations are in `violations.rs`, and the faults
//! that excuse them are in `excuses.rs`.
//!
//! Five guarantees come from Figure 3 of the Raft paper. The others cover elections, clients and
//! the event stream. The event stream tells its subscribers when the factory machine's status
//! changes.

use super::excuses;
use super::history::{HighWaterMarks, Violation};
use super::logs::{complete, durable, in_order, matching, same};
use super::violations::{broken, open, unless};
use crate::engine::algorithm::Line;
use crate::engine::log::Payload;
use crate::engine::machine::Status;
use crate::engine::run_end::working_server;
use crate::engine::state::{Role, Server, Subscription};
use crate::engine::voters::Voters;
use crate::text::{because, obstacle};
use crate::{Raft, ReadsBy, Replication};
use lesson::Switch;
use lesson::kit::guarantees::{FinalGuaranteeResult, Unmet, final_guarantee, guarantee, require};
use pieces::{Guarantee, Guarantees, guarantees};
use sim::When::{Always, Finally, Sometimes};
use sim::{GuaranteeCheck, NodeId, Status as NodeStatus, World};

/// Election Safety: at most one leader per term.
pub(crate) const ONE_LEADER: &str = "one_leader";
/// A node votes for at most one candidate per term.
pub(crate) const ONE_VOTE: &str = "one_vote";
/// Leader Append-Only: a leader never overwrites or deletes its own entries.
pub(crate) const APPEND_ONLY: &str = "append_only";
/// Leader Completeness: every later leader has all committed entries.
pub(crate) const COMPLETE: &str = "complete";
/// A node's term never decreases, and its commitIndex decreases only when it crashes.
pub(crate) const FORWARD: &str = "forward";
/// A disruptive node cannot depose a leader that a majority follows (PreVote).
pub(crate) const NOT_DEPOSED: &str = "not_deposed";
/// A leader can commit the entries of earlier terms (the no-op entry).
pub(crate) const CAN_COMMIT: &str = "can_commit";
/// A leader that cannot reach a majority steps down (CheckQuorum).
pub(crate) const HEARD: &str = "heard";
/// A connected majority elects a leader (randomized timeouts).
pub(crate) const ELECTED: &str = "elected";
/// Log Matching: logs that share an entry are identical up to that entry.
pub(crate) const MATCHING: &str = "matching";
/// State Machine Safety: all nodes apply the same entry at each index.
pub(crate) const SAME: &str = "same";
/// lastApplied ≤ commitIndex ≤ last log index.
pub(crate) const IN_ORDER: &str = "in_order";
/// Every committed entry is on disk at a majority.
pub(crate) const DURABLE: &str = "durable";
/// A new node catches up before it becomes a voter.
pub(crate) const COPIED: &str = "copied";
/// Each request takes effect at most once (client sessions).
pub(crate) const ONCE: &str = "once";
/// The client history is linearizable.
pub(crate) const LINEARIZABLE: &str = "linearizable";
/// The event stream holds only committed changes of the machine's status, in order.
pub(crate) const PUBLISHED: &str = "published";
/// Subscribers consume each event once, in order.
pub(crate) const TAKEN: &str = "taken";
/// While a leader serves reads from its lease, no leader of a later term exists.
pub(crate) const ALONE: &str = "reads_alone";
/// Reachability: a leader is elected.
pub(crate) const LED: &str = "led";
/// Reachability: an entry is committed.
pub(crate) const COMMITTED: &str = "committed";
/// Reachability: every voter shuts the machine down, which is the scenario's goal.
pub(crate) const STOPPED: &str = "stopped";

pub(super) type Outcome = Result<(), String>;

/// The guarantees, ranked by how directly a user would notice a violation.
pub(crate) const GUARANTEES: Guarantees<Raft> = guarantees![
    Guarantee::new(
        ONE_LEADER,
        "At most one leader per term (election safety)",
        "A leader has the votes of a majority, and any two majorities have a node in common.",
    )
    .exported_as("At most one leader in a term")
    .reported("two nodes led the same term", "no term has had two leaders")
    .ranked(4)
    .checked(|id| of_consensus(id, one_leader).of_history()),
    Guarantee::new(
        ONE_VOTE,
        "Each node votes at most once per term",
        "A node saves its vote before it sends it, so that it still knows it after a crash.",
    )
    .exported_as("At most one vote of a node in a term")
    .reported("a node voted twice in one term", "no node has voted twice in one term")
    .ranked(8)
    .checked(|id| of_consensus(id, one_vote).of_history()),
    Guarantee::new(
        APPEND_ONLY,
        "A leader deletes no entry from its log, except by taking a snapshot",
        "Only followers delete entries, where those of their leader conflict.",
    )
    .exported_as("A leader never cuts its own log")
    .reported(
        "a leader deleted entries from its own log",
        "no leader has deleted entries from its own log"
    )
    .ranked(11)
    .checked(|id| of_consensus(id, append_only).of_history()),
    Guarantee::new(
        COMPLETE,
        "A leader has all entries committed in earlier terms (leader completeness)",
        "Nodes reject candidates whose logs are behind their own, so a majority that has an entry \
         elects only a node that has it, too.",
    )
    .exported_as("A leader has every entry that was committed before its term")
    .reported("a leader lacked a committed entry", "no leader has lacked a committed entry")
    .ranked(5)
    .checked(|id| of_consensus(id, complete)),
    Guarantee::new(
        FORWARD,
        "Saved terms never go back, and commit indexes only in a crash",
        "Terms are on disk. After a restart a node learns again how far its log is committed.",
    )
    .exported_as("Terms and commit indexes never fall")
    .reported(
        "a node's term or commit index went back",
        "no saved term has gone back, nor a running node's commit index"
    )
    .ranked(12)
    .checked(|id| of_consensus(id, forward)),
    Guarantee::new(
        NOT_DEPOSED,
        "Only a candidate that a majority has backed deposes a working leader",
        "A node becomes a candidate only if a majority would vote for it (PreVote), and nodes that \
         hear a leader would not.",
    )
    .exported_as("No single node ends the term of a leader that a majority follows")
    .reported(
        "a candidate without a majority deposed a working leader",
        "no candidate without a majority has deposed a working leader"
    )
    .ranked(15)
    .checked(|id| of_consensus(id, not_deposed).promised_if(uses_prevote)),
    Guarantee::new(
        CAN_COMMIT,
        "A leader with entries to commit has one from its own term",
        "A leader counts copies only of entries from its own term, which commit all earlier ones. \
         So it needs such an entry.",
    )
    .exported_as("Every leader can commit its whole log")
    .reported(
        "a leader had no entry of its own term to commit its log with",
        "no leader has lacked an entry of its own term to commit its log with"
    )
    .ranked(16)
    .checked(|id| of_consensus(id, can_commit)),
    Guarantee::new(
        HEARD,
        "A leader without a majority steps down",
        "When nothing more happens, no leader is left that cannot reach a majority of the nodes.",
    )
    .reported(
        "a leader without a majority did not step down",
        "no leader was left without a majority"
    )
    .ranked(18)
    .checked(|id| guarantee(id, Finally, heard)
        .with_limit_check(has_consensus)
        .promised_if(checks_quorum))
    .excused(excuses::why_still_leading),
    Guarantee::new(
        ELECTED,
        "A majority that is connected ends up with a leader",
        "When nothing more happens and a majority of the nodes can reach each other, one of them \
         leads.",
    )
    .reported(
        "a connected majority ended up without a leader",
        "no connected majority was left without a leader"
    )
    .ranked(19)
    .checked(|id| final_guarantee!(id, elected).promised_if(only_probabilistic)),
    Guarantee::new(
        MATCHING,
        "Logs with the same term at an index are equal up to there (log matching)",
        "A follower takes entries only if it has the one before them.",
    )
    .exported_as("Logs that agree on an entry agree on all before it")
    .reported(
        "two logs had the same term at an index but were not equal up to there",
        "no two logs have differed before an entry that they share"
    )
    .ranked(9)
    .checked(|id| of_consensus(id, matching)),
    Guarantee::new(
        SAME,
        "All nodes apply the same entry at the same index",
        "An entry that is committed stays where it is, on every node and for ever.",
    )
    .exported_as("No two nodes apply different entries at one index")
    .reported(
        "two different entries took the same place in the log",
        "no two different entries have been applied at the same index"
    )
    .ranked(2)
    .checked(|id| guarantee(id, Always, same).promised_if(replicated)),
    Guarantee::new(
        IN_ORDER,
        "Nodes apply only committed entries, and commit only entries they have",
        "On every node the last applied entry is committed, and the last committed one is in the \
         log.",
    )
    .exported_as("What is applied is committed, and what is committed is in the log")
    .reported(
        "a node's applied, committed and logged entries were out of step",
        "no node has applied an uncommitted entry"
    )
    .ranked(10)
    .checked(|id| of_consensus(id, in_order)),
    Guarantee::new(
        DURABLE,
        "Every committed entry is on a majority of disks",
        "A node answers when an entry is on its disk, and a leader counts these answers. While the \
         voters change, a majority of the new ones is enough.",
    )
    .exported_as("What is committed is on the disks of a majority")
    .reported(
        "a committed entry was on too few disks",
        "no committed entry has been on too few disks"
    )
    .ranked(6)
    .checked(|id| of_consensus(id, durable))
    .excused(excuses::damaged_copy),
    Guarantee::new(
        COPIED,
        "A new node copies the log before it votes",
        "With an empty log it could acknowledge nothing, and a majority might have to wait for it.",
    )
    .reported(
        "a node became a voter before it had copied the log",
        "no node has become a voter before it had copied the log"
    )
    .ranked(17)
    .checked(|id| guarantee(id, Always, copied).of_history().promised_if(replicated))
    .excused(excuses::damaged_new_voter)
    .only_if(|raft| raft.standby > 0),
    Guarantee::new(
        ONCE,
        "A repeated request takes effect only once",
        "A request that is sent again has the same number, and the nodes keep the last number of \
         every client.",
    )
    .exported_as("A request takes effect once")
    .reported("a request took effect twice", "no request has taken effect twice")
    .ranked(3)
    .checked(|id| guarantee(id, Always, once).of_history().promised_if(replicated)),
    Guarantee::new(
        LINEARIZABLE,
        "Clients see a single machine (linearizable)",
        "Every request takes effect at one moment between its sending and its answer (Herlihy and \
         Wing 1990).",
    )
    .exported_as("Clients see one machine")
    .reported(
        "clients got answers that a single machine could not give",
        "no answer has differed from what a single machine could give"
    )
    .ranked(1)
    .checked(|id| guarantee(id, Always, linearizable)
        .of_history()
        .promised_if(leases_are_protected)
        .with_limit_check(|_, world| world.history().calls.judged()))
    .excused(excuses::stale_read_from_drift),
    Guarantee::new(
        PUBLISHED,
        "The event stream holds only committed changes, in order",
        "A leader publishes a change when it has applied the entry behind it.",
    )
    .exported_as("The event stream has committed transitions, in order")
    .reported(
        "an event was published too early or out of order",
        "no event has been published too early or out of order"
    )
    .ranked(13)
    .checked(|id| of_consensus(id, published).of_history()),
    Guarantee::new(
        TAKEN,
        "A subscriber gets every event once, in order",
        "A subscriber knows the number of the next event and accepts no other.",
    )
    .exported_as("A subscriber takes every event once, in order")
    .reported("a subscriber accepted a wrong event", "no subscriber has accepted a wrong event")
    .ranked(14)
    .checked(|id| guarantee(id, Always, taken).of_history().with_limit_check(all_events_taken)),
    Guarantee::new(
        ALONE,
        "A leader answers alone only until another node is elected (lease)",
        "Nodes that hear a leader vote for no other one until an election timeout is over, and by \
         then the lease is over, too.",
    )
    .exported_as("A leader answers alone only while no other node leads")
    .reported(
        "a replaced leader answered a read alone",
        "no replaced leader has answered a read alone"
    )
    .ranked(7)
    .checked(|id| guarantee(id, Always, alone).of_history().promised_if(leases_are_protected))
    .excused(excuses::excess_drift)
    .only_if(Raft::uses_leases),
    Guarantee::new(LED, "A leader is elected", "At some moment a node leads.")
        .exported_as("A node leads")
        .reported("a leader was elected", "no leader has been elected")
        .ranked(20)
        .checked(|id| guarantee(id, Sometimes, led).promised_if(replicated)),
    Guarantee::new(
        COMMITTED,
        "An entry is committed",
        "At some moment a leader has counted a majority for an entry, and commits it.",
    )
    .reported("an entry was committed", "no entry has been committed")
    .ranked(21)
    .checked(|id| guarantee(id, Sometimes, committed).promised_if(replicated)),
    Guarantee::new(
        STOPPED,
        "The machine is shut down on every voting node",
        "At some moment every voter has applied an alert, and none has applied a reset after it.",
    )
    .exported_as("The machine is shut down on all nodes")
    .reported(
        "the machine was shut down on every voting node",
        "no alert has shut the machine down on every voting node"
    )
    .ranked(22)
    .checked(|id| guarantee(id, Sometimes, stopped).promised_if(replicated)),
];

/// Returns the guarantees for these settings. Those that only some settings have come last.
pub(crate) fn for_settings(raft: &Raft) -> Vec<GuaranteeCheck<Raft>> {
    let is_optional = |it: &GuaranteeCheck<Raft>| matches!(it.name, COPIED | ALONE);
    let (mut optional, mut all): (Vec<_>, Vec<_>) =
        GUARANTEES.checks_for(raft).into_iter().partition(is_optional);
    all.append(&mut optional);
    all
}

/// Creates a guarantee about leaders, terms or commits, which exist only with replication.
fn of_consensus(
    id: &'static str,
    holds: fn(&Raft, &World<Raft>) -> Outcome,
) -> GuaranteeCheck<Raft> {
    guarantee(id, Always, holds).promised_if(replicated).with_limit_check(has_consensus)
}

fn has_consensus(raft: &Raft, _: &World<Raft>) -> Outcome {
    require(raft.replication == Replication::Raft, open::NO_CONSENSUS)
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

pub(super) fn no_violation(world: &World<Raft>, kind: Violation) -> Outcome {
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

fn once(_: &Raft, world: &World<Raft>) -> Outcome {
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

pub(super) fn alone(raft: &Raft, world: &World<Raft>) -> Outcome {
    no_violation(world, Violation::Alone)?;
    match &world.history().late_read {
        Some(message) if !raft.is_enabled(Line::AskBeforeRead) => Err(message.clone()),
        _ => Ok(()),
    }
}

pub(super) fn linearizable(_: &Raft, world: &World<Raft>) -> Outcome {
    world.history().calls.linearizable()
}

/// Returns every server with its id and status.
pub(super) fn servers<'w>(
    raft: &Raft,
    world: &'w World<Raft>,
) -> impl Iterator<Item = (NodeId, &'w Server, NodeStatus)> + use<'w> {
    raft.servers().filter_map(|id| {
        let slot = world.slot(id);
        Some((id, slot.node.server()?, slot.status))
    })
}

fn forward(raft: &Raft, world: &World<Raft>) -> Outcome {
    servers(raft, world).try_for_each(|node @ (id, ..)| {
        check_high_water_marks(node, world.history().reached.get(&id).copied().unwrap_or_default())
    })
}

/// Checks that a server has not fallen behind the term and the commit index that it had `reached`.
pub(crate) fn check_high_water_marks(
    (id, server, status): (NodeId, &Server, NodeStatus),
    reached: HighWaterMarks,
) -> Outcome {
    if server.term.min(server.disk.term) < reached.term {
        return Err(broken::earlier_term(id, server.disk.term, reached.term));
    }
    if status != NodeStatus::Down && server.commit < reached.commit {
        return Err(broken::earlier_commit(id, server.commit, reached.commit));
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
    let alive = servers(raft, world).filter(|(.., status)| *status != NodeStatus::Down);
    let followers = alive.filter(follows).filter(|(id, ..)| voters.has(*id)).count();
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
    match raft.leaders(world).find(stuck) {
        None => Ok(()),
        Some((id, server)) => Err(broken::can_commit(id, server.term, server.log.last())),
    }
}

/// Returns the number of working voters that `id` is connected to, including itself.
pub(super) fn reachable_voters(voters: Voters, world: &World<Raft>, id: NodeId) -> usize {
    let both =
        |other: &NodeId| world.is_link_intact(id, *other) && world.is_link_intact(*other, id);
    let answers = |other: &NodeId| working_server(world, *other).is_some() && both(other);
    voters.iter().filter(|other| *other == id || answers(other)).count()
}

/// Returns the leaders that do not reach a majority of their voters, including paused leaders.
pub(super) fn isolated_leaders<'w>(
    raft: &'w Raft,
    world: &'w World<Raft>,
) -> impl Iterator<Item = (NodeId, &'w Server)> {
    raft.leaders(world).filter(|(id, server)| {
        let voters = raft.voters(server);
        reachable_voters(voters, world, *id) < voters.majority()
    })
}

fn heard(raft: &Raft, world: &World<Raft>) -> Outcome {
    let running = isolated_leaders(raft, world).find(|(id, _)| world.is_up(*id));
    let Some((id, server)) = running.or_else(|| isolated_leaders(raft, world).next()) else {
        return Ok(());
    };
    let voters = raft.voters(server);
    Err(broken::heard(id, server.term, reachable_voters(voters, world, id), voters.count()))
}

fn elected(raft: &Raft, world: &World<Raft>) -> FinalGuaranteeResult {
    let voters = raft.latest_voters(world);
    let groups = world
        .connected_components(voters.iter(), |id| voters.iter().filter(|it| *it != id).collect());
    let is_majority = |group: &&Vec<NodeId>| group.len() >= voters.majority();
    let Some(group) = groups.iter().find(is_majority) else {
        return Err(Unmet::NotJudged(open::NO_MAJORITY.to_string()));
    };
    if raft.leaders(world).any(|(id, _)| group.contains(&id)) {
        Ok(())
    } else {
        let why = raft.obstacle(world).filter(|_| raft.replication == Replication::Raft);
        Err(Unmet::Broken(broken::elected(group.len(), voters.count()) + &because(raft, why)))
    }
}

/// Returns the leader that has just promoted a node which has not copied the log, and that node. A
/// node that has acknowledged a round of copying may lack the entries that were appended since.
pub(super) fn empty_voter(raft: &Raft, world: &World<Raft>) -> Option<(NodeId, NodeId)> {
    let leader = world.history().changed_voters()?;
    let server = world.node(leader).server()?;
    let (index, voters) = server.log.voters()?;
    let before = voters_before(raft, server, index);
    let new = voters.iter().find(|id| !before.has(*id))?;
    let copied = world.node(new).server()?.log.last().index;
    let has_acknowledged = server.lead()?.peers.get(&new)?.matched.is_some();
    let has_log = copied + 1 >= index || (has_acknowledged && copied > 0);
    (!has_log).then_some((leader, new))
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
