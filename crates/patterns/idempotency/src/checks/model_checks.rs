//! The idempotency pattern's model checks (**Proofs** in the lab), with their bounds.

use super::guarantees::{ONCE, ONE_PARCEL, SHIPPED};
use lesson::kit::tables::{
    Commands, ONE_CRASH, ONE_DUPLICATE, ONE_LOST_MESSAGE, expect_holds, expect_violation,
};
use lesson::{Bounds, DeliveryMode, TimerModel};
use pieces::{ModelChecks, model_checks};

pub(crate) const PAY: Commands = &["pay.Ana"];

/// Lets timers fire at any moment, so that a result holds for every timeout and every backoff. The
/// number of firings needs a bound, because the timer that resends the outbox is periodic.
pub(crate) const fn with_timers(bounds: Bounds) -> Bounds {
    Bounds { timers: TimerModel::AtMost(5), ..bounds }
}

/// Any message may be lost, delayed or delivered any number of times, and one node may crash.
const ANY_NETWORK: Bounds = Bounds {
    delivery_mode: DeliveryMode::Redeliverable,
    timers: TimerModel::FireAnytime,
    ..ONE_CRASH
};
pub(crate) const LOSS_AND_CRASH: Bounds =
    Bounds { max_drops: 1, timers: TimerModel::AtMost(4), ..ONE_CRASH };
/// The search starts after a purchase has shipped, with a copy of its request still in flight.
const LATE_COPY: Bounds = Bounds {
    opening_moves: &[
        "command.Ana",
        "dup.Ana-S.CHARGE",
        "deliver.Ana-S.CHARGE",
        "timer.S",
        "deliver.S-W.ORDER-PAID",
        "deliver.W-S.ACK",
    ],
    ..with_timers(ONE_DUPLICATE)
};
const THREE_ATTEMPTS: &str = "attempts=3&backoff=none&key_ttl=off";

/// The model checks. Each ends in an expected number: the states that `expect_holds` visits, or the
/// length of the shortest counterexample that `expect_violation` finds.
pub(crate) const CHECKS: ModelChecks = model_checks![
    (
        "once",
        expect_holds(
            "One charge despite any losses, any duplicates and a crash",
            THREE_ATTEMPTS,
            PAY,
            ANY_NETWORK,
            ONCE,
            10_053
        )
    ),
    (
        "one-parcel",
        expect_holds(
            "One parcel despite any losses, any duplicates and a crash",
            THREE_ATTEMPTS,
            PAY,
            ANY_NETWORK,
            ONE_PARCEL,
            10_053
        )
    ),
    (
        "shipped",
        expect_holds(
            "Every charge ships or is still being resent, despite a loss and a crash",
            "attempts=2&backoff=none&key_ttl=off",
            PAY,
            LOSS_AND_CRASH,
            SHIPPED,
            9_507,
        )
    ),
    (
        "no-keys",
        expect_violation(
            "Without keys, a retry charges twice",
            "keys=off&backoff=none",
            PAY,
            with_timers(ONE_LOST_MESSAGE),
            ONCE,
            6
        )
    ),
    (
        "duplicate",
        expect_violation(
            "Without keys, even a single attempt can charge twice",
            "keys=off&attempts=1",
            PAY,
            with_timers(ONE_DUPLICATE),
            ONCE,
            6
        )
    ),
    (
        "expiry",
        expect_violation(
            "If keys expire, a late enough request charges twice",
            "attempts=1&timeout=10s&key_ttl=1s",
            PAY,
            LATE_COPY,
            ONCE,
            9
        )
    ),
];
