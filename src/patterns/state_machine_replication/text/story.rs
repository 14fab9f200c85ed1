//! Text for the story that narrates a run. The story is divided into parts. Each part has a title
//! and a narration, and some ask the learner a question.

use super::{Cluster, entries, node, nodes};
use crate::lesson::{Phrase, phrase};
use crate::patterns::kit::story::Question;
use crate::patterns::kit::words::{capitalize, listed};
use crate::patterns::state_machine_replication::log::Position;
use crate::patterns::state_machine_replication::machine::{Action, Status};
use crate::patterns::state_machine_replication::message::Item;
use crate::patterns::state_machine_replication::rules::{Round, majority};
use crate::patterns::state_machine_replication::voters::{Change, Voters};
use crate::patterns::state_machine_replication::{Raft, Replication};
use crate::sim::{LocalTime, NodeId};

// The story's parts. Each has an id, a title, and a hint on how to trigger it. The hint is shown
// when the part did not occur. A part with an empty hint is listed only in runs in which it occurs.

pub const PARTS: &[Phrase] = &[
    phrase("factory", "A factory machine", ""),
    phrase("stands", "An election timer runs out", ""),
    phrase(
        "leads",
        "A leader is elected",
        "It takes a majority of nodes that can reach each other.",
    ),
    phrase("reading", "A sensor sends a reading", "Ask a sensor to send a reading."),
    phrase(
        "appends",
        "The leader appends it to its log",
        "It takes a request that reaches the leader.",
    ),
    phrase("commits", "The entry is committed", "It takes a request that a majority has on disk."),
    phrase(
        "applied",
        "Every node applies it",
        "It takes a moment at which all running nodes have applied the same request.",
    ),
    phrase("alert", "A sensor sends an alert", "Ask a sensor to send a high temperature alert."),
    phrase("order", "Two requests arrive together", ""),
    phrase("stops", "A node shuts the machine down", "It takes an alert that a node applies."),
    phrase(
        "all-stopped",
        "Every node has applied an alert",
        "It takes a moment at which all nodes are running and have applied an alert.",
    ),
    phrase("apart", "Some nodes act and others do not", ""),
    phrase("no-winner", "A candidate does not win", ""),
    phrase("rejected", "A vote is denied", ""),
    phrase("steps-down", "A leader steps down", ""),
    phrase("deposed", "A leader that others follow is deposed", ""),
    phrase("lacks", "A follower lacks an entry", ""),
    phrase("cut", "Entries are replaced", ""),
    phrase("old-term", "A majority has an entry of an earlier term", ""),
    phrase("snapshot", "A node takes a snapshot", ""),
    phrase("installed", "A node is sent a snapshot", ""),
    phrase(
        "crash",
        "A node crashes",
        "Crash a node other than the leader to see what the rest do without it.",
    ),
    phrase("too-few", "Too few nodes are left", ""),
    phrase(
        "restart",
        "The crashed node restarts",
        "Crash a node and restart it to see what it still knows.",
    ),
    phrase(
        "caught-up",
        "The restarted node is up to date",
        "It takes a node that missed messages while it was down, and a leader that sends them \
         again.",
    ),
    phrase("unreadable", "A log cannot be read", ""),
    phrase("complete", "A lost log is complete again", ""),
    phrase("repeated", "A request comes a second time", ""),
    phrase(
        "broken-rule",
        "A guarantee breaks",
        "It takes a moment at which the missing rule matters.",
    ),
    phrase(
        "published",
        "The change is published",
        "It takes a change, such as a shutdown, that a leader gets to the event stream.",
    ),
    phrase(
        "taken",
        "A subscriber gets the event",
        "It takes an event, such as a shutdown, that the event stream gets to a subscriber.",
    ),
    phrase(
        "read",
        "The operator checks the machine",
        "Ask the operator to read the machine's state.",
    ),
    phrase("two-answers", "One question gets two answers", ""),
    phrase("copies", "A new node copies the log", ""),
    phrase("voters", "The set of voters changes", ""),
    phrase("removed", "A node is removed", ""),
    phrase("lease", "The leader has a lease", ""),
    phrase("late-lease", "A former leader answers a read", ""),
    phrase(
        "leader-crash",
        "The leader crashes",
        "To see who takes over, crash the leader while the others are a majority.",
    ),
    phrase("takes-over", "A new leader takes over", ""),
    phrase("goes-on", "The new leader commits a request", ""),
    phrase("figure-8-a", "Figure 8 (a): an entry reaches two disks", ""),
    phrase("figure-8-b", "Figure 8 (b): another leader, another entry", ""),
    phrase("figure-8-c", "Figure 8 (c): a majority has the old entry", ""),
    phrase("figure-8-d", "Figure 8 (d): what becomes of the old entry", ""),
    phrase("figure-8-e", "Figure 8 (e): an entry of the leader's term", ""),
    phrase("figure-8-e-vote", "Figure 8 (e): Node E asks for votes", ""),
    phrase("term-2", "Toward Figure 7: term 2", ""),
    phrase("term-3", "Toward Figure 7: term 3", ""),
    phrase("term-4", "Toward Figure 7: term 4", ""),
    phrase("term-5", "Toward Figure 7: term 5", ""),
    phrase("term-6", "Toward Figure 7: term 6", ""),
    phrase("term-7", "Toward Figure 7: term 7", ""),
    phrase("figure-7", "Figure 7: six logs that differ", ""),
    phrase("figure-7-a", "Figure 7 (a): an entry is missing", ""),
    phrase("figure-7-b", "Figure 7 (b): many entries are missing", ""),
    phrase("figure-7-c", "Figure 7 (c): one entry too many", ""),
    phrase("figure-7-d", "Figure 7 (d): two entries too many", ""),
    phrase("figure-7-e", "Figure 7 (e): some missing, some too many", ""),
    phrase("figure-7-f", "Figure 7 (f): two terms that only it has", ""),
    phrase("figure-7-all", "Figure 7: all logs are equal", ""),
];

// Clauses that are true only in some situations. Each clause's doc comment states the condition
// under which the clause may be shown. Tests check that condition against the actual state.

/// A new leader has received the stated number of votes. More nodes may have voted for it.
pub const COUNTED: &str = "has counted the votes of";
/// Each vote was on its voter's disk before it was counted.
pub const VOTES_ON_DISK: &str = "each saved on disk first";
/// A new leader appends a no-op.
pub const EMPTY_ENTRY: &str = "begins the term with an empty entry, a no-op";
/// An entry has just been appended and is not applied yet.
pub const NOT_APPLIED: &str = "No node acts on it yet.";
/// A leader that is the only voter has committed the entry.
pub const ALONE: &str = "No other node votes, so the entry is committed at once.";
/// Every later leader has the committed entry.
pub const STAYS: &str = "Only a node that has it can win a later term";
/// The election restriction protects committed entries.
pub const KEEPS_COMMITTED: &str = "This rule keeps committed entries from being lost";
/// The alert that a node applies is committed.
pub const ALERT_IS_COMMITTED: &str = "the alert, is committed";
/// The published change is committed.
pub const CHANGE_IS_COMMITTED: &str = "The entry is committed, so the leader publishes";
/// A crashed node's term, vote and log are all on disk.
pub const ALL_SAFE: &str = "Its term, vote and log are safe on disk";
/// A crashed node's log is on disk.
pub const LOG_SAFE: &str = "Its log is safe on disk";
/// A majority confirmed the leader before it answered a read.
pub const CONFIRMED: &str = "after a majority had confirmed that it was still the leader";
/// None of the truncated entries was committed.
pub const NEVER_COMMITTED: &str = "not committed, so no answer to a client is taken back";
/// The truncated entries may have been applied.
pub const APPLIED_ALREADY: &str = "here a node applies entries without waiting for that";
/// All running nodes have the same state.
pub const SAME_STATE: &str = "The same log in the same order has led to the same state.";
/// All running nodes know how far the log is committed.
pub const COMMIT_IS_KNOWN: &str = "With its next messages the leader tells the others how far the \
                        log is committed.";
/// The machine has the same status on all running nodes.
pub const EVERYWHERE: &str = ", as on every other running node";
/// A new leader has every committed entry.
pub const NOTHING_LOST: &str = "So every request that was answered is still there.";
/// A restarted node does not know what is committed.
pub const DOES_NOT_KNOW: &str = "does not know yet which entries are committed";
/// The reply comes from the session table.
pub const REPEATS: &str = "repeats the answer that it gave then";
/// The snapshot includes the session table.
pub const WITH_SESSIONS: &str = "The number of each client's last request is part of the state, so \
                                 that a repeated request is still recognized.";
/// PreVote would have prevented the disruption.
pub const WITH_PREVOTE: &str = "With PreVote, a node asks the others before it begins a new term.";
/// One rule is switched off.
pub const RULE_IS_OFF: &str = "A rule is off here";
/// Several rules are switched off.
pub const RULES_ARE_OFF: &str = "Several rules are off here";
/// Enough voters are working, and one of them is connected to a majority.
pub const MAJORITY_LEFT: &str = "which is still a majority";
/// Enough voters are working, but a partition separates them.
pub const SEPARATED: &str = "but none of them can reach a majority";
/// Too few voters are working.
pub const TOO_FEW: &str = "but an election or a commit needs";

const HAS: [&str; 2] = ["has", "have"];
const IS: [&str; 2] = ["is", "are"];

// Elections.

pub fn factory(raft: &Raft) -> String {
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
             order, and a leader decides that order. There is no leader yet, so each node waits \
             for one until its election timeout ends."
        ),
    }
}

/// The way in which a node starts its campaign.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum CampaignStart {
    /// It is the only node.
    Alone,
    /// It is the only voter.
    OnlyVoter,
    /// It runs a PreVote round first.
    PreVote,
    /// It requests votes immediately.
    AtOnce,
}

pub fn campaigns(who: NodeId, term: u32, how: CampaignStart) -> String {
    let who = node(who);
    let waited = format!("{who} has not heard from a leader for a whole election timeout.");
    match how {
        CampaignStart::Alone => format!("{waited} There is no other node, so it elects itself."),
        CampaignStart::OnlyVoter => format!("{waited} No other node votes, so it elects itself."),
        CampaignStart::PreVote => format!(
            "{waited} Every election begins a new term, here term {term}. Before that, {who} asks \
             the others whether they would vote for it. This trial round (PreVote) changes no \
             term, so it cannot disturb a working leader."
        ),
        CampaignStart::AtOnce => format!(
            "{waited} Every election begins a new term, so {who} enters term {term}, votes for \
             itself and asks the others for their votes."
        ),
    }
}

pub fn leads(
    who: NodeId,
    term: u32,
    (votes, cluster): (usize, Cluster),
    on_disk: bool,
    empty_entry: bool,
) -> String {
    let (who, voters) = (node(who), cluster.of(votes));
    let elected = match (cluster.size, on_disk) {
        (1, _) => format!("The vote of {voters} is a majority, so {who} leads term {term}."),
        (_, true) => format!("{who} {COUNTED} {voters}, {VOTES_ON_DISK}, so it leads term {term}."),
        (_, false) => format!(
            "{who} {COUNTED} {voters}, so it leads term {term}. No node had to save its vote first."
        ),
    };
    match empty_entry {
        true => format!("{elected} It {EMPTY_ENTRY}."),
        false => elected,
    }
}

/// The way in which a candidacy fails.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum NoWinner {
    /// The candidate's election timeout expired.
    TimedOut,
    /// The voters that have not rejected the candidate can no longer form a majority.
    Outvoted,
}

/// The voters that have refused a candidate, by reason.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Refusals {
    /// They had voted for another candidate, perhaps for themselves.
    pub voted: Vec<NodeId>,
    /// They found the candidate's log not up to date.
    pub log_behind: Vec<NodeId>,
}

pub fn no_winner(who: NodeId, term: u32, how: NoWinner, refusals: &Refusals) -> String {
    let who = node(who);
    let mut text = match how {
        NoWinner::TimedOut => format!(
            "{who} has not received the votes of a majority for term {term} within its election \
             timeout."
        ),
        NoWinner::Outvoted => format!("{who} can no longer get a majority for term {term}."),
    };
    if !refusals.voted.is_empty() {
        let voters = names(&refusals.voted);
        text += &format!(" {voters} had already voted for another candidate in that term.");
    }
    if !refusals.log_behind.is_empty() {
        let voters = names(&refusals.log_behind);
        text += &format!(" {voters} rejected {who} because its log is not up to date.");
    }
    text
}

/// Lists nodes: "Node A", "Nodes A, B and D".
fn names(ids: &[NodeId]) -> String {
    nodes(ids.iter().fold(Voters::default(), |all, id| all.after(Change::Add(*id))))
}

/// The reason why a voter refuses a candidate.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum RefusalReason {
    /// The voter is in a later term.
    LaterTerm,
    /// The voter is a leader.
    Leads,
    /// The voter has heard from a leader recently.
    HearsLeader,
    /// The voter has just restarted.
    Restarted,
    /// The voter has voted for this node, which may be itself.
    Voted(NodeId),
    /// The voter's log is more up to date, and the rules that protect committed entries are on.
    LogBehind,
    /// The voter's log is more up to date, but a rule that protects committed entries is off.
    LogBehindOnly,
    /// The log that the voter lost was more up to date.
    LostLogAhead,
}

/// Narrates that `who` refuses `candidate` a vote or PreVote for `term`.
pub fn rejected(
    who: NodeId,
    candidate: NodeId,
    (term, round): (u32, Round),
    why: RefusalReason,
) -> String {
    let behind = "its own log is more up to date: the last entry is of a later term, or further on \
                  in the same term";
    let because = match why {
        RefusalReason::LaterTerm => format!("it is in a later term than {term}"),
        RefusalReason::Leads => "it is a leader itself".to_string(),
        RefusalReason::HearsLeader => {
            "it has heard from a leader within the shortest election timeout".to_string()
        }
        RefusalReason::LostLogAhead => "the log that it has lost was more up to date".to_string(),
        RefusalReason::Restarted => {
            "it has just restarted, and a leader that it heard before may rely on it".to_string()
        }
        RefusalReason::Voted(other) => {
            let other = if other == who { "itself".to_string() } else { node(other) };
            format!("it has given its one vote of term {term} to {other}")
        }
        RefusalReason::LogBehind => format!("{behind}. {KEEPS_COMMITTED}"),
        RefusalReason::LogBehindOnly => behind.to_string(),
    };
    let (who, candidate) = (node(who), node(candidate));
    match round {
        Round::Pre => format!(
            "{candidate} asks whether {who} would vote for it. {who} would not, because {because}."
        ),
        Round::Real => format!("{who} does not vote for {candidate}, because {because}."),
    }
}

/// The reason why a leader steps down.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum StepDownReason {
    /// It has not heard from a majority.
    NoQuorum,
    /// Another node leads the same term.
    SameTerm,
    /// It has seen a higher term.
    LaterTerm,
    /// It is no longer a voter.
    Removed,
}

pub fn steps_down(who: NodeId, term: u32, why: StepDownReason) -> String {
    let because = match why {
        StepDownReason::NoQuorum => {
            "no majority has answered it for an election timeout. Without a majority it cannot \
             commit anything"
        }
        StepDownReason::SameTerm => "another node leads the same term, which must never happen",
        StepDownReason::LaterTerm => {
            "a message comes from a later term, and a leader gives way to that"
        }
        StepDownReason::Removed => {
            "it does not vote any longer. It has led until the entry that says so was committed"
        }
    };
    format!("{} no longer leads term {term}, because {because}.", node(who))
}

pub fn deposed(who: NodeId, term: u32, followers: usize) -> String {
    let follow = match followers {
        1 => "1 node still follows".to_string(),
        _ => format!("{followers} nodes still follow"),
    };
    format!(
        "{follow} {}, but a message with a later term ends its term {term}. \
         {WITH_PREVOTE}",
        node(who)
    )
}

// Requests.

/// A client's behavior when a request is not answered.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum RetryPolicy {
    /// It retries, and the nodes detect the duplicate.
    Deduplicated,
    /// It retries, and the nodes do not detect the duplicate.
    NotDeduplicated,
    /// It does not retry.
    Never,
}

pub fn reading(sensor: &str, action: Action, number: u32, retry_policy: RetryPolicy) -> String {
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

/// The state of an entry after the step that appends it.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum AppendOutcome {
    /// It is waiting to be committed.
    NotApplied,
    /// The only voter has committed and applied it.
    Alone,
    /// It is applied without being committed.
    AtOnce,
}

/// Narrates that the leader `who` appends the request `action` at `index`. It sends the entry to
/// `receivers`. `others` is the number of servers besides the leader.
pub fn appends(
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

pub fn order(
    who: NodeId,
    (first, sensor): (Action, &str),
    (action, other): (Action, &str),
    index: u32,
) -> String {
    format!(
        "“{action}” from {other} reaches {} while “{first}” from {sensor} is not committed yet. \
         The leader's log fixes their order: entry {}, then entry {index}. A node applies \
         committed entries in the order of its log.",
        node(who),
        index - 1
    )
}

/// The basis on which a leader commits an entry.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum CommitBasis {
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

pub fn commits(who: NodeId, index: u32, cluster: Cluster, basis: CommitBasis) -> String {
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
             committed. {STAYS}: every majority includes a node with this entry, which rejects \
             candidates whose logs are behind.",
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
pub fn applied(count: usize, client: &str, number: u32, knows_commit: bool, same: bool) -> String {
    let prefix = if knows_commit { format!("{COMMIT_IS_KNOWN} ") } else { String::new() };
    let same = if same { format!(" {SAME_STATE}") } else { String::new() };
    let all = if count == 2 { "both".to_string() } else { format!("all {count}") };
    format!("{prefix}Now {all} running nodes have applied request #{number} of {client}.{same}")
}

/// The recipients of a sensor's request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Recipients {
    /// The current leader.
    Leader(NodeId),
    /// A stale leader, which does not know that a later term has a leader.
    FormerLeader(NodeId),
    /// A node that is not a leader.
    Other(NodeId),
    /// Without replication: the nodes that listen to the sensor.
    Listeners(Vec<NodeId>),
}

pub fn alert(sensor: &str, recipients: &Recipients, up: usize, cluster: Cluster) -> String {
    let to = match recipients {
        Recipients::Leader(who) => format!("an alert to {}, the leader.", node(*who)),
        Recipients::FormerLeader(who) => {
            format!("an alert to {}, the leader of an earlier term.", node(*who))
        }
        Recipients::Other(who) => format!("an alert to {}, which does not lead now.", node(*who)),
        Recipients::Listeners(all) => match all.as_slice() {
            [] => "an alert, but no node listens to this sensor.".to_string(),
            [one] => format!("an alert. Only {} listens to this sensor.", node(*one)),
            many => {
                let names: Vec<String> = many.iter().map(|id| node(*id)).collect();
                format!("an alert. {} listen to this sensor.", listed(&names))
            }
        },
    };
    let up = capitalize(&cluster.subject(up, IS));
    format!("{sensor} measures a dangerous temperature and sends {to} {up} running.")
}

/// The reason why a node applies an alert.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum ShutdownReason {
    /// The alert is committed.
    Committed,
    /// The alert is in the node's log, but not known to be committed.
    Logged,
    /// The node received the alert directly, without replication.
    Heard,
}

pub fn stops(who: NodeId, index: u32, why: ShutdownReason) -> String {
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
pub enum AllStopped {
    /// They applied an alert at the same log index.
    SameIndex,
    /// They applied alerts at different log indexes.
    DifferentIndexes,
    /// Without replication, each acted on its own sensor's alert.
    Independently,
}

pub fn all_stopped(Cluster { size, noun }: Cluster, how: AllStopped) -> String {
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

/// Narrates that only some nodes have acted: `stopped` of the `running` nodes have shut the machine
/// down, and `missed` nodes never received the alert because they listen to other sensors.
pub fn diverged(stopped: usize, running: usize, missed: usize) -> String {
    let others = match missed {
        0 => String::new(),
        1 => " 1 node never heard the alert, because it listens to another sensor.".to_string(),
        _ => {
            format!(" {missed} nodes never heard the alert, because they listen to another sensor.")
        }
    };
    let have = Cluster { size: running, noun: "running node" }.subject(stopped, HAS);
    format!("{} shut the machine down.{others}", capitalize(&have))
}

/// The way in which a read was served.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum ReadMethod {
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

pub fn read(status: Status, by: NodeId, how: ReadMethod) -> String {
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

/// Narrates a new lease, which expires at `until` on the leader's clock.
pub fn lease(who: NodeId, until: LocalTime) -> String {
    let who = node(who);
    format!(
        "A majority has just answered {who}. Nodes that hear a leader vote for no other one for a \
         while, so {who} has a lease until {until} on its own clock. While it lasts, {who} may \
         answer reads without asking them."
    )
}

/// Narrates a lease read by a former leader. `ppm` is the rate of its clock, and `status` is the
/// machine's status on the new leader.
pub fn late_lease(
    (who, ppm): (NodeId, u32),
    (leader, term): (NodeId, u32),
    status: Status,
) -> String {
    let (who, leader) = (node(who), node(leader));
    let slow = match ppm {
        ..1_000_000 => format!(", which runs at {}%,", f64::from(ppm) / 10_000.0),
        _ => String::new(),
    };
    format!(
        "By its own clock{slow} {who} still has a lease, so it answers a read without asking the \
         others. But {leader} already leads term {term}, and there the machine is {status}. The \
         answer misses whatever {leader} has committed in that term."
    )
}

/// Narrates two conflicting replies to one request. `first` and `then` describe how each reply
/// differs from the other.
pub fn two_answers(who: &str, first: &str, by: NodeId, then: &str) -> String {
    format!(
        "{who} asked once and got two answers. The first was “{first}”, and {} says “{then}”. \
         There is one machine, but each node knows only the requests that have reached it.",
        node(by)
    )
}

/// The relation between a published change and the commit of its entry.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum PublishTiming {
    /// The leader has waited for the commit.
    AfterCommit,
    /// The entry happens to be committed, but the rule that makes leaders wait for the commit is
    /// off.
    Regardless,
    /// The entry is not committed.
    Uncommitted,
}

pub fn published(number: u32, status: Status, how: PublishTiming) -> String {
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

pub fn consumed(who: &str, number: u32, item: Item) -> String {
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

pub fn duplicate_request(who: NodeId, action: Action, how: Duplicate) -> String {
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

// Membership changes.

/// Narrates the start of a learner's catch-up. `last` is the leader's last log index.
pub fn catch_up(new: NodeId, leader: NodeId, last: u32) -> String {
    let (new, leader) = (node(new), node(leader));
    let extent =
        if last == 0 { "which is empty".to_string() } else { format!("up to entry {last}") };
    format!(
        "{leader} is asked to add {new}, and first sends it the log, {extent}. A voter that lacks \
         the log would count for a majority, but could not acknowledge a new entry."
    )
}

/// Narrates that the leader has appended the configuration `voters` at `index`.
pub fn voters(leader: NodeId, voters: Voters, index: u32) -> String {
    let needs = match (voters.majority(), voters.count()) {
        (_, 1) => "the one node in it".to_string(),
        (needed, count) => format!("{needed} of its {count} nodes"),
    };
    format!(
        "{} appends the new set of voters as entry {index}: {}. A node uses the \
         last set in its log, committed or not. So this entry needs {needs} already.",
        node(leader),
        nodes(voters)
    )
}

/// Narrates that the leader has appended a configuration at `index` that removes the node
/// `removed_node`.
pub fn removed(leader: NodeId, removed_node: NodeId, voters: Voters, index: u32) -> String {
    let (whom, then) = match leader == removed_node {
        true => (
            "itself".to_string(),
            "It no longer counts its own disk, and has to step down once this entry is committed."
                .to_string(),
        ),
        false => (
            node(removed_node),
            format!("The leader stops sending its log to {}.", node(removed_node)),
        ),
    };
    let vote = if voters.count() == 1 { "votes" } else { "vote" };
    format!(
        "{} removes {whom}: entry {index} says that now {} {vote}. {then}",
        node(leader),
        nodes(voters)
    )
}

// Logs.

/// Narrates that `who` rejects a message because it lacks the entry `at`. `hint` is the last index
/// at which the logs may match, or 0. `is_in_flight` says whether the missing entry is in flight.
pub fn mismatch(who: NodeId, at: Position, hint: u32, is_in_flight: bool) -> String {
    let (who, Position { term, index }) = (node(who), at);
    let but = if is_in_flight { "that entry is still on its way" } else { "it does not" };
    let then = match hint {
        0 => " and cannot name any entry that may match".to_string(),
        _ => format!(
            " and names entry {hint} as the last that may match, so that the leader knows where to \
             resume"
        ),
    };
    format!(
        "The leader's message assumes that {who} has entry {index} of term {term}, but {but}. \
         {who} rejects the message{then}."
    )
}

/// The consequence of truncating entries.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum TruncationEffect {
    /// No truncated entry was committed.
    Uncommitted,
    /// None of the truncated entries was committed. Nodes may still have applied them, because in
    /// this run nodes do not wait for the commit.
    Applied,
    /// At least one truncated entry was committed.
    Committed,
    /// Nodes have disagreed on what is committed.
    Disputed,
}

/// Narrates a truncation. `replaced` is `true` if the leader has other entries at the truncated
/// indexes, and `false` if the leader's message ends before those indexes.
pub fn truncation(
    who: NodeId,
    count: usize,
    from: u32,
    replaced: bool,
    effect: TruncationEffect,
) -> String {
    let because = match replaced {
        true => "because the leader has other entries there",
        false => "because the leader's message ends before them",
    };
    let (they, were) = if count == 1 { ("It", "was") } else { ("They", "were") };
    let effect = match effect {
        TruncationEffect::Uncommitted => format!("{they} {were} {NEVER_COMMITTED}."),
        TruncationEffect::Applied => format!("{they} {were} not committed, but {APPLIED_ALREADY}."),
        TruncationEffect::Disputed => {
            "The nodes have already disagreed on which entries count.".to_string()
        }
        TruncationEffect::Committed if count == 1 => {
            "It was committed, so it must never be removed.".to_string()
        }
        TruncationEffect::Committed => {
            "A committed entry is among them, and that must never be removed.".to_string()
        }
    };
    format!(
        "{} removes {} from its log, from entry {from} on, {because}. {effect}",
        node(who),
        entries(count)
    )
}

pub fn old_term(
    who: NodeId,
    term: u32,
    entry: Position,
    (have, cluster): (usize, Cluster),
) -> String {
    format!(
        "{} entry {}, of term {}. {} leads term {term} and does not commit it by counting copies, \
         because a majority alone does not always protect an entry of an earlier term. It needs an \
         entry of its own term for that.",
        capitalize(&cluster.subject(have, HAS)),
        entry.index,
        entry.term,
        node(who)
    )
}

pub fn snapshot(who: NodeId, index: u32, keeps_sessions: bool) -> String {
    let sessions = if keeps_sessions { format!(" {WITH_SESSIONS}") } else { String::new() };
    format!(
        "{} saves a snapshot of its state and discards the log up to entry {index}.{sessions}",
        node(who)
    )
}

pub fn installed(who: NodeId, index: u32) -> String {
    format!(
        "The leader no longer has the entries that it would send next. {} installs its snapshot as \
         of entry {index} instead.",
        node(who)
    )
}

// Crashes.

/// The part of a log that is on disk.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum LogOnDisk {
    /// The whole log.
    Whole,
    /// The entries up to this index.
    UpTo(u32),
    /// The disk is damaged.
    Damaged,
}

/// The state that survives a node's crash.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct OnDisk {
    /// The term on disk, if it differs from the term in memory.
    pub old_term: Option<u32>,
    /// Whether the vote is on disk.
    pub has_vote: bool,
    /// The part of the log that is on disk.
    pub log: LogOnDisk,
}

/// The nodes that remain after a crash. Each variant's number counts the voters that are running
/// and not waiting for repair.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Survivors {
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
pub fn crash(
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
pub enum InheritedEntries {
    /// It has every committed entry, and no uncommitted request was answered.
    Everything,
    /// It has every committed entry, but an uncommitted request may have been answered.
    Committed,
    /// It lacks a committed entry.
    NotAll,
}

/// Narrates a leader change. `committed` is the number of entries committed before it.
pub fn takes_over(who: NodeId, term: u32, committed: usize, inherited: InheritedEntries) -> String {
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

/// Narrates a new leader's commit. `unresponsive` is the node that the client tried first, if it
/// never replied.
pub fn new_leader_commits(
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

pub fn too_few(who: NodeId, up: usize, cluster: Cluster) -> String {
    format!("{} crashes, too. {}", node(who), describe_survivors(Survivors::TooFew(up), cluster))
}

/// The way in which a restarted node replays its log.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum ReplayMode {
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
pub fn restart(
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
pub enum CaughtUp {
    /// It received the missing entries.
    ByLog,
    /// It installed a snapshot.
    BySnapshot,
}

pub fn caught_up(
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

pub fn unreadable(who: NodeId, number: u32, replication: Replication) -> String {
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

pub fn log_restored(who: NodeId) -> String {
    format!(
        "{} has a new disk, and its log is now as up to date as the one that it lost. The loss no \
         longer keeps it from becoming a candidate.",
        node(who)
    )
}

/// Narrates a violation of `guarantee`. `effects` describes the nodes' behavior for each disabled
/// rule.
pub fn broken_rule(guarantee: &str, why: &str, effects: &[&str]) -> String {
    let off = if effects.len() > 1 { RULES_ARE_OFF } else { RULE_IS_OFF };
    format!("“{guarantee}” breaks: {why}. {off}: {}.", listed(effects))
}

// Figures 7 and 8 of the Raft paper.

pub const FIGURE_8_A: &str = "\
Servers S1 to S5 of the figure are Nodes A to E. Node A led term 2 and crashes. Its entry 2 is on \
two disks of five, its own and that of Node B, so it is not committed.";
pub const FIGURE_8_B: &str = "\
Nodes C, D and E never had that entry, so C and D could vote for E. It led term 3 and crashes, \
too. It leaves another entry 2, of term 3, on its own disk alone.";

pub fn figure_8_c(have: usize) -> String {
    format!(
        "Node A is back, leads term 4 and goes on sending its log. Entry 2, of term 2, is now on \
         {have} disks of five. What if A crashes at this moment? Panel (d) has the answer. And if \
         its entry of term 4 comes as far first? That is panel (e)."
    )
}

pub fn figure_8_d(have: usize, was_committed: bool) -> String {
    let lost = match was_committed {
        true => "Node A had counted that one as committed, and it is lost.",
        false => "No node had counted that one as committed, so nothing is lost.",
    };
    format!(
        "Node E leads term 5, because its last entry was of term 3 and those of its voters were of \
         term 2. Its own entry 2 is now on {have} disks, in place of the old one. {lost}"
    )
}

pub fn figure_8_e(have: usize) -> String {
    format!(
        "Entry 3, of term 4, is on {have} disks of five, and with it the old entry 2. The last \
         entry of Node E is of term 3, so none of these nodes votes for it. What they have can no \
         longer be replaced, and Node A may commit both."
    )
}

pub fn figure_8_e_vote(who: NodeId, term: u32) -> String {
    format!(
        "Node E asks for votes in term {term}. {} rejects it: its own last entry is of term 4, and \
         that of Node E of term 3.",
        node(who)
    )
}

/// Narrates a leader's crash in Figure 7. `appended` is the number of entries that the leader
/// appended in its term. `committed` is how many of them are committed, and `alone` is how many are
/// only on the leader's own disk.
pub fn figure_7_crash(
    who: NodeId,
    term: u32,
    appended: usize,
    committed: usize,
    alone: usize,
) -> String {
    let of_them = match (appended, committed) {
        (1, 0) => "It is not committed".to_string(),
        (1, _) => "It is committed".to_string(),
        (_, 0) => "None of them is committed".to_string(),
        (all, some) if all == some => "All of them are committed".to_string(),
        (_, 1) => "1 of them is committed".to_string(),
        (_, some) => format!("{some} of them are committed"),
    };
    let alone = match alone {
        0 => String::new(),
        all if all == appended => ", and no other node has any".to_string(),
        1 => ", and no other node has the last one".to_string(),
        some => format!(", and no other node has the last {some}"),
    };
    format!(
        "{} led term {term}, appended {} and crashes. {of_them}{alone}.",
        node(who),
        entries(appended)
    )
}

pub const FIGURE_7: &str = "\
Node G leads term 8. The logs (a) to (f) of the figure are those of Nodes A to F: (a) and (b) lack \
entries that G has, (c) and (d) have entries that G lacks, and (e) and (f) both. G knows nothing \
of that yet.";
pub const FIGURE_7_ALL: &str = "\
All seven disks have the first entry of term 8 at index 11. So they have the same entries before \
it, too: a follower takes an entry only if it has the one before.";

/// Narrates the repair of a log in Figure 7. `rejected` is the number of messages that the follower
/// `who` has rejected. The follower now truncates `count` entries, whose terms are `terms`, and
/// appends the entries `first` to `last`.
pub fn figure_7_repair(
    who: NodeId,
    rejected: usize,
    (count, terms): (usize, &[u32]),
    [first, last]: [u32; 2],
) -> String {
    let asked = match rejected {
        0 => "has the entry before those that the leader sends",
        1 => "rejected one message and named the last entry that may match",
        _ => "rejected several messages and each time named the last entry that may match",
    };
    let terms: Vec<String> = terms.iter().map(u32::to_string).collect();
    let term = if terms.len() == 1 { "term" } else { "terms" };
    let cut = match count {
        0 => String::new(),
        _ => format!("cuts off {}, of {term} {}, and ", entries(count), listed(&terms)),
    };
    let appended = match first == last {
        true => format!("entry {first}"),
        false => format!("entries {first} to {last}"),
    };
    format!("{} {asked}. Now it {cut}appends {appended}.", node(who))
}

// Questions. The order of the answers matters, because the `story` module identifies the right one
// by its index.

pub const ELECTION_QUESTION: Question = (
    "This node's timer ran out first. How will the election end?",
    &["This node wins", "Another node wins", "A candidate times out without a majority"],
);

pub const APPLY_TIME_QUESTION: Question = (
    "When will the leader act on this entry?",
    &["At once", "When a majority has it on disk", "When every node has it on disk"],
);

pub const APPLIED_COUNT_QUESTION: Question = (
    "The sensor will get an answer. How many running nodes will have applied the alert by then?",
    &["None", "Some", "All"],
);

pub const CATCH_UP_QUESTION: Question = (
    "How will the restarted node catch up?",
    &[
        "From its log and the entries it is sent",
        "From a copy of the leader's state",
        "It will not",
    ],
);

pub const SURVIVAL_QUESTION: Question = (
    "The leader has crashed. Which of the committed entries will the next leader have?",
    &["All of them", "Only some of them", "None of them"],
);
