//! The story's wording for membership changes: a new node catches up with the log, or a leader adds
//! or removes a voter.

use crate::engine::voters::Voters;
use crate::text::names::nodes;
use crate::text::node;
use sim::NodeId;

/// Narrates the start of a new node's catch-up. `last` is the leader's last log index.
pub(crate) fn catch_up(new: NodeId, leader: NodeId, last: u32) -> String {
    let (new, leader) = (node(new), node(leader));
    let extent =
        if last == 0 { "which is empty".to_string() } else { format!("up to entry {last}") };
    format!(
        "{leader} is asked to add {new}, and first sends it the log, {extent}. A voter that lacks \
         the log would count for a majority, but could not acknowledge a new entry."
    )
}

/// Narrates that the leader has appended the configuration `voters` at `index`.
pub(crate) fn voters(leader: NodeId, voters: Voters, index: u32) -> String {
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

/// Narrates that the leader has appended a configuration at `index` that lacks the `removed` nodes.
pub(crate) fn removed(leader: NodeId, removed: &[NodeId], voters: Voters, index: u32) -> String {
    let name = |id: &NodeId| if *id == leader { "itself".to_string() } else { node(*id) };
    let whom = removed.iter().map(name).collect::<Vec<_>>().join(" and ");
    let then = if removed.contains(&leader) {
        "It no longer counts its own disk, and has to step down once this entry is committed."
            .to_string()
    } else {
        format!("The leader stops sending its log to {whom}.")
    };
    let vote = if voters.count() == 1 { "votes" } else { "vote" };
    format!(
        "{} removes {whom}: entry {index} says that now {} {vote}. {then}",
        node(leader),
        nodes(voters)
    )
}
