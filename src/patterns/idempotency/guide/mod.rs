//! Declares this pattern's entry in the catalog and in the learner's guide. The entry holds the
//! name and aliases that select the pattern in a URL. It also holds the pattern's position in the
//! suggested learning order, and the pattern's texts for the guide.

use crate::patterns::registry::Profile;

pub(crate) type Pattern = super::Idempotency;

pub(crate) const PROFILE: Profile = Profile {
    name: "idempotency",
    aliases: &[
        ("retries-and-idempotency", ""),
        ("idempotency-key", ""),
        ("retries", ""),
        ("exactly-once", ""),
        ("outbox", ""),
    ],
    path_rank: 68,
    home: include_str!("home.txt"),
    which: include_str!("which.txt"),
    recap: include_str!("recap.txt"),
    closing: include_str!("closing.txt"),
};
