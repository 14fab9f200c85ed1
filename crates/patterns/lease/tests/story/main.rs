//! Tests the chapters under other settings and faults, with oracles that read the untyped trace.

mod cards;
mod forecasts;

use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::trace::{Record, VerdictStatus};
use testing::stories::{Asked, CatalogEntry, Subject};
use testing::story_oracles::queries::select;

/// Returns the query of chapter 1 with these settings or faults.
macro_rules! unleased {
    ($change:literal) => {
        concat!($change, "&coordination=none&latency=constant&skip=4~5~6&note=chapter.1")
    };
}

/// Returns the query of chapter 3 with these settings and faults.
macro_rules! paused {
    ($settings:literal $(, $faults:literal)?) => {
        concat!(
            $settings,
            "&latency=constant&skip=all&do=1s.update.A.95~1.01s.pause.A~6s.update.B.96~\
             6.5s.read.T2.B~8s.resume.A~8.5s.read.T1.A~8.7s.read.T2.B",
            $($faults,)?
            "&note=chapter.3"
        )
    };
}

const OTHER_RUNS: &[&str] = &[
    // The pattern, switched on in its first chapter
    "chapter=1&coordination=lease",
    // Values between the grid's points
    "skew=-10%&note=chapter.2",
    "skew=-34%&note=chapter.2",
    "deadline=5s&skew=-1%&skip=all&do=1s.update.A.95~1.5s.read.T1.A~1.75s.read.T2.B~\
     2.5s.update.B.97~3.536s.cut.A-L~7.141s.update.B.96~7.191s.read.T1.A&note=chapter.2",
    // A holder that needs a new lease after a restart
    "do=1.5s.crash.A~1.6s.restart.A&note=chapter.2",
    // A stored link, in which the slow holder crashes
    "skew=-50%&note=chapter.2",
    // Settings from the drawer
    unleased!("nodes=4"),
    "coordinator=replicated&note=chapter.2",
    "nodes=5&note=chapter.2",
    "off=margin&note=chapter.2",
    "off=step-down&note=chapter.2",
    "off=own-clock&note=chapter.2",
    "off=count-from-request&note=chapter.2",
    "off=growing-token&note=chapter.2",
    "off=show-new-token&note=chapter.2",
    "off=check-first&note=chapter.2",
    "off=one-at-a-time&note=chapter.2",
    paused!("coordinator=replicated"),
    paused!("off=check-first"),
    paused!("off=step-down"),
    paused!("off=reject-lower"),
    "deadline=100ms&retry=80ms&delay=60ms&latency=constant&note=chapter.2",
    "renew=5s&deadline=1.01s&note=chapter.2",
    "renew=4s&note=chapter.2",
    "renew=4s&retry=2s&do=0.drop.A-L.2&note=chapter.2",
    "retry=2s&do=0.drop.A-L.2&note=chapter.2",
    paused!("work=0"),
    paused!("work=0", "~0.delay.A-S.2.7s"),
    // Faults
    unleased!("do=0.delay.T1-A.1.448ms"),
    unleased!("do=0.drop.A-S.1"),
    unleased!("do=0.crash.A"),
    unleased!("do=0.pause.T2"),
    unleased!("do=0.split.B"),
    unleased!("do=0.split.S"),
    unleased!("do=0.delay.B-T2.1.2s"),
    "do=0.drop.S-A.2&note=chapter.2",
    "do=1.9s.crash.L~3s.restart.L&note=chapter.2",
    "do=6s.crash.L&note=chapter.2",
    "do=6s.clock.L.0,150%&note=chapter.2",
    "do=0.crash.T1&note=chapter.2",
    "do=0.crash.S&note=chapter.2",
    "do=0.crash.B&note=chapter.2",
    "do=0.split.L&note=chapter.2",
    "do=1.5s.crash.A~2s.restart.A&note=chapter.2",
    "do=900ms.pause.A~1.2s.resume.A&note=chapter.2",
    "do=0.pause.T1~2s.resume.T1&note=chapter.2",
    "do=0.drop.A-L.1&note=chapter.2",
    "do=0.crash.L~100ms.restart.L&note=chapter.2",
    "do=0.hold.L-A.1~0.hold.L-A.2~0.hold.L-A.3&note=chapter.2",
    "coordinator=replicated&do=1s.crash.L1&note=chapter.2",
    paused!("", "~2s.crash.B"),
    paused!("", "~0.split.L"),
    paused!("", "~0.split.A"),
    paused!("", "~6.54s.crash.S"),
    "do=9.056739s.split.T2&note=chapter.2",
    "do=0.split.S&note=chapter.2",
    "do=1.5s.cut.A-L~1.6s.clock.L.0,400%&note=chapter.2",
    "do=1.5s.cut.L-A&note=chapter.2",
    "do=8884ms.cut.L-B~10084ms.heal&note=chapter.2",
    // Message faults
    "do=0.drop.A-S.1&note=chapter.2",
    "do=0.drop.L-B.3&note=chapter.2",
    "do=0.drop.A-L.2&note=chapter.2",
    "do=0.drop.L-A.2&note=chapter.2",
    "do=0.dup.T1-A.1&note=chapter.2",
    "do=0.dup.A-S.1&note=chapter.2",
    "do=0.dup.A-S.2&note=chapter.2",
    "do=0.dup.A-L.1&note=chapter.2",
    "do=0.dup.L-B.3&note=chapter.2",
    "coordinator=replicated&do=0.drop.A-L1.1&note=chapter.2",
];

const SUBJECT: Subject = Subject {
    entry: || CatalogEntry::lazy::<lease::Lease>(lease::guide::lesson),
    folder: env!("CARGO_MANIFEST_DIR"),
    other_runs: OTHER_RUNS,
    is_true,
    has_problem: |_, further_run| panic!("no oracle for {further_run}"),
    forecasts: forecasts::ALL,
};

testing::story_tests!(SUBJECT);
testing::outage_tests!(SUBJECT);

fn is_true(asked: &Asked, option: &str) -> bool {
    match asked.part {
        "first-trader" => next(asked, "T2", "trades").is_some_and(|it| it.text.contains(option)),
        "holder-crashes" | "holder-crashes-2" => is_true_of_takeover(asked, option),
        "old-holder" => {
            let arrival = select(asked.trace, "gets=WRITE with=$95").find(|at| *at >= asked.event);
            let arrival = asked.trace.record(arrival.expect("the late write"));
            let is_accepted = has_fact(arrival, "accepts");
            option.starts_with(if is_accepted { "Accept it" } else { "Reject it" })
        }
        _ if asked.question.contains("restarted node") => {
            let is_denied =
                select(asked.trace, "gets=REJECT from=coordinator").any(|at| at == asked.decided);
            option.contains("rejected") == is_denied
        }
        part => panic!("no oracle for the question of {part}"),
    }
}

fn is_true_of_takeover(asked: &Asked, option: &str) -> bool {
    let holds = next(asked, "B", "holds").expect("a takeover");
    let grant = holds.cause.expect("the grant");
    let trace = asked.trace;
    let crash = select(trace, "crashes at=A").rfind(|at| *at <= asked.event).expect("a crash");
    let wait_ms = holds.time.since(trace.record(crash).time).as_ms();
    let meanwhile =
        |selector| select(trace, selector).any(|at| (asked.event..=grant).contains(&at));
    match option {
        "Right after the crash" => wait_ms < 100.0,
        "About 4\u{a0}s after the crash" => (3_500.0..4_500.0).contains(&wait_ms),
        "When the old lease expires" => meanwhile("fact=expired"),
        "Only after Node A restarts" => meanwhile("fault=restart at=A"),
        _ => panic!("no oracle for {option}"),
    }
}

fn next<'t>(asked: &Asked<'t>, node: &str, fact: &str) -> Option<&'t Record> {
    let mut later = asked.trace.records[asked.event as usize..].iter();
    later.find(|it| it.node == asked.trace.node_by_code(node) && has_fact(it, fact))
}

fn has_fact(record: &Record, fact: &str) -> bool {
    record.notes.iter().any(|note| note.fact_id == fact)
}

fn link(query: &str) -> Link {
    Link::parse(&format!("lease?{query}"))
}

/// Runs the chapter with this index under `settings`, with the script that they need.
fn scripted(index: usize, settings: &str) -> Trace {
    let lesson = lease::guide::lesson();
    let story = lesson.story().expect("a story");
    let mut changed = link(&format!("{settings}&{}", story.chapters()[index].query));
    let values = lesson.params().resolve(&changed.params).0;
    if let Some(script) = &story.scripts_for_settings((index, None), &values)[0] {
        changed = Link { params: changed.params, ..link(script) };
    }
    let trace = lesson.run(&changed);
    assert!(story.tell((index, None), &trace).fits, "{changed}");
    trace
}

fn breaks(trace: &Trace, guarantee: &str) -> bool {
    let verdict = trace.verdicts.iter().find(|it| it.name == guarantee).expect(guarantee);
    matches!(verdict.status, VerdictStatus::Broken(..))
}

/// The shared grid has no negative drift but the largest.
#[test]
fn a_slow_clock_misleads_a_trader_only_beyond_the_margin() {
    for (lease, deadline) in [(500, 330), (500, 500), (5_000, 3_300), (60_000, 54_000)] {
        for slow in 0..=50 {
            let settings = format!("lease={lease}ms&deadline={deadline}ms&skew={}%", -slow);
            let trace = scripted(1, &settings);
            let excess_ms = deadline * 100 / (100 - slow) - lease;
            // A shorter excess may end during the takeover.
            if !(1..=200).contains(&excess_ms) {
                assert_eq!(breaks(&trace, "one"), excess_ms > 0, "{settings}");
                assert_eq!(breaks(&trace, "fresh"), excess_ms > 0, "{settings}");
            }
            assert!(!breaks(&scripted(2, &settings), "order"), "{settings}");
            assert!(
                breaks(&scripted(2, &format!("{settings}&fencing=off")), "order"),
                "{settings}"
            );
        }
    }
}

#[test]
fn the_adaptive_ending_calls_only_the_older_price_outdated() {
    let trace = lease::guide::lesson().run(&link(paused!("fencing=off")));
    let ending = &trace.parts.iter().find(|part| part.name == "ending").expect("an ending").text;
    assert!(ending.contains("outdated price, $95") && !ending.contains("price, $96"), "{ending}");
}

#[test]
fn a_trade_at_another_price_names_the_fault_behind_it() {
    let story = lease::guide::lesson().story().expect("a story");
    for (query, subject, cause) in [
        ("do=0.drop.A-S.2", "Trader 1’s first trade", "to the store was lost"),
        ("do=0.split.L", "Trader 2’s first trade", "cut off from the coordinator"),
        ("do=133.208ms.split.A,L", "Trader 2’s second trade", "cut off from the store"),
        ("off=one-at-a-time", "Trader 1 at Node A", "a newer lease"),
        (paused!("off=reject-lower"), "Trader 2’s second trade", "accepted a late write"),
    ] {
        let all = story.outcomes(&lease::guide::lesson().run(&link(query)));
        let trade = all.iter().find(|it| it.row.as_ref().unwrap().subject == subject);
        assert!(trade.expect(subject).cause.contains(cause), "{query}");
    }
}

#[test]
fn a_row_names_the_result_of_a_fault_and_its_cause() {
    let story = lease::guide::lesson().story().expect("a story");
    for (query, key, cell, cause) in [
        ("do=9.056739s.split.T2", "trading", "On 1 of 4 routes", "Trader 2 is cut off"),
        (unleased!("do=0.split.B"), "trading", "On 2 of 4 routes", "from both traders"),
        ("do=9.602688s.crash.T1", "trading", "On 1 of 4 routes", "computer is down"),
        (paused!("", "~0.drop.A-L.1"), "holder", "Node B", "was lost"),
        (paused!("off=step-down"), "overlap", "Two", "ignores its deadline"),
        ("off=one-at-a-time", "Node A: set the price to $95 1", "Store rejects it", "Every node"),
        (unleased!("do=1.54s.crash.S"), "saving", "At 0 of 2 nodes", "the store is down"),
        (unleased!("do=0.split.S"), "saving", "At 0 of 2 nodes", "A and B are cut off"),
        (paused!("", "~0.split.L"), "holder", "None", "cut off from the coordinator"),
        (paused!("", "~8s.crash.B"), "holder", "Node A", "lease of Node B has expired"),
        (unleased!("do=0.cut.S-A"), "saving", "At 2 of 2 nodes", "reach the store"),
        (unleased!("do=0.cut.A-T1"), "trading", "On 3 of 4 routes", "messages from Node A"),
        ("do=1030ms.crash.A", "Node A: set the price to $95 1", "Saved", "lease"),
        ("do=1.5s.pause.A", "holder", "Node B", "Node A was paused"),
        ("do=3s.pause.A", "holder", "Node B", "Node A was paused"),
        ("do=4275ms.pause.A", "holder", "Node B", "Node A is down"),
        (paused!("", "~8s.crash.A"), "Node A: set the price to $95 1", "Store rejects it", "pause"),
        ("do=1.5s.split.A", "holder", "Node B", "Node A is cut off"),
        ("do=0.split.S", "trading", "On 0 of 4 routes", "from the store"),
        ("do=9602.688ms.crash.L", "holder", "None", "The coordinator is down"),
        ("do=0.split.S", "Node A: set the price to $95 1", "Not saved", "cut off from the store"),
        (paused!("", "~2s.crash.B"), "Node A: set the price to $95 1", "Saved", "no higher token"),
    ] {
        let all = story.outcomes(&lease::guide::lesson().run(&link(query)));
        let outcome = all.iter().find(|it| it.row.as_ref().unwrap().key == key).expect(key);
        assert_eq!(outcome.row.as_ref().unwrap().cell_text, cell, "{query}");
        assert!(outcome.cause.contains(cause), "{query}: {}", outcome.cause);
    }
}
