//! The storyboard: its chapters, the suggested experiments, the settings shown above the scene, and
//! the color of each word that a text marks as `[[word]]`.

use super::chapter_1::PROBLEM;
use super::chapter_2::PATTERN;
use super::chapter_3::LIMIT;
use crate::draw::Color;
use crate::lesson::storyboard::{Storyboard, Word};

pub(crate) static STORYBOARD: Storyboard = Storyboard {
    chapters: &[PROBLEM, PATTERN, LIMIT],
    settings: &[
        ("detector", "Detector"),
        ("model", "Model"),
        ("alert", "Alert at φ"),
        ("phi", "Fail over at φ"),
        ("timeout", "Timeout"),
        ("margin", "Margin"),
        ("members", "Members"),
        ("k", "Indirect pings"),
    ],
    value_names: &[
        ("phi", "Monitor"),
        ("swim", "SWIM"),
        ("normal", "φ accrual"),
        ("logistic", "φ, logistic"),
        ("exponential", "φ, exponential"),
        ("timeout", "Fixed timeout"),
        ("adaptive", "Adaptive timeout"),
    ],
    words: &[
        Word::node("Service 2", Color::Id(1), "S2"),
        Word::node("Service 3", Color::Id(2), "S3"),
        Word::node("monitor", Color::Ink, "M"),
        Word::node("gateway", Color::Ink, "G"),
        Word::node("orchestrator", Color::Ink, "O"),
        Word::node("standby", Color::Answer, "B"),
        Word::new("heartbeat", Color::Request),
        Word::new("heartbeats", Color::Request),
        Word::new("on-call engineer", Color::Id(4)),
        Word::new("φ", Color::Answer),
        Word::new("φ = 3", Color::Warn),
        Word::new("8", Color::Bad),
        Word::new("dead", Color::Bad),
        Word::new("crashed", Color::Bad),
        Word::new("paused", Color::Warn),
    ],
    suggested: &["calm-crash", "own-pause", "slow-refutes"],
};

pub(super) const MONITOR: &[&str] = &["monitor"];
pub(super) const SECOND: &[&str] = &["service-2"];
pub(super) const THIRD: &[&str] = &["service-3"];
pub(super) const BOTH: &[&str] = &["service-2", "service-3"];
