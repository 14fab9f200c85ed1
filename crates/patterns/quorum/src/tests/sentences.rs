//! Tests that captions, notes and story parts are true of their run.

use crate::Quorum;
use testing::run;

fn caption_of_last_intervention(interventions: &str) -> String {
    let trace = run::<Quorum>(&format!("n=3&skip=all&do={interventions}"));
    let last = trace.interventions.iter().filter_map(|it| it.event).max().expect("an intervention");
    trace.record(last).text.clone()
}

#[test]
fn a_second_split_lists_the_groups_that_exist() {
    assert_eq!(
        caption_of_last_intervention("0.split.A~10ms.split.B"),
        "The network splits: Clinic A | Clinic B | Clinic C."
    );
    assert_eq!(
        caption_of_last_intervention("0.split.A~5ms.heal~10ms.split.B"),
        "The network splits: Clinic A, Clinic C | Clinic B."
    );
}

#[test]
fn a_split_mentions_cuts_within_its_groups() {
    assert_eq!(
        caption_of_last_intervention("0.cut.A-C~10ms.split.B"),
        "The network splits: Clinic A, Clinic C | Clinic B, and earlier cuts remain."
    );
}

#[test]
fn a_cut_that_separates_no_groups_is_no_split() {
    for cut in ["0.cut.A,B-A,B", "0.split.A,B,C"] {
        assert!(!caption_of_last_intervention(cut).contains("network splits"), "{cut}");
    }
}

#[test]
fn a_message_that_is_not_sent_yet_is_not_told_as_sent() {
    assert!(caption_of_last_intervention("0.dup.A-B.1").ends_with("will be sent twice."));
}

#[test]
fn an_event_claims_only_what_happened() {
    for (settings, interventions, said, unsaid) in [
        ("w=2", "0.dup.A-B.1~1ms.write.A.soy", "but already has “soy”", "keeps its newer"),
        ("w=3", "0.crash.C~0.dup.B-A.1~1ms.write.A.soy", "again. It has 2 ACKs", "is saved"),
        ("w=2", "1ms.write.A.soy~8ms.crash.A~9ms.restart.A", "in a crash", "has ended"),
        ("w=2", "0.crash.A~0.crash.B.0~1ms.read.C", "B receives the read.", "Doctor 2 sees"),
        ("w=2", "0.crash.A~1ms.read.A", "cannot open the chart", "opens"),
        (
            "w=2",
            "0.delay.A-C.1.60ms~1ms.write.A.soy~20ms.write.B.egg",
            "keeps its newer “egg”",
            "already has",
        ),
        (
            "off=keep-newest",
            "0.delay.A-C.1.60ms~1ms.write.A.soy~20ms.write.B.egg",
            "(ACK) to Clinic A's coordinator",
            "keeps",
        ),
        ("w=2", "1ms.write.A.soy~2ms.write.B.egg", "Another doctor records “egg”", "Doctor 1 is"),
        ("w=2", "1ms.write.A.soy~2ms.write.B.egg", "overwrites its chart", "stores “egg”"),
        ("w=2", "1ms.write.A.soy~20ms.write.B.egg", "Doctor 1 records “egg”", "Another doctor"),
        ("off=save-first", "1ms.write.A.soy~20ms.crash.B~21ms.restart.B", "and stores", "disk"),
    ] {
        let trace =
            run::<Quorum>(&format!("n=3&latency=constant&skip=all&{settings}&do={interventions}"));
        let mut all = String::new();
        for record in &trace.records {
            all.push_str(&record.text);
            all.extend(record.notes.iter().map(|note| format!(" {}", note.text)));
        }
        assert!(all.contains(said) && !all.contains(unsaid), "{interventions}: {all}");
    }
}
