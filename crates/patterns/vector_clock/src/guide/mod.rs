//! The vector clock pattern's entry in the catalog: its name and aliases in URLs, its place in the
//! learning order, and its texts for the guide.

use lesson::registry::{Profile, entry_point};

entry_point!(super::VectorClocks, crate::activities::free_play::FreePlay);

pub const PROFILE: Profile = Profile {
    name: "vector-clock",
    aliases: &[
        ("vc", ""),
        ("vclock", ""),
        ("lamport", ""),
        ("happened-before", ""),
        ("crdt", ""),
        ("g-counter", ""),
        ("pn-counter", ""),
        ("or-set", "merge=set-of-users"),
    ],
    path_rank: 10,
    home_card: include_str!("home.txt"),
    which_pattern_rows: include_str!("which.txt"),
    recap_cards: include_str!("recap.txt"),
    closing_page: include_str!("closing.txt"),
};
