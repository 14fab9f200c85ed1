//! Formats a count of nodes or voters as text, such as "3 of 5 nodes".

use crate::engine::voters::Voters;

/// The group of nodes that a count refers to, as in "3 of 5 nodes". The text says "voters" instead
/// of "nodes" if some servers in the run do not vote.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) struct Cluster {
    pub(crate) size: usize,
    pub(crate) noun: &'static str,
}

impl Cluster {
    /// Describes `voters` in a run with `nodes` servers.
    pub(crate) fn new(voters: Voters, nodes: u16) -> Cluster {
        let size = voters.count();
        Cluster { size, noun: if size == usize::from(nodes) { "node" } else { "voter" } }
    }

    /// Formats a count: "3 of 5 nodes", "the only voter", "no node".
    pub(crate) fn of(self, count: usize) -> String {
        let Cluster { size, noun } = self;
        match (count, size) {
            (0, _) => format!("no {noun}"),
            (_, 1) => format!("the only {noun}"),
            _ => format!("{count} of {size} {noun}s"),
        }
    }

    /// Like `of`, followed by a verb that agrees: "1 of 5 nodes has", "3 of 5 nodes have".
    pub(crate) fn subject(self, count: usize, [singular, plural]: [&str; 2]) -> String {
        format!("{} {}", self.of(count), if count > 1 { plural } else { singular })
    }
}
