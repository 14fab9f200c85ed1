//! The animation between two scenes: messages travel, and items move or fade. The easing and the
//! relative timing are set here, and the total duration by the caller.
//!
//! Each item of a scene has a key that identifies it. If a key occurs in both scenes, its item is
//! interpolated.
//!
//! [`frame`] has three phases: a message arrives, the state changes, and new messages leave. Its
//! progress runs from 0 to 1. To step backward, play it from 1 to 0. The moves of playback have a
//! finer schedule, in `transition.rs`.
//!
//! A text that replaces another is never shown together with it. Old items are gone before new ones
//! appear, and a text that fades is blank while a message or a lasting text is in its place.

use super::obstacles::vertices;
use lesson::draw::{Capsule, Geometry, Item, Point, Rect, Scene, Shape, Text};
use std::mem::discriminant;

/// Distance that a new item slides down while it fades in.
const DROP: f64 = 8.0;

/// Returns the picture at a point in the transition. `time` runs from 0, which gives `from`, to 1,
/// which gives `to`. If the scenes have different canvas sizes (rooms), the result is always `to`.
///
/// `from` may itself be a frame, so a transition can be interrupted without a jump.
pub fn frame(from: &Scene, to: &Scene, time: f64) -> Scene {
    if time >= 1.0 || from.room != to.room {
        return to.clone();
    }
    if time <= 0.0 {
        return from.clone();
    }
    let is_new = |capsule: &Capsule| counterpart(from, capsule).is_none();
    let arrives =
        |new: &Capsule| has_ended(new) && counterpart(from, new).is_none_or(|old| !has_ended(old));
    let leaves = to.capsules.iter().any(|capsule| is_new(capsule) && !has_ended(capsule));
    let change_starts = if to.capsules.iter().any(arrives) { 0.35 } else { 0.0 };
    let change_ends = if leaves { change_starts + 0.4 } else { 1.0 };
    let changed = phase(time, change_starts, change_ends);

    let present = to.capsules.iter().map(|new| {
        let progress = match counterpart(from, new) {
            _ if arrives(new) => phase(time, 0.0, change_starts),
            Some(_) => phase(time, 0.0, 1.0),
            None => phase(time, change_ends - 0.1, 1.0),
        };
        let old = counterpart(from, new);
        let mut capsule = interpolate_capsule(old, new, progress);
        // A message keeps its track for as long as the layout is the old one.
        if let Some(old) = old.filter(|old| changed < 0.5 && old.track != new.track) {
            capsule.track = old.track.clone();
        }
        capsule
    });
    let present: Vec<Capsule> = present.filter(|capsule| !capsule.is_hidden()).collect();
    let is_replaced =
        |old: &Capsule| present.iter().any(|new| new.body_bounds().overlaps(old.body_bounds()));
    let gone = from.capsules.iter().filter(|it| counterpart(to, it).is_none() && !is_replaced(it));
    let fade = 1.0 - phase(time, 0.0, 0.3);
    let gone = gone.map(|old| Capsule { opacity: old.opacity * fade, ..old.clone() });
    let mut capsules: Vec<Capsule> = gone.filter(|capsule| !capsule.is_hidden()).collect();
    capsules.extend(present);

    let items = interpolate_items(&from.items, &to.items, changed);
    with_legible_texts(from, to, items, capsules)
}

/// Puts a frame together, and blanks each fading text that a message or a lasting text covers.
pub(super) fn with_legible_texts(
    from: &Scene,
    to: &Scene,
    mut items: Vec<Item>,
    capsules: Vec<Capsule>,
) -> Scene {
    let mut taken: Vec<Rect> = capsules.iter().map(Capsule::body_bounds).collect();
    for text in fading_texts(&mut items, &from.items, &to.items, &mut taken) {
        let bounds = text.bounds();
        if taken.iter().any(|it| it.overlaps(bounds)) {
            text.content.clear();
        }
    }
    Scene {
        room: to.room,
        summary: to.summary.clone(),
        verdict_line: to.verdict_line.clone(),
        items,
        capsules,
    }
}

/// Returns the texts of the `items` that are only in `from` or only in `to`. Adds the bounds of all
/// other texts to `lasting`.
fn fading_texts<'i>(
    items: &'i mut [Item],
    from: &[Item],
    to: &[Item],
    lasting: &mut Vec<Rect>,
) -> Vec<&'i mut Text> {
    let mut fading = Vec::new();
    for item in items {
        let [old, new] = [from, to].map(|all| all.iter().find(|other| other.key == item.key));
        for shape in &mut item.shapes {
            match &mut shape.geometry {
                Geometry::Text(text) if old.and(new).is_some() => lasting.push(text.bounds()),
                Geometry::Text(text) => fading.push(text),
                _ => {}
            }
        }
        let [old, new] = [old, new].map(|it| it.map_or(&[][..], |it| &it.children));
        fading.extend(fading_texts(&mut item.children, old, new, lasting));
    }
    fading
}

/// Returns the eased progress of a movement that lasts from `start` to `end`.
pub(super) fn phase(time: f64, start: f64, end: f64) -> f64 {
    let remaining = 1.0 - elapsed(time, start, end);
    1.0 - remaining * remaining
}

/// Returns the share of the time from `start` to `end` that has passed.
pub(super) fn elapsed(time: f64, start: f64, end: f64) -> f64 {
    if time >= end { 1.0 } else { ((time - start) / (end - start)).max(0.0) }
}

/// Eases a share of time in and out.
pub(super) fn ease(share: f64) -> f64 {
    share * share * (3.0 - 2.0 * share)
}

pub(super) fn lerp(from: f64, to: f64, fraction: f64) -> f64 {
    from + (to - from) * fraction
}

fn has_ended(capsule: &Capsule) -> bool {
    !capsule.message.is_in_transit()
}

pub(super) fn counterpart<'s>(scene: &'s Scene, capsule: &Capsule) -> Option<&'s Capsule> {
    scene.capsules.iter().find(|other| other.message.id == capsule.message.id)
}

fn interpolate_capsule(old: Option<&Capsule>, new: &Capsule, fraction: f64) -> Capsule {
    let (start, opacity) = old.map_or((0.0, 0.0), |old| (old.track_fraction, old.opacity));
    // Keep the old appearance until the movement is complete, so that a lost message is drawn as
    // broken only once it reaches the point of loss.
    let appearance = old.filter(|old| fraction < 1.0 && old.track == new.track).unwrap_or(new);
    // A message that disappears into its receiver fades only during the last quarter of its
    // movement. Any other message fades during the first half of its movement. A new message
    // therefore appears as it leaves its sender.
    let fade = if new.is_hidden() { 4.0 * fraction - 3.0 } else { 2.0 * fraction };
    Capsule {
        track_fraction: lerp(start, new.track_fraction, fraction),
        opacity: lerp(opacity, new.opacity, fade.clamp(0.0, 1.0)),
        ..appearance.clone()
    }
}

/// Returns the items of both lists, back to front: the new one or else the old one, and both.
pub(super) fn paired<'s>(
    from: &'s [Item],
    to: &'s [Item],
) -> impl Iterator<Item = (&'s Item, (Option<&'s Item>, Option<&'s Item>))> {
    let find = |all: &'s [Item], item: &Item| all.iter().find(|other| other.key == item.key);
    let mut all: Vec<_> = to.iter().map(|new| (new, (find(from, new), Some(new)))).collect();
    for (index, old) in from.iter().enumerate().filter(|(_, old)| find(to, old).is_none()) {
        all.insert(index.min(all.len()), (old, (Some(old), None)));
    }
    all.into_iter()
}

pub(super) fn without_children(item: &Item) -> Item {
    Item { key: item.key.clone(), shapes: item.shapes.clone(), children: Vec::new(), ..*item }
}

pub(super) fn interpolate_items(from: &[Item], to: &[Item], fraction: f64) -> Vec<Item> {
    let (fade_out, fade_in) = ((1.0 - 2.0 * fraction).max(0.0), (2.0 * fraction - 1.0).max(0.0));
    let all = paired(from, to).map(|(item, pair)| match pair {
        (Some(old), Some(new)) => interpolate_item(old, new, fraction),
        (Some(_), None) => Item { opacity: item.opacity * fade_out, ..item.clone() },
        _ if item.is_backdrop => {
            let share = if item.texts().is_empty() { fraction } else { fade_in };
            Item { opacity: item.opacity * share, ..item.clone() }
        }
        _ => Item { opacity: item.opacity * fade_in, ..lifted(item, DROP * (1.0 - fraction)) },
    });
    all.filter(|item| item.opacity > 0.0).collect()
}

fn interpolate_item(from: &Item, to: &Item, fraction: f64) -> Item {
    if from == to {
        return to.clone();
    }
    let nearer = if fraction < 0.5 { from } else { to };
    let bounds = from.bounds.toward(to.bounds, fraction);
    // A shape that cannot turn into its successor changes halfway, but travels with the item.
    let has_moved = from.bounds.x != to.bounds.x && from.bounds.right() != to.bounds.right()
        || from.bounds.y != to.bounds.y && from.bounds.bottom() != to.bounds.bottom();
    let (here, there) = (bounds.center(), nearer.bounds.center());
    let (dx, dy) = if has_moved { (here.x - there.x, here.y - there.y) } else { (0.0, 0.0) };
    let has_same_count = from.shapes.len() == to.shapes.len();
    let shape = |(index, own): (usize, &Shape)| {
        if has_same_count && are_comparable(&from.shapes[index], &to.shapes[index]) {
            interpolate_shape(&from.shapes[index], &to.shapes[index], fraction)
        } else {
            shifted(own, dx, dy)
        }
    };
    let shapes = nearer.shapes.iter().enumerate().map(shape).collect();
    Item {
        key: to.key.clone(),
        bounds,
        shapes,
        children: interpolate_items(&from.children, &to.children, fraction),
        click_target: to.click_target,
        is_backdrop: to.is_backdrop,
        opacity: lerp(from.opacity, to.opacity, fraction),
    }
}

fn are_comparable(from: &Shape, to: &Shape) -> bool {
    let anchor = |shape: &Shape| shape.as_text().map(|text| text.anchor);
    discriminant(&from.geometry) == discriminant(&to.geometry) && anchor(from) == anchor(to)
}

/// Interpolates position, size and angles. Colors switch halfway, and CSS blends them.
fn interpolate_shape(from: &Shape, to: &Shape, fraction: f64) -> Shape {
    let mut shape = if fraction < 0.5 { from } else { to }.clone();
    if let Some(points) = interpolate_vertices(from, to, fraction) {
        return Shape { geometry: Shape::line(&points).geometry, ..shape };
    }
    match (&from.geometry, &to.geometry, &mut shape.geometry) {
        (Geometry::Rect(a, _), Geometry::Rect(b, _), Geometry::Rect(rect, _)) => {
            *rect = a.toward(*b, fraction);
        }
        (
            Geometry::Path { at: a, degrees: angle_a, .. },
            Geometry::Path { at: b, degrees: angle_b, .. },
            Geometry::Path { at, degrees, .. },
        ) => (*at, *degrees) = (a.toward(*b, fraction), lerp(*angle_a, *angle_b, fraction)),
        (
            Geometry::Arc { center: a, degrees: ends_a, .. },
            Geometry::Arc { center: b, degrees: ends_b, .. },
            Geometry::Arc { center, degrees, .. },
        ) => {
            *center = a.toward(*b, fraction);
            *degrees = (lerp(ends_a.0, ends_b.0, fraction), lerp(ends_a.1, ends_b.1, fraction));
        }
        (Geometry::Text(a), Geometry::Text(b), Geometry::Text(text)) => {
            text.at = a.at.toward(b.at, fraction);
            text.size = lerp(a.size, b.size, fraction);
        }
        _ => {}
    }
    shape
}

/// Interpolates two different lines or polygons with the same number of vertices. Their position is
/// in their path data, which would otherwise switch halfway.
fn interpolate_vertices(from: &Shape, to: &Shape, fraction: f64) -> Option<Vec<Point>> {
    let (Geometry::Path { d: old, degrees: 0.0, .. }, Geometry::Path { d: new, degrees: 0.0, .. }) =
        (&from.geometry, &to.geometry)
    else {
        return None;
    };
    if old == new {
        return None;
    }
    let (from, to) = (vertices(from)?, vertices(to)?);
    let points = from.iter().zip(&to).map(|(from, to)| from.toward(*to, fraction));
    (from.len() == to.len()).then(|| points.collect())
}

pub(super) fn lifted(item: &Item, by: f64) -> Item {
    let shapes = item.shapes.iter().map(|shape| shifted(shape, 0.0, -by)).collect();
    let children = item.children.iter().map(|child| lifted(child, by)).collect();
    Item { key: item.key.clone(), shapes, children, ..*item }
}

fn shifted(shape: &Shape, dx: f64, dy: f64) -> Shape {
    let mut shape = shape.clone();
    match &mut shape.geometry {
        Geometry::Rect(rect, _) => *rect = rect.sub_rect(dx, dy, rect.width, rect.height),
        Geometry::Path { at, .. } | Geometry::Arc { center: at, .. } => *at = at.offset(dx, dy),
        Geometry::Text(text) => text.at = text.at.offset(dx, dy),
    }
    shape
}

#[cfg(test)]
mod tests {
    use super::*;
    use lesson::draw::{CapsuleContent, DeliveryProgress, Rect, Room, SceneMessage, Track};

    /// Returns a scene with a balance and the given messages.
    fn scene(balance: &str, messages: &[(u32, DeliveryProgress)]) -> Scene {
        let mut scene = Scene::new(Room::Wide);
        let text = Shape::text(Point::new(10.0, 300.0), balance, 20.0);
        scene.add(Item::of_text("balance", text));
        for &(id, progress) in messages {
            let y = 50.0 + 50.0 * f64::from(id);
            let track = Track::from(Point::new(100.0, y)).line_to(Point::new(900.0, y));
            scene.send(
                SceneMessage { id, is_reply: false, progress },
                track,
                CapsuleContent::new("PAY", "PAY"),
            );
        }
        scene.place_capsules();
        scene
    }

    fn balance(scene: &Scene) -> String {
        scene.items[0].texts()[0].content.clone()
    }

    #[test]
    fn a_message_arrives_before_the_state_changes_and_the_reply_leaves() {
        let from = scene("$2,500", &[(0, DeliveryProgress::Moving(0.0))]);
        let to =
            scene("$1,500", &[(0, DeliveryProgress::Arrived), (1, DeliveryProgress::Moving(0.0))]);
        let first = |holds: &dyn Fn(&Scene) -> bool| {
            (0..=100).find(|step| holds(&frame(&from, &to, f64::from(*step) / 100.0)))
        };
        let arrived =
            first(&|scene| scene.capsules[0].message.progress == DeliveryProgress::Arrived);
        let changed = first(&|scene| balance(scene) != "$2,500");
        let replied = first(&|scene| scene.capsules.len() == 2);
        assert!(arrived.is_some() && arrived <= changed && changed < replied);
        assert_eq!((frame(&from, &to, 0.0), frame(&from, &to, 1.0)), (from, to));
    }

    #[test]
    fn an_interrupted_transition_goes_on_from_where_it_was() {
        let from = scene("$0", &[(0, DeliveryProgress::Moving(0.0))]);
        let halfway = frame(&from, &scene("$100", &[(0, DeliveryProgress::Moving(1.0))]), 0.5);
        let next = frame(&halfway, &scene("$100", &[(0, DeliveryProgress::Arrived)]), 0.001);
        assert!(
            (next.capsules[0].track_fraction - halfway.capsules[0].track_fraction).abs() < 0.01
        );
        assert_eq!(balance(&next), balance(&halfway));
    }

    #[test]
    fn items_move_by_key_and_others_fade() {
        let block = |key: &str, x| {
            let bounds = Rect::new(x, 0.0, 10.0, 10.0);
            Item::new(key, bounds).shape(Shape::rect(bounds, 0.0))
        };
        let from = [block("old", 50.0), block("kept", 0.0)];
        let to = [block("kept", 100.0), block("new", 50.0)];
        let [early, late] = [0.25, 0.75].map(|fraction| interpolate_items(&from, &to, fraction));
        assert_eq!(early, [Item { opacity: 0.5, ..block("old", 50.0) }, block("kept", 25.0)]);
        let new = Item { opacity: 0.5, ..lifted(&to[1], DROP / 4.0) };
        assert_eq!(late, [block("kept", 75.0), new]);
    }

    #[test]
    fn a_text_is_never_shown_together_with_the_one_that_replaces_it() {
        let message = |id| {
            let mut scene = scene("$0", &[(0, DeliveryProgress::Arrived)]);
            scene.capsules[0].message.id = id;
            scene
        };
        let place = message(0).capsules[0].body_bounds().center();
        let word = |key: &str, at| Item::of_text(key, Shape::centered_label(at, key, 14.0));
        let of = |item: Item| Scene { items: vec![item], ..Scene::new(Room::Wide) };
        let card = |child| Item::new("card", Room::Wide.area()).child(child);
        let mut slides = of(word("first", place));
        slides.add(word("second", place.offset(-60.0, 0.0)));
        let mut reply = message(1);
        reply.capsules[0].track = Track::from(place).line_to(Point::new(100.0, 50.0));
        for (one, other) in [
            (of(word("old", place)), of(word("new", place))),
            (of(card(word("old", place))), of(card(word("new", place).into_backdrop()))),
            (slides, of(word("second", place))),
            (message(0), of(word("new", place))),
            (message(0), reply),
        ] {
            for (from, to) in [(&one, &other), (&other, &one)] {
                for step in 0..=100 {
                    let layers = frame(from, to, f64::from(step) / 100.0).items_back_to_front();
                    let texts = layers.iter().flat_map(Item::texts);
                    let texts: Vec<_> = texts.filter(|it| !it.content.is_empty()).collect();
                    for (index, text) in texts.iter().enumerate() {
                        let covers = |it: &&Text| it.bounds().overlaps(text.bounds());
                        assert!(!texts[..index].iter().any(covers), "{texts:?} at {step}%");
                    }
                }
            }
        }
    }

    #[test]
    fn a_polygon_moves_with_the_rest_of_its_item() {
        let house = |x| {
            let walls = Rect::new(x, 20.0, 40.0, 30.0);
            let roof = [walls.at(0.0, 0.0), walls.at(20.0, -20.0), walls.at(40.0, 0.0)];
            Item::new("house", walls).shapes([Shape::rect(walls, 0.0), Shape::polygon(&roof)])
        };
        for fraction in [0.25, 0.5, 0.75] {
            let moved = interpolate_item(&house(0.0), &house(100.0), fraction);
            assert_eq!(moved, house(100.0 * fraction));
        }
    }

    #[test]
    fn countdowns_and_needles_turn() {
        let center = Point::new(50.0, 50.0);
        let ring = |end| Shape::arc(center, 10.0, (0.0, end));
        assert_eq!(interpolate_shape(&ring(360.0), &ring(0.0), 0.25), ring(270.0));
        let needle = |angle| Shape::path(center, "M0 0v-9").rotated(angle);
        assert_eq!(interpolate_shape(&needle(-90.0), &needle(90.0), 0.75), needle(45.0));
    }
}
