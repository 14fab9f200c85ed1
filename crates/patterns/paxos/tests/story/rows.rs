//! Tests the rows and causes of runs with faults.

use lesson::link::Link;

/// A query, the subject of a row, its cell, and a piece of its cause.
const CASES: &[[&str; 4]] = &[
    ["do=110ms.split.C", "Tom's half", "Gold on try 2", "C is across the cut"],
    ["do=110ms.crash.A", "Mia's half", "Bare, gives up", "A is down"],
    ["do=110ms.pause.M", "Tom's half", "Purple", "Mia's robot is paused"],
    ["do=200ms.pause.T~1s.resume.T", "Tom's half", "Gold, but late", "pause"],
    ["do=0.crash.T", "The car", "Half gold", "Tom never paints"],
    ["do=1s.crash.A", "The next car", "No acceptor to spare", "A is down"],
    ["do=1s.split.M", "The next car", "Cannot be finished", "Mia reaches 0"],
    ["off=adopt", "Tom's half", "Purple", "instead of adopting"],
    ["do=310ms.crash.C", "Tom's half", "Gold", "Phase 2 uses A and B"],
    ["do=110ms.split.B", "Mia's half", "Gold on try 2", "a message to C is held up"],
    ["do=110ms.crash.A", "Tom's half", "Gold on try 6", "until Mia gives up"],
    ["do=180ms.pause.M", "The next car", "Cannot be finished", "stays paused"],
    ["off=adopt", "The car", "Ruined", "ignores reported colors"],
    ["do=110ms.crash.A", "Tom's half", "Gold on try 6", "A is down"],
    ["do=0.crash.A", "Tom's half", "Gold on try 6", "in case it is already chosen"],
    ["do=0.crash.A", "The next car", "No acceptor to spare", "each robot reaches 2"],
    ["do=110ms.split.T,B", "Mia's half", "Gold", "leaves Tom too few acceptors"],
    ["do=0.drop.M-A.1~0.drop.M-B.1", "Tom's half", "Purple", "Mia is held up"],
    ["off=highest", "The next car", "Can be painted", "with a rule off"],
];

#[test]
fn a_row_has_the_result_and_the_cause_of_its_run() {
    let lesson = paxos::guide::lesson();
    for [query, subject, cell, cause] in CASES {
        let trace = lesson.run(&Link::parse(&format!("paxos?{query}")));
        let outcomes = lesson.story().expect("a story").outcomes(&trace);
        let mut rows = outcomes.into_iter().filter_map(|it| Some((it.row?, it.cause)));
        let (row, told) = rows.find(|(row, _)| row.subject == *subject).expect(query);
        assert_eq!(row.cell, *cell, "{query}");
        assert!(told.contains(cause), "{query}: {told}");
    }
}
