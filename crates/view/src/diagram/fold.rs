//! Chooses which nodes get their own horizontal line (lane) in the space-time diagram, and in what
//! order. The others are folded into one band labeled "N more". Nodes are folded if there are too
//! many lanes, the diagram has little height, or nodes are idle during a part of the story.
//!
//! In this example, two of 200 nodes keep their lanes. Each dot on a lane is an event. The band has
//! one tick mark for each event at the other nodes. The arrow of a message to one of those nodes
//! ends in the band.
//!
//! ```text
//! Member 3   ──●─────────●──────
//! Member 17  ─────●─────────────
//!                  ╲
//!                   ▼
//! 198 more   ░|░░||░|░░|░░░||░|░
//! ```

use super::dense;
use super::layout::{LANE_SPACING_MIN, Plot, VERTICAL_MARGINS, lane_height};
use super::{SpacetimeOptions, scale_of};
use crate::shapes::{Anchor, Group, Point, Shape};
use lesson::run::trace::{Message, RecordKind, Trace};
use sim::sorted::{SortedSet, sort_by_key};
use sim::time::NodeId;

/// Maximum number of lanes that are shown without folding.
pub const LANES_MAX: usize = 24;
/// A cluster of up to this many nodes is never folded to save room, however little height there is.
const LANES_MIN: usize = 5;
/// Minimum number of lanes above the band.
const LANES_ABOVE_BAND_MIN: usize = 3;
/// Minimum lane spacing at which a label fits between two lanes.
const READABLE_GAP: f64 = 22.0;
/// The height of the band.
pub const BAND_HEIGHT: f64 = 26.0;
/// Padding at the top and bottom of the band.
const BAND_PADDING: f64 = 4.0;

/// The assignment of nodes to rows.
pub struct Lanes {
    /// The row of each node, counted from the top, or `None` if the node is folded.
    rows: Vec<Option<u16>>,
    /// Number of rows.
    pub row_count: usize,
}

impl Lanes {
    /// Assigns rows to the nodes that `options` shows.
    pub fn new(trace: &Trace, options: &SpacetimeOptions) -> Lanes {
        let count = trace.cast.len();
        let Some(chosen) = &options.nodes_with_lane else {
            let rows = (0..).map(Some).take(count).collect();
            return Lanes { rows, row_count: count };
        };
        let mut rows = vec![None; count];
        let mut shown = 0;
        for node in (0..).map(NodeId).take(count).filter(|node| chosen.contains(node)) {
            rows[node.index()] = Some(shown);
            shown += 1;
        }
        Lanes { rows, row_count: usize::from(shown) }
    }

    /// Returns the row of a node, counted from the top, or `None` if it is folded.
    pub fn row(&self, node: NodeId) -> Option<u16> {
        self.rows[node.index()]
    }

    /// Returns the number of folded nodes.
    pub fn folded_count(&self) -> usize {
        self.rows.len() - self.row_count
    }

    /// Returns the nodes that have a lane, from top to bottom.
    pub fn nodes_with_lane(&self) -> impl Iterator<Item = NodeId> {
        (0..).map(NodeId).zip(&self.rows).filter(|(_, row)| row.is_some()).map(|(node, _)| node)
    }

    /// Returns the vertical distance from the top of the band at which a folded node is drawn.
    pub fn offset_in_band(&self, node: NodeId) -> f64 {
        let fraction = f64::from(node.0) / self.rows.len().max(2) as f64;
        BAND_PADDING + (BAND_HEIGHT - 2.0 * BAND_PADDING) * fraction
    }
}

/// Returns the number of lanes that fit into `height` at the minimum spacing.
fn capacity(height: f64) -> usize {
    ((height - VERTICAL_MARGINS) / LANE_SPACING_MIN) as usize + 1
}

/// Returns the number of lanes to keep above the band so that none is cut off, or `None` if all
/// `nodes` can have a lane.
pub fn lanes_within(nodes: usize, height: f64) -> Option<usize> {
    let needs_band = nodes > capacity(height).max(LANES_MIN);
    needs_band.then(|| capacity(height - BAND_HEIGHT).max(LANES_ABOVE_BAND_MIN))
}

/// Like [`lane_height`], but moves the lanes closer together if they then fit into `height`.
pub fn lane_height_within(lanes: usize, height: f64) -> f64 {
    let (usual, tight) =
        (lane_height(lanes, height), (height - VERTICAL_MARGINS) / (lanes as f64 - 1.0));
    if tight >= LANE_SPACING_MIN { usual.min(tight) } else { usual }
}

/// Picks up to `max` nodes to get a lane, based on the events in the visible window. Returns them
/// in order of id.
///
/// `focus` has the highest priority, then the nodes that exchange messages with it, then the
/// targets of faults and commands, and then the nodes with the most events.
pub fn most_relevant_nodes(
    trace: &Trace,
    options: &SpacetimeOptions,
    focus: Option<NodeId>,
    max: usize,
) -> Vec<NodeId> {
    let events = scale_of(trace, options).visible_events(trace);
    let mut scores = vec![0_u64; trace.cast.len()];
    for at in events.clone() {
        let record = trace.record(at);
        let Some(node) = record.node else { continue };
        scores[node.index()] += match record.kind {
            RecordKind::Fault | RecordKind::Command => 1_000_000,
            _ => 1,
        };
        let sent = record.sent.iter().chain(&record.message);
        let messages = sent.filter_map(|id| trace.messages.get(*id as usize));
        for (from, to) in messages.map(|message| (message.name.from, message.name.to)) {
            match focus {
                Some(focus) if focus == from => scores[to.index()] += 1_000_000_000,
                Some(focus) if focus == to => scores[from.index()] += 1_000_000_000,
                _ => {}
            }
        }
    }
    if let Some(focus) = focus {
        scores[focus.index()] = u64::MAX;
    }
    let mut nodes: Vec<NodeId> = (0..).map(NodeId).take(scores.len()).collect();
    sort_by_key(&mut nodes, |node| (u64::MAX - scores[node.index()], *node));
    nodes.truncate(max.max(1));
    sort_by_key(&mut nodes, |node| *node);
    nodes
}

/// Returns `focus` and the nodes that act or exchange a message in the events `from..=to`.
///
/// Returns `None` if folding is pointless: fewer than two nodes are active, or fewer than two are
/// idle.
pub fn active_nodes(
    trace: &Trace,
    (from, to): (u32, u32),
    focus: Option<NodeId>,
) -> Option<Vec<NodeId>> {
    let mut active: SortedSet<NodeId> = focus.into_iter().collect();
    for record in (from..=to).map(|event| trace.record(event)) {
        let messages = record.sent.iter().chain(&record.message);
        let names = messages.map(|id| trace.messages[*id as usize].name);
        for node in names.flat_map(|name| [name.from, name.to]).chain(record.node) {
            active.insert(node);
        }
    }
    let saves_room = active.len() >= 2 && active.len() + 2 <= trace.cast.len();
    saves_room.then(|| active.iter().copied().collect())
}

/// Like [`active_nodes`], but returns only as many nodes as fit into `height` at a readable lane
/// spacing. It prefers `focus`, then the targets of faults and commands, and then the nodes with
/// the most events.
pub fn active_nodes_within(
    trace: &Trace,
    (from, to): (u32, u32),
    focus: Option<NodeId>,
    height: f64,
) -> Option<Vec<NodeId>> {
    let limit = lanes_within(trace.cast.len(), height);
    let fits = |lanes: usize, height: f64| {
        let is_readable = lanes <= LANES_MIN || lane_height(lanes, height) >= READABLE_GAP;
        is_readable && limit.is_none_or(|limit| lanes <= limit)
    };
    let active = active_nodes(trace, (from, to), focus);
    let mut nodes = match &active {
        Some(nodes) if !fits(nodes.len(), height - BAND_HEIGHT) => nodes.clone(),
        // Fold only if at least two lanes do not fit, because the band is taller than one lane.
        None if !fits(trace.cast.len() - 1, height) => {
            (0..).map(NodeId).take(trace.cast.len()).collect()
        }
        _ => return active,
    };
    let mut scores = vec![0_u64; trace.cast.len()];
    for record in (from..=to).map(|event| trace.record(event)) {
        let is_intervention = matches!(record.kind, RecordKind::Fault | RecordKind::Command);
        if let Some(node) = record.node {
            scores[node.index()] += if is_intervention { 1_000_000 } else { 1 };
        }
    }
    sort_by_key(&mut nodes, |node| (Some(*node) != focus, u64::MAX - scores[node.index()], *node));
    while !fits(nodes.len(), height - BAND_HEIGHT) {
        nodes.pop();
    }
    sort_by_key(&mut nodes, |node| *node);
    Some(nodes)
}

/// Whether event `at` is drawn individually. Events at a folded node are normally drawn as ticks in
/// the band instead. The exceptions are the current event, the selected event, faults and guarantee
/// violations.
pub fn is_drawn_individually(plot: &Plot<'_>, at: u32) -> bool {
    let record = plot.trace.record(at);
    record.node.is_none_or(|node| plot.lanes.row(node).is_some())
        || dense::is_emphasized(plot, at)
        || record.kind == RecordKind::Fault
        || !record.violated_guarantees.is_empty()
}

/// Whether a message's sender or receiver has its own lane.
pub fn is_message_shown(plot: &Plot<'_>, message: &Message) -> bool {
    let shown = |node: NodeId| plot.lanes.row(node).is_some();
    shown(message.name.from) || shown(message.name.to)
}

/// Draws the band, with a tick for each revealed event that is not drawn individually.
pub fn folded_nodes_band(plot: &Plot<'_>) -> Option<Shape> {
    let folded = plot.lanes.folded_count();
    if folded == 0 {
        return None;
    }
    let (scale, top) = (&plot.scale, plot.band_top());
    let revealed = scale.visible_events(plot.trace).filter(|at| *at <= plot.last_revealed);
    let events: Vec<u32> = revealed.filter(|at| !is_drawn_individually(plot, *at)).collect();
    let mut shapes = vec![
        Shape::Rect {
            at: Point::new(scale.left, top),
            width: scale.right - scale.left,
            height: BAND_HEIGHT,
            r: 3.0,
            class: "fold-band".into(),
        },
        Shape::text(
            Point::new(10.0, top + BAND_HEIGHT / 2.0 + 4.0),
            Anchor::Start,
            format!("{folded} more"),
            "fold-name",
        ),
    ];
    shapes.extend(dense::event_ticks(plot, &events));
    Some(Shape::Group(Group {
        class: "fold".into(),
        label: Some(format!("{folded} more nodes, folded into one band")),
        shapes,
        ..Group::default()
    }))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::patterns::catalog;
    use lesson::link::Link;

    #[test]
    fn a_short_diagram_folds_its_least_active_nodes() {
        let link = Link::of("state-machine-replication");
        let trace = catalog().get(&link.pattern).expect("a pattern").run(&link);
        let (part, operator) = ((21, 85), trace.node_by_code("OP"));
        let lanes = active_nodes_within(&trace, part, None, 200.0).expect("some are folded");
        let codes = lanes.iter().map(|node| trace.cast[node.index()].code.as_str());
        assert_eq!(codes.collect::<Vec<_>>(), ["A", "B", "C", "D", "E", "S1"]);
        let focused = active_nodes_within(&trace, part, operator, 200.0).expect("some are folded");
        assert!(focused.contains(&operator.expect("a node")));
        assert_eq!(
            active_nodes_within(&trace, part, None, 600.0),
            active_nodes(&trace, part, None)
        );
    }

    #[test]
    fn no_lane_is_cut_off() {
        for nodes in 1..=9 {
            let trace = catalog().run(&Link::parse(&format!("quorum?n={nodes}"))).expect("a run");
            for height in (122..=400).map(f64::from) {
                let first = |nodes_with_lane| (0..).map(NodeId).take(nodes_with_lane).collect();
                let part = active_nodes_within(&trace, (0, 12), None, height);
                for nodes_with_lane in [part, lanes_within(nodes, height).map(first)] {
                    let lane_height = match &nodes_with_lane {
                        Some(nodes_with_lane) => {
                            lane_height_within(nodes_with_lane.len(), height - BAND_HEIGHT)
                        }
                        None => lane_height_within(nodes, height),
                    };
                    let nodes_with_lane = nodes_with_lane.map(Into::into);
                    let options =
                        SpacetimeOptions { nodes_with_lane, lane_height, ..Default::default() };
                    let drawn = Plot::new(&trace, 0, &options).height();
                    assert!(drawn <= height + 0.01, "{nodes} nodes in {height}: {drawn}");
                }
            }
        }
    }

    #[test]
    fn the_band_has_no_ticks_for_events_that_are_not_revealed() {
        let trace = catalog().run(&Link::of("quorum")).expect("a pattern");
        let has_future_ticks = |last_revealed| {
            let nodes_with_lane = Some([NodeId(0)].into());
            let options = SpacetimeOptions { nodes_with_lane, last_revealed, ..Default::default() };
            let Some(Shape::Group(band)) = folded_nodes_band(&Plot::new(&trace, 1, &options))
            else {
                panic!("no band");
            };
            let mut shapes = band.shapes.iter();
            shapes.any(|it| matches!(it, Shape::Path { class, .. } if class.contains("future")))
        };
        assert!(has_future_ticks(None));
        assert!(!has_future_ticks(Some(1)));
    }

    #[test]
    fn crowded_lanes_are_named_by_row() {
        let trace = catalog().run(&Link::parse("quorum?n=9")).expect("a pattern");
        let nodes = [1, 3, 5, 7].map(NodeId);
        let options =
            SpacetimeOptions { nodes_with_lane: Some(nodes.into()), ..Default::default() };
        let mut plot = Plot::new(&trace, 0, &options);
        plot.lane_spacing = 8.0;
        assert_eq!(nodes.map(|node| plot.lane_name(node).is_some()), [true, false, true, false]);
    }

    #[test]
    fn a_lost_message_ends_between_its_lanes_when_others_are_folded() {
        let trace = catalog().run(&Link::parse("quorum?n=9&do=0.drop.A-I.1")).expect("a pattern");
        let (from, to) = (NodeId(0), NodeId(8));
        let lost = trace.messages.iter().find(|it| (it.name.from, it.name.to) == (from, to));
        let options =
            SpacetimeOptions { nodes_with_lane: Some([from, to].into()), ..Default::default() };
        let plot = Plot::new(&trace, trace.last(), &options);
        let end = plot.arrow_end_y(lost.expect("A writes to I"));
        assert!(plot.lane_y(from) < end && end < plot.lane_y(to), "{end}");
    }
}
