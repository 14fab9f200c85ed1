//! Finds layout problems in a scene, for tests: overlapping or clipped items, duplicate keys, text
//! that is too small, and message tracks that are too short.

use super::capsule::{Capsule, CapsuleDetail};
use super::geometry::Rect;
use super::item::Item;
use super::scene::{Room, Scene};
use super::text::MIN_FONT_SIZE;

impl Scene {
    /// Returns a sentence for every layout rule that the scene breaks.
    pub fn layout_problems(&self) -> Vec<String> {
        let labeled =
            self.visible_capsules().filter(|capsule| capsule.detail != CapsuleDetail::Dot);
        let items: Vec<Item> =
            self.items.iter().cloned().chain(labeled.map(Capsule::to_item)).collect();
        let mut problems = layout_problems(&items, self.room.area());
        let shortest = if self.room == Room::Narrow { 60.0 } else { 90.0 };
        for capsule in self.capsules.iter().filter(|capsule| capsule.track.length() < shortest) {
            problems.push(format!("the track of “{}” is too short", capsule.content.label));
        }
        problems
    }
}

/// Returns a sentence for every layout rule that `items` break within `area`.
pub fn layout_problems(items: &[Item], area: Rect) -> Vec<String> {
    let mut problems = Vec::new();
    check_siblings(items, "scene", area, &mut problems);
    let texts: Vec<_> = items.iter().flat_map(Item::texts).map(|it| (it, it.bounds())).collect();
    for (index, (text, bounds)) in texts.iter().enumerate() {
        let content = &text.content;
        if text.size < MIN_FONT_SIZE {
            problems.push(format!("“{content}” is too small"));
        }
        for (other, _) in texts[index + 1..].iter().filter(|(_, it)| it.overlaps(*bounds)) {
            problems.push(format!("“{content}” overlaps “{}”", other.content));
        }
    }
    problems
}

fn check_siblings(items: &[Item], parent: &str, frame: Rect, problems: &mut Vec<String>) {
    for (index, item) in items.iter().enumerate() {
        let path = format!("{parent}/{}", item.key);
        if !item.is_backdrop && !frame.contains(item.bounds) {
            problems.push(format!("{path} leaves its parent"));
        }
        for other in &items[index + 1..] {
            if other.key == item.key {
                problems.push(format!("{path} is there twice"));
            }
            if !item.is_backdrop && !other.is_backdrop && item.bounds.overlaps(other.bounds) {
                problems.push(format!("{path} overlaps {}", other.key));
            }
        }
        for text in item.shapes.iter().filter_map(|shape| shape.as_text()) {
            if !item.bounds.contains(text.bounds()) {
                problems.push(format!("“{}” leaves {path}", text.content));
            }
            let mut solid = item.children.iter().filter(|child| !child.is_backdrop);
            if let Some(child) = solid.find(|child| child.bounds.overlaps(text.bounds())) {
                problems.push(format!("{path}/{} covers “{}”", child.key, text.content));
            }
        }
        check_siblings(&item.children, &path, item.bounds, problems);
    }
}

#[cfg(test)]
mod tests {
    use crate::draw::{
        CapsuleContent, CapsuleDetail, DeliveryProgress, Item, Point, Rect, Room, Scene,
        SceneMessage, Shape, Track,
    };

    fn scene(items: Vec<Item>) -> Scene {
        Scene { items, ..Scene::new(Room::Wide) }
    }

    fn block(key: &str, x: f64) -> Item {
        Item::new(key, Rect::new(x, 0.0, 100.0, 100.0))
    }

    #[test]
    fn every_kind_of_fault_is_found() {
        let text = |content: &str, size| Shape::text(Point::new(10.0, 50.0), content, size);
        for (items, expected) in [
            (vec![block("a", 0.0), block("b", 50.0)], "scene/a overlaps b"),
            (vec![block("a", 0.0), block("a", 200.0)], "scene/a is there twice"),
            (vec![block("a", 1_000.0)], "scene/a leaves its parent"),
            (vec![block("a", 0.0).child(block("b", 50.0))], "scene/a/b leaves its parent"),
            (vec![block("a", 0.0).shape(text("x", 12.0))], "“x” is too small"),
            (vec![block("a", 0.0).shape(text("WWWWW", 30.0))], "“WWWWW” leaves scene/a"),
            (vec![block("a", 0.0).shapes([text("x", 14.0), text("y", 14.0)])], "“x” overlaps “y”"),
        ] {
            assert_eq!(scene(items).layout_problems(), [expected]);
        }
    }

    #[test]
    fn crowded_messages_give_up_their_labels_instead_of_overlapping() {
        let mut scene = scene(vec![block("sender", 0.0), block("receiver", 400.0)]);
        let track = Track::from(Point::new(100.0, 50.0)).line_to(Point::new(400.0, 50.0));
        let mut forms = Vec::new();
        for id in 0..8 {
            let flight =
                SceneMessage { id, is_reply: false, progress: DeliveryProgress::Moving(0.0) };
            scene.send(flight, track.clone(), CapsuleContent::new("Write: Penicillin", "Write"));
            let mut placed = scene.clone();
            placed.place_capsules();
            assert_eq!(placed.layout_problems(), [""; 0]);
            forms.push(placed.capsules[0].detail);
        }
        assert_eq!((forms[0], forms[7]), (CapsuleDetail::Full, CapsuleDetail::Dot));
    }
}
