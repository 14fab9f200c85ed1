//! The texts that a chapter shows when the reader switches off a rule.

use lesson::telling::RuleOffText;

pub(crate) static RULES_OFF: &[RuleOffText] = &[
    RuleOffText {
        line: "mark-absent",
        title: "The database tracks only rows that exist",
        text: "At serializable, the database remembers which rows a clerk has read, but no longer \
               which rows were missing. That matters only if another clerk inserts such a row. \
               The conflict then goes unnoticed, and both can sell the last seats.",
    },
    RuleOffText {
        line: "first-wins",
        title: "A write may replace a change it never saw",
        text: "The database no longer aborts a clerk who writes a row that has changed since that \
               clerk’s snapshot. That matters only if two clerks write the same row, because the \
               second write can then erase the first sale.",
    },
    RuleOffText {
        line: "deadlock",
        title: "The database breaks no deadlock",
        text: "When two clerks each wait for a row that the other has locked, the database no \
               longer aborts one of them, so both are stuck. That takes two rows, locked in \
               opposite orders. A wait in only one direction still ends as before.",
    },
    RuleOffText {
        line: "idle",
        title: "A silent clerk keeps all locks",
        text: "The database no longer aborts a transaction after 5\u{a0}s of silence. That makes \
               no difference while every clerk commits or rolls back. But a clerk who crashes or \
               is cut off keeps any locks, and others wait for them in vain.",
    },
    RuleOffText {
        line: "pivot",
        title: "Clerks may miss each other’s writes",
        text: "At serializable, the database no longer aborts a clerk when two miss each other’s \
               writes, so it protects no more than snapshot does. If they write different rows, \
               both can commit and overbook the boat.",
    },
];
