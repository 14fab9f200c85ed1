//! The sentences that report each guarantee's outcome and some metrics, for both the monitor and
//! SWIM. They appear in exercises and in the summary of a run (its verdict).

use crate::lesson::statement::Unit::{Count, Millis};
use crate::lesson::statement::{Quantity, Statement, Statements, quantity, statement};

pub(crate) const STATEMENTS: Statements = Statements::new(GUARANTEES, METRICS);

/// The wording for each guarantee. The guarantees are ordered by how directly a user would notice a
/// violation.
const GUARANTEES: &[Statement] = &[
    statement(
        "served",
        "clients were left without a working service",
        "all clients were served in the end, wherever a server was up",
    ),
    statement(
        "complete",
        "a crashed service was not suspected in the end",
        "no service that stayed down was left unsuspected",
    ),
    statement(
        "awake",
        "the monitor suspected a service because of its own pause",
        "no service has been suspected because of the monitor's own pause",
    ),
    statement(
        "accurate",
        "the monitor suspected a live service",
        "no live service has been suspected",
    ),
    statement(
        "founded",
        "traffic moved away from a service that was not suspected",
        "no traffic has moved away from a trusted service",
    ),
    statement(
        "latest",
        "traffic did not follow the latest order",
        "no traffic has gone against the latest order",
    ),
    statement(
        "exactly",
        "a suspicion did not match the threshold",
        "no suspicion has come too early or too late",
    ),
    statement(
        "reset",
        "a heartbeat did not bring φ below the thresholds",
        "no heartbeat has left φ at or above a threshold",
    ),
    statement("rises", "φ did not rise steadily with the silence", "no silence has made φ fall"),
    statement(
        "learnt",
        "the monitor counted an outage as a normal gap",
        "no outage has been counted as a normal gap",
    ),
    statement(
        "newer",
        "a repeated or outdated heartbeat was counted",
        "no repeated or outdated heartbeat has been counted",
    ),
    statement("progress", "the monitor detected a crash", "no crash has been detected"),
    // SWIM
    statement("live", "a live member was declared dead", "no live member has been declared dead"),
    statement(
        "learn",
        "a member never learned of a crash",
        "no member that had time to learn of a crash missed it",
    ),
    statement(
        "reunited",
        "a member could reach another one but did not list it as alive",
        "connected members ended up listing each other as alive",
    ),
    statement(
        "time",
        "a member was declared dead before its time to refute was over",
        "no member has been declared dead before its time to refute was over",
    ),
    statement(
        "hasty",
        "a member suspected another one because of its own pause",
        "no member has suspected another one because of its own pause",
    ),
    statement(
        "refutes",
        "a member did not refute a suspicion that it heard of",
        "no member has ignored a suspicion about itself",
    ),
    statement("suicide", "a member declared itself dead", "no member has declared itself dead"),
    statement(
        "forward",
        "older news about a member replaced newer news",
        "no older news has replaced newer news",
    ),
    statement(
        "owner",
        "a member's incarnation was raised by another member",
        "no member has raised another member's incarnation",
    ),
    statement(
        "lives",
        "a member used an instance number twice",
        "no instance number has been used twice",
    ),
    statement(
        "wait",
        "a member waited too long for a ping from another one",
        "no member has waited too long for a ping",
    ),
    statement(
        "soon",
        "the news of a crash spread too slowly",
        "no news of a crash spread too slowly",
    ),
];

const METRICS: &[Quantity] = &[
    quantity("false_alarms", Count("false alarm", "false alarms"), "the monitor raised {}")
        .if_zero("no live service has been suspected yet"),
    quantity("detected", Count("crash", "crashes"), "the monitor detected {}")
        .if_zero("no crash has been detected yet"),
    quantity("detection_ms", Millis, "the monitor took {} on average to detect a crash")
        .if_unmeasured("no crash has been detected yet"),
];
