//! The model checks that **Proofs** offers, each with its bounds, its starting state and its
//! expected result.
//!
//! Some checks show that a guarantee holds, and the others find the shortest counterexample when a
//! rule is disabled.
//!
//! The checks do not model time, so a timer may fire at any moment. The number of timers that fire
//! is bounded, because elections could otherwise repeat forever. Clocks stand still, so once a node
//! has heard from a leader, it considers that leader alive forever.
//!
//! Most checks turn off Raft's PreVote and CheckQuorum extensions, because these extensions only
//! ever suppress votes and messages. Only the checks that test these extensions turn them on.
//!
//! The bounds here are small enough for the checks to run in the browser. `tests/runs/checker` uses
//! larger ones.

use super::guarantees::{
    ALONE, COMPLETE, COPIED, DURABLE, IN_ORDER, LINEARIZABLE, NOT_DEPOSED, ONCE, ONE_VOTE, SAME,
};
use lesson::kit::tables::{expect_holds, expect_violation};
use lesson::{Bounds, Check, TimerModel};
use pieces::{ModelChecks, model_checks};

/// Returns bounds in which at most `max_timers` timers fire. Messages arrive in any order or not at
/// all, and no node crashes.
pub(crate) const fn timers(max_timers: u8) -> Bounds {
    Bounds { timers: TimerModel::AtMost(max_timers), ..Bounds::NO_FAULTS_OR_TIMERS }
}

/// Like `timers`, plus one crash and one restart.
pub(crate) const fn crash(max_timers: u8) -> Bounds {
    Bounds { max_crashes: 1, max_restarts: 1, ..timers(max_timers) }
}

/// Like `timers`, plus one duplicated message.
pub(crate) const fn duplicate(max_timers: u8) -> Bounds {
    Bounds { max_duplicates: 1, ..timers(max_timers) }
}

/// Starts from panel (b) of Figure 8 in the Raft paper. A was leader in term 1 and C in term 2, and
/// each has an entry that it did not replicate. The check has three nodes: the figure's S1 is A,
/// and its S5 is C.
///
/// The figure shows the mistake of committing an earlier term's entry by counting replicas. That
/// mistake loses an entry only after four elections, which is too deep for a search from the
/// initial state.
pub(crate) const FIGURE_8: Bounds = Bounds {
    opening_moves: &[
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

/// Starts with two leaders among four nodes: A in term 1 and C in term 2. None of their entries has
/// been delivered, and each has been asked for a membership change.
pub(crate) const TWO_LEADERS: Bounds = Bounds {
    opening_moves: &[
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

/// Starts with Node A as leader and its first entry committed. Node C has acknowledged a heartbeat,
/// so A holds a lease as long as no time passes. One node may crash and restart.
pub(crate) const LEASE_AND_RESTART: Bounds = Bounds {
    opening_moves: &[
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

/// Starts after Node A is elected and has committed the removal of Node C. Node C does not know
/// that it was removed, and no message is in flight. If PreVote is on, pass the message deliveries
/// of A's PreVote round as arguments.
macro_rules! removed {
    ($($asked:literal),*) => {
        Bounds {
            opening_moves: &[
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

/// A removed node deposes the leader. PreVote is off, and voters consider a candidate even while
/// they hear from a leader.
pub(crate) const DISRUPTIVE_SERVER: Check = expect_violation(
    "Broken rule: a removed node deposes the leader",
    "sensors=1&workload=idle&check_quorum=off&nodes=3&force=off&off=ask-first",
    &["remove.A.C"],
    removed!(),
    NOT_DEPOSED,
    14,
);

const ONE_ALERT: &[&str] = &["alert.S1"];

/// The base settings of a check.
macro_rules! small {
    ($rest:literal) => {
        concat!("sensors=1&workload=idle&prevote=off&check_quorum=off&", $rest)
    };
}

pub(crate) use small;

/// The base settings of a lease check. CheckQuorum stays on, because leases need it.
///
/// With `drift=90%`, a lease lasts only a tenth of the election timeout. So it expires before any
/// follower that received the heartbeat can start a campaign. The counterexample therefore needs no
/// clock drift.
macro_rules! leased {
    ($rest:literal) => {
        concat!(
            "sensors=1&workload=idle&prevote=off&nodes=3&force=off&reads=lease&drift=90%&",
            "election=1s&heartbeat=1s&",
            $rest
        )
    };
}

pub(crate) use leased;

/// With the rule `copy-first` off, a node with an empty log becomes a voter.
pub(crate) const EMPTY_VOTER: Check = expect_violation(
    "Broken rule: a new node votes with an empty log",
    small!("nodes=2&standby=1&force=off&off=copy-first"),
    &["add.A.B"],
    timers(1),
    COPIED,
    2,
);

/// The model checks. The last argument of `expect_holds` is the expected number of states. That of
/// `expect_violation` is the length of the shortest counterexample.
pub(crate) const CHECKS: ModelChecks = model_checks![
    (
        "one-vote",
        expect_holds(
            "No node votes twice, with a crash at any moment",
            small!("nodes=3"),
            &[],
            crash(1),
            ONE_VOTE,
            20_035
        )
    ),
    (
        "durable",
        expect_holds(
            "Committed entries are on a majority of disks, with a crash",
            small!("nodes=3"),
            &[],
            crash(1),
            DURABLE,
            20_035
        )
    ),
    (
        "same",
        expect_holds(
            "An alert in any order of messages: no two nodes disagree",
            small!("nodes=3&force=off"),
            ONE_ALERT,
            timers(1),
            SAME,
            59_666
        )
    ),
    (
        "once",
        expect_holds(
            "An alert that arrives twice is applied once",
            small!("nodes=2&force=off"),
            ONE_ALERT,
            duplicate(1),
            ONCE,
            3_748
        )
    ),
    (
        "vote-on-disk",
        expect_violation(
            "Broken rule: a node does not save its vote",
            small!("nodes=3&force=off&mistake=forget-vote"),
            &[],
            crash(2),
            ONE_VOTE,
            5,
        )
    ),
    (
        "own-term",
        expect_violation(
            "Broken rule: old entries count (Raft paper, Figure 8)",
            small!("nodes=3&force=off&batch=1&mistake=old-terms"),
            &[],
            FIGURE_8,
            COMPLETE,
            25,
        )
    ),
    (
        "compare-logs",
        expect_violation(
            "Broken rule: nodes vote without comparing logs",
            small!("nodes=3&force=off&mistake=no-check"),
            &[],
            timers(2),
            COMPLETE,
            8,
        )
    ),
    (
        "disk-first",
        expect_violation(
            "Broken rule: a node answers before it has saved",
            small!("nodes=3&force=1s&heartbeat=150ms&mistake=early-answer"),
            &[],
            timers(1),
            DURABLE,
            7,
        )
    ),
    (
        "cut-on-conflict",
        expect_violation(
            "Broken rule: a short message cuts the log",
            small!("nodes=3&force=off&batch=1&mistake=truncate"),
            ONE_ALERT,
            duplicate(1),
            DURABLE,
            11,
        )
    ),
    (
        "committed-only",
        expect_violation(
            "Broken rule: a node applies uncommitted entries",
            small!("nodes=3&force=off&mistake=uncommitted"),
            &[],
            timers(1),
            IN_ORDER,
            3,
        )
    ),
    (
        "apply-once",
        expect_violation(
            "Broken rule: a repeated alert is not recognized",
            small!("nodes=3&force=off&mistake=no-sessions"),
            ONE_ALERT,
            duplicate(1),
            ONCE,
            11,
        )
    ),
    (
        "ask-before-read",
        expect_violation(
            "Broken rule: a restarted leader reads from memory",
            small!("nodes=1&mistake=local-read"),
            &["alert.S1", "read.OP"],
            crash(2),
            LINEARIZABLE,
            14,
        )
    ),
    (
        "voters",
        expect_holds(
            "A node is removed at any moment: no entry is lost",
            small!("nodes=3&force=off"),
            &["remove.A.C"],
            timers(1),
            COMPLETE,
            1_462,
        )
    ),
    (
        "joins",
        expect_holds(
            "A node is added at any moment: no two nodes disagree",
            small!("nodes=3&standby=1&force=off"),
            &["add.A.C"],
            timers(2),
            SAME,
            22_095,
        )
    ),
    (
        "commit-first",
        expect_violation(
            "Broken rule: two leaders change the same set of voters",
            small!("nodes=4&force=off&off=commit-first"),
            &["remove.A.D", "remove.C.A"],
            TWO_LEADERS,
            COMPLETE,
            18,
        )
    ),
    (
        "one-change",
        expect_violation(
            "Broken rule: two nodes are removed at once",
            small!("nodes=3&force=off&off=one-change"),
            &["remove.A.B", "remove.A.C"],
            timers(2),
            COMPLETE,
            10,
        )
    ),
    (
        "wait-after-restart",
        expect_violation(
            "Broken rule: a restarted node votes during a lease",
            leased!("off=wait-after-restart"),
            &["read.OP"],
            LEASE_AND_RESTART,
            ALONE,
            16,
        )
    ),
    ("disturbs", DISRUPTIVE_SERVER),
    (
        "sticks",
        expect_holds(
            "With CheckQuorum alone, a removed node deposes no leader",
            "sensors=1&workload=idle&prevote=off&nodes=3&force=off",
            &["remove.A.C"],
            removed!(),
            NOT_DEPOSED,
            848,
        )
    ),
    (
        "undisturbed",
        expect_holds(
            "With PreVote too, a removed node deposes no leader",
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
        )
    ),
    ("copy-first", EMPTY_VOTER),
];
