//! Tests the chapters under other settings and faults, with oracles that read the untyped trace.

use lesson::link::Link;
use lesson::run::Trace;
use testing::stories::{Asked, CatalogEntry, Subject};

/// Returns the query of chapter 1 or 3, or of the further run, with these settings and faults.
macro_rules! changed {
    (1, $faults:literal) => {
        concat!(
            "scheme=last-writer-wins&sync=off&skip=all&note=chapter.1",
            "&do=10ms.receive.A.20~14ms.ship.B.40~18ms.receive.A.10~40ms.sync.A",
            $faults
        )
    };
    (3, $settings:literal, $faults:literal) => {
        concat!(
            $settings,
            "&sync=off&skip=all&note=chapter.3&do=2ms.split.A.B,C~10ms.ship.A.1~12ms.sync.A",
            "~30ms.ship.B.1~100ms.heal~110ms.sync.A~140ms.sync.B",
            $faults
        )
    };
    (leader, $settings:literal) => {
        concat!(
            $settings,
            "&opening=1&sync=off&skip=all&note=chapter.3.6",
            "&do=10ms.ship.A.1~12ms.sync.A~30ms.ship.A.1"
        )
    };
}

const OTHER_RUNS: &[&str] = &[
    // The pattern, switched on in its first chapter
    "chapter=1&scheme=version-vector",
    // Settings from the drawer
    "context=omit&note=chapter.2",
    "prune=2&note=chapter.2",
    "off=keep-both&note=chapter.2",
    "off=by-entry&note=chapter.2",
    "off=movements-once&note=chapter.2",
    "off=same-for-all&note=chapter.2",
    changed!(leader, "off=check-stock"),
    changed!(leader, "context=omit"),
    // Faults
    changed!(1, "~20ms.crash.C"),
    changed!(1, "~20ms.crash.C~60ms.restart.C"),
    changed!(1, "~0.drop.A-B.1"),
    changed!(1, "~0.clock.B.50ms,100%"),
    changed!(1, "~5ms.pause.A~20ms.resume.A"),
    changed!(1, "~5ms.pause.B~20ms.resume.B"),
    "do=0.drop.A-B.1&note=chapter.2",
    "do=5ms.crash.B&note=chapter.2",
    "do=80ms.crash.C&note=chapter.2",
    "do=5ms.pause.A&note=chapter.2",
    "do=20ms.split.C&note=chapter.2",
    "do=20ms.split.B&note=chapter.2",
    "scheme=last-writer-wins&do=0.clock.B.50ms,100%&note=chapter.2",
    changed!(3, "opening=1", "~25ms.heal"),
    changed!(1, "~30ms.crash.A~50ms.restart.A"),
    changed!(1, "&off=say-what-you-read"),
    changed!(3, "opening=1", "~3ms.crash.A"),
    changed!(3, "opening=1", "~5ms.heal"),
    changed!(3, "opening=1&resolve=keep-highest", "~200ms.receive.A.1~210ms.ship.A.1"),
    changed!(1, "~15ms.receive.B.40"),
    "do=20ms.crash.A&note=chapter.2",
    "do=20ms.pause.C~2s.resume.C&note=chapter.2",
    "do=20ms.split.C~2s.heal&note=chapter.2",
    "do=0.delay.A-C.2.2s&note=chapter.2",
    "clerks=1&do=5ms.crash.K1&note=chapter.2",
    "off=number-once&do=11ms.sync.A~15ms.crash.A~16ms.restart.A&note=chapter.2",
    "workload=busy&note=chapter.2",
    "workload=busy&do=5ms.crash.B~100ms.restart.B&note=chapter.2",
    "do=0.cut.A-B&note=chapter.2",
    "do=1s.crash.C&note=chapter.2",
    // Added requests
    "do=20ms.read.A&note=chapter.2",
    "clerks=1&do=0.drop.K1-A.1~20ms.in.K1.A.5&note=chapter.2",
    // Faults of single messages
    "do=0.dup.A-B.1&note=chapter.2",
    "do=0.dup.C-A.1&note=chapter.2",
    "do=0.drop.C-A.1&note=chapter.2",
    changed!(3, "opening=1", "~12ms.drop.A-B.1"),
    "do=0.drop.A-B.3&note=chapter.2",
    // Changes that leave a chapter's own problem in place
    changed!(3, "opening=1", "~20ms.split.A"),
    changed!(3, "opening=1&off=check-stock", ""),
    changed!(3, "opening=1&off=say-what-you-read", ""),
    changed!(1, "~20ms.crash.A"),
    changed!(1, "~0.split.A"),
    changed!(1, "~0.split.B"),
    "do=47ms.crash.B&note=chapter.2",
    changed!(1, "~20ms.split.C"),
];

const SUBJECT: Subject = Subject {
    entry: || CatalogEntry::lazy::<version_vector::VersionVectors>(version_vector::guide::lesson),
    folder: env!("CARGO_MANIFEST_DIR"),
    other_runs: OTHER_RUNS,
    is_true,
    has_problem,
    forecasts: &[],
};

testing::story_tests!(SUBJECT);
testing::outage_tests!(SUBJECT);

fn is_true(asked: &Asked, option: &str) -> bool {
    let Asked { trace, event, decided, .. } = *asked;
    let shown = || stock(trace, "B", decided);
    let kept = || writers(trace, "B", decided);
    let is_at_b = trace.record(decided).node == trace.node_by_code("B");
    let reports = |fact| is_at_b && trace.record(decided).notes[0].fact_id.starts_with(fact);
    match option {
        "60 items" | "90 items" | "130 items" => option == format!("{} items", shown()),
        "The stock that A wrote" => shown() == stock(trace, "A", event),
        "The stock that B wrote" => shown() == stock(trace, "B", event),
        "The true stock" => shown() == stock(trace, "B", 0) + 20 - 40 + 10,
        "Only A's version" | "Only 130 items, because 2 is more than 1" => kept() == "A",
        "Both versions" => kept() == "AB",
        "Only its own version" | "Only its own 60 items" => kept() == writers(trace, "B", event),
        "It sells the item" => reports("records"),
        "It rejects the order" => reports("rejects"),
        "It waits for Warehouse A" => !reports("records") && !reports("rejects"),
        _ => panic!("no oracle for “{option}”"),
    }
}

fn has_problem(trace: &Trace, further_run: &str) -> bool {
    assert_eq!(further_run, "coordinate");
    let notes = trace.records.iter().flat_map(|record| &record.notes);
    let sales = notes.filter(|note| note.fact_id.starts_with("records")).count();
    sales as i64 > stock(trace, "A", 0)
}

/// Returns the names and values of the rows on a warehouse's card.
fn rows(trace: &Trace, code: &str, event: u32) -> Vec<(String, String)> {
    let card = trace
        .state_queries()
        .cards(event)
        .swap_remove(trace.node_by_code(code).expect(code).index());
    card.rows.into_iter().map(|row| (row.name, row.value)).collect()
}

fn stock(trace: &Trace, code: &str, event: u32) -> i64 {
    let row = rows(trace, code, event).into_iter().find(|(name, _)| name == "stock");
    row.expect("a stock").1.trim_end_matches(", as at the start").parse().expect("one number")
}

/// Returns the letter of the writer of each version that a warehouse holds.
fn writers(trace: &Trace, code: &str, event: u32) -> String {
    let rows = rows(trace, code, event);
    rows.iter().filter_map(|(name, _)| name.strip_prefix("version ")?.chars().next()).collect()
}

fn run(query: &str) -> Trace {
    version_vector::guide::lesson().run(&Link::parse(&format!("version-vector?{query}")))
}

fn results(query: &str) -> Vec<String> {
    let outcomes = version_vector::guide::lesson().story().expect("a story").outcomes(&run(query));
    outcomes.into_iter().map(|outcome| outcome.result).collect()
}

/// The chapters advise an opening stock of 40 or more for B's shipment, and of 1 for a double sale.
#[test]
fn the_chapters_fit_and_their_advice_holds_around_each_threshold_of_the_stock() {
    let lesson = version_vector::guide::lesson();
    let story = lesson.story().expect("a story");
    let rules = ["merge-movements", "priority", "keep-highest", "keep-siblings"];
    let choices = rules.map(|rule| ("resolve", rule));
    for (name, value) in choices.into_iter().chain([("scheme", "last-writer-wins")]) {
        for opening in [0, 1, 2, 3, 24, 25, 39, 40, 41, 65] {
            for (index, chapter) in story.chapters().iter().enumerate() {
                let link = chapter.link("version-vector").with_param(name, Some(value));
                let link = link.with_param("opening", Some(&opening.to_string()));
                let trace = lesson.run(&link);
                let telling = story.tell((index, None), &trace);
                assert!(telling.fits, "{link}");
                if index == 2 {
                    assert_eq!(has_problem(&trace, "coordinate"), opening == 1, "{link}");
                    assert_eq!(telling.offered_run_ids.is_empty(), opening != 1, "{link}");
                } else {
                    assert_eq!(writers(&trace, "B", 2) == "B", opening >= 40, "{link}");
                }
            }
        }
    }
}

#[test]
fn each_row_has_its_cell_and_names_its_cause() {
    for (query, subject, cell, cause) in [
        ("do=5ms.crash.B", "Order for 40 at B", "Missed", "B is down"),
        ("do=5ms.pause.B~20ms.resume.B", "Order for 40 at B", "Shipped", "own record"),
        ("do=20ms.crash.A", "The final records", "Differ: 60 to 130", "A is down"),
        ("do=0.split.B~20ms.crash.C", "The final records", "Differ: 60 to 130", "cut"),
        ("do=0.drop.A-C.2", "The final records", "65, correct", "to Warehouse C was lost"),
        ("do=0.drop.B-A.1", "The final records", "65, correct", "to Warehouse A was lost"),
        ("do=20ms.split.A~5s.crash.A", "The final records", "Differ: 60 to 130", "the cut"),
        ("off=check-stock", "Order for 40 at B", "Shipped", "without checking"),
        ("off=say-what-you-read", "Delivery of 10 at A", "Recorded", "opening stock"),
        ("do=20ms.split.B", "The final records", "Differ: 60 to 130", "A, B and C miss"),
        (changed!(1, "~20ms.crash.A"), "The final records", "Differ: 60 to 130", "No sync with B"),
        (changed!(1, "~0.split.A"), "The final records", "Differ: 60 to 130", "is sent to C"),
        (changed!(1, "~0.split.B"), "The final records", "Differ: 60 to 130", "Even a sync"),
        (
            changed!(3, "opening=1", "~3ms.crash.A"),
            "The final records",
            "Differ: 0 to 1",
            "A is down",
        ),
        ("do=80ms.split.C", "The final records", "Differ: 65 to 90", "A and B miss C"),
        ("do=20ms.split.C", "The final records", "Differ: 90 to 100", "A and B sync, and merge"),
        ("do=80ms.crash.C", "The final records", "90, correct", "never move"),
        ("do=1s.crash.C", "The final records", "65, correct", "already had"),
        ("do=80ms.split.C", "Order for 25 at C", "Shipped", "said 90 after a sync from A"),
        ("off=keep-entries", "The final records", "65, false conflict", "entry"),
        ("do=1s.crash.C", "The warehouses", "2 running", "C is down"),
        ("do=0.cut.A-B", "The warehouses", "3 running, 1-way cut", "not the reverse"),
        ("do=0.cut.A-B", "The final records", "65, correct", "no sync to answer"),
        ("do=5ms.pause.B", "Order for 40 at B", "Still waiting", "stays paused"),
        (changed!(3, "opening=1", ""), "Order for 1 at B", "Sold, but no item", "own record"),
        (changed!(3, "opening=1", "~3ms.crash.A"), "Order for 1 at B", "Shipped", "A is down"),
        (changed!(3, "opening=1", "~0.crash.B"), "Order for 1 at A", "Shipped", "own record"),
    ] {
        let outcomes =
            version_vector::guide::lesson().story().expect("a story").outcomes(&run(query));
        let mut rows = outcomes.iter().filter_map(|it| Some((it.row.as_ref()?, &it.cause)));
        let (row, told) = rows.find(|(row, _)| row.subject == subject).expect(subject);
        assert_eq!(row.cell_text, cell, "{query}");
        assert!(told.contains(cause), "{query}: {told}");
    }
}

#[test]
fn a_fault_changes_the_outcomes_only_if_it_lasts_or_loses_a_request() {
    assert_eq!(results("do=0.drop.A-B.1"), results(""));
    for fault in ["do=5ms.crash.B~20ms.restart.B", "do=5ms.pause.B"] {
        assert!(results(fault)[0].ends_with("the order for 40."), "{:?}", results(fault));
    }
}

#[test]
fn the_adaptive_ending_says_how_records_with_equal_stocks_differ() {
    let ending = |query| {
        let part = run(query).parts.into_iter().find(|part| part.name == "ending");
        part.expect("an ending").text.replace('\u{a0}', " ")
    };
    for (query, differences) in [
        (
            changed!(3, "resolve=keep-highest&seed=23&opening=1", "~0.drop.B-C.1"),
            ["vector [1, 1, 0]", "vector [1, 0, 0]"],
        ),
        (
            changed!(3, "resolve=keep-siblings&scheme=dotted&opening=1", "~0.drop.B-C.1"),
            ["vector [1, 1, 0]", "vector [1, 0, 0]"],
        ),
        (
            changed!(3, "scheme=last-writer-wins&opening=1", "~0.drop.B-C.1"),
            ["timestamp 30 ms", "timestamp 10 ms"],
        ),
        (
            "scheme=last-writer-wins&sync=off&skip=all&do=1ms.ship.A.1~2ms.receive.A.1",
            ["timestamp 2 ms", "no write"],
        ),
        (
            "scheme=last-writer-wins&warehouses=2&sync=off&skip=all&do=1ms.ship.A.1~1ms.ship.B.1",
            ["A and B", "different versions"],
        ),
    ] {
        let text = ending(query);
        assert!(differences.iter().all(|it| text.contains(it)), "{query}: {text}");
    }
    assert!(!ending(changed!(3, "opening=1", "~0.drop.B-C.1")).contains("equal stocks"));
}

#[test]
fn a_wait_is_a_change_only_if_it_is_noticeably_longer() {
    for (faults, subject, is_changed) in [
        ("5ms.pause.B~20ms.resume.B", "Order for 40 at B", false),
        ("5ms.pause.B~1s.resume.B", "Order for 40 at B", true),
        ("0.drop.A-C.2", "The final records", true),
        ("0.delay.A-B.1.5ms", "The final records", false),
    ] {
        let card = SUBJECT.card(&format!("do={faults}&note=chapter.2"));
        let row = card.rows.iter().find(|row| row.subject == subject).expect(subject);
        assert_eq!(row.is_changed, is_changed, "{faults}: {row:?}");
        assert_eq!(row.now.contains(" after "), is_changed, "{faults}: {row:?}");
    }
}
