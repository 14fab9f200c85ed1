//! The ids of the pseudocode's lines, and the rules. A rule is a line that the learner can switch
//! off. It names the guarantee that then breaks, and a run that shows it.

use crate::checks::guarantees::{ENDS, NO_LOST_UPDATE, SERIALIZABLE};
use lesson::algorithm::rule_options;
use lesson::{Rule, lines};
use pieces::rule;

lines! {
    /// The named lines of the pseudocode, in the order that exports and links use.
    pub(crate) enum Line {
        OnCommand = "on-command",
        OnRows = "on-rows",
        OnEnd = "on-end",
        Count = "count",
        TurnAway = "turn-away",
        Sell = "sell",
        Retry = "retry",
        GiveUp = "give-up",
        Find = "find",
        Mark = "mark",
        MarkAbsent = "mark-absent",
        LockRead = "lock-read",
        Write = "write",
        OnCommit = "on-commit",
        FirstWins = "first-wins",
        Deadlock = "deadlock",
        Wait = "wait",
        Unlock = "unlock",
        Idle = "idle",
        OnRestart = "on-restart",
        Pivot = "pivot",
        Doomed = "doomed",
    }
}

/// The values that the setting `off` accepts in links.
pub(crate) const OFF_VALUES: &[(&str, &str)] = &rule_options(&RULES);

const PHANTOM: &str = "level=serializable&for_update=on&skip=all\
    &do=100ms.read.A.all~200ms.read.B.all~300ms.sell.A.dogs.2~400ms.sell.B.cats.2\
    ~500ms.commit.A~600ms.commit.B";

pub(crate) const OPPOSITE_ORDERS: &str = "level=read-committed&skip=all\
    &do=100ms.add.A.adults.1~200ms.add.B.kids.1~300ms.add.A.kids.-1~400ms.add.B.adults.-1\
    ~500ms.commit.A~600ms.commit.B";

pub(crate) const HOLDER_CRASHES: &str =
    "skip=all&do=100ms.sell.A.adults.2~200ms.crash.A~300ms.sell.B.adults.2~400ms.commit.B";

/// A rule's index is its bit in the value of `off`, so new rules go at the end.
pub(crate) static RULES: [Rule; 5] = [
    rule(
        "mark-absent",
        SERIALIZABLE,
        "A read also relies on the rows that it did not find, and another clerk may insert them.",
        PHANTOM,
    ),
    rule(
        "first-wins",
        NO_LOST_UPDATE,
        "A value that was computed from the snapshot would overwrite the newer change.",
        "",
    ),
    rule(
        "deadlock",
        ENDS,
        "Transactions that wait for each other's locks can go on only if one of them ends.",
        OPPOSITE_ORDERS,
    ),
    rule(
        "idle",
        ENDS,
        "A crashed computer never ends its transaction, so the locks would stay forever.",
        HOLDER_CRASHES,
    ),
    rule(
        "pivot",
        SERIALIZABLE,
        "With snapshots, every cycle has a chain of two missed writes. An abort breaks that chain.",
        PHANTOM,
    ),
];
