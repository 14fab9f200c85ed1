//! Tests records with very many cells, keys or processes, and the limits that bound the work on
//! them.

use super::helpers::open;
use super::{events, has_note, hosts};
use crate::FIELDS_MAX;

const WIDTH: usize = 200_000;

fn joined(count: usize, separator: &str, part: impl Fn(usize) -> String) -> String {
    (0..count).map(part).collect::<Vec<String>>().join(separator)
}

#[test]
fn a_wide_row_keeps_the_columns_around_its_text() {
    let numbers = joined(WIDTH, ",", |at| at.to_string());
    for quote in ["", "\""] {
        let execution = open(format!("time,event,host\n1,got {numbers},{quote}wren{quote}\n"));
        assert!(events(&execution)[0].starts_with("wren: got 0,1,2,"));
        let length = lesson::with_thousands_separators(numbers.len() + 4);
        assert!(has_note(&execution, &format!("{length} bytes")));
    }
}

#[test]
fn empty_cells_at_the_end_of_a_wide_row_are_dropped() {
    assert_eq!(events(&open(format!("host,event\na,up{}", ",".repeat(WIDTH)))), ["a: up"]);
}

#[test]
fn a_wide_record_keeps_a_limited_number_of_fields() {
    let keys = |separator: &str, part: fn(usize) -> String| joined(20_000, separator, part);
    let cells = keys(",", |at| format!("k{at}"));
    for text in [
        format!("host,event,{cells}\na,up,{}\n", cells.replace('k', "v")),
        format!("host=a msg=up {}", keys(" ", |at| format!("k{at}=v"))),
        format!(r#"{{"host":"a","msg":"up",{}}}"#, keys(",", |at| format!(r#""k{at}":"v""#))),
        format!("{{:host a :msg up {}}}", keys(" ", |at| format!(":k{at} v"))),
    ] {
        let execution = open(text);
        assert_eq!(events(&execution), ["a: up"]);
        assert_eq!(execution.event_details[1].fields.len(), FIELDS_MAX - 2);
        assert!(has_note(&execution, "fields are left out"));
    }
}

#[test]
fn many_records_on_one_line_are_read_after_damaged_lines() {
    for (record, damaged) in
        [(r#"{"host":"a","msg":"up"}"#, "{\"host\n"), ("{:host a :msg up}", "{:host [\n")]
    {
        let text = format!("{record}\n{}{}\n{record}", damaged.repeat(10), record.repeat(1_000));
        assert_eq!(open(text).trace.last(), 1_002);
    }
}

#[test]
fn each_span_finds_its_process_among_many() {
    let span = |at| format!(r#"{{"spanID":"{at}","startTime":{},"processID":"p{at}"}}"#, at + 1);
    let process = |at| format!(r#""p{at}":{{"serviceName":"s{at}"}}"#);
    let (spans, processes) = (joined(1_000, ",", span), joined(1_000, ",", process));
    let execution = open(format!(r#"{{"spans":[{spans}],"processes":{{{processes}}}}}"#));
    assert_eq!(hosts(&execution).join(","), joined(1_000, ",", |at| format!("s{at}")));
}

#[test]
fn a_service_name_that_every_span_repeats_is_cut() {
    let execution = open(super::formats::OTLP.replace("web", &"w".repeat(5_000)));
    assert_eq!(hosts(&execution)[0].len(), 300);
}
