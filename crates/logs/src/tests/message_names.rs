//! Tests the arrows between events that only share the name of a message.

use super::helpers::open;
use super::{arrows, events, has_note};
use crate::EventMark;
use crate::timestamps::vector_clock;

fn arrows_of(rows: &str) -> Vec<String> {
    arrows(&open(format!("host,event\n{}\n", rows.replace(';', "\n"))))
}

#[test]
fn a_send_and_a_receipt_of_the_same_name_get_an_arrow() {
    for rows in [
        "A,sends m1;B,receives m1",
        "B,receives m1;A,sends m1",
        "A,send(m1);B,recv(m1)",
        "A,sent message m1 to B;B,got m1",
        "A,A sends m1;B,B gets m1 from A",
        "A,msg-7 sent with x=1;B,msg-7 arrives",
        "A,posts the vote;B,hears vote",
        "A,Sending PREPARE 4;B,Received PREPARE 4",
    ] {
        assert_eq!(arrows_of(rows), ["A 1 → B 1"], "{rows}");
    }
}

#[test]
fn the_direction_and_the_name_may_have_columns_of_their_own() {
    for text in [
        "process,type,message\nP1,send,m1\nP2,receive,m1\n",
        "process,type,message\nP1,send,hello\nP2,recv,hello\n",
        "node;direction;msg\nP1;out;m1\nP2;in;m1\n",
        "process,action,label\nP1,send,m1\nP2,deliver,m1\n",
        "process,kind,name\nP1,send,m1\nP2,receive,m1\n",
        "node=P1 type=send msg=m1\nnode=P2 type=recv msg=m1",
    ] {
        let execution = open(text);
        assert_eq!(arrows(&execution), ["P1 1 → P2 1"], "{text}");
        let clock: Vec<u64> = vector_clock(&execution.trace, 2).iter().map(|it| it.1).collect();
        assert_eq!(clock, [1, 1], "{text}");
    }
}

#[test]
fn a_local_event_keeps_its_text_beside_labeled_messages() {
    let execution = open("process,type,message\nP1,local,\nP1,send,m1\nP2,receive,m1\n");
    assert_eq!(events(&execution), ["P1: local", "P1: send", "P2: receive"]);
}

#[test]
fn names_tell_overtaking_messages_and_broadcasts_apart() {
    let rows = "A,sends m1;A,broadcasts m2;B,receives m2;B,receives m1;C,receives m2";
    assert_eq!(arrows_of(rows), ["A 1 → B 2", "A 2 → B 1", "A 2 → C 1"]);
}

#[test]
fn a_name_that_leaves_doubt_gives_no_arrow() {
    for rows in [
        "A,sends m1;B,receives m2",
        "A,sends m1;C,sends m1;B,receives m1",
        "A,sends ping;A,sends ping;B,receives ping;C,receives ping",
        "A,sends a message;B,receives a message",
        "A,sends m1 to C;B,receives m1;C,idles",
        "A,sends mail to the customer;B,receives mail",
        "A,fails to send m1;B,receives m1",
        "A,sends order m1;B,receives ack m1",
    ] {
        assert!(arrows_of(rows).is_empty(), "{rows}");
    }
    assert!(arrows(&open("time,host,event\n1,B,got vote\n2,A,sent vote\n")).is_empty());
}

#[test]
fn only_a_labeled_message_counts_as_never_received() {
    let execution = open("host,event\nA,sends m1\nA,sends m2\nA,sends the report\nB,receives m1\n");
    assert_eq!(EventMark::NeverReceived.marked_events(&execution), [2]);
    assert!(has_note(&execution, "guess for 1 arrow"));
}
