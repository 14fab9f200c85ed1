//! Defines `StateQueries`, through which views ask for the cluster's state after any event of a
//! trace. `recorder/replay.rs` implements it for simulated runs.

use super::trace::Trace;
use crate::draw::{DraggableSettingLine, Item, Room, Scene};
use crate::lesson::SceneOptions;
use crate::lesson::chart::{Chart, Distribution, ReplayCursor};
use crate::lesson::inspect::{Card, NodeState};
use crate::lesson::outline::NodeGroupOutline;
use crate::lesson::phrase::Phrase;
use crate::lesson::tree::{OperatorDetail, Tree};
use sim::sorted::SortedSet;
use sim::time::{LocalTime, NodeId, Span, Time};
use sim::world::Status;

/// Queries about a run's state. This trait hides the pattern's own types, so that views work with
/// any pattern.
pub trait StateQueries {
    /// Returns every node's card after event `at`, in order of ids.
    fn cards(&self, at: u32) -> Vec<Card>;
    /// A faster `cards` for the page's main view. It may leave out the details in `Card::rows`.
    fn brief_cards(&self, at: u32) -> Vec<Card>;
    /// Returns the card of `node` after event `at`.
    fn card(&self, at: u32, node: NodeId) -> Card;
    /// Returns the ongoing states of `node` after event `at`, such as holding a lease.
    fn node_states(&self, at: u32, node: NodeId) -> Vec<NodeState>;
    /// Returns the largest numeric argument for the command `verb`, if the node's state after event
    /// `at` limits it.
    fn max_command_argument(&self, _at: u32, _node: NodeId, _verb: &str) -> Option<i64> {
        None
    }
    /// Returns every node's status after event `at`.
    fn statuses(&self, at: u32) -> Vec<Status>;
    /// Returns every node's local time at event `at`.
    fn clocks(&self, at: u32) -> Vec<LocalTime>;
    /// Returns every node's fsync latency after event `at`, or `None` where it is not overridden.
    fn fsync_latencies(&self, at: u32) -> Vec<Option<Span>>;
    /// Returns the directed links that are cut after event `at`.
    fn cut_connections(&self, at: u32) -> SortedSet<(NodeId, NodeId)>;
    /// Returns the groups of nodes that are outlined after event `at`.
    fn node_group_outlines(&self, at: u32) -> Vec<NodeGroupOutline>;
    /// Returns a hash of the whole cluster's state after event `at`, for replay tests.
    fn digest(&self, at: u32) -> u64;
    /// Returns the value of every line of `chart` at time `now`, in the state after event `at`.
    fn chart_values(&self, chart: &Chart, at: u32, now: Time) -> Vec<Option<f64>>;
    /// Returns the distribution from which a chart's line gets its value at time `now`, in the
    /// state after event `at`. `line` holds the chart's name and the line's index.
    fn distribution(&self, line: (&str, usize), at: u32, now: Time) -> Option<Distribution>;
    /// Returns the operator tree, such as a query plan, after event `at`.
    fn tree(&self, at: u32) -> Tree;
    /// Returns the details of the operator with index `operator` in the tree after event `at`.
    fn operator_detail(&self, at: u32, operator: usize) -> OperatorDetail;
    /// Returns a cursor that replays the run forward from event `at`.
    fn replay_cursor(&self, at: u32) -> Box<dyn ReplayCursor + '_>;
    /// Draws the pattern's scene after event `at` of `trace`, which must be the trace that owns
    /// this `StateQueries`.
    fn scene(&self, _trace: &Trace, _at: u32, _room: Room, _with: &SceneOptions) -> Option<Scene> {
        None
    }
    /// Like `scene`, for an event and a time between that event and the next.
    fn scene_at(
        &self,
        trace: &Trace,
        (at, _now): (u32, Time),
        room: Room,
        direction: &SceneOptions,
    ) -> Option<Scene> {
        self.scene(trace, at, room, direction)
    }
    /// Returns the [lines that the reader can drag](crate::Stage::setting_lines) in a
    /// result of `scene`.
    fn draggable_setting_lines(
        &self,
        _trace: &Trace,
        _at: u32,
        _scene: &Scene,
        _with: &SceneOptions,
    ) -> Vec<DraggableSettingLine> {
        Vec::new()
    }
    /// Draws the pattern's [poster](crate::lesson::Lesson::poster) after event `at` of `trace`.
    fn poster(&self, _trace: &Trace, _at: u32) -> Vec<Item> {
        Vec::new()
    }
    /// Returns the pattern's [deciding events](crate::Narrator::deciding_events) of `trace`.
    fn deciding_events(&self, _trace: &Trace) -> Vec<(u32, Phrase)> {
        Vec::new()
    }
    /// Returns the pattern's [failed outcomes](crate::Narrator::failed_outcomes) of `trace`.
    fn failed_outcomes(&self, _trace: &Trace) -> Vec<(u32, String)> {
        Vec::new()
    }
    /// Returns the text of the pattern's [narration table](crate::lesson::NarrationTable).
    fn narration_table_text(&self) -> &'static str {
        ""
    }
    /// Whether the pattern's [condition](crate::Conditions::holds) holds for event `at` of `trace`.
    fn has_condition(&self, _trace: &Trace, _at: u32, _name: &str) -> bool {
        false
    }
    /// Returns the name of `node` in a subtitle about event `at`, unless it is the cast's.
    fn node_name(&self, _trace: &Trace, _at: u32, _node: NodeId) -> Option<String> {
        None
    }
    /// Returns the value behind this trait, for `Trace::with_shot`.
    fn as_any(&self) -> Option<&dyn std::any::Any> {
        None
    }
}
