//! The labels and help texts of the settings, and the descriptions of their options.

use lesson::{Phrase, phrase};

pub(crate) const SETTINGS: &[Phrase] = &[
    phrase("coordination", "Who sets the price", "Whether a node needs a lease to set the price"),
    phrase("lease", "Lease", "How long the coordinator reserves a lease for its holder"),
    phrase("renew", "Renewal interval", "How often the holder asks to renew its lease"),
    phrase(
        "deadline",
        "Holder stops after",
        "How long after its request the holder uses the lease (its deadline)",
    ),
    phrase("retry", "Retry timeout", "How long a node waits for an answer before it asks again"),
    phrase("nodes", "Nodes", "How many nodes show the price and ask for the lease"),
    phrase("skew", "Clock drift of Node A", "How much faster the clock runs; below 0, slower"),
    phrase(
        "offset",
        "Clock offset of Node A",
        "How far the clock of Node A is ahead; a negative value means behind",
    ),
    phrase(
        "fencing",
        "Fencing",
        "Whether the store rejects a token that is lower than the highest it has seen",
    ),
    phrase("coordinator", "Coordinator", "How many coordinators there are, and what a crash costs"),
    phrase(
        "work",
        "Time to set a price",
        "How long a node works between checking its lease and writing",
    ),
    phrase("workload", "Scripted faults", "What happens without interventions"),
    phrase(
        "force",
        "Disk write (fsync)",
        "How long a coordinator takes to write a lease to its disk",
    ),
];

pub(crate) const COORDINATION: &[(&str, &str)] = &[
    ("lease", "Only the node that holds the lease sets the price"),
    ("none", "Every node sets and shows its own price, without a lease"),
];

pub(crate) const COORDINATOR: &[(&str, &str)] = &[
    ("single", "A crash erases the coordinator's table, so it then waits as long as a lease lasts"),
    ("durable", "The coordinator writes every new lease to its disk before it grants it"),
    ("replicated", "Two of three coordinators must grant a lease, so one may be down"),
];

pub(crate) const WORKLOAD: &[(&str, &str)] = &[
    ("story", "the story"),
    ("crash", "the first holder crashes at a random moment, to be measured"),
];

pub(crate) const MISTAKE: &[(&str, &str)] = &[
    ("none", "every rule is kept"),
    ("from-answer", "the holder counts from the grant, not from its request"),
    ("wall-clock", "the holder compares the coordinator's clock with its own"),
    ("no-wait", "a coordinator that has forgotten its table grants at once"),
    ("renew-expired", "the coordinator renews a lease that has expired"),
    ("lower-tokens", "the store accepts tokens lower than the highest it has seen"),
    ("same-token", "every grant has the same token"),
];
