//! Defines `SceneOptions`, the display options that the story passes to a scene, such as the items
//! to highlight.
//!
//! The name comes from stage directions in a play.

/// The display options that the current story part passes to a scene.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SceneOptions {
    /// The cues of the chapter and of its current part. A cue is a named flag that changes what the
    /// scene draws.
    pub cues: Vec<&'static str>,
    /// The keys of the items to highlight. If the scene has none of them, it highlights the node at
    /// which the current event happened.
    pub focus: &'static [&'static str],
    /// The short names, such as "A", of the nodes that the story's text mentions, in order of
    /// mention.
    pub mentioned_nodes: Vec<&'static str>,
    /// Messages that were lost after this event stay visible in the scene. With `None`, a lost
    /// message is visible only at the event in which it is lost.
    pub show_losses_after: Option<u32>,
}

impl SceneOptions {
    /// The cue of a scene that shows only a part of the network, and so offers no split.
    pub const CLOSE_UP_CUE: &'static str = "close-up";
}
