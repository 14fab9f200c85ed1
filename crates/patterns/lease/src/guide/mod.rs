//! This pattern's entry in the catalog and the learner's guide: its name and aliases in URLs, its
//! place in the suggested learning order, and its guide texts.

use lesson::registry::{Profile, entry_point};

entry_point!(super::Lease, crate::activities::free_play::FreePlay);

pub const PROFILE: Profile = Profile {
    name: "lease",
    aliases: &[("fencing", ""), ("fencing-token", ""), ("lock", ""), ("distributed-lock", "")],
    path_rank: 40,
    home_card: include_str!("home.txt"),
    which_pattern_rows: include_str!("which.txt"),
    recap_cards: include_str!("recap.txt"),
    closing_page: include_str!("closing.txt"),
};
