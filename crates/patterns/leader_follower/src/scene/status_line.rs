//! The status line above the scene, which the code calls the verdict. It says how many nodes must
//! store a write before it counts as saved, and whether reads may have to wait.

use crate::LeaderFollower;
use crate::engine::algorithm::{Line, switched_off};
use crate::settings::Reads;
use lesson::draw::Color;
use lesson::kit::words::pluralize;

/// Returns the scene's one-line verdict, which says what saves and reads wait for. Its color is
/// always neutral, because every setting is a trade-off.
pub(super) fn verdict(config: &LeaderFollower) -> (String, Color) {
    let is_off = |line: Line| switched_off(config).intersects(line.into());
    let acks = if is_off(Line::WaitForAcks) { 0 } else { config.acks_needed() };
    let reads = match config.reads {
        Reads::Leader => "the leader reads",
        _ if is_off(Line::WaitForPosition) => "reads never wait",
        _ => "reads may wait",
    };
    (format!("Saves need {}; {reads}", pluralize(acks + 1, "node")), Color::Ink)
}
