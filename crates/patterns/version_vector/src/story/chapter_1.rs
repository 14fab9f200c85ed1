//! Chapter 1: last-writer-wins loses a shipment.

use super::chapters::{ALL, INSET};
use crate::lesson::storyboard::{Chapter, Part, Quiz};
use crate::scene::cue::{ABSORBED, COPIES};

pub(super) const PROBLEM: Chapter = Chapter {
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
