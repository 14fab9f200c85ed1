//! The ids of the pseudocode's lines, and the rules: the lines that the learner can switch off,
//! each with a run that shows why it is needed. Some also have a model check.

use crate::checks::guarantees::{FORWARD, HANDLED, IN_ORDER, ONCE};
use crate::checks::model_checks::{COMMITTED, PACKED, TWO_ORDERS};
use lesson::algorithm::rule_options;
use lesson::kit::tables::shortest_violation;
use lesson::{Rule, lines};
use pieces::rule;

lines! {
    /// The named lines of the pseudocode, in the order that exports and links use.
    pub(crate) enum Line {
        SendOrder = "send-order",
        OnStored = "on-stored",
        ResendOrders = "resend-orders",
        ByKey = "by-key",
        SendStored = "send-stored",
        OnPoll = "on-poll",
        Join = "join",
        SendRecord = "send-record",
        Fence = "fence",
        SetOffset = "set-offset",
        AddDeadLetter = "add-dead-letter",
        SendResult = "send-result",
        Rebalance = "rebalance",
        Assign = "assign",
        Heartbeat = "heartbeat",
        Poll = "poll",
        Pack = "pack",
        DeadLetter = "dead-letter",
        Drop = "drop",
        SendShip = "send-ship",
        Commit = "commit",
        Dedup = "dedup",
        ShipParcel = "ship",
        SendAck = "send-ack",
    }
}

/// The values that the `off` parameter accepts in links.
pub(crate) const OFF_VALUES: &[(&str, &str)] = &rule_options(&RULES);

/// A rule's index is its bit in the value of the `off` setting, so the order must never change.
pub(crate) static RULES: [Rule; 5] = [
    rule(
        "by-key",
        IN_ORDER,
        "Records keep their sequence only within a partition.",
        "skip=all&do=100ms.order.S.Ana~200ms.order.S.Ana~600ms.pause.P1~1.5s.resume.P1",
    ),
    Rule {
        check: shortest_violation(
            "partitions=1&work=100ms&off=fence",
            TWO_ORDERS,
            COMMITTED,
            FORWARD,
            21,
        ),
        ..rule(
            "fence",
            FORWARD,
            "A replaced packer may still be running, and its commit is out of date.",
            "skip=all&do=100ms.order.S.Ana~200ms.order.S.Ana~600ms.pause.P1~5s.resume.P1",
        )
    },
    rule(
        "rebalance",
        HANDLED,
        "A partition has only one owner, so its orders wait for as long as that packer is down.",
        "skip=all&do=100ms.crash.P1~200ms.order.S.Ana",
    ),
    rule(
        "dead-letter",
        HANDLED,
        "An order that always fails would block every order behind it.",
        "skip=all&do=100ms.poison.S.Ana~200ms.rush.S.6",
    ),
    Rule {
        check: shortest_violation(
            "partitions=1&work=100ms&off=dedup",
            TWO_ORDERS,
            PACKED,
            ONCE,
            15,
        ),
        ..rule(
            "dedup",
            ONCE,
            "An order that reaches the dock twice would otherwise ship twice.",
            "skip=all&do=100ms.order.S.Ana~975ms.crash.P1",
        )
    },
];
