//! The guarantee, with its wording and its check.

use crate::SequenceNumber;
use lesson::kit::guarantees::guarantee;
use pieces::{Guarantee, Guarantees};
use sim::{When, World};

pub const FORWARD: &str = "forward";

pub const GUARANTEES: Guarantees<SequenceNumber> = pieces::guarantees![
    Guarantee::new(FORWARD, "A screen never goes back", "It keeps its newest update.")
        .reported("a screen went back to an older update", "no screen has gone back")
        .checked(|id| guarantee(id, When::Always, check_forward))
];

fn check_forward(_: &SequenceNumber, world: &World<SequenceNumber>) -> Result<(), String> {
    match world.nodes().find(|(_, node)| node.number < node.highest) {
        Some((_, node)) => Err(format!("a screen went back to update {}", node.number)),
        None => Ok(()),
    }
}
