//! Declares the story: the order of the chapters, the settings above the scene, the colored words
//! and the suggested experiments. `tests/branches.txt` shows every wording of the chapters.

use super::chapter_1::PROBLEM;
use super::chapter_2::PATTERN;
use super::chapter_3::LIMIT;
use super::meaning::meaning;
use super::outcomes::outcomes;
use crate::MessageQueue;
use crate::scene::key_moments::KEY_MOMENTS;
use crate::scene::{CUSTOMER_COLORS, PACKER_COLORS};
use crate::text::rules_off::RULES_OFF;
use lesson::draw::Color;
use lesson::split_story;
use lesson::storyboard::ColoredWord;
use lesson::telling::Story;

pub(crate) static STORY: Story<MessageQueue> =
    split_story!(MessageQueue, &[PROBLEM, PATTERN, LIMIT], outcomes, meaning, RULES_OFF)
        .nouns(&[("Shop", "the shop"), ("Broker", "the broker"), ("Dock", "the dock")])
        .settings(&[("commit", "Commit"), ("partitions", "Partitions"), ("packers", "Packers")])
        .value_names(&[("after", "after work"), ("before", "before work")])
        .colored_words(WORDS)
        .fast_forwarding(&[("bad-address", 58..74, "the packers poll and send heartbeats")])
        .key_moments(KEY_MOMENTS)
        .suggested_experiments(&["commit-first", "third-packer", "no-keys"]);

const WORDS: &[ColoredWord] = &[
    ColoredWord::new("Ana", CUSTOMER_COLORS[0]),
    ColoredWord::new("Ben", CUSTOMER_COLORS[1]),
    ColoredWord::for_node("shop", Color::Ink, "S"),
    ColoredWord::for_node("broker", Color::Ink, "B"),
    ColoredWord::for_node("dock", Color::Ink, "D"),
    ColoredWord::for_node("Packer 1", PACKER_COLORS[0], "P1"),
    ColoredWord::for_node("Packer 2", PACKER_COLORS[1], "P2"),
    ColoredWord::for_node("Packer 3", PACKER_COLORS[2], "P3"),
    ColoredWord::new("flag", Color::Warn),
    ColoredWord::new("lost", Color::Bad),
    ColoredWord::new("at least once", Color::Warn),
    ColoredWord::new("at most once", Color::Warn),
];
