//! Tests that a log over the event limit is cut by time, keeps its lanes, and invents no losses.

use super::helpers::{merged, open};
use super::{has_note, hosts, notes};
use crate::{EVENTS_MAX, EventMark, Execution};
use std::ops::Range;

const HEAD: &str = "time_ms,host,event,message_id\n";

fn lines(numbers: Range<usize>, line: impl Fn(usize) -> String) -> String {
    numbers.map(|number| line(number) + "\n").collect()
}

/// Returns the rows of one end of these messages, one a second.
fn ends(host: &str, verb: &str, delay_ms: usize, numbers: Range<usize>) -> String {
    lines(numbers, |it| format!("{},{host},{verb} ping,m{it}", 1_000 * it + delay_ms))
}

/// Returns the number of events in each lane.
fn lane_lengths(execution: &Execution) -> Vec<usize> {
    let mut lengths = vec![0; execution.trace.cast.len()];
    for node in execution.trace.records.iter().filter_map(|record| record.node) {
        lengths[node.index()] += 1;
    }
    lengths
}

fn lost(execution: &Execution) -> Vec<&str> {
    let events = EventMark::NeverReceived.marked_events(execution).into_iter();
    events.map(|at| execution.event_details[at as usize].when.as_str()).collect()
}

#[test]
fn two_files_end_at_the_same_time() {
    let a = HEAD.to_string() + &ends("a", "sends", 0, 0..30_000);
    let b = HEAD.to_string() + &ends("b", "receives", 5, 0..30_000);
    let execution = merged(&[("a.csv", a), ("b.csv", b)]);
    assert_eq!(lane_lengths(&execution), [25_000, 25_000]);
    assert_eq!((execution.trace.messages.len(), lost(&execution)), (25_000, vec![]));
    assert!(has_note(&execution, "“24999005ms”"), "{:?}", notes(&execution));
}

#[test]
fn a_message_is_lost_only_if_the_whole_log_lacks_its_receipt() {
    let sends = ends("a", "sends", 0, 0..110_000);
    let receipts = [0..7, 8..30_000].map(|numbers| ends("b", "receives", 90_500, numbers));
    let execution = open([HEAD, &sends, &receipts.concat()].concat());
    assert_eq!(lane_lengths(&execution), [25_046, 24_954]);
    assert_eq!(lost(&execution), ["7000ms"]);
}

#[test]
fn a_message_without_an_id_is_not_lost_if_the_log_is_cut() {
    let sends = lines(0..26_000, |it| format!("{},a,sends p{it} to b", 10 * it));
    let receipts = lines(0..26_000, |it| format!("{},b,receives p{it} from a", 10 * it + 95));
    let execution = open(["time_ms,host,event\n", &sends, &receipts].concat());
    assert_eq!((execution.trace.messages.len(), lost(&execution)), (24_995, vec![]));
}

#[test]
fn a_host_that_starts_after_the_cut_keeps_its_lane() {
    let late = lines(60_000..60_005, |it| format!("{it},late,works"));
    let early = lines(0..EVENTS_MAX, |it| format!("{it},early,works"));
    let execution = open(["time_ms,host,event\n", &late, &early].concat());
    assert_eq!(hosts(&execution), ["late", "early"]);
    assert_eq!(lane_lengths(&execution), [1, EVENTS_MAX - 1]);
    assert!(has_note(&execution, "only its first event (1 host)"), "{:?}", notes(&execution));
}

#[test]
fn a_log_with_its_newest_event_first_keeps_its_start() {
    let rows = lines(0..51_000, |it| format!("{},h{},works", 51_000 - it, it % 2));
    let execution = open(["time_ms,host,event\n", &rows].concat());
    let when = |at: usize| execution.event_details[at].when.as_str();
    assert_eq!((when(1), when(EVENTS_MAX)), ("1ms", "50000ms"));
}

#[test]
fn without_times_the_clocks_give_the_cut() {
    let a = lines(1..60_001, |it| format!("a {{\"a\":{it}}}\nsends"));
    let b = lines(1..30_001, |it| format!("b {{\"a\":{it},\"b\":{it}}}\nreceives"));
    let execution = open(a + &b);
    let lengths = lane_lengths(&execution);
    assert!(lengths[1] > 16_000 && lengths[0] >= lengths[1], "{lengths:?}");
    assert_eq!(execution.trace.messages.len(), lengths[1]);
}

#[test]
fn without_times_or_clocks_each_file_keeps_the_same_share() {
    let file =
        |host: &str, count| format!("host,event\n{}", format!("{host},works\n").repeat(count));
    let execution = merged(&[("a.csv", file("a", 60_000)), ("b.csv", file("b", 15_000))]);
    assert_eq!(lane_lengths(&execution), [40_000, 10_000]);
}

#[test]
fn a_long_log_that_passes_midnight_is_cut_after_it() {
    let row = |it: usize| {
        let second = (23 * 3_600 + it / 10) % 86_400;
        format!(
            "{:02}:{:02}:{:02}.{},a,works",
            second / 3_600,
            second / 60 % 60,
            second % 60,
            it % 10
        )
    };
    let execution = open(["time,host,event\n", &lines(0..70_000, row)].concat());
    let when = |at: usize| execution.event_details[at].when.as_str();
    assert_eq!((when(1), when(EVENTS_MAX)), ("23:00:00.0", "00:23:19.9"));
}

#[test]
fn a_long_trace_keeps_its_earliest_spans_and_the_lane_of_a_late_service() {
    let span = |it: usize| {
        let (start, service) = (700_000 - 10 * it, if it == 0 { "late" } else { "early" });
        let endpoint = format!(r#""localEndpoint":{{"serviceName":"{service}"}}"#);
        let times = format!(r#""timestamp":{start},"duration":1"#);
        format!(r#"{{"traceId":"a","id":"s{it}","name":"{it}",{times},{endpoint}}}"#)
    };
    let execution = open(lines(0..70_000, span));
    assert_eq!(hosts(&execution), ["early", "late"]);
    assert_eq!(lane_lengths(&execution), [EVENTS_MAX - 1, 1]);
    assert_eq!(execution.trace.record(1).text, "starts 69999");
    assert!(has_note(&execution, "Left out: 90,000 events"), "{:?}", notes(&execution));
}
