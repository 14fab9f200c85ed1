//! The storyboard: the list of chapters, the settings above the scene, the story's colored words
//! and the suggested experiments.

use super::chapter_1::PROBLEM;
use super::chapter_2::PATTERN;
use super::chapter_3::LIMIT;
use crate::draw::Color;
use crate::lesson::storyboard::{Storyboard, Word};

pub(crate) static STORYBOARD: Storyboard = Storyboard {
    chapters: &[PROBLEM, PATTERN, LIMIT],
    settings: &[("servers", "Servers"), ("users", "Users"), ("merge", "Merge")],
    value_names: &[
        ("per-slot-max", "Max of each"),
        ("set-of-users", "Set of users"),
        ("last-writer-wins", "Last write wins"),
        ("add", "Add totals"),
    ],
    words: &[
        Word::node("Server 1", Color::Id(0), "S1"),
        Word::node("Server 2", Color::Id(1), "S2"),
        Word::node("S1", Color::Id(0), "S1"),
        Word::node("S2", Color::Id(1), "S2"),
        Word::new("User B", Color::Id(0)),
        Word::new("User C", Color::Id(1)),
        Word::new("User D", Color::Id(0)),
        Word::new("overwritten", Color::Bad),
        Word::new("concurrent", Color::Warn),
        Word::new("newer", Color::Answer),
        Word::new("equal", Color::Ink),
        Word::new("2 likes", Color::Answer),
        Word::new("3 likes", Color::Answer),
        Word::new("counts it twice", Color::Bad),
    ],
    suggested: &["wrong-clock", "split", "reply-waits"],
};

pub(super) const SERVERS: &[&str] = &["server-1", "server-2"];
pub(super) const INSET: &[&str] = &["inset"];
