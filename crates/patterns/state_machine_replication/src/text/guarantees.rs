//! Text about the pattern's guarantees: what each guarantee promises, why it might not apply to a
//! run, and how a run violated it. The titles of the model checks are here too.

use crate::lesson::phrase::phrase_by_id;
use crate::lesson::{Phrase, phrase};

// Each guarantee's statement and explanation.

pub const GUARANTEES: &[Phrase] = &[
    phrase(
        "one_leader",
        "At most one leader per term (election safety)",
        "A leader has the votes of a majority, and any two majorities have a node in common.",
    ),
    phrase(
        "one_vote",
        "Each node votes at most once per term",
        "A node saves its vote before it sends it, so that it still knows it after a crash.",
    ),
    phrase(
        "append_only",
        "A leader never deletes entries from its log",
        "Only followers delete entries, where those of their leader conflict.",
    ),
    phrase(
        "complete",
        "Every new leader has all committed entries (leader completeness)",
        "Nodes reject candidates whose logs are behind their own, so a majority that has an entry \
         elects only a node that has it, too.",
    ),
    phrase(
        "forward",
        "Terms and commit indexes never go back",
        "Terms are on disk. After a restart a node learns again how far its log is committed.",
    ),
    phrase(
        "not_deposed",
        "No single node ends the term of a leader that a majority follows",
        "A node becomes a candidate only if a majority would vote for it (PreVote), and nodes that \
         hear a leader would not.",
    ),
    phrase(
        "can_commit",
        "Every leader can commit its whole log",
        "A leader counts copies only of entries from its own term, which commit all earlier ones. \
         So it needs such an entry.",
    ),
    phrase(
        "heard",
        "A leader without a majority steps down",
        "When nothing more happens, no leader is left that cannot reach a majority of the nodes.",
    ),
    phrase(
        "elected",
        "A majority that is connected ends up with a leader",
        "When nothing more happens and a majority of the nodes can reach each other, one of them \
         leads.",
    ),
    phrase(
        "matching",
        "Logs that share an entry share all entries before it (log matching)",
        "A follower takes entries only if it has the one before them.",
    ),
    phrase(
        "same",
        "All nodes apply the same entry at the same index",
        "An entry that is committed stays where it is, on every node and for ever.",
    ),
    phrase(
        "in_order",
        "Nodes apply only committed entries",
        "On every node the last applied entry is committed, and the last committed one is in the \
         log.",
    ),
    phrase(
        "durable",
        "Every committed entry is on a majority of disks",
        "A node answers when an entry is on its disk, and a leader counts these answers.",
    ),
    phrase(
        "copied",
        "A new node copies the log before it votes",
        "With an empty log it could acknowledge nothing, and a majority might have to wait for it.",
    ),
    phrase(
        "once",
        "A repeated request takes effect only once",
        "A request that is sent again has the same number, and the nodes keep the last number of \
         every client.",
    ),
    phrase(
        "linearizable",
        "Clients see a single machine (linearizable)",
        "Every request takes effect at one moment between its sending and its answer (Herlihy and \
         Wing 1990).",
    ),
    phrase(
        "published",
        "The event stream holds only committed changes, in order",
        "A leader publishes a change when it has applied the entry behind it.",
    ),
    phrase(
        "taken",
        "A subscriber gets every event once, in order",
        "A subscriber knows the number of the next event and accepts no other.",
    ),
    phrase(
        "reads_alone",
        "A leader answers alone only while no other node leads (lease)",
        "Nodes that hear a leader vote for no other one until an election timeout is over, and by \
         then the lease is over, too.",
    ),
    phrase("led", "A leader is elected", "At some moment a node leads."),
    phrase("committed", "An entry is committed", "At some moment a majority has an entry on disk."),
    phrase(
        "stopped",
        "The machine is shut down on every node",
        "At some moment every node has applied an alert, and none has applied a reset after it.",
    ),
];

/// Each guarantee's id and its name in exports. These names do not change when a title is reworded.
/// For guarantees added after the first release, the name was taken from the title.
pub const EXPORTED: &[(&str, &str)] = &[
    ("one_leader", "At most one leader in a term"),
    ("one_vote", "At most one vote of a node in a term"),
    ("append_only", "A leader never cuts its own log"),
    ("matching", "Logs that agree on an entry agree on all before it"),
    ("complete", "A leader has every entry that was committed before its term"),
    ("same", "No two nodes apply different entries at one index"),
    ("forward", "Terms and commit indexes never fall"),
    ("in_order", "What is applied is committed, and what is committed is in the log"),
    ("durable", "What is committed is on the disks of a majority"),
    ("once", "A request takes effect once"),
    ("linearizable", "Clients see one machine"),
    ("published", "The event stream has committed transitions, in order"),
    ("taken", "A subscriber takes every event once, in order"),
    ("led", "A node leads"),
    ("committed", "An entry is committed"),
    ("stopped", "The machine is shut down on all nodes"),
    ("not_deposed", "No single node ends the term of a leader that a majority follows"),
    ("can_commit", "Every leader can commit its whole log"),
    ("heard", "A leader without a majority steps down"),
    ("elected", "A majority that is connected ends up with a leader"),
    ("copied", "A new node copies the log before it votes"),
    ("reads_alone", "A leader answers alone only while no other node leads"),
];

/// Reasons why a guarantee does not apply under these settings or in this run.
pub mod unless {
    use crate::sim::NodeId;
    use crate::text::node;

    pub const ALONE: &str = "without replication the nodes agree on nothing";
    pub const NO_PREVOTE: &str =
        "without PreVote, any node whose timer runs out begins a later term";
    pub const NO_CHECK_QUORUM: &str =
        "without CheckQuorum, a leader does not notice that it has lost its majority";
    pub const LEASE_WITHOUT_CHECK_QUORUM: &str =
        "without CheckQuorum, nodes that hear a leader vote for another one all the same";
    pub const NO_DEADLINE: &str =
        "Raft sets no deadline for an election, so several may fail one after the other";
    pub const MID_STEP_CRASH: &str =
        "a node crashed in the middle of a step, perhaps only a moment ago";

    pub fn wrong_clock(who: NodeId) -> String {
        format!("the clock of {} is wrong, so it may notice too late", node(who))
    }

    /// Describes clock drift beyond what leases tolerate. `slowest` and `fastest` are clock rates
    /// in parts per million, and `allowed` is the tolerated drift in percent.
    pub fn drift(slowest: u32, fastest: u32, allowed: u32) -> String {
        let slower = (u64::from(fastest - slowest) * 100).div_ceil(u64::from(fastest));
        format!("one clock was {slower}% slower than another, and leases allow for {allowed}%")
    }

    pub fn broken_disk(who: NodeId) -> String {
        format!("the disk of {} broke", node(who))
    }
}

/// Reasons why a guarantee is not judged at the end of a run.
pub mod open {
    use crate::sim::NodeId;
    use crate::text::node;

    pub const NO_MAJORITY: &str = "no majority of the nodes is running and connected at the end";

    pub fn paused_leader(who: NodeId) -> String {
        format!("{} leads without a majority, but it is paused and cannot step down", node(who))
    }

    pub fn not_taken(subscriber: &str, number: u32) -> String {
        format!("{subscriber} is subscribed, but has not received event {number} when the run ends")
    }
}

/// Descriptions of violations.
pub mod broken {
    use crate::checks::calls::Call;
    use crate::engine::log::Position;
    use crate::engine::machine::{Action, Transition};
    use crate::engine::message::Item;
    use crate::kit::words::pluralize;
    use crate::sim::NodeId;
    use crate::text::{alerts, node};

    pub fn two_leaders(first: NodeId, who: NodeId, term: u32) -> String {
        format!("{} and {} both lead term {term}", node(first), node(who))
    }

    pub fn two_votes(who: NodeId, [first, then]: [NodeId; 2], term: u32) -> String {
        format!("{} votes for {} and for {} in term {term}", node(who), node(first), node(then))
    }

    pub fn leader_truncates(who: NodeId, term: u32, from: u32) -> String {
        format!("{}, which leads term {term}, deletes its log from entry {from} on", node(who))
    }

    pub fn complete(who: NodeId, term: u32, index: u32, by: u32) -> String {
        format!("{} leads term {term} without entry {index}, committed in term {by}", node(who))
    }

    pub fn earlier_term(who: NodeId, is: u32, was: u32) -> String {
        format!("{} is in term {is}, and was in {was}", node(who))
    }

    pub fn earlier_commit(who: NodeId, is: u32, was: u32) -> String {
        format!("{} knows entries up to {is} to be committed, and knew {was}", node(who))
    }

    pub fn not_deposed(who: NodeId, term: u32, prevotes: usize) -> String {
        let backers = if prevotes == 1 { "no other node" } else { "too few nodes" };
        format!(
            "{} loses term {term} to a candidate that {backers} had backed beforehand",
            node(who)
        )
    }

    pub fn can_commit(who: NodeId, term: u32, last: Position) -> String {
        format!(
            "{} leads term {term}, and its log ends with entry {} of term {}",
            node(who),
            last.index,
            last.term
        )
    }

    pub fn heard(who: NodeId, term: u32, reached: usize, nodes: usize) -> String {
        let nodes = pluralize(nodes as u64, "node");
        format!("{} leads term {term} and reaches {reached} of {nodes}", node(who))
    }

    pub fn elected(connected: usize, nodes: usize) -> String {
        match nodes {
            1 => "the only voter is running and does not lead".to_string(),
            _ => format!("{connected} of {nodes} nodes are connected, and none of them leads"),
        }
    }

    pub fn matching([a, b]: [NodeId; 2], index: u32) -> String {
        format!("{} and {} share a later entry, but not entry {index}", node(a), node(b))
    }

    /// Describes two conflicting entries at one index. `was` is the term of the committed entry,
    /// and `is` the term of the entry that conflicts with it.
    pub fn two_entries(who: NodeId, index: u32, [was, is]: [u32; 2]) -> String {
        format!(
            "{} takes entry {index} of term {is} for committed, and that of term {was} was",
            node(who)
        )
    }

    pub fn two_requests(who: NodeId, index: u32, [was, is]: [Action; 2]) -> String {
        format!("{} applies “{is}” at {index}, where “{was}” was applied", node(who))
    }

    pub fn in_order(who: NodeId, applied: u32, committed: u32, last: u32) -> String {
        let who = node(who);
        match committed {
            _ if applied <= committed => {
                format!("{who} knows entry {committed} to be committed, and its log ends at {last}")
            }
            0 => format!("{who} has applied entry {applied}, and knows of no committed entry"),
            _ => format!(
                "{who} has applied entry {applied}, and knows entries only up to {committed} to be \
                 committed"
            ),
        }
    }

    pub fn durable(index: u32, (have, nodes): (usize, usize), needed: usize) -> String {
        match nodes {
            1 => format!("entry {index} is committed and not on the disk of the only voter"),
            _ => format!(
                "entry {index} is committed and on {have} of {nodes} disks; {needed} are a majority"
            ),
        }
    }

    pub fn copied(who: NodeId, new: NodeId) -> String {
        format!("{} adds {}, which has not copied any of the log", node(who), node(new))
    }

    /// Describes a leader that serves a read under its lease after a successor was elected.
    pub fn reads_alone((who, term): (NodeId, u32), (other, later): (NodeId, u32)) -> String {
        format!(
            "{} answers a read by the lease of term {term}, and {} was elected for term {later}",
            node(who),
            node(other)
        )
    }

    pub fn applied_twice(who: NodeId, action: Action, [before, index]: [u32; 2]) -> String {
        format!("{} applies “{action}” at {index}, and it was applied at {before}", node(who))
    }

    pub fn published_after(number: u32, before: usize) -> String {
        format!("event {number} is published after event {before}")
    }

    pub fn published_late(Transition { index, status }: Transition, before: u32) -> String {
        format!("“{status}” of entry {index} comes after a change of entry {before}")
    }

    pub fn published_early(Transition { index, status }: Transition) -> String {
        format!("“{status}” of entry {index} is published and not committed")
    }

    pub fn consumed_out_of_order(number: u32, before: u32) -> String {
        format!("event {number} is accepted after event {before}")
    }

    pub fn consumed_unpublished(number: u32, item: Item) -> String {
        format!("event {number} was not published as “{item}”")
    }

    pub const NOT_LED: &str = "no node has led";
    pub const NOT_COMMITTED: &str = "nothing has been committed";
    pub const NOT_STOPPED: &str = "on some node the machine has not been shut down";

    /// Describes one request of a non-linearizable history.
    pub fn request(call: &Call) -> String {
        let outcome = match call.ended {
            Some((_, _, view)) => {
                format!("answered: {} after {}", view.status, alerts(view.alerts))
            }
            None => "never answered".to_string(),
        };
        format!("“{}” at {}, {outcome}", call.ask, call.began_at)
    }
}

// The titles of the model checks under **Proofs**.

pub const CHECKS: &[Phrase] = &[
    phrase("one-vote", "No node votes twice, with a crash at any moment", ""),
    phrase("durable", "Committed entries are on a majority of disks, with a crash", ""),
    phrase("same", "An alert in any order of messages: no two nodes disagree", ""),
    phrase("once", "An alert that arrives twice is applied once", ""),
    phrase("vote-on-disk", "Broken rule: a node does not save its vote", ""),
    phrase("own-term", "Broken rule: copies of old entries count (Figure 8)", ""),
    phrase("compare-logs", "Broken rule: nodes vote without comparing logs", ""),
    phrase("disk-first", "Broken rule: a node answers before it has saved", ""),
    phrase("cut-on-conflict", "Broken rule: a short message cuts the log", ""),
    phrase("committed-only", "Broken rule: a node applies uncommitted entries", ""),
    phrase("apply-once", "Broken rule: a repeated alert is not recognized", ""),
    phrase("ask-before-read", "Broken rule: a restarted leader reads from memory", ""),
    phrase("voters", "A node is removed at any moment: no entry is lost", ""),
    phrase("joins", "A node is added at any moment: no two nodes disagree", ""),
    phrase("commit-first", "Broken rule: two leaders change the same set of voters", ""),
    phrase("one-change", "Broken rule: two nodes are removed at once", ""),
    phrase("wait-after-restart", "Broken rule: a restarted node votes during a lease", ""),
    phrase("disturbs", "Broken rule: a removed node deposes the leader", ""),
    phrase("sticks", "With CheckQuorum alone, a removed node deposes no leader", ""),
    phrase("undisturbed", "With PreVote too, a removed node deposes no leader", ""),
    phrase("copy-first", "Broken rule: a new node votes with an empty log", ""),
];

/// Returns the title of check `id`.
pub const fn check(id: &str) -> &'static str {
    phrase_by_id(id, CHECKS).title
}
