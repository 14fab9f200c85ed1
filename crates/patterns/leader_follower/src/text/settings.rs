//! The labels and help texts of the settings.

use lesson::{Phrase, phrase};

/// The label and help of each setting.
pub(crate) const SETTINGS: &[Phrase] = &[
    phrase("replication", "Replication", "How many followers must have a change before “Saved”"),
    phrase("reads", "Reads", "Which node answers a reload, and whether it may have to wait"),
    phrase("lag", "Lag", "How long a change takes to reach a follower, on average"),
    phrase("nodes", "Nodes", "How many nodes keep the address, including the leader"),
    phrase("latency", "Lag varies", "How long each message takes"),
    phrase("timeout", "Timeout", "How long a user waits; the leader resends after half that time"),
    phrase(
        "workload",
        "Scripted requests",
        "Which saves, reloads and faults happen without your help",
    ),
];
