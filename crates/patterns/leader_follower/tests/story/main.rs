//! Tests the chapters under other settings and faults, with oracles that read the untyped trace.

mod forecasts;

use leader_follower::{LeaderFollower, guide};
use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::trace::{EventNote, VerdictStatus};
use testing::stories::{Asked, CatalogEntry, Subject};
use testing::story_oracles::queries::select;

/// Returns the query of chapter 3, or of its further run `copy`, with these settings and faults.
macro_rules! changed {
    (3, $settings:literal, $faults:literal) => {
        concat!(
            "latency=constant&note=chapter.3&skip=all&do=100ms.save.Ana.elm~240ms.cut.A-B,C~",
            "250ms.crash.A~350ms.failover.M~600ms.reload.Ana.C~700ms.heal~700ms.restart.A",
            $faults,
            $settings
        )
    };
    (copy, $settings:literal, $faults:literal) => {
        concat!(
            "replication=semi&latency=constant&note=chapter.3.7&skip=all&do=0.drop.A-B.1~",
            "100ms.save.Ana.elm~350ms.crash.A~400ms.failover.M~750ms.reload.Ana.B",
            $faults,
            $settings
        )
    };
}

const OTHER_RUNS: &[&str] = &[
    // Lags between the points of the grid
    "replication=semi&lag=245ms&note=chapter.2",
    "replication=semi&lag=305ms&note=chapter.2",
    "replication=sync&reads=leader&lag=150ms&note=chapter.2",
    // Settings from the drawer
    "reads=any&nodes=2&note=chapter.1",
    "reads=any&nodes=5&note=chapter.1",
    "reads=leader&note=chapter.1",
    "reads=session&note=chapter.1",
    "reads=any&replication=sync&note=chapter.1",
    "nodes=2&note=chapter.2",
    "nodes=5&note=chapter.2",
    "off=remember-write&note=chapter.2",
    "off=remember-read&note=chapter.2",
    "off=wait-for-position&note=chapter.2",
    "workload=writes&note=chapter.2",
    changed!(3, "&nodes=5", ""),
    changed!(3, "&off=remember-write", ""),
    changed!(3, "&off=fence", ""),
    changed!(3, "&off=resend", ""),
    changed!(3, "&off=promote-newest", ""),
    changed!(copy, "&nodes=5", ""),
    changed!(copy, "&off=promote-newest", ""),
    changed!(copy, "&off=wait-for-acks", ""),
    changed!(copy, "&timeout=100ms", ""),
    "replication=sync&nodes=2&latency=constant&skip=all&note=chapter.3.7\
     &do=100ms.save.Ana.elm~350ms.crash.A~400ms.failover.M~750ms.reload.Ana.B",
    "timeout=100ms&note=chapter.2",
    // Faults
    changed!(3, "&replication=sync&lag=100ms", "~0.drop.C-A.1"),
    changed!(3, "", "~0.delay.A-B.1.1s"),
    "do=0.drop.Ana-A.1&note=chapter.2",
    "do=0.drop.A-B.1&note=chapter.2",
    "do=0.drop.C-Ana.1&note=chapter.2",
    "do=0.delay.C-Ana.1.3s&note=chapter.2",
    "do=0.delay.B-Ben.1.100ms&note=chapter.2",
    "do=0.crash.C&note=chapter.2",
    "do=550ms.crash.C&note=chapter.2",
    "do=450ms.crash.Ana~500ms.restart.Ana&note=chapter.2",
    "do=0.pause.Ben&note=chapter.2",
    "do=0.split.Ben&note=chapter.2",
    changed!(3, "", "~0.crash.M"),
    changed!(3, "", "~0.drop.M-B.1"),
    changed!(3, "", "~0.drop.M-B.2"),
    changed!(3, "", "~0.drop.A-Ana.1"),
    changed!(3, "", "~0.delay.M-A.1.500ms"),
    changed!(copy, "", "~0.drop.C-A.1"),
    "do=365.013ms.crash.A&note=chapter.2",
    "do=0.crash.B&note=chapter.2",
    "do=0.crash.B~1s.restart.B&note=chapter.2",
    "do=0.pause.C~1.5s.resume.C&note=chapter.2",
    "replication=sync&do=0.split.C&note=chapter.2",
    "do=0.crash.Ana&note=chapter.2",
    "off=resend&do=0.drop.A-B.1&note=chapter.2",
    "reads=leader&do=405ms.failover.M&note=chapter.2",
    "do=1s.failover.M~1.005s.crash.M&note=chapter.2",
    "do=425ms.pause.Ana&note=chapter.2",
    "lag=964ms&off=resend&timeout=2105ms&note=chapter.2",
    "do=475ms.reload.Ben.B&note=chapter.2",
    changed!(3, "", "~0.crash.B"),
    changed!(3, "", "~375ms.crash.B"),
    changed!(3, "", "~0.crash.A"),
    changed!(3, "", "~0.split.Ana,Ben"),
    changed!(3, "", "~0.split.Ana,B"),
    changed!(3, "", "~0.split.M"),
    "do=120ms.split.A&note=chapter.2",
    "do=120ms.split.M&note=chapter.2",
    "do=0.cut.A-Ana&note=chapter.2",
    "do=0.cut.A-Ben&note=chapter.2",
    "do=0.cut.B-A&note=chapter.2",
    "do=0.delay.A-Ana.1.50ms&note=chapter.2",
    "do=0.cut.M-A,C~1s.failover.M&note=chapter.2",
    // Faults of single messages
    "do=0.hold.Ana-A.1&note=chapter.2",
    "do=0.delay.C-Ana.1.1s&note=chapter.2",
    "do=0.dup.Ana-A.1&note=chapter.2",
    "do=0.dup.Ana-C.1&note=chapter.2",
    "do=0.dup.A-B.1&note=chapter.2",
    "do=0.dup.B-A.1&note=chapter.2",
    "do=0.drop.B-A.1&note=chapter.2",
    "do=0.delay.Ana-C.1.207ms&note=chapter.2",
    "do=0.drop.B-Ben.1&note=chapter.2",
    "do=110ms.delay.A-C.1.207ms&note=chapter.2",
    changed!(3, "", "~0.dup.M-B.1"),
    changed!(3, "", "~0.dup.M-B.2"),
    changed!(3, "", "~0.drop.M-Ana.1"),
    changed!(3, "", "~0.drop.M-A.1"),
    changed!(3, "", "~350ms.delay.M-C.1.531ms"),
];

const SUBJECT: Subject = Subject {
    entry: || CatalogEntry::lazy::<LeaderFollower>(guide::lesson),
    folder: env!("CARGO_MANIFEST_DIR"),
    other_runs: OTHER_RUNS,
    is_true,
    has_problem,
    forecasts: forecasts::ALL,
};

testing::story_tests!(SUBJECT);

fn is_true(asked: &Asked, option: &str) -> bool {
    let trace = asked.trace;
    let page = anas_note(trace, "shown").map(|(_, note)| note.text.as_str());
    let sees = |street: &str| page.is_some_and(|text| text.contains(street));
    let is_saved = anas_note(trace, "confirmed").is_some_and(|(event, _)| event <= asked.event);
    let deciding = trace.record(asked.decided);
    match option {
        "Always Elm St" | "Yes, her read waits for it" => sees("Elm"),
        "An error" => page.is_none(),
        "Either address, depending on the node" => is_saved && sees("Oak"),
        "It compares its position with her session" => {
            select(trace, "gets=Read from=Ana fact=holds-read").any(|at| at == asked.decided)
                && deciding.notes.iter().any(|note| note.text.contains("reaches position 2"))
        }
        "It checks how long ago she saved" => false,
        "It asks the leader" => !deciding.sent.is_empty(),
        "No" => is_saved && sees("Oak") && loses_a_change(trace),
        "Yes, once Node A returns" => sees("Oak") && !loses_a_change(trace),
        _ => panic!("no oracle for “{option}”"),
    }
}

fn has_problem(trace: &Trace, further_run: &str) -> bool {
    match further_run {
        "second-copy" => loses_a_change(trace),
        // This run is no remedy. It looks closer at a leader that is cut off.
        "consistent-or-available" => select(trace, "fault=split/cut").next().is_some(),
        _ => panic!("no oracle for {further_run}"),
    }
}

fn anas_note<'t>(trace: &'t Trace, fact: &str) -> Option<(u32, &'t EventNote)> {
    let is_wanted =
        |it: &&EventNote| it.fact_id == fact && Some(it.node) == trace.node_by_code("Ana");
    (0..).zip(&trace.records).find_map(|(at, it)| Some((at, it.notes.iter().find(is_wanted)?)))
}

fn loses_a_change(trace: &Trace) -> bool {
    let durable = trace.verdicts.iter().find(|it| it.name == "durable").expect("a guarantee");
    matches!(durable.status, VerdictStatus::Broken(..))
}

fn run(query: &str) -> Trace {
    guide::lesson().run(&Link::parse(&format!("leader-follower?{query}")))
}

fn results(query: &str) -> Vec<String> {
    let outcomes = guide::lesson().story().expect("a story").outcomes(&run(query));
    outcomes.into_iter().map(|outcome| outcome.result).collect()
}

#[test]
fn a_second_copy_is_offered_only_after_a_loss() {
    let story = guide::lesson().story().expect("a story");
    let offers =
        |query| story.tell((2, None), &run(query)).offered_run_ids.contains(&"second-copy");
    assert!(offers(changed!(3, "&reads=leader", "")));
    assert!(!offers(changed!(3, "&lag=100ms", "")));
    assert!(!offers(changed!(3, "&replication=semi", "")));
}

#[test]
fn a_fault_changes_the_outcomes_only_if_a_user_notices_it() {
    assert_eq!(results("do=0.crash.M"), results(""));
    assert_eq!(results("do=0.drop.B-A.1"), results(""));
    assert_ne!(results("do=0.drop.C-Ana.1"), results(""));
}

#[test]
fn a_request_that_no_app_sends_has_an_outcome() {
    for fault in ["do=0.crash.Ana", "do=0.pause.Ana", "do=500ms.crash.Ben"] {
        assert_eq!(results(fault).len(), results("").len(), "{fault}");
    }
}

#[test]
fn the_chapters_fit_where_a_copy_coincides_with_another_event() {
    let story = guide::lesson().story().expect("a story");
    let limit = story.chapters()[2];
    let (_, second_copy) = limit.parts[6].run_buttons[0];
    let places = [
        ((1, None), ""),
        ((2, None), limit.query),
        ((2, Some("second-copy")), second_copy.trim_start_matches("replication=semi&")),
    ];
    let lags = (110..=340).chain(580..=600).chain(780..=930);
    for lag in lags.filter(|lag| lag % effort::by_level(30, 10, 2) == 0) {
        for replication in ["async", "semi", "sync"] {
            for reads in ["session", "any", "leader"] {
                for (place, own) in places {
                    let query =
                        format!("lag={lag}ms&replication={replication}&reads={reads}&{own}");
                    let telling = story.tell(place, &run(&query));
                    assert!(telling.fits, "{query}");
                    for part in telling.parts {
                        assert!(part.text.split(' ').count() <= 40, "{query}: {}", part.text);
                    }
                }
            }
        }
    }
}

#[test]
fn a_fault_does_not_hide_the_scripted_crash_or_the_end_of_a_wait() {
    let story = guide::lesson().story().expect("a story");
    for (chapter, query, words) in [
        (2, changed!(3, "", "~0.split.Ana,Ben"), "lost its network and crashed"),
        (1, "do=430ms.crash.Ben", "sees her own change"),
    ] {
        let parts = story.tell((chapter, None), &run(query)).parts;
        assert!(parts.iter().any(|part| part.text.contains(words)), "{query}");
    }
}

#[test]
fn a_row_names_the_result_of_a_fault_and_its_cause() {
    let story = guide::lesson().story().expect("a story");
    for (query, key, cell, cause) in [
        (changed!(3, "", "~310ms.crash.C"), "Ana: save Elm St 1", "Saved", "Node C is down"),
        (changed!(3, "", "~0.crash.B"), "Ana: save Elm St 1", "Saved", "and Node A was down"),
        (changed!(3, "", "~0.crash.C"), "Ana: save Elm St 1", "Saved", "gets too few"),
        (
            "do=0.crash.A~0.crash.B~10ms.failover.M",
            "Failover manager: start a failover 1",
            "Does not finish",
            "gets too few",
        ),
        (changed!(3, "", "~0.split.M"), "Ana: save Elm St 1", "Saved", "from Nodes A, B and C"),
        ("do=110ms.hold.A-B.1", "Ben: reload at Node B 1", "Oak St (stale)", "held back"),
        ("do=0.drop.B-Ben.1", "Ben: reload at Node C 1", "Oak St (stale)", "got no page"),
        ("reads=any&do=0.delay.Ana-C.1.207ms", "Ana: reload at Node C 1", "Elm St", "delayed"),
        (changed!(3, "", "~0.drop.M-Ana.1"), "saving", "Ana’s goes astray", "was lost"),
        (changed!(3, "", "~0.drop.M-B.2"), "Ana: reload at Node C 1", "No answer", "no leader"),
        (changed!(3, "", "~0.crash.M"), "Ana: reload at Node C 1", "Elm St", "No follower"),
        ("do=0.drop.A-Ana.1", "Ana: reload at Node C 1", "Oak St", "was lost"),
        ("replication=semi&do=0.drop.A-B.1", "Ben: reload at Node B 1", "Oak St", "was lost"),
        ("do=0.drop.Ana-A.1", "Ben: reload at Node B 1", "Oak St", "was lost"),
        ("do=0.crash.C", "Ana: reload at Node C 1", "No answer", "never arrives"),
        ("do=0.hold.Ana-A.1", "Ana: save Elm St 1", "No answer", "not handled in time"),
        ("do=120ms.split.A", "saving", "Not possible", "cut off from Node A"),
        ("do=0.cut.B-A", "sync", "2 of 2", "from Node B to Node A"),
        ("do=0.cut.A-B", "sync", "1 of 2", "from Node A to Node B"),
        ("do=0.cut.A-Ben", "saving", "Ben’s unconfirmed", "a cut blocks"),
        ("do=620ms.crash.B", "sync", "1 of 2", "no further changes"),
        ("do=365.013ms.crash.A", "saving", "Not possible", "Node A is down"),
        ("do=0.crash.B", "Ben: reload at Node C 1", "Oak St (stale)", "session"),
        ("do=0.pause.Ana", "Ana: save Elm St 1", "Not sent", "paused"),
        (changed!(3, "", "~0.crash.M"), "Ana: save Elm St 1", "Saved", "No new leader"),
    ] {
        let all = story.outcomes(&run(query));
        let outcome = all.iter().find(|it| it.row.as_ref().unwrap().key == key).expect(key);
        assert_eq!(outcome.row.as_ref().unwrap().cell_text, cell, "{query}");
        assert!(outcome.cause.contains(cause), "{query}: {}", outcome.cause);
    }
}

#[test]
fn a_save_that_waits_for_the_slow_follower_names_the_crash_of_the_fast_one() {
    let card = SUBJECT.card("replication=semi&do=0.crash.B&note=chapter.2");
    let save = card.rows.iter().find(|row| row.subject == "Ana’s save").expect("a save");
    assert!(save.cause.contains("Node B is down"), "{}", save.cause);
}

#[test]
fn bens_pages_do_not_imply_a_confirmation_that_never_comes() {
    let story = guide::lesson().story().expect("a story");
    let parts = story.tell((0, None), &run("reads=any&do=0.cut.A-Ana,B,C")).parts;
    assert!(parts.iter().any(|part| part.text.contains("had not been told")));
}
