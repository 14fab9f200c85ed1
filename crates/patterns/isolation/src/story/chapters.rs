//! Declares the story: the order of the chapters, the settings above the scene, the colored words
//! and the suggested experiments. `tests/branches.txt` shows every wording of the chapters.

use super::chapter_1::PROBLEM;
use super::chapter_2::PATTERN;
use super::chapter_3::LIMIT;
use super::meaning::meaning;
use super::outcomes::outcomes;
use crate::Isolation;
use crate::engine::protocol::{ANA, BEN};
use crate::scene::color_of;
use crate::scene::key_moments::KEY_MOMENTS;
use crate::settings::Level;
use crate::text::rules_off::RULES_OFF;
use lesson::split_story;
use lesson::storyboard::ColoredWord;
use lesson::telling::Story;

pub(crate) static STORY: Story<Isolation> =
    split_story!(Isolation, &[PROBLEM, PATTERN, LIMIT], outcomes, meaning, RULES_OFF)
        .nouns(&[
            ("Database", "the database"),
            ("Ana", "Ana's computer"),
            ("Ben", "Ben's computer"),
            ("Cy", "Cy's computer"),
        ])
        .settings(&[("level", "Level"), ("for_update", "Lock reads"), ("retry", "Retry")])
        .value_names(&[
            ("read-uncommitted", Level::ReadUncommitted.name()),
            ("read-committed", Level::ReadCommitted.name()),
            ("snapshot", "snapshot (repeatable read)"),
        ])
        .colored_words(&[
            ColoredWord::for_node("Ana", color_of(ANA), "A"),
            ColoredWord::for_node("Ben", color_of(BEN), "B"),
        ])
        .fast_forwarding(&[
            ("two-moments", 0..11, "Ana counts the adults, and Ben commits"),
            ("strictest-level", 1..13, "both clerks count and sell, as before"),
            ("locks-instead", 1..3, "Ana counts, and locks the rows"),
            ("new-rows", 1..10, "Ana locks the rows, and Ben waits"),
        ])
        .key_moments(KEY_MOMENTS)
        .suggested_experiments(&["read-skew", "phantom", "deadlock"]);
