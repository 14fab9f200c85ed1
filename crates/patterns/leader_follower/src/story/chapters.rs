//! The storyboard: the order of the chapters, the colors of words, the suggested experiments, and
//! the settings above the scene.
//!
//! The number passed to `Part::new` is the event at which that part is shown. To list the events of
//! a chapter's run, use `patternscope LINK`.

use super::chapter_1::PROBLEM;
use super::chapter_2::PATTERN;
use super::chapter_3::LIMIT;
use crate::draw::Color;
use crate::engine::cast::{ANA, BEN};
use crate::lesson::storyboard::{Storyboard, Word};
use crate::scene::{ELM, OAK, user_color};

pub(crate) static STORYBOARD: Storyboard = Storyboard {
    chapters: &[PROBLEM, PATTERN, LIMIT],
    settings: &[("replication", "Replication"), ("reads", "Reads"), ("lag", "Average lag")],
    value_names: &[
        ("async", "asynchronous"),
        ("semi", "semi-synchronous"),
        ("sync", "synchronous"),
        ("session", "with a session"),
        ("any", "at any node"),
        ("leader", "at the leader"),
    ],
    words: &[
        Word::node("Ana", user_color(ANA), "Ana"),
        Word::node("Ben", user_color(BEN), "Ben"),
        Word::node("Leader A", Color::Ink, "A"),
        Word::node("Node A", Color::Ink, "A"),
        Word::node("Leader B", Color::Ink, "B"),
        Word::node("Follower B", Color::Ink, "B"),
        Word::node("Follower C", Color::Ink, "C"),
        Word::node("failover manager", Color::Ink, "M"),
        Word::new("Oak St", OAK),
        Word::new("Elm St", ELM),
        Word::new("crashes", Color::Bad),
    ],
    suggested: &["wait-for-all", "safe-failover", "stay-available"],
};
