//! Regression tests for the story's captions. When one write overwrites another, the caption must
//! correctly say whether the writer had read the overwritten value. Captions must also name the
//! real cause of a stale read, and use the right plural.

use super::{part_text, run};
use crate::Quorum;
use crate::engine::record::{Version, clinic};
use crate::story::adaptive::wording;
use crate::text;
use lesson::Lesson;
use sim::NodeId;
use testing::wording::difference;
use testing::{badges, rules};

const THREE_CLINICS: &str = "n=3&latency=constant&skip=all";

#[test]
fn the_story_says_whether_a_writer_had_read_the_write_that_is_lost() {
    let slow = "read_repair=off&do=0.delay.A-B.1.60ms~0.delay.A-C.1.60ms~5ms.write.A.latex";
    let write = ("iodine", Version { time: None, counter: 1, clinic: 1 });
    let [with, without] =
        [Some((NodeId(1), "latex")), None].map(|it| wording::lost_update(write, write, (3, 3), it));
    let had_read = difference(&with, &without);
    assert!(had_read.contains(&clinic(NodeId(1))) && had_read.contains("latex"), "{with}");
    for (read, has_read) in [("~12ms.read.B", true), ("~12ms.read.C", false), ("", false)] {
        let trace = run(&format!("{THREE_CLINICS}&{slow}{read}~30ms.write.B.iodine"));
        let text = part_text(&trace, "at-once").expect("latex is lost");
        assert_eq!(text.contains(had_read), has_read, "{text}");
        assert!(!text.contains("seen"), "{text}");
    }
}

/// A write replaces the siblings that its clinic holds. Unlike in Dynamo, the doctor does not send
/// along the versions that she has read, so no text may claim that her reads matter.
#[test]
fn a_write_replaces_the_siblings_of_its_clinic_and_the_texts_say_so() {
    let query = format!(
        "{THREE_CLINICS}&conflict=siblings\
         &do=5ms.write.A.latex~5ms.write.B.iodine~60ms.write.C.pollen"
    );
    assert_eq!(badges(&run(&query)), ["v3"; 3], "although no doctor has read anything");
    let experiment = crate::tests::lesson().experiment("siblings").expect("an experiment");
    let listing = rules::listing::<Quorum>(&query);
    for text in [text::CONFLICT[1].1, experiment.watch, &listing] {
        assert!(!text.contains("has read") && !text.contains("seen"), "{text}");
    }
    assert!(Quorum::about().omitted.contains("siblings"));
}

#[test]
fn a_stale_read_is_not_blamed_on_a_rule_that_played_no_part() {
    let clock = "latency=constant&skip=all&do=1ms.clock.A.-1s,100%~0.delay.C-A.1.40ms~\
                 5ms.write.C.latex~20ms.write.A.iodine~60ms.read.A";
    let sloppy = "n=3&handoff=sloppy&skip=all&\
                  do=1ms.split.A,D,E.B,C~5ms.write.A.penicillin~60ms.read.B";
    for query in [clock, sloppy] {
        let whole = part_text(&run(query), "answer").expect("the read is answered");
        assert!(whole.contains("is missing"), "{whole}");
        assert_eq!(part_text(&run(&format!("{query}&off=save-first")), "answer"), Some(whole));
    }
}

#[test]
fn the_overlap_caption_uses_the_correct_plural() {
    for (quorums, overlap) in [("r=2&w=2", "1 clinic is in"), ("r=3&w=2", "2 clinics are in")] {
        let trace = run(&format!("{THREE_CLINICS}&{quorums}&do=5ms.write.A.latex~40ms.read.B"));
        let text = part_text(&trace, "answer").expect("the read is answered");
        assert!(text.contains(overlap), "{text}");
    }
}
