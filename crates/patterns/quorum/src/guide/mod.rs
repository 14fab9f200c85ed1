//! This pattern's entry in the catalog and the guide: its name and aliases in URLs, its position in
//! the learning order, and its guide texts.

use crate::registry::{Profile, entry_point};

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
    home: include_str!("home.txt"),
    which: include_str!("which.txt"),
    recap: include_str!("recap.txt"),
    closing: include_str!("closing.txt"),
};
