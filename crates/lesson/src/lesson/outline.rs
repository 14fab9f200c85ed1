//! Defines `NodeGroupOutline`, with which a pattern marks a group of nodes, such as a quorum. The
//! group is drawn with a labeled outline around it.

use super::message_kind::MessageRole;
use sim::time::NodeId;

/// An outline around a group of nodes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeGroupOutline {
    /// A label that says what the nodes have in common, such as "3 have the write".
    pub label: String,
    /// The members of the group.
    pub nodes: Vec<NodeId>,
    /// The drawing style. Use the role of the messages that formed the group, so that both match.
    pub role: MessageRole,
}
