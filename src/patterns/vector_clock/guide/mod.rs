//! Declares this pattern's entry in the catalog and the guide. The entry holds the pattern's URL
//! name and aliases, its position in the learning order, and its guide texts.

use crate::patterns::registry::Profile;

pub(crate) type Pattern = super::VectorClocks;

pub(crate) const PROFILE: Profile = Profile {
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
    home: include_str!("home.txt"),
    which: include_str!("which.txt"),
    recap: include_str!("recap.txt"),
    closing: include_str!("closing.txt"),
};
