//! The pattern's entry in the catalog and the guide: its names in links, its place on the learning
//! path, and its texts.

use lesson::registry::{Profile, entry_point};

entry_point!(crate::Paxos, crate::activities::free_play::FreePlay);

pub const PROFILE: Profile = Profile {
    name: "paxos",
    aliases: &[("synod", ""), ("flexible-paxos", "")],
    path_rank: 61,
    home_card: include_str!("home.txt"),
    which_pattern_rows: include_str!("which.txt"),
    recap_cards: include_str!("recap.txt"),
    closing_page: include_str!("closing.txt"),
};
