//! The story: the order of the chapters, the colors of words, the suggested experiments, and the
//! settings above the scene.

use super::chapter_1::PROBLEM;
use super::chapter_2::PATTERN;
use super::chapter_3::LIMIT;
use super::meaning::meaning;
use super::outage::outage;
use super::outcomes::outcomes;
use super::script::conditional_lines;
use crate::Quorum;
use crate::scene::cue::{NO_OVERLAP, NO_REPAIR, TWO_WRITERS};
use crate::scene::key_moments::{CHANGE_ORDER, KEY_MOMENTS};
use crate::text::rules_off::RULES_OFF;
use lesson::draw::Color;
use lesson::split_story;
use lesson::storyboard::ColoredWord;
use lesson::telling::Story;

pub(crate) static STORY: Story<Quorum> =
    split_story!(Quorum, &[PROBLEM, PATTERN, LIMIT], outcomes, meaning, RULES_OFF, outage)
        .requests(|run| conditional_lines(run.settings))
        .nouns(&[("ReadReply", "reply")])
        .settings(&[("n", "N"), ("r", "R"), ("w", "W")])
        .value_names(&[
            ("handoff=sloppy", "sloppy quorum"),
            ("conflict=last-writer-wins", "last writer wins"),
            ("conflict=siblings", "keep both (siblings)"),
            ("contact=all", "all clinics"),
            ("contact=quorum", "only a quorum"),
            ("latency=linkedin-ssd", "as at LinkedIn, with SSDs"),
            ("latency=linkedin-disk", "as at LinkedIn, with disks"),
            ("latency=yammer", "as measured at Yammer"),
            ("latency=wan", "as between regions"),
            ("workload=scenario", "the story"),
            ("workload=probe", "write, then read"),
            ("workload=busy", "nonstop"),
            ("workload=empty", "none"),
        ])
        .colored_words(&[
            ColoredWord::new("Doctor 1", Color::Id(0)),
            ColoredWord::new("Doctor 2", Color::Id(1)),
            ColoredWord::new("write coordinator", Color::Id(0)),
            ColoredWord::new("read coordinator", Color::Id(1)),
            ColoredWord::new("write quorum", Color::Id(0)),
            ColoredWord::new("read quorum", Color::Id(1)),
            ColoredWord::new("both", Color::Answer),
            ColoredWord::new("crashed", Color::Bad),
            ColoredWord::new("“No allergies”", Color::Bad),
            ColoredWord::for_node("Clinic A", Color::Ink, "A"),
            ColoredWord::for_node("Clinic B", Color::Ink, "B"),
            ColoredWord::for_node("Clinic D", Color::Ink, "D"),
            ColoredWord::for_node("Clinic E", Color::Ink, "E"),
        ])
        .fast_forwarding(&[
            ("disappears-again", 28..36, "a second read begins"),
            ("write-back-first", 40..65, "the read answers, and a second one follows"),
            ("two-writers", 12..21, "both writes are confirmed"),
        ])
        .key_moments(KEY_MOMENTS)
        .changing_in(CHANGE_ORDER)
        .suggested_experiments(&["add-at-once", "three-down", "new-then-old"])
        .layout_cues(&[NO_OVERLAP, NO_REPAIR, TWO_WRITERS]);
