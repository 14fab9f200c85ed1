//! Names nodes with letters, as in "Clinic A".

use sim::NodeId;

/// Returns the letter for a node index: A, B, C and so on, wrapping around after Z.
pub fn letter(index: u16) -> char {
    char::from(b'A' + (index % 26) as u8)
}

/// Returns a node's name, such as "Clinic A".
pub fn named(kind: &str, node: NodeId) -> String {
    format!("{kind} {}", letter(node.0))
}
