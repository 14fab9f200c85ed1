//! Draws the ring view of a cluster. It shows the nodes in a ring, their state, and the messages in
//! flight between them.
//!
//! In this module, "stage" means the area in which the ring is drawn.

mod cards;
mod compact;
mod large_cluster;
pub(super) mod layout;
pub(super) mod log_strip;
mod messages;
mod outlines;
#[doc(hidden)]
pub mod overlay;
mod pictures;
#[doc(hidden)]
pub mod thumbnail;

use crate::lesson::Card;
use crate::run::trace::Trace;
use crate::sim::fault::MessageName;
use crate::sim::sorted::SortedSet;
use crate::sim::time::{NodeId, Time};
use crate::sim::world::Status;
use crate::view::diagram::tags::{BoundingBox, Placer};
use crate::view::labels::{self, mark_target};
use crate::view::marks;
use crate::view::shapes::{Group, Point, Scene, Shape, Target};
use crate::view::svg::path::PathData;
use cards::Row;
use layout::{CARD_WIDTHS, Form, Requirements, Ring};

#[doc(hidden)]
pub use crate::compat::renamed::view_ring::*;

/// With more network links than this, the intact ones are not drawn, because they would merge into
/// a gray disc.
const LINKS_MAX: usize = 1_500;
/// Stage height below which compact cards are used.
const LOW_HEIGHT: f64 = 360.0;
/// Maximum number of cut links drawn.
const CUTS_MAX: usize = 300;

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
    pub compared: Option<NodeId>,
    /// Whether to show at most each node's code and badge, or discs if even those do not fit.
    pub compact: bool,
    /// Whether to include the nodes that the story does not need yet.
    pub whole: bool,
}

impl Default for TopologyOptions {
    fn default() -> Self {
        TopologyOptions {
            width: 760.0,
            height: 380.0,
            selected: None,
            hovered: None,
            compared: None,
            compact: false,
            whole: true,
        }
    }
}

/// The context for drawing the ring at one event.
pub struct Stage<'t> {
    /// The run.
    pub trace: &'t Trace,
    /// The current event.
    pub cursor: u32,
    /// The drawing options.
    pub options: &'t TopologyOptions,
    /// The layout of the nodes.
    pub ring: Ring,
    /// The kind of row on the cards, if there is room for one.
    pub row: Option<Row>,
    /// The nodes from left to right, if they are drawn in a row, as in a thumbnail. Empty for a
    /// ring.
    pub line: Vec<NodeId>,
}

impl Stage<'_> {
    /// Returns the time of the current event.
    pub fn now(&self) -> Time {
        self.trace.record(self.cursor).time
    }

    /// Whether this node is drawn. Unless `options.whole` is set, it is hidden until the story
    /// needs it.
    pub fn shows_node(&self, node: NodeId) -> bool {
        self.options.whole || self.trace.is_needed(node, self.cursor)
    }

    /// Whether this message is drawn. If the nodes are in a row, only messages between neighbors
    /// are.
    pub fn shows_message(&self, name: MessageName) -> bool {
        let mut two = self.line.windows(2);
        self.line.is_empty() || two.any(|two| two.contains(&name.from) && two.contains(&name.to))
    }

    /// Whether any card overlaps `bounds`.
    pub fn covers(&self, bounds: &BoundingBox) -> bool {
        let (width, height) = (self.ring.width, self.ring.height);
        let mut cards = self.ring.centers.iter();
        cards.any(|center| BoundingBox::around(*center, width, height).overlaps(bounds))
    }

    /// Appends the classes `selected` and `hovered` if they apply to `target`. The ring draws no
    /// events, so an event that is selected or hovered in another view highlights its node and its
    /// message here.
    pub fn mark(&self, class: &mut String, target: Target) {
        let shows = |of: Option<Target>| match of {
            Some(Target::Event(at)) if at <= self.trace.last() => {
                let record = self.trace.record(at);
                let (node, message) = (record.node, record.message);
                let shown = node.map(Target::Node) == Some(target)
                    || message.map(Target::Letter) == Some(target);
                shown.then_some(target)
            }
            other => other,
        };
        mark_target(class, target, shows(self.options.selected), shows(self.options.hovered));
    }
}

/// Draws the cluster after event `cursor`, with the messages then in flight.
pub fn topology(trace: &Trace, cursor: u32, options: &TopologyOptions) -> Scene {
    let cursor = cursor.min(trace.last());
    let options = &with_valid_size(options);
    let ring = ring(trace, options);
    let full_row = cards::row(trace);
    let row = full_row
        .filter(|row| ring.has_cells || ring.form == Form::Tag && row.fits_tags(ring.height));
    let stage = Stage { trace, cursor, options, ring, row, line: Vec::new() };
    let cuts = trace.stage().cuts(cursor);
    let mut links = links(&stage, &cuts);
    let mut placer = Placer::default();
    for center in &stage.ring.centers {
        placer.reserve(BoundingBox::around(*center, stage.ring.width, stage.ring.height));
    }
    let mean_latency = trace.mean_latency();
    let outlines = outlines::outlines(&stage, &mut placer);
    let layers = messages::draw(&stage, mean_latency, &mut placer);
    let cards = trace.stage().glances(cursor);
    // Compare with the previous event's cards to mark the changed cells. If there are no cells or
    // no previous event, compare the current cards with themselves, which marks nothing.
    let before = cursor.checked_sub(1);
    let before = before.filter(|_| full_row.is_some_and(|row| row != cards::Row::Picture));
    let before = before.map(|at| trace.stage().glances(at));
    let before = before.as_ref().unwrap_or(&cards);
    let statuses = trace.stage().statuses(cursor);
    let focus = stage.focus().filter(|_| stage.is_large_cluster()).and_then(|node| {
        let card = (&cards[node.index()], &before[node.index()]);
        large_cluster::focused_card(&stage, node, card, statuses[node.index()])
    });
    let (mut down, mut nodes) = (0, Vec::with_capacity(cards.len()));
    let ids = (0..).map(NodeId);
    for (((id, card), old), status) in ids.zip(&cards).zip(before).zip(&statuses) {
        down += usize::from(*status == Status::Down);
        if !stage.shows_node(id) {
            // An empty placeholder keeps the indexes of the other elements stable.
            nodes.push(large_cluster::layer(Vec::new()));
            continue;
        }
        nodes.push(Shape::Group(node(&stage, id, (card, old), *status)));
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
    Scene {
        width: options.width,
        height: options.height,
        label: format!(
            "Stage at {}: {} nodes, {down} down, {in_flight} messages on their way.{}",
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
    let turn = |at: Point| (b.x - a.x) * (at.y - a.y) - (b.y - a.y) * (at.x - a.x);
    // The y-axis points down, so a positive cross product is a right turn.
    let sides = (0..).map(NodeId).zip(centers).partition(|(_, center)| turn(*center) <= 0.0);
    let ids = |some: Vec<(NodeId, Point)>| some.into_iter().map(|(id, _)| id).collect();
    let (left, right): (Vec<_>, Vec<_>) = sides;
    (ids(left), ids(right))
}

/// Returns the largest zoom factor, up to `max`, at which a stage of this size still has room for
/// full cards and for the messages between them.
pub fn max_zoom(trace: &Trace, (width, height): (f64, f64), max: f64) -> f64 {
    /// Maximum fraction of the stage's area that the cards may cover.
    const SHARE: f64 = 0.2;
    const STEP: f64 = 0.1;
    let at = |zoom: f64| {
        let (width, height) = (width / zoom, height / zoom);
        ring(
            trace,
            &with_valid_size(&TopologyOptions { width, height, ..TopologyOptions::default() }),
        )
    };
    let usual = at(1.0);
    let fits = |zoom: &f64| {
        let ring = at(*zoom);
        let cards = ring.width * ring.height * ring.centers.len() as f64 * zoom * zoom;
        (ring.form, ring.has_cells) == (Form::Card, usual.has_cells)
            && cards <= SHARE * width * height
    };
    let steps = ((max - 1.0) / STEP).clamp(0.0, 40.0) as u32;
    (1..=steps).rev().map(|step| 1.0 + STEP * f64::from(step)).find(fits).unwrap_or(1.0)
}

/// Returns `options` with a finite size that is large enough to draw.
pub(super) fn with_valid_size(options: &TopologyOptions) -> TopologyOptions {
    let size = |size: f64| if size.is_finite() { size.max(40.0) } else { 40.0 };
    let (width, height) = (size(options.width), size(options.height));
    TopologyOptions { width, height, ..options.clone() }
}

pub(super) fn ring(trace: &Trace, options: &TopologyOptions) -> Ring {
    let stage = Point::new(options.width, options.height);
    let largest = if options.compact { Form::Tag } else { Form::Card };
    let loops = trace.letters.iter().any(|message| message.name.from == message.name.to);
    let row = cards::row(trace);
    let compact = row.and_then(|row| row.compact_card_size());
    // A stage with little height uses compact cards, to leave room beside them.
    let full = row.map(|row| row.card_size(CARD_WIDTHS.1));
    let cells = if options.height < LOW_HEIGHT { compact.or(full) } else { full };
    Ring::new(
        &trace.cast,
        stage,
        Requirements {
            largest,
            loops,
            cells,
            compact_card: compact,
            badges: &cards::badge_widths(trace),
            dials: &cards::dial_widths(trace),
            tag: row.map_or(Point::default(), |row| row.tag_size()),
        },
    )
}

/// Draws thin lines between the nodes that communicate, and marks the links that are cut.
fn links(stage: &Stage<'_>, cuts: &SortedSet<(NodeId, NodeId)>) -> Vec<Shape> {
    let pairs = &stage.trace.links;
    let cut = |a: NodeId, b: NodeId| (cuts.contains(&(a, b)), cuts.contains(&(b, a)));
    let mut intact = PathData::default();
    let mut cut_links = Vec::new();
    for (a, b) in pairs.iter().filter(|(a, b)| stage.shows_node(*a) && stage.shows_node(*b)) {
        match cut(*a, *b) {
            (false, false) if pairs.len() <= LINKS_MAX => {
                let (from, to) = (stage.ring.centers[a.index()], stage.ring.centers[b.index()]);
                intact = intact.move_to(from.x, from.y).line_to(to.x, to.y);
            }
            (false, false) => {}
            (true, true) => cut_links.push((*a, *b, false)),
            (true, false) => cut_links.push((*a, *b, true)),
            (false, true) => cut_links.push((*b, *a, true)),
        }
    }
    let mut shapes = Vec::new();
    if !intact.is_empty() {
        shapes.push(Shape::path(intact, "links"));
    }
    let shown = cut_links.into_iter().take(CUTS_MAX);
    shapes.extend(shown.map(|(a, b, one_way)| cut_link(stage, a, b, one_way)));
    shapes
}

fn cut_link(stage: &Stage<'_>, a: NodeId, b: NodeId, one_way: bool) -> Shape {
    let (from, to) = (stage.ring.centers[a.index()], stage.ring.centers[b.index()]);
    let (name, other) = (stage.trace.name(a), stage.trace.name(b));
    // The cross of a one-way cut is nearer to the node that cannot receive.
    let (class, fraction, label) = match one_way {
        true => ("link cut one-way", 0.66, format!("cut: nothing gets from {name} to {other}")),
        false => ("link cut", 0.5, format!("cut: nothing gets between {name} and {other}")),
    };
    let r = if stage.ring.form == Form::Disc { 2.5 } else { 5.0 };
    Shape::Group(Group {
        class: class.into(),
        label: Some(label),
        shapes: vec![
            Shape::line(from, to, "cut-line"),
            marks::cross(from.toward(to, fraction), r, "cross"),
        ],
        ..Group::default()
    })
}

/// Draws a node at its position.
pub(super) fn node(
    stage: &Stage<'_>,
    id: NodeId,
    (card, old): (&Card, &Card),
    status: Status,
) -> Group {
    let (trace, ring) = (stage.trace, &stage.ring);
    let mut class = format!("node {}", labels::tone_class(card.tone));
    match status {
        Status::Up => {}
        Status::Paused => class.push_str(" paused"),
        Status::Down => class.push_str(" down"),
    }
    let record = trace.record(stage.cursor);
    let now = record.node == Some(id);
    let mut shapes = Vec::new();
    if now {
        class.push_str(" now");
        let grow = if ring.form == Form::Disc { 2.0 } else { 4.0 };
        shapes.push(border(ring, grow, "node-now"));
    }
    shapes.push(border(ring, 0.0, "node-box"));
    let since = labels::stopped_at(trace, id, stage.cursor).unwrap_or_default();
    match ring.form {
        Form::Card => shapes.extend(cards::card(stage, id, (card, old), status, since)),
        Form::Tag => shapes.extend(compact::tag(stage, id, (card, old), status)),
        Form::Disc => shapes.extend(compact::disc(stage, id, status)),
    }
    if stage.options.compared == Some(id) {
        class.push_str(" compared");
    }
    // In a large cluster, only the focused node (or else node 0) is a tab stop and is announced by
    // screen readers. The others show their name on hover, and can be selected with the keyboard or
    // by name.
    let small = stage.is_large_cluster() && stage.focus().unwrap_or(NodeId(0)) != id;
    if small {
        class.push_str(" small");
    }
    let target = Target::Node(id);
    stage.mark(&mut class, target);
    Group {
        at: ring.centers[id.index()],
        class: class.into(),
        target: Some(target),
        label: (!small).then(|| labels::node(trace, id, card, status, since)),
        shapes,
        ..Group::default()
    }
}

/// Draws a node's border, enlarged by `grow`.
pub fn border(ring: &Ring, grow: f64, class: &'static str) -> Shape {
    if ring.form == Form::Disc {
        return marks::disc(ring.width / 2.0 + grow, class);
    }
    let (half_wide, half_high) = (ring.width / 2.0 + grow, ring.height / 2.0 + grow);
    let r = if ring.form == Form::Card { 12.0 } else { 9.0 };
    Shape::Rect {
        at: Point::new(-half_wide, -half_high),
        width: 2.0 * half_wide,
        height: 2.0 * half_high,
        r: r + grow,
        class: class.into(),
    }
}
