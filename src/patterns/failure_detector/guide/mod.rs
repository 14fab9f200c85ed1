//! Declares the pattern's entry in the catalog and the guide. The entry holds the name and aliases
//! that select the pattern in a URL. It also holds the pattern's guide texts, and the pattern's
//! position in the suggested learning order.

use crate::patterns::registry::Profile;

pub(crate) type Pattern = super::FailureDetector;

pub(crate) const PROFILE: Profile = Profile {
    name: "failure-detector",
    aliases: &[
        ("phi", ""),
        ("φ", ""),
        ("phi-accrual", ""),
        ("accrual", ""),
        ("heartbeat", ""),
        ("failure-detection", ""),
        ("swim", "detector=swim"),
        ("gossip", "detector=swim"),
    ],
    path_rank: 30,
    home: include_str!("home.txt"),
    which: include_str!("which.txt"),
    recap: include_str!("recap.txt"),
    closing: include_str!("closing.txt"),
};
