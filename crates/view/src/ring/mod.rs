//! The ring view, which shows a run's nodes as a ring of cards with messages between them. It is
//! the fallback if the pattern has no scene, or the run is too large for the scene. This file
//! stacks the drawing's layers and writes the summary for screen readers. It also finds the nodes
//! on each side of a line that the user draws to split the network.
//!
//! In this module, "stage" means the area in which the ring is drawn.

mod cards;
mod cells;
mod large_cluster;
pub(super) mod layout;
mod links;
pub(super) mod log_strip;
mod messages;
mod node_frame;
mod outlines;
pub mod overlay;
mod pictures;
mod tags_and_discs;
pub mod thumbnail;
mod zoom;

use crate::label_placement::{BoundingBox, Placer};
use crate::labels::push_selection_classes;
use crate::shapes::{Drawing, Point, Shape, Target};
use crate::stage::description::faults;
use cards::Row;
use layout::{NodeForm, Ring, ring};
use lesson::run::trace::Trace;
use links::links;
use node_frame::node;
use sim::fault::MessageName;
use sim::time::{NodeId, Time};
use sim::world::Status;

pub use node_frame::border;
pub use zoom::max_zoom;

/// Options for drawing the ring.
#[derive(Clone, Debug, PartialEq)]
pub struct TopologyOptions {
    /// The width, in drawing units.
    pub width: f64,
    /// The height, in drawing units.
    pub height: f64,
    /// The selected item.
    pub selected: Option<Target>,
    /// The hovered item.
    pub hovered: Option<Target>,
    /// The node that the selected node is compared with.
    pub compared_node: Option<NodeId>,
    /// Whether to reduce each node to its code and badge. If even those do not fit, nodes are
    /// discs.
    pub compact: bool,
    /// Whether to include the nodes that the story does not need yet.
    pub shows_all_nodes: bool,
}

impl Default for TopologyOptions {
    fn default() -> Self {
        TopologyOptions {
            width: 760.0,
            height: 380.0,
            selected: None,
            hovered: None,
            compared_node: None,
            compact: false,
            shows_all_nodes: true,
        }
    }
}

/// The context for drawing the ring at one event.
pub struct RingContext<'t> {
    /// The run.
    pub trace: &'t Trace,
    /// The current event.
    pub cursor: u32,
    /// The drawing options.
    pub options: &'t TopologyOptions,
    /// The layout of the nodes.
    pub ring: Ring,
    /// The kind of extra content on the cards, such as cells or a picture, if there is room for it.
    pub card_body: Option<Row>,
    /// The nodes from left to right, if they are drawn in a row, as in a thumbnail. Empty for a
    /// ring.
    pub nodes_in_row: Vec<NodeId>,
}

impl RingContext<'_> {
    /// Returns the time of the current event.
    pub fn now(&self) -> Time {
        self.trace.record(self.cursor).time
    }

    /// Whether this node is drawn. Unless `options.shows_all_nodes` is set, it is hidden until the
    /// story needs it.
    pub fn shows_node(&self, node: NodeId) -> bool {
        self.options.shows_all_nodes || self.trace.is_needed_by_story(node, self.cursor)
    }

    /// Whether this message is drawn. If the nodes are in a row, only messages between neighbors
    /// are.
    pub fn shows_message(&self, name: MessageName) -> bool {
        let mut two = self.nodes_in_row.windows(2);
        self.nodes_in_row.is_empty()
            || two.any(|two| two.contains(&name.from) && two.contains(&name.to))
    }

    /// Whether any card overlaps `bounds`.
    pub fn overlaps_any_card(&self, bounds: &BoundingBox) -> bool {
        let (width, height) = (self.ring.width, self.ring.height);
        let mut cards = self.ring.centers.iter();
        cards.any(|center| BoundingBox::around(*center, width, height).overlaps(bounds))
    }

    /// Appends the classes `selected` and `hovered` if they apply to `target`. The ring draws no
    /// events, so an event that is selected or hovered in another view highlights its node and its
    /// message here.
    pub fn push_selection_classes(&self, class: &mut String, target: Target) {
        let shows = |picked: Option<Target>| match picked {
            Some(Target::Event(at)) if at <= self.trace.last() => {
                let record = self.trace.record(at);
                let (node, message) = (record.node, record.message);
                let shown = node.map(Target::Node) == Some(target)
                    || message.map(Target::Message) == Some(target);
                shown.then_some(target)
            }
            other => other,
        };
        push_selection_classes(
            class,
            target,
            shows(self.options.selected),
            shows(self.options.hovered),
        );
    }
}

/// Draws the cluster after event `cursor`, with the messages then in flight.
pub fn topology(trace: &Trace, cursor: u32, options: &TopologyOptions) -> Drawing {
    let cursor = cursor.min(trace.last());
    let options = &with_valid_size(options);
    let ring = ring(trace, options);
    let full_row = cards::row(trace);
    let row = full_row
        .filter(|row| ring.has_cells || ring.form == NodeForm::Tag && row.fits_tags(ring.height));
    let stage =
        RingContext { trace, cursor, options, ring, card_body: row, nodes_in_row: Vec::new() };
    let cuts = trace.state_queries().cut_connections(cursor);
    let mut links = links(&stage, &cuts);
    let mut placer = Placer::default();
    for center in &stage.ring.centers {
        placer.reserve(BoundingBox::around(*center, stage.ring.width, stage.ring.height));
    }
    let mean_latency = trace.mean_latency();
    let outlines = outlines::outlines(&stage, &mut placer);
    let layers = messages::draw(&stage, mean_latency, &mut placer);
    let cards = trace.state_queries().brief_cards(cursor);
    // Compare with the previous event's cards to mark the changed cells. If there are no cells or
    // no previous event, compare the current cards with themselves, which marks nothing.
    let before = cursor.checked_sub(1);
    let before = before.filter(|_| full_row.is_some_and(|row| row != cards::Row::Picture));
    let before = before.map(|at| trace.state_queries().brief_cards(at));
    let before = before.as_ref().unwrap_or(&cards);
    let statuses = trace.state_queries().statuses(cursor);
    let focus = stage.focused_node().filter(|_| stage.is_large_cluster()).and_then(|node| {
        let card = (&cards[node.index()], &before[node.index()]);
        large_cluster::focused_card(&stage, node, card, statuses[node.index()])
    });
    let mut nodes = Vec::with_capacity(cards.len());
    let mut states = String::new();
    let ids = (0..).map(NodeId);
    for (((id, card), old), status) in ids.zip(&cards).zip(before).zip(&statuses) {
        if !stage.shows_node(id) {
            // An empty placeholder keeps the indexes of the other elements stable.
            nodes.push(large_cluster::layer(Vec::new()));
            continue;
        }
        let group = node(&stage, id, (card, old), *status);
        if let Some(label) = group.label.as_ref().filter(|_| *status != Status::Down) {
            states.extend([" ", label, "."]);
        }
        nodes.push(Shape::Group(group));
    }
    let mut names = large_cluster::name_labels(&stage, &mut placer);
    links.insert(0, large_cluster::layer(outlines.areas));
    names.insert(0, large_cluster::layer(outlines.captions));
    let focus = focus.into_iter().collect();
    let parts = [links, layers.below, focus, nodes, layers.above, names];
    // Each layer gets its own group. Otherwise one more message would shift all later DOM elements
    // by one, and the keyboard focus with them.
    let shapes = parts.map(large_cluster::layer).into();
    let in_flight = trace.in_flight(cursor).count();
    Drawing {
        width: options.width,
        height: options.height,
        label: format!(
            "{}Stage at {}: {} nodes, {in_flight} messages on their way.{}{states}",
            faults(trace, cursor),
            stage.now(),
            trace.cast.len(),
            outlines.description,
        ),
        shapes,
    }
}

/// Splits the nodes into those left and right of the infinite line from `a` to `b`, as seen from
/// `a` facing `b`. A node on the line counts as left. For a line drawn downward, "left" is
/// therefore the right side of the screen.
pub fn sides_of_line(
    trace: &Trace,
    options: &TopologyOptions,
    a: Point,
    b: Point,
) -> (Vec<NodeId>, Vec<NodeId>) {
    let centers = ring(trace, &with_valid_size(options)).centers;
    let cross_product = |at: Point| (b.x - a.x) * (at.y - a.y) - (b.y - a.y) * (at.x - a.x);
    // The y-axis points down, so a positive cross product is a right turn.
    let sides =
        (0..).map(NodeId).zip(centers).partition(|(_, center)| cross_product(*center) <= 0.0);
    let ids = |some: Vec<(NodeId, Point)>| some.into_iter().map(|(id, _)| id).collect();
    let (left, right): (Vec<_>, Vec<_>) = sides;
    (ids(left), ids(right))
}

/// Returns `options` with a finite size that is large enough to draw.
pub(super) fn with_valid_size(options: &TopologyOptions) -> TopologyOptions {
    let size = |size: f64| if size.is_finite() { size.max(40.0) } else { 40.0 };
    let (width, height) = (size(options.width), size(options.height));
    TopologyOptions { width, height, ..options.clone() }
}
