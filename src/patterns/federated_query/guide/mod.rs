//! Declares the pattern's entry in the catalog and the guide. The entry holds the name and aliases
//! that select the pattern in a URL. It also holds the pattern's guide texts and the pattern's
//! position in the suggested learning order.

use crate::patterns::registry::Profile;

pub(crate) type Pattern = super::Federation;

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
