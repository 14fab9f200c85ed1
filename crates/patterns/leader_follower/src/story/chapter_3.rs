//! Chapter 3: a failover loses a saved change.

use crate::activities::experiments::{STAY_AVAILABLE, STAY_CONSISTENT};
use crate::lesson::storyboard::{Chapter, Part, Quiz};
use crate::scene::{
    CAP_CHOICE, DISCARDS, EPOCH_FIRST, FENCING, LOSS_AFTER_RELOAD, NO_WAIT, SECOND_COPY,
};

pub(super) const LIMIT: Chapter = Chapter {
    title: "Where it breaks",
    query: "latency=constant&skip=all&do=100ms.save.Ana.elm~240ms.cut.A-B,C~250ms.crash.A~\
            350ms.failover.M~600ms.reload.Ana.C~700ms.heal~700ms.restart.A",
    cues: &[LOSS_AFTER_RELOAD],
    hidden_settings: &[],
    hides_mechanism: false,
    parts: &[
        Part::new(
            "same-store",
            0,
            "The same store, a worse day",
            "Every node has [[Oak St]] again, and [[Ana]] is about to save her new address. \
             Sessions are on, and the leader still confirms without waiting for a follower.",
        )
        .with_focus(&["node-A"])
        .with_cues(&[NO_WAIT]),
        Part::new(
            "fails-too-soon",
            7,
            "The leader fails too soon",
            "[[Ana]] is told that [[Elm St]] is saved. Then [[Node A]] loses its network and \
             [[crashes]], and both copies are lost on the way.",
        )
        .with_focus(&["node-A"]),
        Part::new(
            "follower-takes-over",
            19,
            "A follower takes over",
            "The [[failover manager]] promotes a follower with the highest position, here B. \
             Leaders are numbered by epoch: A had 1, B gets 2. B and C now reject changes from \
             epoch 1 (fencing).",
        )
        .with_focus(&["manager", "node-B"])
        .with_cues(&[FENCING])
        .with_detail(
            "The manager asks the nodes for their positions. B and C are both at position 1, so it \
             picks the first by name. Fencing is needed because a leader that seems to have \
             crashed may still be running.",
        )
        .with_quiz(Quiz {
            question: "Ana’s session is at position 2. Does that bring her change back?",
            options: &["Yes, her read waits for it", "No", "Yes, once Node A returns"],
            answer: 1,
            reason: "A session is a number, not a copy. The log of epoch 2 replaces every older \
                     log, even a longer one.",
        }),
        Part::new(
            "saved-change-is-gone",
            22,
            "Ana reloads after the failover",
            "[[Ana]]’s session is from epoch 1. [[Follower C]] has the log of epoch 2, which \
             replaces all older logs, so it answers at once with [[Oak St]]. Changing leaders \
             (failover) has lost her saved change.",
        )
        .with_focus(&["phone-Ana", "inset"])
        .with_cues(&[EPOCH_FIRST])
        .with_detail(
            "A follower compares epochs first, and positions only within the same epoch. Waiting \
             would not help, because the new leader never had Elm St. Ana’s session moves up to \
             position 1 of epoch 2. A busy store loses more. With 20 writes per second and 200 ms \
             of lag, a failover loses about 20 × 0.2 = 4 saved changes.",
        ),
        Part::new(
            "old-leader-returns",
            24,
            "The old leader returns",
            "[[Node A]] restarts. It has not heard of epoch 2, so it still acts as the leader. Two \
             leaders can now both confirm writes, which is called split brain.",
        )
        .with_focus(&["node-A", "node-B"]),
        Part::new(
            "old-leader-forgets",
            26,
            "The old leader steps down",
            "The new leader’s log reaches [[Node A]], which learns of epoch 2 and becomes a \
             follower. It takes that log and discards the last copy of [[Elm St]].",
        )
        .with_focus(&["node-A"])
        .with_cues(&[DISCARDS]),
        Part::new(
            "second-copy",
            27,
            "Wait for a second copy",
            "With semi-synchronous replication, “Saved” waits until one follower has a copy, so \
             [[Elm St]] survives the failover. Synchronous replication waits for every follower, \
             so a slow one delays every save.",
        )
        .with_focus(&["node-C", "inset"])
        .with_cues(&[SECOND_COPY])
        .with_detail(
            "With semi-synchronous replication, any follower will do, so saving continues if one \
             crashes. In a failover, the manager promotes the follower with the highest position, \
             which has every saved change.",
        )
        .with_runs(&[(
            "See a failover that loses nothing",
            "replication=semi&latency=constant&skip=all&do=0.drop.A-B.1~100ms.save.Ana.elm~\
             350ms.crash.A~400ms.failover.M~750ms.reload.Ana.B&at=23",
        )]),
        Part::new(
            "consistent-or-available",
            27,
            "A leader that is cut off",
            "If a network split (partition) cuts off the leader, followers answer with old data \
             or not at all. Nodes cannot both answer every request (availability) and act like \
             one copy (consistency): the CAP theorem.",
        )
        .with_focus(&["inset"])
        .with_cues(&[CAP_CHOICE])
        .with_detail(
            "Consistent here means linearizable: no read returns an older address than the last \
             confirmed one. That is more than losing no saved change. A session makes only its own \
             user wait, so it is not enough. A system that stays consistent in a partition is \
             called CP, and one that stays available is called AP, like an asynchronous leader. A \
             semi-synchronous leader that is cut off stops confirming, but followers can still \
             give stale reads. So many real systems are neither AP nor CP.",
        )
        .with_runs(&[
            (
                "See a stale answer and a missing one",
                "latency=constant&skip=all&do=50ms.cut.A-B,C~100ms.save.Ana.elm~\
                 200ms.reload.Ana.C~250ms.reload.Ben.B&at=16",
            ),
            ("See it stay available", STAY_AVAILABLE),
            ("See it stop confirming", STAY_CONSISTENT),
        ]),
    ],
};
