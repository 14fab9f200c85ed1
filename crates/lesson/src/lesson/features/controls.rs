//! [`Controls`]: how the learner's commands and faults are offered, and how they follow a change of
//! settings.

use crate::link::intervention::{AnyIntervention, SearchSubstitute};
use crate::{Lesson, Values};
use sim::{NodeId, Span, World};

/// The defaults and limits of a pattern's [commands](Lesson::commands) and faults.
pub struct Controls<L: Lesson> {
    /// Explains why a verb is not among the commands, if other settings have it.
    pub why_unavailable: fn(&L, verb: &str) -> Option<&'static str>,
    /// Returns the node that a command's form suggests. With `None`, it suggests the clicked node.
    pub default_node: fn(&L, verb: &str) -> Option<NodeId>,
    /// Returns the word that a command's form suggests at a node, if its argument lists that word.
    /// With `None`, the form suggests the first of the list.
    pub default_word: fn(NodeId) -> Option<&'static str>,
    /// Returns the largest numeric argument that a node would accept in its current state, or
    /// `None` if the state sets no limit. The command's form suggests no more than that.
    pub max_number: fn(&L, &World<L>, NodeId, verb: &str) -> Option<i64>,
    /// The verbs of the commands that stand for many requests. **Break it** leaves them out,
    /// because the run that it shows must be short.
    pub bulk_commands: &'static [&'static str],
    /// The command that **Break it** draws only on request.
    pub optional_command: Option<SearchSubstitute>,
    /// Returns the counterpart of the intervention `old` after the settings change from `values[0]`
    /// to `values[1]`, or `None` to remove it. `same` is `old` for the nodes with the same codes,
    /// if there are such nodes. An invalid result is removed too.
    pub adapt_intervention: fn(
        old: &AnyIntervention,
        same: Option<AnyIntervention>,
        values: [&Values; 2],
    ) -> Option<AnyIntervention>,
    /// Returns the time after which a fault ends by itself, if it does. Its
    /// [counterpart](Self::adapt_intervention) is ended after that time too.
    pub fault_duration: fn(&AnyIntervention) -> Option<Span>,
    /// Whether a split or a cut can sever the connection between two nodes.
    pub can_cut: fn(&L, NodeId, NodeId) -> bool,
}

impl<L: Lesson> Controls<L> {
    /// No suggestions and no limits. An intervention stays with the nodes that have the same codes.
    pub const DEFAULT: Self = Controls {
        why_unavailable: |_, _| None,
        default_node: |_, _| None,
        default_word: |_| None,
        max_number: |_, _, _, _| None,
        bulk_commands: &[],
        optional_command: None,
        adapt_intervention: |_, same, _| same,
        fault_duration: |_| None,
        can_cut: |_, _, _| true,
    };
}
