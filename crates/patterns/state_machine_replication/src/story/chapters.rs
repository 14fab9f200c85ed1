//! Declares the story: the order of the chapters, the settings above the scene, the colored words
//! and the suggested experiments. `tests/branches.txt` shows every wording of the chapters.

use super::chapter_1::PROBLEM;
use super::chapter_2::PATTERN;
use super::chapter_3::LIMIT;
use super::outcomes::outcomes;
use crate::Raft;
use crate::draw::Color;
use crate::lesson::storyboard::Word;
use crate::lesson::telling::Story;
use crate::scene::{GUIDED, TIMER};

pub(crate) static STORY: Story<Raft> = Story::new(&[PROBLEM, PATTERN, LIMIT], outcomes)
    .settings(&[("replication", "Replication"), ("nodes", "Nodes"), ("election", "Min. timeout")])
    .value_names(&[("raft", "Raft"), ("none", "None")])
    .words(WORDS)
    .suggested(&["leader-crashes", "majority", "false-alert"])
    .layout_cues(&[GUIDED, TIMER]);

const WORDS: &[Word] = &[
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
];
