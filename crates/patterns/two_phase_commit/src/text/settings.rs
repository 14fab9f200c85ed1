//! Text for the settings: their labels, descriptions and options.

use lesson::{Phrase, phrase};

pub(crate) const SETTINGS: &[Phrase] = &[
    phrase("protocol", "Protocol", "How the nodes agree on a transfer, and what they write down"),
    phrase("participants", "Participants", "How many nodes there are, with one account each"),
    phrase(
        "coordinators",
        "Coordinators",
        "How many nodes keep the coordinator's decision, so that another one can take over",
    ),
    phrase("concurrent", "Transfers at once", "How many transfers begin at the same moment"),
    phrase("amount", "Amount, $", "How much money each transfer moves"),
    phrase("balance", "Balance, $", "How much money every account holds at the start"),
    phrase("force", "Disk write (fsync)", "How long a write to disk takes"),
    phrase(
        "vote_timeout",
        "Vote timeout",
        "How long the coordinator waits for votes before it aborts",
    ),
    phrase(
        "retry",
        "Retry timeout",
        "How long a node waits for an answer before it asks or tells again",
    ),
];

pub(crate) const PROTOCOL: &[(&str, &str)] = &[
    ("none", "debit first, then credit, without votes and without a decision"),
    ("basic", "two-phase commit: every decision is forced to disk and acknowledged"),
    ("presumed-abort", "an abort is neither forced to disk nor acknowledged"),
    ("cooperative", "basic, and a node in doubt also asks the other nodes"),
    ("three-phase", "one more round, and the nodes can decide without the coordinator"),
    ("saga", "no locks: each node commits its step at once, and compensations undo it"),
];

pub(crate) const MISTAKE: &[(&str, &str)] = &[
    ("none", "every rule is kept"),
    ("vote-early", "a node votes yes before PREPARED is on disk"),
    ("decide-alone", "a node in doubt gives up waiting and aborts"),
    ("send-early", "COMMIT is sent before it is on disk"),
    ("forget-prepared", "a node that restarts forgets what it had prepared"),
    ("no-locks", "a node checks its balance without locking the account"),
];
