//! The pattern's names, its place on the learning path, and its texts in the guide.

use crate::patterns::registry::Profile;

pub(crate) const PROFILE: Profile = Profile {
    name: "federated-query",
    aliases: &[
        ("federated-queries", ""),
        ("federation", ""),
        ("query-federation", ""),
        ("sql", ""),
    ],
    path_rank: 80,
    home: include_str!("home.txt"),
    which: include_str!("which.txt"),
    recap: include_str!("recap.txt"),
    closing: include_str!("closing.txt"),
};
