//! The story's wording for the life of a request: how a sensor reading or alert is sent, appended,
//! committed and applied. Also covers the story's opening, shutdowns, reads, leases, repeated
//! requests and published events.

use super::clauses::{
    ALERT_IS_COMMITTED, ALONE, CHANGE_IS_COMMITTED, COMMIT_IS_KNOWN, CONFIRMED, HAS, IS,
    NOT_APPLIED, REPEATS, SAME_STATE, STAYS,
};
use super::elections::names;
use crate::engine::machine::{Action, Status};
use crate::engine::message::Item;
use crate::text::{Cluster, node};
use crate::{Raft, Replication};
use lesson::kit::words::{capitalize, english_list};
use sim::time::Percent;
use sim::{LocalTime, NodeId};

pub(crate) fn factory(raft: &Raft) -> String {
    let copy = "a copy of the program that controls one factory machine";
    match (raft.nodes, raft.replication) {
        (1, _) => format!("1 node runs {copy}. It has no other node to agree with."),
        (nodes, Replication::None) => format!(
            "{nodes} nodes each run {copy}. They do not agree on anything: each acts on what its \
             own sensor reports."
        ),
        (nodes, Replication::Raft) if raft.standby > 0 => {
            let others = match raft.standby {
                1 => "1 more stands by and has no vote until it is added.".to_string(),
                more => format!("{more} more stand by and have no vote until they are added."),
            };
            match nodes - raft.standby {
                1 => format!("1 node runs {copy}, and it is the only voter. {others}"),
                voters => format!(
                    "{voters} nodes run {copy}. They must process the same events in the same \
                     order, and a leader decides that order. {others}"
                ),
            }
        }
        (nodes, Replication::Raft) => format!(
            "{nodes} nodes each run {copy}. All copies must process the same events in the same \
             order, which a leader decides. There is no leader yet."
        ),
    }
}

/// A client's behavior when a request is not answered.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum RetryPolicy {
    /// It retries, and the nodes detect the duplicate.
    Deduplicated,
    /// It retries, and the nodes do not detect the duplicate.
    NotDeduplicated,
    /// It does not retry.
    Never,
}

pub(crate) fn reading(
    sensor: &str,
    action: Action,
    number: u32,
    retry_policy: RetryPolicy,
) -> String {
    let sends = format!("{sensor} sends “{action}” as its request #{number}");
    match retry_policy {
        RetryPolicy::Deduplicated => format!(
            "{sends}. If it has to send the request again it uses the same number, so that the \
             nodes can recognize the repeat."
        ),
        RetryPolicy::NotDeduplicated => {
            format!("{sends}. If it has to send the request again it uses the same number.")
        }
        RetryPolicy::Never => format!("{sends}, to every node that listens to it."),
    }
}

/// Narrates a reading of a sensor to which no node listens.
pub(crate) fn unheard_reading(sensor: &str, action: Action) -> String {
    format!("{sensor} measures “{action}”, but no node listens to this sensor.")
}

/// The state of an entry after the step that appends it.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum AppendOutcome {
    /// It is waiting to be committed.
    NotApplied,
    /// The only voter has committed and applied it.
    Alone,
    /// It is applied without being committed.
    AtOnce,
}

/// Narrates that the leader appends a request and sends the entry on. `others` is the number of
/// servers besides the leader.
pub(crate) fn appends(
    who: NodeId,
    (action, index): (Action, u32),
    (receivers, others): (&[NodeId], usize),
    outcome: AppendOutcome,
) -> String {
    let sent = match receivers.len() {
        0 => String::new(),
        all if all == others && all > 1 => " and sends the entry to the other nodes".to_string(),
        _ => format!(" and sends the entry to {}", names(receivers)),
    };
    let then = match outcome {
        AppendOutcome::NotApplied => NOT_APPLIED,
        AppendOutcome::Alone => ALONE,
        AppendOutcome::AtOnce => "It acts on it at once, although it is not committed yet.",
    };
    format!("{} appends “{action}” to its log as entry {index}{sent}. {then}", node(who))
}

pub(crate) fn order(
    who: NodeId,
    (first, sensor): (Action, &str),
    (action, other): (Action, &str),
    index: u32,
) -> String {
    format!(
        "“{action}” from {other} reaches {} while “{first}” from {sensor} is not committed yet. \
         The leader's log fixes their order: entry {}, then entry {index}.",
        node(who),
        index - 1
    )
}

/// The basis on which a leader commits an entry.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum CommitBasis {
    /// The leader is the only node.
    Alone,
    /// The leader is the only voter.
    OnlyVoter,
    /// This many nodes have acknowledged the entry, and every later leader will have it.
    Safe(usize),
    /// This many nodes have acknowledged the entry, but a rule that protects it is off.
    Unprotected(usize),
    /// A majority has acknowledged the entry, but only this many disks have it.
    TooEarly(usize),
}

pub(crate) fn commits(who: NodeId, index: u32, cluster: Cluster, basis: CommitBasis) -> String {
    let who = node(who);
    match basis {
        CommitBasis::Alone => {
            format!("Entry {index} is on the disk of {who}, the only node, so it is committed.")
        }
        CommitBasis::OnlyVoter => {
            format!(
                "Entry {index} is on the disk of {who}. No other node votes, so that is enough."
            )
        }
        CommitBasis::Safe(acks) => format!(
            "{who} knows that {} entry {index} on disk. That is a majority, so the entry is \
             committed. {STAYS}, because any two majorities overlap.",
            cluster.subject(acks, HAS)
        ),
        CommitBasis::Unprotected(acks) => format!(
            "By the count of {who}, {} entry {index}, so it considers the entry committed. Whether \
             that lasts depends on a rule that is off here.",
            cluster.subject(acks, HAS)
        ),
        CommitBasis::TooEarly(have) => format!(
            "{who} has counted a majority for entry {index} and considers it committed. But {} the \
             entry on disk, which is not a majority.",
            cluster.subject(have, HAS)
        ),
    }
}

/// Narrates that all running nodes have applied a request. `knows_commit` says whether all know
/// that it is committed, and `same` whether all have the same state.
pub(crate) fn applied(
    count: usize,
    client: &str,
    number: u32,
    knows_commit: bool,
    same: bool,
) -> String {
    let prefix = if knows_commit { format!("{COMMIT_IS_KNOWN} ") } else { String::new() };
    let same = if same { format!(" {SAME_STATE}") } else { String::new() };
    let all = if count == 2 { "both".to_string() } else { format!("all {count}") };
    format!("{prefix}Now {all} running nodes have applied request #{number} of {client}.{same}")
}

/// The recipients of a sensor's request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Recipients {
    /// The current leader.
    Leader(NodeId),
    /// A stale leader, which does not know that a later term has a leader.
    FormerLeader(NodeId),
    /// A node that is not a leader.
    Other(NodeId),
    /// Without replication: the nodes that listen to the sensor.
    Listeners(Vec<NodeId>),
}

pub(crate) fn alert(sensor: &str, recipients: &Recipients, up: usize, cluster: Cluster) -> String {
    let to = match recipients {
        Recipients::Leader(who) => format!("an alert to {}, the leader.", node(*who)),
        Recipients::FormerLeader(who) => {
            format!("an alert to {}, the leader of an earlier term.", node(*who))
        }
        Recipients::Other(who) => format!("an alert to {}, which does not lead now.", node(*who)),
        Recipients::Listeners(all) => match all.as_slice() {
            [] => {
                return format!(
                    "{sensor} measures a dangerous temperature, but no node listens to this sensor."
                );
            }
            [one] => format!("an alert. Only {} listens to this sensor.", node(*one)),
            many => {
                let names: Vec<String> = many.iter().map(|id| node(*id)).collect();
                format!("an alert. {} listen to this sensor.", english_list(&names))
            }
        },
    };
    let up = capitalize(&cluster.subject(up, IS));
    format!("{sensor} measures a dangerous temperature and sends {to} {up} running.")
}

/// The reason why a node applies an alert.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum ShutdownReason {
    /// The alert is committed.
    Committed,
    /// The alert is in the node's log, but not known to be committed.
    Logged,
    /// The node received the alert directly, without replication.
    Heard,
}

pub(crate) fn stops(who: NodeId, index: u32, why: ShutdownReason) -> String {
    let who = node(who);
    match why {
        ShutdownReason::Committed => format!(
            "Entry {index}, {ALERT_IS_COMMITTED}, and {who} has applied every entry before it. \
             So it now applies the alert and shuts the machine down."
        ),
        ShutdownReason::Logged => format!(
            "{who} applies entry {index}, the alert, and shuts the machine down. The entry is in \
             its log, but it does not know the entry to be committed."
        ),
        ShutdownReason::Heard => format!(
            "{who} shuts the machine down as soon as it hears the alert. It tells no other node."
        ),
    }
}

/// The way in which all nodes came to shut the machine down.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum AllStopped {
    /// They applied an alert at the same log index.
    SameIndex,
    /// They applied alerts at different log indexes.
    DifferentIndexes,
    /// Without replication, each acted on its own sensor's alert.
    Independently,
}

pub(crate) fn all_stopped(Cluster { size, noun }: Cluster, how: AllStopped) -> String {
    let all = match size {
        1 => return format!("The only {noun} has applied the alert."),
        2 => format!("Both {noun}s"),
        _ => format!("All {size} {noun}s"),
    };
    match how {
        AllStopped::SameIndex => format!(
            "{all} have applied the alert, each on its own but at the same place in the log."
        ),
        AllStopped::DifferentIndexes => {
            format!("{all} have applied an alert, but not at the same place in the log.")
        }
        AllStopped::Independently => format!(
            "{all} have shut the machine down, each because of its own sensor. No rule made sure \
             of that."
        ),
    }
}

/// Narrates that only some of the running nodes have shut the machine down. All arguments count
/// nodes. `missed` counts those that never received the alert because they listen to other sensors.
/// `unreached` counts those that listen to its sensor, but have not received it.
pub(crate) fn diverged(stopped: usize, running: usize, missed: usize, unreached: usize) -> String {
    let others = match missed {
        0 => String::new(),
        1 => " 1 node never heard the alert, because it listens to another sensor.".to_string(),
        _ => {
            format!(" {missed} nodes never heard the alert, because they listen to another sensor.")
        }
    };
    let have = Cluster { size: running, noun: "running node" }.subject(stopped, HAS);
    let late = match unreached {
        0 => String::new(),
        1 => " 1 listener has not received it.".to_string(),
        _ => format!(" {unreached} listeners have not received it."),
    };
    format!("{} shut the machine down.{others}{late}", capitalize(&have))
}

/// The way in which a read was served.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum ReadMethod {
    /// A majority confirmed the leader.
    Confirmed,
    /// The leader did not confirm its leadership.
    Unconfirmed,
    /// The leader had a lease.
    Leased,
    /// There is no other node.
    Alone,
    /// There is no leader, because replication is off.
    Unreplicated,
}

pub(crate) fn read(status: Status, by: NodeId, how: ReadMethod) -> String {
    let how = match how {
        ReadMethod::Confirmed => format!(", {CONFIRMED}. That is why a read needs no log entry"),
        ReadMethod::Unconfirmed => ", without asking whether it is still the leader".to_string(),
        ReadMethod::Leased => {
            ", without asking the others: by its own clock it had a lease".to_string()
        }
        ReadMethod::Alone => ", because there is no other node".to_string(),
        ReadMethod::Unreplicated => " and does not know whether the other nodes agree".to_string(),
    };
    format!(
        "{} has told the operator that the machine is {status}. It answered from its own \
         copy{how}.",
        node(by)
    )
}

pub(crate) const CHANGED_SINCE: &str = " The copy changed while the answer was on its way.";

/// Narrates a read that misses an alert which was confirmed before it began.
pub(crate) fn stale_read(status: Status, by: NodeId, how: ReadMethod) -> String {
    format!("{} That copy is stale: it lacks a confirmed alert.", read(status, by, how))
}

/// Narrates a new lease, which expires at `until` on the leader's clock.
pub(crate) fn lease(who: NodeId, until: LocalTime) -> String {
    let who = node(who);
    format!(
        "A majority has just answered {who}. Nodes that hear a leader vote for no other one for a \
         while, so {who} has a lease until {until} on its own clock. While it lasts, {who} may \
         answer reads without asking them."
    )
}

/// Narrates that a former leader answers a read under its lease. `ppm` is its clock's rate, where
/// 1,000,000 is the true rate. `status` is the machine's status on the new leader.
pub(crate) fn late_lease(
    (who, ppm): (NodeId, u32),
    (leader, term): (NodeId, u32),
    status: Status,
) -> String {
    let (who, leader) = (node(who), node(leader));
    let slow = match ppm {
        ..1_000_000 => format!(", which runs at {},", Percent(ppm)),
        _ => String::new(),
    };
    format!(
        "By its own clock{slow} {who} still has a lease, so it answers a read without asking the \
         others. But {leader} already leads term {term}, and there the machine is {status}. The \
         answer misses whatever {leader} has committed in that term."
    )
}

/// Narrates that a client got two conflicting replies to one request. `by` is the sender of the
/// second reply.
pub(crate) fn two_answers(who: &str, first: &str, by: NodeId, then: &str) -> String {
    format!(
        "{who} asked once and got two answers. The first was “{first}”, and {} says “{then}”. \
         There is one machine, but each node knows only the requests that have reached it.",
        node(by)
    )
}

/// The relation between a published change and the commit of its entry.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum PublishTiming {
    /// The leader has waited for the commit.
    AfterCommit,
    /// The entry happens to be committed, but the rule that makes leaders wait for the commit is
    /// off.
    Regardless,
    /// The entry is not committed.
    Uncommitted,
}

pub(crate) fn published(number: u32, status: Status, how: PublishTiming) -> String {
    let change = format!("the change as event {number}, “{status}”");
    match how {
        PublishTiming::AfterCommit => format!(
            "{CHANGE_IS_COMMITTED} {change}. The event stream accepts each number only once, even \
             if another leader sends it again."
        ),
        PublishTiming::Regardless => format!("The leader publishes {change}."),
        PublishTiming::Uncommitted => {
            format!("The leader publishes {change}, although its entry is not committed.")
        }
    }
}

pub(crate) fn consumed(who: &str, number: u32, item: Item) -> String {
    format!(
        "Event {number}, “{item}”, arrives at a subscriber: {who}. A subscriber accepts events \
         only once and in order, and has no say in what the nodes decide."
    )
}

/// The way in which a duplicate request is detected.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Duplicate {
    /// The request is already in the log.
    InLog,
    /// The request has been applied, and the reply is repeated.
    Answered,
    /// The request is in the log a second time, at this index.
    Skipped(u32),
}

pub(crate) fn duplicate_request(who: NodeId, action: Action, how: Duplicate) -> String {
    let who = node(who);
    match how {
        Duplicate::InLog => format!(
            "By its number {who} recognizes the request “{action}”, which is in its log already. \
             It appends nothing."
        ),
        Duplicate::Answered => {
            format!("“{action}” has been applied before. {who} {REPEATS} and applies nothing.")
        }
        Duplicate::Skipped(index) => format!(
            "Entry {index} is “{action}” once more. {who} recognizes the number of the request and \
             skips the entry."
        ),
    }
}
