//! Declares the story: the order of the chapters, the settings above the scene, the colored words
//! and the suggested experiments. `tests/branches.txt` shows every wording of the chapters.

use super::chapter_1::PROBLEM;
use super::chapter_2::PATTERN;
use super::chapter_3::LIMIT;
use super::meaning::meaning;
use super::outage::outage;
use super::outcomes::outcomes;
use super::script::conditional_lines;
use crate::VersionVectors;
use crate::scene::cue::{ABSORBED, CUSTOMERS, HISTORY, NO_ACKS, NO_REPLY, RESOLVED};
use crate::scene::key_moments::{CHANGE_ORDER, KEY_MOMENTS};
use crate::text::rules_off::RULES_OFF;
use lesson::draw::Color;
use lesson::split_story;
use lesson::storyboard::ColoredWord;
use lesson::telling::Story;

pub(crate) static STORY: Story<VersionVectors> =
    split_story!(VersionVectors, &[PROBLEM, PATTERN, LIMIT], outcomes, meaning, RULES_OFF, outage)
        .requests(|run| conditional_lines(run.settings))
        .settings(&[
            ("warehouses", "Warehouses"),
            ("scheme", "Versions by"),
            ("resolve", "On conflict"),
            ("opening", "Opening stock"),
            ("clerks", "Clerks"),
        ])
        .value_names(&[
            ("last-writer-wins", "Timestamp"),
            ("version-vector", "Version vector"),
            ("dotted", "Dotted vector"),
            ("merge-movements", "Count movements"),
            ("priority", "Prefer A, then B"),
            ("keep-highest", "Keep the highest"),
            ("keep-siblings", "Ask a person"),
            ("context=keep", "sent"),
            ("context=omit", "left out"),
            ("workload=scenario", "the story"),
            ("workload=busy", "many movements"),
            ("workload=empty", "none"),
        ])
        .colored_words(&[
            ColoredWord::for_node("Warehouse A", Color::Id(0), "A"),
            ColoredWord::for_node("Warehouse B", Color::Id(1), "B"),
            ColoredWord::for_node("Warehouse C", Color::Id(2), "C"),
            ColoredWord::new("Customer 1", Color::Id(4)),
            ColoredWord::new("Customer 2", Color::Id(3)),
            ColoredWord::new("overwritten", Color::Bad),
            ColoredWord::new("network partition", Color::Bad),
            ColoredWord::new("conflict", Color::Warn),
            ColoredWord::new("siblings", Color::Warn),
            ColoredWord::new("newer", Color::Answer),
            ColoredWord::new("90", Color::Answer),
            ColoredWord::new("−1", Color::Bad),
        ])
        .key_moments(KEY_MOMENTS)
        .changing_in(CHANGE_ORDER)
        .suggested_experiments(&["clocks-right", "clerks", "last-piece"])
        .layout_cues(&[ABSORBED, CUSTOMERS, HISTORY, NO_ACKS, NO_REPLY, RESOLVED]);
