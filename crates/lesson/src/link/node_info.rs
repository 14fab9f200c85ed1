//! Defines `NodeInfo`, which holds a node's kind and its two names: a short code for links, and a
//! full name for captions.

use sim::machines::{DevicesByNodeKind, fault_subject_phrase};

/// A node of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeInfo {
    /// Short name used in links.
    pub code: String,
    /// Full name.
    pub name: String,
    /// The kind of node, such as "clinic".
    pub kind: &'static str,
}

impl NodeInfo {
    /// Returns the name for a sentence about a fault. For a person, it names their device.
    pub(crate) fn machine(&self, devices: DevicesByNodeKind) -> String {
        fault_subject_phrase(&self.name, self.kind, devices)
    }
}
