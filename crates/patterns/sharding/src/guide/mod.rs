//! Sharding's entry in the catalog of patterns: its name and aliases in URLs, its place in the
//! suggested learning order, and its texts for the home page and the rest of the guide.

use lesson::registry::{Profile, entry_point};

entry_point!(super::Sharding, crate::activities::free_play::FreePlay);

pub const PROFILE: Profile = Profile {
    name: "sharding",
    aliases: &[("consistent-hashing", ""), ("hash-ring", ""), ("partitioning", ""), ("shards", "")],
    path_rank: 64,
    home_card: include_str!("home.txt"),
    which_pattern_rows: include_str!("which.txt"),
    recap_cards: include_str!("recap.txt"),
    closing_page: include_str!("closing.txt"),
};
