//! Draws the picture for this pattern's card on the home page. The picture shows a service whose
//! heartbeat line has gone flat.

use super::DetectorShot;
use super::labels::{label, seconds};
use crate::engine::message::Note;
use lesson::draw::things::{self, Tail};
use lesson::draw::{Color, Dash, Item, Rect, Shape};
use sim::Status;

pub(crate) fn poster(shot: &DetectorShot<'_>) -> Vec<Item> {
    let frame = Rect::new(20.0, 22.0, 136.0, 92.0);
    let silence = shot.notes().iter().find_map(|(.., note)| match note {
        Note::Suspected { silence, .. } => Some(format!("silent for {}", seconds(*silence))),
        _ => None,
    });
    let mut service = things::server("service", frame, "Service", Color::Ink, Status::Up);
    // Remove the status light, which would reveal whether the service has crashed.
    service.children.clear();
    let pulse = Shape::path(frame.at(12.0, 54.0), "M0 0h8l4-13 7 24 5-11h10l4-13 7 24 5-11h6");
    let flat = Shape::path(frame.at(74.0, 54.0), "M0 0h50").stroke(Color::Bad, 2.2);
    let service = service
        .shape(Shape::centered_label(frame.at(118.0, 16.0), "?", 18.0).fill(Color::Bad))
        .shapes([pulse.stroke(Color::Request, 2.2), flat.dash(Dash::Dotted)])
        .shapes(silence.map(|text| label(frame.at(68.0, 78.0), text, Color::Bad)));
    let slot = Rect::new(176.0, 40.0, 120.0, 56.0);
    vec![service, things::bubble("doubt", slot, "Crashed, or\nonly slow?", Color::Ink, Tail::Left)]
}
