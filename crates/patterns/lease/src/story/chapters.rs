//! Declares the story: the order of the chapters, the settings above the scene, the colored words
//! and the suggested experiments. `tests/branches.txt` shows every wording of the chapters.

use super::chapter_1::PROBLEM;
use super::chapter_2::PATTERN;
use super::chapter_3::LIMIT;
use super::meaning::meaning;
use super::outage::outage;
use super::outcomes::outcomes;
use super::script::conditional_lines;
use crate::Lease;
use crate::scene::cue::{BOTH_TRADES, GRADUAL, NO_HISTORY, TIMELINE, WAITING};
use crate::scene::key_moments::KEY_MOMENTS;
use crate::text::rules_off::RULES_OFF;
use lesson::draw::Color;
use lesson::split_story;
use lesson::storyboard::ColoredWord;
use lesson::telling::{AnimationOrder, Story};

pub(crate) static STORY: Story<Lease> =
    split_story!(Lease, &[PROBLEM, PATTERN, LIMIT], outcomes, meaning, RULES_OFF, outage)
        .requests(conditional_lines)
        .nouns(&[("Coordinator", "the coordinator"), ("Store", "the store")])
        .settings(&[
            ("lease", "Lease"),
            ("deadline", "Holder stops after"),
            ("skew", "Clock drift of A"),
            ("fencing", "Fencing"),
        ])
        .value_names(&[
            ("on", "On"),
            ("off", "Off"),
            ("coordination=lease", "the lease holder"),
            ("coordination=none", "every node"),
            ("coordinator=single", "one, in memory"),
            ("coordinator=durable", "one, with a disk"),
            ("coordinator=replicated", "three"),
            ("workload=story", "the story"),
            ("workload=crash", "the holder crashes"),
        ])
        .colored_words(WORDS)
        .fast_forwarding(&[
            ("same-price", 10..12, "Trader 1 asks Node A"),
            ("same-price", 14..18, "Node B reads from the store"),
            ("holder-crashes", 23..26, "Node A renews again"),
            ("next-holder", 27..29, "Node B asks again"),
            ("updates-continue", 38..43, "Node B prepares a write"),
            ("worst-pause", 0..7, "Node A gets the lease"),
            ("others-move-on", 12..17, "Node B prepares a write"),
            ("others-move-on", 18..21, "Trader 2 asks Node B"),
        ])
        .key_moments(KEY_MOMENTS)
        // The timeline repeats what the nodes show, so it changes together with them.
        .changing_in(AnimationOrder { simultaneous_keys: "inset", ..AnimationOrder::DEFAULT })
        .suggested_experiments(&["two-writers", "paused", "slow-clock"])
        .layout_cues(&[BOTH_TRADES, GRADUAL, NO_HISTORY, TIMELINE, WAITING]);

const WORDS: &[ColoredWord] = &[
    ColoredWord::for_node("Node A", Color::Id(0), "A"),
    ColoredWord::for_node("Node B", Color::Id(1), "B"),
    ColoredWord::for_node("Trader 1", Color::Id(3), "T1"),
    ColoredWord::for_node("Trader 2", Color::Id(4), "T2"),
    ColoredWord::for_node("coordinator", Color::Ink, "L"),
    ColoredWord::for_node("store", Color::Ink, "S"),
    ColoredWord::new("$100", Color::Bad),
    ColoredWord::new("margin", Color::Warn),
    ColoredWord::new("Renew", Color::Request),
    ColoredWord::new("fencing token", Color::Warn),
    ColoredWord::new("token", Color::Warn),
    ColoredWord::new("token 34", Color::Warn),
    ColoredWord::new("pauses", Color::Warn),
    ColoredWord::new("rejects", Color::Bad),
];
