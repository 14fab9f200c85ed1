//! Tests which words and fields mark a log event as the send or the receipt of a message. That
//! decides whether two events are joined by an arrow.

use super::formats::{OTLP, ZIPKIN};
use super::helpers::open;
use super::{arrows, events, noted_lines};
use crate::{EventMark, Execution};

/// Reads a table whose rows are given as `host,event` and separated by `;`. The rows are one second
/// apart, and all have the same message ID.
fn with_one_id(rows: &str) -> Execution {
    let rows = rows.split(';').enumerate().map(|(at, row)| format!("{at}s,{row},m1\n"));
    open(format!("time,host,event,msg_id\n{}", rows.collect::<String>()))
}

#[test]
fn queue_words_give_the_direction_between_hosts_only() {
    for (rows, expected) in [
        ("b,dequeued job;a,enqueued job", "a 1 → b 1"),
        ("b,handling message sent by a;a,published", "a 1 → b 1"),
        ("a,sent X;b,received X;b,enqueued X;b,dequeued X", "a 1 → b 1"),
        ("a,enqueued X;a,sent X;b,received X", "a 2 → b 1"),
    ] {
        let execution = with_one_id(rows);
        assert_eq!(arrows(&execution), [expected], "{rows}");
        assert!(EventMark::NeverReceived.marked_events(&execution).is_empty(), "{rows}");
    }
}

#[test]
fn an_announced_or_failed_send_is_no_send() {
    for text in ["about to send X", "will send X", "X will be sent", "failed to send X"] {
        let execution = with_one_id(&format!("a,{text};a,sent X;b,received X"));
        assert_eq!(arrows(&execution), ["a 2 → b 1"], "{text}");
    }
}

#[test]
fn only_the_retry_of_a_sender_is_a_send() {
    let resent = with_one_id("a,send X;a,retrying X;b,received X");
    assert_eq!((arrows(&resent).len(), noted_lines(&resent)), (0, vec![4]));
    let redone = with_one_id("a,send X;b,received X;b,retrying X");
    assert_eq!((arrows(&redone).len(), noted_lines(&redone)), (1, vec![]));
}

#[test]
fn a_receipt_of_another_kind_gets_a_note_and_no_arrow() {
    let relay = with_one_id("a,sent X;b,received X;b,forwarded X;c,received X;a,received ack");
    assert_eq!(arrows(&relay), ["a 1 → b 1", "b 2 → c 1"]);
    assert!(noted_lines(&relay).contains(&6));
    let call = with_one_id("a,sent X;b,received X;b,sent response;a,received reply");
    assert_eq!(arrows(&call), ["a 1 → b 1", "b 2 → a 2"]);
}

#[test]
fn equal_texts_and_messages_to_oneself_get_a_note_and_no_arrow() {
    for rows in ["a,Started apt;b,Started apt", "a,send X;a,received X"] {
        let execution = with_one_id(rows);
        assert_eq!((arrows(&execution).len(), noted_lines(&execution)), (0, vec![3]), "{rows}");
    }
}

#[test]
fn a_row_reaches_each_listed_receiver_unless_it_is_lost() {
    let execution = open(
        "time,from,to,message,status\n1s,b,a,pong,dropped\n2s,a,\"b,c\",hello,ok\n3s,a,*,hi,ok",
    );
    assert_eq!(arrows(&execution), ["a 1 → b 2", "a 1 → c 1"]);
    assert_eq!((events(&execution).len(), execution.trace.cast.len()), (5, 3));
    assert_eq!(EventMark::NeverReceived.marked_events(&execution), [1]);
    assert_eq!(noted_lines(&execution), [0, 2, 3, 4]);
}

#[test]
fn a_span_that_ends_after_its_caller_has_no_return() {
    assert_eq!(arrows(&open(ZIPKIN.replace(":110", ":160"))), ["web 1 → db 1"]);
    assert_eq!(arrows(&open(ZIPKIN.replace(":110", ":10"))).len(), 2, "an early start is skew");
}

#[test]
fn a_link_from_a_consumer_to_a_producer_is_an_arrow() {
    let link = r#""links":[{"traceId":"A","spanId":"01"}]"#;
    let linked = OTLP.replace(r#""parentSpanId":"1""#, link);
    assert_eq!(arrows(&open(&linked)), [""; 0]);
    // Change the OTLP span kinds: client (3) to producer (4), and server (2) to consumer (5).
    let queued = linked.replace(":3,", ":4,").replace(":2,", ":5,");
    assert_eq!(arrows(&open(queued)), ["web 1 → db 1"]);
}
