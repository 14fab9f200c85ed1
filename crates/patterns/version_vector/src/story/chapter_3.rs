//! Chapter 3: two warehouses still sell the same last item.

use super::chapters::{A, ALL, B, INSET};
use crate::lesson::storyboard::{Chapter, Part, Quiz};
use crate::scene::cue::{ABSORBED, CUSTOMERS, LEADER, NO_ACKS, NO_REPLY, SOURCE};

pub(super) const LIMIT: Chapter = Chapter {
    title: "Where it breaks",
    query: "opening=1&sync=off&skip=all&do=2ms.split.A.B,C~10ms.ship.A.1~12ms.sync.A~\
            30ms.ship.B.1~100ms.heal~110ms.sync.A~140ms.sync.B",
    cues: &[CUSTOMERS],
    hidden_settings: &["clerks"],
    hides_mechanism: false,
    parts: &[
        Part::new(
            "last-item",
            0,
            "One item, two customers",
            "Only one item is left, and every record says so. [[Customer 1]] wants to buy it from \
             [[Warehouse A]], and [[Customer 2]] from [[Warehouse B]].",
        )
        .with_focus(ALL),
        Part::new(
            "partition",
            1,
            "The network splits",
            "A [[network partition]] cuts [[Warehouse A]] off from the other two. No message can \
             cross it in either direction.",
        )
        .with_focus(A),
        Part::new(
            "first-sale",
            5,
            "A sells the last item",
            "[[Warehouse A]] sells the item to [[Customer 1]] and records 0. It tries to tell the \
             others, but its messages are lost.",
        )
        .with_focus(A)
        .with_quiz(Quiz {
            question: "Customer 2 orders the item from Warehouse B. What does B do?",
            options: &["It sells the item", "It rejects the order", "It waits for Warehouse A"],
            answer: 0,
            reason: "Warehouse B checks only its own record, which says 1. A vector cannot reveal \
                     a write until a message brings it.",
        }),
        Part::new(
            "second-sale",
            6,
            "B gets an order",
            "The record at [[Warehouse B]] still said 1, so B sells the item to [[Customer 2]]. \
             Each side of the partition has now sold the same last item.",
        )
        .with_focus(B),
        Part::new(
            "too-late",
            10,
            "The network heals",
            "A's record reaches the others, and [[Warehouse C]] copies it. [[Warehouse B]] finds \
             the [[conflict]] and counts both sales. The stock is [[−1]], so one customer gets \
             nothing.",
        )
        .with_focus(INSET)
        .with_cues(&[NO_REPLY, NO_ACKS, ABSORBED, SOURCE]),
        Part::new(
            "coordinate",
            14,
            "What can be done",
            "Version vectors detect conflicts but cannot prevent them. To avoid selling an item \
             twice, send every order to one warehouse, the leader. The drawback is that orders \
             fail while the leader cannot be reached.",
        )
        .with_focus(A)
        .with_cues(&[LEADER, NO_ACKS, ABSORBED])
        .lasting()
        .with_detail(
            "A leader can be chosen with a lease or with Raft, which have their own lessons. \
             Another way, called escrow, gives each warehouse its own share of the stock to sell. \
             A company can also accept the risk, and refund the second order.",
        )
        .with_runs(&[(
            "Send both orders to Warehouse A",
            "opening=1&sync=off&skip=all&do=10ms.ship.A.1~12ms.sync.A~30ms.ship.A.1&at=5",
        )]),
    ],
};
