//! This pattern's entry in the catalog and the guide: its name and aliases in URLs, its position in
//! the learning order, and its guide texts. It also reads charts for the pictures of text lessons.

use crate::engine::chart;
use crate::engine::record::Copy;
use lesson::registry::{Profile, entry_point};

pub use crate::engine::chart::is_add;
pub use crate::text::names::change_text;

entry_point!(super::Quorum, crate::activities::free_play::FreePlay);

pub const PROFILE: Profile = Profile {
    name: "quorum",
    aliases: &[
        ("quorum-reads-and-writes", ""),
        ("read-write-quorum", ""),
        ("nwr", ""),
        ("dynamo", ""),
        ("abd", "write_back=on"),
        ("sloppy-quorum", "handoff=sloppy"),
        ("hinted-handoff", "handoff=hints"),
    ],
    path_rank: 50,
    home_card: include_str!("home.txt"),
    which_pattern_rows: include_str!("which.txt"),
    recap_cards: include_str!("recap.txt"),
    closing_page: include_str!("closing.txt"),
};

/// Returns the texts of the entries in a serialized value.
pub fn entries_of(value: &str) -> Vec<String> {
    chart::entries(value).map(|entry| entry.text.to_string()).collect()
}

/// Returns the texts of the entries in all siblings of `copy`.
pub fn entries_in(copy: &Copy) -> Vec<String> {
    chart::union(copy).iter().map(|entry| entry.text.to_string()).collect()
}
