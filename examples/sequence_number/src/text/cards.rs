//! Each node's state as text, for the inspector and the diagram.

use crate::SequenceNumber;
use lesson::{Card, Row, Tone};
use sim::{NodeId, World};

pub fn card(world: &World<SequenceNumber>, node: NodeId) -> Card {
    Card { rows: vec![Row::durable("number", world.node(node).number)], ..Card::default() }
}

pub fn badge(world: &World<SequenceNumber>, node: NodeId) -> (String, Tone) {
    (world.node(node).number.to_string(), Tone::Plain)
}
