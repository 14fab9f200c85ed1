//! The storyboard: the order of the chapters, the settings above the scene, the colored words and
//! the suggested experiments. `retellings.rs` keeps the chapters' texts true under other settings,
//! and `tests/chapters.rs` pins each part's event to a fact.

use super::chapter_1::PROBLEM;
use super::chapter_2::PATTERN;
use super::chapter_3::LIMITS;
use crate::draw::Color;
use crate::lesson::storyboard::{Storyboard, Word};
use crate::scene::{ANA_COLOR, BEN_COLOR};

pub static STORYBOARD: Storyboard = Storyboard {
    chapters: &[PROBLEM, PATTERN, LIMITS],
    settings: &[("ttl", "Lifetime (TTL)"), ("on_write", "On a write"), ("leases", "Leases")],
    value_names: &[],
    words: &[
        Word::node("Ana", ANA_COLOR, "A"),
        Word::node("Ben", BEN_COLOR, "B"),
        Word::node("Server A", Color::Ink, "A"),
        Word::node("Server B", Color::Ink, "B"),
        Word::node("cache", Color::Ink, "C"),
        Word::node("database", Color::Ink, "D"),
        Word::new("hits", Color::Answer),
        Word::new("stale", Color::Bad),
        Word::new("lease", Color::Warn),
    ],
    suggested: &["lifetime", "crossed-updates", "cold-start"],
};
