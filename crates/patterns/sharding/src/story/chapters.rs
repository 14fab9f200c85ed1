//! Declares the story: the order of the chapters, the settings above the scene, the colored words
//! and the suggested experiments. `tests/branches.txt` shows every wording of the chapters.

use super::chapter_1::PROBLEM;
use super::chapter_2::PATTERN;
use super::chapter_3::LIMIT;
use super::meaning::meaning;
use super::outcomes::outcomes;
use crate::Sharding;
use crate::scene::key_moments::KEY_MOMENTS;
use crate::scene::{NO_MOVE, SHOW_ANSWER};
use crate::text::rules_off::RULES_OFF;
use lesson::draw::Color;
use lesson::split_story;
use lesson::storyboard::ColoredWord;
use lesson::telling::Story;

pub(crate) static STORY: Story<Sharding> =
    split_story!(Sharding, &[PROBLEM, PATTERN, LIMIT], outcomes, meaning, RULES_OFF)
        .nouns(&[("App server", "the app server"), ("Coordinator", "the coordinator")])
        .settings(&[("placement", "Placement"), ("nodes", "Nodes"), ("vnodes", "Virtual nodes")])
        .value_names(&[("ring", "Ring"), ("mod", "Mod N"), ("story", "hand-picked")])
        .colored_words(WORDS)
        .fast_forwarding(&[
            ("hot-key", 12..84, "the requests keep coming"),
            ("another-node", 119..178, "the requests keep coming"),
        ])
        .key_moments(KEY_MOMENTS)
        .suggested_experiments(&["one-point", "crash-in-move", "hot-key"])
        .layout_cues(&[NO_MOVE, SHOW_ANSWER]);

const WORDS: &[ColoredWord] = &[
    ColoredWord::new("Ana", Color::Id(3)),
    ColoredWord::new("Moved", Color::Answer),
    ColoredWord::new("Mia’s cart", Color::Bad),
    ColoredWord::for_node("app server", Color::Ink, "R"),
    ColoredWord::for_node("coordinator", Color::Ink, "K"),
    ColoredWord::for_node("Node A", Color::Id(0), "A"),
    ColoredWord::for_node("Node B", Color::Id(1), "B"),
    ColoredWord::for_node("Node C", Color::Id(2), "C"),
    ColoredWord::for_node("Node D", Color::Id(4), "D"),
    ColoredWord::for_node("Node E", Color::Id(3), "E"),
    ColoredWord::for_node("Node F", Color::Request, "F"),
    ColoredWord::for_node("Node G", Color::Warn, "G"),
];
