//! Declares this pattern's entry in the catalog and in the guide. The entry holds the name and
//! aliases that select the pattern in a URL. It also holds the pattern's position in the learning
//! order, and the pattern's texts for the guide.

use crate::patterns::registry::Profile;

pub(crate) type Pattern = super::Quorum;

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
