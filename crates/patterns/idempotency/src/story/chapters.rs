//! Declares the story: the order of the chapters, the settings above the scene, the colored words
//! and the suggested experiments. `tests/branches.txt` shows every wording of the chapters.

use super::chapter_1::PROBLEM;
use super::chapter_2::PATTERN;
use super::chapter_3::LIMIT;
use super::meaning::meaning;
use super::outcomes::outcomes;
use crate::Idempotency;
use crate::scene::ANA_COLOR;
use crate::scene::key_moments::{CHANGE_ORDER, KEY_MOMENTS};
use crate::text::rules_off::RULES_OFF;
use lesson::draw::Color;
use lesson::split_story;
use lesson::storyboard::ColoredWord;
use lesson::telling::Story;

pub(crate) static STORY: Story<Idempotency> =
    split_story!(Idempotency, &[PROBLEM, PATTERN, LIMIT], outcomes, meaning, RULES_OFF)
        .nouns(&[
            ("Payment service", "the payment service"),
            ("Warehouse", "the warehouse"),
            ("Crowd", "the crowd"),
        ])
        .settings(&[("keys", "Idempotency keys"), ("attempts", "Attempts"), ("backoff", "Backoff")])
        .value_names(&[("workload=scenario", "the story"), ("workload=probe", "none")])
        .colored_words(WORDS)
        .fast_forwarding(&[
            ("keys-expire", 0..8, "Ana is charged, but her phone pauses"),
            ("keys-expire", 9..12, "the phone resumes and retries"),
        ])
        .key_moments(KEY_MOMENTS)
        .changing_in(CHANGE_ORDER)
        .suggested_experiments(&["still-running", "two-writes", "storm"]);

const WORDS: &[ColoredWord] = &[
    ColoredWord::for_node("Ana", ANA_COLOR, "Ana"),
    ColoredWord::for_node("phone", ANA_COLOR, "Ana"),
    ColoredWord::for_node("payment service", Color::Ink, "S"),
    ColoredWord::for_node("warehouse", Color::Ink, "W"),
    ColoredWord::new("lost", Color::Bad),
    ColoredWord::new("$80", Color::Bad),
    ColoredWord::new("crashes", Color::Bad),
    ColoredWord::new("idempotency key", Color::Warn),
    ColoredWord::new("key", Color::Warn),
    ColoredWord::new("transaction", Color::Request),
    ColoredWord::new("outbox", Color::Request),
    ColoredWord::new("stored reply", Color::Answer),
];
