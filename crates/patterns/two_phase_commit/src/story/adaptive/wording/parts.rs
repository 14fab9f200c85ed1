//! The titles of the story parts for runs outside the chapters, such as experiments. Also has the
//! hints on how to trigger a part that did not occur.

use lesson::{Phrase, phrase};

// Story parts: an id, a title, and a hint that is shown if the part did not occur in the run. A
// part with an empty hint is listed only if it occurs.

pub(crate) const PARTS: &[Phrase] = &[
    phrase("accounts", "Every node keeps an account", ""),
    phrase("order", "A customer orders a transfer", "Ask the coordinator for a transfer."),
    phrase("debit", "The money is on its way", "It takes a transfer that the account can pay."),
    phrase("prepare", "A node prepares", "It takes a transfer that the account can pay."),
    phrase("yes", "A node votes yes", "It takes a node that is prepared and can send its vote."),
    phrase("no", "A node says no", "Order a transfer of more money than the account holds."),
    phrase(
        "votes",
        "The coordinator has every yes",
        "It takes a yes from every node before the coordinator decides.",
    ),
    phrase(
        "commit-point",
        "The commit point",
        "It takes COMMIT on the coordinator's disk, at a majority of coordinators, or from a node \
         that takes over.",
    ),
    phrase(
        "abort",
        "The outcome is an abort",
        "It takes a no, a vote that does not arrive in time, or a crash.",
    ),
    phrase(
        "broken-rule",
        "A rule is broken",
        "It takes a moment at which the broken rule would have acted.",
    ),
    phrase("crash", "A node crashes", "Crash a node to see what it loses."),
    phrase(
        "doubt",
        "A node in doubt asks the coordinator",
        "Crash the coordinator after the votes. In three-phase commit, crash and restart a node \
         that has voted yes.",
    ),
    phrase(
        "all-in-doubt",
        "Asking the others does not help",
        "Crash the coordinator after the votes, and give the nodes time to ask each other.",
    ),
    phrase("back-in-doubt", "Asking the others does not help yet", ""),
    phrase("peer-knows", "Another node knows the decision", ""),
    phrase(
        "takes-over",
        "A node takes over",
        "It takes a coordinator that is silent for long after the votes.",
    ),
    phrase(
        "waits",
        "A request waits for a lock",
        "Order a second transfer before the first one is decided.",
    ),
    phrase(
        "lock-free",
        "A waiting request gets the lock",
        "It takes a transfer that has waited for a lock.",
    ),
    phrase("restart", "A node restarts", "Restart a node that has crashed."),
    phrase("carried-out", "A node carries out the decision", "It takes a decision that arrives."),
    phrase(
        "end",
        "The coordinator closes the transfer",
        "It takes a transfer, and an acknowledgement from every node that was told.",
    ),
    phrase("audit", "All balances are added up", ""),
    phrase("step", "A step is done at once", "It takes a transfer that the account can pay."),
    phrase("pending", "The money is pending", "It takes a credit that arrives."),
    phrase("complete", "The saga is complete", "It takes a saga whose steps are all done."),
    phrase(
        "turn-back",
        "The saga turns back",
        "It takes a step that fails after another one is done.",
    ),
    phrase("undone", "A step is undone", "It takes a step that is done before a later one fails."),
    phrase("proposal", "The decision is copied", ""),
    phrase("new-coordinator", "Another coordinator takes over", ""),
    phrase("found-out", "The decision is found out", ""),
    phrase("audit-lost", "An audit cannot start", ""),
    phrase("no-protocol", "No commit protocol", ""),
    phrase("presumed-abort", "Presumed abort", ""),
    phrase("cooperative", "Cooperative termination", ""),
    phrase("three-phase", "Three-phase commit", ""),
    phrase("saga", "A saga", ""),
    phrase("precommit", "The extra phase", ""),
    phrase("cheap-abort", "What presumed abort saves", ""),
];
