//! Shows where the action is: a halo around each item that acts or message that is stopped, and a
//! line under each value that has changed.
//!
//! The halo swells once during a move, so that it also shows a node that
//! acts twice in a row.

use super::change::Effect;
use lesson::draw::{Capsule, CapsuleDetail, Color, DeliveryProgress, Item, Rect, Scene, Shape};
use std::rc::Rc;

/// The starts of the keys of a halo and of a mark.
const HALO: &str = "focus-";
const MARK: &str = "changed-";
/// The thickness of a mark, and its distance from the text.
const MARK_THICKNESS: f64 = 2.5;
const MARK_GAP: f64 = 0.5;
/// The distance between a message and its halo.
const RING_GAP: f64 = 4.0;
/// The most that a halo's outline grows, as a multiple of its width.
const SWELLING: f64 = 1.0;

pub(super) fn is_halo(item: &Item) -> bool {
    owner(item).is_some()
}

/// Returns the key of the item that `halo` surrounds, if it is a halo.
pub(super) fn owner(halo: &Item) -> Option<&str> {
    halo.key.strip_prefix(HALO)
}

pub(super) fn is_mark(item: &Item) -> bool {
    item.key.starts_with(MARK)
}

/// Returns the keys of the items that act in `effects`, each once.
pub fn acting_item_keys(effects: &[Rc<Effect>]) -> Vec<String> {
    let mut all: Vec<String> = Vec::new();
    for actor in effects.iter().filter_map(|effect| effect.actor.as_ref()) {
        if !all.contains(actor) {
            all.push(actor.clone());
        }
    }
    all
}

/// Moves the halos of `scene` to the items that act in `effects`, and marks the changed values
/// that it still shows. Without such an item, the halos stay. If there are none, the nodes that the
/// events concern get one.
pub fn highlight_actors(scene: &mut Scene, effects: &[Rc<Effect>]) {
    let victim = |effect: &Effect| {
        let mut labeled =
            scene.visible_capsules().filter(|capsule| capsule.detail != CapsuleDetail::Dot);
        labeled.find(|capsule| Some(capsule.message.id) == effect.victim).map(ring)
    };
    let rings: Vec<Item> = effects.iter().filter_map(|effect| victim(effect)).collect();
    let mut actors = acting_item_keys(effects);
    actors.retain(|key| rings.is_empty() && scene.item(key).is_some());
    if actors.is_empty() && rings.is_empty() {
        if !scene.items.iter().any(is_halo) {
            for key in effects.last().iter().flat_map(|effect| &effect.concerned) {
                scene.highlight(&solid_key(scene, key));
            }
        }
        return;
    }
    remove_halos(scene);
    scene.items.splice(0..0, rings);
    let mut values: Vec<Rect> = Vec::new();
    for key in &actors {
        scene.highlight(&solid_key(scene, key));
        let Some(latest) = effects.iter().rfind(|it| it.actor.as_ref() == Some(key)) else {
            continue;
        };
        let texts = scene.item(key).map(Item::texts).unwrap_or_default();
        values.extend(latest.values.iter().filter(|it| texts.iter().any(|t| t.bounds() == **it)));
    }
    scene.items.extend(values.into_iter().map(mark));
}

/// Removes the halos of `scene`, and the marks of its changed values.
pub fn remove_halos(scene: &mut Scene) {
    scene.items.retain(|item| !is_halo(item) && !is_mark(item));
}

/// Returns the key of the item that takes the halo of the item `key`. A node that is drawn as a
/// backdrop leaves it to the solid item that marks its area.
fn solid_key(scene: &Scene, key: &str) -> String {
    let area = scene.item(key).filter(|item| item.is_backdrop).map(|item| item.bounds);
    let solid = scene.items.iter().find(|item| !item.is_backdrop && Some(item.bounds) == area);
    solid.map_or(key, |item| &item.key).to_string()
}

/// Returns the halo of a message.
fn ring(message: &Capsule) -> Item {
    let bounds = message.body_bounds().grown(RING_GAP);
    let is_lost = message.message.progress == DeliveryProgress::Lost;
    let color = if is_lost { Color::Bad } else { Color::Warn };
    let ring = Shape::rect(bounds, bounds.height / 2.0).tinted(color).stroke(color, 2.0);
    Item::new(format!("{HALO}message-{}", message.message.id), bounds).shape(ring).into_backdrop()
}

fn mark(text: Rect) -> Item {
    let line = Rect::new(text.x, text.bottom() + MARK_GAP, text.width, MARK_THICKNESS);
    let key = format!("{MARK}{}-{}", text.center().x as i32, text.y as i32);
    Item::new(key, line).shape(Shape::rect(line, MARK_THICKNESS / 2.0).flat_fill(Color::Request))
}

/// Widens the halos among `items` at this `share` of a move, most at its middle.
pub(super) fn swell(items: &mut [Item], share: f64) {
    let share = share.clamp(0.0, 1.0);
    for halo in items.iter_mut().filter(|item| is_halo(item)) {
        for ring in &mut halo.shapes {
            ring.stroke_width *= 1.0 + SWELLING * 4.0 * share * (1.0 - share);
        }
    }
}
