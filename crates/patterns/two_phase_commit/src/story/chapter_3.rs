//! Chapter 3: a crash of the coordinator blocks the transfer.

use super::chapters::BANKS;
use crate::lesson::storyboard::{Chapter, Part, Quiz};
use crate::scene::DEPENDS;
use crate::scene::step_card::{BLOCKED, LOCK_TIME, TAKEOVER};

pub(super) const LIMIT: Chapter = Chapter {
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
