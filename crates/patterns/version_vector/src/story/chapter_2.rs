//! Chapter 2: version vectors preserve the shipment.

use super::chapters::{A, ALL, B, INSET};
use crate::lesson::storyboard::{Chapter, Part, Quiz};
use crate::scene::cue::{
    ABSORBED, CHANGES, ENTRIES, HISTORY, MERGED, NO_ACKS, NO_REPLY, RESOLVED, UNRESOLVED,
};

pub(super) const PATTERN: Chapter = Chapter {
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
