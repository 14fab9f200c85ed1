//! The storyboard: the order of the chapters, the settings above the scene, the colored words and
//! the suggested experiments.

use super::chapter_1::PROBLEM;
use super::chapter_2::PATTERN;
use super::chapter_3::LIMIT;
use crate::draw::Color;
use crate::lesson::storyboard::{Storyboard, Word};
use crate::scene::ANA_COLOR;

pub(crate) static STORYBOARD: Storyboard = Storyboard {
    chapters: &[PROBLEM, PATTERN, LIMIT],
    settings: &[("keys", "Idempotency keys"), ("attempts", "Attempts"), ("backoff", "Backoff")],
    value_names: &[],
    words: &[
        Word::node("Ana", ANA_COLOR, "Ana"),
        Word::node("phone", ANA_COLOR, "Ana"),
        Word::node("payment service", Color::Ink, "S"),
        Word::node("warehouse", Color::Ink, "W"),
        Word::new("lost", Color::Bad),
        Word::new("$80", Color::Bad),
        Word::new("crashes", Color::Bad),
        Word::new("idempotency key", Color::Warn),
        Word::new("key", Color::Warn),
        Word::new("transaction", Color::Request),
        Word::new("outbox", Color::Request),
        Word::new("stored reply", Color::Answer),
    ],
    suggested: &["still-running", "two-writes", "storm"],
};
