//! Tests the chapters under other settings and faults, with oracles that read the untyped trace.

mod forecasts;
mod rows;

use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::trace::Record;
use lesson::telling::FaultOrRepair;
use testing::stories::{Asked, CatalogEntry, Subject};
use testing::story_oracles::queries::select;

/// Returns the query of a chapter, or of the further run `pause` or `crash`, with these settings
/// and added faults.
macro_rules! changed {
    (1, $settings:literal, $faults:literal) => {
        changed!($settings, "100ms.crash.P1~200ms.order.S.Ana~1s.restart.P1", $faults, "1")
    };
    (3, $settings:literal, $faults:literal) => {
        changed!(
            $settings,
            "100ms.order.S.Ana~200ms.order.S.Ana~600ms.pause.P1~5s.resume.P1~\
             6s.poison.S.Ben~6.2s.order.S.Ben~6.4s.order.S.Ben",
            $faults,
            "3"
        )
    };
    (pause, $settings:literal) => {
        changed!(
            $settings,
            "100ms.order.S.Ana~200ms.order.S.Ana~600ms.pause.P1~5s.resume.P1",
            "",
            "3.7"
        )
    };
    (crash, $settings:literal) => {
        changed!($settings, "100ms.order.S.Ana~980ms.crash.P1~7s.restart.P1", "", "3.8")
    };
    ($settings:literal, $script:literal, $faults:literal, $place:literal) => {
        concat!($settings, "&skip=all&do=", $script, $faults, "&note=chapter.", $place)
    };
}

const OTHER_RUNS: &[&str] = &[
    // Settings from the drawer
    changed!(1, "queue=on", ""),
    "queue=off&note=chapter.2",
    "session=10s&note=chapter.2",
    "work=3s&note=chapter.2",
    "off=by-key&note=chapter.2",
    "off=by-key&partitions=3&packers=3&note=chapter.2",
    "packers=3&do=1s.split.P2&note=chapter.2",
    "off=rebalance&note=chapter.2",
    changed!(3, "off=dedup&session=10s", ""),
    changed!(3, "off=dedup&work=100ms", ""),
    changed!(3, "off=dedup&work=350ms", ""),
    changed!(3, "off=dedup&work=3s", ""),
    changed!(3, "off=by-key", ""),
    changed!(3, "off=fence", ""),
    changed!(3, "off=fence,dedup", ""),
    changed!(3, "off=dead-letter", ""),
    changed!(pause, "off=dedup"),
    changed!(pause, "off=rebalance"),
    changed!(crash, "packers=2"),
    changed!(crash, "off=dedup&work=100ms"),
    changed!(crash, "off=dedup&work=3s"),
    changed!(crash, "off=dedup&queue=off&work=3s"),
    // Faults that the chapters have words for
    changed!(1, "queue=off", "~0.drop.S-P1.1"),
    changed!(1, "queue=off", "~0.delay.S-P1.1.1s"),
    "do=1s.restart.P1&note=chapter.2",
    "do=200ms.drop.S-B.1&note=chapter.2",
    "do=2.05s.crash.S&note=chapter.2",
    "packers=3&do=3.2s.crash.P3&note=chapter.2",
    "partitions=1&do=150ms.restart.P1~300ms.pause.S~3s.resume.S&note=chapter.2",
    changed!(3, "off=dedup", "~300ms.crash.P2"),
    // Faults that end a chapter
    "do=300ms.crash.S&note=chapter.2",
    "do=1s.crash.S~2s.rush.S.6&note=chapter.2",
    "do=1s.split.D&note=chapter.2",
    changed!(3, "off=dedup", "~7.5s.split.B~10.5s.crash.P1"),
    "do=1.5s.crash.B&note=chapter.2",
    changed!(3, "off=dedup&queue=off", "~0.delay.S-P1.1.200ms"),
    // Causes and meanings
    "do=0.cut.B-P2&note=chapter.2",
    "do=650ms.crash.B~1.25s.restart.B&note=chapter.2",
    "do=2.8s.hold.P2-D.2&note=chapter.2",
    "off=dedup&do=1220ms.crash.P2~1.3s.restart.P2&note=chapter.2",
    changed!(1, "queue=off", "~200ms.hold.S-P1.1"),
    changed!(3, "off=dedup", "~2.55s.crash.P2~6.05s.restart.P2"),
    "do=0.crash.D~3s.restart.D&note=chapter.2",
    "do=0.split.S~2s.heal&note=chapter.2",
    "do=0.drop.P2-D.1&note=chapter.2",
    "do=0.crash.P2&note=chapter.2",
    "do=250ms.crash.B&note=chapter.2",
    "do=650ms.split.P2&note=chapter.2",
    changed!(1, "queue=off", "~0.split.S~150ms.restart.P1"),
    "do=2s.crash.D&note=chapter.2",
    "do=0.crash.B&note=chapter.2",
    "do=1.35s.split.B&note=chapter.2",
    changed!(3, "off=dedup", "~0.split.P1"),
    "do=5s.poison.S.Cy&note=chapter.2",
    "commit=before&do=1s.crash.D&note=chapter.2",
    changed!(1, "queue=off", "~0.split.S"),
    changed!(1, "queue=off", "~200ms.split.D"),
    changed!(1, "queue=off", "~2s.crash.P1"),
    changed!(3, "off=dedup", "~3s.crash.P1"),
    changed!(3, "off=dedup&queue=off", "~0.dup.S-P1.1"),
    // Message faults, and the causes that they lead to
    "partitions=1&do=100ms.restart.P1&note=chapter.2",
    "do=2.8s.delay.P2-D.2.1334ms&note=chapter.2",
    "do=650ms.split.S&note=chapter.2",
    "do=650ms.crash.B&note=chapter.2",
    "do=1.35s.split.P1&note=chapter.2",
    "do=250ms.hold.B-P1.1&note=chapter.2",
    "do=0.drop.B-S.1&note=chapter.2",
    "do=0.drop.P2-B.1&note=chapter.2",
    "do=0.drop.P2-B.2&note=chapter.2",
    "do=0.drop.B-P2.1&note=chapter.2",
    "do=0.drop.B-P2.2&note=chapter.2",
    "do=0.dup.S-B.1&note=chapter.2",
    "do=0.dup.B-S.1&note=chapter.2",
    "do=0.dup.P2-B.1&note=chapter.2",
    "do=0.dup.P2-B.2&note=chapter.2",
    "do=0.dup.P2-B.4&note=chapter.2",
    "do=0.dup.P2-D.1&note=chapter.2",
    changed!(1, "queue=off", "~0.dup.S-P1.1"),
    changed!(1, "queue=off", "~2s.order.S.Ben"),
    changed!(3, "off=dedup", "~3.45s.drop.B-P2.2"),
    changed!(3, "off=dedup,rebalance", ""),
];

const SUBJECT: Subject = Subject {
    entry: || CatalogEntry::lazy::<message_queue::MessageQueue>(message_queue::guide::lesson),
    folder: env!("CARGO_MANIFEST_DIR"),
    other_runs: OTHER_RUNS,
    is_true,
    has_problem,
    forecasts: forecasts::ALL,
};

testing::story_tests!(SUBJECT);

fn is_true(asked: &Asked, option: &str) -> bool {
    let trace = asked.trace;
    let later = &trace.records[asked.event as usize..];
    let happens = |selector, since| select(trace, selector).any(|event| event >= since);
    let is_same_partition = partition_of(trace, "Ana 1") == partition_of(trace, "Ana 2");
    let stops_parcel = !happens("gets=Ship with=Ana_1 from=P1", asked.event);
    let stops_commit = count(later, "rejected") > 0;
    match option {
        "It ships a little later" => happens("fact=shipped with=Ana", asked.event),
        "It never ships" => !happens("fact=shipped with=Ana", 0),
        "The one with her first order" => is_same_partition,
        "The one whose packer is running" => !is_same_partition,
        "Its parcel" => stops_parcel && !stops_commit,
        "Its commit" => stops_commit && !stops_parcel,
        "Both" => stops_parcel && stops_commit,
        _ => panic!("no oracle for “{}”", asked.question),
    }
}

fn has_problem(trace: &Trace, further_run: &str) -> bool {
    match further_run {
        "idempotent" => count(&trace.records, "shipped-again") > 0,
        // These are no remedies. They compare the two moments at which any run could commit.
        "at-least-once" | "at-most-once" => count(&trace.records, "committed") > 0,
        _ => panic!("no oracle for {further_run}"),
    }
}

fn count(records: &[Record], fact: &str) -> usize {
    records.iter().flat_map(|record| &record.notes).filter(|note| note.fact_id == fact).count()
}

fn partition_of<'t>(trace: &'t Trace, order: &str) -> Option<&'t str> {
    let mut notes = trace.records.iter().flat_map(|record| &record.notes);
    notes.find_map(|note| note.text.strip_prefix(&format!("{order} is now stored at ")))
}

fn link(query: &str) -> Link {
    Link::parse(&format!("message-queue?{query}"))
}

fn run(query: &str) -> Trace {
    message_queue::guide::lesson().run(&link(query))
}

fn story() -> &'static dyn lesson::telling::AnyStory {
    message_queue::guide::lesson().story().expect("a story")
}

fn results(query: &str) -> Vec<String> {
    let outcomes = story().outcomes(&run(query));
    let requests =
        outcomes.into_iter().filter(|it| it.row.as_ref().is_some_and(|row| !row.is_final_state));
    requests.map(|outcome| outcome.result).collect()
}

#[test]
fn the_two_crash_runs_differ_only_in_the_commit() {
    let [.., last, first] = story().chapters()[2].parts else { panic!("two further runs") };
    let changed = link(last.run_buttons[0].1).with_param("commit", Some("before"));
    assert!(changed.same_run_in_any_order(&link(first.run_buttons[0].1)));
}

#[test]
fn each_moment_of_the_commit_shows_its_harm_in_a_group_of_any_size() {
    for script in [changed!(3, "off=dedup", ""), changed!(crash, "off=dedup")] {
        for (partitions, packers) in (1..=3).flat_map(|it| [(it, 1), (it, 2), (it, 3)]) {
            let harms = |commit: &str| {
                let settings = format!("commit={commit}&partitions={partitions}&packers={packers}");
                let trace = run(&format!("{settings}&{script}"));
                (count(&trace.records, "shipped-again"), testing::metric(&trace, "missing"))
            };
            assert_eq!(harms("after"), (1, Some(0.0)));
            assert_eq!(harms("before"), (0, Some(1.0)));
        }
    }
}

#[test]
fn a_dock_that_remembers_is_offered_only_after_a_second_parcel() {
    let is_offered =
        |query| story().tell((2, None), &run(query)).offered_run_ids.contains(&"idempotent");
    assert!(is_offered(changed!(3, "off=dedup&packers=1", "")));
    assert!(!is_offered(changed!(3, "off=dedup&commit=before", "")));
    assert!(!is_offered(changed!(3, "off=dedup&session=10s", "")));
}

#[test]
fn a_fault_changes_the_outcomes_only_if_a_customer_notices_it() {
    assert_eq!(results("do=1s.crash.S"), results(""));
    assert_eq!(results("do=0.dup.P2-D.1"), results(""));
    assert_ne!(results("do=2s.crash.D"), results(""));
}

#[test]
fn orders_that_the_shop_never_takes_have_an_outcome() {
    for fault in ["do=0.crash.S", "do=0.pause.S"] {
        assert_eq!(
            results(fault),
            [
                "Ana gets no parcel and cannot place 2 orders.",
                "Ben gets no parcel and cannot place 1 order."
            ],
            "{fault}"
        );
    }
}

#[test]
fn a_cut_promises_no_retry_of_a_direct_call() {
    let trace = run(changed!(1, "queue=off", "~200ms.split.D"));
    let cut = FaultOrRepair::Split(vec![trace.node_by_code("D").expect("the dock")]);
    let text = story().fault_meaning(&trace, &cut, trace.last()).expect("a meaning");
    assert!(text.contains("calls do not cross this cut"), "{text}");
}

#[test]
fn a_wait_changes_a_row_only_beyond_the_tolerance() {
    let ben = |delay| {
        let card = SUBJECT.card(&format!("do=0.delay.S-B.2.{delay}&note=chapter.2"));
        card.rows.into_iter().find(|row| row.key == "Ben").expect("Ben’s row")
    };
    assert!(!ben("100ms").is_changed);
    assert!(ben("600ms").is_changed);
}
