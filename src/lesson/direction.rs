//! The story's directions for a scene: its cues and its focus.

/// The story's directions for a scene.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Direction {
    /// The cues of the chapter and of its current part.
    pub cues: Vec<&'static str>,
    /// The keys of the items to highlight. Without any, the node of the event is highlighted.
    pub focus: &'static [&'static str],
    /// Messages that were lost after this event stay visible. `None` shows only the current loss.
    pub losses_after: Option<u32>,
}
