//! The storyboard: the order of the chapters, the settings above the scene, the colors of words in
//! the story, and the suggested experiments.

use super::{chapter_1, chapter_2, chapter_3};
use crate::draw::Color;
use crate::lesson::storyboard::{Storyboard, Word};

pub(crate) static STORYBOARD: Storyboard = Storyboard {
    chapters: &[chapter_1::PROBLEM, chapter_2::PATTERN, chapter_3::LIMIT],
    settings: &[
        ("lease", "Lease"),
        ("deadline", "Holder stops after"),
        ("skew", "Clock drift of A"),
        ("fencing", "Fencing"),
    ],
    value_names: &[("on", "On"), ("off", "Off")],
    words: &[
        Word::node("Node A", Color::Id(0), "A"),
        Word::node("Node B", Color::Id(1), "B"),
        Word::node("Trader 1", Color::Id(3), "T1"),
        Word::node("Trader 2", Color::Id(4), "T2"),
        Word::node("coordinator", Color::Ink, "L"),
        Word::node("store", Color::Ink, "S"),
        Word::new("$100", Color::Bad),
        Word::new("margin", Color::Warn),
        Word::new("Renew", Color::Request),
        Word::new("fencing token", Color::Warn),
        Word::new("token", Color::Warn),
        Word::new("token 34", Color::Warn),
        Word::new("pauses", Color::Warn),
        Word::new("rejects", Color::Bad),
    ],
    suggested: &["two-writers", "never-told", "slow-clock"],
};

pub(super) const NODE_A: &[&str] = &["node-A"];
pub(super) const NODE_B: &[&str] = &["node-B"];
