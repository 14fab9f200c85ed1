//! The story: its chapters, and the settings above the scene.

use super::chapter_1::LATE_UPDATE;
use super::outcomes::outcomes;
use crate::SequenceNumber;
use lesson::telling::Story;

pub static STORY: Story<SequenceNumber> =
    Story::new(&[LATE_UPDATE], outcomes).settings(&[("screens", "Screens")]);
