//! The reason for each rule of the algorithm.

/// The id of each line that can be switched off, and why the line is needed.
pub(crate) const RULES: &[(&str, &str)] = &[
    (
        "remember-write",
        "A later read can wait for the user’s write only if the app knows its position.",
    ),
    ("remember-read", "The next read may go to a node that is further behind than the last one."),
    ("wait-for-acks", "A change that only the leader has is lost if another node takes over."),
    ("resend", "A follower that misses the last change would stay behind until the next write."),
    (
        "fence",
        "The old leader may still be running. It must not collect acknowledgments for a \
         change that the new leader lacks.",
    ),
    (
        "only-newer",
        "Messages can overtake each other, so a late log may be older than the node’s own.",
    ),
    (
        "wait-for-position",
        "A node that is behind the session lacks something that the user wrote or saw.",
    ),
    (
        "promote-newest",
        "A saved change may be on only one follower, and the new leader’s log replaces all \
         others.",
    ),
];
