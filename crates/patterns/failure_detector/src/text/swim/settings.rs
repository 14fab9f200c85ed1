//! The labels and help texts of the SWIM settings and their options.

use lesson::{Phrase, phrase};

pub(crate) const SETTINGS: &[Phrase] = &[
    phrase("members", "Members", "How many members watch each other"),
    phrase("period", "Ping interval", "How often a member pings another one"),
    phrase("k", "Indirect pings", "How many others are asked to ping a member that is silent"),
    phrase(
        "suspicion",
        "Time to refute",
        "How many ping intervals a suspected member has at least to show that it is alive",
    ),
    phrase(
        "gossip",
        "Repeats of news (λ)",
        "How often a member passes on each piece of news, at least; 0 means never",
    ),
    phrase("probe", "Who is pinged", "Which member is pinged next"),
    phrase("periods", "Length of the run", "How many ping intervals the run lasts; 0 means no end"),
];

pub(crate) const PROBE: &[(&str, &str)] = &[
    ("round-robin", "A member pings each other member once a round, in a new order each time"),
    ("random", "A member pings any other member, chosen anew each time"),
    ("everybody", "A member sends no pings, but a heartbeat to all others"),
];
