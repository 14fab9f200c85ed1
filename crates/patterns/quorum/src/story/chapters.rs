//! The storyboard: the order of the chapters, the colors of words, the suggested experiments, and
//! the settings above the scene.

use super::chapter_1::PROBLEM;
use super::chapter_2::PATTERN;
use super::chapter_3::LIMIT;
use crate::draw::Color;
use crate::lesson::storyboard::{Storyboard, Word};

pub(crate) static STORYBOARD: Storyboard = Storyboard {
    chapters: &[PROBLEM, PATTERN, LIMIT],
    settings: &[("n", "N"), ("r", "R"), ("w", "W")],
    value_names: &[],
    words: &[
        Word::new("Doctor 1", Color::Id(0)),
        Word::new("Doctor 2", Color::Id(1)),
        Word::new("write quorum", Color::Id(0)),
        Word::new("read quorum", Color::Id(1)),
        Word::new("both", Color::Answer),
        Word::new("crashed", Color::Bad),
        Word::new("“No allergies”", Color::Bad),
        Word::node("Clinic A", Color::Ink, "A"),
        Word::node("Clinic B", Color::Ink, "B"),
        Word::node("Clinic D", Color::Ink, "D"),
        Word::node("Clinic E", Color::Ink, "E"),
    ],
    suggested: &["add-at-once", "sloppy", "hint"],
};
