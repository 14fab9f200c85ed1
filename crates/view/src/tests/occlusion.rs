//! Tests that drawn items do not hide each other. If the ring view has at most three nodes, the
//! selection panel must not cover any node. In the diagram, labels must not cover each other.

use super::runs;
use crate::diagram::{SpacetimeOptions, spacetime};
use crate::label_placement::BoundingBox;
use crate::labels::{FONT_SIZE_MIN, Face, text_width};
use crate::ring::overlay::{best_panel_position, panel_corner_near};
use crate::ring::{TopologyOptions, topology};
use crate::shapes::{Anchor, Group, Point, Shape, Target};

const PANEL: (f64, f64) = (400.0, 46.0);

/// Returns the drawn box of each node.
fn boxes(groups: &[&Group]) -> Vec<BoundingBox> {
    let nodes = groups.iter().filter(|group| matches!(group.target, Some(Target::Node(_))));
    let drawn = nodes.filter_map(|group| {
        group.shapes.iter().find_map(|shape| match shape {
            Shape::Rect { width, height, class, .. } if *class == "node-box" => {
                Some(BoundingBox::around(group.at, *width, *height))
            }
            _ => None,
        })
    });
    drawn.collect()
}

#[test]
fn the_selection_panel_covers_no_node() {
    let mut cases = 0;
    for (link, trace) in runs() {
        if trace.cast.len() > 3 {
            continue;
        }
        for (width, height) in [(560.0, 300.0), (680.0, 340.0), (760.0, 380.0), (1_000.0, 420.0)] {
            let options = TopologyOptions { width, height, ..TopologyOptions::default() };
            let side = best_panel_position(&trace, &options, PANEL);
            let panel = side.panel_bounds(Point::new(width, height), PANEL);
            let scene = topology(&trace, 0, &options);
            let boxes = boxes(&super::invariants::groups(&scene.shapes));
            assert_eq!(boxes.len(), trace.cast.len(), "{link}");
            let covers = boxes.iter().any(|card| card.overlaps(&panel));
            assert!(!covers, "{link} at {width} × {height}: {side:?}");
            for node in (0..trace.cast.len() as u16).map(sim::NodeId) {
                let at = panel_corner_near(&trace, &options, node, PANEL);
                let middle = Point::new(at.x + PANEL.0 / 2.0, at.y + PANEL.1 / 2.0);
                let panel = BoundingBox::around(middle, PANEL.0, PANEL.1);
                assert!(at.x >= 0.0 && panel.right <= width && panel.bottom <= height, "{link}");
                let covers = boxes.iter().any(|card| card.overlaps(&panel));
                assert!(!covers, "{link} at {width} × {height}: beside {node:?}");
            }
            cases += 1;
        }
    }
    assert!(cases > 20, "{cases}");
}

/// Returns the bounding boxes of the texts with class `wanted`, offset by `by`.
fn text_boxes(
    by: Point,
    shapes: &[Shape],
    wanted: &str,
    size: f64,
    face: Face,
) -> Vec<BoundingBox> {
    let space = |shape: &Shape| match shape {
        Shape::Text { at, anchor, text, class } if *class == wanted => {
            let width = text_width(text, size, face);
            let before = match anchor {
                Anchor::Start => 0.0,
                Anchor::Middle => width / 2.0,
                Anchor::End => width,
            };
            let (left, y) = (by.x + at.x - before, by.y + at.y);
            Some(BoundingBox { left, top: y - 9.0, right: left + width, bottom: y + 1.0 })
        }
        _ => None,
    };
    shapes.iter().filter_map(space).collect()
}

/// In the diagram, a node's lane forks into labeled strands while the node holds concurrent
/// versions. The texts on the lane below must not cover these labels, however close that lane is.
#[test]
fn strand_labels_are_not_covered() {
    let catalog = crate::patterns::catalog();
    let mut checked = 0;
    for query in ["version-vector", "version-vector?skip=8", "version-vector?warehouses=4&skip=8"] {
        let link = lesson::link::Link::parse(query);
        let trace = catalog.get(&link.pattern).expect("a pattern").run(&link);
        for lane_height in [60.0, 64.0, 70.0, 76.0, 84.0] {
            let options = SpacetimeOptions { lane_height, width: 1_100.0, ..Default::default() };
            let scene = spacetime(&trace, trace.last(), &options);
            let all = super::invariants::groups(&scene.shapes);
            let tags = all.iter().flat_map(|group| {
                let of =
                    |class| text_boxes(group.at, &group.shapes, class, FONT_SIZE_MIN, Face::Mono);
                of("chip-text").into_iter().chain(of("flag-text"))
            });
            let tags: Vec<BoundingBox> = tags.collect();
            let forks = all.iter().filter(|group| group.class.starts_with("bar fork"));
            let label = |fork: &&Group| {
                text_boxes(fork.at, &fork.shapes, "bar-text", FONT_SIZE_MIN, Face::Sans)
            };
            for label in forks.flat_map(label) {
                checked += 1;
                let covered = tags.iter().any(|tag| tag.overlaps(&label));
                assert!(!covered, "{query}, {lane_height}: {label:?}");
            }
        }
    }
    assert!(checked > 20, "{checked} words");
}
