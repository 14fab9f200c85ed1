//! The ids of the pseudocode lines, and the rules. A rule is a line that the learner can switch
//! off. Each has an explanation, an example run and a model check. The check finds the shortest run
//! that breaks a guarantee without the rule.

use crate::checks::guarantees::{ONCE, ONE_PARCEL, PAID, SHIPPED};
use crate::checks::model_checks::{LOSS_AND_CRASH, PAY, with_timers};
use lesson::algorithm::rule_options;
use lesson::kit::tables::{ONE_CRASH, ONE_DUPLICATE, ONE_LOST_MESSAGE, shortest_violation};
use lesson::{Rule, lines};
use pieces::rule;

lines! {
    /// The named lines of the pseudocode, in the order that exports and links use.
    pub(crate) enum Line {
        OnPay = "on-pay",
        NewKey = "new-key",
        SendCharge = "send-charge",
        OnTimeout = "on-timeout",
        GiveUp = "give-up",
        Backoff = "backoff",
        Jitter = "jitter",
        SameKey = "same-key",
        Retry = "retry",
        OnPaid = "on-paid",
        OnCharge = "on-charge",
        Replay = "replay",
        InProgress = "in-progress",
        ShedLoad = "shed-load",
        Start = "start",
        OnDone = "on-done",
        Charge = "charge",
        Atomic = "atomic",
        Outbox = "outbox",
        Reply = "reply",
        Relay = "relay",
        OnAck = "on-ack",
        Expire = "expire",
        OnOrder = "on-order",
        ShipOnce = "ship-once",
        Ship = "ship",
        SendAck = "send-ack",
    }
}

/// The values that the `off` parameter accepts in links.
pub(crate) const OFF_VALUES: &[(&str, &str)] = &rule_options(&RULES);

/// Every line that can be switched off. A rule's index is its bit in the value of the `off`
/// setting, so the order must never change.
pub(crate) static RULES: [Rule; 7] = [
    Rule {
        check: shortest_violation("off=retry", PAY, with_timers(ONE_LOST_MESSAGE), PAID, 3),
        ..rule(
            "retry",
            PAID,
            "Networks lose requests, and only the sender can make up for that.",
            "skip=all&do=0.drop.Ana-S.1~100ms.pay.Ana",
        )
    },
    Rule {
        check: shortest_violation(
            "backoff=none&key_ttl=off&off=same-key",
            PAY,
            with_timers(ONE_LOST_MESSAGE),
            ONCE,
            6,
        ),
        ..rule(
            "same-key",
            ONCE,
            "The key is all that tells a retry from a new purchase.",
            LOST_REPLY,
        )
    },
    Rule {
        check: shortest_violation(
            "backoff=none&key_ttl=off&off=replay",
            PAY,
            with_timers(ONE_LOST_MESSAGE),
            ONCE,
            6,
        ),
        ..rule(
            "replay",
            ONCE,
            "A retry needs the first request's result, not a second charge.",
            LOST_REPLY,
        )
    },
    Rule {
        check: shortest_violation(
            "attempts=1&key_ttl=off&off=in-progress",
            PAY,
            with_timers(ONE_DUPLICATE),
            ONCE,
            6,
        ),
        ..rule(
            "in-progress",
            ONCE,
            "A duplicate can arrive before the first request has stored its reply.",
            "work=2.5s&backoff=none&skip=all&do=100ms.pay.Ana",
        )
    },
    Rule {
        check: shortest_violation(
            "backoff=none&key_ttl=off&off=atomic",
            PAY,
            with_timers(ONE_CRASH),
            ONCE,
            8,
        ),
        ..rule(
            "atomic",
            ONCE,
            "A crash between two separate writes leaves a charge without its key.",
            "skip=all&do=100ms.pay.Ana~460ms.crash.S~800ms.restart.S",
        )
    },
    Rule {
        check: shortest_violation("key_ttl=off&off=outbox", PAY, LOSS_AND_CRASH, SHIPPED, 7),
        ..rule(
            "outbox",
            SHIPPED,
            "A message that is only in memory is lost in a crash, although the charge is not.",
            "skip=all&do=100ms.pay.Ana~200ms.crash.S.0~800ms.restart.S",
        )
    },
    Rule {
        check: shortest_violation(
            "key_ttl=off&off=ship-once",
            PAY,
            with_timers(ONE_DUPLICATE),
            ONE_PARCEL,
            6,
        ),
        ..rule(
            "ship-once",
            ONE_PARCEL,
            "The outbox resends until it gets an ACK, so an order can arrive twice. The warehouse \
             must recognize it, or it ships a second parcel.",
            "skip=all&do=0.drop.W-S.1~100ms.pay.Ana",
        )
    },
];

const LOST_REPLY: &str = "skip=all&do=0.drop.S-Ana.1~100ms.pay.Ana";
