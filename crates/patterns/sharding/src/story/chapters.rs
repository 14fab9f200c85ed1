//! The storyboard: the order of the chapters, the colors of words, the suggested experiments, and
//! the settings above the scene.

use super::chapter_1::PROBLEM;
use super::chapter_2::PATTERN;
use super::chapter_3::LIMIT;
use crate::draw::Color;
use crate::lesson::storyboard::{Storyboard, Word};

pub(crate) static STORYBOARD: Storyboard = Storyboard {
    chapters: &[PROBLEM, PATTERN, LIMIT],
    settings: &[("placement", "Placement"), ("nodes", "Nodes"), ("vnodes", "Virtual nodes")],
    value_names: &[("ring", "Ring"), ("mod", "Mod N"), ("story", "hand-picked")],
    words: &[
        Word::new("Ana", Color::Id(3)),
        Word::new("Moved", Color::Answer),
        Word::new("Mia’s cart", Color::Bad),
        Word::node("app server", Color::Ink, "R"),
        Word::node("coordinator", Color::Ink, "K"),
        Word::node("Node A", Color::Id(0), "A"),
        Word::node("Node B", Color::Id(1), "B"),
        Word::node("Node C", Color::Id(2), "C"),
        Word::node("Node D", Color::Id(4), "D"),
        Word::node("Node E", Color::Id(3), "E"),
    ],
    suggested: &["one-point", "crash-in-move", "stale-map"],
};
