//! The pattern's entry in the catalog and the guide: its name and aliases in URLs, its guide texts,
//! and its position in the suggested learning order.

use lesson::registry::{Profile, entry_point};

entry_point!(super::Federation, crate::activities::free_play::FreePlay);

pub const PROFILE: Profile = Profile {
    name: "federated-query",
    aliases: &[
        ("federated-queries", ""),
        ("federation", ""),
        ("query-federation", ""),
        ("sql", ""),
    ],
    path_rank: 80,
    home_card: include_str!("home.txt"),
    which_pattern_rows: include_str!("which.txt"),
    recap_cards: include_str!("recap.txt"),
    closing_page: include_str!("closing.txt"),
};
