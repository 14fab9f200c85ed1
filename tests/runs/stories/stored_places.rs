//! Checks that stored links and bookmarks keep their places in a chapter that has gained parts.
//! The message queue's chapter 3 was released with seven parts, and its story with 17.

use super::open;
use lesson::link::Link;
use saved_work::progress::Progress;
use serde_json::json;
use session::{Move, Session};
use test_catalog::catalog;

const PAUSE: &str = "skip=all&do=100ms.order.S.Ana~200ms.order.S.Ana~600ms.pause.P1~5s.resume.P1";
const POISON: &str = "6s.poison.S.Ben~6.2s.order.S.Ben~6.4s.order.S.Ben";

/// The released parts: the `at=` and the number that a bookmark stores, and the id.
const RELEASED: [(&str, u32, &str); 7] = [
    ("0", 11, "two-orders"),
    ("26", 12, "long-pause"),
    ("45", 13, "takes-over"),
    ("58", 14, "resumes"),
    ("94", 15, "bad-address"),
    ("106.1", 16, "third-try"),
    ("106", 17, "idempotent"),
];

fn chapter_3(at: &str) -> Session {
    open(Link::parse(&format!("message-queue?off=dedup&{PAUSE}~{POISON}&at={at}")))
}

fn id(session: &Session) -> &'static str {
    assert_eq!(session.complaints().count(), 0, "{}", session.link);
    session.story().part().unwrap().id
}

#[test]
fn a_link_to_a_released_part_opens_that_part() {
    for (at, _, part) in RELEASED {
        assert_eq!(id(&chapter_3(at)), part);
    }
    assert_eq!(id(&chapter_3("106.2")), "idempotent");
}

#[test]
fn only_the_last_event_reaches_the_added_parts() {
    let last = chapter_3("0").trace.last();
    let reached = |at: u32| chapter_3(&at.to_string()).story().place_in_story();
    for event in 107..last {
        assert_eq!(reached(event), reached(106));
    }
    assert_eq!(id(&chapter_3(&format!("{last}.1"))), "at-least-once");
    assert_eq!(id(&chapter_3(&last.to_string())), "at-most-once");
}

#[test]
fn a_link_to_the_released_further_run_keeps_its_part() {
    for rest in ["at=55", "packers=3&note=chapter.3.7", "commit=before&note=chapter.3.7"] {
        let session = open(Link::parse(&format!("message-queue?{PAUSE}&{rest}")));
        assert_eq!(id(&session), "idempotent", "{rest}");
    }
}

#[test]
fn bookmarks_keep_their_numbers_and_lead_on_to_the_added_parts() {
    let mut progress = Progress::default();
    let mut bookmark = |session: &Session| {
        session.record_position(&mut progress);
        let stored = progress.bookmark("message-queue").unwrap();
        (stored.part, id(&open(Link::parse(&stored.link))))
    };
    for (at, number, part) in RELEASED {
        assert_eq!(bookmark(&chapter_3(at)), (number, part));
    }
    let mut session = chapter_3("106");
    for added in [(18, "at-least-once"), (19, "at-most-once")] {
        session = session.update(&catalog(), Move::Part(1));
        assert_eq!(bookmark(&session), added);
    }
    assert!(session.story().ends_chapter());
}

#[test]
fn the_bookmarks_of_version_0_12_0_stay_in_their_chapter() {
    // Each is at the first part of chapter 3.
    for (pattern, part, of) in
        [("federated-query", 14, 19), ("two-phase-commit", 13, 17), ("vector-clock", 13, 17)]
    {
        let start = open(Link::parse(&format!("{pattern}?chapter=3")));
        let bookmark = json!({ "pattern": pattern, "part": part, "of": of, "link": "" });
        let text = json!({ "version": 1, "bookmarks": [bookmark] }).to_string();
        let stored = Progress::read(&text).unwrap();
        let stored = stored.bookmark(pattern).unwrap();
        let place = (stored.part as usize, stored.of as usize);
        assert_eq!(Some(place), start.story().place_in_story(), "{pattern}");
    }
}
