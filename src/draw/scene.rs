//! The picture of one moment: items, tracks and messages.

use super::capsule::{Capsule, Cargo, Flight, Form, Progress};
use super::color::Color;
use super::geometry::Rect;
use super::item::{Item, Subject};
use super::shape::{Dash, Geometry, Shape};
use super::sign::Sign;
use super::track::Track;
use crate::sim::NodeId;
use crate::sim::sorted::sort_by_key;

/// Only this many messages get a label; more could not be read.
const LABELED_MAX: usize = 16;
/// Only this many messages are drawn at all.
const CAPSULES_MAX: usize = 80;

/// The space that a scene is laid out for. The page scales it to fit.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Room {
    /// A laptop or a projector: 1040 × 440.
    Wide,
    /// A phone or a small frame: 360 × 320.
    Narrow,
}

impl Room {
    /// Every room.
    pub const ALL: [Room; 2] = [Room::Wide, Room::Narrow];

    /// Returns the area to draw in.
    pub const fn area(self) -> Rect {
        match self {
            Room::Wide => Rect::new(0.0, 0.0, 1040.0, 440.0),
            Room::Narrow => Rect::new(0.0, 0.0, 360.0, 320.0),
        }
    }

    /// Returns the factor that scales this room to fit into a box.
    pub fn scale_in(self, width: f64, height: f64) -> f64 {
        (width / self.area().width).min(height / self.area().height)
    }

    /// Returns the room for a box: the wide one, unless its text would be much smaller.
    pub fn fitting(width: f64, height: f64) -> Room {
        let [wide, narrow] = Room::ALL.map(|room| room.scale_in(width, height));
        if wide >= 0.82 * narrow.min(1.0) && wide >= 0.5 { Room::Wide } else { Room::Narrow }
    }
}

/// The picture of one moment of a run.
#[derive(Clone, Debug, PartialEq)]
pub struct Scene {
    /// The space that it is laid out for.
    pub room: Room,
    /// A sentence or two that describe it to a screen reader.
    pub summary: String,
    /// A live verdict on the settings or the run, shown beside the settings.
    pub verdict: Option<(String, Color)>,
    /// Its items, back to front. Backdrops lie below all others.
    pub items: Vec<Item>,
    /// The messages, which lie above the items.
    pub capsules: Vec<Capsule>,
}

impl Scene {
    /// Creates an empty scene.
    pub fn new(room: Room) -> Scene {
        let (items, capsules) = (Vec::new(), Vec::new());
        Scene { room, summary: String::new(), verdict: None, items, capsules }
    }

    /// Adds an item on top.
    pub fn add(&mut self, item: Item) {
        self.items.push(item);
    }

    /// Adds a track that the network has cut: red and dashed, with a cross.
    pub fn add_cut(&mut self, key: &str, track: &Track) {
        let mut item = track.used(format!("cut-{key}"), Color::Bad);
        item.shapes[0] = item.shapes[0].clone().stroke(Color::Bad, 1.5).dash(Dash::Dashed);
        let middle = track.at(0.5);
        let ring = Shape::circle(middle, 10.0).tinted(Color::Bad);
        self.add(item.shape(ring).shape(Sign::Cross.shape(middle, Color::Bad, 0.7)));
    }

    /// Puts a message on `track`, which leads from its sender to its receiver.
    pub fn send(&mut self, flight: Flight, track: Track, cargo: Cargo) {
        self.capsules.push(Capsule::new(flight, track, cargo));
    }

    /// Like [`send`](Scene::send), but a message that has arrived disappears into its receiver. Use
    /// this where the receiver shows the arrival.
    pub fn deliver(&mut self, flight: Flight, track: Track, cargo: Cargo) {
        let capsule = Capsule::new(flight, track, cargo);
        let has_arrived = flight.progress == Progress::Arrived;
        self.capsules.push(if has_arrived {
            Capsule { share: 1.0, opacity: 0.0, ..capsule }
        } else {
            capsule
        });
    }

    /// Returns the messages that can be seen.
    pub fn visible_capsules(&self) -> impl Iterator<Item = &Capsule> {
        self.capsules.iter().filter(|capsule| !capsule.is_absorbed())
    }

    /// Returns the top-level item with this key.
    pub fn item(&self, key: &str) -> Option<&Item> {
        self.items.iter().find(|item| item.key == key)
    }

    /// Returns the item that stands for `node`.
    pub fn node(&self, node: NodeId) -> Option<&Item> {
        self.items.iter().find(|item| item.subject == Some(Subject::Node(node)))
    }

    /// Draws a halo behind the item with this key: red if the item is outlined in red, else blue.
    /// A backdrop stands out by itself.
    pub fn highlight(&mut self, key: &str) {
        let Some(item) = self.item(key).filter(|item| !item.is_backdrop) else { return };
        let is_alarming = |shape: &Shape| {
            matches!(shape.geometry, Geometry::Rect(..)) && shape.stroke == Some(Color::Bad)
        };
        let color = if item.shapes.iter().any(is_alarming) { Color::Bad } else { Color::Request };
        let halo = item.bounds.grown(6.0);
        let spot = Item::new(format!("focus-{key}"), halo).backdrop();
        let spot = spot.shape(Shape::rect(halo, 16.0).solid(color));
        self.items.insert(0, Item { opacity: 0.15, ..spot });
    }

    /// Moves every message to a place on its track where it covers no item and no other message.
    /// Where space is short, labels get shorter, and then messages become dots.
    pub fn place_capsules(&mut self) {
        sort_by_key(&mut self.capsules, |capsule| match capsule.flight.progress {
            _ if capsule.form == Form::Dot => (3, 0),
            Progress::Arrived => (0, 0),
            Progress::Held => (1, 0),
            _ => (2, u32::MAX - capsule.flight.id),
        });
        self.capsules.truncate(CAPSULES_MAX);
        // Short labels for all say more than full labels for some and dots for the others.
        let full = self.placed(&[Form::Full, Form::Short, Form::Dot]);
        let dots = |all: &[Capsule]| all.iter().filter(|one| one.form == Form::Dot).count();
        self.capsules = if dots(&full) > dots(&self.capsules) {
            let short = self.placed(&[Form::Short, Form::Dot]);
            if dots(&short) < dots(&full) { short } else { full }
        } else {
            full
        };
        sort_by_key(&mut self.capsules, |capsule| capsule.flight.id);
    }

    fn placed(&self, forms: &[Form]) -> Vec<Capsule> {
        let solid = self.items.iter().filter(|item| !item.is_backdrop);
        let mut taken: Vec<Rect> = solid.map(|item| item.bounds.grown(1.0)).collect();
        let mut capsules = self.capsules.clone();
        for (rank, capsule) in capsules.iter_mut().filter(|it| !it.is_absorbed()).enumerate() {
            let is_dot = capsule.form == Form::Dot || rank >= LABELED_MAX;
            let is_free = |bounds: Rect| {
                self.room.area().contains(bounds) && !taken.iter().any(|it| it.overlaps(bounds))
            };
            if capsule.settle(if is_dot { &[Form::Dot] } else { forms }, is_free) {
                taken.push(capsule.bounds().grown(1.0));
            }
        }
        capsules
    }

    /// Returns everything to draw, back to front: backdrops, trails, items, messages.
    pub fn layers(&self) -> Vec<Item> {
        let backdrops = self.items.iter().filter(|item| item.is_backdrop).cloned();
        let solid = self.items.iter().filter(|item| !item.is_backdrop).cloned();
        let trails = self.visible_capsules().map(Capsule::trail);
        backdrops
            .chain(trails)
            .chain(solid)
            .chain(self.visible_capsules().map(Capsule::item))
            .collect()
    }
}
