//! This pattern's entry in the catalog and the learner's guide: its name and aliases in URLs, its
//! place in the suggested learning order, and its guide texts. It also exports what the pictures
//! of text lessons need.

use crate::LeaderFollower;
use crate::engine::protocol::{replicas, user};
use crate::settings::Reads;
use lesson::registry::{Profile, entry_point};
use sim::{NodeId, World};

pub use crate::engine::address::Address;
pub use crate::engine::message::Message;
pub use crate::engine::note::Note;
pub use crate::scene::icons::{building, coin, color};

entry_point!(super::LeaderFollower, crate::activities::free_play::FreePlay);

pub const PROFILE: Profile = Profile {
    name: "leader-follower",
    aliases: &[
        ("leader-and-followers", ""),
        ("primary-replica", ""),
        ("read-replicas", ""),
        ("read-your-writes", ""),
        ("replication-lag", "reads=any"),
    ],
    path_rank: 62,
    home_card: include_str!("home.txt"),
    which_pattern_rows: include_str!("which.txt"),
    recap_cards: include_str!("recap.txt"),
    closing_page: include_str!("closing.txt"),
};

/// Returns a replica's newest address and log position, or a user's address and session position.
pub fn state(world: &World<LeaderFollower>, node: NodeId) -> (&Address, u32) {
    match replicas(world).find(|(id, _)| *id == node) {
        Some((_, replica)) => (replica.newest(), replica.end.length),
        None => (&user(world, node).address, user(world, node).session.length),
    }
}

/// Whether a replica waits for a user's session before it answers.
pub fn has_sessions(lesson: &LeaderFollower) -> bool {
    lesson.reads == Reads::Session
}
