//! The labels and help texts of the settings and their options. The shorter names that appear above
//! the scene are in `story/chapters.rs`.

use lesson::{Phrase, phrase};

pub(crate) const SETTINGS: &[Phrase] = &[
    phrase("servers", "Servers", "How many servers keep a copy of the post and its likes"),
    phrase(
        "users",
        "Users",
        "How many users there are; the first wrote the post, and the others can like it",
    ),
    phrase("merge", "Merge", "How two counts of likes become one"),
    phrase(
        "gossip",
        "Sync interval (gossip)",
        "Whether a server sends its copy to neighbors that lack it, and how often",
    ),
    phrase("topology", "Who syncs with whom", "Which servers send their copies to each other"),
    phrase(
        "causal",
        "Causal delivery",
        "Whether a comment waits for the comments that it was written after",
    ),
    phrase(
        "disk",
        "Disk after a crash",
        "What happens to the copy of the post when its server crashes",
    ),
];

pub(crate) const MERGE: &[(&str, &str)] = &[
    ("per-slot-max", "one count for each server, the larger one stays (PN-counter)"),
    ("set-of-users", "the users who like the post (OR-set)"),
    ("last-writer-wins", "one number, the one written later stays"),
    ("add", "one number, the one that arrives is added"),
];

pub(crate) const TOPOLOGY: &[(&str, &str)] = &[
    ("full", "Every server sends its copy to every other server"),
    ("ring", "Every server sends its copy to the two beside it, and the last one to the first"),
    ("line", "Every server sends its copy to the one or two beside it"),
];

pub(crate) const CAUSAL: &[(&str, &str)] = &[
    ("on", "a comment waits until those it was written after are shown"),
    ("off", "a comment is shown as soon as it arrives"),
];

pub(crate) const DISK: &[(&str, &str)] = &[
    ("kept", "it is still there after a restart"),
    ("lost", "it comes back without likes and comments"),
];

pub(crate) const MISTAKE: &[(&str, &str)] = &[
    ("none", "every rule is kept"),
    ("compare-by-sum", "versions are compared by their sums"),
    ("overwrite", "a copy that arrives replaces the own one"),
    ("reuse-slot", "a server that has lost its disk counts on in its old entry"),
    ("shared-slot", "all servers count in the entry of the first one"),
];
