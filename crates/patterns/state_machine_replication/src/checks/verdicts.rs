//! The sentences that tell the learner how a run or an exercise turned out, such as "two nodes led
//! the same term". Their order decides which broken guarantee is reported first.
//!
//! A sentence says whether a guarantee was violated, or gives the value of a metric.

use crate::lesson::statement::Unit::Count;
use crate::lesson::statement::{Quantity, Statement, Statements, quantity, statement};

pub(crate) const STATEMENTS: Statements = Statements::new(GUARANTEES, METRICS);

/// The statements for each guarantee, ordered by how directly a user would notice a violation.
const GUARANTEES: &[Statement] = &[
    statement(
        "linearizable",
        "clients got answers that a single machine could not give",
        "no answer has differed from what a single machine could give",
    ),
    statement(
        "same",
        "two different entries took the same place in the log",
        "no two different entries have been committed at the same index",
    ),
    statement("once", "a request took effect twice", "no request has taken effect twice"),
    statement("one_leader", "two nodes led the same term", "no term has had two leaders"),
    statement(
        "complete",
        "a leader lacked a committed entry",
        "no leader has lacked a committed entry",
    ),
    statement(
        "durable",
        "a committed entry was on too few disks",
        "no committed entry has been on too few disks",
    ),
    statement(
        "reads_alone",
        "a replaced leader answered a read alone",
        "no replaced leader has answered a read alone",
    ),
    statement("one_vote", "a node voted twice in one term", "no node has voted twice in one term"),
    statement(
        "matching",
        "two logs shared an entry but differed before it",
        "no two logs have differed before an entry that they share",
    ),
    statement(
        "in_order",
        "a node's applied, committed and logged entries were out of step",
        "no node has applied an uncommitted entry",
    ),
    statement(
        "append_only",
        "a leader deleted entries from its own log",
        "no leader has deleted entries from its own log",
    ),
    statement(
        "forward",
        "a node's term or commit index went back",
        "no term or commit index has gone back",
    ),
    statement(
        "published",
        "an event was published too early or out of order",
        "no event has been published too early or out of order",
    ),
    statement(
        "taken",
        "a subscriber accepted a wrong event",
        "no subscriber has accepted a wrong event",
    ),
    statement(
        "not_deposed",
        "a candidate without a majority deposed a working leader",
        "no candidate without a majority has deposed a working leader",
    ),
    statement(
        "can_commit",
        "a leader had no entry of its own term to commit its log with",
        "no leader has been unable to commit its whole log",
    ),
    statement(
        "copied",
        "a node became a voter with an empty log",
        "no node has become a voter with an empty log",
    ),
    statement(
        "heard",
        "a leader without a majority did not step down",
        "no leader was left without a majority",
    ),
    statement(
        "elected",
        "a connected majority ended up without a leader",
        "no connected majority was left without a leader",
    ),
    statement("led", "a leader was elected", "no leader has been elected"),
    statement("committed", "an entry was committed", "no entry has been committed"),
    statement(
        "stopped",
        "the machine was shut down on every node",
        "no alert has shut the machine down on every node",
    ),
];

const METRICS: &[Quantity] = &[
    quantity("leaders", Count("election", "elections"), "the cluster completed {}")
        .if_zero("no leader has been elected yet"),
    quantity("answered", Count("request", "requests"), "the cluster answered {}")
        .if_zero("no request has been answered yet"),
];
