//! Decides which pairs of nodes are connected by a line in the ring of cards. If the cluster
//! exceeds a size limit, only the pairs that exchanged a message are connected.

use crate::lesson::Lesson;
use crate::run::trace::Message;
use sim::time::NodeId;

/// The largest cluster in which all allowed connections are drawn. Larger ones show only the
/// connections that carry a message.
const FULL_MESH_MAX: usize = 9;

/// Returns each pair of nodes that may communicate, lower id first. Empty for a large cluster.
pub(super) fn allowed<L: Lesson>(lesson: &L, count: usize) -> Vec<(NodeId, NodeId)> {
    let mut pairs = pairs(if count <= FULL_MESH_MAX { count } else { 0 });
    pairs.retain(|(a, b)| (const { L::STAGE.is_linked })(lesson, *a, *b));
    pairs
}

/// Returns the `allowed` pairs, plus the pairs that exchanged a message.
pub(super) fn connections(
    allowed: &[(NodeId, NodeId)],
    count: usize,
    messages: &[Message],
) -> Vec<(NodeId, NodeId)> {
    let mut is_connected = vec![false; count * count];
    let index = |a: NodeId, b: NodeId| a.index() * count + b.index();
    for (a, b) in allowed {
        is_connected[index(*a, *b)] = true;
    }
    for message in messages {
        let (from, to) = (message.name.from, message.name.to);
        is_connected[index(from.min(to), from.max(to))] = true;
    }
    let mut pairs = pairs(count);
    pairs.retain(|(a, b)| is_connected[index(*a, *b)]);
    pairs
}

fn pairs(count: usize) -> Vec<(NodeId, NodeId)> {
    let ids = || (0..).map(NodeId).take(count);
    ids().flat_map(|a| ids().skip(a.index() + 1).map(move |b| (a, b))).collect()
}
