//! The signs that all patterns' scenes share: "arrived" beside the message of the current event,
//! and "restarted" beside a node. Each takes a free place. If space is short, it shrinks to an
//! icon, or is left out.

use super::obstacles::{Obstacles, crosses, vertices};
use lesson::SceneOptions;
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{
    CapsuleDetail, Color, DeliveryProgress, Item, Point, Rect, Scene, Shape, Subject, things,
};
use lesson::run::Trace;
use lesson::run::trace::FaultIntervalKind;
use sim::{NodeId, Status};

/// The start of the key of the sign "arrived".
pub(super) const ARRIVED: &str = "arrived-";
/// The gap between a sign and anything else.
const GAP: f64 = 3.0;
/// Width and height of the icon of a restart.
const ICON: f64 = 18.0;
/// An arrow that turns in a circle.
const CIRCULAR_ARROW: &str = "M5 2A5.5 5.5 0 1 1 4.5-3M5.5-7v4.5h-4.5";

/// Adds the signs for `event`.
pub(super) fn add(scene: &mut Scene, trace: &Trace, event: u32, direction: &SceneOptions) {
    let nodes = restarted(trace, event, direction);
    if !nodes.is_empty() && !says_restarted(scene) {
        for node in nodes {
            add_restart(scene, node);
        }
    }
    if let Some(id) = trace.record(event).message {
        add_arrival(scene, id);
    }
}

/// Returns the running nodes that have restarted since the previous story part. Outside a chapter,
/// only a restart at `event` counts.
fn restarted(trace: &Trace, event: u32, direction: &SceneOptions) -> Vec<NodeId> {
    let recent = direction.show_losses_after.unwrap_or(event.saturating_sub(1)) + 1..=event;
    let mut nodes = Vec::new();
    for interval in trace
        .fault_intervals
        .iter()
        .filter(|it| it.end_event.is_some_and(|to| recent.contains(&to)))
    {
        if let FaultIntervalKind::Down(node) = interval.kind
            && !nodes.contains(&node)
            && trace.state_queries().statuses(event)[node.index()] == Status::Up
        {
            nodes.push(node);
        }
    }
    nodes
}

fn says_restarted(scene: &Scene) -> bool {
    scene.items.iter().flat_map(Item::texts).any(|text| text.content.contains("restarted"))
}

/// Puts a chip beside `node`. If none fits, puts an icon beside the node or on one of its corners.
fn add_restart(scene: &mut Scene, node: NodeId) {
    const LABEL: &str = "restarted";
    let (space, key, color) =
        (FreeSpace::of(scene), format!("restarted-{}", node.0), Color::Answer);
    let is_node = |item: &&mut Item| item.click_target == Some(Subject::Node(node));
    let Some(item) = scene.items.iter_mut().find(is_node) else { return };
    let frame = item.bounds;
    if let Some(place) = space.first(places_around(frame, chip_width(LABEL), things::CHIP_HEIGHT)) {
        scene.add(restart_chip(&key, place, LABEL, color));
    } else if let Some(place) = space.first(places_around(frame, ICON, ICON)) {
        scene.add(restart_icon(&key, place, color));
    } else {
        let (right, bottom) = (frame.width - ICON, frame.height - ICON);
        let corners = [(right, 0.0), (0.0, 0.0), (right, bottom), (0.0, bottom)];
        let is_blank = |place: &Rect| !item.texts().iter().any(|it| it.bounds().overlaps(*place));
        let place =
            corners.into_iter().map(|(x, y)| frame.sub_rect(x, y, ICON, ICON)).find(is_blank);
        item.children.extend(place.map(|place| restart_icon(&key, place, color).into_backdrop()));
    }
}

fn add_arrival(scene: &mut Scene, id: u32) {
    const LABEL: &str = "arrived";
    let capsule =
        scene.visible_capsules().find(|it| it.message.id == id && it.detail != CapsuleDetail::Dot);
    let Some(capsule) = capsule.filter(|it| it.message.progress == DeliveryProgress::Arrived)
    else {
        return;
    };
    let places = places_around(
        capsule.body_bounds(),
        text::width(LABEL, MIN_FONT_SIZE) + 2.0 * GAP,
        MIN_FONT_SIZE,
    );
    if let Some(place) = FreeSpace::of(scene).first(places) {
        let label =
            Shape::centered_label(place.center(), LABEL, MIN_FONT_SIZE).fill(Color::MutedText);
        scene.add(Item::of_text(format!("{ARRIVED}{id}"), label));
    }
}

fn chip_width(label: &str) -> f64 {
    things::chip_width(label, None) + ICON
}

fn restart_chip(key: &str, frame: Rect, label: &str, color: Color) -> Item {
    Item::new(key, frame).shapes([
        Shape::rect(frame, 7.0).tinted(color).stroke(color, 1.0),
        circular_arrow(frame.at(14.0, frame.height / 2.0), color),
        Shape::centered_label(frame.center().offset(ICON / 2.0, 0.0), label, MIN_FONT_SIZE)
            .fill(color),
    ])
}

fn restart_icon(key: &str, frame: Rect, color: Color) -> Item {
    Item::new(key, frame).shapes([
        Shape::circle(frame.center(), ICON / 2.0).tinted(color),
        circular_arrow(frame.center(), color).scaled(0.8),
    ])
}

fn circular_arrow(center: Point, color: Color) -> Shape {
    Shape::path(center, CIRCULAR_ARROW).stroke(color, 1.7)
}

/// Returns places of this size above, below, right and left of `frame`, the centered ones first.
fn places_around(frame: Rect, width: f64, height: f64) -> impl Iterator<Item = Rect> {
    let outer = frame.grown(GAP);
    [0.5, 1.0, 0.0, 0.75, 0.25].into_iter().flat_map(move |share| {
        let along = frame.at(share * (frame.width - width), share * (frame.height - height));
        let corners = [
            (along.x, outer.y - height),
            (along.x, outer.bottom()),
            (outer.right(), along.y),
            (outer.x - width, along.y),
        ];
        corners.map(|(x, y)| Rect::new(x, y, width, height))
    })
}

/// The part of a scene that is free of items, messages and lines.
struct FreeSpace {
    area: Rect,
    obstacles: Obstacles,
}

impl FreeSpace {
    fn of(scene: &Scene) -> FreeSpace {
        let mut obstacles = Obstacles::of(scene);
        for capsule in scene.visible_capsules() {
            obstacles.boxes.extend([capsule.bounds()].into_iter().chain(capsule.tip_bounds()));
            obstacles.lines.extend(capsule.trail_item().shapes.iter().filter_map(vertices));
        }
        FreeSpace { area: scene.room.area(), obstacles }
    }

    /// Returns the first of `places` that is free.
    fn first(&self, mut places: impl Iterator<Item = Rect>) -> Option<Rect> {
        let Obstacles { boxes, backdrop_label_bounds, lines } = &self.obstacles;
        places.find(|place| {
            let needed = place.grown(GAP);
            self.area.contains(needed)
                && !boxes.iter().chain(backdrop_label_bounds).any(|it| it.overlaps(needed))
                && !lines.iter().any(|line| crosses(line, needed))
        })
    }
}
