//! Declares the story: its chapters, the suggested experiments, the settings above the scene, and
//! the color of each word that a text marks as `[[word]]`.
//!
//! No chapter starts at time 0. The page skips ahead to the first query or the first central copy.

use super::chapter_1::PROBLEM;
use super::chapter_2::PATTERN;
use super::chapter_3::LIMIT;
use super::meaning::{NOUNS, meaning};
use super::outage::outage;
use super::outcomes::outcomes;
use crate::Federation;
use crate::scene::cue::{CLOSE_UP, FEED, RESULT};
use crate::scene::key_moments::KEY_MOMENTS;
use crate::text::rules_off::RULES_OFF;
use lesson::draw::Color;
use lesson::split_story;
use lesson::storyboard::ColoredWord;
use lesson::telling::Story;

pub(crate) static STORY: Story<Federation> =
    split_story!(Federation, &[PROBLEM, PATTERN, LIMIT], outcomes, meaning, RULES_OFF, outage)
        .nouns(NOUNS)
        .settings(&[
            ("centralised", "Central copy"),
            ("execution", "Sub-queries"),
            ("freshness", "Freshness bound"),
        ])
        .value_names(&[
            ("parallel", "In parallel"),
            ("sequential", "One by one"),
            ("join=cheapest", "the faster way"),
            ("join=bind", "send keys (bind)"),
            ("join=hash", "fetch both (hash)"),
            ("hedge=p95", "when unusually slow"),
            ("moment=latest", "latest of each"),
            ("moment=common", "same for all"),
            ("catalog=fresh", "up to date"),
            ("service=constant", "not at all"),
            ("service=exponential", "a lot (exponential)"),
            ("service=tail", "1 in 50 is slow"),
            ("workload=story", "the story"),
            ("workload=probe", "one after another"),
            ("workload=burst", "many at once"),
            ("formats=same", "all SQL"),
            ("formats=mixed", "SQL, CSV and JSON"),
            ("formats=changed", "mixed, unit changed"),
        ])
        .colored_words(WORDS)
        .fast_forwarding(&[
            ("catches-up", 58..63, "the manager orders a sale"),
            ("catches-up", 69..86, "the manager sends her query again"),
            ("behind-again", 9..26, "the first query runs as before"),
            ("behind-again", 33..43, "the replica of Feed B misses more updates"),
        ])
        .key_moments(KEY_MOMENTS)
        .suggested_experiments(&["fail-over", "changed-unit", "pushdown"])
        .layout_cues(&[CLOSE_UP, FEED, RESULT]);

const WORDS: &[ColoredWord] = &[
    ColoredWord::for_node("manager", Color::Id(3), "M"),
    ColoredWord::for_node("central database", Color::Ink, "E"),
    ColoredWord::for_node("query engine", Color::Ink, "E"),
    ColoredWord::for_node("Portfolio DB", Color::Id(0), "P1"),
    ColoredWord::for_node("Feed A", Color::Id(2), "FA1"),
    ColoredWord::for_node("Feed B", Color::Id(1), "FB1"),
    ColoredWord::for_node("Analytics", Color::Id(4), "R1"),
    ColoredWord::for_node("replica", Color::Bad, "FB2"),
    ColoredWord::new("sub-query", Color::Request),
    ColoredWord::new("freshness bound", Color::Warn),
    ColoredWord::new("$180.00", Color::Bad),
    ColoredWord::new("$181.79", Color::Bad),
    ColoredWord::new("$166.24", Color::Id(1)),
    ColoredWord::new("$165.36", Color::Id(1)),
    ColoredWord::new("$164.88", Color::Id(1)),
    ColoredWord::new("34\u{a0}ms", Color::Answer),
    ColoredWord::new("missing", Color::Bad),
];

pub(super) const SCREEN: &[&str] = &["screen"];
pub(super) const ENGINE: &[&str] = &["engine"];
