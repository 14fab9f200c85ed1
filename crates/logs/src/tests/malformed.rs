//! Tests logs that contradict themselves, end too soon, or are too large.

use super::helpers::{log, only_execution};
use super::{arrows, assert_consistent, notes};
use crate::{BYTES_MAX, EVENTS_MAX, HOSTS_MAX, LogRegexes, size_error};
use std::fmt::Write;

/// Formats a ShiViz event from a clock such as `a 1 b 2`, which stands for `{"a":1,"b":2}`. The
/// first name is the event's host.
fn line(text: &str) -> String {
    let words: Vec<&str> = text.split(' ').collect();
    let entries: Vec<String> =
        words.chunks(2).map(|entry| format!("\"{}\":{}", entry[0], entry[1])).collect();
    format!("event\n{} {{{}}}\n", words[0], entries.join(","))
}

/// Reads a log of `events` (see `line`), and checks its arrows and the start of each note. A note
/// begins with its line number, after `!` if it is a contradiction. Each event takes two lines.
#[track_caller]
fn check(events: &[&str], expected_arrows: &[&str], expected_notes: &[&str]) {
    let execution = only_execution(&events.iter().map(|event| line(event)).collect::<String>());
    assert_consistent(&execution);
    assert_eq!(execution.trace.last() as usize, events.len(), "every event is shown");
    assert_eq!(arrows(&execution), expected_arrows, "{events:?}");
    let reported = notes(&execution);
    assert_eq!(reported.len(), expected_notes.len(), "{reported:#?}");
    for (reported, expected) in reported.iter().zip(expected_notes) {
        assert!(reported.starts_with(expected), "{reported:?} instead of {expected:?}");
    }
}

#[test]
fn where_clocks_contradict_each_other_it_is_reported_and_the_rest_is_shown() {
    check(
        &["a 1", "b 1 a 1", "b 2"],
        &["a 1 → b 1"],
        &["! 5: b knows 0 events of a here, but knew 1"],
    );
    check(
        &["a 1", "a 1", "b 1 a 1"],
        &["a 2 → b 1"],
        &["! 3: this is event 1 of a, and so is line 1"],
    );
    check(
        &["a 1 b 1", "b 1 a 1"],
        &["a 1 → b 1"],
        &["! 1: this line and line 3 each seem to happen before"],
    );
    check(
        &["a 1", "a 2", "b 1 a 2", "c 1 b 1 a 1"],
        &["a 1 → c 1", "a 2 → b 1", "b 1 → c 1"],
        &["! 7: it follows from line 5, which knows 2 events of a, but its own clock has only 1"],
    );
    check(&["a 1", "b 1 a 1 b 1"], &["a 1 → b 1"], &[]);
}

#[test]
fn one_count_that_is_too_high_hides_no_message() {
    let arrows = ["a 1 → b 1", "a 3 → b 3", "b 2 → a 2"];
    for count in [2, 3, 31] {
        let wrong_clock = format!("b 1 a {count}");
        let note = format!("! 3: b cannot know {count} events of a yet, and in line 5 it knows 1.");
        check(
            &["a 1", &wrong_clock, "b 2 a 1", "a 2 b 2", "a 3 b 2", "b 3 a 3"],
            &arrows,
            &[&note],
        );
    }
    // Here b could really have seen event 2 of a. So that count is kept, and b's next clock is
    // reported for decreasing.
    check(&["a 1", "a 2", "b 1 a 2", "b 2 a 1"], &["a 2 → b 1"], &["! 7: b knows 1 event of a"]);
}

#[test]
fn a_count_of_0_is_an_event_only_in_sparse_clocks() {
    let notes = ["1: a counts its events from 0, so", "3: b counts its events from 0, so"];
    check(&["a 0", "b 0 a 0"], &["a 1 → b 1"], &notes);
    let notes = ["1: a counts its events from 0, but", "3: b counts its events from 0, but"];
    check(&["a 0 b 0", "b 0 a 0"], &[], &notes);
}

#[test]
fn a_log_may_begin_late_have_gaps_and_end_early() {
    check(&["a 0", "a 1", "b 1 a 1"], &["a 2 → b 1"], &["1: a counts its events from 0"]);
    check(
        &["a 57", "a 58", "b 1 a 58"],
        &["a 2 → b 1"],
        &["1: the log of a begins with its event 57"],
    );
    check(
        &["a 1", "a 4", "b 1 a 3"],
        &[],
        &["3: before this one 2 events are missing that a counts"],
    );
    check(&["a 1", "b 1 a 9"], &[], &["3: it knows of event 9 of a, whose log ends with event 1"]);
    check(&["a 1", "b 1 x 9"], &[], &["3: its clock counts events of x, but this log has none"]);
    // Host `b` has seen event 3 of `a`, which is not in the log. Its event must still come after
    // event 1 of `a`.
    let execution = only_execution(&["a 1", "a 4", "b 1 a 3"].map(line).concat());
    assert_eq!(
        execution
            .trace
            .causal_chain(1, 3)
            .or(execution.trace.causal_chain(1, 2))
            .map(|it| it.len()),
        Some(2)
    );
}

#[test]
fn a_last_event_without_its_clock_is_left_out() {
    let execution = only_execution(&format!("{}cut off\nb {{\"a\":1, \"b", line("a 1")));
    assert_eq!(execution.trace.last(), 1);
    assert_eq!(super::noted_lines(&execution), [0, 3, 4]);
}

#[test]
fn an_unreadable_clock_is_reported() {
    let execution = only_execution(&format!("{}event\na {{broken}}\n", line("a 1")));
    assert_eq!((execution.trace.last(), notes(&execution).len()), (2, 1));
    assert!(notes(&execution)[0].starts_with("! 3: the clock “{broken}” cannot be read"));
}

#[test]
fn cycles_through_many_hosts_end() {
    let mut text = String::new();
    for at in 0..300 {
        for host in 0..3 {
            let count = at + 1;
            let _ =
                write!(text, "{}", line(&format!("h{host} {count} h{} {count}", (host + 1) % 3)));
        }
    }
    let execution = only_execution(&text);
    assert_consistent(&execution);
    assert_eq!(execution.trace.last(), 900);
    let contradictions = execution.notes.iter().filter(|note| note.is_contradiction).count();
    assert_eq!(contradictions, 51, "50 are listed, and the rest are counted");
}

#[test]
fn a_cycle_loses_one_arrow_and_arrows_that_leave_it_are_kept() {
    // `a` and `b` wait for each other. `c` waits for `a`, but is not part of the cycle.
    let hosts = [&["c 1 a 2 b 1"][..], &["a 1 b 1", "a 2 b 1"], &["b 1 a 1"]];
    for first in 0..hosts.len() {
        let mut hosts = hosts;
        hosts.rotate_left(first);
        let text: String = hosts.concat().into_iter().map(line).collect();
        let execution = only_execution(&text);
        assert_consistent(&execution);
        assert!(super::arrows(&execution).contains(&"a 2 → c 1".to_string()), "{text}");
        assert_eq!(
            execution.notes.iter().filter(|note| note.is_contradiction).count(),
            1,
            "{text}"
        );
    }
}

#[test]
fn an_oversized_log_is_refused_with_a_reason() {
    assert_eq!(size_error("a.log", BYTES_MAX), None);
    let why = size_error("a.log", 50 * 1024 * 1024).expect("refused");
    assert!(why.starts_with("a.log has 50 MB, but the limit is 20 MB."), "{why}");
    let table = |count: usize, host: fn(usize) -> usize| {
        let mut text = "host,event\n".to_string();
        for at in 0..count {
            let _ = writeln!(text, "h{},e", host(at));
        }
        text
    };
    let many = only_execution(&table(EVENTS_MAX + 5, |at| at % 3));
    assert_eq!(many.trace.last() as usize, EVENTS_MAX);
    assert!(
        notes(&many)[0].contains("50,000 events are shown. Left out: 5 events"),
        "{:?}",
        notes(&many)
    );
    let hosts = only_execution(&table(HOSTS_MAX, |at| at));
    assert_eq!(hosts.trace.cast.len(), HOSTS_MAX);
    let why = log(&table(HOSTS_MAX + 1, |at| at), &LogRegexes::default()).expect_err("refused");
    assert!(why.contains("10,001 hosts"), "{why}");
}
