//! The picture of one moment, and the poster.

use crate::SequenceNumber;
use crate::engine::protocol::SERVER;
use lesson::Shot;
use lesson::draw::{Color, Item, POSTER, Point, Rect, Room, Scene, things};
use pieces::scene::Connection;
use sim::NodeId;

pub fn draw(pattern: &SequenceNumber, shot: &Shot<'_, SequenceNumber>, room: Room) -> Scene {
    let (area, mut scene) = (room.area(), Scene::new(room));
    let server = area.at(area.width * 0.19, area.height / 2.0);
    let row = area.height / f64::from(pattern.screens);
    scene.summary = format!("The newest update is {}.", shot.world.node(SERVER).number);
    scene.add(node(shot, SERVER, server));
    for id in (1..=pattern.screens).map(NodeId) {
        let screen = area.at(area.width * 0.81, row * (f64::from(id.0) - 0.5));
        Connection::straight([SERVER, id], server.offset(60.0, 0.0), screen.offset(-60.0, 0.0))
            .draw(&mut scene, shot, |update| update.describe().capsule(update));
        scene.add(node(shot, id, screen));
    }
    scene
}

pub fn poster(shot: &Shot<'_, SequenceNumber>) -> Vec<Item> {
    vec![node(shot, NodeId(1), POSTER.center())]
}

fn node(shot: &Shot<'_, SequenceNumber>, id: NodeId, center: Point) -> Item {
    let (state, name) = (shot.world.node(id), shot.trace.name(id));
    let color = if state.number < state.highest { Color::Bad } else { Color::Answer };
    let words = format!("update {}", state.number);
    let chip = things::chip("number", center.offset(0.0, 16.0), &words, color, None);
    let frame = Rect::around(center, 120.0, 84.0);
    things::server(name, frame, name, Color::Id(id.0), shot.status(id)).child(chip).node(id)
}
