//! The ring view of a large cluster, whose nodes are discs too small for text. Only a few nodes get
//! a name label, and one gets a card in the center. `LABELED_DISCS_MAX` defines "large".
//!
//! The center of the ring shows the card of the selected node. If no node is selected, it shows the
//! card of the current event's node. A line leads from the card toward that node's disc.

use super::cards;
use super::layout::{CARD_HEIGHT, CARD_WIDTHS, NodeForm, Ring};
use super::{RingContext, border};
use crate::label_placement::{BoundingBox, Placer};
use crate::labels::{self, Face, text_width};
use crate::shapes::{Anchor, Group, Point, Shape, Target};
use lesson::Card;
use sim::sorted::SortedSet;
use sim::time::NodeId;
use sim::world::Status;

/// A ring with more discs than this is a large cluster.
const LABELED_DISCS_MAX: usize = 24;
const NAME_SIZE: f64 = 13.0;

impl RingContext<'_> {
    /// Whether the ring has so many discs that they are too small for labels.
    pub fn is_large_cluster(&self) -> bool {
        self.ring.form == NodeForm::Disc && self.ring.centers.len() > LABELED_DISCS_MAX
    }

    /// Returns the node in focus: the selected one, or else the node of the current event.
    pub fn focused_node(&self) -> Option<NodeId> {
        match self.options.selected {
            Some(Target::Node(node)) => Some(node),
            _ => self.trace.record(self.cursor).node,
        }
    }

    /// Returns the nodes of a large cluster that get a name label. These are the current event's
    /// node, the compared node, and the nodes involved in whatever is selected or hovered.
    fn named_nodes(&self) -> Vec<NodeId> {
        let mut named_nodes: Vec<NodeId> =
            self.focused_node().into_iter().chain(self.options.compared_node).collect();
        named_nodes.extend(self.trace.record(self.cursor).node);
        for target in [self.options.selected, self.options.hovered].into_iter().flatten() {
            match target {
                Target::Node(node) => named_nodes.push(node),
                Target::Event(at) => named_nodes.extend(self.trace.record(at).node),
                Target::Message(id) => {
                    let message = self.trace.messages.get(id as usize);
                    named_nodes
                        .extend(message.into_iter().flat_map(|it| [it.name.from, it.name.to]));
                }
            }
        }
        named_nodes.retain(|node| node.index() < self.ring.centers.len());
        named_nodes
    }
}

/// Groups one layer of the stage into a single shape.
pub fn layer(shapes: Vec<Shape>) -> Shape {
    Shape::Group(Group { class: "part".into(), shapes, ..Group::default() })
}

/// Draws the card of a large cluster's focused node in the center of the ring. `card` holds two
/// versions of it: after the current event, and before it. Returns `None` if the card would cover a
/// disc.
pub fn focused_card(
    stage: &RingContext<'_>,
    node: NodeId,
    card: (&Card, &Card),
    status: Status,
) -> Option<Shape> {
    let card_body = cards::row(stage.trace);
    let (card_width, card_height) = (
        CARD_WIDTHS.1,
        card_body.map_or(CARD_HEIGHT, |card_body| card_body.card_size(CARD_WIDTHS.1).y),
    );
    let ring =
        Ring { form: NodeForm::Card, width: card_width, height: card_height, ..stage.ring.clone() };
    let clearance = BoundingBox::around(
        ring.center,
        card_width + stage.ring.width,
        card_height + stage.ring.width,
    );
    let covers = |center: &Point| BoundingBox::around(*center, 1.0, 1.0).overlaps(&clearance);
    if ring.centers.iter().any(covers) {
        return None;
    }
    let since = labels::stopped_at(stage.trace, node, stage.cursor).unwrap_or_default();
    let disc_center = stage.ring.center.toward(ring.centers[node.index()], 1.0);
    let inner = RingContext { ring, card_body, nodes_in_row: Vec::new(), ..*stage };
    let mut shapes = vec![border(&inner.ring, 0.0, "node-box")];
    shapes.extend(cards::card(&inner, node, card, status, since));
    let mut class = format!("node focused {}", labels::tone_class(card.0.tone));
    match status {
        Status::Up => {}
        Status::Paused => class.push_str(" paused"),
        Status::Down => class.push_str(" down"),
    }
    let middle = inner.ring.center;
    let group = Group { at: middle, class: class.into(), shapes, ..Group::default() };
    Some(Shape::Group(Group {
        class: "focus".into(),
        shapes: vec![Shape::line(middle, disc_center, "focus-line"), Shape::Group(group)],
        ..Group::default()
    }))
}

/// Draws a name label beside each of the `named_nodes`. Draws nothing unless the cluster is large.
pub fn name_labels(stage: &RingContext<'_>, placer: &mut Placer) -> Vec<Shape> {
    let mut shapes = Vec::new();
    if !stage.is_large_cluster() {
        return shapes;
    }
    let mut done = SortedSet::new();
    for node in stage.named_nodes() {
        if !done.insert(node) {
            continue;
        }
        let (center, r) = (stage.ring.centers[node.index()], stage.ring.width / 2.0 + 4.0);
        let name = stage.trace.name(node);
        let width = text_width(name, NAME_SIZE, Face::Sans);
        let at = |distance_factor: f64| {
            let middle = stage.ring.center;
            let inward = middle.x - center.x;
            let x = center.x + distance_factor * inward.signum() * (r + width / 2.0);
            let y = if inward.abs() > stage.ring.center.x * 0.5 {
                center.y
            } else {
                center.y + distance_factor * (middle.y - center.y).signum() * (r + 8.0)
            };
            Point::new(x.clamp(width / 2.0, stage.options.width - width / 2.0), y)
        };
        let boxes = [1.0, 1.6, 2.4]
            .map(|distance_factor| BoundingBox::around(at(distance_factor), width, 14.0));
        let bounds = boxes[placer.place(boxes).unwrap_or(0)];
        let text = Point::new((bounds.left + bounds.right) / 2.0, bounds.bottom - 3.0);
        shapes.push(Shape::text(text, Anchor::Middle, name, "near-name"));
    }
    shapes
}
