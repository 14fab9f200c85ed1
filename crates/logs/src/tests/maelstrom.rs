//! Tests the message logs of Maelstrom and its nodes, and incomplete Jepsen histories.

use super::helpers::{merged, open};
use super::{arrows, events, has_note, hosts};
use crate::EventMark;

const N0: &str = r#"2026/05/04 10:00:00 Node n0 initialized
2026/05/04 10:00:00 Sent {"src":"n0","dest":"n1","body":{"type":"add","n":12,"msg_id":4}}
2026/05/04 10:00:00 Received {n1 n0 {"type":"add_ok","in_reply_to":4}}
"#;
const N1: &str = r#"2026/05/04 10:00:00 Received {n0 n1 {"msg_id":4,"n":12,"type":"add"}}
2026/05/04 10:00:00 Sent {"src":"n1","dest":"n0","body":{"type":"add_ok","in_reply_to":4}}
"#;

#[test]
fn node_logs_have_an_arrow_per_message() {
    for execution in [merged(&[("a.log", N0), ("b.log", N1)]), open([N1, N0].concat())] {
        assert_eq!(execution.trace.messages.len(), 2);
        assert!(EventMark::NeverReceived.marked_events(&execution).is_empty());
    }
    let execution = merged(&[("a.log", N0), ("b.log", N1)]);
    assert_eq!(arrows(&execution), ["n0 2 → n1 1", "n1 2 → n0 3"]);
}

#[test]
fn equal_messages_within_one_second_are_paired_in_order() {
    let execution = merged(&[("n1.log", N1.repeat(2)), ("n0.log", N0.repeat(2))]);
    assert_eq!(execution.trace.messages.len(), 4);
}

#[test]
fn a_message_is_lost_only_if_its_receiver_is_in_the_log() {
    let alone = open(N0);
    assert!(
        EventMark::NeverReceived.marked_events(&alone).is_empty()
            && has_note(&alone, "not in the log")
    );
    let lost = merged(&[("n0.log", N0), ("n1.log", &N1.replace(":12", ":13"))]);
    assert_eq!(EventMark::NeverReceived.marked_events(&lost).len(), 1);
}

#[test]
fn the_network_log_has_an_arrow_per_message() {
    for (start, tag) in [
        (
            "2026-05-04 10:00:00,100{GMT}\tINFO\t[w] maelstrom.net:",
            "#maelstrom.net.message.Message",
        ),
        ("INFO [2026-05-04 10:00:00,100] n1 stdout - maelstrom.net", ""),
    ] {
        let line = |verb: &str, id: u8| {
            let ends =
                [r#":src "c1", :dest "n1""#, r#":src "n1", :dest "c1""#][usize::from(id % 2)];
            format!("{start} :{verb} {tag}{{:id {id}, {ends}, :body {{:type \"echo\"}}}}\n")
        };
        let sends = [line("send", 0), line("send", 1)].concat();
        let all = [("send", 0), ("recv", 0), ("send", 1), ("recv", 1), ("send", 2)];
        let all = all.map(|(verb, id)| line(verb, id)).concat();
        let execution = open(format!("{all}INFO  jepsen.util - 0\t:invoke\t:echo\t1\n"));
        assert_eq!(hosts(&execution), ["c1", "n1", "process 0"]);
        assert_eq!(arrows(&execution), ["c1 1 → n1 1", "n1 2 → c1 2"]);
        assert_eq!(EventMark::NeverReceived.marked_events(&execution), [5]);
        assert_eq!(execution.event_details[1].when, "2026-05-04 10:00:00,100");
        let half = open(sends);
        assert!(
            EventMark::NeverReceived.marked_events(&half).is_empty()
                && has_note(&half, "--log-net-recv")
        );
    }
}

#[test]
fn an_incomplete_history_keeps_its_operations() {
    for (text, expected) in [
        (
            "{:type :invoke, :process 0, :value [[:append 1 7]]}",
            "process 0: invoke [[:append 1 7]]",
        ),
        ("{:type :ok, :process 0, :f :txn, :value [[:r 1]]}", "process 0: ok txn [[:r 1]]"),
        ("{:type :ok, :value [[:r 1]]}", "test: ok [[:r 1]]"),
        (r#"{"type":"invoke","process":0,"value":[["r",1]]}"#, r#"process 0: invoke [["r",1]]"#),
        (r#"{"type":"info","process":"a","value":1,"msg":"no history"}"#, "a: no history"),
    ] {
        assert_eq!(events(&open(text)), [expected]);
    }
}
