//! Chapter 1: a transfer loses money.

use super::chapters::BANKS;
use crate::lesson::storyboard::{Chapter, Part, Quiz};

pub(super) const PROBLEM: Chapter = Chapter {
    title: "The problem",
    query: "protocol=none&latency=constant&do=20ms.crash.C.0~300ms.restart.C~400ms.audit.C",
    cues: &[],
    hidden_settings: &[],
    hides_mechanism: false,
    parts: &[
        Part::new(
            "two-accounts",
            0,
            "Two accounts, two nodes",
            "Account A is stored on [[Node 1]], and account B on [[Node 2]]. Each holds $2,500, so \
             the bank has [[$5,000]] in all.",
        )
        .with_focus(BANKS),
        Part::new(
            "debit",
            2,
            "One transfer, two steps",
            "A [[customer]] sends $1,000 from A to B. A third machine, the [[coordinator]], runs \
             the transfer in two steps. First it tells [[Node 1]] to take the money from A (a \
             debit).",
        )
        .with_focus(&["bank-1"])
        .with_detail(
            "A machine keeps notes in its memory or on its disk. A crash erases the memory, but \
             the disk survives.",
        ),
        Part::new(
            "disappears",
            5,
            "$1,000 disappears",
            "[[Node 1]] took the money from A. Then the coordinator [[crashed]] before it told \
             [[Node 2]] to add the money to B (a credit).",
        )
        .with_focus(&["total"])
        .with_quiz(Quiz {
            question: "The coordinator is about to restart. What happens to the $1,000?",
            options: &["It is added to B", "It goes back to A", "It stays lost"],
            answer: 2,
            reason: "The coordinator kept the transfer only in its memory, and the crash erased \
                     that. Node 2 never heard of the transfer.",
        }),
        Part::new(
            "audit",
            13,
            "A restart does not help",
            "The [[coordinator]] is back but remembers nothing. An audit adds up both balances and \
             finds [[$4,000]] instead of $5,000. A transfer has to change both accounts or \
             neither.",
        )
        .with_focus(&["total"]),
    ],
};
