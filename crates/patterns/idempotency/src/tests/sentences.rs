//! Tests that captions, notes and story parts are true of their run.

use lesson::run::Trace;
use testing::{metric, narration, sentences_of};

fn run(query: &str) -> Trace {
    super::run(&format!("skip=all&{query}"))
}

#[test]
fn a_sentence_names_its_purchase_if_there_are_several() {
    let trace = run("do=0.drop.Ana-S.1~100ms.pay.Ana~300ms.pay.Ana");
    assert!(narration(&trace, "confirmed").contains("stops retrying purchase 2"));
    assert!(narration(&trace, "retry").contains("has not heard “Paid” for purchase 1"));
    assert_eq!(
        sentences_of(&trace, "retries"),
        ["It retries “Charge $40” (purchase 1), with the same key."]
    );
}

#[test]
fn giving_up_on_one_purchase_says_nothing_about_another() {
    let trace = run("attempts=2&do=0.cut.Ana-S~100ms.pay.Ana~900ms.pay.Ana");
    assert!(narration(&trace, "give-up").contains("no more requests for purchase 1"));
}

#[test]
fn a_retry_that_a_crash_prevents_is_neither_told_nor_counted() {
    let trace = run("do=0.drop.Ana-S.1~100ms.pay.Ana~200ms.crash.Ana.0");
    assert!(narration(&trace, "retry").contains("about to retry"));
    assert_eq!(metric(&trace, "requests"), Some(1.0));
}

#[test]
fn a_reply_that_a_crash_prevents_is_not_told_as_sent() {
    for (part, interventions) in [
        ("running", "100ms.pay.Ana~110ms.dup.Ana-S.1~155ms.crash.S.0"),
        ("replay", "0.drop.S-Ana.1~100ms.pay.Ana~1s.crash.S.0"),
    ] {
        let trace = run(&format!("do={interventions}"));
        let text = narration(&trace, part);
        assert!(text.ends_with("before it sends anything."), "{text}");
        assert!(!text.contains(" answers ") && !text.contains("and sends"), "{text}");
    }
}

/// Returns the captions and notes of a run with these interventions.
fn told(script: &str) -> String {
    let mut all = Vec::new();
    for record in &run(&format!("do={script}")).records {
        all.push(record.text.clone());
        all.extend(record.notes.iter().map(|note| note.text.clone()));
    }
    all.join(" ")
}

#[test]
fn an_event_claims_only_what_has_happened() {
    for (script, said, unsaid) in [
        ("100ms.pay.Ana~200ms.crash.S.0", "Key 7f3a is saved", "sends OrderPaid"),
        ("100ms.pay.Ana~460ms.crash.S&off=atomic", "a separate write", "replies"),
        ("0.drop.S-Ana.1~100ms.pay.Ana&keys=off", "receives a retry", "key"),
        ("0.drop.S-Ana.1~100ms.pay.Ana&off=same-key", "with a new key", "same key"),
        ("0.dup.S-Ana.1~100ms.pay.Ana", "already knew", "retry"),
        ("0.crash.Ana~100ms.pay.Ana", "cannot pay", "starts a purchase"),
    ] {
        let text = told(script);
        assert!(text.contains(said) && !text.contains(unsaid), "{script}: {text}");
    }
}
