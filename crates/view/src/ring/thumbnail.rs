//! The thumbnail of a run whose pattern draws no scene of its own: a row of at most five node
//! cards. It appears on the guide's pages and at the end of a story.
//!
//! An outline encloses adjacent members of a group, such as a write quorum. This thumbnail shows
//! five nodes, of which A, B and C form a group with a caption:
//!
//! ```text
//!      3 have the write
//!   ╭───────────────────╮
//!   │  A     B     C    │  D     E
//!   ╰───────────────────╯
//! ```

use super::cards;
use super::layout::{CARD_WIDTHS, NodeForm, Ring};
use super::messages;
use super::pictures;
use super::{RingContext, TopologyOptions};
use crate::label_placement::{BoundingBox, Placer};
use crate::labels::{Face, role_class, text_width, truncate_to_width};
use crate::ring;
use crate::shapes::{Anchor, Drawing, Group, Point, Shape};
use crate::svg::path::PathData;
use lesson::NodeGroupOutline;
use lesson::run::trace::Trace;
use sim::time::NodeId;

/// Maximum number of nodes in a thumbnail.
pub const NODES_MAX: usize = 5;
const GAP: f64 = 10.0;
const MARGIN: f64 = 12.0;
/// Minimum gap between two nodes for messages to be drawn.
const MESSAGE_GAP_MIN: f64 = 40.0;
/// Padding of the first and the second group outline.
const PADS: [f64; 2] = [8.0, 4.0];
const CAPTION_SIZE: f64 = 12.0;

/// Draws a thumbnail of the nodes with these `codes` at event `cursor`. If `codes` is empty, it
/// shows the first few nodes that have state to display.
pub fn thumbnail(
    trace: &Trace,
    cursor: u32,
    codes: &[&str],
    (width, height): (f64, f64),
) -> Drawing {
    let cursor = cursor.min(trace.last());
    let line: Vec<NodeId> = match codes {
        [] => stateful_nodes(trace, cursor),
        _ => codes.iter().filter_map(|code| trace.node_by_code(code)).take(NODES_MAX).collect(),
    };
    let options = &TopologyOptions { width, height, ..TopologyOptions::default() };
    let ring = side_by_side(trace, &line, Point::new(width, height));
    let card_body =
        cards::row(trace).filter(|card_body| ring.has_cells || card_body.fits_tags(ring.height));
    let gap = match line.as_slice() {
        [one, other, ..] => {
            ring.centers[other.index()].x - ring.centers[one.index()].x - ring.width
        }
        _ => 0.0,
    };
    let stage = RingContext { trace, cursor, options, ring, card_body, nodes_in_row: line.clone() };
    let mut placer = Placer::default();
    for node in &line {
        let center = stage.ring.centers[node.index()];
        placer.reserve(BoundingBox::around(center, stage.ring.width, stage.ring.height));
    }
    let mut shapes = Vec::new();
    if gap >= MESSAGE_GAP_MIN {
        shapes.push(links(&stage));
        shapes.extend(messages::draw(&stage, trace.mean_latency(), &mut placer).below);
    }
    let groups = trace.node_group_outlines(cursor);
    for ((group, pad), is_above) in groups.iter().zip(PADS).zip([true, false]) {
        shapes.extend(outline(&stage, group, pad, is_above));
    }
    let now = trace.state_queries().brief_cards(cursor);
    let old = trace.state_queries().brief_cards(cursor.saturating_sub(1));
    let statuses = trace.state_queries().statuses(cursor);
    for node in &line {
        let at = node.index();
        let group = ring::node(&stage, *node, (&now[at], &old[at]), statuses[at]);
        shapes.push(Shape::Group(group));
    }
    Drawing { width, height, label: trace.record(cursor).text.clone(), shapes }
}

/// Picks up to `NODES_MAX` of the nodes that the story has introduced, in order of id. If at least
/// two of them have a picture or cells, only such nodes are picked.
fn stateful_nodes(trace: &Trace, cursor: u32) -> Vec<NodeId> {
    let cards = trace.state_queries().brief_cards(cursor);
    let all = || {
        (0..).map(NodeId).zip(&cards).filter(|(node, _)| trace.is_needed_by_story(*node, cursor))
    };
    let with_state = all().filter(|(_, card)| card.picture.is_some() || !card.cells.is_empty());
    let stateful_nodes: Vec<NodeId> = with_state.map(|(node, _)| node).take(NODES_MAX).collect();
    match stateful_nodes.len() {
        0 | 1 => all().map(|(node, _)| node).take(NODES_MAX).collect(),
        _ => stateful_nodes,
    }
}

/// Lays out the given nodes in a row, as large as fits. All others are placed off the canvas.
fn side_by_side(trace: &Trace, line: &[NodeId], size: Point) -> Ring {
    let count = line.len().max(1) as f64;
    let max_width = (size.x - 2.0 * MARGIN - GAP * (count - 1.0)) / count;
    let is_card = max_width >= CARD_WIDTHS.0 && size.y >= pictures::COMPACT_CARD_SIZE.y + 2.0 * GAP;
    let (form, largest) = if is_card {
        (NodeForm::Card, pictures::COMPACT_CARD_SIZE)
    } else {
        (NodeForm::Tag, pictures::TAG_SIZE)
    };
    let width = max_width.min(largest.x);
    // Spare width goes between the nodes, so that messages are visible there.
    let spare_width = size.x - 2.0 * MARGIN - width * count;
    let step =
        width + (spare_width / (count - 1.0).max(1.0)).min(if count < 4.0 { 110.0 } else { 14.0 });
    let left = size.x / 2.0 - step * (count - 1.0) / 2.0;
    let outside = Point::new(-1_000.0, -1_000.0);
    let mut centers = vec![outside; trace.cast.len()];
    for (at, node) in line.iter().enumerate() {
        centers[node.index()] = Point::new(left + step * at as f64, size.y / 2.0);
    }
    let middle = Point::new(size.x / 2.0, size.y / 2.0);
    Ring {
        centers,
        form,
        width,
        height: largest.y,
        center: middle,
        radii: middle,
        has_cells: is_card,
    }
}

/// Draws thin lines between neighbors.
fn links(stage: &RingContext<'_>) -> Shape {
    let mut stroke = PathData::default();
    for two in stage.nodes_in_row.windows(2) {
        let [from, to] = [two[0], two[1]].map(|node| stage.ring.centers[node.index()]);
        stroke = stroke.move_to(from.x, from.y).line_to(to.x, to.y);
    }
    Shape::path(stroke, "links")
}

/// Draws a box around each sequence of adjacent group members, with the caption at the first box.
fn outline(
    stage: &RingContext<'_>,
    group: &NodeGroupOutline,
    pad: f64,
    is_above: bool,
) -> Vec<Shape> {
    let (half_width, half_height) = (stage.ring.width / 2.0 + pad, stage.ring.height / 2.0 + pad);
    let role = role_class(group.role);
    let is_in = |node: &NodeId| group.nodes.contains(node);
    let runs = stage.nodes_in_row.chunk_by(|one, other| is_in(one) == is_in(other));
    let ends = runs.filter(|run| is_in(&run[0])).map(|run| {
        let [first, last] = [run[0], run[run.len() - 1]].map(|it| stage.ring.centers[it.index()]);
        (first, last)
    });
    let ends: Vec<(Point, Point)> = ends.collect();
    let boxed = |(first, last): &(Point, Point)| Shape::Rect {
        at: Point::new(first.x - half_width, first.y - half_height),
        width: last.x - first.x + 2.0 * half_width,
        height: 2.0 * half_height,
        r: 12.0,
        class: "outline-area".into(),
    };
    let mut shapes = vec![Shape::Group(Group {
        class: format!("outline {role}").into(),
        label: Some(group.label.clone()),
        shapes: ends.iter().map(boxed).collect(),
        ..Group::default()
    })];
    let Some((first, _)) = ends.first() else { return shapes };
    let max_width = stage.options.width - 8.0;
    let text = truncate_to_width(&group.label, max_width, CAPTION_SIZE, Face::Sans);
    let caption_width = text_width(&text, CAPTION_SIZE, Face::Sans);
    let x = (first.x - half_width).clamp(4.0, (max_width - caption_width).max(4.0));
    let y = if is_above { first.y - half_height - 5.0 } else { first.y + half_height + 13.0 };
    let class = format!("outline-words small {role}");
    shapes.push(Shape::text(Point::new(x, y), Anchor::Start, text, class));
    shapes
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::patterns::catalog;
    use lesson::link::Link;

    /// Up to event 300 of every pattern's story, the thumbnail has 2 to `NODES_MAX` nodes, and
    /// their centers are well inside it.
    #[test]
    fn every_moment_of_every_story_fits_into_a_small_picture() {
        let catalog = catalog();
        for listed in catalog.listed() {
            let trace = catalog.run(&Link::of(listed.about.name)).expect("a pattern");
            for at in 0..=trace.last().min(300) {
                for size in [(288.0, 112.0), (400.0, 130.0)] {
                    let scene = thumbnail(&trace, at, &[], size);
                    let nodes = scene.shapes.iter().filter_map(|shape| match shape {
                        Shape::Group(group) if group.class.starts_with("node ") => Some(group.at),
                        _ => None,
                    });
                    let centers: Vec<Point> = nodes.collect();
                    assert!((2..=NODES_MAX).contains(&centers.len()), "{} at {at}", trace.pattern);
                    let is_inside = |center: &Point| center.x > 20.0 && center.x < size.0 - 20.0;
                    assert!(
                        centers.iter().all(is_inside),
                        "{} at {at}: {centers:?}",
                        trace.pattern
                    );
                }
            }
        }
    }
}
