//! What the checker proves of replication, and the shortest runs that break what a rule is for.
//!
//! In a check timers go off at any moment, and so many in all: with every election everything
//! begins anew, and there is no end of them. Whether a node hears a leader is a matter of time,
//! which does not pass there: a leader that was heard once is still heard. So PreVote and
//! CheckQuorum, which only ever keep votes and messages back, are off unless a check is about them.
//! `tests/runs/checker` goes further than a page has time for.

use super::guarantees::{
    ALONE, COMPLETE, COPIED, DURABLE, IN_ORDER, LINEARIZABLE, NOT_DEPOSED, ONCE, ONE_VOTE, SAME,
};
use super::text::check;
use crate::lesson::{Bounds, Check, Timers};
use crate::patterns::kit::tables::{breaks, holds};

/// Messages in any order, each late or never, and so many timers.
pub(super) const fn timers(most: u8) -> Bounds {
    Bounds { timers: Timers::AtMost(most), ..Bounds::CALM }
}

/// The same, with a crash and a restart.
pub(super) const fn crash(most: u8) -> Bounds {
    Bounds { crashes: 1, restarts: 1, ..timers(most) }
}

/// The same, with a message that comes twice.
pub(super) const fn twice(most: u8) -> Bounds {
    Bounds { duplicates: 1, ..timers(most) }
}

/// Figure 8 (b): A has led term 1 and C term 2, each with an entry that is nowhere else. To count
/// copies of older terms is wrong only after four elections, too many for a search from the start.
/// With three nodes S1 of the figure is A, and S5 is C.
pub(super) const FIGURE_8: Bounds = Bounds {
    opening: &[
        "timer.A",
        "deliver.A-B.VOTE?",
        "deliver.B-A.VOTE",
        "drop.A-B.APPEND",
        "drop.A-C.APPEND",
        "deliver.A-C.VOTE?",
        "drop.C-A.VOTE",
        "timer.C",
        "deliver.C-B.VOTE?",
        "deliver.B-C.VOTE",
        "drop.C-A.APPEND",
        "drop.C-B.APPEND",
        "deliver.C-A.VOTE?",
        "drop.A-C.VOTE",
    ],
    ..timers(2)
};

/// Two leaders of four nodes: A leads term 1, and C term 2, and none of their entries has arrived.
/// Both have been asked to change who votes.
pub(super) const TWO_LEADERS: Bounds = Bounds {
    opening: &[
        "timer.A",
        "deliver.A-B.VOTE?",
        "deliver.A-C.VOTE?",
        "deliver.B-A.VOTE",
        "deliver.C-A.VOTE",
        "timer.C",
        "deliver.C-B.VOTE?",
        "deliver.C-D.VOTE?",
        "deliver.B-C.VOTE",
        "deliver.D-C.VOTE",
        "command.A",
        "command.C",
    ],
    ..timers(1)
};

/// Node A leads and has committed its first entry, and Node C has answered its heartbeat: it has a
/// lease, as long as no time passes. One node may crash and restart.
pub(super) const LEASE_AND_RESTART: Bounds = Bounds {
    opening: &[
        "timer.A",
        "deliver.A-C.VOTE?",
        "deliver.C-A.VOTE",
        "deliver.A-B.APPEND",
        "deliver.A-C.APPEND",
        "deliver.C-A.HAVE",
        "timer.A",
        "deliver.A-C.HEARTBEAT",
        "deliver.C-A.HAVE",
    ],
    ..crash(1)
};

/// Node A is elected, after these moves of PreVote if it needs any, and commits the removal of
/// Node C, which is not told. No message is on its way.
macro_rules! removed {
    ($($asked:literal),*) => {
        Bounds {
            opening: &[
                "timer.A",
                $($asked,)*
                "deliver.A-B.VOTE?",
                "deliver.B-A.VOTE",
                "deliver.A-C.VOTE?",
                "deliver.C-A.VOTE",
                "deliver.A-B.APPEND",
                "deliver.A-C.APPEND",
                "deliver.B-A.HAVE",
                "deliver.C-A.HAVE",
                "command.A",
                "deliver.A-B.APPEND",
                "deliver.B-A.HAVE",
            ],
            ..timers(3)
        }
    };
}

/// With neither PreVote nor nodes that stick to their leader, a removed node deposes it.
pub(super) const DISTURBS: Check = breaks(
    check("disturbs"),
    "sensors=1&workload=idle&check_quorum=off&nodes=3&force=off&off=ask-first",
    &["remove.A.C"],
    removed!(),
    NOT_DEPOSED,
    14,
);

const ALERT: &[&str] = &["alert.S1"];

/// The settings of a check.
macro_rules! small {
    ($rest:literal) => {
        concat!("sensors=1&workload=idle&prevote=off&check_quorum=off&", $rest)
    };
}

pub(super) use small;

/// The settings of a check of leases, which need CheckQuorum. A lease of a tenth of the election
/// timeout is over before anybody else stands, so the run that is found needs no wrong clock.
macro_rules! leased {
    ($rest:literal) => {
        concat!(
            "sensors=1&workload=idle&prevote=off&nodes=3&force=off&reads=lease&drift=90%&",
            "election=1s&heartbeat=1s&",
            $rest
        )
    };
}

pub(super) use leased;

/// A node gets a vote with nothing in its log.
pub(super) const EMPTY_VOTER: Check = breaks(
    check("copy-first"),
    small!("nodes=2&standby=1&force=off&off=copy-first"),
    &["add.A.B"],
    timers(1),
    COPIED,
    2,
);

/// What is tried in every order, and the shortest runs that break what a rule is for.
pub(super) const CHECKS: &[Check] = &[
    holds(check("one-vote"), small!("nodes=3"), &[], crash(1), ONE_VOTE, 20_035),
    holds(check("durable"), small!("nodes=3"), &[], crash(1), DURABLE, 20_035),
    holds(check("same"), small!("nodes=3&force=off"), ALERT, timers(1), SAME, 59_666),
    holds(check("once"), small!("nodes=2&force=off"), ALERT, twice(1), ONCE, 3_748),
    breaks(
        check("vote-on-disk"),
        small!("nodes=3&force=off&mistake=forget-vote"),
        &[],
        crash(2),
        ONE_VOTE,
        5,
    ),
    breaks(
        check("own-term"),
        small!("nodes=3&force=off&batch=1&mistake=old-terms"),
        &[],
        FIGURE_8,
        COMPLETE,
        25,
    ),
    breaks(
        check("compare-logs"),
        small!("nodes=3&force=off&mistake=no-check"),
        &[],
        timers(2),
        COMPLETE,
        8,
    ),
    breaks(
        check("disk-first"),
        small!("nodes=3&force=1s&heartbeat=150ms&mistake=early-answer"),
        &[],
        timers(1),
        DURABLE,
        7,
    ),
    breaks(
        check("cut-on-conflict"),
        small!("nodes=3&force=off&batch=1&mistake=truncate"),
        ALERT,
        twice(1),
        DURABLE,
        11,
    ),
    breaks(
        check("committed-only"),
        small!("nodes=3&force=off&mistake=uncommitted"),
        &[],
        timers(1),
        IN_ORDER,
        3,
    ),
    breaks(
        check("apply-once"),
        small!("nodes=3&force=off&mistake=no-sessions"),
        ALERT,
        twice(1),
        ONCE,
        11,
    ),
    breaks(
        check("ask-before-read"),
        small!("nodes=1&mistake=local-read"),
        &["alert.S1", "read.OP"],
        crash(2),
        LINEARIZABLE,
        14,
    ),
    holds(
        check("voters"),
        small!("nodes=3&force=off"),
        &["remove.A.C"],
        timers(1),
        COMPLETE,
        1_462,
    ),
    holds(
        check("joins"),
        small!("nodes=3&standby=1&force=off"),
        &["add.A.C"],
        timers(2),
        SAME,
        22_095,
    ),
    breaks(
        check("commit-first"),
        small!("nodes=4&force=off&off=commit-first"),
        &["remove.A.D", "remove.C.A"],
        TWO_LEADERS,
        COMPLETE,
        18,
    ),
    breaks(
        check("one-change"),
        small!("nodes=3&force=off&off=one-change"),
        &["remove.A.B", "remove.A.C"],
        timers(2),
        COMPLETE,
        10,
    ),
    breaks(
        check("wait-after-restart"),
        leased!("off=wait-after-restart"),
        &["read.OP"],
        LEASE_AND_RESTART,
        ALONE,
        16,
    ),
    DISTURBS,
    holds(
        check("sticks"),
        "sensors=1&workload=idle&prevote=off&nodes=3&force=off",
        &["remove.A.C"],
        removed!(),
        NOT_DEPOSED,
        890,
    ),
    holds(
        check("undisturbed"),
        "sensors=1&workload=idle&nodes=3&force=off",
        &["remove.A.C"],
        removed!(
            "deliver.A-B.PREVOTE?",
            "deliver.A-C.PREVOTE?",
            "deliver.B-A.PREVOTE",
            "deliver.C-A.PREVOTE"
        ),
        NOT_DEPOSED,
        1_455,
    ),
    EMPTY_VOTER,
];
