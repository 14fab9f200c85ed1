//! The network links between the nodes of the ring view. A link that a partition cuts is crossed
//! out. The number of links drawn is limited.

use super::RingContext;
use super::layout::NodeForm;
use crate::shapes::{Group, Shape};
use crate::svg::path::PathData;
use crate::symbols;
use sim::sorted::SortedSet;
use sim::time::NodeId;

/// With more network links than this, the intact ones are not drawn, because they would merge into
/// a gray disc.
const LINKS_MAX: usize = 1_500;
/// Maximum number of cut links drawn.
const CUTS_MAX: usize = 300;

/// Draws thin lines between the nodes that communicate, and marks the links that are cut.
pub(super) fn links(stage: &RingContext<'_>, cuts: &SortedSet<(NodeId, NodeId)>) -> Vec<Shape> {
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

fn cut_link(stage: &RingContext<'_>, a: NodeId, b: NodeId, one_way: bool) -> Shape {
    let (from, to) = (stage.ring.centers[a.index()], stage.ring.centers[b.index()]);
    let (name, other) = (stage.trace.name(a), stage.trace.name(b));
    // The cross of a one-way cut is nearer to the node that cannot receive.
    let (class, fraction, label) = if one_way {
        ("link cut one-way", 0.66, format!("cut: nothing gets from {name} to {other}"))
    } else {
        ("link cut", 0.5, format!("cut: nothing gets between {name} and {other}"))
    };
    let r = if stage.ring.form == NodeForm::Disc { 2.5 } else { 5.0 };
    Shape::Group(Group {
        class: class.into(),
        label: Some(label),
        shapes: vec![
            Shape::line(from, to, "cut-line"),
            symbols::cross(from.toward(to, fraction), r, "cross"),
        ],
        ..Group::default()
    })
}
