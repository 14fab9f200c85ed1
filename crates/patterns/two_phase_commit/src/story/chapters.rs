//! The story's three chapters, with their runs, text and questions: a transfer loses money,
//! two-phase commit prevents that, and a crash of the coordinator blocks the transfer. Also picks
//! the settings above the scene, the colors of words in the story, and the suggested experiments.

use crate::draw::Color;
use crate::lesson::storyboard::{Chapter, Part, Quiz, Storyboard, Word};
use crate::scene::step_card::{
    ALL_VOTES, BLOCKED, CHECK, COMMIT_POINT, LOCK_TIME, PHASE_ONE, PHASE_TWO, PROMISE, TAKEOVER,
};
use crate::scene::{DEPENDS, GOAL};

pub(crate) static STORYBOARD: Storyboard = Storyboard {
    chapters: &[PROBLEM, PATTERN, LIMIT],
    settings: &[("amount", "Amount, $"), ("participants", "Nodes"), ("protocol", "Protocol")],
    value_names: &[
        ("none", "None"),
        ("basic", "Two-phase commit"),
        ("presumed-abort", "Presumed abort"),
        ("cooperative", "Cooperative"),
        ("three-phase", "Three-phase"),
        ("saga", "Saga"),
    ],
    words: &[
        Word::new("customer", Color::Id(3)),
        Word::node("coordinator", Color::Ink, "C"),
        Word::node("Node 1", Color::Id(0), "N1"),
        Word::node("Node 2", Color::Id(1), "N2"),
        Word::new("prepare", Color::Request),
        Word::new("PREPARED", Color::Ink),
        Word::new("COMMIT", Color::Request),
        Word::new("ABORT", Color::Warn),
        Word::new("yes", Color::Answer),
        Word::new("acknowledged", Color::Answer),
        Word::new("in doubt", Color::Warn),
        Word::new("crashed", Color::Bad),
        Word::new("crashes", Color::Bad),
        Word::new("$4,000", Color::Bad),
        Word::new("$5,000", Color::Answer),
    ],
    suggested: &["one-told", "three-phase-split", "saga-turns-back"],
};

const BANKS: &[&str] = &["bank-1", "bank-2"];

const PROBLEM: Chapter = Chapter {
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

const PATTERN: Chapter = Chapter {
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

const LIMIT: Chapter = Chapter {
    title: "Where it breaks",
    query: "latency=constant&do=30ms.crash.C~400ms.restart.C",
    cues: &[],
    hidden_settings: &[],
    hides_mechanism: false,
    parts: &[
        Part::new(
            "once-more",
            0,
            "The same transfer once more",
            "We start over with $2,500 in each account, still using two-phase commit. Every \
             decision depends on one machine, the [[coordinator]].",
        )
        .with_focus(&["coordinator"])
        .with_cues(&[DEPENDS]),
        Part::new(
            "crash-after-votes",
            8,
            "A crash before the votes arrive",
            "Both nodes have locked their accounts and voted [[yes]]. The coordinator [[crashes]] \
             before the votes arrive, so they are lost.",
        )
        .with_focus(&["coordinator"])
        .with_quiz(Quiz {
            question: "Node 1 has voted yes and hears nothing more. What may it do?",
            options: &[
                "Keep the lock and keep asking",
                "Commit, because it voted yes",
                "Abort after a timeout",
            ],
            answer: 0,
            reason: "Node\u{a0}1 sees only its own vote. It cannot commit, because Node\u{a0}2 \
                     may have voted no. It cannot abort, because the coordinator may have logged \
                     COMMIT.",
        }),
        Part::new(
            "blocking",
            12,
            "Both accounts stay locked",
            "Both nodes are [[in doubt]]. If one committed alone and the other aborted, the total \
             would be wrong. So they keep their locks and wait for the coordinator. This is \
             called blocking.",
        )
        .with_cues(&[BLOCKED])
        .lasting()
        .with_focus(BANKS),
        Part::new(
            "abort",
            27,
            "The coordinator returns",
            "The [[coordinator]] restarts, finds no decision in its log and answers [[ABORT]]. No \
             money is lost, but both accounts were locked for 430\u{a0}ms.",
        )
        .with_cues(&[LOCK_TIME])
        .with_focus(BANKS),
        Part::new(
            "remedies",
            31,
            "How systems avoid the wait",
            "Databases add backups that can decide when the [[coordinator]] is down. Other \
             systems use a saga, which takes no locks: debit A, then credit B, and refund A if \
             that fails.",
        )
        .with_detail(
            "The backups agree on each decision by majority, with an algorithm such as Raft. A \
             saga undoes a step with a new one, such as a refund, called a compensation. A saga \
             has no locks, so others can see a half-done transfer. The credit to B is marked as \
             pending, so it cannot be spent before the saga ends. Sagas are common between \
             microservices, the separately run parts of an application. Three-phase commit first \
             tells every node that all voted yes, so they can finish without the coordinator. But \
             if the network splits, one side can commit while the other aborts.",
        )
        .with_focus(BANKS)
        .with_cues(&[TAKEOVER])
        .lasting()
        .with_runs(&[
            ("Play it with two backups", "coordinators=3&latency=constant&do=31ms.crash.C&at=34"),
            ("Use a saga", "protocol=saga&latency=constant&do=30ms.crash.C~400ms.restart.C"),
        ]),
    ],
};
