//! [`Stage`]: what the stage shows besides the scene and the cards.

use crate::draw::{DraggableSettingLine, Scene};
use crate::{Card, Lesson, Moment, NodeGroupOutline, Shot};
use sim::{NodeId, World};

/// The connections, outlines and countdowns on a pattern's stage, and how the stage opens.
pub struct Stage<L: Lesson> {
    /// Whether the stage draws a connection between two nodes. This does not restrict the protocol:
    /// a pair that exchanges a message gets a connection anyway.
    pub is_linked: fn(&L, NodeId, NodeId) -> bool,
    /// Returns the groups of nodes to outline, such as a completed quorum.
    pub outlines: fn(&L, &World<L>) -> Vec<NodeGroupOutline>,
    /// Returns the timer of a node whose remaining time the stage shows, while that timer is set.
    /// Called after each event at the node.
    pub countdown: fn(&World<L>, NodeId) -> Option<L::Timer>,
    /// Returns a node's [card](Lesson::card) for the stage, which ignores its `rows`. If the
    /// cluster is large and its cards have many rows, set this to save the time of building them.
    pub brief_card: fn(&L, &World<L>, NodeId) -> Card,
    /// Returns the lines in the scene of a shot that the reader can drag.
    pub setting_lines: fn(&L, &Shot<'_, L>, &Scene) -> Vec<DraggableSettingLine>,
    /// Whether the story can begin without a node. If so, the stage hides the node until the first
    /// event that involves it.
    pub joins_later: fn(&L, NodeId) -> bool,
    /// Makes the page open at the story's first part instead of at the start of the run. The
    /// function says whether a part that can be the first is told at a moment.
    pub opens_at: Option<fn(&Moment<'_, L>) -> bool>,
    /// Whether the lesson draws its [scene](Lesson::scene) although it has no
    /// [chapters](Lesson::story).
    pub has_scene_without_story: bool,
}

impl<L: Lesson> Stage<L> {
    /// All nodes are shown from the start, and every pair is connected.
    pub const DEFAULT: Self = Stage {
        is_linked: |_, _, _| true,
        outlines: |_, _| Vec::new(),
        countdown: |_, _| None,
        brief_card: L::card,
        setting_lines: |_, _, _| Vec::new(),
        joins_later: |_, _| false,
        opens_at: None,
        has_scene_without_story: false,
    };
}

/// Whether `L` draws a scene. This simulates no chapter, so the recorder may ask while the
/// storyboard is being derived.
pub(crate) fn has_scene<L: Lesson>() -> bool {
    L::story().is_some() || const { L::STAGE.has_scene_without_story }
}
