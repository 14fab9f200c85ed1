//! [`Conditions`]: the names that a pattern offers to selectors, as `has=NAME`.

use crate::{Lesson, Shot};
use sim::NodeId;

/// The distinctions between events that only a pattern's settings or typed state can make.
pub struct Conditions<L: Lesson> {
    /// The names that [`holds`](Self::holds) decides.
    pub names: &'static [&'static str],
    /// Whether the condition with this name holds at the shot's event.
    pub holds: fn(&L, &Shot<'_, L>, &str) -> bool,
    /// Returns the conditions that need the whole run or name a second node. The shot is the run's
    /// last moment. This function loads with the adaptive story, which is too late for a subtitle.
    pub derived_facts: fn(&L, &Shot<'_, L>) -> Vec<DerivedFact>,
}

impl<L: Lesson> Conditions<L> {
    /// No conditions.
    pub const DEFAULT: Self =
        Conditions { names: &[], holds: |_, _, _| false, derived_facts: |_, _| Vec::new() };
}

/// A condition that holds at one event of a run.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct DerivedFact {
    /// The name by which a selector asks for it.
    pub id: &'static str,
    /// The event.
    pub event: u32,
    /// The node that the fact is about.
    pub node: NodeId,
    /// A second node, such as the candidate that gets a vote.
    pub other: Option<NodeId>,
}

impl DerivedFact {
    /// Creates a fact about one node.
    pub fn new(id: &'static str, event: u32, node: NodeId) -> DerivedFact {
        DerivedFact { id, event, node, other: None }
    }

    /// Sets the second node.
    pub fn to(self, other: NodeId) -> DerivedFact {
        DerivedFact { other: Some(other), ..self }
    }
}
