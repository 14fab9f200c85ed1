//! Chapter 1: a direct call loses an order.

use crate::lesson::storyboard::{Chapter, Part, Quiz};

pub const PROBLEM: Chapter = Chapter {
    title: "The problem",
    query: "queue=off&skip=all&do=100ms.crash.P1~200ms.order.S.Ana~1s.restart.P1",
    cues: &[],
    hidden_settings: &["commit", "partitions", "packers"],
    hides_mechanism: true,
    parts: &[
        Part::new(
            "small-shop",
            0,
            "From order to parcel",
            "A [[shop]] takes orders from customers such as [[Ana]]. [[Packer 1]] packs each \
             order, and the [[dock]] ships the parcel.",
        )
        .with_focus(&["shop"]),
        Part::new(
            "ana-orders",
            2,
            "Ana orders",
            "The [[shop]] accepts [[Ana]]’s order and sends it straight to [[Packer 1]], which has \
             crashed.",
        )
        .with_focus(&["shop"])
        .with_quiz(Quiz {
            question: "Packer 1 will restart in a moment. What happens to Ana’s order?",
            options: &["It ships a little later", "It never ships"],
            answer: 1,
            reason: "The shop sends it only once, and nothing keeps it for the packer.",
        }),
        Part::new(
            "direct-call",
            3,
            "A direct call",
            "The order is [[lost]], and a restart will not bring it back. A direct call works only \
             while both sides are running.",
        )
        .with_focus(&["packer-1"])
        .with_detail(
            "The shop could retry, but it would have to keep every order until a packer is free, \
             and know which packers are running. A message queue does both for it.",
        ),
    ],
};
