//! Tests the chapters under other settings and faults, with oracles that read the untyped trace.

mod cards;
mod forecasts;

use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::trace::Record;
use lesson::run::trace::VerdictStatus::Broken;
use testing::stories::{Asked, CatalogEntry, Subject};
use testing::story_oracles::queries::select;

/// Returns the query of chapter 1 or 3, or of the further run `fill` or `crowd`, with these
/// settings and added faults.
macro_rules! changed {
    (1, $settings:literal, $faults:literal) => {
        concat!($settings, "&skip=all&do=100ms.rush.A.8", $faults, "&note=chapter.1")
    };
    (crowd, $settings:literal) => {
        concat!($settings, "&skip=all&do=100ms.rush.A.8&note=chapter.3.7")
    };
    (3, $settings:literal, $faults:literal) => {
        changed!(race, $settings, $faults, "chapter.3")
    };
    (fill, $settings:literal) => {
        changed!(race, $settings, "", "chapter.3.6")
    };
    (race, $settings:literal, $faults:literal, $note:literal) => {
        concat!(
            $settings,
            "&skip=all&do=0.delay.A-C.2.500ms~100ms.read.A~400ms.write.B.30~1s.read.B~7s.rush.A.8",
            $faults,
            "&note=",
            $note
        )
    };
}

const UNCACHED_LIMIT: &str =
    "cache=off&skip=all&do=100ms.read.A~400ms.write.B.30~1s.read.B~7s.rush.A.8&note=chapter.3";

const OTHER_RUNS: &[&str] = &[
    // A crowd whose reads fail for different reasons
    "cache=off&seed=527335618934550&loss=27%&do=100ms.rush.A.8&skip=all&note=chapter.1",
    // The copy expires while the database is down
    "do=250ms.crash.D&note=chapter.2",
    // Settings from the drawer
    changed!(1, "cache=on", ""),
    changed!(1, "leases=on", ""),
    changed!(1, "cache=off&leases=on", ""),
    "cache=off&note=chapter.2",
    "off=db-first&note=chapter.2",
    "off=expire&note=chapter.2",
    UNCACHED_LIMIT,
    changed!(3, "off=expire", ""),
    changed!(3, "leases=on&off=revoke", ""),
    changed!(3, "leases=on&off=check-token", ""),
    changed!(fill, "leases=on&off=revoke"),
    changed!(fill, "leases=on&off=check-token"),
    changed!(crowd, "leases=on&off=wait"),
    // Faults that the chapters have words for
    changed!(1, "cache=off", "~0.delay.A-D.1.50ms"),
    "do=0.delay.C-B.1.50ms&note=chapter.2",
    "do=0.drop.A-C.4&note=chapter.2",
    "do=6s.pause.C~8s.resume.C&note=chapter.2",
    changed!(3, "ttl=5s", "~2s.crash.C~3s.restart.C"),
    // Faults that end a chapter
    changed!(1, "cache=off", "~400ms.crash.D"),
    changed!(1, "cache=off", "~400ms.crash.A"),
    changed!(1, "cache=off", "~400ms.pause.A"),
    changed!(1, "cache=off", "~400ms.pause.D~4s.resume.D"),
    "do=0.crash.C&note=chapter.2",
    "do=520ms.crash.A&note=chapter.2",
    "do=400ms.crash.B&note=chapter.2",
    "do=400ms.pause.B&note=chapter.2",
    "do=0.drop.B-C.9&note=chapter.2",
    "do=0.drop.D-B.1&note=chapter.2",
    "do=900ms.split.D&note=chapter.2",
    "do=900ms.pause.D&note=chapter.2",
    "do=900ms.crash.D&note=chapter.2",
    // The remaining meanings, results and causes
    "do=0.crash.A&note=chapter.2",
    "do=0.crash.A~200ms.restart.A&note=chapter.2",
    "do=250ms.split.A,D&note=chapter.2",
    "do=0.split.B&note=chapter.2",
    "do=900ms.pause.D~2s.resume.D&note=chapter.2",
    "do=900ms.crash.D~1.2s.restart.D&note=chapter.2",
    "ttl=off&do=2s.crash.D&note=chapter.2",
    "leases=on&do=130ms.crash.A&note=chapter.2",
    "do=0.delay.A-D.1.400ms&note=chapter.2",
    "leases=on&on_write=nothing&off=lease-expiry&do=130ms.crash.A&note=chapter.2",
    "do=0.drop.B-C.4&note=chapter.2",
    "do=0.delay.B-C.9.2s&note=chapter.2",
    "do=1.015s.pause.B~1.505s.resume.B&note=chapter.2",
    "cache=off&do=500ms.rush.A.20~500ms.rush.A.20&note=chapter.2",
    "do=0.drop.B-C.9~1.2s.browse.A.8~2s.crash.A&note=chapter.2",
    "do=100ms.dup.A-C.1&note=chapter.2",
    "ttl=off&do=520ms.split.B,D&note=chapter.2",
    "ttl=off&do=1.015s.crash.B&note=chapter.2",
    "do=0.crash.D&note=chapter.2",
    changed!(3, "ttl=5s", "~500ms.split.B,D"),
    changed!(1, "cache=off", "~0.split.B"),
    changed!(1, "cache=off", "~0.drop.A-D.7"),
    changed!(3, "ttl=5s", "~0.crash.A"),
    changed!(3, "ttl=5s", "~430ms.crash.B"),
    changed!(3, "ttl=5s", "~430ms.split.B,C"),
    "do=0.crash.C~0.crash.D&note=chapter.2",
    changed!(3, "ttl=5s", "~7s.drop.A-C.9"),
    changed!(3, "ttl=5s", "~420ms.drop.B-C.1"),
    changed!(3, "leases=on&off=wait", ""),
    "do=240ms.delay.A-C.2.2s&note=chapter.2",
    // The meanings of message faults
    "do=0.hold.B-D.1&note=chapter.2",
    "on_write=nothing&do=0.drop.D-B.1&note=chapter.2",
    changed!(1, "cache=off", "~100ms.dup.A-D.1"),
    "do=0.dup.A-D.1&note=chapter.2",
    "do=0.dup.C-A.1&note=chapter.2",
    "leases=on&do=110ms.read.B~0.dup.C-B.1&note=chapter.2",
    "leases=on&do=0.dup.A-C.2&note=chapter.2",
    "do=0.dup.A-C.2&note=chapter.2",
    "do=0.dup.B-C.9&note=chapter.2",
    "do=0.dup.B-D.1&note=chapter.2",
];

const SUBJECT: Subject = Subject {
    entry: || CatalogEntry::lazy::<caching::Caching>(caching::guide::lesson),
    folder: env!("CARGO_MANIFEST_DIR"),
    other_runs: OTHER_RUNS,
    is_true,
    has_problem,
    forecasts: forecasts::ALL,
};

testing::story_tests!(SUBJECT);

fn is_true(asked: &Asked, option: &str) -> bool {
    let trace = asked.trace;
    match asked.part {
        "queries-line-up" => option == nearest_option(wait_of_last_read_ms(trace)),
        "fills-the-cache" => option == in_words(queries_from(trace, "B", 0)),
        "sale-overtakes" => option == bens_page(trace),
        "ben-opens" => option == in_words(queries_from(trace, "A", asked.event)),
        part => panic!("no oracle for the question of {part}"),
    }
}

fn in_words(queries: usize) -> String {
    if queries == 1 { "1 query".to_string() } else { format!("{queries} queries") }
}

fn has_problem(trace: &Trace, further_run: &str) -> bool {
    match further_run {
        "fill-with-leases" => stores_old_price_after_notice(trace),
        "crowd-with-leases" => {
            let crowd = select(trace, "kind=command at=A").next_back();
            queries_from(trace, "A", crowd.expect("a crowd")) >= 8
        }
        _ => panic!("no oracle for {further_run}"),
    }
}

fn with_note<'t>(trace: &'t Trace, fact: &'t str) -> impl Iterator<Item = &'t Record> {
    trace.records.iter().filter(move |record| has_fact(record, fact))
}

fn has_fact(record: &Record, fact: &str) -> bool {
    record.notes.iter().any(|note| note.fact_id == fact)
}

fn has_text(record: &Record, text: &str) -> bool {
    record.notes.iter().any(|note| note.text.contains(text))
}

fn wait_of_last_read_ms(trace: &Trace) -> f64 {
    // The database answers in order, but the network may delay an earlier result past Ana’s.
    let result =
        trace.messages.iter().filter(|it| Some(it.name.from) == trace.node_by_code("D")).nth(7);
    let arrival = trace.message_end_time(result.expect("a result")).expect("its arrival");
    arrival.since(with_note(trace, "reads").last().expect("a read").time).as_ms()
}

fn nearest_option(wait_ms: f64) -> String {
    let is_near = |option: &f64| (wait_ms / option - 1.0).abs() < 0.25;
    let option = [100.0, 400.0, 800.0].into_iter().find(is_near);
    option.map(|ms| format!("About {ms}\u{a0}ms")).unwrap_or_default()
}

/// Counts the queries from `server` that reach the database after `event`.
fn queries_from(trace: &Trace, server: &str, event: u32) -> usize {
    select(trace, &format!("gets=Query from={server}")).filter(|at| *at >= event).count()
}

fn bens_page(trace: &Trace) -> &'static str {
    let shown = with_note(trace, "shown").find(|record| record.node == trace.node_by_code("B"));
    let price = ["$30", "$40"].into_iter().find(|it| shown.is_some_and(|at| has_text(at, it)));
    price.unwrap_or("An error")
}

fn stores_old_price_after_notice(trace: &Trace) -> bool {
    let Some(notice) = select(trace, "fact=deleted/updated").next() else { return false };
    select(trace, "fact=stored with=$40").any(|event| event >= notice)
}

fn run(query: &str) -> Trace {
    caching::guide::lesson().run(&Link::parse(&format!("caching?{query}")))
}

/// Returns the further runs that chapter 3 offers for `query`.
fn remedies(query: &str) -> Vec<&'static str> {
    let telling = caching::guide::lesson().story().expect("a story").tell((2, None), &run(query));
    assert!(telling.fits, "{query}");
    telling.offered_run_ids
}

/// Returns the results of the requests.
fn results(query: &str) -> Vec<String> {
    let outcomes = caching::guide::lesson().story().expect("a story").outcomes(&run(query));
    outcomes
        .into_iter()
        .filter(|it| it.row.as_ref().is_some_and(|row| !row.is_final_state))
        .map(|it| it.result)
        .collect()
}

#[test]
fn leases_are_offered_only_for_a_problem_that_they_solve() {
    assert_eq!(remedies(changed!(3, "ttl=5s", "")), ["fill-with-leases", "crowd-with-leases"]);
    assert_eq!(remedies(changed!(3, "ttl=60s", "")), ["fill-with-leases"]);
    assert_eq!(remedies(changed!(3, "on_write=nothing", "")), ["crowd-with-leases"]);
    assert!(remedies(changed!(3, "leases=on", "")).is_empty());
    assert!(remedies(UNCACHED_LIMIT).is_empty());
}

#[test]
fn a_fault_changes_the_outcomes_only_if_a_shopper_notices_it() {
    assert_eq!(results("do=1.1s.crash.B"), results(""));
    assert_eq!(results("do=0.delay.C-B.1.50ms"), results(""));
    assert_ne!(results("do=0.drop.B-C.9"), results(""));
}

#[test]
fn a_request_that_no_server_begins_has_an_outcome() {
    for fault in ["do=400ms.crash.B", "do=400ms.pause.B", "do=520ms.crash.A"] {
        assert_eq!(results(fault).len(), results("").len(), "{fault}");
    }
}

#[test]
fn the_chapters_fit_where_an_expiry_coincides_with_another_event() {
    let story = caching::guide::lesson().story().expect("a story");
    let lifetimes = (500..=1_300).step_by(10).chain((5_800..=6_600).step_by(10));
    for ttl in lifetimes {
        for on_write in ["delete", "update", "nothing"] {
            for leases in ["off", "on"] {
                let settings = format!("ttl={ttl}ms&on_write={on_write}&leases={leases}");
                for (index, chapter) in story.chapters().iter().enumerate().skip(1) {
                    let trace = run(&format!("{settings}&{}", chapter.query));
                    assert!(story.tell((index, None), &trace).fits, "{settings} in {index}");
                }
            }
        }
    }
}

#[test]
fn a_row_shows_the_result_and_names_its_cause() {
    for (query, subject, cell, cause) in [
        ("do=0.crash.A", "The 8 shoppers", "Pages within 840", "filled the cache"),
        (changed!(3, "ttl=5s", "~0.crash.A"), "Ben's page", "$30", "By luck"),
        ("do=520ms.crash.A", "Ana's second look", "No page", "Server A is down"),
        ("do=0.drop.B-C.9", "Ana's second look", "Stale $40", "loses “Delete”"),
        ("do=1.015s.crash.B", "Ana's second look", "Stale $40", "Server B is down"),
        ("leases=on&do=130ms.crash.A", "The 8 shoppers", "$30", "Server A is down"),
        ("do=100ms.dup.A-C.1", "Ana's first look", "$40", "Both copies"),
        ("do=0.drop.B-C.9", "The sale", "Saved", "cache is not told"),
        ("do=250ms.split.A,D", "Later shoppers", "A: slow, B: no page", "cut off from the cache"),
        ("ttl=off&do=520ms.split.B,D", "Later shoppers", "A: stale, B: slow", "old copy"),
        ("ttl=off&do=1.015s.crash.B", "Later shoppers", "A: stale, B: no page", "Server B is down"),
        ("do=250ms.crash.D", "Later shoppers", "No pages", "no copy"),
        ("do=0.drop.B-C.9", "Later shoppers", "Stale until expiry", "Nothing else"),
        ("do=0.delay.A-C.2.2s", "Later shoppers", "Stale until expiry", "late Set"),
        ("do=0.delay.A-C.2.2s", "Ana's second look", "$30", "earlier read"),
        (changed!(1, "cache=off", "~0.delay.A-D.8.307ms"), "The 8 shoppers", "$40", "wait in line"),
        (changed!(1, "cache=off", "~0.delay.D-A.8.307ms"), "The 8 shoppers", "$40", "delays"),
        (
            changed!(3, "ttl=5s", "~7s.drop.A-C.9"),
            "The 8 shoppers",
            "$30 within 840",
            "wait in line",
        ),
        (changed!(3, "ttl=5s", "~0.drop.B-C.1"), "Ben's page", "Stale", "not have helped"),
        (changed!(3, "leases=on&off=revoke", ""), "Ben's page", "Stale", "revokes no lease"),
        (changed!(3, "leases=on&off=check-token", ""), "Ben's page", "Stale", "checks no lease"),
        (changed!(3, "leases=on&off=wait", ""), "The 8 shoppers", "$30", "told to wait"),
        (changed!(3, "ttl=5s", "~430ms.crash.B"), "Ben's page", "No page", "late Set"),
        (changed!(3, "ttl=5s", "~2s.crash.D"), "The 8 shoppers", "No page", "has expired"),
        (changed!(1, "cache=off", "~100ms.dup.A-D.1"), "The 8 shoppers", "$40", "wait in line"),
        ("do=0.split.B", "The 8 shoppers", "No page", "way to the cache"),
        ("do=0.crash.C~0.crash.D", "The 8 shoppers", "No page", "No reply comes"),
        ("do=0.crash.C", "The 8 shoppers", "Pages", "wait in line"),
        ("do=0.split.D", "Later shoppers", "No pages", "Server B is cut off"),
        (changed!(3, "ttl=5s", "~430ms.split.B,C"), "Ben's page", "No page", "earlier Set"),
        ("do=2s.crash.C", "Later shoppers", "Slow pages", "cache is down"),
        ("do=0.hold.A-D.1", "Ana's first look", "No page", "holds back “Query”"),
        (changed!(3, "off=expire", ""), "Later shoppers", "Old price", "never expires"),
        (changed!(3, "ttl=5s", "~500ms.split.B,D"), "Ben's page", "$30", "By luck"),
    ] {
        let outcomes = caching::guide::lesson().story().expect("a story").outcomes(&run(query));
        let mut rows = outcomes.iter().filter_map(|it| Some((it.row.as_ref()?, &it.cause)));
        let (row, told) = rows.find(|(row, _)| row.subject == subject).expect(query);
        assert!(row.cell_text.starts_with(cell) && told.contains(cause), "{query}: {row:?} {told}");
    }
}

#[test]
fn a_missing_page_is_reported_before_a_stampede() {
    let trace = run("do=0.split.A");
    let broken = trace.verdicts.iter().filter(|it| matches!(it.status, Broken(..)));
    assert!(broken.clone().any(|it| it.name == "one_fill"));
    assert_eq!(trace.plain_statements().most_important(broken).map(|it| it.name), Some("answered"));
}
