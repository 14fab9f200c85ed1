//! Tests the tables of events that are exported by spreadsheets and log search tools.

use super::helpers::{files, log, only_execution};
use super::{arrows, assert_consistent, events, notes};
use crate::compare::{compare, trace_with_flagged_events};
use crate::search::{adjacent_match, matching_events};
use crate::{LogRegexes, export, text_of};
use sim::time::Time;

const ORDERS: &str = "time,host,event,message
12:00:00.000,shop,\"sends an order, for 2\",m1
12:00:00.020,stock,receives it,m1
12:00:00.030,stock,sends “yes”,m2
12:00:00.050,shop,receives “yes”,m2
";

#[test]
fn a_table_is_read_whatever_separates_its_columns() {
    let unquoted = ORDERS.replace("\"sends an order, for 2\"", "sends an order for 2");
    for text in [
        ORDERS.to_string(),
        unquoted.replace(',', ";"),
        unquoted.replace(',', "\t"),
        format!("sep=;\n{}", unquoted.replace(',', ";")),
        format!("Orders of today\n\n{ORDERS}"),
        unquoted.replace("time,host,event,message", "@Timestamp,HOSTNAME,Log,Message ID"),
    ] {
        let execution = only_execution(&text);
        assert_consistent(&execution);
        assert_eq!(arrows(&execution), ["shop 1 → stock 1", "stock 2 → shop 2"], "{text}");
        assert_eq!(execution.trace.record(4).time, Time(50_000), "{text}");
        assert!(execution.trace.is_timed());
        assert!(execution.trace.record(1).text.starts_with("sends an order"), "{text}");
    }
}

#[test]
fn a_file_is_read_however_it_was_saved() {
    let wide = |number: fn(u16) -> [u8; 2], mark: [u8; 2]| {
        let units = ORDERS.encode_utf16().flat_map(number);
        mark.into_iter().chain(units).collect::<Vec<u8>>()
    };
    let latin = ORDERS.replace(['“', '”'], "\u{e9}");
    let latin: Vec<u8> =
        latin.chars().map(|c| u8::try_from(u32::from(c)).expect("Latin")).collect();
    for (name, bytes) in [
        ("UTF-8 with a mark", ["\u{feff}", ORDERS].concat().into_bytes()),
        ("UTF-16", wide(u16::to_le_bytes, [0xff, 0xfe])),
        ("UTF-16, the other way", wide(u16::to_be_bytes, [0xfe, 0xff])),
        ("Latin-1", latin),
        ("Windows", ORDERS.replace('\n', "\r\n").into_bytes()),
    ] {
        assert_eq!(arrows(&only_execution(&text_of(&bytes))).len(), 2, "{name}");
    }
}

#[test]
fn files_in_a_code_page_keep_their_text_and_share_one_note() {
    let table: &[u8] = b"host,event\na,\xc8\xe2\xe0\xed \xcf\xe5\xf2\xf0\xee\xe2\n";
    let log = files(&[("a.csv", table), ("b.csv", table)]).expect("a log");
    let execution = &log.executions[0];
    assert_eq!(events(execution)[0], "a: Иван Петров");
    let notes = execution.notes.iter().filter(|it| it.text.contains("windows-1251"));
    assert_eq!(notes.count(), 1, "{:?}", execution.notes);
}

#[test]
fn the_start_of_a_long_file_is_not_cut_inside_a_character() {
    let file = crate::LogFile::new("a.log".into(), "Иван ".repeat(20_000).into_bytes());
    assert!(file.leading_text().is_some_and(|it| it.starts_with("Иван") && it.ends_with("Иван ")));
}

#[test]
fn the_newest_event_may_be_first() {
    let mut lines: Vec<&str> = ORDERS.lines().collect();
    lines[1..].reverse();
    let execution = only_execution(&lines.join("\n"));
    assert_eq!(arrows(&execution), ["shop 1 → stock 1", "stock 2 → shop 2"]);
    assert_eq!(execution.event_details[1].line, 5);
}

#[test]
fn a_clock_that_is_behind_is_reported() {
    let execution = only_execution(&ORDERS.replace("12:00:00.020", "11:59:59.990"));
    assert_consistent(&execution);
    assert_eq!(arrows(&execution), ["shop 1 → stock 1", "stock 2 → shop 2"]);
    let reported = notes(&execution);
    assert!(
        reported.len() == 1 && reported[0].starts_with("3: stock received this 10"),
        "{reported:?}"
    );
}

#[test]
fn unusable_rows_and_times_are_reported() {
    let execution =
        only_execution("time;host;event\n12:00;a;starts\nlater;a;waits\n12:01;;nobody\n12:02;b\n");
    let reported = notes(&execution);
    assert!(reported.iter().any(|it| it.starts_with("3: the time “later”")), "{reported:?}");
    assert!(reported.iter().any(|it| it.starts_with("4: this line names no host")), "{reported:?}");
    assert!(
        reported.iter().any(|it| it.starts_with("5: this line names no event")),
        "{reported:?}"
    );
    assert_eq!(execution.trace.cast.len(), 1);
    assert!(!execution.trace.is_timed());
    let empty = log("host,event\n", &LogRegexes::default()).expect_err("no event");
    assert!(empty.contains("has no event"), "{empty}");
}

#[test]
fn clocks_in_a_cell_have_many_forms() {
    for clock in ["\"{\"\"a\"\":1,\"\"b\"\":1}\"", "a:1 b:1", "a=1; b=1", "{'a': 1| 'b': 1}"] {
        let text = format!("host,event,clock\na,starts,a:1\nb,hears,{clock}\n");
        assert_eq!(arrows(&only_execution(&text)), ["a 1 → b 1"], "{clock}");
    }
}

#[test]
fn exports_round_trip() {
    let text = ORDERS.replace("receives it", "=1+1");
    let execution = only_execution(&text);
    let table = export::csv(&execution).expect("a table");
    assert!(table.contains(",'=1+1,"), "no formula: {table}");
    assert!(table.starts_with('\u{feff}'), "a byte order mark: {table}");
    let wide =
        export::csv(&only_execution(&ORDERS.replace("receives it", "＝1"))).expect("a table");
    assert!(wide.contains(",'＝1,"), "no formula: {wide}");
    assert!(
        only_execution(&wide).trace.records.iter().any(|record| record.text == "＝1"),
        "{wide}"
    );
    let log = export::shiviz(&execution).expect("a log");
    for written in [table, log] {
        let again = only_execution(&written);
        assert_eq!(arrows(&again), arrows(&execution), "{written}");
        for (one, other) in again.trace.records.iter().zip(&execution.trace.records).skip(1) {
            assert_eq!((&one.text, one.time, one.node), (&other.text, other.time, other.node));
        }
    }
}

#[test]
fn search_covers_text_host_and_fields() {
    let execution = only_execution(
        &ORDERS.replace("message\n", "message,level\n").replace("m1\n", "m1,WARN\n"),
    );
    assert_eq!(matching_events(&execution, "YES"), [3, 4]);
    assert_eq!(matching_events(&execution, "stock"), [2, 3]);
    assert_eq!(matching_events(&execution, "warn"), [1, 2]);
    assert_eq!(matching_events(&execution, " "), Vec::<u32>::new());
    let all = [3, 7];
    let steps = [(3, false), (7, false), (7, true), (3, true), (5, true)];
    let steps = steps.map(|(at, is_back)| adjacent_match(&all, at, is_back));
    assert_eq!(steps, [Some(7), Some(3), Some(3), Some(7), Some(3)]);
    assert_eq!(adjacent_match(&[], 3, true), None);
}

#[test]
fn two_executions_are_compared_event_by_event() {
    let one = only_execution(ORDERS);
    let other = super::helpers::only_execution(&ORDERS.replace("receives “yes”", "gives up"));
    let difference = compare(&one, &other);
    assert_eq!(
        (&difference.only_in_first[..], &difference.only_in_second[..]),
        (&[4][..], &[4][..])
    );
    assert_eq!(difference.shared_count, 3);
    let marked = trace_with_flagged_events(&one, &difference.only_in_first);
    let flags = marked.records.iter().flat_map(|record| &record.notes);
    assert_eq!(flags.filter(|note| note.flag_label.is_some()).count(), 1);
    assert_eq!(compare(&one, &one).only_in_first, Vec::<u32>::new());
}
