//! Tests the rows and causes of runs with faults.

use lesson::Lesson;
use lesson::link::Link;
use lesson::telling::AnyStory;
use quorum::{Quorum, guide};

/// A query, the subject of a row, its cell, and a piece of its cause.
const CASES: &[[&str; 4]] = &[
    ["do=20.411ms.crash.B", "Doctor 2’s read", "Sees the allergy", "Clinics A, C, and D"],
    ["skip=5&do=0.crash.A~26.411ms.read.D", "Doctor 1’s write", "No answer", "Clinic A"],
    ["skip=5&do=0.crash.A~26.411ms.read.D", "Doctor 2’s read", "Misses the allergy", "No clinic"],
    ["do=25ms.pause.D", "Doctor 2’s read", "No chart", "another clinic could"],
    ["do=0.crash.B", "Doctor 1’s write", "Confirmed", "Clinics A, C, and D"],
    ["do=0.crash.B~0.crash.C", "Doctor 1’s write", "Fails", "B, C, and E have crashed"],
    ["do=26.411ms.split.D,E", "Doctor 2’s read", "No chart", "Clinics A, B, and C"],
    ["do=26.411ms.split.D,E", "Up-to-date charts", "3 of 5", "cut"],
    ["do=0.drop.D-E.2", "Up-to-date charts", "4 of 5", "Clinic E is lost"],
    [
        "do=1s.crash.A~1s.crash.B~1s.crash.C",
        "Up-to-date charts",
        "5 of 5, no quorum",
        "two clinics",
    ],
    ["do=25ms.pause.D~1s.resume.D", "Doctor 2’s read", "Sees the allergy", "resumes"],
    ["do=0.split.B,C", "Doctor 2’s read", "Sees the allergy", "quorum, because the cut"],
    ["read_repair=off&do=0.split.E", "Up-to-date charts", "4 of 5", "Clinic E crashed"],
    ["do=0.dup.D-D.2", "Doctor 2’s read", "Sees the allergy", "no clinic counts twice"],
    ["off=wait-for-w", "Doctor 1’s write", "Confirmed too early", "any ACK"],
    ["do=27ms.hold.D-E.1", "Up-to-date charts", "4 of 5", "Clinic E is held back"],
    ["r=5&do=27ms.delay.D-B.1.1s", "Doctor 2’s read", "No chart", "Clinic B is delayed"],
    ["r=1&w=1&read_repair=off&seed=2&off=wait-for-w", "Up-to-date charts", "5 of 5", "lucky"],
    [
        "n=2&r=1&skip=all&do=0.split.B~6ms.write.A.penicillin~1s.read.B",
        "Doctor 2’s read",
        "Misses the allergy",
        "kept the write from Clinic B",
    ],
    ["do=35.441ms.split.D", "Doctor 2’s read", "No chart", "Clinic A replied earlier"],
    ["do=0.crash.A", "Doctor 1’s write", "No answer", "Clinic A, which is down"],
    ["do=0.split.A", "Doctor 2’s read", "Misses the allergy", "Clinic E crashed"],
    ["do=0.crash.D", "Up-to-date charts", "3 of 5", "none repairs"],
    ["off=save-first", "Doctor 1’s write", "Only in memory", "disk"],
    ["do=27ms.crash.E", "Up-to-date charts", "4 of 5", "Clinic E has crashed"],
    ["do=0.crash.B", "Doctor 1’s write", "Confirmed", "although Clinic B and Clinic E"],
    ["read_repair=off&do=0.delay.A-E.1.500ms", "Up-to-date charts", "5 of 5", "delayed write"],
    ["r=5&do=0.cut.B-D", "Doctor 2’s read", "No chart", "blocks messages from Clinic B"],
    [
        "r=1&w=1&read_repair=off&seed=2&n=4&do=6ms.split.A",
        "Doctor 2’s read",
        "Misses the allergy",
        "the cut blocks messages to Clinic A",
    ],
];

#[test]
fn a_row_has_the_result_and_the_cause_of_its_run() {
    for [query, subject, cell, cause] in CASES {
        let trace = guide::lesson().run(&Link::parse(&format!("quorum?{query}")));
        let outcomes = Quorum::story().expect("a story").outcomes(&trace);
        let mut rows = outcomes.into_iter().filter_map(|it| Some((it.row?, it.cause)));
        let (row, told) = rows.find(|(row, _)| row.subject == *subject).expect(query);
        assert_eq!(row.cell_text, *cell, "{query}");
        assert!(told.contains(cause), "{query}: {told}");
    }
}

#[test]
fn only_a_wait_that_is_much_longer_than_usual_changes_a_row() {
    let row = |faults: &str| {
        let rows = crate::SUBJECT.card(&format!("do={faults}&note=chapter.2")).rows;
        rows.into_iter().find(|row| row.subject == "Doctor 2’s read")
    };
    assert!(row("25ms.pause.D~40ms.resume.D").is_none_or(|row| !row.is_changed));
    let slow = row("25ms.pause.D~1s.resume.D").expect("a row");
    assert!(
        slow.is_changed && slow.usual_result.contains(" after ") && slow.now.contains(" after ")
    );
    assert!(slow.cause.contains("Clinic D was paused"), "{}", slow.cause);
}
