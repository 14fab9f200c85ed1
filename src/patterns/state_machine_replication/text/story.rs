//! The story: what each part is called and says, and what it asks.

use super::{Cluster, entries, node, nodes};
use crate::lesson::{Phrase, phrase};
use crate::patterns::kit::story::Asked;
use crate::patterns::kit::words::{capital, listed};
use crate::patterns::state_machine_replication::log::Position;
use crate::patterns::state_machine_replication::machine::{Ask, Status};
use crate::patterns::state_machine_replication::message::Item;
use crate::patterns::state_machine_replication::rules::{Round, majority};
use crate::patterns::state_machine_replication::voters::{Change, Voters};
use crate::patterns::state_machine_replication::{Raft, Replication};
use crate::sim::{LocalTime, NodeId};

// A title, and what it takes when the part did not come. Without that the part is listed only in
// runs in which it comes.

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

// Clauses that say how something came about. Each is said only where it is so, and a test holds
// every one against what is the case.

/// So many votes have reached a new leader. More nodes may have voted for it.
pub const COUNTED: &str = "has counted the votes of";
/// Each of these votes was on its voter's disk before it was counted.
pub const VOTES_ON_DISK: &str = "each saved on disk first";
/// What a new leader appends.
pub const EMPTY_ENTRY: &str = "begins the term with an empty entry, a no-op";
/// An entry has just been appended.
pub const NOT_APPLIED: &str = "No node acts on it yet.";
/// A leader without others has committed it.
pub const ALONE: &str = "No other node votes, so the entry is committed at once.";
/// What a committed entry means for later leaders.
pub const STAYS: &str = "Only a node that has it can win a later term";
/// What a voter that compares logs brings about.
pub const KEEPS_COMMITTED: &str = "This rule keeps committed entries from being lost";
/// An alert that a node applies is committed.
pub const ALERT_IS_COMMITTED: &str = "the alert, is committed";
/// A change that is published is committed.
pub const CHANGE_IS_COMMITTED: &str = "The entry is committed, so the leader publishes";
/// Everything of a crashed node but its memory is on its disk.
pub const ALL_SAFE: &str = "Its term, vote and log are safe on disk";
/// The same of its log alone.
pub const LOG_SAFE: &str = "Its log is safe on disk";
/// A leader has heard from a majority before it answered a read.
pub const CONFIRMED: &str = "after a majority had confirmed that it was still the leader";
/// None of the entries that were cut off was committed.
pub const NEVER_COMMITTED: &str = "not committed, so no answer to a client is taken back";
/// Entries that are cut off may have been applied.
pub const APPLIED_ALREADY: &str = "here a node applies entries without waiting for that";
/// All nodes that run have the same state.
pub const SAME_STATE: &str = "The same log in the same order has led to the same state.";
/// All nodes that run know how far the log is committed.
pub const TOLD: &str = "With its next messages the leader tells the others how far the log is \
                        committed.";
/// All nodes that run have the machine do the same.
pub const EVERYWHERE: &str = ", as on every other running node";
/// A new leader has everything that was committed.
pub const NOTHING_LOST: &str = "So every request that was answered is still there.";
/// A restarted node does not know what is committed.
pub const DOES_NOT_KNOW: &str = "does not know yet which entries are committed";
/// The session table answers.
pub const REPEATS: &str = "repeats the answer that it gave then";
/// The session table is a part of a snapshot.
pub const WITH_SESSIONS: &str = "The number of each client's last request is part of the state, so \
                                 that a repeated request is still recognized.";
/// What would have prevented it.
pub const WITH_PREVOTE: &str = "With PreVote, a node asks the others before it begins a new term.";
/// The algorithm does not run whole.
pub const RULE_IS_OFF: &str = "A rule is off here";
/// The same of several rules.
pub const RULES_ARE_OFF: &str = "Several rules are off here";
/// Enough voters work, and one of them is connected to a majority.
pub const MAJORITY_LEFT: &str = "which is still a majority";
/// Enough voters work, but the network separates them.
pub const SEPARATED: &str = "but none of them can reach a majority";
/// Too few voters work.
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

/// How a node stands for election.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Stands {
    /// It is the only node.
    Alone,
    /// It is the only one that votes.
    OnlyVoter,
    /// It first asks whether it could win.
    AsksFirst,
    /// It asks for votes at once.
    AtOnce,
}

pub fn stands(who: NodeId, term: u32, how: Stands) -> String {
    let who = node(who);
    let waited = format!("{who} has not heard from a leader for a whole election timeout.");
    match how {
        Stands::Alone => format!("{waited} There is no other node, so it elects itself."),
        Stands::OnlyVoter => format!("{waited} No other node votes, so it elects itself."),
        Stands::AsksFirst => format!(
            "{waited} Every election begins a new term, here term {term}. Before that, {who} asks \
             the others whether they would vote for it. This trial round (PreVote) changes no \
             term, so it cannot disturb a working leader."
        ),
        Stands::AtOnce => format!(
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

/// How a candidacy ends without a win.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum NoWinner {
    /// The candidate's election timeout is over.
    TimedOut,
    /// The voters that have not rejected it can no longer form a majority.
    Outvoted,
}

/// The voters that have refused a candidate, by reason.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Refused {
    /// They had voted for another candidate, perhaps for themselves.
    pub voted: Vec<NodeId>,
    /// They found the candidate's log not up to date.
    pub log_behind: Vec<NodeId>,
}

pub fn no_winner(who: NodeId, term: u32, how: NoWinner, refused: &Refused) -> String {
    let who = node(who);
    let mut text = match how {
        NoWinner::TimedOut => format!(
            "{who} has not received the votes of a majority for term {term} within its election \
             timeout."
        ),
        NoWinner::Outvoted => format!("{who} can no longer get a majority for term {term}."),
    };
    if !refused.voted.is_empty() {
        let voters = names(&refused.voted);
        text += &format!(" {voters} had already voted for another candidate in that term.");
    }
    if !refused.log_behind.is_empty() {
        let voters = names(&refused.log_behind);
        text += &format!(" {voters} rejected {who} because its log is not up to date.");
    }
    text
}

/// "Node A", "Nodes A, B and D".
fn names(ids: &[NodeId]) -> String {
    nodes(ids.iter().fold(Voters::default(), |all, id| all.after(Change::Add(*id))))
}

/// Why a node does not vote for a candidate.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Rejects {
    /// It is in a later term.
    LaterTerm,
    /// It is a leader.
    Leads,
    /// It hears a leader.
    HearsLeader,
    /// It has just restarted.
    Restarted,
    /// It has voted for this node, perhaps for itself.
    Voted(NodeId),
    /// Its log is more up to date, and all nodes keep what is committed.
    LogBehind,
    /// Its log is more up to date, and a rule is off.
    LogBehindOnly,
    /// The log that it has lost was more up to date.
    LostLogAhead,
}

/// The candidate asks for a vote in this term, or beforehand whether it would get one.
pub fn rejected(
    who: NodeId,
    candidate: NodeId,
    (term, round): (u32, Round),
    why: Rejects,
) -> String {
    let behind = "its own log is more up to date: the last entry is of a later term, or further on \
                  in the same term";
    let because = match why {
        Rejects::LaterTerm => format!("it is in a later term than {term}"),
        Rejects::Leads => "it is a leader itself".to_string(),
        Rejects::HearsLeader => {
            "it has heard from a leader within the shortest election timeout".to_string()
        }
        Rejects::LostLogAhead => "the log that it has lost was more up to date".to_string(),
        Rejects::Restarted => {
            "it has just restarted, and a leader that it heard before may rely on it".to_string()
        }
        Rejects::Voted(other) => {
            let other = if other == who { "itself".to_string() } else { node(other) };
            format!("it has given its one vote of term {term} to {other}")
        }
        Rejects::LogBehind => format!("{behind}. {KEEPS_COMMITTED}"),
        Rejects::LogBehindOnly => behind.to_string(),
    };
    let (who, candidate) = (node(who), node(candidate));
    match round {
        Round::Pre => format!(
            "{candidate} asks whether {who} would vote for it. {who} would not, because {because}."
        ),
        Round::Real => format!("{who} does not vote for {candidate}, because {because}."),
    }
}

/// Why a leader no longer leads.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Gone {
    /// No majority has answered it.
    NoQuorum,
    /// Another node leads the same term.
    SameTerm,
    /// It has heard of a later term.
    LaterTerm,
    /// It does not vote any longer.
    Removed,
}

pub fn steps_down(who: NodeId, term: u32, why: Gone) -> String {
    let because = match why {
        Gone::NoQuorum => {
            "no majority has answered it for an election timeout. Without a majority it cannot \
             commit anything"
        }
        Gone::SameTerm => "another node leads the same term, which must never happen",
        Gone::LaterTerm => "a message comes from a later term, and a leader gives way to that",
        Gone::Removed => {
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

/// What a client does with a request that is not answered.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Repeats {
    /// It sends it again, and the nodes recognise it.
    Recognised,
    /// It sends it again, and the nodes do not.
    NotRecognised,
    /// It does not.
    Never,
}

pub fn reading(sensor: &str, ask: Ask, number: u32, repeats: Repeats) -> String {
    let sends = format!("{sensor} sends “{ask}” as its request #{number}");
    match repeats {
        Repeats::Recognised => format!(
            "{sends}. If it has to send the request again it uses the same number, so that the \
             nodes can recognize the repeat."
        ),
        Repeats::NotRecognised => {
            format!("{sends}. If it has to send the request again it uses the same number.")
        }
        Repeats::Never => format!("{sends}, to every node that listens to it."),
    }
}

/// What becomes of an entry in the step in which it is appended.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Fresh {
    /// It waits.
    NotApplied,
    /// The only voter has committed and applied it.
    Alone,
    /// It is applied without being committed.
    AtOnce,
}

/// The leader sends the entry to `receivers`, of so many `others`.
pub fn appends(
    who: NodeId,
    (ask, index): (Ask, u32),
    (receivers, others): (&[NodeId], usize),
    fresh: Fresh,
) -> String {
    let sent = match receivers.len() {
        0 => String::new(),
        all if all == others && all > 1 => " and sends the entry to the other nodes".to_string(),
        _ => format!(" and sends the entry to {}", names(receivers)),
    };
    let then = match fresh {
        Fresh::NotApplied => NOT_APPLIED,
        Fresh::Alone => ALONE,
        Fresh::AtOnce => "It acts on it at once, although it is not committed yet.",
    };
    format!("{} appends “{ask}” to its log as entry {index}{sent}. {then}", node(who))
}

pub fn order(
    who: NodeId,
    (first, sensor): (Ask, &str),
    (ask, other): (Ask, &str),
    index: u32,
) -> String {
    format!(
        "“{ask}” from {other} reaches {} while “{first}” from {sensor} is not committed yet. The \
         leader's log fixes their order: entry {}, then entry {index}. A node applies committed \
         entries in the order of its log.",
        node(who),
        index - 1
    )
}

/// What a leader knows of an entry that it commits.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Commits {
    /// It is the only node.
    Alone,
    /// It is the only one that votes.
    OnlyVoter,
    /// So many have told it that they have the entry, and every later leader has it.
    ForGood(usize),
    /// The same, with a rule off by which that would be so.
    Perhaps(usize),
    /// A majority has said so, and in truth so many disks have it.
    TooEarly(usize),
}

pub fn commits(who: NodeId, index: u32, cluster: Cluster, commits: Commits) -> String {
    let who = node(who);
    match commits {
        Commits::Alone => {
            format!("Entry {index} is on the disk of {who}, the only node, so it is committed.")
        }
        Commits::OnlyVoter => {
            format!(
                "Entry {index} is on the disk of {who}. No other node votes, so that is enough."
            )
        }
        Commits::ForGood(heard) => format!(
            "{who} knows that {} entry {index} on disk. That is a majority, so the entry is \
             committed. {STAYS}: every majority includes a node with this entry, which rejects \
             candidates whose logs are behind.",
            cluster.subject(heard, HAS)
        ),
        Commits::Perhaps(heard) => format!(
            "By the count of {who}, {} entry {index}, so it considers the entry committed. Whether \
             that lasts depends on a rule that is off here.",
            cluster.subject(heard, HAS)
        ),
        Commits::TooEarly(have) => format!(
            "{who} has counted a majority for entry {index} and considers it committed. But {} the \
             entry on disk, which is not a majority.",
            cluster.subject(have, HAS)
        ),
    }
}

/// Whether all know what is committed, and whether all have come to the same state.
pub fn applied(count: usize, client: &str, number: u32, told: bool, same: bool) -> String {
    let told = if told { format!("{TOLD} ") } else { String::new() };
    let same = if same { format!(" {SAME_STATE}") } else { String::new() };
    let all = if count == 2 { "both".to_string() } else { format!("all {count}") };
    format!("{told}Now {all} running nodes have applied request #{number} of {client}.{same}")
}

/// Whom a sensor tells.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Hears {
    /// This node, which leads.
    Leader(NodeId),
    /// This node, which does not know that a later term has a leader.
    FormerLeader(NodeId),
    /// This node, which does not lead.
    Other(NodeId),
    /// Whoever listens.
    Listeners(Vec<NodeId>),
}

pub fn alert(sensor: &str, hears: &Hears, up: usize, cluster: Cluster) -> String {
    let to = match hears {
        Hears::Leader(who) => format!("an alert to {}, the leader.", node(*who)),
        Hears::FormerLeader(who) => {
            format!("an alert to {}, the leader of an earlier term.", node(*who))
        }
        Hears::Other(who) => format!("an alert to {}, which does not lead now.", node(*who)),
        Hears::Listeners(all) => match all.as_slice() {
            [] => "an alert, but no node listens to this sensor.".to_string(),
            [one] => format!("an alert. Only {} listens to this sensor.", node(*one)),
            many => {
                let names: Vec<String> = many.iter().map(|id| node(*id)).collect();
                format!("an alert. {} listen to this sensor.", listed(&names))
            }
        },
    };
    let up = capital(&cluster.subject(up, IS));
    format!("{sensor} measures a dangerous temperature and sends {to} {up} running.")
}

/// Why a node applies an alert.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Stops {
    /// It is committed.
    Committed,
    /// It is in the log.
    Logged,
    /// It has heard it.
    Heard,
}

pub fn stops(who: NodeId, index: u32, why: Stops) -> String {
    let who = node(who);
    match why {
        Stops::Committed => format!(
            "Entry {index}, {ALERT_IS_COMMITTED}, and {who} has applied every entry before it. \
             So it now applies the alert and shuts the machine down."
        ),
        Stops::Logged => format!(
            "{who} applies entry {index}, the alert, and shuts the machine down. The entry is in \
             its log, but it does not know the entry to be committed."
        ),
        Stops::Heard => format!(
            "{who} shuts the machine down as soon as it hears the alert. It tells no other node."
        ),
    }
}

/// How all nodes came to shut the machine down.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum AllStopped {
    /// By the same entry.
    OnePlace,
    /// By different entries.
    OtherPlaces,
    /// Each by itself.
    ByThemselves,
}

pub fn all_stopped(Cluster { size, noun }: Cluster, how: AllStopped) -> String {
    let all = match size {
        1 => return format!("The only {noun} has applied the alert."),
        2 => format!("Both {noun}s"),
        _ => format!("All {size} {noun}s"),
    };
    match how {
        AllStopped::OnePlace => format!(
            "{all} have applied the alert, each on its own but at the same place in the log."
        ),
        AllStopped::OtherPlaces => {
            format!("{all} have applied an alert, but not at the same place in the log.")
        }
        AllStopped::ByThemselves => format!(
            "{all} have shut the machine down, each because of its own sensor. No rule made sure \
             of that."
        ),
    }
}

/// `down` of the `up` running nodes have shut the machine down, and `deaf` listen to other sensors.
pub fn apart(down: usize, up: usize, deaf: usize) -> String {
    let others = match deaf {
        0 => String::new(),
        1 => " 1 node never heard the alert, because it listens to another sensor.".to_string(),
        _ => format!(" {deaf} nodes never heard the alert, because they listen to another sensor."),
    };
    let have = Cluster { size: up, noun: "running node" }.subject(down, HAS);
    format!("{} shut the machine down.{others}", capital(&have))
}

/// How a read came to its answer.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Reads {
    /// A majority has confirmed the leader.
    Confirmed,
    /// The leader has asked nobody.
    Unconfirmed,
    /// The leader had a lease.
    Leased,
    /// There is no other node.
    Alone,
    /// Nobody leads.
    ForItself,
}

pub fn read(status: Status, by: NodeId, how: Reads) -> String {
    let how = match how {
        Reads::Confirmed => format!(", {CONFIRMED}. That is why a read needs no log entry"),
        Reads::Unconfirmed => ", without asking whether it is still the leader".to_string(),
        Reads::Leased => ", without asking the others: by its own clock it had a lease".to_string(),
        Reads::Alone => ", because there is no other node".to_string(),
        Reads::ForItself => " and does not know whether the other nodes agree".to_string(),
    };
    format!(
        "{} has told the operator that the machine is {status}. It answered from its own \
         copy{how}.",
        node(by)
    )
}

/// The lease lasts until `until` on the leader's clock.
pub fn lease(who: NodeId, until: LocalTime) -> String {
    let who = node(who);
    format!(
        "A majority has just answered {who}. Nodes that hear a leader vote for no other one for a \
         while, so {who} has a lease until {until} on its own clock. While it lasts, {who} may \
         answer reads without asking them."
    )
}

/// `ppm` is the rate of the former leader's clock, `status` that of the machine at the new one.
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

/// `first` and `then` are what the two answers say and the other does not.
pub fn two_answers(who: &str, first: &str, by: NodeId, then: &str) -> String {
    format!(
        "{who} asked once and got two answers. The first was “{first}”, and {} says “{then}”. \
         There is one machine, but each node knows only the requests that have reached it.",
        node(by)
    )
}

/// How a published change relates to the commit of its entry.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Publishes {
    /// The leader has waited for the commit.
    AfterCommit,
    /// The entry is committed, but leaders do not wait for that.
    Regardless,
    /// The entry is not committed.
    Uncommitted,
}

pub fn published(number: u32, status: Status, how: Publishes) -> String {
    let change = format!("the change as event {number}, “{status}”");
    match how {
        Publishes::AfterCommit => format!(
            "{CHANGE_IS_COMMITTED} {change}. The event stream accepts each number only once, even \
             if another leader sends it again."
        ),
        Publishes::Regardless => format!("The leader publishes {change}."),
        Publishes::Uncommitted => {
            format!("The leader publishes {change}, although its entry is not committed.")
        }
    }
}

pub fn taken(who: &str, number: u32, item: Item) -> String {
    format!(
        "Event {number}, “{item}”, arrives at a subscriber: {who}. A subscriber accepts events \
         only once and in order, and has no say in what the nodes decide."
    )
}

/// How a request is recognised that came before.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Repeated {
    /// It is in the log.
    InLog,
    /// It has been applied, and its client is answered again.
    Answered,
    /// It is in the log a second time, as this entry.
    Skipped(u32),
}

pub fn repeated(who: NodeId, ask: Ask, how: Repeated) -> String {
    let who = node(who);
    match how {
        Repeated::InLog => format!(
            "By its number {who} recognizes the request “{ask}”, which is in its log already. It \
             appends nothing."
        ),
        Repeated::Answered => {
            format!("“{ask}” has been applied before. {who} {REPEATS} and applies nothing.")
        }
        Repeated::Skipped(index) => format!(
            "Entry {index} is “{ask}” once more. {who} recognizes the number of the request and \
             skips the entry."
        ),
    }
}

// Who votes.

/// The last entry of the leader's log is `last`.
pub fn copies(new: NodeId, leader: NodeId, last: u32) -> String {
    let (new, leader) = (node(new), node(leader));
    let extent =
        if last == 0 { "which is empty".to_string() } else { format!("up to entry {last}") };
    format!(
        "{leader} is asked to add {new}, and first sends it the log, {extent}. A voter that lacks \
         the log would count for a majority, but could not acknowledge a new entry."
    )
}

/// The leader has appended the set as this entry.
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

/// The leader has appended the set without `gone` as this entry.
pub fn removed(leader: NodeId, gone: NodeId, voters: Voters, index: u32) -> String {
    let (whom, then) = match leader == gone {
        true => (
            "itself".to_string(),
            "It no longer counts its own disk, and has to step down once this entry is committed."
                .to_string(),
        ),
        false => (node(gone), format!("The leader stops sending its log to {}.", node(gone))),
    };
    let vote = if voters.count() == 1 { "votes" } else { "vote" };
    format!(
        "{} removes {whom}: entry {index} says that now {} {vote}. {then}",
        node(leader),
        nodes(voters)
    )
}

// Logs.

/// `hint` is the last entry that may match, or 0; the missing one may be `on_its_way`.
pub fn lacks(who: NodeId, at: Position, hint: u32, on_its_way: bool) -> String {
    let (who, Position { term, index }) = (node(who), at);
    let but = if on_its_way { "that entry is still on its way" } else { "it does not" };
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

/// What it means that entries are cut off.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Lost {
    /// None was committed.
    Uncommitted,
    /// None was committed, but nodes apply what is not.
    Applied,
    /// At least one was committed.
    Committed,
    /// Nodes have disagreed on what is committed.
    Disputed,
}

/// Whether the leader has other entries there, or its message ends before them.
pub fn cut(who: NodeId, count: usize, from: u32, replaced: bool, lost: Lost) -> String {
    let because = match replaced {
        true => "because the leader has other entries there",
        false => "because the leader's message ends before them",
    };
    let (they, were) = if count == 1 { ("It", "was") } else { ("They", "were") };
    let lost = match lost {
        Lost::Uncommitted => format!("{they} {were} {NEVER_COMMITTED}."),
        Lost::Applied => format!("{they} {were} not committed, but {APPLIED_ALREADY}."),
        Lost::Disputed => "The nodes have already disagreed on which entries count.".to_string(),
        Lost::Committed if count == 1 => {
            "It was committed, so it must never be removed.".to_string()
        }
        Lost::Committed => {
            "A committed entry is among them, and that must never be removed.".to_string()
        }
    };
    format!(
        "{} removes {} from its log, from entry {from} on, {because}. {lost}",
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
        capital(&cluster.subject(have, HAS)),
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

/// What of a log is on its disk.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum LogOnDisk {
    /// All of it.
    Whole,
    /// Everything up to this entry.
    UpTo(u32),
    /// The disk is damaged.
    Damaged,
}

/// What a crash leaves of a node.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct Left {
    /// The term on the disk, where that is not the node's.
    pub old_term: Option<u32>,
    /// Whether the vote is on disk.
    pub has_vote: bool,
    /// What of the log is.
    pub log: LogOnDisk,
}

/// The nodes that are left after a crash. Each count is of voters that work.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Others {
    /// There are none.
    None,
    /// Without replication, each of them acts alone.
    ForThemselves(usize),
    /// They are fewer than a majority.
    TooFew(usize),
    /// They are a majority, but none of them is connected to one.
    Separated(usize),
    /// One of them is connected to a majority.
    Majority(usize),
}

fn others(others: Others, cluster: Cluster) -> String {
    let working = |up| format!("{} working", capital(&cluster.subject(up, IS)));
    let needed = majority(cluster.size);
    match others {
        Others::None => "It is the only node, so nothing is decided while it is down.".to_string(),
        Others::ForThemselves(up) => format!("{}, and no node takes over for it.", working(up)),
        Others::TooFew(up) => format!("{}, {TOO_FEW} {needed}.", working(up)),
        Others::Separated(up) => format!("{}, {SEPARATED} of {needed}.", working(up)),
        Others::Majority(up) => format!("{}, {MAJORITY_LEFT}.", working(up)),
    }
}

/// What is on the disk of a crashed node, as a sentence.
fn left(Left { old_term, has_vote, log }: Left, votes: bool) -> String {
    let log = match log {
        LogOnDisk::Whole => None,
        LogOnDisk::UpTo(0) => Some("its log was not saved".to_string()),
        LogOnDisk::UpTo(index) => Some(format!("its log was saved only up to entry {index}")),
        LogOnDisk::Damaged => Some("the disk with its log is damaged".to_string()),
    };
    let lost = "everything in memory is lost";
    match (votes, old_term, has_vote, log) {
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

/// `votes` tells whether nodes have terms and votes at all; `led` is the term that the node led.
pub fn crash(
    (who, led): (NodeId, Option<u32>),
    has: Left,
    votes: bool,
    (rest, cluster): (Others, Cluster),
) -> String {
    let role = led.map_or(String::new(), |term| format!(", the leader of term {term},"));
    format!("{}{role} crashes. {} {}", node(who), left(has, votes), others(rest, cluster))
}

/// What a new leader has of the entries that were committed before.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Inherits {
    /// All of them, and nothing else was answered.
    Everything,
    /// All of them.
    Committed,
    /// Not all.
    NotAll,
}

/// So many entries were committed before.
pub fn takes_over(who: NodeId, term: u32, committed: usize, inherits: Inherits) -> String {
    let all = match committed {
        0 => "No entry was committed before.".to_string(),
        1 => "Its log has the entry that was committed.".to_string(),
        2 => "Its log has both entries that were committed.".to_string(),
        _ => format!("Its log has all {} that were committed.", entries(committed)),
    };
    let has = match inherits {
        Inherits::Everything if committed > 0 => format!("{all} {NOTHING_LOST}"),
        Inherits::Everything | Inherits::Committed => all,
        Inherits::NotAll => "Its log lacks an entry that was committed.".to_string(),
    };
    format!("{} has the votes of a majority and leads term {term}. {has}", node(who))
}

/// `silent` is the node that the client asked first, if it got no answer there.
pub fn goes_on(
    who: NodeId,
    term: u32,
    index: u32,
    (ask, client): (Ask, &str),
    silent: Option<NodeId>,
) -> String {
    let before = match silent {
        Some(silent) => format!(
            " {client} had asked {} first. It got no answer, so it sent the same request again.",
            node(silent)
        ),
        None => String::new(),
    };
    format!(
        "{} leads term {term} and commits entry {index}, “{ask}” from {client}.{before}",
        node(who)
    )
}

pub fn too_few(who: NodeId, up: usize, cluster: Cluster) -> String {
    format!("{} crashes, too. {}", node(who), others(Others::TooFew(up), cluster))
}

/// What a node does with its log when it restarts.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Replays {
    /// It waits to hear what is committed.
    WhenCommitted,
    /// There is none.
    Nothing,
    /// It applies all of it, committed or not.
    AtOnce,
    /// It applies all of it, as it did before.
    Again,
}

/// `term` is none where nodes have no terms; `base` is the last entry in its snapshot, or 0.
pub fn restart(
    who: NodeId,
    term: Option<u32>,
    count: usize,
    base: u32,
    replays: Replays,
) -> String {
    let term = term.map_or(String::new(), |term| format!("term {term} and "));
    let state = match base {
        0 => String::new(),
        _ => format!(", and the machine's state as of entry {base}"),
    };
    let them = if count == 1 { "it" } else { "all of them" };
    let then = match replays {
        Replays::WhenCommitted => {
            format!(" It has to rebuild the machine's state from the log, but {DOES_NOT_KNOW}.")
        }
        Replays::Nothing => String::new(),
        Replays::AtOnce => format!(" It applies {them} at once, committed or not."),
        Replays::Again => format!(" It applies {them} again."),
    };
    format!(
        "{} restarts with what is on its disk: {term}{} in its log{state}.{then}",
        node(who),
        entries(count)
    )
}

/// How a node has come as far as the leader.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum CaughtUp {
    /// Entry by entry.
    ByLog,
    /// It has taken over a snapshot.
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

pub fn complete(who: NodeId) -> String {
    format!(
        "{} has a new disk, and its log is now as up to date as the one that it lost. The loss no \
         longer keeps it from becoming a candidate.",
        node(who)
    )
}

/// `guarantee` is what breaks, and `without` what the nodes do that they should not.
pub fn broken_rule(guarantee: &str, why: &str, without: &[&str]) -> String {
    let off = if without.len() > 1 { RULES_ARE_OFF } else { RULE_IS_OFF };
    format!("“{guarantee}” breaks: {why}. {off}: {}.", listed(without))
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

pub fn figure_8_f(who: NodeId, term: u32) -> String {
    format!(
        "Node E asks for votes in term {term}. {} rejects it: its own last entry is of term 4, and \
         that of Node E of term 3.",
        node(who)
    )
}

/// What a leader leaves behind: so many entries of its term, of which so many are committed and so
/// many on its own disk alone.
pub fn leaves(who: NodeId, term: u32, wrote: usize, committed: usize, alone: usize) -> String {
    let of_them = match (wrote, committed) {
        (1, 0) => "It is not committed".to_string(),
        (1, _) => "It is committed".to_string(),
        (_, 0) => "None of them is committed".to_string(),
        (all, some) if all == some => "All of them are committed".to_string(),
        (_, 1) => "1 of them is committed".to_string(),
        (_, some) => format!("{some} of them are committed"),
    };
    let alone = match alone {
        0 => String::new(),
        all if all == wrote => ", and no other node has any".to_string(),
        1 => ", and no other node has the last one".to_string(),
        some => format!(", and no other node has the last {some}"),
    };
    format!(
        "{} led term {term}, appended {} and crashes. {of_them}{alone}.",
        node(who),
        entries(wrote)
    )
}

pub const FIGURE_7: &str = "\
Node G leads term 8. The logs (a) to (f) of the figure are those of Nodes A to F: (a) and (b) lack \
entries that G has, (c) and (d) have entries that G lacks, and (e) and (f) both. G knows nothing \
of that yet.";
pub const FIGURE_7_ALL: &str = "\
All seven disks have the first entry of term 8 at index 11. So they have the same entries before \
it, too: a follower takes an entry only if it has the one before.";

/// How a log of Figure 7 becomes the leader's: so often it rejected a message, what it cuts off by
/// count and terms, and the first and the last entry that it takes.
pub fn mended(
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
    let taken = match first == last {
        true => format!("entry {first}"),
        false => format!("entries {first} to {last}"),
    };
    format!("{} {asked}. Now it {cut}appends {taken}.", node(who))
}

// Questions. The order of the answers counts: `story.rs` knows the right one by its place.

pub const WHO_WILL_LEAD: Asked = (
    "This node's timer ran out first. How will the election end?",
    &["This node wins", "Another node wins", "A candidate times out without a majority"],
);

pub const WHEN_WILL_IT_ACT: Asked = (
    "When will the leader act on this entry?",
    &["At once", "When a majority has it on disk", "When every node has it on disk"],
);

pub const HOW_MANY_WILL_APPLY: Asked = (
    "The sensor will get an answer. How many running nodes will have applied the alert by then?",
    &["None", "Some", "All"],
);

pub const HOW_WILL_IT_CATCH_UP: Asked = (
    "How will the restarted node catch up?",
    &[
        "From its log and the entries it is sent",
        "From a copy of the leader's state",
        "It will not",
    ],
);

pub const WHAT_WILL_SURVIVE: Asked = (
    "The leader has crashed. Which of the committed entries will the next leader have?",
    &["All of them", "Only some of them", "None of them"],
);
