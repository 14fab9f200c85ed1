//! The storyboard: the list of chapters, the settings above the scene, the story's colored words
//! and the suggested experiments.

use super::chapter_1::PROBLEM;
use super::chapter_2::PATTERN;
use super::chapter_3::LIMIT;
use crate::draw::Color;
use crate::lesson::storyboard::{Storyboard, Word};

pub(crate) static STORYBOARD: Storyboard = Storyboard {
    chapters: &[PROBLEM, PATTERN, LIMIT],
    settings: &[
        ("warehouses", "Warehouses"),
        ("scheme", "Versions by"),
        ("resolve", "On conflict"),
        ("opening", "Opening stock"),
        ("clerks", "Clerks"),
    ],
    value_names: &[
        ("last-writer-wins", "Timestamp"),
        ("version-vector", "Version vector"),
        ("dotted", "Dotted vector"),
        ("merge-movements", "Count movements"),
        ("priority", "Prefer A, then B"),
        ("keep-highest", "Keep the highest"),
        ("keep-siblings", "Ask a person"),
    ],
    words: &[
        Word::node("Warehouse A", Color::Id(0), "A"),
        Word::node("Warehouse B", Color::Id(1), "B"),
        Word::node("Warehouse C", Color::Id(2), "C"),
        Word::new("Customer 1", Color::Id(4)),
        Word::new("Customer 2", Color::Id(3)),
        Word::new("overwritten", Color::Bad),
        Word::new("network partition", Color::Bad),
        Word::new("conflict", Color::Warn),
        Word::new("siblings", Color::Warn),
        Word::new("newer", Color::Answer),
        Word::new("90", Color::Answer),
        Word::new("−1", Color::Bad),
    ],
    suggested: &["clock-ahead", "clerks", "pruned"],
};

pub(super) const ALL: &[&str] = &["warehouse-A", "warehouse-B", "warehouse-C"];
pub(super) const A: &[&str] = &["warehouse-A"];
pub(super) const B: &[&str] = &["warehouse-B"];
pub(super) const INSET: &[&str] = &["inset"];
