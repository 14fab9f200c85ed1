//! The storyboard: the list of chapters, the settings above the scene, the story's colored words
//! and the suggested experiments.

use super::chapter_1::PROBLEM;
use super::chapter_2::PATTERN;
use super::chapter_3::LIMIT;
use crate::draw::Color;
use crate::lesson::storyboard::{Storyboard, Word};

pub(crate) static STORYBOARD: Storyboard = Storyboard {
    chapters: &[PROBLEM, PATTERN, LIMIT],
    settings: &[("amount", "Amount, $"), ("participants", "Nodes"), ("protocol", "Protocol")],
    value_names: &[
        ("none", "None"),
        ("basic", "Two-phase commit"),
        ("presumed-abort", "Presumed abort"),
        ("cooperative", "Cooperative"),
        ("three-phase", "Three-phase"),
        ("saga", "Saga"),
    ],
    words: &[
        Word::new("customer", Color::Id(3)),
        Word::node("coordinator", Color::Ink, "C"),
        Word::node("Node 1", Color::Id(0), "N1"),
        Word::node("Node 2", Color::Id(1), "N2"),
        Word::new("prepare", Color::Request),
        Word::new("PREPARED", Color::Ink),
        Word::new("COMMIT", Color::Request),
        Word::new("ABORT", Color::Warn),
        Word::new("yes", Color::Answer),
        Word::new("acknowledged", Color::Answer),
        Word::new("in doubt", Color::Warn),
        Word::new("crashed", Color::Bad),
        Word::new("crashes", Color::Bad),
        Word::new("$4,000", Color::Bad),
        Word::new("$5,000", Color::Answer),
    ],
    suggested: &["one-told", "three-phase-split", "saga-turns-back"],
};

pub(super) const BANKS: &[&str] = &["bank-1", "bank-2"];
