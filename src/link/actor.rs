//! The names by which links and captions refer to a node.

/// A node of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Actor {
    /// Short name used in links.
    pub code: String,
    /// Full name.
    pub name: String,
    /// The kind of node, such as "clinic".
    pub kind: &'static str,
}
