//! The storyboard: the order of the chapters, the settings above the scene, the colors of words in
//! the story, and the suggested experiments.

use super::{chapter_1, chapter_2, chapter_3};
use crate::draw::Color;
use crate::lesson::storyboard::{Storyboard, Word};

pub(crate) static STORYBOARD: Storyboard = Storyboard {
    chapters: &[chapter_1::PROBLEM, chapter_2::PATTERN, chapter_3::LIMIT],
    settings: &[("replication", "Replication"), ("nodes", "Nodes"), ("election", "Min. timeout")],
    value_names: &[("raft", "Raft"), ("none", "None")],
    words: &[
        Word::node("Node A", Color::Ink, "A"),
        Word::node("Node B", Color::Ink, "B"),
        Word::node("Node C", Color::Ink, "C"),
        Word::node("Node D", Color::Ink, "D"),
        Word::node("Node E", Color::Ink, "E"),
        Word::node("Sensor 1", Color::Ink, "S1"),
        Word::node("Sensor 2", Color::Ink, "S2"),
        Word::node("operator", Color::Id(2), "OP"),
        Word::new("term 1", Color::Id(0)),
        Word::new("term 2", Color::Id(1)),
        Word::new("AppendEntries", Color::Id(0)),
        Word::new("no-op", Color::Id(0)),
        Word::new("running", Color::Answer),
        Word::new("shut down", Color::Ink),
        Word::new("overheats", Color::Bad),
        Word::new("3 of 5", Color::Answer),
        Word::new("2 of 5", Color::Warn),
        Word::new("never committed", Color::Bad),
    ],
    suggested: &["leader-crashes", "majority", "false-alert"],
};

pub(super) const LOGS: &[&str] = &["logs"];
