//! Chapter 3: a zombie ships a parcel twice.

use crate::lesson::storyboard::{Chapter, Part, Quiz};

pub const LIMIT: Chapter = Chapter {
    title: "Where it breaks",
    query: "off=dedup&skip=all&do=100ms.order.S.Ana~200ms.order.S.Ana~600ms.pause.P1~5s.resume.P1~\
            6s.poison.S.Ben~6.2s.order.S.Ben~6.4s.order.S.Ben",
    cues: &[],
    hidden_settings: &[],
    hides_mechanism: false,
    parts: &[
        Part::new(
            "two-orders",
            0,
            "A packer can be slow",
            "[[Ana]] will order twice. Nothing crashes this time, but a process can pause for \
             seconds, as in a long garbage collection. The [[dock]] no longer checks for repeats.",
        )
        .with_focus(&["packer-1"]),
        Part::new(
            "long-pause",
            26,
            "A long pause",
            "[[Packer 1]] pauses while packing. The [[broker]] cannot tell a pause from a crash, \
             so it rebalances. That starts generation 2: each assignment of the partitions has a \
             new number.",
        )
        .with_focus(&["packer-1", "inset"]),
        Part::new(
            "takes-over",
            45,
            "Packer 2 takes over",
            "Nothing was committed, so [[Packer 2]] packs both orders. Committing after the work \
             means at least once. Committing before means at most once, and risks losing orders.",
        )
        .with_focus(&["packer-2"])
        .with_quiz(Quiz {
            question: "Packer 1 resumes, still holding Ana 1. What can the broker stop?",
            options: &["Its parcel", "Its commit", "Both"],
            answer: 1,
            reason: "Parcels never pass through the broker.",
        }),
        Part::new(
            "resumes",
            58,
            "Packer 1 resumes",
            "[[Packer 1]] is a zombie: replaced, but still working. The [[broker]] rejects its \
             commit from generation 1, but the extra parcel has already shipped.",
        )
        .with_focus(&["packer-1", "dock"])
        .with_detail(
            "Shipping and committing are two steps at two different nodes. Until the commit, the \
             broker must assume that the order is not done, so it hands the order out again. A \
             crash between the two steps has the same result.",
        ),
        Part::new(
            "bad-address",
            94,
            "A bad address",
            "[[Ben]]’s first order fails on every try. This poison message blocks the orders \
             behind it.",
        )
        .with_focus(&["packer-2"]),
        Part::new(
            "third-try",
            106,
            "The third try",
            "[[Packer 2]] puts the order in a dead-letter queue for a person to inspect. The \
             bookmark moves on, so [[Ben]]’s other orders can ship.",
        )
        .with_focus(&["broker"]),
        Part::new(
            "idempotent",
            106,
            "The pause, once more",
            "Generations protect only the bookmark. In this run, the [[dock]] remembers what it \
             has shipped and skips the repeat. That makes shipping idempotent.",
        )
        .with_focus(&["dock"])
        .with_runs(&[(
            "See the same pause with a dock that remembers",
            "skip=all&do=100ms.order.S.Ana~200ms.order.S.Ana~600ms.pause.P1~5s.resume.P1&at=55",
        )]),
    ],
};
