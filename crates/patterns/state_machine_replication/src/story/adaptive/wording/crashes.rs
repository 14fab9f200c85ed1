//! The story's wording for crashes, failovers, restarts, lost logs and violated guarantees.

use super::clauses::{
    ALL_SAFE, DOES_NOT_KNOW, EVERYWHERE, IS, LOG_SAFE, MAJORITY_LEFT, NOTHING_LOST, RULE_IS_OFF,
    RULES_ARE_OFF, SEPARATED, TOO_FEW,
};
use crate::Replication;
use crate::engine::machine::{Action, Status};
use crate::engine::rules::majority;
use crate::text::{Cluster, entries, node};
use lesson::kit::words::{capitalize, english_list};
use sim::NodeId;

/// The part of a log that is on disk.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum LogOnDisk {
    /// The whole log.
    Whole,
    /// The entries up to this index.
    UpTo(u32),
    /// The disk is damaged.
    Damaged,
}

/// The state that survives a node's crash.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) struct OnDisk {
    /// The term on disk, if it differs from the term in memory.
    pub(crate) old_term: Option<u32>,
    /// Whether the vote is on disk.
    pub(crate) has_vote: bool,
    /// The part of the log that is on disk.
    pub(crate) log: LogOnDisk,
}

/// The nodes that remain after a crash. Each variant's number counts the voters that are running
/// and not waiting for repair.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum Survivors {
    /// There are no other nodes.
    None,
    /// Without replication, each of them acts alone.
    Unreplicated(usize),
    /// They are fewer than a majority.
    TooFew(usize),
    /// They are a majority, but none of them is connected to a majority.
    Separated(usize),
    /// One of them is connected to a majority.
    Majority(usize),
}

fn describe_survivors(survivors: Survivors, cluster: Cluster) -> String {
    let working = |up| format!("{} working", capitalize(&cluster.subject(up, IS)));
    let needed = majority(cluster.size);
    match survivors {
        Survivors::None => {
            "It is the only node, so nothing is decided while it is down.".to_string()
        }
        Survivors::Unreplicated(up) => format!("{}, and no node takes over for it.", working(up)),
        Survivors::TooFew(up) => format!("{}, {TOO_FEW} {needed}.", working(up)),
        Survivors::Separated(up) => format!("{}, {SEPARATED} of {needed}.", working(up)),
        Survivors::Majority(up) => format!("{}, {MAJORITY_LEFT}.", working(up)),
    }
}

/// Describes what is on a crashed node's disk. `is_replicated` is false without replication, where
/// nodes have no terms or votes.
fn describe_disk(OnDisk { old_term, has_vote, log }: OnDisk, is_replicated: bool) -> String {
    let log = match log {
        LogOnDisk::Whole => None,
        LogOnDisk::UpTo(0) => Some("its log was not saved".to_string()),
        LogOnDisk::UpTo(index) => Some(format!("its log was saved only up to entry {index}")),
        LogOnDisk::Damaged => Some("the disk with its log is damaged".to_string()),
    };
    let lost = "everything in memory is lost";
    match (is_replicated, old_term, has_vote, log) {
        (false, _, _, None) => format!("{LOG_SAFE}, and {lost}."),
        (false, _, _, Some(log)) => format!("Its memory is lost, and {log}."),
        (true, None, true, None) => format!("{ALL_SAFE}, and {lost}."),
        (true, None, true, Some(log)) => format!("Its term and vote are safe on disk, but {log}."),
        (true, None, false, None) => "Its term and log are on disk, but not its vote.".to_string(),
        (true, None, false, Some(log)) => {
            format!("Its term is on disk, but not its vote, and {log}.")
        }
        (true, Some(old), _, None) => {
            format!("Its log is on disk, but its disk is still in term {old}.")
        }
        (true, Some(old), _, Some(log)) => format!("Its disk is still in term {old}, and {log}."),
    }
}

/// Narrates the crash of `who`. `led` is the term that it was leading, if any, and `disk` is what
/// its disk holds. `is_replicated` is false without replication, where nodes have no terms or
/// votes.
pub(crate) fn crash(
    (who, led): (NodeId, Option<u32>),
    disk: OnDisk,
    is_replicated: bool,
    (survivors, cluster): (Survivors, Cluster),
) -> String {
    let role = led.map_or(String::new(), |term| format!(", the leader of term {term},"));
    format!(
        "{}{role} crashes. {} {}",
        node(who),
        describe_disk(disk, is_replicated),
        describe_survivors(survivors, cluster)
    )
}

/// Whether a new leader has the entries that were committed before its election.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum InheritedEntries {
    /// It has every committed entry, and no uncommitted request was answered.
    Everything,
    /// It has every committed entry, but an uncommitted request may have been answered.
    Committed,
    /// It lacks a committed entry.
    NotAll,
}

/// Narrates a leader change. `committed` is the number of entries committed before it.
pub(crate) fn takes_over(
    who: NodeId,
    term: u32,
    committed: usize,
    inherited: InheritedEntries,
) -> String {
    let all = match committed {
        0 => "No entry was committed before.".to_string(),
        1 => "Its log has the entry that was committed.".to_string(),
        2 => "Its log has both entries that were committed.".to_string(),
        _ => format!("Its log has all {} that were committed.", entries(committed)),
    };
    let has = match inherited {
        InheritedEntries::Everything if committed > 0 => format!("{all} {NOTHING_LOST}"),
        InheritedEntries::Everything | InheritedEntries::Committed => all,
        InheritedEntries::NotAll => "Its log lacks an entry that was committed.".to_string(),
    };
    format!("{} has the votes of a majority and leads term {term}. {has}", node(who))
}

/// Narrates a new leader's commit. `unresponsive` is the node that the client tried first, if that
/// node never replied.
pub(crate) fn new_leader_commits(
    who: NodeId,
    term: u32,
    index: u32,
    (action, client): (Action, &str),
    unresponsive: Option<NodeId>,
) -> String {
    let before = match unresponsive {
        Some(unresponsive) => format!(
            " {client} had asked {} first. It got no answer, so it sent the same request again.",
            node(unresponsive)
        ),
        None => String::new(),
    };
    format!(
        "{} leads term {term} and commits entry {index}, “{action}” from {client}.{before}",
        node(who)
    )
}

pub(crate) fn too_few(who: NodeId, up: usize, cluster: Cluster) -> String {
    format!("{} crashes, too. {}", node(who), describe_survivors(Survivors::TooFew(up), cluster))
}

/// The way in which a restarted node replays its log.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum ReplayMode {
    /// It waits to learn what is committed.
    WhenCommitted,
    /// There are no entries to replay.
    Nothing,
    /// It applies every entry, committed or not.
    AtOnce,
    /// Without replication, it applies every entry again.
    Again,
}

/// Narrates a restart. `term` is `None` without replication, `count` is the number of entries in
/// the log, and `base` is the last index in the snapshot, or 0.
pub(crate) fn restart(
    who: NodeId,
    term: Option<u32>,
    count: usize,
    base: u32,
    replay_mode: ReplayMode,
) -> String {
    let term = term.map_or(String::new(), |term| format!("term {term} and "));
    let state = match base {
        0 => String::new(),
        _ => format!(", and the machine's state as of entry {base}"),
    };
    let them = if count == 1 { "it" } else { "all of them" };
    let then = match replay_mode {
        ReplayMode::WhenCommitted => {
            format!(" It has to rebuild the machine's state from the log, but {DOES_NOT_KNOW}.")
        }
        ReplayMode::Nothing => String::new(),
        ReplayMode::AtOnce => format!(" It applies {them} at once, committed or not."),
        ReplayMode::Again => format!(" It applies {them} again."),
    };
    format!(
        "{} restarts with what is on its disk: {term}{} in its log{state}.{then}",
        node(who),
        entries(count)
    )
}

/// The way in which a node caught up with the leader.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum CaughtUp {
    /// It received the missing entries.
    ByLog,
    /// It installed a snapshot.
    BySnapshot,
}

/// Narrates that `who` has caught up to entry `index`. `status` is the factory machine's status at
/// that node, and `is_everywhere` says whether all running nodes have that status.
pub(crate) fn caught_up(
    who: NodeId,
    index: u32,
    how: CaughtUp,
    status: Status,
    is_everywhere: bool,
) -> String {
    let who = node(who);
    let how = match how {
        CaughtUp::ByLog => format!(
            "{who} has applied the log in order up to entry {index}, as far as the leader has."
        ),
        CaughtUp::BySnapshot => format!(
            "{who} has taken over a leader's snapshot and now has the state as of entry {index}."
        ),
    };
    let everywhere = if is_everywhere { EVERYWHERE } else { "" };
    format!("{how} In its copy the machine is {status}{everywhere}.")
}

pub(crate) fn unreadable(who: NodeId, number: u32, replication: Replication) -> String {
    let then = match replication {
        Replication::Raft => {
            "With an empty log it could help to elect a leader that lacks committed entries, so \
             such a node takes no part until a person repairs it"
        }
        Replication::None => "Such a node does nothing until a person repairs it",
    };
    format!(
        "{} could not read its log after its restart. {then}. Event {number} of the event stream \
         reports that.",
        node(who)
    )
}

pub(crate) fn log_restored(who: NodeId) -> String {
    format!(
        "{} has a new disk, and its log is now as up to date as the one that it lost. The loss no \
         longer keeps it from becoming a candidate.",
        node(who)
    )
}

/// Narrates a violation of `guarantee`. `effects` describes the nodes' behavior for each disabled
/// rule.
pub(crate) fn broken_rule(guarantee: &str, why: &str, effects: &[&str]) -> String {
    let off = if effects.len() > 1 { RULES_ARE_OFF } else { RULE_IS_OFF };
    format!("“{guarantee}” breaks: {why}. {off}: {}.", english_list(effects))
}
