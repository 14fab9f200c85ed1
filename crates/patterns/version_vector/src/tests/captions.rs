//! Regression tests for captions that were wrong in particular runs.

use super::{narration, run, shown};
use crate::checks::guarantees::STOCK;
use testing::support::grammar::texts;
use testing::{assert_holds, sentences_of};

#[test]
fn siblings_with_the_same_stock_show_that_stock() {
    let trace = run(
        "resolve=keep-siblings&skip=all&do=10ms.receive.A.20~10ms.ship.B.5~3s.merge.A~3s.merge.B",
    );
    assert_eq!(shown(&trace), ["115"; 3]);
    assert_holds(&trace, STOCK);
    for text in texts(&trace) {
        // No text says "115 or 115", "115 and 115" or the like.
        let words: Vec<&str> = text.split(' ').collect();
        let is_repeat = |it: &[&str]| it[0].ends_with("115") && it[2].starts_with("115");
        assert!(!words.windows(3).any(is_repeat), "{text}");
    }
}

#[test]
fn a_lost_write_is_not_blamed_on_a_rule_that_would_not_have_kept_it() {
    let clerks = "warehouses=2&clerks=2&sync=off&skip=all&do=10ms.look.K1.A~12ms.look.K2.A~\
                  30ms.in.K1.A.20~44ms.out.K2.A.40";
    let with_all_rules = run(clerks);
    for off in ["by-entry", "replace-what-was-read"] {
        let trace = run(&format!("off={off}&{clerks}"));
        assert_eq!(narration(&trace, "lost"), narration(&with_all_rules, "lost"), "{off}");
    }
}

#[test]
fn a_split_into_one_group_separates_no_warehouses() {
    let trace = run("skip=all&do=1s.split.A,B,C");
    assert!(trace.parts.iter().any(|part| part.name == "split" && part.trigger_event.is_none()));
}

#[test]
fn equal_timestamps_are_not_called_earlier_or_later() {
    let trace = run("scheme=last-writer-wins&warehouses=2&sync=off&skip=all&\
                     do=10ms.receive.A.20~10ms.ship.B.5~20ms.sync.A");
    assert!(sentences_of(&trace, "finds-earlier")[0].contains("wins the tie"));
    assert!(sentences_of(&trace, "finds-later")[0].contains("loses the tie"));
}

#[test]
fn an_ack_of_an_earlier_record_does_not_confirm_the_current_one() {
    let trace = run("warehouses=2&skip=all&do=10ms.receive.A.20~20ms.sync.A~21ms.ship.A.5");
    let ack = trace.records.iter().find(|record| record.text.contains("acknowledgment"));
    assert!(ack.expect("an ACK").text.contains("of an earlier sync"));
}
