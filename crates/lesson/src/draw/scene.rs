//! `Scene`, a pattern's picture of one moment, and the canvas sizes for laptops, projectors, phones
//! and home page posters. A scene limits how many messages are drawn and labeled, shortens crowded
//! labels, and draws highlight halos and the cross on a cut connection.
//!
//! A scene holds items (groups of shapes) and messages. It is laid out for one canvas size, called
//! a room. `Room::legible_in` says which rooms are legible in a given window.

use super::capsule::{Capsule, CapsuleContent, CapsuleDetail, DeliveryProgress, SceneMessage};
use super::color::Color;
use super::geometry::Rect;
use super::item::{Item, Subject};
use super::shape::{Dash, Geometry, Shape};
use super::sign::Sign;
use super::text::MIN_FONT_SIZE;
use super::track::Track;
use sim::NodeId;
use sim::sorted::sort_by_key;

/// Only this many messages get a label; more could not be read.
const LABELED_MAX: usize = 16;
/// Only this many messages are drawn at all.
const CAPSULES_MAX: usize = 80;

/// Width of a halo around its item, where there is room for it.
const HALO: f64 = 6.0;
/// Width of a halo's outline, which gives it its contrast.
const HALO_RING: f64 = 2.0;

/// Minimum size of text on the screen, in CSS pixels. A `Room` is not used if scaling would shrink
/// its smallest text below this size. `Room::Narrow` is exempt.
const LEGIBLE_PX: f64 = 9.0;

/// The area of a [poster](crate::lesson::Lesson::poster).
pub const POSTER: Rect = Rect::new(0.0, 0.0, 312.0, 136.0);

/// The canvas size that a scene is laid out for. The page scales the scene to fit.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Room {
    /// A laptop or a monitor: 1040 × 440.
    Wide,
    /// A projector, or a small laptop window: 864 × 352.
    Presenting,
    /// A phone or a small frame: 360 × 320.
    Narrow,
}

impl Room {
    /// Every room, from the largest to the smallest.
    pub const ALL: [Room; 3] = [Room::Wide, Room::Presenting, Room::Narrow];

    /// Returns the area to draw in.
    pub const fn area(self) -> Rect {
        match self {
            Room::Wide => Rect::new(0.0, 0.0, 1040.0, 440.0),
            Room::Presenting => Rect::new(0.0, 0.0, 864.0, 352.0),
            Room::Narrow => Rect::new(0.0, 0.0, 360.0, 320.0),
        }
    }

    /// Returns the factor that scales this room to fit into a box.
    pub fn scale_in(self, width: f64, height: f64) -> f64 {
        (width / self.area().width).min(height / self.area().height)
    }

    /// Returns the rooms that are legible when scaled into `width` × `height` pixels, best first.
    /// The narrow room is always included.
    ///
    /// The best rooms are those whose smallest text is at least `text_px` high after scaling. They
    /// are listed from largest to smallest. The other rooms follow, by descending text size, with a
    /// penalty for the narrow room.
    pub fn legible_in(width: f64, height: f64, text_px: f64) -> Vec<Room> {
        let size = |room: &Room| room.scale_in(width, height) * MIN_FONT_SIZE;
        let mut rooms = Room::ALL.to_vec();
        rooms.retain(|room| *room == Room::Narrow || size(room) >= LEGIBLE_PX);
        sort_by_key(&mut rooms, |room| {
            // Penalize the narrow room: it omits detail, so slightly larger text is no reason to
            // choose it.
            let score = size(room) * if *room == Room::Narrow { 0.85 } else { 1.0 };
            if size(room) >= text_px { i64::MIN } else { -(score * 100.0) as i64 }
        });
        rooms
    }
}

/// The picture of one moment of a run.
#[derive(Clone, Debug, PartialEq)]
pub struct Scene {
    /// The space that it is laid out for.
    pub room: Room,
    /// A sentence or two that describe it to a screen reader.
    pub summary: String,
    /// The text and color of the line beside the settings, which sums up their effect or the run's
    /// result.
    pub verdict_line: Option<(String, Color)>,
    /// Its items, back to front. Backdrops lie below all others.
    pub items: Vec<Item>,
    /// The messages, which lie above the items.
    pub capsules: Vec<Capsule>,
}

impl Scene {
    /// Creates an empty scene.
    pub fn new(room: Room) -> Scene {
        let (items, capsules) = (Vec::new(), Vec::new());
        Scene { room, summary: String::new(), verdict_line: None, items, capsules }
    }

    /// Adds an item on top.
    pub fn add(&mut self, item: Item) {
        self.items.push(item);
    }

    /// Adds a track that the network has cut: red and dashed, with a cross.
    pub fn add_cut_link(&mut self, key: &str, track: &Track) {
        let mut item = track.solid_item(format!("cut-{key}"), Color::Bad);
        item.shapes[0] = item.shapes[0].clone().stroke(Color::Bad, 1.5).dash(Dash::Dashed);
        let middle = track.at(0.5);
        let ring = Shape::circle(middle, 10.0).tinted(Color::Bad);
        self.add(item.shape(ring).shape(Sign::Cross.shape(middle, Color::Bad, 0.7)));
    }

    /// Puts a message on `track`, which leads from its sender to its receiver.
    pub fn send(&mut self, flight: SceneMessage, track: Track, content: CapsuleContent) {
        self.capsules.push(Capsule::new(flight, track, content));
    }

    /// Like [`send`](Scene::send), but a message that has arrived disappears into its receiver. Use
    /// this where the receiver shows the arrival.
    pub fn add_absorbed_message(
        &mut self,
        flight: SceneMessage,
        track: Track,
        content: CapsuleContent,
    ) {
        let capsule = Capsule::new(flight, track, content);
        let has_arrived = flight.progress == DeliveryProgress::Arrived;
        self.capsules.push(if has_arrived {
            Capsule { track_fraction: 1.0, opacity: 0.0, ..capsule }
        } else {
            capsule
        });
    }

    /// Returns the messages that can be seen.
    pub fn visible_capsules(&self) -> impl Iterator<Item = &Capsule> {
        self.capsules.iter().filter(|capsule| !capsule.is_hidden())
    }

    /// Returns the top-level item with this key.
    pub fn item(&self, key: &str) -> Option<&Item> {
        self.items.iter().find(|item| item.key == key)
    }

    /// Returns the item that stands for `node`.
    pub fn node(&self, node: NodeId) -> Option<&Item> {
        self.items.iter().find(|item| item.click_target == Some(Subject::Node(node)))
    }

    /// Draws a halo behind the item with this key: red if the item is outlined in red, else blue. A
    /// backdrop gets no halo, because it already stands out. The halo is thinner near the edge of
    /// the scene and near other items.
    pub fn highlight(&mut self, key: &str) {
        let Some(item) = self.item(key).filter(|item| !item.is_backdrop) else { return };
        let is_alarming = |shape: &Shape| {
            matches!(shape.geometry, Geometry::Rect(..)) && shape.stroke == Some(Color::Bad)
        };
        let color = if item.shapes.iter().any(is_alarming) { Color::Bad } else { Color::Request };
        let halo = self.halo_around(item);
        let spot = Item::new(format!("focus-{key}"), halo).into_backdrop();
        let ring = Shape::rect(halo, 14.0).tinted(color).stroke(color, HALO_RING);
        self.items.insert(0, spot.shape(ring));
    }

    /// Returns the box of a halo. On each side, it takes less than half of the gap to the next item
    /// or to the edge, so two halos never merge.
    fn halo_around(&self, item: &Item) -> Rect {
        let (own, area) = (item.bounds, self.room.area());
        // Left, top, right and bottom.
        let mut gaps = [own.x, own.y, area.right() - own.right(), area.bottom() - own.bottom()];
        for other in self.items.iter().filter(|it| !it.is_backdrop && it.key != item.key) {
            let it = other.bounds;
            let to_other =
                [own.x - it.right(), own.y - it.bottom(), it.x - own.right(), it.y - own.bottom()];
            let side = (0..4).fold(0, |a, b| if to_other[b] > to_other[a] { b } else { a });
            gaps[side] = gaps[side].min(to_other[side]);
        }
        let [left, top, right, bottom] = gaps.map(|gap| (0.4 * gap).clamp(0.0, HALO));
        own.sub_rect(-left, -top, own.width + left + right, own.height + top + bottom)
    }

    /// Moves every message to a place on its track where it covers no item and no other message. If
    /// space is short, labels get shorter, and then messages become dots. Messages beyond
    /// `CAPSULES_MAX` are removed.
    pub fn place_capsules(&mut self) {
        // Sort by importance, because earlier messages get the first choice of place and label.
        sort_by_key(&mut self.capsules, |capsule| match capsule.message.progress {
            _ if capsule.detail == CapsuleDetail::Dot => (3, 0),
            DeliveryProgress::Arrived => (0, 0),
            DeliveryProgress::Held | DeliveryProgress::QueuedAtPausedNode => (1, 0),
            _ => (2, u32::MAX - capsule.message.id),
        });
        self.capsules.truncate(CAPSULES_MAX);
        // Short labels on all messages are more useful than full labels on some and dots for the
        // rest.
        let full = self.placed(&[CapsuleDetail::Full, CapsuleDetail::Short, CapsuleDetail::Dot]);
        let dots =
            |all: &[Capsule]| all.iter().filter(|one| one.detail == CapsuleDetail::Dot).count();
        self.capsules = if dots(&full) > dots(&self.capsules) {
            let short = self.placed(&[CapsuleDetail::Short, CapsuleDetail::Dot]);
            if dots(&short) < dots(&full) { short } else { full }
        } else {
            full
        };
        sort_by_key(&mut self.capsules, |capsule| capsule.message.id);
    }

    fn placed(&self, forms: &[CapsuleDetail]) -> Vec<Capsule> {
        let solid = self.items.iter().filter(|item| !item.is_backdrop);
        let mut taken: Vec<Rect> = solid.map(|item| item.bounds.grown(1.0)).collect();
        let mut capsules = self.capsules.clone();
        for (rank, capsule) in capsules.iter_mut().filter(|it| !it.is_hidden()).enumerate() {
            let is_dot = capsule.detail == CapsuleDetail::Dot || rank >= LABELED_MAX;
            let is_free = |bounds: Rect| {
                self.room.area().contains(bounds) && !taken.iter().any(|it| it.overlaps(bounds))
            };
            if capsule
                .move_to_free_spot(if is_dot { &[CapsuleDetail::Dot] } else { forms }, is_free)
            {
                taken.push(capsule.bounds().grown(1.0));
            }
        }
        capsules
    }

    /// Returns everything to draw, back to front: backdrops, trails, items, messages.
    pub fn items_back_to_front(&self) -> Vec<Item> {
        let backdrops = self.items.iter().filter(|item| item.is_backdrop).cloned();
        let solid = self.items.iter().filter(|item| !item.is_backdrop).cloned();
        let trails = self.visible_capsules().map(Capsule::trail_item);
        backdrops
            .chain(trails)
            .chain(solid)
            .chain(self.visible_capsules().map(Capsule::to_item))
            .collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_largest_room_with_readable_text_is_preferred() {
        for (width, height, text_px, best) in [
            (1040.0, 440.0, 13.0, Room::Wide),
            (860.0, 520.0, 13.0, Room::Presenting),
            (390.0, 320.0, 13.0, Room::Narrow),
            (1280.0, 522.0, 20.0, Room::Presenting),
            (1920.0, 800.0, 20.0, Room::Wide),
            (800.0, 300.0, 13.0, Room::Presenting),
        ] {
            assert_eq!(Room::legible_in(width, height, text_px)[0], best, "{width} × {height}");
        }
        assert_eq!(Room::legible_in(390.0, 320.0, 13.0), [Room::Narrow]);
    }
}
