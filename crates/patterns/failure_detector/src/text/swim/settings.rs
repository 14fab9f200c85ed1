//! The labels and help texts of the SWIM settings and their options.

use crate::lesson::{Phrase, phrase};

pub const SETTINGS: &[Phrase] = &[
    phrase("members", "Members", "How many members watch each other"),
    phrase("period", "Period", "How often a member pings another one"),
    phrase("k", "Indirect pings", "How many others are asked to ping a member that is silent"),
    phrase("suspicion", "Suspicion", "How many periods a suspect has at least to refute; 0: none"),
    phrase("gossip", "Gossip λ", "How often each piece of news is told at least; 0: never"),
    phrase("probe", "Pings", "Which member is pinged next"),
    phrase("periods", "Periods", "How many periods the members go on; 0: without end"),
];

pub const PROBE: &[(&str, &str)] = &[
    ("round-robin", "every other member once a round, in an order shuffled anew each time"),
    ("random", "any other member, chosen anew every period"),
    ("everybody", "no pings: a heartbeat to all others, for comparison"),
];
