//! Tests the rows and causes of runs with faults.

use lesson::link::Link;

/// A query, the subject of a row, its cell, and a piece of its cause.
const CASES: &[[&str; 4]] = &[
    ["do=410ms.crash.A", "Ben's transaction", "Sells 2 seats", "idle timeout"],
    ["do=410ms.crash.A", "Ana's transaction", "Never finishes", "idle timeout"],
    ["do=350ms.crash.D~360ms.restart.D", "Ana's transaction", "Turns 2 away", "crash"],
    ["do=520ms.crash.D", "Ben's transaction", "Times out", "database is down"],
    ["do=0.drop.D-A.3", "Ana's transaction", "Commits, unconfirmed", "network loses"],
    ["do=220ms.crash.A~250ms.restart.A", "Ana's transaction", "Sells 2 seats", "come back"],
    ["off=idle&do=410ms.crash.A", "Clerks able to work", "0 of 2", "Ana's lock"],
    ["off=idle&do=410ms.crash.A", "Ana's transaction", "Never finishes", "keeps any locks"],
    ["do=0.drop.B-D.1", "The boat", "6 tickets, 6 seats", "the fault that stops Ben"],
    ["do=0.delay.B-D.4.207ms", "Ben's transaction", "Turns 2 away", "seats. Ben's COMMIT"],
    ["do=220ms.crash.D", "Ana's transaction", "Times out", "stays open"],
    ["do=0.drop.D-B.4", "Ben's transaction", "Commits, unconfirmed", "sells nothing"],
    ["do=0.delay.A-D.2.207ms", "Ben's transaction", "Sells 2 seats", "writes first"],
    ["do=0.split.D", "Ana's transaction", "Times out", "“Retry” applies only"],
    ["do=410ms.split.B", "Ben's transaction", "Times out", "tells Ben of the abort is lost"],
    ["do=520ms.split.B", "Ben's transaction", "Times out", "Ben's retry"],
    ["do=0.cut.D-A", "Clerks able to work", "1 of 2", "from the database to Ana"],
    ["do=0.delay.A-D.1.60ms~0.drop.A-D.3", "Ana's transaction", "Times out", "loses Ana's COMMIT"],
    ["off=first-wins", "The boat", "8 tickets, 6 seats", "lost update"],
    ["do=110ms.hold.D-A.1", "Ana's transaction", "Times out", "held back"],
    ["do=0.crash.A", "Ben's transaction", "Sells 2 seats", "Ana's computer has crashed"],
    [
        "skip=all&do=100ms.read.A.all~200ms.read.B.all~300ms.sell.A.kids.2\
         ~400ms.sell.B.adults.2~500ms.commit.A~600ms.commit.B~310ms.hold.D-A.2",
        "The boat",
        "6 tickets, 6 seats",
        "held back. It is the fault that stops Ana",
    ],
];

#[test]
fn a_row_has_the_result_and_the_cause_of_its_run() {
    let lesson = isolation::guide::lesson();
    for [query, subject, cell, cause] in CASES {
        let trace = lesson.run(&Link::parse(&format!("isolation?{query}")));
        let outcomes = lesson.story().expect("a story").outcomes(&trace);
        let mut rows = outcomes.into_iter().filter_map(|it| Some((it.row?, it.cause)));
        let (row, told) = rows.find(|(row, _)| row.subject == *subject).expect(query);
        assert_eq!(row.cell_text, *cell, "{query}");
        assert!(told.contains(cause), "{query}: {told}");
    }
}

#[test]
fn a_crash_after_a_conflict_is_not_said_to_prevent_the_second_sale() {
    let lesson = isolation::guide::lesson();
    let trace = lesson.run(&Link::parse("isolation?do=520ms.crash.B"));
    let outcomes = lesson.story().expect("a story").outcomes(&trace);
    assert!(outcomes.iter().any(|it| it.cause == "Only Ana commits a change to the tickets."));
}

#[test]
fn a_fault_is_not_said_to_prevent_a_sale_that_is_to_be_rolled_back() {
    let card = crate::SUBJECT.card(
        "level=read-committed&skip=all&do=100ms.sell.A.kids.2~200ms.sell.B.adults.2\
         ~300ms.commit.B~400ms.rollback.A~120ms.cut.D-A&note=chapter.1",
    );
    let boat = card.rows.iter().find(|row| row.subject == "The boat").expect("a row");
    assert_eq!(boat.cause, "Only Ben commits a change to the tickets.");
}

#[test]
fn only_a_wait_that_is_much_longer_than_usual_changes_a_row() {
    let row = |faults: &str| {
        let rows = crate::SUBJECT.card(&format!("do={faults}&note=chapter.2")).rows;
        rows.into_iter().find(|row| row.subject == "Ben's transaction")
    };
    assert!(row("0.delay.A-D.3.50ms").is_none_or(|row| !row.is_changed));
    let slow = row("0.delay.A-D.3.2s").expect("a row");
    assert!(
        slow.is_changed && slow.usual_result.contains(" after ") && slow.now.contains(" after ")
    );
    assert!(slow.cause.contains("Ana's COMMIT is delayed"), "{}", slow.cause);
}
