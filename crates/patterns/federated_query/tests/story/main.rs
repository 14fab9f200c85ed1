//! Tests the chapters under other settings and faults, with oracles that read the untyped trace.

mod forecasts;

use federated_query::Federation;
use federated_query::guide::lesson;
use lesson::SceneOptions;
use lesson::draw::{Color, Room};
use lesson::link::Link;
use lesson::run::Trace;
use testing::stories::{Asked, CatalogEntry, Subject};

/// Returns the query of a chapter with these settings. In chapter 3, a fault starts with `~`.
macro_rules! changed {
    (1, $change:literal) => {
        concat!("centralised=on&replicas=1&", $change, "&note=chapter.1")
    };
    (2, $change:literal) => {
        concat!($change, "&note=chapter.2")
    };
    (3, $change:literal) => {
        concat!("freshness=3s&do=7.5s.crash.FB1", $change, "&note=chapter.3")
    };
}

const OTHER_RUNS: &[&str] = &[
    // Bounds between the points of the grid
    changed!(2, "freshness=1.63s"),
    changed!(2, "freshness=5.23s"),
    "freshness=6s&do=7.5s.crash.FB1&note=chapter.3",
    // A slow source that no query waits for
    changed!(1, "do=1s.slow.FB1.1"),
    // Settings from the drawer
    changed!(1, "sources=2"),
    changed!(1, "tick=10s"),
    changed!(1, "timeout=10ms"),
    changed!(2, "pushdown=off"),
    changed!(2, "formats=mixed"),
    changed!(2, "formats=changed"),
    changed!(2, "join=bind"),
    changed!(2, "cache=60s"),
    changed!(2, "moment=common"),
    changed!(2, "moment=common&freshness=1s"),
    changed!(2, "seed=15"),
    changed!(2, "timeout=10ms"),
    changed!(2, "replicas=1"),
    changed!(2, "replicas=3"),
    changed!(2, "sources=8"),
    changed!(2, "query=movers"),
    changed!(2, "workload=burst"),
    changed!(2, "workload=burst&asks=2"),
    changed!(2, "off=time-at-source"),
    changed!(2, "catalog=stale&client=3&join=bind&off=prove-first"),
    changed!(2, "off=sell-once&do=0.dup.M-FB1.1"),
    changed!(3, "&off=reject-old"),
    changed!(3, "&off=say-missing"),
    changed!(3, "&off=next-replica"),
    changed!(3, "&cache=60s"),
    // Faults
    changed!(1, "do=3s.crash.FB1"),
    changed!(1, "do=3s.crash.M"),
    changed!(1, "do=0.drop.FA1-E.1"),
    changed!(1, "do=3s.pause.E"),
    changed!(1, "do=0.drop.FB1-M.1"),
    changed!(2, "do=1s.crash.FA1"),
    changed!(2, "do=1s.crash.FA2"),
    changed!(2, "do=5s.crash.FB2"),
    changed!(3, "~1s.crash.FA2"),
    changed!(3, "~8s.crash.FA1~8s.crash.FA2"),
    changed!(1, "do=3s.crash.E~5s.restart.E"),
    changed!(1, "do=5s.split.FB1"),
    changed!(1, "do=5s.split.E"),
    changed!(2, "do=2.02s.crash.M~7s.restart.M"),
    changed!(2, "do=2.02s.crash.E"),
    changed!(2, "do=3s.crash.FB1"),
    changed!(2, "do=5s.crash.FB1"),
    changed!(2, "do=5s.pause.FB1"),
    changed!(2, "do=6s.pause.M~8s.resume.M"),
    changed!(2, "do=0.drop.FB1-FB2.5"),
    changed!(2, "do=0.delay.FB1-FB2.5.3s"),
    changed!(2, "do=1s.slow.FB2.1"),
    changed!(2, "timeout=2s&do=1s.slow.FA2.2"),
    changed!(2, "do=9s.cut.FA1-FA2"),
    changed!(2, "freshness=1s&do=9s.cut.E-FA1"),
    changed!(2, "do=1s.split.R1,R2"),
    changed!(2, "replicas=1&do=5s.crash.FB1"),
    changed!(2, "workload=burst&workers=1&work=100ms"),
    changed!(3, "~5s.crash.FB1"),
    changed!(1, "do=9s.split.M,E"),
    changed!(1, "do=7.3s.split.FA1"),
    changed!(2, "do=5s.split.FA1"),
    changed!(3, "~5s.crash.FB2"),
    changed!(2, "do=5600000us.split.M~6434657us.pause.R1"),
    changed!(2, "replicas=3&do=9s.crash.FA2"),
    changed!(2, "do=0.delay.P2-E.1.400ms"),
    changed!(2, "do=9s.split.M,E"),
    changed!(1, "do=0.delay.M-FB1.1.500ms"),
    // Message faults, and the causes that they lead to
    changed!(2, "do=0.drop.M-E.1"),
    changed!(2, "do=0.drop.M-FB1.1"),
    changed!(2, "do=0.drop.E-P2.1"),
    changed!(2, "do=0.dup.M-E.1"),
    changed!(2, "do=0.dup.E-P2.1"),
    changed!(2, "do=0.dup.P2-E.1"),
    changed!(2, "do=0.dup.FB1-FB2.2"),
    changed!(2, "do=0.dup.M-FB1.1"),
    changed!(3, "~0.drop.E-FB1.1"),
    changed!(2, "off=one-moment"),
    changed!(2, "off=next-replica&do=9s.crash.FA2"),
    changed!(2, "do=2.056723s.split.FA1,FA2"),
    changed!(2, "do=9s.split.P2,R2"),
    changed!(3, "~0.delay.M-FB1.1.3s"),
    "centralised=on&replicas=1&do=3.8s.crash.FB1~6.42568s.restart.FB1&note=chapter.1",
];

const SUBJECT: Subject = Subject {
    entry: || CatalogEntry::lazy::<Federation>(lesson),
    folder: env!("CARGO_MANIFEST_DIR"),
    other_runs: OTHER_RUNS,
    is_true,
    has_problem: |trace, _| {
        trace.records.iter().any(|it| it.text.contains("cannot get its update past the cut"))
    },
    forecasts: forecasts::ALL,
};

testing::story_tests!(SUBJECT);
testing::outage_tests!(SUBJECT);

fn is_true(asked: &Asked, option: &str) -> bool {
    let trace = asked.trace;
    if asked.question.contains("How long") {
        return is_wait(asked, option);
    }
    let message = trace.record(asked.decided).message.expect("the result");
    let computed = trace.messages[message as usize].send_event;
    let is_partial = says(trace, computed, "partial");
    let has_new_prices = has_new_prices(trace, computed);
    match option {
        "None, only an error" | "No result at all" => {
            count(trace, asked.decided, "receives-result") == 0
        }
        "A result without Feed B" | "A result marked as partial" => is_partial,
        "About $166" | "A result with the primary's price" => {
            !is_partial && has_new_prices == Some(true)
        }
        "Still $180.00" | "A full result with the old price" | "A full result with old prices" => {
            !is_partial && has_new_prices == Some(false)
        }
        _ => panic!("no oracle for {option}"),
    }
}

fn count(trace: &Trace, event: u32, fact: &str) -> usize {
    trace.record(event).notes.iter().filter(|note| note.fact_id == fact).count()
}

fn says(trace: &Trace, event: u32, words: &str) -> bool {
    trace.record(event).notes.iter().any(|note| note.text.contains(words))
}

fn is_wait(asked: &Asked, option: &str) -> bool {
    let Asked { trace, decided, .. } = *asked;
    let planned = (0..decided).rfind(|at| count(trace, *at, "plans") > 0).expect("a plan");
    let wait = trace.record(decided).time.since(trace.record(planned).time);
    let mut sent = (planned..decided).map(|at| count(trace, at, "sends"));
    match option {
        "As long as the slowest one takes" => sent.skip(1).all(|count| count == 0),
        "As long as all their times added up" => sent.all(|count| count <= 1),
        _ => option == format!("{:.0}\u{a0}ms", wait.as_ms()),
    }
}

/// Whether the last rows that the engine took from Feed B up to `event` left its primary after the
/// fall. Returns `None` if it took none.
fn has_new_prices(trace: &Trace, event: u32) -> Option<bool> {
    let fall = trace.records.iter().find(|it| it.text.contains("fall by 8%")).expect("the fall");
    let taken = (0..=event).filter(|at| count(trace, *at, "gets-rows") > 0);
    let mut rows = taken.filter_map(|at| trace.messages.get(trace.record(at).message? as usize));
    let last = rows.rfind(|it| trace.name(it.name.from).starts_with("Feed B"))?;
    Some(Some(last.name.from) == trace.node_by_code("FB1") && last.sent_at > fall.time)
}

fn run(query: &str) -> Trace {
    lesson().run(&Link::parse(&format!("federated-query?{query}")))
}

fn results(query: &str) -> Vec<String> {
    let outcomes = lesson().story().expect("a story").outcomes(&run(query));
    let requests =
        outcomes.into_iter().filter(|it| it.row.as_ref().is_some_and(|row| !row.is_final_state));
    requests.map(|outcome| outcome.result).collect()
}

#[test]
fn the_chapters_fit_where_the_bound_is_near_the_age_of_some_data() {
    let story = lesson().story().expect("a story");
    let ages = [0, 400, 800, 1_200, 1_600, 2_000, 5_200, 6_400, 7_600, 8_800];
    let bounds = ages.into_iter().flat_map(|age| [0, 20, 30, 60, 110].map(|more| age + more));
    for bound in bounds {
        for mode in ["execution=parallel", "execution=sequential", "centralised=on"] {
            for (chapter, script) in [(1, ""), (2, "&do=7.5s.crash.FB1")] {
                let query = format!("freshness={bound}ms&{mode}{script}");
                let telling = story.tell((chapter, None), &run(&query));
                assert!(telling.fits, "{query}");
                assert!(telling.parts.iter().all(|it| it.text.split(' ').count() <= 40), "{query}");
            }
        }
    }
}

#[test]
fn a_second_replica_helps_under_every_bound_for_which_it_is_advised() {
    for bound in ["2.3s", "3s", "7.6s"] {
        let script = "skip=2~6&do=2.8s.cut.FB1-FB2~8.2s.crash.FB1";
        let trace = run(&format!("freshness={bound}&replicas=3&{script}"));
        assert!(!(0..=trace.last()).any(|event| says(&trace, event, "partial")), "{bound}");
    }
}

#[test]
fn each_row_has_its_cell_and_names_its_cause() {
    for (query, subject, cell, cause) in [
        ("do=2.013271s.crash.R1", "The first query", "Correct", "no primary"),
        ("do=2.013271s.crash.R1", "Later queries", "Old Analytics data", "Analytics primary"),
        ("do=1s.crash.R2", "The first query", "Correct", "Analytics replica is down"),
        ("do=3s.crash.FB1", "The second query", "Old, cannot check", "not published"),
        ("do=5s.crash.FB1", "The third query", "Old prices", "primary is down"),
        ("do=5s.crash.FB2", "The sale", "As expected", "Feed B's primary"),
        (changed!(1, "do=0.drop.FA1-E.1"), "The first query", "Correct", "asks its source"),
        ("do=1s.split.P1,P2", "The first query", "Empty", "and Portfolio DB's primary"),
        ("off=time-at-source", "The second query", "Old, looks fresh", "time of the reply"),
        ("off=one-moment", "The second query", "Old, mix not noted", "Nobody compares"),
        (changed!(3, "&off=say-missing"), "The third query", "Partial, no warning", "no longer"),
        (changed!(3, "~0.delay.M-FB1.1.3s"), "The sale", "No sale", "delayed on its way"),
        ("do=0.hold.P2-E.1", "The first query", "Correct", "held back"),
        (changed!(1, "do=0.drop.E-M.1"), "The first query", "Old prices", "central copy"),
        (changed!(3, "&off=time-at-source"), "The first query", "Wrong age", "look newer"),
        ("do=1s.split.E", "The sale", "No sale", "is cut off"),
        ("do=1s.crash.FA1", "The third query", "Correct", "needs no primary"),
        ("do=1s.crash.FA2", "The third query", "Correct", "replica has the new prices"),
        ("do=3.8s.split.FB2,P2", "The second query", "Correct", "Portfolio DB's replica and"),
        (changed!(1, "do=7.3s.split.FA1"), "Later queries", "Work as usual", "every source"),
        (changed!(3, "~9s.split.P1,FA1"), "Later queries", "Without 3 sources", "Feed A's"),
        (
            changed!(3, "~8.8s.split.P2,R2"),
            "Later queries",
            "Partial, slow",
            "the Analytics replica",
        ),
        ("off=next-replica&do=9s.crash.FA2", "Later queries", "Without Feed A", "no other machine"),
        ("do=2.056723s.split.FA1,FA2", "The second query", "Partial, old prices", "Feed A's"),
        (changed!(3, "~7s.crash.FB2"), "The third query", "Without Feed B", "both time out"),
        (changed!(1, "do=47.624ms.crash.FB1"), "The third query", "Old, cannot check", "is down"),
        ("do=9s.cut.E-FA1", "Later queries", "Work as usual", "every source"),
        ("freshness=1s&do=9s.cut.E-FA1", "Later queries", "May lack Feed A", "too old"),
        (changed!(3, "~8.01s.split.FB1"), "The third query", "Without Feed B", "primary is down"),
        ("do=0.delay.E-P2.1.500ms", "The first query", "Correct", "was delayed"),
        ("do=905ms.crash.FB2~2905ms.restart.FB2", "The sale", "$1,976 less", "replica was down"),
        ("do=3s.pause.M", "The sale", "No sale", "paused"),
        (changed!(1, "do=7.22s.crash.FB1"), "Later queries", "Old Feed B data", "central copy"),
        (changed!(3, "~2s.split.E"), "The second query", "Without Feed B", "retry"),
        (changed!(3, "~2s.crash.FA1"), "The second query", "Without Feed A", "too old"),
    ] {
        let outcomes = lesson().story().expect("a story").outcomes(&run(query));
        let mut rows = outcomes.iter().filter_map(|it| Some((it.row.as_ref()?, &it.cause)));
        let (row, told) = rows.find(|(row, _)| row.subject == subject).expect(subject);
        assert_eq!(row.cell_text, cell, "{query}");
        assert!(told.contains(cause), "{query}: {told}");
    }
}

#[test]
fn the_close_up_marks_a_fault_outside_the_feed_that_it_follows() {
    let direction =
        SceneOptions { cues: vec![SceneOptions::CLOSE_UP_CUE, "feed"], ..SceneOptions::default() };
    for (query, key) in [
        ("do=9s.crash.R2", "replica-3-1"),
        ("do=9s.split.P1", "primary-0"),
        ("do=9s.split.M", "cut-query-track-1-0"),
        ("do=9s.crash.M", "bubble"),
        (changed!(1, "do=6.42568s.crash.E"), "bubble"),
        (changed!(1, "do=9s.crash.FA1"), "primary-1"),
    ] {
        let trace = run(query);
        let scene = view::stage::scene(&trace, trace.last(), Room::Wide, &direction).expect(query);
        let item = scene.items.iter().find(|item| item.key == key).expect(query);
        let mut shapes = item.children.iter().chain([item]).flat_map(|it| &it.shapes);
        assert!(shapes.any(|shape| shape.stroke == Some(Color::Bad)), "{query}");
    }
}

#[test]
fn the_screen_shows_the_latest_result_while_an_earlier_query_is_open() {
    let trace = run("do=0.drop.E-M.1");
    let second = (0..trace.last()).find(|at| says(&trace, *at, "Result 2 has"));
    let event = second.expect("the second result");
    let scene = view::stage::scene(&trace, event, Room::Wide, &SceneOptions::default());
    let items = scene.expect("a scene").items;
    let screen = items.iter().find(|item| item.key == "screen").expect("the screen");
    assert!(screen.children.iter().any(|item| item.key == "total"));
}

#[test]
fn a_fault_changes_the_outcomes_only_if_the_manager_notices_it() {
    assert_eq!(results("do=1s.crash.R1"), results(""));
    for (fault, is_changed) in [
        ("1s.crash.R1", false),
        ("1s.crash.R2", true),
        ("0.delay.P2-E.1.50ms", false),
        ("0.delay.P2-E.1.400ms", true),
    ] {
        let card = SUBJECT.card(&format!("do={fault}&note=chapter.2"));
        let row = card.rows.iter().find(|row| row.subject == "The first query").expect(fault);
        assert_eq!(row.is_changed, is_changed, "{fault}");
        assert_eq!(row.now.starts_with("Correct after"), is_changed, "{fault}");
    }
}

#[test]
fn a_request_that_never_ends_has_an_outcome() {
    for fault in ["do=3s.crash.M", "do=3s.pause.M", "do=3s.crash.E", "do=7s.pause.FB1"] {
        assert_eq!(results(fault).len(), results("").len(), "{fault}");
    }
}

/// Returns the adaptive story's parts about results with old prices, each with its event.
fn old_prices(trace: &Trace) -> Vec<(u32, &str)> {
    let parts = trace.parts.iter().filter(|it| it.text.contains("before the sudden change"));
    parts.filter_map(|part| Some((part.trigger_event?, part.text.as_str()))).collect()
}

#[test]
fn the_adaptive_story_blames_only_a_feed_that_the_result_depends_on() {
    for query in ["centralised=on&freshness=1s&seed=15", "freshness=60s&seed=15"] {
        let trace = run(query);
        assert!(!old_prices(&trace)[0].1.contains('$'), "{query}");
        assert!(
            trace.parts.iter().all(|it| it.name != "within-bound" || it.trigger_event.is_none())
        );
    }
    assert!(old_prices(&run("centralised=on"))[0].1.contains('$'));
}

#[test]
fn the_adaptive_story_tells_a_stale_result_after_a_crash_or_a_sale() {
    let crashes = ["freshness=60s&do=7.5s.crash.FB1", "query=sectors&do=7s.crash.FB1"];
    for query in crashes.into_iter().chain(["centralised=on"]) {
        let trace = run(query);
        let last = (0..=trace.last()).rfind(|at| count(&trace, *at, "has-result") > 0);
        assert_eq!(old_prices(&trace).last().map(|(event, _)| *event), last, "{query}");
    }
}
