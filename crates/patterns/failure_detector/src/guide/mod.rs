//! The pattern's entry in the catalog: the name and aliases that select it in a URL, its guide
//! texts, and its position in the suggested learning order.

use lesson::registry::{Profile, entry_point};

entry_point!(super::FailureDetector, crate::activities::free_play::FreePlay);

pub const PROFILE: Profile = Profile {
    name: "failure-detector",
    aliases: &[
        ("phi", ""),
        ("φ", ""),
        ("phi-accrual", ""),
        ("accrual", ""),
        ("heartbeat", ""),
        ("failure-detection", ""),
        ("swim", "detector=swim"),
        ("gossip", "detector=swim"),
    ],
    path_rank: 30,
    home_card: include_str!("home.txt"),
    which_pattern_rows: include_str!("which.txt"),
    recap_cards: include_str!("recap.txt"),
    closing_page: include_str!("closing.txt"),
};
