//! This pattern's entry in the catalog and the learner's guide: the name and aliases that select it
//! in a URL, its position in the suggested learning order, and its guide texts.

use lesson::registry::{Profile, entry_point};

entry_point!(super::Idempotency, crate::activities::free_play::FreePlay);

pub const PROFILE: Profile = Profile {
    name: "idempotency",
    aliases: &[
        ("retries-and-idempotency", ""),
        ("idempotency-key", ""),
        ("retries", ""),
        ("exactly-once", ""),
        ("outbox", ""),
    ],
    path_rank: 68,
    home_card: include_str!("home.txt"),
    which_pattern_rows: include_str!("which.txt"),
    recap_cards: include_str!("recap.txt"),
    closing_page: include_str!("closing.txt"),
};
