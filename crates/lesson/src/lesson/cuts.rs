//! Describes a cut of network connections in words. A partition lists the groups that exist after
//! it, which depend on earlier cuts too.

use super::Caption;
use super::text::node_name;
use crate::caption;
use crate::link::node_info::NodeInfo;
use sim::SortedSet;
use sim::time::NodeId;

/// Describes a partition ("the network splits: Clinic A, Clinic B | Clinic C"), or else a cut of
/// single connections. `pairs` are the connections that the fault cuts, and `all` are those that
/// are cut afterward. The groups of a partition follow from `all`, because earlier cuts remain.
pub(crate) fn describe_cut(
    pairs: &[(NodeId, NodeId)],
    all: &[(NodeId, NodeId)],
    cast: &[NodeInfo],
) -> Caption {
    let names =
        |ids: &[NodeId]| Caption::joined(ids.iter().map(|id| node_name(*id, cast)).collect(), ", ");
    let cut: SortedSet<(NodeId, NodeId)> = pairs.iter().copied().collect();
    if cut.is_empty() {
        return caption!("the split separates no nodes");
    }
    if splits_network(pairs, cast) {
        let all = all.iter().copied().collect();
        let groups = groups(&all, cast);
        let rest = if is_partition(&groups, &all) { "" } else { ", and earlier cuts remain" };
        let groups: Vec<Caption> = groups.iter().map(|group| names(group)).collect();
        return caption!("the network splits: {}{rest}", Caption::joined(groups, " | "));
    }
    let from: SortedSet<NodeId> = pairs.iter().map(|pair| pair.0).collect();
    let to: SortedSet<NodeId> = pairs.iter().map(|pair| pair.1).collect();
    if cut.len() == from.len() * to.len() {
        let (from, to) = (names(from.as_slice()), names(to.as_slice()));
        return caption!("the connections from {from} to {to} are cut");
    }
    // Only a script can cut other sets of connections. Name each sender with its receivers.
    let of_sender = |sender: &NodeId| {
        let to: Vec<NodeId> = cut.iter().filter(|it| it.0 == *sender).map(|it| it.1).collect();
        caption!("from {} to {}", names(&[*sender]), names(&to))
    };
    let senders: Vec<Caption> = from.iter().map(of_sender).collect();
    caption!("the connections {} are cut", Caption::joined(senders, "; "))
}

/// Whether cutting `pairs` partitions the network, as opposed to cutting single connections.
pub(crate) fn splits_network(pairs: &[(NodeId, NodeId)], cast: &[NodeInfo]) -> bool {
    let cut = pairs.iter().copied().collect();
    is_partition(&groups(&cut, cast), &cut)
}

/// Returns the groups of nodes between which no message can pass in either direction.
fn groups(cut: &SortedSet<(NodeId, NodeId)>, cast: &[NodeInfo]) -> Vec<Vec<NodeId>> {
    let mut left: Vec<NodeId> = (0..).map(NodeId).take(cast.len()).collect();
    let mut groups = Vec::new();
    while !left.is_empty() {
        let mut group = vec![left.remove(0)];
        let mut at = 0;
        while let Some(&one) = group.get(at) {
            let is_linked =
                |id: &mut NodeId| !cut.contains(&(one, *id)) || !cut.contains(&(*id, one));
            group.extend(left.extract_if(.., is_linked));
            at += 1;
        }
        let group: SortedSet<NodeId> = group.into_iter().collect();
        groups.push(group.as_slice().to_vec());
    }
    groups
}

/// Whether every connection within each of the `groups` works.
fn is_partition(groups: &[Vec<NodeId>], cut: &SortedSet<(NodeId, NodeId)>) -> bool {
    cut.iter().all(|(from, to)| !groups.iter().any(|it| it.contains(from) && it.contains(to)))
}
