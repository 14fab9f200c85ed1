//! Declares the pattern's entry in the catalog and in the learner's guide (the home page and other
//! explanatory pages). The entry holds the name and aliases that select the pattern in a URL. It
//! also holds the pattern's position in the suggested learning order, and the pattern's texts for
//! the guide.

use crate::patterns::registry::Profile;

pub(crate) type Pattern = super::Raft;

pub(crate) const PROFILE: Profile = Profile {
    name: "state-machine-replication",
    aliases: &[
        ("raft", ""),
        ("smr", ""),
        ("replicated-state-machine", ""),
        ("replicated-log", ""),
        ("consensus", ""),
        ("leader-election", ""),
    ],
    path_rank: 60,
    home: include_str!("home.txt"),
    which: include_str!("which.txt"),
    recap: include_str!("recap.txt"),
    closing: include_str!("closing.txt"),
};
