//! The sentences that say why a guarantee does not apply to a run, or how a run violated it.

/// Reasons why a guarantee does not apply under these settings or in this run.
pub(crate) mod unless {
    use crate::text::node;
    use sim::NodeId;

    pub(crate) const ALONE: &str = "without replication the nodes agree on nothing";
    pub(crate) const NO_PREVOTE: &str =
        "without PreVote, any node whose timer runs out begins a later term";
    pub(crate) const NO_CHECK_QUORUM: &str =
        "without CheckQuorum, a leader does not notice that it has lost its majority";
    pub(crate) const LEASE_WITHOUT_CHECK_QUORUM: &str =
        "without CheckQuorum, nodes that hear a leader vote for another one all the same";
    pub(crate) const NO_DEADLINE: &str =
        "Raft sets no deadline for an election, so several may fail one after the other";
    pub(crate) const MID_STEP_CRASH: &str =
        "a node crashed in the middle of a step, perhaps only a moment ago";

    pub(crate) fn paused_leader(who: NodeId) -> String {
        format!("{} stays paused, so it cannot step down", node(who))
    }

    pub(crate) fn wrong_clock(who: NodeId) -> String {
        format!("the clock of {} is wrong, so it may notice too late", node(who))
    }

    /// Describes clock drift beyond what leases tolerate. `slowest` and `fastest` are clock rates
    /// in parts per million, and `allowed` is the tolerated drift in percent.
    pub(crate) fn drift(slowest: u32, fastest: u32, allowed: u32) -> String {
        let slower = (u64::from(fastest - slowest) * 100).div_ceil(u64::from(fastest));
        format!("one clock was {slower}% slower than another, and leases allow for {allowed}%")
    }

    pub(crate) fn broken_disk(who: NodeId) -> String {
        format!("the disk of {} broke", node(who))
    }
}

/// Reasons why a guarantee is not judged at the end of a run.
pub(crate) mod open {
    pub(crate) const NO_CONSENSUS: &str =
        "without replication there are no leaders, terms or commits";
    pub(crate) const NO_MAJORITY: &str =
        "no majority of the nodes is working and connected at the end";

    pub(crate) fn not_taken(subscriber: &str, number: u32) -> String {
        format!("{subscriber} is subscribed, but has not received event {number} when the run ends")
    }
}

/// Descriptions of violations.
pub(crate) mod broken {
    use crate::checks::calls::Call;
    use crate::engine::log::{Entry, Payload, Position};
    use crate::engine::machine::{Action, Transition};
    use crate::engine::message::Item;
    use crate::text::{alerts, node};
    use lesson::kit::words::pluralize;
    use sim::NodeId;

    pub(crate) fn two_leaders(first: NodeId, who: NodeId, term: u32) -> String {
        format!("{} and {} both lead term {term}", node(first), node(who))
    }

    pub(crate) fn two_votes(who: NodeId, [first, then]: [NodeId; 2], term: u32) -> String {
        format!("{} votes for {} and for {} in term {term}", node(who), node(first), node(then))
    }

    pub(crate) fn leader_truncates(who: NodeId, term: u32, from: u32) -> String {
        format!("{}, which leads term {term}, deletes its log from entry {from} on", node(who))
    }

    pub(crate) fn complete(who: NodeId, term: u32, index: u32, by: u32) -> String {
        format!("{} leads term {term} without entry {index}, committed in term {by}", node(who))
    }

    pub(crate) fn earlier_term(who: NodeId, is: u32, was: u32) -> String {
        format!("{} is in term {is}, and was in {was}", node(who))
    }

    pub(crate) fn earlier_commit(who: NodeId, is: u32, was: u32) -> String {
        format!("{} knows entries up to {is} to be committed, and knew {was}", node(who))
    }

    pub(crate) fn not_deposed(who: NodeId, term: u32, prevotes: usize) -> String {
        let backers = if prevotes == 1 { "no other node" } else { "too few nodes" };
        format!(
            "{} loses term {term} to a candidate that {backers} had backed beforehand",
            node(who)
        )
    }

    pub(crate) fn can_commit(who: NodeId, term: u32, last: Position) -> String {
        format!(
            "{} leads term {term}, and its log ends with entry {} of term {}",
            node(who),
            last.index,
            last.term
        )
    }

    pub(crate) fn heard(who: NodeId, term: u32, reached: usize, nodes: usize) -> String {
        let nodes = pluralize(nodes as u64, "node");
        format!("{} leads term {term} and reaches {reached} of {nodes}", node(who))
    }

    pub(crate) fn elected(connected: usize, nodes: usize) -> String {
        match nodes {
            1 => "the only voter is running and does not lead".to_string(),
            _ => format!("{connected} of {nodes} nodes are connected, and none of them leads"),
        }
    }

    pub(crate) fn matching([a, b]: [NodeId; 2], index: u32) -> String {
        format!(
            "{} and {} differ in entry {index}, but have the same term there or later",
            node(a),
            node(b)
        )
    }

    /// Describes the commit of the entry `is` at an index at which `was` is committed.
    pub(crate) fn two_entries(who: NodeId, index: u32, [was, is]: [Entry; 2]) -> String {
        format!(
            "{} commits {} as entry {index}, where {} is already committed",
            node(who),
            entry(is),
            entry(was)
        )
    }

    fn entry(Entry { term, what }: Entry) -> String {
        match what {
            Payload::Noop => format!("the no-op of term {term}"),
            Payload::Apply(request) => format!("“{}” of term {term}", request.ask),
            Payload::Voters(_) => format!("a membership change of term {term}"),
        }
    }

    /// Describes two entries that were applied at one index. One of them may hold `request`.
    pub(crate) fn two_applied(index: u32, request: Option<Action>) -> String {
        match request {
            Some(ask) => format!("both “{ask}” and a different entry are applied at index {index}"),
            None => format!("two different entries are applied at index {index}"),
        }
    }

    pub(crate) fn misplaced(who: NodeId, index: u32) -> String {
        format!("{} applies an entry at index {index} that is not committed there", node(who))
    }

    pub(crate) fn two_requests(who: NodeId, index: u32, [was, is]: [Action; 2]) -> String {
        format!("{} applies “{is}” at {index}, where “{was}” was applied", node(who))
    }

    pub(crate) fn in_order(who: NodeId, applied: u32, committed: u32, last: u32) -> String {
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

    pub(crate) fn durable(index: u32, (have, nodes): (usize, usize), needed: usize) -> String {
        match nodes {
            1 => format!("entry {index} is committed and not on the disk of the only voter"),
            _ => format!(
                "entry {index} is committed and on {have} of {nodes} disks; {needed} are a majority"
            ),
        }
    }

    pub(crate) fn copied(who: NodeId, new: NodeId) -> String {
        format!("{} adds {}, which has not copied the log", node(who), node(new))
    }

    /// Describes a leader that serves a read under its lease after a successor was elected.
    pub(crate) fn reads_alone((who, term): (NodeId, u32), (other, later): (NodeId, u32)) -> String {
        format!(
            "{} answers a read alone in term {term}, and {} was elected for term {later}",
            node(who),
            node(other)
        )
    }

    pub(crate) fn applied_twice(who: NodeId, action: Action, [before, index]: [u32; 2]) -> String {
        format!("{} applies “{action}” at {index}, and it was applied at {before}", node(who))
    }

    pub(crate) fn published_after(number: u32, before: usize) -> String {
        format!("event {number} is published after event {before}")
    }

    pub(crate) fn published_late(Transition { index, status }: Transition, before: u32) -> String {
        format!("“{status}” of entry {index} comes after a change of entry {before}")
    }

    pub(crate) fn published_early(Transition { index, status }: Transition) -> String {
        format!("“{status}” of entry {index} is published and not committed")
    }

    pub(crate) fn consumed_out_of_order(number: u32, before: u32) -> String {
        format!("event {number} is accepted after event {before}")
    }

    pub(crate) fn consumed_unpublished(number: u32, item: Item) -> String {
        format!("event {number} was not published as “{item}”")
    }

    pub(crate) const NOT_LED: &str = "no node has led";
    pub(crate) const NOT_COMMITTED: &str = "nothing has been committed";
    pub(crate) const NOT_STOPPED: &str = "on some node the machine has not been shut down";

    /// Describes one request of a non-linearizable history.
    pub(crate) fn request(call: &Call) -> String {
        let outcome = match call.ended {
            Some((_, _, view)) => {
                format!("answered: {} after {}", view.status, alerts(view.alerts))
            }
            None => "never answered".to_string(),
        };
        format!("“{}” at {}, {outcome}", call.ask, call.began_at)
    }
}
