//! [`Diagram`]: the bars and clocks on the lanes of the space-time diagram.
//!
//! # Adding a bar
//!
//! A bar on a node's lane shows a state that lasts. For the tutorial's pattern, add:
//!
//! ```text
//! // text/cards.rs
//! use lesson::{Diagram, NodeState};
//!
//! pub const DIAGRAM: Diagram<SequenceNumber> = Diagram { node_states, ..Diagram::DEFAULT };
//!
//! fn node_states(_: &SequenceNumber, world: &World<SequenceNumber>, id: NodeId)
//!     -> Vec<NodeState>
//! {
//!     let node = world.node(id);
//!     let is_outdated = node.number < node.highest;
//!     if is_outdated { vec![NodeState::new("outdated", Tone::Bad)] } else { vec![] }
//! }
//!
//! // lib.rs, in `impl Lesson`
//! const DIAGRAM: lesson::Diagram<Self> = text::cards::DIAGRAM;
//! ```
//!
//! With the rule `ignore-old` off, Screen A now has a bar from the late update on.

use crate::{Lesson, NodeState};
use sim::{NodeId, VectorClock, World};

/// The bars and clocks on a node's lane. A flag belongs to its [note](crate::NoteKind::flag).
pub struct Diagram<L: Lesson> {
    /// Returns the ongoing states of a node, such as being in doubt or holding a lease. The diagram
    /// draws each as a bar on the node's lane.
    ///
    /// This is called only after events at the node itself. The result must therefore depend only
    /// on the node's own state and on whether it is up.
    pub node_states: fn(&L, &World<L>, NodeId) -> Vec<NodeState>,
    /// Returns the vector clock of a node, if it keeps one. The clock must count every step and
    /// respect happened-before.
    pub vector_clock: fn(&L, &World<L>, NodeId) -> Option<VectorClock>,
    /// Whether a node measures durations on its own physical clock. If so, its lane shows the ticks
    /// of that clock.
    pub uses_clock: fn(&L, NodeId) -> bool,
}

impl<L: Lesson> Diagram<L> {
    /// No bars and no clocks.
    pub const DEFAULT: Self = Diagram {
        node_states: |_, _, _| Vec::new(),
        vector_clock: |_, _, _| None,
        uses_clock: |_, _| false,
    };
}
