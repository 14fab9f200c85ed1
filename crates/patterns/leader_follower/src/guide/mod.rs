//! This pattern's entry in the catalog and the learner's guide: its name and aliases in URLs, its
//! place in the suggested learning order, and its guide texts.

use crate::registry::{Profile, entry_point};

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
    home: include_str!("home.txt"),
    which: include_str!("which.txt"),
    recap: include_str!("recap.txt"),
    closing: include_str!("closing.txt"),
};
