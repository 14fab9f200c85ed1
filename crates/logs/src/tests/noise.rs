//! Tests logs among other output, and columns that differ in every row.

use super::helpers::{files, open};
use super::{events, has_note, hosts};

/// Returns `count` lines, with the line's number in place of `N`.
fn lines(line: &str, count: usize) -> String {
    (0..count).map(|at| line.replace('N', &at.to_string()) + "\n").collect()
}

#[test]
fn the_output_of_compose_up_is_read_from_its_containers() {
    let warning = "time=\"2026-03-14T10:00:00Z\" level=warning msg=\"an old setting is ignored\"";
    let pulling = format!("{warning}\n queue Pulling \n{}", lines(" a1b2 Downloading NMB", 110));
    for (preamble, suffix) in [
        (pulling, "-1"),
        (lines("#N [shop 2/4] run make", 5_000), ""),
        (lines(warning, 200), "-1"),
        (lines("layer N, pulling, 3 MB", 200), "-1"),
    ] {
        let order = format!("shop{suffix}   | order N placed\nqueue{suffix}  | order N stored");
        let log = open(format!("{preamble}Attaching to queue, shop\n{}", lines(&order, 3)));
        assert_eq!((hosts(&log).len(), events(&log).len()), (2, 6), "{:?}", log.notes);
        assert_eq!(log.event_details.last().unwrap().line as usize, preamble.lines().count() + 7);
        assert!(has_note(&log, "left out"));
    }
}

#[test]
fn noise_before_or_between_the_lines_hides_no_format() {
    for (header, line) in [
        ("", "web-N  | step N"),
        ("", "[pod/web-N/app] step N"),
        ("", r#"{"host": "nN", "event": "step N"}"#),
        ("", "host=nN msg=\"step N\""),
        ("", "Mar 14 10:00:0N nN app[7]: step N"),
        ("", r#"10.0.0.1 - - [14/Mar/2026:10:00:0N +0000] "GET /N HTTP/1.1" 200 5"#),
        ("", "{:process N, :type :invoke, :f :read}"),
        ("", r#"[10:00:0N] [nN] {"nN":1} step N"#),
        ("", r#"Sent {nN c1 {"type":"read","msg_id":N}}"#),
        ("host,event\n", "nN,step N"),
    ] {
        let clean = format!("{header}{}", lines(line, 4));
        let expected = events(&open(&clean));
        let noise = lines("Step N/300 : run make", 300);
        for start in ["", "level=warn msg=old\n", "{\"level\":\"warn\",\"msg\":\"old\"}\n"] {
            // A line in the log's own format is no noise.
            if !line.contains(if start.starts_with('{') { "{\"host" } else { "host=" }) {
                assert_eq!(events(&open(format!("{start}{noise}{clean}"))), expected, "{line}");
            }
        }
        if header.is_empty() && !line.starts_with("Sent") {
            assert_eq!(
                events(&open(clean.replace('\n', &format!("\n{noise}")))),
                expected,
                "{line}"
            );
        }
    }
}

#[test]
fn a_document_or_lines_with_times_may_follow_a_preamble() {
    let records = lines(r#"  {"host": "a", "event": "step N"},"#, 2);
    let document = format!("[\n{records}  {{\"host\": \"b\", \"event\": \"end\"}}\n]\n");
    let one_line = document.replace('\n', "");
    for clean in [document, one_line, lines("2026-03-14 10:00:0N step N", 3)] {
        let log = open(lines("Compiling crate N", 300) + &clean);
        assert_eq!(events(&log), events(&open(clean)));
    }
}

#[test]
fn a_few_stray_lines_are_no_log() {
    let prose = lines("the job N is running", 100);
    for stray in ["a=N b=2", "10:00:0N done", "left | right N", "name, type"] {
        let text = format!("{prose}{}{prose}", lines(stray, 3));
        assert!(files(&[("test.log", text)]).is_err(), "{stray}");
    }
    let timed = lines("2026-03-14 10:00:00 step N", 50);
    let log = open(timed.clone() + &lines(r#"{"name": "Error", "message": "N"}"#, 3));
    assert_eq!(events(&log).len(), 50);
    assert_eq!(events(&open(format!("Attaching to process 7\n{timed}name | value"))).len(), 50);
}

#[test]
fn a_column_that_differs_in_every_row_is_no_host() {
    let history = "{:index 0, :type :invoke, :value [[:append 1 7]]}\n\
        {:index 1, :type :ok, :value [[:append 1 7]]}\n\
        {:index 2, :type :invoke, :value [[:r 1 nil]]}\n\
        {:index 3, :type :ok, :value [[:r 1 [7]]]}\n";
    let mut logs = vec![(history.to_string(), 4)];
    for count in [3, 10, 11, 50] {
        for (header, row) in [
            ("nr,event\n", "N,the step N"),
            ("", r#"{"ref": "req-N", "msg": "the step N"}"#),
            ("", "span=9f8e7d6cN msg=\"the step N\""),
        ] {
            logs.push((header.to_string() + &lines(row, count), count));
        }
    }
    logs.push((lines(r#"{"name": "task N", "msg": "done"}"#, 20), 20));
    for (text, count) in logs {
        let log = open(&text);
        assert_eq!((hosts(&log).len(), events(&log).len()), (1, count), "{text}");
    }
}

#[test]
fn hosts_may_have_one_line_each() {
    for (header, row, count) in [
        ("who,event\n", "nN,the step N", 3),
        ("who,event\n", "10.0.0.N,the step N", 3),
        ("", r#"{"name": "web-N", "msg": "up"}"#, 3),
        ("node,event\n", "N,up", 12),
    ] {
        let log = open(header.to_string() + &lines(row, count));
        assert_eq!(hosts(&log).len(), count, "{row}");
    }
}
