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
use lesson::storyboard::Word;
use lesson::telling::Story;

pub(crate) static STORY: Story<MessageQueue> =
    split_story!(MessageQueue, &[PROBLEM, PATTERN, LIMIT], outcomes, meaning, RULES_OFF)
        .nouns(&[("Shop", "the shop"), ("Broker", "the broker"), ("Dock", "the dock")])
        .settings(&[("commit", "Commit"), ("partitions", "Partitions"), ("packers", "Packers")])
        .value_names(&[("after", "after work"), ("before", "before work")])
        .words(WORDS)
        .fast_forwarding(&[("bad-address", 58..74, "the packers poll and send heartbeats")])
        .key_moments(KEY_MOMENTS)
        .suggested(&["commit-first", "third-packer", "no-keys"]);

const WORDS: &[Word] = &[
    Word::new("Ana", CUSTOMER_COLORS[0]),
    Word::new("Ben", CUSTOMER_COLORS[1]),
    Word::node("shop", Color::Ink, "S"),
    Word::node("broker", Color::Ink, "B"),
    Word::node("dock", Color::Ink, "D"),
    Word::node("Packer 1", PACKER_COLORS[0], "P1"),
    Word::node("Packer 2", PACKER_COLORS[1], "P2"),
    Word::node("Packer 3", PACKER_COLORS[2], "P3"),
    Word::new("flag", Color::Warn),
    Word::new("lost", Color::Bad),
    Word::new("at least once", Color::Warn),
    Word::new("at most once", Color::Warn),
];
