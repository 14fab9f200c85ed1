//! The pattern's names, its place on the learning path, and its texts in the guide.

use crate::patterns::registry::Profile;

pub(crate) const PROFILE: Profile = Profile {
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
