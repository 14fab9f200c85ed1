//! Tests the rows and causes of runs with faults.

use lesson::link::Link;

/// A query, the subject of a row, its cell, and a piece of its cause.
const CASES: &[[&str; 4]] = &[
    ["do=110ms.split.C", "Tom's half", "Gold on try 2", "C is across the cut"],
    ["do=110ms.crash.A", "Mia's half", "Bare, gives up", "A is down"],
    ["do=110ms.pause.M", "Tom's half", "Purple", "Mia's robot is paused"],
    ["do=200ms.pause.T~1s.resume.T", "Tom's half", "Gold", "pause"],
    ["do=0.crash.T", "The car", "Half gold", "Tom never paints"],
    ["do=1s.crash.A", "The next car", "No acceptor to spare", "A is down"],
    ["do=1s.split.M", "The next car", "Cannot be finished", "Mia has 0"],
    ["off=adopt", "Tom's half", "Purple", "instead of adopting"],
    ["do=310ms.crash.C", "Tom's half", "Gold", "C is down"],
    ["do=110ms.split.B", "Mia's half", "Gold on try 2", "a message to C is delayed"],
    ["do=110ms.crash.A", "Tom's half", "Gold on try 6", "until Mia gives up"],
    ["do=180ms.pause.M", "The next car", "Cannot be finished", "is paused"],
    ["off=adopt", "The car", "Ruined", "ignores reported colors"],
    ["do=110ms.crash.A", "Tom's half", "Gold on try 6", "A is down"],
    ["do=0.crash.A", "Tom's half", "Gold on try 6", "must adopt"],
    ["do=0.crash.A", "The next car", "No acceptor to spare", "each robot has 2"],
    ["do=110ms.split.T,B", "Mia's half", "Gold", "Tom's ballot lacks"],
    ["do=0.drop.M-A.1~0.drop.M-B.1", "Tom's half", "Purple", "A and B are lost"],
    ["do=110ms.crash.A", "Tom's half", "Gold on try 6", "gives up. The ballots overlap"],
    ["do=110ms.split.B", "Mia's half", "Gold on try 2", "Mia loses a try to Tom's"],
    ["off=highest", "The next car", "Can be painted", "every acceptor"],
    ["do=0.cut.C-T", "Tom's half", "Gold on try 2", "from C are stopped by the cut"],
];

#[test]
fn a_row_has_the_result_and_the_cause_of_its_run() {
    let lesson = paxos::guide::lesson();
    for [query, subject, cell, cause] in CASES {
        let trace = lesson.run(&Link::parse(&format!("paxos?{query}")));
        let outcomes = lesson.story().expect("a story").outcomes(&trace);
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
        rows.into_iter().find(|row| row.subject == "Tom's half")
    };
    assert!(row("200ms.pause.T~330ms.resume.T").is_none_or(|row| !row.is_changed));
    let slow = row("200ms.pause.T~1s.resume.T").expect("a row");
    assert!(
        slow.is_changed && slow.usual_result.contains(" after ") && slow.now.contains(" after ")
    );
    assert!(slow.cause.contains("robot was paused"), "{}", slow.cause);
}

#[test]
fn a_cause_begins_with_its_own_robot_and_names_its_own_fault() {
    let card = crate::SUBJECT.card("do=0.split.B~0.split.M,A,B,C&note=chapter.2");
    let cause = &card.rows.iter().find(|row| row.subject == "Mia's half").expect("a row").cause;
    assert!(cause.starts_with("Mia") && cause.contains("B is across the cut"), "{cause}");
}
