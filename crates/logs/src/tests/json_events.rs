//! Tests the structured JSON logs that the logging libraries of many languages write.

use super::helpers::{log, only_execution};
use super::{arrows, assert_consistent, notes};
use crate::LogRegexes;

const ORDERS: &str = r#"{"time":"12:00:00Z","host":"shop","msg":"sends order 7","vc":{"shop":1}}
{"time":"12:00:01Z","host":"stock","msg":"has order 7","vc":{"shop":1,"stock":1}}
"#;

#[test]
fn objects_are_events_however_they_are_put_together() {
    let listed = format!("[{}]", ORDERS.trim().replace("}\n", "},\n"));
    let spread = listed.replace(",\"", ",\n  \"");
    for text in [ORDERS, &format!("\n{ORDERS}\n"), &listed, &spread] {
        let execution = only_execution(text);
        assert_consistent(&execution);
        assert_eq!(arrows(&execution), ["shop 1 → stock 1"], "{text}");
        assert_eq!(execution.trace.record(1).text, "sends order 7");
        assert!(execution.trace.is_timed());
        assert_eq!(notes(&execution), [""; 0]);
    }
}

#[test]
fn nested_fields_are_recognized() {
    let text = r#"
{"timestamp":"12:00:00.5Z","level":"INFO","fields":{"message":"begins"},"host":{"name":"a"}}
{"timestamp":"12:00:00.7Z","level":"WARN","fields":{"message":"waits"},"host":{"name":"b"}}
"#;
    let execution = only_execution(text);
    let text_and_host = |event: u32| {
        let record = execution.trace.record(event);
        (record.text.clone(), execution.trace.name(record.node.expect("a host")).to_string())
    };
    assert_eq!(text_and_host(1), ("begins".to_string(), "a".to_string()));
    assert_eq!(text_and_host(2), ("waits".to_string(), "b".to_string()));
}

#[test]
fn lines_that_are_not_objects_are_reported() {
    let execution = only_execution(&ORDERS.replace('\n', "\nstack trace: at main\n"));
    assert_eq!(arrows(&execution).len(), 1);
    assert_eq!(super::noted_lines(&execution), [2, 4]);
    let why = log(&ORDERS.replace("host", "who"), &LogRegexes::default()).expect_err("no host");
    assert!(why.contains("time, who, msg"), "{why}");
}
