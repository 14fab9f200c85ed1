//! This pattern's entry in the catalog and the guide: its name and aliases in URLs, its position in
//! the learning order, and its guide texts.

use lesson::registry::{Profile, entry_point};

entry_point!(super::TwoPhaseCommit, crate::activities::free_play::FreePlay);

pub const PROFILE: Profile = Profile {
    name: "two-phase-commit",
    aliases: &[
        ("2pc", ""),
        ("2-phase-commit", ""),
        ("two-phase", ""),
        ("tpc", ""),
        ("atomic-commit", ""),
        ("3pc", "protocol=three-phase"),
        ("three-phase-commit", "protocol=three-phase"),
        ("presumed-abort", "protocol=presumed-abort"),
        ("saga", "protocol=saga"),
    ],
    path_rank: 70,
    home_card: include_str!("home.txt"),
    which_pattern_rows: include_str!("which.txt"),
    recap_cards: include_str!("recap.txt"),
    closing_page: include_str!("closing.txt"),
};
