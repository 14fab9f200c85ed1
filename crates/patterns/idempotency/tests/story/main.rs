//! Tests the chapters under other settings and faults, with oracles that read the untyped trace.

mod cards;
mod forecasts;

use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::trace::Record;
use lesson::telling::AnyStory;
use testing::stories::{Asked, CatalogEntry, Subject};
use testing::story_oracles::queries::select;

/// Returns the query of chapter 3, or of the further run `outbox` or `expiry`, with these settings.
macro_rules! changed {
    (3, $settings:literal) => {
        concat!(
            $settings,
            "&skip=all&do=100ms.pay.Ana~200ms.crash.S.0~800ms.restart.S&note=chapter.3"
        )
    };
    (outbox, $settings:literal) => {
        concat!(
            $settings,
            "&skip=all&do=0.drop.W-S.1~100ms.pay.Ana~200ms.crash.S.0~800ms.restart.S",
            "&note=chapter.3.4"
        )
    };
    (expiry, $settings:literal) => {
        concat!(
            $settings,
            "&skip=all&do=0.drop.S-Ana.1~100ms.pay.Ana~700ms.pause.Ana~90s.resume.Ana",
            "&note=chapter.3.5"
        )
    };
}

/// Chapter 3 without its first request, so that the crash follows the restart.
const LATE_CRASH: &str = "off=outbox&skip=all&note=chapter.3\
    &do=100ms.pay.Ana~200ms.crash.S.0~800ms.restart.S~100ms.drop.Ana-S.1";

/// Chapter 3 with a service that is down from the start, so that its own crash has no effect.
const EARLY_CRASH: &str = "off=outbox&skip=all&note=chapter.3\
    &do=100ms.pay.Ana~200ms.crash.S.0~800ms.restart.S~0.crash.S";

const OTHER_RUNS: &[&str] = &[
    // A slow OrderPaid, and a duplicated reply
    "do=450ms.delay.S-W.1.710ms&note=chapter.2",
    "do=2.078889s.dup.S-Ana.2&note=chapter.2",
    // Settings from the drawer
    "keys=on&note=chapter.1",
    "keys=off&attempts=1&note=chapter.1",
    "keys=off&timeout=100ms&note=chapter.1",
    "keys=off&work=5s&note=chapter.1",
    "off=retry&note=chapter.2",
    "off=same-key&note=chapter.2",
    "off=replay&note=chapter.2",
    "off=in-progress&work=3s&note=chapter.2",
    "off=atomic&note=chapter.2",
    "off=outbox&note=chapter.2",
    "key_ttl=1s&note=chapter.2",
    "key_ttl=6s&note=chapter.2",
    "work=3s&note=chapter.2",
    "customers=60&note=chapter.2",
    "loss=50%&note=chapter.2",
    changed!(3, "off=outbox&customers=2"),
    changed!(3, "attempts=5"),
    changed!(3, "off=outbox&work=10ms"),
    changed!(3, "off=outbox&work=2s"),
    changed!(3, "off=outbox&work=2s&customers=5"),
    changed!(outbox, "off=outbox"),
    changed!(outbox, "off=ship-once"),
    changed!(expiry, "key_ttl=off"),
    changed!(expiry, "key_ttl=120s"),
    // Faults that the chapters have words for
    "keys=off&do=600ms.crash.Ana~800ms.restart.Ana&note=chapter.1",
    "keys=off&do=0.split.W&note=chapter.1",
    "do=0.drop.Ana-S.2&note=chapter.2",
    "do=1s.crash.S.0~3s.restart.S&note=chapter.2",
    "keys=off&do=0.dup.Ana-S.1&note=chapter.1",
    // Faults that end a chapter
    "off=atomic&do=460ms.crash.S~800ms.restart.S&note=chapter.2",
    "customers=60&backoff=none&do=0.delay.Ana-S.1.80ms&off=retry&note=chapter.2",
    "do=0.crash.Ana&note=chapter.2",
    "do=0.pause.Ana&note=chapter.2",
    "do=600ms.crash.Ana&note=chapter.2",
    "do=300ms.pause.S&note=chapter.2",
    "do=1s.split.S&note=chapter.2",
    // The remaining meanings, results and causes
    "do=1.1s.crash.W&note=chapter.2",
    "do=1.1s.split.W&note=chapter.2",
    "do=2.078889s.split.Ana&note=chapter.2",
    "do=2.078889s.crash.Ana&note=chapter.2",
    "do=0.split.Ana&note=chapter.2",
    "do=100ms.crash.W&note=chapter.2",
    "do=100ms.crash.W~3s.restart.W&note=chapter.2",
    "off=outbox&do=0.crash.W~1s.crash.S&note=chapter.2",
    "off=outbox&do=0.crash.S~800ms.restart.S&note=chapter.2",
    "do=500ms.drop.W-S.1&note=chapter.2",
    "customers=3&do=0.crash.Crowd&note=chapter.2",
    "do=3s.rush.Ana&note=chapter.2",
    "do=3s.pay.Ana&note=chapter.2",
    "do=300ms.pause.S~5s.resume.S&note=chapter.2",
    "do=0.delay.Ana-S.1.600ms&note=chapter.2",
    "keys=off&do=1s.crash.S&note=chapter.1",
    "do=0.cut.S-Ana&note=chapter.2",
    "do=0.cut.S-Ana~0.crash.W&note=chapter.2",
    "do=0.hold.Ana-S.1&note=chapter.2",
    // Faults of single messages
    "do=0.dup.Ana-S.1&note=chapter.2",
    "do=0.dup.S-W.1&note=chapter.2",
    "do=0.dup.W-S.1&note=chapter.2",
    "off=retry&do=0.drop.Ana-S.1&note=chapter.2",
    "keys=off&do=0.drop.S-Ana.2&note=chapter.2",
    LATE_CRASH,
    EARLY_CRASH,
    "off=ship-once&note=chapter.2",
];

const SUBJECT: Subject = Subject {
    entry: || CatalogEntry::lazy::<idempotency::Idempotency>(idempotency::guide::lesson),
    folder: env!("CARGO_MANIFEST_DIR"),
    other_runs: OTHER_RUNS,
    is_true,
    has_problem,
    forecasts: forecasts::ALL,
};

testing::story_tests!(SUBJECT);

fn is_true(asked: &Asked, option: &str) -> bool {
    let trace = asked.trace;
    let charges = anas_charges(trace);
    let has_parcel = charges.iter().any(|charge| is_shipped(trace, charge));
    let is_replayed = has_fact(trace.record(asked.decided), "replays");
    let mut earlier = trace.records[..=asked.event as usize].iter();
    let is_told =
        earlier.any(|it| it.node == trace.node_by_code("Ana") && has_fact(it, "confirmed"));
    match (asked.part, option) {
        ("reply-lost", "Nothing") => !is_told,
        ("reply-lost", "That it succeeded") => is_told,
        ("lost-again", "The same “Paid” as before" | "It only repeats its reply") => {
            is_replayed
        }
        ("lost-again", "It charges the card again") => charges.len() > 1,
        // The protocol has no such reply.
        ("reply-lost" | "lost-again", _) => false,
        ("crash-between", "No") => !has_parcel,
        ("crash-between", "Yes, but she pays twice" | "Yes, the retry runs everything again") => {
            has_parcel && charges.len() == 2
        }
        ("crash-between", _) => has_parcel && charges.len() == 1,
        (part, _) => panic!("no oracle for the question of {part}"),
    }
}

fn has_problem(trace: &Trace, further_run: &str) -> bool {
    match further_run {
        "save-the-message" => anas_charges(trace).iter().any(|charge| !is_shipped(trace, charge)),
        // The run relies on a stored key.
        "keys-expire" => trace.records.iter().any(|record| has_fact(record, "replays")),
        _ => panic!("no oracle for {further_run}"),
    }
}

fn has_fact(record: &Record, fact: &str) -> bool {
    record.notes.iter().any(|note| note.fact_id == fact)
}

/// Returns the numbers of the charges that Ana's requests have caused.
fn anas_charges(trace: &Trace) -> Vec<&str> {
    let requests: Vec<u32> = select(trace, "gets from=Ana").collect();
    let is_hers = |it: &&Record| it.cause.is_some_and(|at| requests.contains(&at));
    let notes = trace.records.iter().filter(is_hers).flat_map(|record| &record.notes);
    let charges = notes.filter(|note| note.fact_id == "charged");
    charges.map(|note| first_number(&note.text)).collect()
}

fn is_shipped(trace: &Trace, charge: &str) -> bool {
    let mut notes = trace.records.iter().flat_map(|record| &record.notes);
    notes.any(|note| note.fact_id == "ships" && first_number(&note.text) == charge)
}

fn first_number(text: &str) -> &str {
    text.split(|it: char| !it.is_ascii_digit()).find(|it| !it.is_empty()).expect("a number")
}

fn link(query: &str) -> Link {
    Link::parse(&format!("idempotency?{query}"))
}

fn run(query: &str) -> Trace {
    idempotency::guide::lesson().run(&link(query))
}

fn story() -> &'static dyn AnyStory {
    idempotency::guide::lesson().story().expect("a story")
}

/// Returns the results of the requests.
fn results(query: &str) -> Vec<String> {
    story()
        .outcomes(&run(query))
        .into_iter()
        .filter(|it| it.row.as_ref().is_some_and(|row| !row.is_final_state))
        .map(|it| it.result)
        .collect()
}

#[test]
fn a_further_run_is_offered_only_if_it_bears_on_the_run() {
    let offered = |query| story().tell((2, None), &run(query)).offered_run_ids;
    assert_eq!(offered(changed!(3, "off=outbox")), ["save-the-message", "keys-expire"]);
    assert_eq!(offered(changed!(3, "off=outbox&keys=off")), ["save-the-message"]);
    assert_eq!(offered(changed!(3, "attempts=5")), ["keys-expire"]);
    assert!(offered(changed!(3, "off=outbox&work=10ms")).is_empty());
}

#[test]
fn chapter_2_shows_the_harm_of_each_unsafe_setting() {
    for (settings, purchases_and_charges) in [
        ("attempts=2", [1.0, 1.0]),
        ("attempts=2&keys=off", [1.0, 2.0]),
        ("attempts=1", [2.0, 1.0]),
        ("attempts=1&keys=off", [2.0, 1.0]),
    ] {
        let values = idempotency::guide::lesson().params().resolve(&link(settings).params).0;
        let script = story().scripts_for_settings((1, None), &values).remove(0).unwrap_or_default();
        let trace = run(&format!("{settings}&{script}"));
        let counts = ["purchases", "charges"].map(|name| testing::metric(&trace, name));
        assert_eq!(counts, purchases_and_charges.map(Some), "{settings}");
    }
}

#[test]
fn every_number_of_attempts_fits_the_unchanged_scripts() {
    let places = [
        ((1, None), ""),
        ((2, None), changed!(3, "off=outbox")),
        ((2, Some("save-the-message")), changed!(outbox, "key_ttl=60s")),
        ((2, Some("keys-expire")), changed!(expiry, "key_ttl=82s")),
        ((2, Some("keys-expire")), changed!(expiry, "key_ttl=91s")),
    ];
    for (place, query) in places {
        for attempts in 1..=20 {
            for other in ["keys=on", "keys=off", "backoff=none", "backoff=doubling"] {
                let query = format!("attempts={attempts}&{other}&{query}");
                assert!(story().tell(place, &run(&query)).fits, "{query}");
            }
        }
    }
}

#[test]
fn a_fault_changes_the_outcomes_only_if_ana_notices_it() {
    assert_eq!(results("do=0.drop.Ana-S.1"), results(""));
    assert_eq!(results("do=1s.crash.W"), results(""));
    assert_ne!(results("do=0.crash.W"), results(""));
}

#[test]
fn a_purchase_that_never_begins_has_an_outcome() {
    for fault in ["do=0.crash.Ana", "do=0.pause.Ana"] {
        assert_eq!(results(fault).len(), results("").len(), "{fault}");
    }
}

#[test]
fn a_row_shows_the_result_and_names_its_cause() {
    for (query, subject, cell, cause) in [
        ("do=100ms.crash.W", "Ana's purchase", "$40, no parcel", "crash of the warehouse"),
        ("do=100ms.crash.W~3s.restart.W", "Ana's purchase", "$40, 1 parcel", "gets through after"),
        ("keys=off&do=1s.crash.S", "Ana's purchase", "$40, 1 parcel", "By luck"),
        ("keys=off&do=450ms.pause.S", "Ana's purchase", "$40, 1 parcel", "so far"),
        ("do=500ms.drop.W-S.1", "Ana's purchase", "$40, 1 parcel", "ignores the repeat"),
        ("do=450ms.delay.S-W.1.710ms", "Ana's purchase", "$40, 1 parcel", "delayed"),
        ("do=2.078889s.dup.S-Ana.2", "Ana's phone", "“Paid”", "second “Paid”"),
        (EARLY_CRASH, "Ana's purchase", "$40, 1 parcel", "already down"),
        ("keys=off&do=0.dup.Ana-S.1", "Ana's phone", "“Paid”", "Each copy"),
        ("keys=off&off=ship-once", "Ana's purchase", "$80, 2 parcels", "no repeat"),
        ("keys=off&off=outbox&do=1s.crash.W", "Ana's purchase", "$80, 1 parcel", "the warehouse"),
        (LATE_CRASH, "Ana's phone", "“Result unknown”", "planned restart"),
        ("do=0.drop.S-Ana.2", "Ana's phone", "“Paid”", "another lost reply"),
        ("do=0.hold.Ana-S.1", "Ana's phone", "“Paid”", "held back"),
        ("do=0.dup.Ana-S.1", "Ana's phone", "“Paid”", "after a lost reply."),
        ("do=150ms.crash.Ana", "Ana's purchase", "$40, 1 parcel", "depends on the phone"),
        ("keys=off&do=0.split.W", "Ana's purchase", "$80, no parcel", "each missing parcel"),
        ("off=retry", "Ana's phone", "“Result unknown”", "never retries"),
        ("do=1s.split.Ana", "Ana's phone", "“Result unknown”", "the cut"),
        ("do=0.pause.Ana", "Ana's purchase", "Never starts", "paused"),
        ("do=3s.crash.S", "A later purchase", "No charge", "service is down"),
        (
            "customers=2&do=450ms.drop.S-W.1~550ms.crash.S",
            "Other customers",
            "1 of 1 goes",
            "crash",
        ),
    ] {
        let outcomes = story().outcomes(&run(query));
        let mut rows = outcomes.iter().filter_map(|it| Some((it.row.as_ref()?, &it.cause)));
        let (row, told) = rows.find(|(row, _)| row.subject == subject).expect(query);
        assert!(row.cell_text.starts_with(cell) && told.contains(cause), "{query}: {row:?} {told}");
    }
}

#[test]
fn a_crash_before_a_slow_charge_is_told_with_a_restart_that_came_too_early() {
    let script = "off=outbox&skip=all&do=100ms.pay.Ana~200ms.crash.S.0";
    for (rest, is_early) in [
        ("800ms.restart.S&work=2s", true),
        ("800ms.restart.S&work=2s&customers=5", true),
        ("3s.restart.S&work=2s", false),
    ] {
        let parts = story().tell((2, None), &run(&format!("{script}~{rest}"))).parts;
        let crash = parts.iter().find(|part| part.id == "crash-before").expect(rest);
        assert_eq!(crash.text.contains("restart came too early"), is_early, "{}", crash.text);
    }
}
