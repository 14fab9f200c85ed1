//! Declares this pattern's entry in the catalog and the guide. The entry holds the name and aliases
//! that select the pattern in a URL. It also holds the pattern's position in the suggested learning
//! order, and the pattern's texts for the guide.

use crate::patterns::registry::Profile;

pub(crate) type Pattern = super::VersionVectors;

pub(crate) const PROFILE: Profile = Profile {
    name: "version-vector",
    aliases: &[("vv", ""), ("dvv", ""), ("dotted-version-vector", ""), ("siblings", "")],
    path_rank: 20,
    home: include_str!("home.txt"),
    which: include_str!("which.txt"),
    recap: include_str!("recap.txt"),
    closing: include_str!("closing.txt"),
};
