//! This pattern's entry in the catalog and the guide: its name and aliases in URLs, its position in
//! the suggested learning order, and its texts for the guide.

use lesson::registry::{Profile, entry_point};

entry_point!(super::VersionVectors, crate::activities::free_play::FreePlay);

pub const PROFILE: Profile = Profile {
    name: "version-vector",
    aliases: &[("vv", ""), ("dvv", ""), ("dotted-version-vector", ""), ("siblings", "")],
    path_rank: 20,
    home_card: include_str!("home.txt"),
    which_pattern_rows: include_str!("which.txt"),
    recap_cards: include_str!("recap.txt"),
    closing_page: include_str!("closing.txt"),
};
