//! The story's questions, with their options and the reason for each answer. The chapters have
//! their own questions.
//!
//! The order of the options matters, because `ALTERNATE_ANSWERS` refers to them by index.

use super::refusal_clause;
use super::three_phase::found_precommit;
use crate::engine::message::Why;
use crate::engine::record::Decision;
use crate::story::adaptive::no_vote::Refusal;
use crate::text::events::decision_clause;
use crate::text::names::{Names, account, node};
use lesson::kit::words::capitalize;
use lesson::live::duration;
use sim::{NodeId, Span};

pub(crate) fn first_record(who: NodeId, tx: &str) -> String {
    format!("{} is asked to take part in {tx}. What will it write to its log first?", node(who))
}

pub(crate) const FIRST_RECORDS: [&str; 3] =
    ["A promise to commit", "The change itself", "A refusal"];

pub(crate) fn promises(who: NodeId) -> String {
    format!(
        "{} logs only its promise, PREPARED. It may not change {} yet, because another node could \
         still vote no.",
        node(who),
        account(who)
    )
}

pub(crate) fn changes(who: NodeId) -> String {
    format!("There is no vote, so {} changes {} at once and logs that.", node(who), account(who))
}

pub(crate) fn refuses(who: NodeId, refusal: Option<Refusal>) -> String {
    format!("{} writes REFUSED to its log{}.", node(who), refusal_clause(who, refusal))
}

pub(crate) fn vote_outcome(who: NodeId, tx: &str) -> String {
    format!("{} has voted yes on {tx}. How does the vote end?", node(who))
}

pub(crate) const VOTE_OUTCOMES: [&str; 3] =
    ["A yes from every node arrives", "Another node votes no", "A vote does not arrive in time"];

pub(crate) const ALL_YES: &str =
    "No node has refused its part, and every yes has reached the coordinator.";

pub(crate) fn votes_no(who: NodeId, refusal: Option<Refusal>) -> String {
    format!("{} has refused its part{}.", node(who), refusal_clause(who, refusal))
}

pub(crate) fn times_out(waited: Span, why: Why) -> String {
    format!("The coordinator waits {} for the votes, but {why}.", duration(waited))
}

pub(crate) fn commit_moment(tx: &str) -> String {
    format!("Every node has voted yes. At which moment is {tx} committed?")
}

pub(crate) const COMMIT_MOMENTS: [&str; 3] = [
    "When COMMIT is on the coordinator's disk",
    "When the last yes arrives",
    "Only after the coordinator has restarted",
];

pub(crate) const ON_DISK: &str = "Until then, a crash of the coordinator would erase its \
                           decision. Only a record on disk survives a crash.";

pub(crate) fn while_in_doubt(who: NodeId, tx: &str) -> String {
    let who = node(who);
    format!("The coordinator is down, and {who} is in doubt about {tx}. What will it do first?")
}

pub(crate) const WHILE_IN_DOUBT: [&str; 3] = ["Wait and keep asking", "Abort", "Commit"];

pub(crate) fn keeps_asking(who: NodeId) -> String {
    format!(
        "{} cannot tell what the coordinator has decided, and either guess could contradict \
         another node. So it has to ask.",
        node(who)
    )
}

pub(crate) fn decides(
    who: NodeId,
    tx: &str,
    decision: Decision,
    why: Why,
    names: Names<'_>,
) -> String {
    format!("{} {}.", node(who), decision_clause(tx, decision, why, names))
}

/// `witness` is a node with PRECOMMIT.
pub(crate) fn commits_after_takeover(who: NodeId, tx: &str, witness: NodeId) -> String {
    format!(
        "{} takes over and commits {tx}, because {}. For all it knows, the coordinator has \
         committed already.",
        node(who),
        found_precommit(who, witness)
    )
}

pub(crate) fn aborts_after_takeover(who: NodeId, tx: &str) -> String {
    format!(
        "Three-phase commit lets {} take over from a silent coordinator. It finds no node with \
         PRECOMMIT, so it aborts {tx} instead of waiting.",
        node(who)
    )
}

pub(crate) fn responder(who: NodeId, tx: &str) -> String {
    format!("{} has asked for the decision on {tx}. What will happen next?", node(who))
}

pub(crate) const RESPONSES: [&str; 4] = [
    "The coordinator sends the decision",
    "Another node sends the decision",
    "A node takes over from the coordinator",
    "The other participants are in doubt, too",
];

pub(crate) fn sends_decision(from: NodeId, to: NodeId, decision: Decision) -> String {
    let from = capitalize(&node(from));
    format!("{from} is running and is not in doubt, so it sends {decision} to {}.", node(to))
}

pub(crate) fn takes_over(who: NodeId) -> String {
    format!("No decision has come from the coordinator in time, so {} takes over.", node(who))
}

pub(crate) fn peers_in_doubt(who: NodeId) -> String {
    format!(
        "Every other participant has prepared and has no decision either, so none can help {}.",
        node(who)
    )
}
