//! Chapter 1: a screen ignores a late update.

use crate::lesson::storyboard::{Chapter, Part};

pub const LATE_UPDATE: Chapter = Chapter {
    title: "A late update",
    query: "",
    cues: &[],
    hidden_settings: &[],
    hides_mechanism: false,
    parts: PARTS,
};

const PARTS: &[Part] = &[
    Part::new("start", 0, "Two screens", "A server sends numbered updates to two screens."),
    Part::new("overtaken", 5, "A slow update", "Update 2 reaches Screen A before update 1 does."),
    Part::new("late", 7, "Update 1 arrives", "Screen A already shows update 2, so it ignores 1.")
        .with_focus(&["Screen A"])
        .with_runs(&[("Switch the rule off", "off=ignore-old")]),
];
