//! Chapter 2: two-phase commit prevents the loss of money.

use super::chapters::BANKS;
use crate::lesson::storyboard::{Chapter, Part, Quiz};
use crate::scene::GOAL;
use crate::scene::step_card::{ALL_VOTES, CHECK, COMMIT_POINT, PHASE_ONE, PHASE_TWO, PROMISE};

pub(super) const PATTERN: Chapter = Chapter {
    title: "The pattern",
    query: "",
    cues: &[],
    hidden_settings: &[],
    hides_mechanism: false,
    parts: &[
        Part::new(
            "start",
            0,
            "Two accounts, one transfer",
            "A transfer must either commit (change both accounts) or abort (change neither). \
             Two-phase commit ensures that. Each machine keeps a log of its steps. A log record \
             survives a crash once it is on disk.",
        )
        .with_focus(&["coordinator"])
        .with_cues(&[GOAL]),
        Part::new(
            "ask-first",
            1,
            "Phase 1: ask first",
            "A [[customer]] sends $1,000 from A to B. The [[coordinator]] adds BEGIN to its log. \
             Dashed means not on disk yet. Before any money moves, it asks both nodes to \
             [[prepare]].",
        )
        .with_cues(&[PHASE_ONE])
        .with_focus(&["coordinator"]),
        Part::new(
            "check-and-lock",
            3,
            "Check and lock",
            "[[Node 1]] checks that A has enough money. Each node locks its account against other \
             transfers and writes [[PREPARED]] to its own log. No balance has changed yet.",
        )
        .with_cues(&[CHECK])
        .with_focus(BANKS),
        Part::new(
            "promise",
            5,
            "A yes is a promise",
            "Once PREPARED is on disk, each node votes [[yes]]. It promises to make its change if \
             told to, even after a crash. The node is [[in doubt]] until it hears commit or \
             abort.",
        )
        .with_cues(&[PROMISE])
        .lasting()
        .with_focus(BANKS),
        Part::new(
            "every-vote",
            7,
            "Every vote counts",
            "The [[coordinator]] has a yes from both nodes, so it writes [[COMMIT]] to its log. A \
             single no, or a vote missing after 300\u{a0}ms, would abort the transfer.",
        )
        .with_cues(&[ALL_VOTES])
        .with_focus(&["coordinator"])
        .with_quiz(Quiz {
            question: "Both nodes have voted yes. From which moment is the transfer certain to \
                       commit?",
            options: &[
                "It already is",
                "When COMMIT is on the coordinator’s disk",
                "When both nodes have received COMMIT",
            ],
            answer: 1,
            reason: "After a crash before that, the coordinator would find no decision in its log \
                     and abort. Once the record is on disk, it resends COMMIT after any crash.",
        }),
        Part::new(
            "point-of-commit",
            8,
            "The commit point",
            "[[COMMIT]] is now on the coordinator’s disk, so no crash can undo the transfer. This \
             moment is the commit point. Only now does the [[coordinator]] tell the nodes.",
        )
        .with_cues(&[COMMIT_POINT])
        .lasting()
        .with_focus(&["coordinator"]),
        Part::new(
            "commit",
            10,
            "Phase 2: commit",
            "Each node makes its change and unlocks its account. A now has $1,500 and B has \
             $3,500.",
        )
        .with_cues(&[PHASE_TWO])
        .with_focus(BANKS)
        .with_detail(
            "COMMIT reached B first, so for a few milliseconds the total was $6,000. No audit \
             could see that, because the lock on A also blocks reads.",
        ),
        Part::new(
            "both-or-neither",
            14,
            "Both or neither",
            "Both nodes have saved the decision and [[acknowledged]] it (ACK). The coordinator \
             writes END to its log and can forget the transfer. The bank still has [[$5,000]].",
        )
        .with_focus(&["total"]),
    ],
};
