//! Tests the chapters under other settings and faults, with oracles that read the untyped trace.

mod forecasts;
mod rows;

use lesson::link::Link;
use lesson::run::Trace;
use testing::stories::{Asked, CatalogEntry, Subject};
use testing::{metric, times_of};

/// Returns the query of a chapter or a further run, with these settings and added faults.
macro_rules! changed {
    ($note:literal, $toms_start:literal, $settings:literal, $faults:literal) => {
        concat!(
            $settings,
            "&skip=all&do=100ms.propose.M.gold~",
            $toms_start,
            ".propose.T.purple",
            $faults,
            "&note=chapter.",
            $note
        )
    };
}

const OTHER_RUNS: &[&str] = &[
    // A single acceptor
    "chapter=3&n=1&do=320ms.split.M",
    // A duel whose second robot is down
    "n=2&do=100ms.propose.M.gold~130ms.propose.T.purple~190ms.crash.T&skip=all&note=chapter.3",
    // Settings from the drawer
    changed!("1", "300ms", "protocol=first", ""),
    changed!("1", "300ms", "protocol=paxos", ""),
    changed!("1.4", "300ms", "protocol=paxos", "~0.crash.B~0.drop.M-C.1"),
    "protocol=latest&note=chapter.2",
    "protocol=first&note=chapter.2",
    "off=adopt&note=chapter.2",
    "off=highest&note=chapter.2",
    "off=check-accept&note=chapter.2",
    changed!("3", "130ms", "off=check-accept", ""),
    changed!("3", "130ms", "off=adopt&backoff=on", ""),
    changed!(
        "3.lone-vote",
        "300ms",
        "off=highest",
        "~0.drop.M-B.2~0.drop.M-C.2~0.drop.T-A.1~0.drop.T-A.2"
    ),
    // Faults that the chapters have words for
    "do=0.drop.M-C.1&note=chapter.2",
    "q1=1&do=200ms.deliver.M-C.2&note=chapter.2",
    changed!("3", "130ms", "n=3", "~0.crash.A"),
    // Faults that end a chapter
    changed!("1", "300ms", "protocol=first", "~0.crash.A~0.drop.M-C.1"),
    "do=120ms.crash.M&note=chapter.2",
    "do=160ms.crash.M&note=chapter.2",
    "do=145ms.cut.A,B,C-M&note=chapter.2",
    "do=200ms.crash.T&note=chapter.2",
    "do=200ms.pause.T&note=chapter.2",
    "do=200ms.crash.B&note=chapter.2",
    "do=200ms.crash.A~200ms.crash.B&note=chapter.2",
    "off=save-accepted&do=200ms.crash.B~250ms.restart.B&note=chapter.2",
    changed!("3", "130ms", "n=3", "~450ms.crash.T"),
    // Causes and meanings
    "do=110ms.crash.A&note=chapter.2",
    "do=0.crash.B&note=chapter.2",
    "do=0.drop.M-A.1~0.drop.M-B.1&note=chapter.2",
    "do=110ms.split.M&note=chapter.2",
    "do=110ms.pause.M~1s.resume.M&note=chapter.2",
    "do=120ms.crash.M~1s.restart.M&note=chapter.2",
    "do=200ms.crash.B~1s.restart.B&note=chapter.2",
    "do=0.crash.A~0.pause.B&note=chapter.2",
    "do=110ms.split.C&note=chapter.2",
    changed!("3", "130ms", "off=highest", ""),
    "do=0.dup.M-A.1~0.dup.B-M.1~0.dup.C-M.2&note=chapter.2",
    "do=0.drop.C-M.2&note=chapter.2",
    "do=200ms.drop.M-C.2&note=chapter.2",
    "q1=1&do=0.dup.M-A.1&note=chapter.2",
    changed!("1", "300ms", "protocol=latest", "~100ms.drop.M-A.1"),
    changed!("3", "130ms", "n=3", "~151ms.drop.C-M.2"),
    changed!("1", "300ms", "protocol=latest", "~0.crash.A~0.delay.M-B.1.250ms"),
    "do=0.cut.C-T&note=chapter.2",
    "do=0.split.B~0.split.M,A,B,C&note=chapter.2",
    "off=adopt,highest&note=chapter.2",
];

const SUBJECT: Subject = Subject {
    entry: || CatalogEntry::lazy::<paxos::Paxos>(paxos::guide::lesson),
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
        "mia-asks" => toms_first(trace, "painted").contains(&option.to_lowercase()),
        "accept" => {
            let is_final = metric(trace, "purple_halves") == Some(0.0);
            is_final && option.contains(&format!("When {} ", holders_when_chosen(trace)))
        }
        "tom-starts" | "late-accept" | "tom-retries" => {
            toms_first(trace, "asked").contains(&option.to_lowercase())
        }
        "between-phases" => {
            let is_rejected = trace.messages.iter().any(|it| it.label.starts_with("Reject 2 "));
            is_rejected == option.contains("rejected")
        }
        "two-colors" => {
            let notes = &trace.record(asked.decided).notes;
            notes.iter().any(|note| note.fact_id == "compared") == option.contains("compares")
        }
        part => panic!("no oracle for the question of {part}"),
    }
}

fn has_problem(trace: &Trace, further_run: &str) -> bool {
    match further_run {
        "keep-first" => {
            ["gold_halves", "purple_halves"].map(|it| metric(trace, it)) == [Some(1.0); 2]
        }
        "with-backoff" => times_of(trace, "rejected").len() > 2,
        // This is no remedy. It shows what a failed ballot can leave behind.
        "mia-paints" => !times_of(trace, "abandoned").is_empty(),
        _ => panic!("no oracle for {further_run}"),
    }
}

/// Returns the sentence of Tom's first note with this fact.
fn toms_first<'t>(trace: &'t Trace, fact: &str) -> &'t str {
    let mut notes = trace.records.iter().flat_map(|record| &record.notes);
    let note =
        notes.find(|note| note.fact_id == fact && Some(note.node) == trace.node_by_code("T"));
    note.map_or("nothing yet", |note| &note.text)
}

/// Counts the acceptors that hold gold at the first event whose caption calls it chosen.
fn holders_when_chosen(trace: &Trace) -> usize {
    let is_chosen = |event: &u32| {
        trace.record(*event).notes.iter().any(|note| note.text.contains("gold is chosen"))
    };
    let event = (0..=trace.last()).find(is_chosen).expect("a chosen color");
    trace.state_queries().cards(event).iter().filter(|card| card.badge == "gold").count()
}

fn run(query: &str) -> Trace {
    paxos::guide::lesson().run(&Link::parse(&format!("paxos?{query}")))
}

fn results(query: &str) -> Vec<String> {
    let outcomes = paxos::guide::lesson().story().expect("a story").outcomes(&run(query));
    let requests =
        outcomes.into_iter().filter(|it| it.row.as_ref().is_some_and(|row| !row.is_final_state));
    requests.map(|outcome| outcome.result).collect()
}

#[test]
fn chapter_2_drops_the_parts_and_questions_that_its_quorums_make_false() {
    let story = paxos::guide::lesson().story().expect("a story");
    for (query, parts, questions) in [("", 10, 2), ("q2=3", 9, 2), ("q1=1", 9, 0)] {
        let told = story.tell((1, None), &run(query)).parts;
        assert_eq!(told.len(), parts, "{query}");
        assert_eq!(
            told.iter().filter(|part| part.question.is_some()).count(),
            questions,
            "{query}"
        );
    }
}

#[test]
fn a_color_counts_as_chosen_only_if_it_is_when_the_robot_gives_up() {
    assert_eq!(results("do=110ms.crash.A")[0], "Mia gives up after 6 tries.");
    assert!(results("do=155ms.split.M")[0].ends_with("although gold is chosen."));
}

#[test]
fn a_fault_changes_the_outcomes_only_if_mia_or_tom_notices_it() {
    assert_eq!(results("do=200ms.crash.A"), results(""));
    for fault in ["do=200ms.crash.B", "do=200ms.crash.T", "do=200ms.pause.T", "do=320ms.pause.T"] {
        assert_ne!(results(fault), results(""), "{fault}");
        assert_eq!(results(fault).len(), 2, "{fault}");
    }
}
