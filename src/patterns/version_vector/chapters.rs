//! The three chapters: a shipment is lost, version vectors keep it, and one item is sold twice.

use super::scene::cue::{CUSTOMERS, LEADER, NO_REPLY, UNRESOLVED};
use crate::draw::Color;
use crate::lesson::storyboard::{Chapter, Part, Quiz, Storyboard, Word};

pub(super) static STORYBOARD: Storyboard = Storyboard {
    chapters: &[PROBLEM, PATTERN, LIMIT],
    settings: &[
        ("warehouses", "Warehouses"),
        ("scheme", "Versions by"),
        ("resolve", "On conflict"),
        ("opening", "Opening stock"),
    ],
    value_names: &[
        ("last-writer-wins", "Timestamp"),
        ("version-vector", "Version vector"),
        ("dotted", "Dotted vector"),
        ("merge-movements", "Count movements"),
        ("priority", "Prefer A, then B"),
        ("keep-highest", "Keep the highest"),
        ("keep-siblings", "Ask a person"),
    ],
    words: &[
        Word::node("Warehouse A", Color::Id(0), "A"),
        Word::node("Warehouse B", Color::Id(1), "B"),
        Word::node("Warehouse C", Color::Id(2), "C"),
        Word::new("Customer 1", Color::Id(4)),
        Word::new("Customer 2", Color::Id(3)),
        Word::new("overwritten", Color::Bad),
        Word::new("network partition", Color::Bad),
        Word::new("conflict", Color::Warn),
        Word::new("siblings", Color::Warn),
        Word::new("newer", Color::Answer),
        Word::new("90", Color::Answer),
        Word::new("−1", Color::Bad),
    ],
    suggested: &["clock-ahead", "clerks", "pruned"],
};

const ALL: &[&str] = &["warehouse-A", "warehouse-B", "warehouse-C"];
const A: &[&str] = &["warehouse-A"];
const B: &[&str] = &["warehouse-B"];
const INSET: &[&str] = &["inset"];

const PROBLEM: Chapter = Chapter {
    title: "The problem",
    query: "scheme=last-writer-wins&sync=off&skip=all&\
            do=10ms.receive.A.20~14ms.ship.B.40~18ms.receive.A.10~40ms.sync.A",
    cues: &[],
    hidden_settings: &["scheme", "resolve"],
    hides_mechanism: true,
    parts: &[
        Part::new(
            "one-stock",
            0,
            "One stock, three records",
            "A company has 100 items in stock. Each of its three warehouses keeps a record of that \
             total and updates it without waiting for the others.",
        )
        .about(ALL),
        Part::new(
            "trucks",
            3,
            "Trucks come and go",
            "[[Warehouse A]] receives 20 items, then 10 more, and records 130. In between, \
             [[Warehouse B]] ships 40 and records 60. The true stock is now 90.",
        )
        .about(&["warehouse-A", "warehouse-B"])
        .asking(Quiz {
            question: "The warehouses sync and keep the record that was written last. What will \
                       they show?",
            options: &["60", "90", "130"],
            answer: 2,
            reason: "Warehouse A wrote last, at 18\u{a0}ms. A timestamp cannot tell that A had \
                     never seen the shipment at B.",
        }),
        Part::new(
            "last-write",
            6,
            "The warehouses sync",
            "The last write wins, so 130 replaces the record at [[Warehouse B]]. Its shipment is \
             [[overwritten]]. Every warehouse now counts 40 items that are gone.",
        )
        .about(INSET),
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
            "vector",
            0,
            "A vector replaces the timestamp",
            "Now each record has a version vector, with one entry for each warehouse. An entry \
             counts how many writes from that warehouse the record includes.",
        )
        .about(ALL)
        .detailed(
            "A vector has an entry for each replica that accepts writes, so it grows with the \
             number of replicas. Unlike a vector clock, it counts only writes to this record, not \
             messages.",
        ),
        Part::new(
            "own-entry",
            1,
            "A write counts in its own entry",
            "[[Warehouse A]] receives 20 items. It records 120 and adds one to its own entry: \
             [1,\u{a0}0,\u{a0}0].",
        )
        .about(A),
        Part::new(
            "fork",
            2,
            "The history forks",
            "[[Warehouse B]] ships 40 items. It has not heard from A, so it also starts from 100. \
             It records 60 with [0,\u{a0}1,\u{a0}0].",
        )
        .about(B),
        Part::new(
            "descends",
            3,
            "A newer version replaces an older one",
            "[[Warehouse A]] receives 10 more. No entry of [2,\u{a0}0,\u{a0}0] is smaller than in \
             [1,\u{a0}0,\u{a0}0], so 130 is [[newer]] and safely replaces 120. A knows nothing \
             about the other branch.",
        )
        .about(A)
        .detailed(
            "Two clients may read the same version and write through one warehouse. Both writes \
             then count in the same entry, so the second seems newer and the first is lost. A \
             dotted version vector also names the single write behind each version, and keeps \
             both. Riak works this way.",
        ),
        Part::new(
            "sends-record",
            4,
            "A sends its record",
            "[[Warehouse A]] sends 130 and its vector to the other two warehouses. Each will \
             compare that vector with its own.",
        )
        .about(A)
        .asking(Quiz {
            question: "Warehouse B has 60 with [0,\u{a0}1,\u{a0}0] and receives 130 with \
                       [2,\u{a0}0,\u{a0}0]. What does it keep?",
            options: &["Only 130, because 2 is more than 1", "Both versions", "Only its own 60"],
            answer: 1,
            reason: "Vectors are compared entry by entry, not by their sums. Each is larger in one \
                     entry, so dropping either version would lose a write.",
        }),
        Part::new(
            "compared",
            5,
            "The two vectors are compared",
            "Each vector is larger in one entry, so each version has a write that the other lacks. \
             This is a [[conflict]]. [[Warehouse B]] keeps both versions, which are called \
             [[siblings]].",
        )
        .about(INSET)
        .cued(&[UNRESOLVED, NO_REPLY]),
        Part::new(
            "join",
            5,
            "The stock is worked out",
            "[[Warehouse B]] starts from 100 and counts each movement of items once: +20, +10 and \
             −40. That makes [[90]]. Its vector, [2,\u{a0}1,\u{a0}0], covers both branches.",
        )
        .about(INSET)
        .cued(&[NO_REPLY])
        .detailed(
            "The vector only detects the conflict, and the application resolves it. Here, every \
             version lists its movements, so the warehouse can count each one once. Adding 130 and \
             60 would count the opening stock twice. If no rule fits, the siblings stay until a \
             person decides.",
        ),
        Part::new(
            "spreads",
            12,
            "The siblings spread",
            "The [[siblings]] reach [[Warehouse A]] and [[Warehouse C]]. All three apply the same \
             rule to the same versions, so all three show [[90]].",
        )
        .about(ALL)
        .detailed(
            "Warehouse B has meanwhile received these versions a second time. The vectors were \
             equal, so nothing changed. Records can be synced in any order, and more than once.",
        ),
        Part::new(
            "next-write",
            15,
            "The next write",
            "[[Warehouse C]] ships 25 items. It has seen both [[siblings]], so its new version \
             replaces both: 65 with [2,\u{a0}1,\u{a0}1]. That ends the conflict as soon as the \
             others receive it.",
        )
        .about(&["warehouse-C", "inset"]),
    ],
};

const LIMIT: Chapter = Chapter {
    title: "Where it breaks",
    query: "opening=1&sync=off&skip=all&do=2ms.split.A.B,C~10ms.ship.A.1~12ms.sync.A~\
            30ms.ship.B.1~100ms.heal~110ms.sync.A~140ms.sync.B",
    cues: &[CUSTOMERS],
    hidden_settings: &[],
    hides_mechanism: false,
    parts: &[
        Part::new(
            "last-item",
            0,
            "One item, two customers",
            "Only one item is left, and every record says so. [[Customer 1]] wants to buy it from \
             [[Warehouse A]], and [[Customer 2]] from [[Warehouse B]].",
        )
        .about(ALL),
        Part::new(
            "partition",
            1,
            "The network splits",
            "A [[network partition]] cuts [[Warehouse A]] off from the other two. No message can \
             cross it in either direction.",
        )
        .about(A),
        Part::new(
            "first-sale",
            5,
            "A sells the last item",
            "[[Warehouse A]] sells the item to [[Customer 1]] and records 0. It tries to tell the \
             others, but its messages are lost.",
        )
        .about(A)
        .asking(Quiz {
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
        .about(B),
        Part::new(
            "too-late",
            10,
            "The network heals",
            "[[Warehouse B]] hears from A, finds the [[conflict]] and counts both sales. The stock \
             is [[−1]]: the math is right, but one customer gets nothing.",
        )
        .about(INSET)
        .cued(&[NO_REPLY]),
        Part::new(
            "coordinate",
            14,
            "What can be done",
            "Version vectors detect conflicts but cannot prevent them. To avoid overselling, send \
             every sale through one leader, or give each warehouse its own share (escrow). \
             Otherwise, refund the order.",
        )
        .about(INSET)
        .cued(&[LEADER])
        .detailed(
            "A leader can be chosen with a lease or with Raft, which have their own lessons. The \
             price is availability: a warehouse that cannot reach the leader cannot sell. With \
             escrow, each warehouse keeps selling until its own share is used up.",
        )
        .offering(&[(
            "Send both orders to Warehouse A",
            "opening=1&sync=off&skip=all&do=10ms.ship.A.1~12ms.sync.A~30ms.ship.A.1",
        )]),
    ],
};
