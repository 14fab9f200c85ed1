//! The model checks (**Proofs** in the lab), with their bounds. All use backoff, which makes
//! each retry wait for a timer. The limit on timers then bounds the number of ballots.

use super::guarantees::AGREEMENT;
use lesson::kit::tables::{Commands, ONE_CRASH, expect_holds, expect_violation};
use lesson::{Bounds, Check, TimerModel};
use pieces::{ModelChecks, model_checks};

pub(crate) const PROPOSALS: Commands = &["propose.M.gold", "propose.T.purple"];
pub(crate) const SECOND_THOUGHTS: Commands = &["propose.M.gold", "propose.M.purple"];

const CALM: Bounds = Bounds::NO_FAULTS_OR_TIMERS;
const ONE_TIMER: Bounds = Bounds { timers: TimerModel::AtMost(1), ..CALM };

/// Only A has accepted gold, and Tom asks for purple because B and C have reported no color.
/// Mia's retry can then hear both colors, which is too deep for a search from the start.
const TWO_COLORS: Bounds = Bounds {
    opening_moves: &[
        "command.M",
        "deliver.M-A.Prepare",
        "deliver.M-B.Prepare",
        "drop.M-C.Prepare",
        "deliver.A-M.Promise",
        "deliver.B-M.Promise",
        "deliver.M-A.Accept",
        "deliver.A-M.Accepted",
        "command.T",
        "drop.T-A.Prepare",
        "deliver.T-B.Prepare",
        "deliver.T-C.Prepare",
        "deliver.B-T.Promise",
        "deliver.C-T.Promise",
        "drop.M-C.Accept",
        "deliver.M-B.Accept",
        "deliver.B-M.Reject",
    ],
    ..ONE_TIMER
};

pub(crate) const BOTH_REPORTED: Check =
    safe_in("A retry that may hear both colors", "backoff=on", TWO_COLORS, 16_876);

pub(crate) const CHECKS: ModelChecks = model_checks![
    ("no-overlap", unsafe_in("Quorums that do not overlap", "backoff=on&q1=1", CALM, 10)),
    ("majorities", safe_in("Majorities choose one color", "backoff=on", CALM, 65_743)),
    (
        "flexible",
        safe_in("Q1 = 3 and Q2 = 1, with a crash", "backoff=on&q1=3&q2=1", ONE_CRASH, 27_467)
    ),
    ("retry", safe_in("Two acceptors, with a retry", "backoff=on&n=2&q2=1", ONE_TIMER, 4_943)),
    ("adopt", unsafe_in("Broken rule: no color is adopted", "backoff=on&off=adopt", CALM, 14)),
    (
        "save-promise",
        unsafe_in(
            "Broken rule: a promise is forgotten",
            "backoff=on&off=save-promise",
            ONE_CRASH,
            16
        ),
    ),
    ("highest", BOTH_REPORTED),
];

/// Declares that both proposals keep agreement, in this many states.
const fn safe_in(title: &'static str, params: &'static str, bounds: Bounds, states: u32) -> Check {
    expect_holds(title, params, PROPOSALS, bounds, AGREEMENT, states)
}

/// Declares that both proposals can break agreement, in this many moves and no fewer.
const fn unsafe_in(
    title: &'static str,
    params: &'static str,
    bounds: Bounds,
    moves: usize,
) -> Check {
    expect_violation(title, params, PROPOSALS, bounds, AGREEMENT, moves)
}
