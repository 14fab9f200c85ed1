//! A test helper that reads the counterexample of a model check.

use sim::{Event, Move, NodeId, Protocol, SearchOutcome};

/// Returns the moves of the counterexample without any prose: node codes, followed by a command, a
/// timer or a message's label.
pub fn coded_moves<P: Protocol>(explored: &SearchOutcome<P>, protocol: &P) -> Vec<String> {
    let cast = protocol.cast();
    let code = |node: &NodeId| &cast[node.index()].code;
    let path = &explored.violation.as_ref().expect("a violation").path;
    let moves = path.iter().map(|step| match step {
        Move::Event(Event::Command { node, command }) => format!("{} {command:?}", code(node)),
        Move::Event(Event::Timer { node, timer }) => format!("{} {timer:?}", code(node)),
        Move::Event(Event::Deliver { from, to, message }) => {
            format!("{}-{} {message}", code(from), code(to))
        }
        _ => step.code(protocol),
    });
    moves.collect()
}
