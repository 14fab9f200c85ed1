//! The three leader-follower chapters: stale reads, sessions that prevent them, and a failover that
//! loses a saved change. Each has its text, questions and run. Also picks the colors of words, the
//! suggested experiments, and the settings and value labels above the scene.
//!
//! The number passed to `Part::new` is the event at which that part is shown. To list the events of
//! a chapter's run, use `patternscope LINK`.

use super::cast::{ANA, BEN};
use super::experiments::{STAY_AVAILABLE, STAY_CONSISTENT};
use super::scene::{
    CAP_CHOICE, DISCARDS, ELM, EPOCH_FIRST, FENCING, LOSS_AFTER_RELOAD, NO_POSITIONS, NO_WAIT, OAK,
    POSITIONS, ROLES, SECOND_COPY, user_color,
};
use crate::draw::Color;
use crate::lesson::storyboard::{Chapter, Part, Quiz, Storyboard, Word};

pub(super) static STORYBOARD: Storyboard = Storyboard {
    chapters: &[PROBLEM, PATTERN, LIMIT],
    settings: &[("replication", "Replication"), ("reads", "Reads"), ("lag", "Average lag")],
    value_names: &[
        ("async", "asynchronous"),
        ("semi", "semi-synchronous"),
        ("sync", "synchronous"),
        ("session", "with a session"),
        ("any", "at any node"),
        ("leader", "at the leader"),
    ],
    words: &[
        Word::node("Ana", user_color(ANA), "Ana"),
        Word::node("Ben", user_color(BEN), "Ben"),
        Word::node("Leader A", Color::Ink, "A"),
        Word::node("Node A", Color::Ink, "A"),
        Word::node("Leader B", Color::Ink, "B"),
        Word::node("Follower B", Color::Ink, "B"),
        Word::node("Follower C", Color::Ink, "C"),
        Word::node("failover manager", Color::Ink, "M"),
        Word::new("Oak St", OAK),
        Word::new("Elm St", ELM),
        Word::new("crashes", Color::Bad),
    ],
    suggested: &["wait-for-all", "safe-failover", "stay-available"],
};

const NODES: &[&str] = &["node-A", "node-B", "node-C"];

const PROBLEM: Chapter = Chapter {
    title: "The problem",
    query: "reads=any",
    cues: &[NO_POSITIONS],
    hidden_settings: &["replication", "reads", "lag"],
    hides_mechanism: true,
    parts: &[
        Part::new(
            "three-copies",
            0,
            "One address, three copies",
            "An online store keeps [[Ana]]’s address on three servers, called nodes. The leader \
             takes every change. Two followers copy it and share the reads. A [[failover manager]] \
             can replace a failed leader.",
        )
        .with_focus(NODES)
        .with_cues(&[ROLES]),
        Part::new(
            "ana-moves",
            4,
            "Ana moves to Elm St",
            "[[Ana]] saves her new address. [[Leader A]] adds [[Elm St]] to its log, the list of \
             all changes, and confirms at once. The copies for the followers are still on their \
             way.",
        )
        .with_focus(&["phone-Ana", "node-A"])
        .with_quiz(Quiz {
            question: "Ana was told “Saved”. What does she see if she reloads in a moment?",
            options: &["Always Elm St", "An error", "Either address, depending on the node"],
            answer: 2,
            reason: "“Saved” means only that the leader has the change. A follower may not have \
                     it yet.",
        }),
        Part::new(
            "ana-reloads",
            9,
            "Ana reloads the page",
            "[[Follower C]] answers. The change has not reached it yet, so [[Ana]] sees \
             [[Oak St]]. This is a stale read, and the follower’s delay is called replication lag.",
        )
        .with_focus(&["phone-Ana", "node-C"]),
        Part::new(
            "time-runs-backward",
            15,
            "Ben reloads twice",
            "[[Ben]] shares the account. He sees [[Elm St]] from [[Follower B]], reloads, and sees \
             [[Oak St]] from [[Follower C]]. For him, time runs backward.",
        )
        .with_focus(&["phone-Ben", "node-C"]),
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
            "positions",
            0,
            "Every change has a position",
            "The leader numbers the changes in its log. Each number, drawn as a coin, is a \
             position. Each app remembers the highest position that its user wrote or saw. That \
             position is the user’s session.",
        )
        .with_focus(&["inset"])
        .with_cues(&[POSITIONS]),
        Part::new(
            "remembers-position",
            4,
            "The app remembers the position",
            "[[Elm St]] gets position 2. The leader’s reply carries that number, so [[Ana]]’s \
             session moves to 2.",
        )
        .with_focus(&["phone-Ana"]),
        Part::new(
            "falls-behind",
            6,
            "One follower falls behind",
            "[[Follower B]] reaches position 2. [[Follower C]]’s copy is much slower than the \
             average lag. This is asynchronous replication: the leader confirmed without waiting \
             for either one.",
        )
        .with_focus(&["node-B", "node-C"])
        .with_quiz(Quiz {
            question: "Ana reloads at Follower C now. How can C tell that its address is too old?",
            options: &[
                "It compares its position with her session",
                "It checks how long ago she saved",
                "It asks the leader",
            ],
            answer: 0,
            reason: "Her read carries position 2, and C is at position 1. It needs no clock and no \
                     message to the leader.",
        }),
        Part::new(
            "read-waits-for-write",
            8,
            "Ana’s read reaches Follower C",
            "[[Ana]]’s read asks for position 2 or later. [[Follower C]] is only at position 1, so \
             it holds the read instead of returning [[Oak St]].",
        )
        .with_focus(&["node-C", "inset"])
        .with_detail(
            "A fixed wait would only be a guess, because the lag has no upper limit. Sending her \
             reads to the leader works too, but then the followers take none of that load.",
        )
        .with_runs(&[("See every read go to the leader", "reads=leader")]),
        Part::new(
            "reading-moves-session",
            13,
            "Ben’s session remembers what he saw",
            "[[Ben]] saw [[Elm St]] at [[Follower B]], so his session moved to position 2. His \
             next read goes to [[Follower C]] and waits as well.",
        )
        .with_focus(&["phone-Ben", "node-C"])
        .with_detail(
            "A session protects only its own user. Before Ben saw Elm St, his session was at \
             position 1, so Follower C would have shown him Oak St. Ana’s second device has its \
             own session, so it can show Oak St too.",
        ),
        Part::new(
            "both-see-elm",
            17,
            "Follower C catches up",
            "[[Follower C]] answers both reads. [[Ana]] sees her own change, which is called \
             read-your-writes. [[Ben]] never goes back in time, which is called monotonic reads. \
             The price was a short wait.",
        )
        .with_focus(&["phone-Ana", "phone-Ben"]),
    ],
};

const LIMIT: Chapter = Chapter {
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
