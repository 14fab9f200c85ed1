//! Compares captions by their ids and values, and finds the one node in which they may differ.

use super::{Caption, Content};
use sim::NodeId;

/// The result of comparing captions.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Comparison<'c> {
    /// They have the same ids, values and nodes.
    Same,
    /// They differ only in one node.
    OtherNode(NodeSwap<'c>),
    /// An id or a value differs, or more than one node.
    Different,
}

/// A node that one caption has in place of a node of another.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct NodeSwap<'c> {
    /// The node of the first caption.
    pub own: NodeId,
    /// The node of the second caption.
    pub other: NodeId,
    /// The name that the second caption first gives that node.
    pub other_name: &'c str,
}

impl<'c> Comparison<'c> {
    /// Combines the comparisons of two parts, such as a caption and a note.
    pub fn and(self, next: Comparison<'c>) -> Comparison<'c> {
        use Comparison::{Different, OtherNode, Same};
        match (self, next) {
            (Same, result) | (result, Same) => result,
            (OtherNode(a), OtherNode(b)) if (a.own, a.other) == (b.own, b.other) => self,
            _ => Different,
        }
    }
}

impl Caption {
    /// Compares the ids and the values of two captions.
    pub fn compare<'c>(&self, other: &'c Caption) -> Comparison<'c> {
        match (&self.content, &other.content) {
            (Content::Template(id, values), Content::Template(other_id, others))
                if id == other_id =>
            {
                let parts = values.iter().zip(others).map(|(own, other)| own.compare(other));
                parts.fold(Comparison::Same, Comparison::and)
            }
            // Nodes that share a name, such as "a shopper", are not told apart.
            (Content::Node(_, name), Content::Node(_, other_name)) if name == other_name => {
                Comparison::Same
            }
            (Content::Node(own, _), Content::Node(other, other_name)) if own != other => {
                Comparison::OtherNode(NodeSwap { own: *own, other: *other, other_name })
            }
            (own, other) if own == other => Comparison::Same,
            _ => Comparison::Different,
        }
    }
}
