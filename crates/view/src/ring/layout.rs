//! The positions, sizes and spacing of the nodes in the ring view. Nodes sit on an ellipse, grouped
//! by kind, or alternate between two ellipses if there are very many. They take the largest form in
//! which all fit: a full card, a small box (tag) or a disc.
//!
//! The layout does not depend on the current event, so no node moves during playback.

use super::{TopologyOptions, cards};
use crate::labels::{Face, text_width};
use crate::shapes::Point;
use lesson::run::trace::{NodeInfo, Trace};
use std::f64::consts::{PI, TAU};

/// Stage height below which compact cards are used.
const LOW_HEIGHT: f64 = 360.0;

/// The form in which a node is drawn, from small to large.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum NodeForm {
    /// A disc, with the node's code (its short name) when there is room.
    Disc,
    /// Code and badge.
    Tag,
    /// Name, badge and summary line.
    Card,
}

/// The positions and the size of all nodes.
#[derive(Clone, Debug)]
pub struct Ring {
    /// The center of each node, in order of id.
    pub centers: Vec<Point>,
    /// The form of all nodes.
    pub form: NodeForm,
    /// The width of each node. A disc's width equals its height.
    pub width: f64,
    /// The height of each node.
    pub height: f64,
    /// The center of the stage.
    pub center: Point,
    /// The horizontal and vertical radii of the ring.
    pub radii: Point,
    /// Whether the cards have room for a row of cells, such as the entries of a vector clock or a
    /// log.
    pub has_cells: bool,
}

/// The space requirements of a layout.
#[derive(Copy, Clone, Debug)]
pub struct SpaceRequirements<'n> {
    /// The largest form allowed.
    pub largest_form: NodeForm,
    /// Whether any node sends a message to itself.
    pub has_self_messages: bool,
    /// The card size needed for the row of cells, if there is one.
    pub card_size_for_cells: Option<Point>,
    /// The compact card size, if the row has a compact form.
    pub compact_card_size: Option<Point>,
    /// The width of each node's widest badge. Empty if no node has a badge.
    pub badge_widths: &'n [f64],
    /// The width of each node's countdown dial, which is beside the badge. Empty if no node has a
    /// dial.
    pub dial_widths: &'n [f64],
    /// The tag size needed for a row of log entries or a picture. Zero if the nodes have neither.
    pub tag_size: Point,
}

/// The minimum and maximum width of a card.
pub const CARD_WIDTHS: (f64, f64) = (132.0, 172.0);
pub const CARD_HEIGHT: f64 = 54.0;
/// Minimum gap between any two nodes.
const NODE_GAP: f64 = 8.0;
/// Minimum gap between cards without cells.
const CARD_GAP: f64 = 14.0;
/// The height of a row of cells on a card.
pub const CELLS_HEIGHT: f64 = 26.0;
/// The height of a card with a log strip.
pub const STRIP_CARD_HEIGHT: f64 = 72.0;
/// The height of a card with a log strip but no summary line. It fits wherever a plain card does.
pub const COMPACT_CARD_HEIGHT: f64 = CARD_HEIGHT + CARD_GAP - NODE_GAP;
const TAG_HEIGHT: f64 = 38.0;
/// Margin above and below the ring for messages that a node sends to itself.
pub const LOOP_MARGIN: f64 = 38.0;
const MARGIN: f64 = 12.0;
/// With at least this many nodes, they are staggered on two concentric rings.
const STAGGER_MIN: usize = 60;
/// Maximum number of nodes for which even spacing is tried to make cards or tags fit. More nodes
/// fit only as discs anyway.
const SPREAD_MAX: usize = 32;
/// The extra gap between two kinds of nodes, as a fraction of the angle between neighbors.
const KIND_GAP: f64 = 0.5;

/// The closed curve on which the nodes are placed.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
enum Curve {
    Ellipse,
    /// The curve |x|⁴ + |y|⁴ = 1 (Lamé 1818), which looks almost as round but has longer sides.
    Superellipse,
}

impl Curve {
    /// Returns the point at this angle on the curve of unit radius.
    fn at(self, angle: f64) -> (f64, f64) {
        let (x, y) = (libm::cos(angle), libm::sin(angle));
        match self {
            Curve::Ellipse => (x, y),
            Curve::Superellipse => (x.abs().sqrt().copysign(x), y.abs().sqrt().copysign(y)),
        }
    }
}

impl Ring {
    /// Lays out `cast` on a stage of this size, in the largest form that fits. Cards shrink to tags
    /// only as a last resort. Before that, the layout tries to drop the gaps between kinds of
    /// nodes, then to use compact cards, and then to drop the row of cells.
    pub fn new(cast: &[NodeInfo], stage: Point, requirements: SpaceRequirements<'_>) -> Ring {
        let margin =
            Point::new(MARGIN, if requirements.has_self_messages { LOOP_MARGIN } else { MARGIN });
        let (card, tag) =
            (card_width(cast, &requirements), tag_width(cast, requirements.badge_widths));
        let Point { x: full_width, y: full_height } =
            requirements.card_size_for_cells.unwrap_or(Point::new(card, CARD_HEIGHT));
        let full_width = card.max(full_width).min(CARD_WIDTHS.1);
        let compact = requirements.compact_card_size.unwrap_or(Point::new(full_width, full_height));
        let compact = Point::new(card.max(compact.x).min(CARD_WIDTHS.1), compact.y);
        for (form, cells, w, h, spacing) in [
            (NodeForm::Card, true, full_width, full_height, NODE_GAP),
            (NodeForm::Card, true, compact.x, compact.y, NODE_GAP),
            (NodeForm::Card, false, card, CARD_HEIGHT, CARD_GAP),
            (
                NodeForm::Tag,
                false,
                tag.max(requirements.tag_size.x),
                requirements.tag_size.y.max(TAG_HEIGHT),
                NODE_GAP,
            ),
            (NodeForm::Tag, false, tag, TAG_HEIGHT, NODE_GAP),
        ] {
            if form > requirements.largest_form
                || (cells && requirements.card_size_for_cells.is_none())
            {
                continue;
            }
            let mut ring = Ring { has_cells: cells, ..Ring::of(cast, stage, margin, form, (w, h)) };
            if ring.fits(stage, spacing) {
                return ring;
            }
            if (3..=SPREAD_MAX).contains(&cast.len()) {
                for curve in [Curve::Ellipse, Curve::Superellipse] {
                    ring.spread(&angles(cast, 0.0), curve, spacing);
                    if ring.fits(stage, spacing) {
                        return ring;
                    }
                }
            }
        }
        let mut ring = Ring::of(cast, stage, margin, NodeForm::Disc, (22.0, 22.0));
        if cast.len() >= STAGGER_MIN {
            ring.spread(&angles(cast, KIND_GAP), Curve::Ellipse, 0.0);
            ring.stagger();
        }
        let nearest = ring.min_distance();
        let size = (nearest - 1.0).min(nearest * 0.9).clamp(0.5, 30.0);
        (ring.width, ring.height) = (size, size);
        ring
    }

    fn of(
        cast: &[NodeInfo],
        stage: Point,
        margin: Point,
        form: NodeForm,
        (w, h): (f64, f64),
    ) -> Ring {
        let middle = Point::new(stage.x / 2.0, stage.y / 2.0);
        let rx = (stage.x / 2.0 - w / 2.0 - margin.x).max(0.0);
        let ry = (stage.y / 2.0 - h / 2.0 - margin.y).max(0.0);
        // Limit the aspect ratio, or a very wide stage would stretch the ring too far.
        let (rx, ry) = (rx.min(ry * 2.2 + w), ry.min(rx * 2.2 + h));
        let center = |angle: f64| match cast.len() {
            1 => middle,
            _ => Point::new(middle.x + rx * libm::cos(angle), middle.y + ry * libm::sin(angle)),
        };
        Ring {
            centers: angles(cast, KIND_GAP).into_iter().map(center).collect(),
            form,
            width: w,
            height: h,
            center: middle,
            radii: Point::new(rx, ry),
            has_cells: false,
        }
    }

    /// Whether the nodes fit on the stage and are at least `spacing` from each other.
    fn fits(&self, stage: Point, spacing: f64) -> bool {
        let (w, h) = (self.width + spacing, self.height + spacing);
        let touch = |a: &Point, b: &Point| (a.x - b.x).abs() < w && (a.y - b.y).abs() < h;
        let mut pairs = self.centers.iter().enumerate();
        let is_disjoint = pairs.all(|(at, a)| !self.centers[at + 1..].iter().any(|b| touch(a, b)));
        is_disjoint && self.width + 4.0 <= stage.x && self.height + 4.0 <= stage.y
    }

    /// Spaces the nodes evenly along the curve, because equal angles crowd the ends of a flat
    /// ellipse. Distance is measured in box widths and box heights, each including `spacing`. Boxes
    /// are wide, so vertical neighbors end up closer than horizontal ones.
    fn spread(&mut self, angles: &[f64], curve: Curve, spacing: f64) {
        const STEPS: usize = 720;
        let (unit_x, unit_y) = (self.width + spacing, self.height + spacing);
        let at = |step: usize| {
            let angle = TAU * step as f64 / STEPS as f64 - PI / 2.0;
            let (x, y) = curve.at(angle);
            Point::new(self.center.x + self.radii.x * x, self.center.y + self.radii.y * y)
        };
        let curve: Vec<Point> = (0..=STEPS).map(at).collect();
        let mut along = vec![0.0];
        for two in curve.windows(2) {
            let (dx, dy) = (two[1].x - two[0].x, two[1].y - two[0].y);
            along.push(along[along.len() - 1] + (dx.abs() / unit_x).max(dy.abs() / unit_y));
        }
        let whole = along[STEPS];
        let center = |angle: &f64| {
            let turn = (angle + PI / 2.0) / TAU;
            let goal = whole * (turn - turn.floor());
            let after = along.partition_point(|length| *length <= goal).clamp(1, STEPS);
            let (from, to) = (along[after - 1], along[after]);
            curve[after - 1].toward(curve[after], (goal - from) / (to - from).max(1e-9))
        };
        self.centers = angles.iter().map(center).collect();
    }

    /// Moves every second node slightly inward, so that the discs can be larger.
    fn stagger(&mut self) {
        let middle = self.center;
        for center in self.centers.iter_mut().skip(1).step_by(2) {
            *center = center.toward(middle, 0.12);
        }
    }

    fn min_distance(&self) -> f64 {
        let mut least = f64::INFINITY;
        for (at, a) in self.centers.iter().enumerate() {
            for b in &self.centers[at + 1..] {
                least = least.min(a.distance(*b));
            }
        }
        least.min(60.0)
    }

    /// Returns the points where a straight line leaves node `from` and enters node `to`, with room
    /// for a marker of radius `pad`. The line keeps to the right, so that opposite directions do
    /// not overlap.
    pub fn endpoints(&self, from: usize, to: usize, pad: f64) -> (Point, Point) {
        let (a, b) = (self.centers[from], self.centers[to]);
        let length = a.distance(b).max(0.01);
        let (dx, dy) = ((b.x - a.x) / length, (b.y - a.y) / length);
        let reach = self.distance_to_border(dx, dy, pad);
        // Neighboring nodes may almost touch. Keep each endpoint in its own half of the line, so
        // that the two do not swap.
        let reach = reach.min(length * 0.45);
        let aside = match self.form {
            NodeForm::Disc => (self.width * 0.15).min(2.0),
            _ => 5.0,
        };
        let at = |along: f64| {
            let x = a.x + dx * along - dy * aside;
            Point::new(x, a.y + dy * along + dx * aside)
        };
        (at(reach), at(length - reach))
    }

    /// Returns the distance from a node's center to its border, widened by `pad`, in this
    /// direction.
    fn distance_to_border(&self, dx: f64, dy: f64, pad: f64) -> f64 {
        if self.form == NodeForm::Disc {
            return self.width / 2.0 + pad;
        }
        let across = |half: f64, part: f64| {
            if part.abs() < 1e-9 { f64::INFINITY } else { (half + pad) / part.abs() }
        };
        across(self.width / 2.0, dx).min(across(self.height / 2.0, dy))
    }

    /// Whether the line from `from` to `to` passes behind a third node.
    pub fn passes_behind_node(&self, from: usize, to: usize) -> bool {
        let (a, b) = (self.centers[from], self.centers[to]);
        let others = self.centers.iter().enumerate();
        let mut others = others.filter(|(at, _)| *at != from && *at != to);
        others.any(|(_, center)| {
            let (half_width, half_height) = (self.width / 2.0, self.height / 2.0);
            // Clip the line against the four sides of that node's box (Liang & Barsky 1984).
            let (dx, dy) = (b.x - a.x, b.y - a.y);
            let (mut enter, mut leave) = (0.0_f64, 1.0_f64);
            for (step, gap) in [
                (-dx, a.x - (center.x - half_width)),
                (dx, center.x + half_width - a.x),
                (-dy, a.y - (center.y - half_height)),
                (dy, center.y + half_height - a.y),
            ] {
                if step.abs() < 1e-9 {
                    if gap < 0.0 {
                        return false;
                    }
                } else if step < 0.0 {
                    enter = enter.max(gap / step);
                } else {
                    leave = leave.min(gap / step);
                }
            }
            enter < leave
        })
    }
}

/// Returns each node's angle. Nodes are grouped by kind, with the first kind at the top. `gap` is
/// the extra space between kinds, as a fraction of the angle between neighbors.
fn angles(cast: &[NodeInfo], gap: f64) -> Vec<f64> {
    let count = cast.len();
    let mut kinds: Vec<&'static str> = Vec::new();
    for info in cast {
        if !kinds.contains(&info.kind) {
            kinds.push(info.kind);
        }
    }
    let gap = if kinds.len() > 1 { gap } else { 0.0 };
    let slots = count as f64 + gap * kinds.len() as f64;
    let mut angles = vec![0.0; count];
    let mut slot = 0.0;
    let of_kind = |kind: &'static str| cast.iter().filter(move |info| info.kind == kind).count();
    let first = match kinds.first() {
        Some(kind) if kinds.len() > 1 => (of_kind(kind) as f64 - 1.0) / 2.0,
        _ => 0.0,
    };
    // Two nodes face each other horizontally, because the stage is wider than it is high.
    let start = if count == 2 { PI } else { -PI / 2.0 };
    for kind in kinds {
        for (at, _) in cast.iter().enumerate().filter(|(_, info)| info.kind == kind) {
            angles[at] = match count {
                2 => start + PI * at as f64,
                // Place three nodes counterclockwise, so that the second and third read from left
                // to right below the first.
                3 => start - TAU * (slot - first) / slots,
                _ => start + TAU * (slot - first) / slots,
            };
            slot += 1.0;
        }
        slot += gap;
    }
    angles
}

fn card_width(cast: &[NodeInfo], requirements: &SpaceRequirements<'_>) -> f64 {
    let badge_and_dial = |at: usize| {
        let width_in = |all: &[f64]| all.get(at).copied().unwrap_or(0.0);
        width_in(requirements.badge_widths).max(32.0) + width_in(requirements.dial_widths)
    };
    let name = |info: &NodeInfo| text_width(&info.name, 13.0, Face::Sans);
    let widths = cast.iter().enumerate().map(|(at, info)| name(info) + badge_and_dial(at));
    let widest = widths.fold(0.0, f64::max);
    (widest + 34.0).clamp(CARD_WIDTHS.0, CARD_WIDTHS.1)
}

fn tag_width(cast: &[NodeInfo], badges: &[f64]) -> f64 {
    let codes = cast.iter().map(|info| text_width(&info.code, 13.0, Face::Sans));
    let badges = badges.iter().map(|badge| badge - 6.0);
    (codes.chain(badges).fold(0.0, f64::max) + 20.0).clamp(54.0, 80.0)
}

/// Lays out the nodes of `trace` for these options.
pub(super) fn ring(trace: &Trace, options: &TopologyOptions) -> Ring {
    let stage = Point::new(options.width, options.height);
    let largest_form = if options.compact { NodeForm::Tag } else { NodeForm::Card };
    let has_self_messages =
        trace.messages.iter().any(|message| message.name.from == message.name.to);
    let row = cards::row(trace);
    let compact = row.and_then(|row| row.compact_card_size());
    // A stage with little height uses compact cards, to leave room beside them.
    let full = row.map(|row| row.card_size(CARD_WIDTHS.1));
    let card_size_for_cells = if options.height < LOW_HEIGHT { compact.or(full) } else { full };
    Ring::new(
        &trace.cast,
        stage,
        SpaceRequirements {
            largest_form,
            has_self_messages,
            card_size_for_cells,
            compact_card_size: compact,
            badge_widths: &cards::badge_widths(trace),
            dial_widths: &cards::dial_widths(trace),
            tag_size: row.map_or(Point::default(), |row| row.tag_size()),
        },
    )
}

#[cfg(test)]
mod tests;
