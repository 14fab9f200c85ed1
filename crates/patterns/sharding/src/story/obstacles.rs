//! Finds the fault that holds up a request or a move, and words it as a clause: "Node C is down".

use super::Run;
use crate::engine::placement::{APP, COORDINATOR, letter};
use lesson::kit::words::english_list;
use lesson::telling::DeliveryObstacle;
use pieces::causes;
use sim::NodeId;

const REASONS_MAX: usize = 3;

/// Returns the storage nodes that a cut separates from `server` after `event`.
pub(super) fn cut_off_from(run: &Run, server: NodeId, event: u32) -> Vec<NodeId> {
    let is_apart =
        |node| run.is_cut_off(server, node, event) && run.is_cut_off(node, server, event);
    run.settings.all_nodes().iter().filter(|node| is_apart(*node)).collect()
}

/// Returns "Node A" or "Nodes A and B".
pub(super) fn named(nodes: &[NodeId]) -> String {
    let letters: Vec<String> = nodes.iter().map(|node| letter(*node).to_string()).collect();
    let noun = if letters.len() == 1 { "Node" } else { "Nodes" };
    format!("{noun} {}", english_list(&letters))
}

/// Words `obstacle`. A lasting split at a server names every node behind it.
pub(super) fn clause(run: &Run, obstacle: DeliveryObstacle, event: u32) -> String {
    if let DeliveryObstacle::Cut(server @ (APP | COORDINATOR), node)
    | DeliveryObstacle::Cut(node, server @ (APP | COORDINATOR)) = obstacle
    {
        let nodes = cut_off_from(run, server, event);
        if nodes.contains(&node) {
            return format!(
                "{} is cut off from {}",
                causes::noun_for_node(run, server),
                named(&nodes)
            );
        }
    }
    causes::obstacle_clause(run, obstacle, event)
}

/// Returns ", because" or another `conjunction` with the distinct `obstacles`, if there are any.
/// One connection stands for all that a split cuts.
pub(super) fn reasons(
    run: &Run,
    conjunction: &str,
    obstacles: &[DeliveryObstacle],
    event: u32,
) -> String {
    let is_split = |obstacle: &DeliveryObstacle| match *obstacle {
        DeliveryObstacle::Cut(from, to) => !causes::is_cut_one_way(run.trace, from, to, event),
        _ => false,
    };
    let mut clauses = Vec::new();
    for (index, own) in obstacles.iter().enumerate() {
        if !obstacles[..index].iter().any(|it| it == own || (is_split(it) && is_split(own))) {
            clauses.push(clause(run, *own, event));
        }
    }
    clauses.truncate(REASONS_MAX);
    if clauses.is_empty() {
        String::new()
    } else {
        format!(", {conjunction} {}", clauses.join(", and "))
    }
}
