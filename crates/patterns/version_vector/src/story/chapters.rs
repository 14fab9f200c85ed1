//! The story's three chapters, with their runs, text and questions. Also declares the story's
//! colored words, its suggested experiments, and the short names of the settings that are shown
//! above the scene.
//!
//! First, last-writer-wins loses a shipment. Then version vectors preserve it. Finally, two
//! warehouses still sell the same last item.

use crate::draw::Color;
use crate::lesson::storyboard::{Chapter, Part, Quiz, Storyboard, Word};
use crate::scene::cue::{
    ABSORBED, CHANGES, COPIES, CUSTOMERS, ENTRIES, HISTORY, LEADER, MERGED, NO_ACKS, NO_REPLY,
    RESOLVED, SOURCE, UNRESOLVED,
};

pub(crate) static STORYBOARD: Storyboard = Storyboard {
    chapters: &[PROBLEM, PATTERN, LIMIT],
    settings: &[
        ("warehouses", "Warehouses"),
        ("scheme", "Versions by"),
        ("resolve", "On conflict"),
        ("opening", "Opening stock"),
        ("clerks", "Clerks"),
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
    hidden_settings: &["scheme", "resolve", "clerks"],
    hides_mechanism: true,
    parts: &[
        Part::new(
            "one-stock",
            0,
            "One stock, three copies",
            "A company has 100 items in total. Each of its three warehouses keeps a copy of that \
             total, called a record. A warehouse changes its record without waiting for the \
             others.",
        )
        .with_focus(ALL)
        .with_cues(&[COPIES]),
        Part::new(
            "trucks",
            3,
            "Trucks come and go",
            "[[Warehouse A]] receives 20 items, then 10 more, and writes 130. In between, \
             [[Warehouse B]] ships 40 and writes 60. Each write gets a timestamp, which says when \
             it happened.",
        )
        .with_focus(&["warehouse-A", "warehouse-B"])
        .with_quiz(Quiz {
            question: "The warehouses sync (exchange records) and keep the one written last. What \
                       will they show?",
            options: &["60", "90", "130"],
            answer: 2,
            reason: "Warehouse A wrote last, at 18\u{a0}ms. A timestamp cannot tell that A had \
                     never seen the shipment at B.",
        }),
        Part::new(
            "last-write",
            6,
            "The warehouses sync",
            "The latest timestamp wins, so 130 replaces 60 and the shipment at [[Warehouse B]] is \
             [[overwritten]]. Every record now says 130, but the company has only 90 items.",
        )
        .with_focus(INSET)
        .with_cues(&[ABSORBED]),
    ],
};

const PATTERN: Chapter = Chapter {
    title: "The pattern",
    query: "",
    cues: &[RESOLVED],
    hidden_settings: &["clerks"],
    hides_mechanism: false,
    parts: &[
        Part::new(
            "vector",
            0,
            "A vector replaces the timestamp",
            "Each record now has a version vector instead of a timestamp. Its three colored boxes \
             are called entries. Entry A says how many of Warehouse A's changes this copy has \
             seen.",
        )
        .with_focus(ALL)
        .with_cues(&[ENTRIES])
        .with_detail(
            "A vector has an entry for each copy (replica) that accepts writes, here each \
             warehouse. So it grows with the number of replicas. It counts only writes to this \
             record. A classic vector clock counts every event, including messages.",
        ),
        Part::new(
            "own-entry",
            1,
            "A counts its write",
            "[[Warehouse A]] receives 20 items and writes 120. This is its first write, so entry \
             A goes from 0 to 1. The vector is now [1,\u{a0}0,\u{a0}0].",
        )
        .with_focus(A)
        .with_cues(&[ENTRIES]),
        Part::new(
            "fork",
            2,
            "The history forks",
            "[[Warehouse B]] has not heard from A, so its record still says 100. It ships 40 \
             items and writes 60 with [0,\u{a0}1,\u{a0}0]. The history now has two branches.",
        )
        .with_focus(B)
        .with_cues(&[HISTORY]),
        Part::new(
            "descends",
            3,
            "A newer version replaces an older one",
            "[[Warehouse A]] receives 10 more and writes 130 with [2,\u{a0}0,\u{a0}0]. Entry A \
             has grown, and the other entries are the same. So this version is [[newer]], and it \
             safely replaces 120.",
        )
        .with_focus(A)
        .with_cues(&[HISTORY])
        .with_detail(
            "Suppose two workers at Warehouse A both read 100. One saves 120 as \
             [1,\u{a0}0,\u{a0}0], and the other saves 110 as [2,\u{a0}0,\u{a0}0]. The second \
             seems newer and erases the first. A dotted version vector prevents this. Each write \
             gets a number of its own, the dot, and also notes what its writer had read. Neither \
             worker had read the other's write, so both are kept.",
        ),
        Part::new(
            "sends-record",
            4,
            "A sends its record",
            "[[Warehouse A]] sends its record to the other two: 130, the vector, and its list of \
             changes (+20, +10). Each warehouse will compare that vector with its own.",
        )
        .with_focus(A)
        .with_quiz(Quiz {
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
            "Version 130 is ahead in entry A, and version 60 is ahead in entry B. Neither is \
             newer, so this is a [[conflict]]. [[Warehouse B]] keeps both versions, called \
             [[siblings]].",
        )
        .with_focus(INSET)
        .with_cues(&[HISTORY, UNRESOLVED, NO_REPLY, ABSORBED]),
        Part::new(
            "join",
            5,
            "The stock is worked out",
            "[[Warehouse B]] merges the [[siblings]]: it applies the changes of both to the \
             original 100 and gets [[90]]. Its vector takes the larger number in each entry: \
             [2,\u{a0}1,\u{a0}0].",
        )
        .with_focus(INSET)
        .with_cues(&[HISTORY, NO_REPLY, ABSORBED, CHANGES])
        .with_detail(
            "The vector only detects the conflict, and the application has to resolve it. Adding \
             130 and 60 would count the original 100 twice, so this one adds up the changes. If no \
             rule fits, the siblings stay until a person decides.",
        ),
        Part::new(
            "spreads",
            12,
            "The siblings spread",
            "Both [[siblings]] stay stored, and 90 is worked out from them. They travel to \
             [[Warehouse A]], and from there to [[Warehouse C]]. Each warehouse merges them and \
             gets the same [[90]].",
        )
        .with_focus(ALL)
        .with_cues(&[NO_ACKS])
        .with_detail(
            "If a warehouse receives the same versions again, the vectors are equal and nothing \
             changes. Records can be synced in any order, and more than once.",
        ),
        Part::new(
            "next-write",
            15,
            "The next write",
            "[[Warehouse C]] ships 25 of the 90 items and writes 65. C has seen both \
             [[siblings]], so 65 replaces both. A and B keep their siblings until the next sync.",
        )
        .with_focus(&["warehouse-C", "inset"])
        .with_cues(&[HISTORY, MERGED]),
    ],
};

const LIMIT: Chapter = Chapter {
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
