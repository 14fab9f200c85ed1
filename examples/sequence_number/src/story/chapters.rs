//! The storyboard: the chapters, and the settings above the scene.

use super::chapter_1::LATE_UPDATE;
use crate::lesson::storyboard::Storyboard;

pub static STORYBOARD: Storyboard = Storyboard {
    chapters: &[LATE_UPDATE],
    settings: &[("screens", "Screens")],
    value_names: &[],
    words: &[],
    suggested: &[],
};
