//! The story: the list of chapters, the settings above the scene, the story's colored words and the
//! suggested experiments.

use super::chapter_1::PROBLEM;
use super::chapter_2::PATTERN;
use super::chapter_3::LIMIT;
use super::meaning::meaning;
use super::outage::outage;
use super::outcomes::outcomes;
use crate::TwoPhaseCommit;
use crate::scene::key_moments::{CHANGE_ORDER, KEY_MOMENTS};
use crate::text::rules_off::RULES_OFF;
use lesson::draw::Color;
use lesson::split_story;
use lesson::storyboard::ColoredWord;
use lesson::telling::Story;

pub(crate) static STORY: Story<TwoPhaseCommit> =
    split_story!(TwoPhaseCommit, &[PROBLEM, PATTERN, LIMIT], outcomes, meaning, RULES_OFF, outage)
        .nouns(&[("Coordinator", "the coordinator")])
        .settings(&[("amount", "Amount, $"), ("participants", "Nodes"), ("protocol", "Protocol")])
        .value_names(PROTOCOLS)
        .colored_words(WORDS)
        .fast_forwarding(&[
            ("crash-after-votes", 0..5, "both nodes vote YES, as before"),
            ("abort", 12..20, "more questions are lost"),
            ("told-one", 1..8, "both nodes vote YES, as before"),
            ("reads-commit", 10..18, "Node 2 asks in vain, as before"),
            ("remedies", 16..29, "a majority reports no decision"),
        ])
        .key_moments(KEY_MOMENTS)
        .changing_in(CHANGE_ORDER)
        .suggested_experiments(&["one-told", "three-coordinators", "saga-turns-back"]);

pub(super) const PROTOCOLS: &[(&str, &str)] = &[
    ("none", "None"),
    ("basic", "Two-phase commit"),
    ("presumed-abort", "Presumed abort"),
    ("cooperative", "Cooperative"),
    ("three-phase", "Three-phase"),
    ("saga", "Saga"),
];

pub(super) const WORDS: &[ColoredWord] = &[
    ColoredWord::new("customer", Color::Id(3)),
    ColoredWord::for_node("coordinator", Color::Ink, "C"),
    ColoredWord::for_node("Node 1", Color::Id(0), "N1"),
    ColoredWord::for_node("Node 2", Color::Id(1), "N2"),
    ColoredWord::new("prepare", Color::Request),
    ColoredWord::new("PREPARED", Color::Ink),
    ColoredWord::new("COMMIT", Color::Request),
    ColoredWord::new("ABORT", Color::Warn),
    ColoredWord::new("yes", Color::Answer),
    ColoredWord::new("acknowledged", Color::Answer),
    ColoredWord::new("in doubt", Color::Warn),
    ColoredWord::new("crashed", Color::Bad),
    ColoredWord::new("crashes", Color::Bad),
    ColoredWord::new("$4,000", Color::Bad),
    ColoredWord::new("$5,000", Color::Answer),
];
