//! Sharding's entry in the catalog of patterns: its name and aliases in URLs, its place in the
//! suggested learning order, and its texts for the home page and the rest of the guide.

use lesson::registry::{Profile, entry_point};

entry_point!(super::Sharding, crate::activities::free_play::FreePlay);

pub const PROFILE: Profile = Profile {
    name: "sharding",
    aliases: &[("consistent-hashing", ""), ("hash-ring", ""), ("partitioning", ""), ("shards", "")],
    path_rank: 64,
    home: include_str!("home.txt"),
    which: include_str!("which.txt"),
    recap: include_str!("recap.txt"),
    closing: include_str!("closing.txt"),
};
