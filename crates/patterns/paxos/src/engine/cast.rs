//! The nodes and their names. The robots come first, so that no id depends on N.

use lesson::kit::names::letter;
use lesson::kit::words::english_list;
use sim::{NodeId, Role, SortedSet};

pub(crate) const MIA: NodeId = NodeId(0);
pub(crate) const TOM: NodeId = NodeId(1);
pub(crate) const ROBOTS: [NodeId; 2] = [MIA, TOM];

const FIRST_ACCEPTOR: u16 = 2;

pub(crate) fn roles(n: u16) -> Vec<Role> {
    let robot = |id| Role {
        code: person(id)[..1].to_string(),
        name: format!("{}'s robot", person(id)),
        kind: "robot",
    };
    let acceptor = |id| Role {
        code: code(id).to_string(),
        name: format!("Acceptor {}", code(id)),
        kind: "acceptor",
    };
    ROBOTS.into_iter().map(robot).chain(acceptors(n).map(acceptor)).collect()
}

pub(crate) fn is_robot(id: NodeId) -> bool {
    id.0 < FIRST_ACCEPTOR
}

/// Returns the name of the person who runs `robot`.
pub(crate) fn person(robot: NodeId) -> &'static str {
    if robot == MIA { "Mia" } else { "Tom" }
}

/// Returns the first `count` acceptors.
pub(crate) fn acceptors(count: u16) -> impl Iterator<Item = NodeId> {
    (FIRST_ACCEPTOR..FIRST_ACCEPTOR + count).map(NodeId)
}

/// Returns the position of `acceptor` among the acceptors, from 0.
pub(crate) fn position(acceptor: NodeId) -> u16 {
    acceptor.0 - FIRST_ACCEPTOR
}

pub(crate) fn code(acceptor: NodeId) -> char {
    letter(position(acceptor))
}

/// Lists acceptors, as in "A and B".
pub(crate) fn codes(acceptors: &SortedSet<NodeId>) -> String {
    english_list(&acceptors.iter().map(|id| code(*id).to_string()).collect::<Vec<_>>())
}
