//! Defines the types with which a pattern declares its client commands and their arguments.

use super::split_time;
use crate::link::Link;
use sim::time::NodeId;

/// The type of a command's argument.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum ArgKind {
    /// Free text. The field lists the values that the form suggests. The first is the default.
    Word(&'static [&'static str]),
    /// An integer: the minimum, the maximum and the form's default.
    Number(i64, i64, i64),
    /// A node of this kind.
    Node(&'static str),
    /// The name of a row on the target node's card. The fields are a prefix and a sample value.
    /// With `Row("version", "A.1")`, the form offers the rows whose names start with "version",
    /// and a link writes the row "version A.1" as `A.1`.
    ///
    /// This must be the command's last argument, because it may contain dots.
    CardRowName(&'static str, &'static str),
}

/// The declaration of a command's argument.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct ArgSpec {
    /// The label in the form.
    pub label: &'static str,
    /// The argument's type.
    pub kind: ArgKind,
}

/// The declaration of a client command, for forms and links.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct CommandSpec {
    /// The command's verb in links.
    pub verb: &'static str,
    /// The label in the form, such as "Write".
    pub label: &'static str,
    /// The kind of node that accepts the command.
    pub to: &'static str,
    /// The arguments that follow the target node, in order.
    pub args: &'static [ArgSpec],
}

/// A command that **Break it** draws in place of another one, if the learner's link uses it or the
/// search is for its guarantee alone.
#[derive(Copy, Clone, Debug)]
pub struct SearchSubstitute {
    pub verb: &'static str,
    pub replaced_verb: &'static str,
    /// The guarantee that only this command can break.
    pub guarantee: &'static str,
}

impl SearchSubstitute {
    /// Whether an intervention of `link` is this command.
    pub fn is_used_in(&self, link: &Link) -> bool {
        let mut interventions = link
            .given_interventions
            .iter()
            .chain(&link.interventions)
            .filter_map(|intervention| split_time(intervention));
        interventions.any(|(_, rest)| rest.split('.').next() == Some(self.verb))
    }
}

/// A parsed argument.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Arg {
    /// Free text.
    Word(String),
    /// An integer within its bounds.
    Number(i64),
    /// A node of the declared kind.
    Node(NodeId),
}
