//! Tests the chapters under other settings and faults, with oracles that read the untyped trace.

mod forecasts;
mod rows;

use lesson::run::Trace;
use lesson::run::trace::VerdictStatus;
use testing::stories::{Asked, CatalogEntry, Subject};
use testing::{metric, verdict_status};

/// Returns the query of chapter 3 with these settings and added faults.
macro_rules! write_skew {
    ($settings:literal, $faults:literal) => {
        concat!(
            $settings,
            "&skip=all&do=100ms.read.A.all~200ms.read.B.all~300ms.sell.A.kids.2",
            "~400ms.sell.B.adults.2~500ms.commit.A~600ms.commit.B",
            $faults,
            "&note=chapter.3"
        )
    };
}

const OTHER_RUNS: &[&str] = &[
    // Settings from the drawer
    "clerks=3&note=chapter.2",
    "off=first-wins&note=chapter.2",
    "level=serializable&off=first-wins&note=chapter.2",
    write_skew!("level=serializable&off=pivot", ""),
    "off=first-wins&skip=all&do=100ms.sell.A.adults.2~200ms.sell.B.adults.2~300ms.commit.A\
     ~400ms.commit.B&note=chapter.1.both-read",
    // A sale that its own transaction overwrites
    "level=read-uncommitted&skip=all&do=100ms.sell.A.kids.2~130ms.reset.A~200ms.sell.B.adults.2\
     ~300ms.commit.B~400ms.rollback.A&note=chapter.1",
    // Faults
    "do=0.crash.B&note=chapter.2",
    "do=350ms.crash.A&note=chapter.2",
    "do=350ms.pause.A&note=chapter.2",
    "do=0.drop.B-D.2&note=chapter.2",
    "do=0.drop.D-A.3&note=chapter.2",
    "do=0.delay.A-D.2.150ms&note=chapter.2",
    "retry=off&do=250ms.crash.D~260ms.restart.D&note=chapter.2",
    "level=read-committed&do=0.delay.A-D.2.150ms&note=chapter.2",
    write_skew!("retry=on", "~250ms.crash.D~260ms.restart.D"),
    // Causes and meanings
    "do=350ms.crash.D~360ms.restart.D&note=chapter.2",
    "do=540ms.crash.D&note=chapter.2",
    "do=220ms.crash.A~250ms.restart.A&note=chapter.2",
    "off=idle&do=410ms.crash.A&note=chapter.2",
    "do=410ms.crash.D&note=chapter.2",
    "do=410ms.crash.D~1s.restart.D&note=chapter.2",
    "do=220ms.pause.D&note=chapter.2",
    "do=0.split.D&note=chapter.2",
    "do=0.split.A&note=chapter.2",
    "do=410ms.crash.B&note=chapter.2",
    "off=deadlock&do=250ms.add.B.kids.0~450ms.add.A.kids.0&note=chapter.2",
    write_skew!("retry=on", "~420ms.crash.B"),
    "do=0.drop.D-B.4&note=chapter.2",
    "do=0.delay.B-D.4.207ms&note=chapter.2",
    "do=410ms.split.B&note=chapter.2",
    "do=520ms.crash.B&note=chapter.2",
    "do=520ms.split.B&note=chapter.2",
    write_skew!("retry=on", "~420ms.split.A"),
    "level=read-uncommitted&skip=all&do=100ms.sell.A.kids.2~200ms.sell.B.adults.2~300ms.commit.B\
     ~400ms.rollback.A~140ms.split.A&note=chapter.1",
    "do=0.delay.A-D.3.2s&note=chapter.2",
    "do=420ms.pause.D&note=chapter.2",
    "do=0.dup.A-D.1&note=chapter.2",
    "do=0.dup.D-A.1&note=chapter.2",
];

const SUBJECT: Subject = Subject {
    entry: || CatalogEntry::lazy::<isolation::Isolation>(isolation::guide::lesson),
    folder: env!("CARGO_MANIFEST_DIR"),
    other_runs: OTHER_RUNS,
    is_true,
    has_problem,
    forecasts: forecasts::ALL,
};

testing::story_tests!(SUBJECT);

fn is_true(asked: &Asked, option: &str) -> bool {
    let trace = asked.trace;
    let answer = match asked.part {
        "last-seats" => match reply_to_ben(trace, 0) {
            "Rows (3 adults, 1 kid)" => "4 tickets",
            "Rows (3 adults, 3 kids)" => "6 tickets",
            other => other,
        },
        "two-writers" => match reply_to_ben(trace, asked.event) {
            "Saved 5" => "It saves 5",
            "Aborted" => "It is rejected",
            other => other,
        },
        "different-rows" => match ["kids", "adults"].map(|row| metric(trace, row)) {
            [Some(3.0), Some(5.0)] => "Both",
            [Some(3.0), Some(3.0)] => "Only Ana's",
            _ => "another result",
        },
        "both-read" => return option == format!("{} adults", metric(trace, "adults").unwrap()),
        "between-reads" => {
            let mut replies =
                trace.messages.iter().filter(|it| Some(it.name.to) == trace.node_by_code("A"));
            return replies.find(|it| it.label.contains("kid")).unwrap().label.contains(option);
        }
        part => panic!("no oracle for the question of {part}"),
    };
    option == answer
}

/// Returns the first message that is sent to Ben after `event`.
fn reply_to_ben(trace: &Trace, event: u32) -> &str {
    let mut replies =
        trace.messages.iter().filter(|it| Some(it.name.to) == trace.node_by_code("B"));
    &replies.find(|it| it.send_event > event).expect("a reply").label
}

fn has_problem(trace: &Trace, further_run: &str) -> bool {
    match further_run {
        "one-level-up" => *verdict_status(trace, "no_dirty_read") != VerdictStatus::Held,
        // These are no remedies. They show other uses of the snapshot that has caused an abort.
        "one-moment" | "two-moments" | "same-query" => metric(trace, "aborts") > Some(0.0),
        "strictest-level" | "locks-instead" | "new-rows" | "wait-cycle" => {
            metric(trace, "overbooked") > Some(0.0)
        }
        _ => panic!("no oracle for {further_run}"),
    }
}
