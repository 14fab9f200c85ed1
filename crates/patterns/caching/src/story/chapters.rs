//! Declares the story: the order of the chapters, the settings above the scene, the colored words
//! and the suggested experiments. `tests/branches.txt` shows every wording of the chapters.

use super::chapter_1::PROBLEM;
use super::chapter_2::PATTERN;
use super::chapter_3::LIMIT;
use super::meaning::meaning;
use super::outcomes::outcomes;
use crate::Caching;
use crate::scene::key_moments::KEY_MOMENTS;
use crate::scene::{ANA_COLOR, BEN_COLOR};
use crate::text::rules_off::RULES_OFF;
use lesson::draw::Color;
use lesson::split_story;
use lesson::storyboard::ColoredWord;
use lesson::telling::Story;

pub(crate) static STORY: Story<Caching> =
    split_story!(Caching, &[PROBLEM, PATTERN, LIMIT], outcomes, meaning, RULES_OFF)
        .nouns(&[("Cache", "the cache"), ("Database", "the database")])
        .settings(&[("ttl", "Lifetime (TTL)"), ("on_write", "On a write"), ("leases", "Leases")])
        .colored_words(WORDS)
        .key_moments(KEY_MOMENTS)
        .suggested_experiments(&["lifetime", "crossed-updates", "cold-start"]);

const WORDS: &[ColoredWord] = &[
    ColoredWord::for_node("Ana", ANA_COLOR, "A"),
    ColoredWord::for_node("Ben", BEN_COLOR, "B"),
    ColoredWord::for_node("Server A", Color::Ink, "A"),
    ColoredWord::for_node("Server B", Color::Ink, "B"),
    ColoredWord::for_node("cache", Color::Ink, "C"),
    ColoredWord::for_node("database", Color::Ink, "D"),
    ColoredWord::new("hits", Color::Answer),
    ColoredWord::new("stale", Color::Bad),
    ColoredWord::new("lease", Color::Warn),
];
