//! Tests the chapters under other settings and faults, with oracles that read the untyped trace.

mod forecasts;

use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::trace::Record;
use state_machine_replication::{Raft, guide};
use testing::stories::{Asked, CatalogEntry, Subject};
use testing::story_oracles::queries::select;

/// Returns the query of chapter 1 or 3, or of the further run, with these settings and faults.
macro_rules! changed {
    (1, $settings:literal, $faults:literal) => {
        concat!(
            "replication=none&nodes=2&latency=constant&skip=all&note=chapter.1",
            $settings,
            "&do=100ms.reading.S1.temperature.71~200ms.alert.S1~400ms.read.OP",
            $faults
        )
    };
    (3, $settings:literal, $faults:literal) => {
        concat!(
            "latency=constant&skip=all&note=chapter.3",
            $settings,
            "&do=320ms.reading.S1.temperature.71~400ms.split.B,C,S1.A,D,E,S2,ES,DB,OP~\
             420ms.alert.S1~900ms.reading.S2.vibration.5~1.3s.heal",
            $faults
        )
    };
    (retry, $settings:literal) => {
        concat!(
            "latency=constant&skip=all&note=chapter.3.9",
            $settings,
            "&do=0.drop.C-S1.1~400ms.split.A,E.B,C,D,S1,S2,ES,DB,OP~420ms.alert.S1"
        )
    };
}

const OTHER_RUNS: &[&str] = &[
    // The pattern, switched on in its first chapter
    "chapter=1&replication=raft",
    // A sensor to which no node listens
    "replication=none&nodes=1&do=900ms.reading.S2.vibration.5&skip=all&note=chapter.3",
    // Settings from the drawer
    changed!(1, "&sensors=1", ""),
    "standby=1&note=chapter.2",
    "standby=3&note=chapter.2",
    "sensors=1&note=chapter.2",
    "snapshot=1&note=chapter.2",
    "workload=idle&nodes=1&heartbeat=1ms&do=100s.crash.DB&note=chapter.2",
    "delay=9.6ms&note=chapter.2",
    "delay=200ms&note=chapter.2",
    "workload=idle&note=chapter.2",
    "workload=idle&replication=none&note=chapter.2",
    "workload=steady&replication=none&note=chapter.2",
    "off=random-timeout&note=chapter.2",
    "off=empty-entry&note=chapter.2",
    "off=compare-logs&note=chapter.2",
    "off=committed-only&note=chapter.2",
    "off=disk-first&note=chapter.2",
    "off=entry-before&note=chapter.2",
    changed!(3, "&off=committed-only", ""),
    changed!(3, "&check_quorum=off", ""),
    changed!(3, "&seed=2", ""),
    changed!(retry, "&off=apply-once"),
    // Faults
    "do=350ms.crash.A~350ms.crash.B&note=chapter.2",
    changed!(1, "", "~300ms.crash.A"),
    changed!(1, "", "~0.drop.S1-A.1"),
    changed!(1, "", "~0.crash.S1"),
    changed!(1, "", "~405ms.crash.OP"),
    "do=0.crash.OP&note=chapter.2",
    "do=0.drop.A-C.2~0.drop.B-C.2~0.drop.D-C.2&note=chapter.2",
    "do=300ms.crash.B&note=chapter.2",
    "do=230ms.crash.A&note=chapter.2",
    "do=500ms.split.S1&note=chapter.2",
    "do=600ms.split.E&note=chapter.2",
    "do=450ms.pause.C&note=chapter.2",
    changed!(3, "", "~1.152765s.crash.D~1.550831s.restart.D"),
    changed!(3, "", "~0.crash.C"),
    changed!(3, "", "~848.289ms.split.S2"),
    changed!(3, "", "~390ms.crash.C"),
    changed!(3, "", "~450ms.crash.D"),
    changed!(3, "", "~0.drop.C-S1.1"),
    changed!(1, "", "~108ms.split.A,ES"),
    changed!(1, "", "~0.crash.DB~0.crash.ES"),
    changed!(1, "", "~150ms.pause.A~350ms.resume.A"),
    changed!(1, "", "~150ms.pause.S1~350ms.resume.S1"),
    "do=0.crash.ES&note=chapter.2",
    "do=1s.crash.DB&note=chapter.2",
    "do=535.436ms.split.S1,ES&note=chapter.2",
    "do=500ms.crash.A~500ms.crash.B&note=chapter.2",
    "do=0.drop.C-S1.1~400ms.alert.S1&note=chapter.2",
    "do=537ms.crash.C&note=chapter.2",
    "do=1.420442s.crash.A&note=chapter.2",
    "off=ask-before-read&check_quorum=off&latency=constant&skip=all&\
     do=400ms.split.B,C,OP~900ms.alert.S1~2s.read.OP&note=chapter.2",
    "do=0.split.A,E&note=chapter.2",
    "do=551.322ms.split.C&note=chapter.2",
    "do=234.328ms.split.S1~464.439ms.crash.E~658.091ms.restart.E~\
     1.165083s.reading.S1.temperature.64&skip=2~4~12&note=chapter.2",
    "do=0.split.D&note=chapter.2",
    "off=entry-before,own-term&note=chapter.2",
    changed!(3, "&off=random-timeout", ""),
    changed!(3, "&off=ask-first", ""),
    changed!(3, "&off=empty-entry", ""),
    changed!(3, "", "~848.289ms.crash.A"),
    changed!(1, "", "~0.cut.B-S2"),
    "do=234.328ms.crash.B&skip=9.1.145083s&note=chapter.2",
    "do=750ms.crash.A~750ms.crash.B&note=chapter.2",
    "do=0.pause.C&note=chapter.2",
    "do=400ms.disk.C.10s&note=chapter.2",
    "do=300ms.read.OP&note=chapter.2",
    "do=0.cut.C-ES~900ms.crash.A~900ms.crash.B~900ms.crash.C&note=chapter.2",
    // Message faults
    changed!(1, "", "~0.dup.OP-B.1"),
    changed!(1, "", "~0.drop.OP-A.1"),
    "do=0.drop.C-A.3&note=chapter.2",
    "do=0.drop.C-A.4&note=chapter.2",
    "do=0.drop.A-C.3&note=chapter.2",
    "do=0.drop.C-ES.1&note=chapter.2",
    "do=0.drop.ES-DB.1&note=chapter.2",
    "do=0.dup.C-A.1&note=chapter.2",
    "do=0.dup.C-A.3&note=chapter.2",
    "do=0.dup.C-A.4&note=chapter.2",
    "do=0.dup.A-C.3&note=chapter.2",
    "do=0.dup.C-S1.1&note=chapter.2",
    "do=0.dup.S1-C.1&note=chapter.2",
    "do=0.dup.C-ES.1&note=chapter.2",
];

const SUBJECT: Subject = Subject {
    entry: || CatalogEntry::lazy::<Raft>(guide::lesson),
    folder: env!("CARGO_MANIFEST_DIR"),
    other_runs: OTHER_RUNS,
    is_true,
    has_problem,
    forecasts: forecasts::ALL,
};

testing::story_tests!(SUBJECT);
testing::outage_tests!(SUBJECT);

fn is_true(asked: &Asked, option: &str) -> bool {
    let trace = asked.trace;
    if asked.question.contains("What will Node B say") {
        let stops =
            with_note(trace, "machine-stops", "").any(|it| it.node == trace.node_by_code("B"));
        option == if stops { "It is shut down" } else { "It is running" }
    } else if asked.question.contains("How many nodes") {
        count_in(option) == copies_at_shutdown(trace)
    } else if asked.question.contains("The network heals") {
        option == fate_of_alert(asked)
    } else if asked.question.contains("is behind") {
        let mut later = trace.records[asked.decided as usize..].iter();
        option.contains("missing entries") && later.any(|it| has_note(it, "appends", ""))
    } else {
        panic!("no oracle for {}", asked.question)
    }
}

fn has_problem(trace: &Trace, further_run: &str) -> bool {
    assert_eq!(further_run, "consistency-first");
    let mut later = trace.records.iter().skip_while(|it| !has_note(it, "sends-alert", ""));
    later
        .any(|record| record.node == trace.node_by_code("S1") && has_note(record, "asks-again", ""))
}

fn has_note(record: &Record, fact: &str, text: &str) -> bool {
    record.notes.iter().any(|note| note.fact_id == fact && note.text.contains(text))
}

fn with_note<'t>(trace: &'t Trace, fact: &str, text: &str) -> impl Iterator<Item = &'t Record> {
    trace.records.iter().filter(move |record| has_note(record, fact, text))
}

fn count_in(option: &str) -> usize {
    let words = ["only", "two", "three", "four", "five", "six", "seven", "eight", "nine"];
    1 + words.iter().position(|word| option.to_lowercase().contains(word)).expect("a count")
}

/// Returns the number after the word "entry", or the end of a range of entries.
fn entry_in(text: &str) -> Option<u32> {
    let (_, rest) = text.split_once("entry ").or_else(|| text.split_once('–'))?;
    rest.split(|it: char| !it.is_ascii_digit()).next()?.parse().ok()
}

/// Returns the index of the entry that shuts the machine down.
fn applied_alert(trace: &Trace) -> Option<u32> {
    let stop = trace.records.iter().position(|it| has_note(it, "machine-stops", ""))?;
    let notes = trace.records[..=stop].iter().flat_map(|record| &record.notes);
    let appends =
        notes.filter(|note| note.fact_id == "takes-request" && note.text.contains("ALERT"));
    // A leader may also have inherited the entry.
    let own = appends.clone().find(|note| Some(note.node) == trace.records[stop].node);
    entry_in(&own.or_else(|| appends.clone().next_back())?.text)
}

/// Counts the nodes that the leader knows to store the alert when it shuts the machine down.
fn copies_at_shutdown(trace: &Trace) -> usize {
    let stop = trace.records.iter().position(|it| has_note(it, "machine-stops", "")).unwrap();
    let leader = trace.records[stop].node.unwrap();
    let covers_alert = |text: &str| entry_in(text) >= applied_alert(trace);
    let mut stores = vec![false; trace.cast.len()];
    for event in select(trace, "gets=HAVE").take_while(|event| *event as usize <= stop) {
        let record = trace.record(event);
        let message = &trace.messages[record.message.unwrap() as usize];
        stores[message.name.from.index()] |=
            message.name.to == leader && covers_alert(trace.message_title(message));
    }
    for record in trace.records[..=stop].iter().filter(|it| it.node == Some(leader)) {
        stores[leader.index()] |=
            record.notes.iter().any(|note| note.fact_id == "saves" && covers_alert(&note.text));
    }
    stores.into_iter().filter(|stores| *stores).count()
}

fn fate_of_alert(asked: &Asked) -> &'static str {
    let trace = asked.trace;
    let (_, names) = asked.question.split_once("on Node").unwrap();
    let mut holders = names.matches(char::is_uppercase).map(|code| trace.node_by_code(code));
    if holders.all(|node| with_note(trace, "cuts", "").any(|it| it.node == node)) {
        "It is overwritten"
    } else if applied_alert(trace) == entry_in(asked.question) {
        "It is committed"
    } else {
        "Neither"
    }
}

fn run(query: &str) -> Trace {
    guide::lesson().run(&Link::parse(&format!("state-machine-replication?{query}")))
}

fn results(query: &str) -> Vec<String> {
    let outcomes = guide::lesson().story().expect("a story").outcomes(&run(query));
    outcomes.into_iter().map(|outcome| outcome.result).collect()
}

/// Runs chapter 3 or its further run with the script for these settings.
fn scripted(further_run: Option<&'static str>, settings: &str) -> Trace {
    let values = guide::lesson().params().resolve(&Link::parse(&format!("x?{settings}")).params).0;
    let scripts =
        guide::lesson().story().expect("a story").scripts_for_settings((2, further_run), &values);
    run(&format!("latency=constant&{settings}&{}", scripts[0].as_ref().expect("a script")))
}

#[test]
fn the_machine_is_shut_down_after_a_crash_exactly_if_there_are_three_nodes_or_more() {
    for nodes in 1..=9 {
        assert_eq!(applied_alert(&run(&format!("nodes={nodes}"))).is_some(), nodes >= 3);
    }
}

#[test]
fn the_further_run_repeats_an_applied_alert_in_any_cluster() {
    for nodes in 1..=9 {
        for timeout in ["50ms", "400ms"] {
            let settings = format!("nodes={nodes}&election={timeout}");
            let trace = scripted(Some("consistency-first"), &settings);
            assert!(with_note(&trace, "answers-again", "ALERT").next().is_some(), "{settings}");
        }
    }
}

#[test]
fn the_chapters_fit_where_short_timeouts_split_the_votes() {
    let story = guide::lesson().story().expect("a story");
    let cases = (2..=9).flat_map(|n| (51..90).map(move |ms| format!("nodes={n}&election={ms}ms")));
    let mut unfit = effort::sample(100, cases.collect::<Vec<_>>());
    unfit.retain(|settings| {
        !story.tell((1, None), &run(settings)).fits
            || !story.tell((2, None), &scripted(None, settings)).fits
    });
    assert_eq!(unfit, [""; 0]);
}

#[test]
fn a_fault_changes_the_outcomes_only_if_the_factory_notices_it() {
    // This crash stalls the last reading, which the link therefore keeps.
    let spared = "do=300ms.crash.B~1.165083s.reading.S1.temperature.64&skip=12";
    assert_eq!(results(spared), results(""));
    assert_ne!(results("do=500ms.split.S1"), results(""));
    assert_ne!(results("do=0.crash.OP"), results(""));
}

#[test]
fn a_row_names_the_result_of_a_fault_and_its_cause() {
    let story = guide::lesson().story().expect("a story");
    for (query, key, cell, cause) in [
        (
            changed!(3, "", "~1.352765s.crash.S1"),
            "Sensor 1: high temperature alert 1",
            "Shut down",
            "cut off from Sensor 1",
        ),
        ("do=0.split.A,E", "alerts", "Wait for a leader", "Nodes A and E are cut off"),
        ("do=0.split.A,E", "agreement", "Two nodes behind", "A and E are cut off"),
        (changed!(3, "", "~848.289ms.split.S2"), "readings", "2 of 2 confirmed", "Sensor 2"),
        (changed!(1, "", "~200ms.split.S1,B"), "alerts", "Not from 2 sensors", "Sensor 2 is cut"),
        (changed!(1, "", "~108ms.split.A,ES"), "readings", "0 of 1 confirmed", "cut off"),
        ("do=535.436ms.split.S1,ES", "alerts", "Not from Sensor 1", "cut off"),
        ("do=500ms.crash.A~500ms.crash.B", "alerts", "Wait for a leader", "A, B and E are down"),
        (changed!(1, "", "~0.drop.A-S1.2"), "alerts", "Not from Sensor 1", "previous request"),
        ("do=1.420442s.crash.A", "readings", "3 of 3 confirmed", "Nodes A and C are down"),
        (changed!(3, "", "~0.split.S1"), "readings", "2 of 2 confirmed", "C and D were cut off"),
        ("do=1.4s.crash.OP", "operator", "Out of contact", "is down"),
        ("do=0.split.D", "readings", "3 of 3 confirmed", "Node D is cut off"),
        ("off=entry-before", "agreement", "Disagree", "without checking"),
        (changed!(3, "&off=random-timeout", ""), "readings", "2 of 2 confirmed", "Equal timers"),
        (changed!(3, "&off=committed-only", ""), "database", "Out of date", "without a commit"),
        (changed!(3, "", "~848.289ms.crash.A"), "readings", "2 of 2 confirmed", "No side had"),
        (changed!(1, "", "~0.hold.A-S1.2"), "alerts", "Not from Sensor 1", "held back"),
        ("off=random-timeout", "readings", "0 of 3 confirmed", "once there is a leader"),
        ("off=disk-first", "agreement", "Agree by luck", "before writing"),
        (changed!(3, "&off=empty-entry", ""), "agreement", "An entry must wait", "no-op"),
        (
            "do=400ms.disk.C.10s",
            "Sensor 1: high temperature alert 1",
            "Shut down",
            "Nodes A, B and D,",
        ),
        ("do=558ms.split.C", "agreement", "One node behind", "Node C is cut off"),
        (changed!(1, "", "~0.cut.B-S2"), "alerts", "Work, unconfirmed", "from Node B to Sensor 2"),
        ("do=0.crash.ES", "database", "Out of date", "the event stream is down"),
    ] {
        let all = story.outcomes(&run(query));
        let outcome = all.iter().find(|it| it.row.as_ref().unwrap().key == key).expect(key);
        assert_eq!(outcome.row.as_ref().unwrap().cell_text, cell, "{query}");
        assert!(outcome.cause.contains(cause), "{query}: {}", outcome.cause);
    }
}

#[test]
fn repeated_requests_have_rows_with_distinct_titles() {
    let trace = run("do=400ms.alert.S1~900ms.alert.S2~1s.read.OP");
    let outcomes = guide::lesson().story().expect("a story").outcomes(&trace);
    let titles: Vec<_> = outcomes.into_iter().filter_map(|it| Some(it.row?.subject)).collect();
    assert!((1..titles.len()).all(|at| !titles[..at].contains(&titles[at])), "{titles:?}");
}

#[test]
fn the_leaders_crash_is_kept_only_while_a_majority_would_remain() {
    let story = guide::lesson().story().expect("a story");
    let is_kept =
        |query| story.conditional_requests(&run(query)).iter().any(|it| it.1.contains(".crash.C"));
    assert!(is_kept("do=234.328ms.crash.B"));
    assert!(is_kept("do=0.crash.OP"));
    assert!(!is_kept("do=750ms.crash.A~750ms.crash.B"));
}

#[test]
fn the_crash_of_a_paused_leader_is_not_said_to_be_left_out() {
    let story = guide::lesson().story().expect("a story");
    let parts = story.tell((1, None), &run("do=1100ms.pause.C")).parts;
    assert!(parts.iter().any(|part| part.id == "same-state"));
    assert!(parts.iter().all(|part| !part.text.contains("leaves that crash out")));
}

#[test]
fn a_request_that_never_becomes_due_names_the_fault_of_an_earlier_one() {
    let all = guide::lesson().story().expect("a story").outcomes(&run("do=500ms.split.S1"));
    let check = all.iter().find(|it| it.result == "The operator never asks.").expect("a check");
    assert!(check.cause.contains("cut off from Sensor 1"), "{}", check.cause);
}

#[test]
fn an_alert_that_outlives_its_leader_is_not_credited_to_a_retry() {
    let cause = |query: &str| {
        let rows = SUBJECT.card(&format!("{query}&note=chapter.2")).rows;
        rows.into_iter().find(|row| row.subject == "The hot machine").expect(query).cause
    };
    let survived = cause("do=535436us.crash.C&skip=8");
    assert!(survived.starts_with("Node C had sent the alert on before it crashed"), "{survived}");
    assert!(survived.contains("Node B") && !survived.contains("tries"), "{survived}");
    let lost = cause("do=520ms.crash.C&skip=8");
    assert!(lost.contains("tries") && !lost.contains("had sent"), "{lost}");
}
