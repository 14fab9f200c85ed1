//! Declares the story: the order of the chapters, the settings above the scene, the colored words
//! and the suggested experiments. `tests/branches.txt` shows every wording of the chapters.

use super::chapter_1::PROBLEM;
use super::chapter_2::PATTERN;
use super::chapter_3::LIMIT;
use super::meaning::meaning;
use super::outcomes::outcomes;
use crate::LeaderFollower;
use crate::engine::cast::{ANA, BEN};
use crate::scene::key_moments::KEY_MOMENTS;
use crate::scene::{ELM, LOSS_AFTER_RELOAD, NO_POSITIONS, OAK, user_color};
use crate::text::rules_off::RULES_OFF;
use lesson::draw::Color;
use lesson::split_story;
use lesson::storyboard::ColoredWord;
use lesson::telling::Story;

pub(crate) static STORY: Story<LeaderFollower> =
    split_story!(LeaderFollower, &[PROBLEM, PATTERN, LIMIT], outcomes, meaning, RULES_OFF)
        .nouns(&[("Failover manager", "the failover manager")])
        .settings(&[("replication", "Replication"), ("reads", "Reads"), ("lag", "Average lag")])
        .value_names(&[
            ("async", "asynchronous"),
            ("semi", "semi-synchronous"),
            ("sync", "synchronous"),
            ("session", "with a session"),
            ("any", "at any node"),
            ("leader", "at the leader"),
            ("workload=story", "the story"),
            ("workload=reload", "save, then reload"),
            ("workload=writes", "saves until a failover"),
        ])
        .colored_words(WORDS)
        .fast_forwarding(&[
            ("second-copy", 0..5, "Ana saves Elm St, and Follower C gets a copy"),
            ("second-copy", 6..22, "Node A crashes, a follower takes over, and Ana reloads"),
            ("consistent-or-available", 0..5, "the leader still confirms Elm St"),
            ("consistent-or-available", 6..8, "Ben reloads from Follower B"),
        ])
        .key_moments(KEY_MOMENTS)
        .suggested_experiments(&["wait-for-all", "safe-failover", "stay-available"])
        .layout_cues(&[LOSS_AFTER_RELOAD, NO_POSITIONS]);

const WORDS: &[ColoredWord] = &[
    ColoredWord::for_node("Ana", user_color(ANA), "Ana"),
    ColoredWord::for_node("Ben", user_color(BEN), "Ben"),
    ColoredWord::for_node("Leader A", Color::Ink, "A"),
    ColoredWord::for_node("Node A", Color::Ink, "A"),
    ColoredWord::for_node("Leader B", Color::Ink, "B"),
    ColoredWord::for_node("Follower B", Color::Ink, "B"),
    ColoredWord::for_node("Follower C", Color::Ink, "C"),
    ColoredWord::for_node("failover manager", Color::Ink, "M"),
    ColoredWord::new("Oak St", OAK),
    ColoredWord::new("Elm St", ELM),
    ColoredWord::new("crashes", Color::Bad),
];
