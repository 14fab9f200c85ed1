//! The frame of a node in the ring view: its border, the halo that marks the node of the current
//! event, the CSS classes for its state, and whether screen readers announce it. The content comes
//! from `cards.rs` or `tags_and_discs.rs`.

use super::layout::{NodeForm, Ring};
use super::{RingContext, cards, tags_and_discs};
use crate::labels;
use crate::shapes::{Group, Point, Shape, Target};
use crate::symbols;
use lesson::Card;
use sim::time::NodeId;
use sim::world::Status;

/// Draws a node at its position.
pub(super) fn node(
    stage: &RingContext<'_>,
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
    let is_current = record.node == Some(id);
    let mut shapes = Vec::new();
    if is_current {
        class.push_str(" now");
        let grow = if ring.form == NodeForm::Disc { 2.0 } else { 4.0 };
        shapes.push(border(ring, grow, "node-now"));
    }
    shapes.push(border(ring, 0.0, "node-box"));
    let since = labels::stopped_at(trace, id, stage.cursor).unwrap_or_default();
    match ring.form {
        NodeForm::Card => shapes.extend(cards::card(stage, id, (card, old), status, since)),
        NodeForm::Tag => shapes.extend(tags_and_discs::tag(stage, id, (card, old), status)),
        NodeForm::Disc => shapes.extend(tags_and_discs::disc(stage, id, status)),
    }
    if stage.options.compared_node == Some(id) {
        class.push_str(" compared");
    }
    // In a large cluster, only the focused node (or else node 0) is a tab stop and is announced by
    // screen readers. The others show their name on hover, and can be selected with the keyboard or
    // by name.
    let small = stage.is_large_cluster() && stage.focused_node().unwrap_or(NodeId(0)) != id;
    if small {
        class.push_str(" small");
    }
    let target = Target::Node(id);
    stage.push_selection_classes(&mut class, target);
    Group {
        at: ring.centers[id.index()],
        class: class.into(),
        target: Some(target),
        label: (!small).then(|| labels::ring_node_label(trace, id, card, status, since)),
        shapes,
        ..Group::default()
    }
}

/// Draws a node's border, enlarged by `grow`.
pub fn border(ring: &Ring, grow: f64, class: &'static str) -> Shape {
    if ring.form == NodeForm::Disc {
        return symbols::disc(ring.width / 2.0 + grow, class);
    }
    let (half_width, half_height) = (ring.width / 2.0 + grow, ring.height / 2.0 + grow);
    let r = if ring.form == NodeForm::Card { 12.0 } else { 9.0 };
    Shape::Rect {
        at: Point::new(-half_width, -half_height),
        width: 2.0 * half_width,
        height: 2.0 * half_height,
        r: r + grow,
        class: class.into(),
    }
}
