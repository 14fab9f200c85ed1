//! Nodes that belong together at a moment, such as a quorum: the stage draws a line around them.

use crate::run::trace::{Look, Trace};
use crate::sim::time::NodeId;

/// A line around some nodes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outline {
    /// What they have in common: "3 have the write".
    pub words: String,
    /// Who they are.
    pub nodes: Vec<NodeId>,
    /// Drawn like the messages that made them a group.
    pub look: Look,
}

impl Trace {
    /// The groups after event `at`.
    pub fn outlines(&self, at: u32) -> Vec<Outline> {
        self.stage.outlines(at.min(self.last()))
    }
}
