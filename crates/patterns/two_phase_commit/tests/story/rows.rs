//! Tests the rows and causes of runs with faults.

use lesson::Lesson;
use lesson::link::Link;
use lesson::telling::AnyStory;
use two_phase_commit::{TwoPhaseCommit, guide};

/// A query, the subject of a row, the start of its cell, and a piece of its cause.
const CASES: &[[&str; 4]] = &[
    ["do=29.544ms.crash.C", "The transfer", "Never ends", "coordinator stays down"],
    ["do=29.544ms.crash.C", "The accounts", "Both stay locked", "may not decide alone"],
    ["do=29.544ms.crash.C~1330ms.restart.C", "The transfer", "Canceled", "no COMMIT"],
    ["do=48ms.split.C~1s.heal", "The transfer", "Goes through", "later try"],
    ["do=48ms.crash.N2", "The accounts", "B stays locked", "Node 2 stays down"],
    ["do=29.544ms.crash.C", "The transfer", "Never ends", "none has come"],
    ["do=0.split.C", "The accounts", "2 of 2 unavailable", "cut separates"],
    ["do=0.crash.C", "The accounts", "Never locked", "no node gets that far"],
    ["do=0.crash.N2", "The accounts", "1 of 2 unavailable", "Node 2 stays down"],
    ["do=0.pause.N1", "The accounts", "1 of 2 unavailable", "Account B was locked"],
    ["off=lock-again", "The accounts", "2 locks", "COMMIT arrives"],
    ["do=0.split.C", "The transfer", "Canceled", "cut blocks PREPARE"],
    ["do=48ms.split.N1", "The transfer", "Committed, but stuck", "only account B"],
    ["do=19.544ms.split.C", "The transfer", "Canceled", "cut blocks YES from Node 2"],
    ["do=48ms.crash.N1", "The transfer", "Committed, but stuck", "shows twice"],
    ["do=37.919ms.crash.C", "The transfer", "Never ends", "no decision on its disk"],
    ["off=log-then-vote", "The transfer", "Goes through", "no harm here"],
    ["off=never-guess&do=30ms.crash.C", "The transfer", "Canceled", "no valid reason"],
    ["off=lock", "The accounts", "Never locked", "Locking is off"],
    ["do=5ms.dup.C-N2.1", "The transfer", "Goes through", "duplicate"],
    ["do=0.drop.N2-C.1", "The transfer", "Canceled", "loses YES from Node 2"],
    ["protocol=none&do=20ms.crash.C.0~0.split.C", "The transfer", "Never happens", "to Node 1"],
    ["protocol=saga&do=30ms.crash.C", "The accounts", "$1,000 stuck", "half done"],
    ["protocol=saga&do=30ms.crash.N2", "The transfer", "Canceled", "Node 2 is down"],
    ["protocol=three-phase&do=50ms.split.N1", "The transfer", "Half done", "no PRECOMMIT"],
    ["do=0.hold.N1-C.1", "The transfer", "Canceled", "YES from Node 1 is held back"],
    ["off=check-money&amount=3000", "The accounts", "A is overdrawn", "does not check the balance"],
    [
        "off=presume-abort&latency=constant&do=30ms.crash.C~400ms.restart.C",
        "The transfer",
        "Never ends",
        "stays silent",
    ],
    [
        "latency=constant&do=30ms.crash.C~400ms.restart.C~0.drop.C-N2.2",
        "The accounts",
        "2 locks, max 530\u{a0}ms",
        "to Node 2 was lost",
    ],
];

#[test]
fn a_row_has_the_result_and_the_cause_of_its_run() {
    for [query, subject, cell, cause] in CASES {
        let trace = guide::lesson().run(&Link::parse(&format!("two-phase-commit?{query}")));
        let outcomes = TwoPhaseCommit::story().expect("a story").outcomes(&trace);
        let mut rows = outcomes.into_iter().filter_map(|it| Some((it.row?, it.cause)));
        let (row, told) = rows.find(|(row, _)| row.subject == *subject).expect(query);
        assert!(row.cell_text.starts_with(cell), "{query}: {}", row.cell_text);
        assert!(told.contains(cause), "{query}: {told}");
    }
}

#[test]
fn a_long_wait_names_only_the_accounts_that_have_it() {
    let link = Link::parse("two-phase-commit?participants=6&do=19.74ms.crash.N3~1.315s.restart.N3");
    let outcomes = TwoPhaseCommit::story().expect("a story").outcomes(&guide::lesson().run(&link));
    let result = &outcomes.last().expect("the accounts").result;
    assert!(result.starts_with("Account C was locked for 1.3"), "{result}");
}
