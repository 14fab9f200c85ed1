//! Places the menu panel of a selected node or message so that it covers the ring's nodes least. It
//! can go beside the node, in a corner, at an edge or in the center.

use super::layout::Ring;
use super::{TopologyOptions, ring, with_valid_size};
use crate::label_placement::BoundingBox;
use crate::shapes::Point;
use lesson::run::trace::Trace;
use sim::time::NodeId;

/// A position for a panel.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum PanelPosition {
    /// The upper left corner.
    TopLeft,
    /// The upper right corner.
    TopRight,
    /// The lower left corner.
    BottomLeft,
    /// The lower right corner.
    BottomRight,
    /// The middle of the lower edge.
    Bottom,
    /// The middle of the upper edge.
    Top,
    /// The center of the stage.
    Middle,
}

impl PanelPosition {
    /// All positions, in order of preference.
    pub const ALL: [PanelPosition; 7] = [
        PanelPosition::TopLeft,
        PanelPosition::TopRight,
        PanelPosition::BottomLeft,
        PanelPosition::BottomRight,
        PanelPosition::Bottom,
        PanelPosition::Top,
        PanelPosition::Middle,
    ];

    /// Returns its name in style sheets.
    pub fn css_name(self) -> &'static str {
        match self {
            PanelPosition::TopLeft => "top-left",
            PanelPosition::TopRight => "top-right",
            PanelPosition::BottomLeft => "bottom-left",
            PanelPosition::BottomRight => "bottom-right",
            PanelPosition::Bottom => "bottom",
            PanelPosition::Top => "top",
            PanelPosition::Middle => "middle",
        }
    }

    /// Returns the bounding box of a panel of this size at this position.
    pub fn panel_bounds(self, stage: Point, (width, height): (f64, f64)) -> BoundingBox {
        const EDGE: Point = Point { x: 12.0, y: 10.0 };
        let left = EDGE.x + width / 2.0;
        let right = stage.x - left;
        let top = EDGE.y + height / 2.0;
        let (low, middle) = (stage.y - top, stage.x / 2.0);
        let at = match self {
            PanelPosition::TopLeft => Point::new(left, top),
            PanelPosition::TopRight => Point::new(right, top),
            PanelPosition::BottomLeft => Point::new(left, low),
            PanelPosition::BottomRight => Point::new(right, low),
            PanelPosition::Bottom => Point::new(middle, low),
            PanelPosition::Top => Point::new(middle, top),
            PanelPosition::Middle => Point::new(middle, stage.y / 2.0),
        };
        BoundingBox::around(at, width, height)
    }
}

/// Returns the position at which a panel of this size covers the nodes least.
pub fn best_panel_position(
    trace: &Trace,
    options: &TopologyOptions,
    panel: (f64, f64),
) -> PanelPosition {
    let options = &with_valid_size(options);
    let stage = Point::new(options.width, options.height);
    let ring = ring(trace, options);
    let mut best = (PanelPosition::TopLeft, f64::INFINITY);
    for side in PanelPosition::ALL {
        let covered = covered_area(&ring, &side.panel_bounds(stage, panel));
        if covered < best.1 {
            best = (side, covered);
        }
    }
    best.0
}

/// Returns the top left corner for a panel of this size that is near `node` and covers the nodes as
/// little as possible.
pub fn panel_corner_near(
    trace: &Trace,
    options: &TopologyOptions,
    node: NodeId,
    panel: (f64, f64),
) -> Point {
    const GAP: f64 = 10.0;
    /// The weight of distance in the cost: being one unit farther from the node is as bad as
    /// covering this much node area.
    const DISTANCE_WEIGHT: f64 = 8.0;
    let options = &with_valid_size(options);
    let ring = ring(trace, options);
    let at = ring.centers.get(node.index()).copied().unwrap_or(ring.center);
    let (width, height) = panel;
    let (aside, above) = ((ring.width + width) / 2.0 + GAP, (ring.height + height) / 2.0 + GAP);
    let offsets = [(0.0, above), (0.0, -above), (aside, 0.0), (-aside, 0.0)];
    let near = offsets.map(|(x, y)| Point::new(at.x + x, at.y + y));
    let stage = Point::new(options.width, options.height);
    let fixed_positions = PanelPosition::ALL.map(|side| {
        let space = side.panel_bounds(stage, panel);
        Point::new((space.left + space.right) / 2.0, (space.top + space.bottom) / 2.0)
    });
    let clamp_to_stage = |half: f64, most: f64, x: f64| x.min(most - half - 4.0).max(half + 4.0);
    let mut best = (Point::default(), f64::INFINITY);
    for candidate in near.into_iter().chain(fixed_positions) {
        let middle = Point::new(
            clamp_to_stage(width / 2.0, stage.x, candidate.x),
            clamp_to_stage(height / 2.0, stage.y, candidate.y),
        );
        let cost = covered_area(&ring, &BoundingBox::around(middle, width, height))
            + DISTANCE_WEIGHT * middle.distance(at);
        if cost < best.1 {
            best = (Point::new(middle.x - width / 2.0, middle.y - height / 2.0), cost);
        }
    }
    best.0
}

/// Returns the total area of the nodes under `bounds`.
fn covered_area(ring: &Ring, bounds: &BoundingBox) -> f64 {
    let under = |center: &Point| {
        let card = BoundingBox::around(*center, ring.width, ring.height);
        let width = card.right.min(bounds.right) - card.left.max(bounds.left);
        let height = card.bottom.min(bounds.bottom) - card.top.max(bounds.top);
        width.max(0.0) * height.max(0.0)
    };
    ring.centers.iter().map(under).sum()
}
