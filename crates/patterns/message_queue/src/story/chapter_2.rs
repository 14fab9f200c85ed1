//! Chapter 2: a log keeps the orders through a crash.

use crate::lesson::storyboard::{Chapter, Part, Quiz};
use crate::scene::KEY;

pub const PATTERN: Chapter = Chapter {
    title: "The pattern",
    query: "",
    cues: &[],
    hidden_settings: &[],
    hides_mechanism: false,
    parts: &[
        Part::new(
            "producer",
            0,
            "Producer and consumer",
            "This time, the [[shop]] sends its orders to a server called a [[broker]]. The shop is \
             the producer. A packer is a consumer, which asks the broker for work (polls).",
        )
        .with_focus(&["broker"]),
        Part::new(
            "log",
            5,
            "A log in between",
            "[[Packer 1]] has crashed again. The [[broker]] appends [[Ana]]’s order to a log on \
             disk, where it can wait.",
        )
        .with_focus(&["broker"])
        .with_detail(
            "The shop resends an order until the broker answers Stored. Orders are numbered, so \
             the broker appends each one only once.",
        ),
        Part::new(
            "share",
            12,
            "Packers share the work",
            "The log is split into partitions. The packers form a consumer group, in which each \
             partition has one owner. [[Packer 2]] takes [[Ben]]’s order.",
        )
        .with_focus(&["packer-2"])
        .with_quiz(Quiz {
            question: "Ana orders again. Which partition gets it?",
            options: &["The one with her first order", "The one whose packer is running"],
            answer: 0,
            reason: "The customer alone decides, even if that partition’s packer is down.",
        }),
        Part::new(
            "by-key",
            15,
            "Ana orders again",
            "The customer is the key that selects the partition. [[Ana]]’s second order lines up \
             behind her first, so it cannot overtake.",
        )
        .with_focus(&["broker"])
        .with_cues(&[KEY]),
        Part::new(
            "bookmark",
            22,
            "The bookmark",
            "[[Packer 2]] ships [[Ben]]’s parcel, then commits its offset: a bookmark for where to \
             continue. [[Ana]]’s 2 orders are not committed yet. That backlog is called lag.",
        )
        .with_focus(&["packer-2", "inset"])
        .with_detail(
            "A commit deletes nothing. The record stays in the log, so another consumer group \
             could read it with a bookmark of its own.",
        ),
        Part::new(
            "silence",
            28,
            "Two seconds of silence",
            "Running packers send heartbeats to show that they are alive. The [[broker]] hears \
             none from [[Packer 1]], so it gives [[Ana]]’s partition to [[Packer 2]]. This is \
             called a rebalance.",
        )
        .with_focus(&["packer-2", "inset"])
        .with_detail(
            "The broker waits for a session timeout first. Each rebalance starts a new generation \
             of the group, a number by which the broker can recognize a former owner.",
        ),
        Part::new(
            "catching-up",
            47,
            "Catching up",
            "[[Packer 2]] continues from the bookmark and ships [[Ana]]’s parcels in order. The \
             crash cost time, but no order was lost.",
        )
        .with_focus(&["dock"])
        .with_detail(
            "A takeover can also repeat work, which the queue cannot prevent. So the dock checks \
             whether it has shipped an order before. Chapter 3 shows what happens otherwise.",
        ),
    ],
};
