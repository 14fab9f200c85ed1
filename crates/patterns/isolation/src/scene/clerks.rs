//! Draws a clerk, and a bubble with the boat as their transaction has read it. Uncommitted tickets
//! are dashed, and struck out once they are undone.

use super::desk::{Desk, Ticket};
use super::{View, color_of, figures};
use crate::checks::boat::Passenger;
use crate::draw::text::{self, MIN_SIZE};
use crate::draw::things::{self, Mood, Outfit};
use crate::draw::{Color, Dash, Item, Rect, Shape, Sign};
use crate::engine::protocol::{code, name};
use crate::engine::rows::SEATS;
use crate::sim::Status;
use pieces::scene::casing;

/// The width of a seat at scale 1. A bubble is as wide as 7 seats.
const PITCH: f64 = 36.0;

pub(super) fn items(view: &View<'_>, index: usize) -> Vec<Item> {
    let desk = &view.desks[index];
    let code = code(desk.clerk);
    let frame = view.layout.bubble(index);
    let status = view.shot.status(desk.clerk);
    let border = casing(Shape::rect(frame, 12.0).stroke(desk.tone, 1.5), status);
    let bubble = Item::new(format!("view-{code}"), frame).shape(border).node(desk.clerk);
    if view.layout.is_narrow() {
        let boat = boat(desk, frame.part(0.0, 37.0, frame.width, 33.0), status);
        return vec![bubble.children(heading(desk, frame)).child(boat)];
    }
    let tail = Shape::path(frame.at(1.0, 27.0), "M0-7l-12 7 12 7").fill(Color::Panel);
    let words = Shape::label(frame.at(frame.width / 2.0, frame.height - 15.0), &desk.speech, 14.5);
    let words = words.fit(frame.width - 12.0).fill(desk.tone);
    let bubble = bubble
        .shape(casing(tail.stroke(desk.tone, 1.5), status))
        .child(boat(desk, frame.part(0.0, 9.0, frame.width, frame.height - 36.0), status))
        .child(Item::of_text(format!("speech: {}", desk.speech), words));
    let feet = frame.at(-frame.x / 2.0 - 3.0, frame.height - 22.0);
    let look = (color_of(desk.clerk), Outfit::Casual);
    let person =
        things::person(&format!("clerk-{code}"), feet, name(desk.clerk), look, desk.mood());
    let mut items = vec![bubble, person.part_of(desk.clerk)];
    if let Some((word, color, sign)) = desk.state.filter(|_| !view.layout.is_crowded()) {
        let center = frame.at(frame.width / 2.0, frame.height + 20.0);
        items.push(things::chip(&format!("state-{code}: {word}"), center, word, color, sign));
    }
    items
}

/// Returns the face and the state that replace the figure and the speech on a phone.
fn heading(desk: &Desk, frame: Rect) -> [Item; 2] {
    let name = name(desk.clerk);
    let (wordings, color) = match desk.state {
        Some((word, color, _)) => (vec![format!("{name}: {word}"), word.to_string()], color),
        None => (vec![name.to_string()], Color::Ink),
    };
    let words = text::first_fitting(&wordings, MIN_SIZE, frame.width - 36.0);
    let label = Shape::text(frame.at(32.0, 24.0), words, MIN_SIZE).bold().fill(color);
    [
        figures::face("face", frame.at(17.0, 19.0), 0.8, desk.clerk, desk.mood()),
        Item::of_text(format!("state: {words}"), label),
    ]
}

fn boat(desk: &Desk, area: Rect, status: Status) -> Item {
    if status == Status::Down {
        return Item::new("crash", area).shape(Sign::Bolt.shape(area.center(), Color::Bad, 1.6));
    }
    let pitch = area.width / 7.0;
    let scale = pitch / PITCH;
    let hull = "M-8 35h232q-4 11-20 11H12q-16 0-20-11z";
    // A boat that has not been read must not look like an empty one.
    let opacity = if desk.tickets.is_empty() { 0.3 } else { 1.0 };
    let mut boat = Item { opacity, ..Item::new("boat", area) };
    for index in 0..SEATS {
        let left = pitch * (f64::from(index) + 0.5) + scale;
        let seat = area.part(left, 0.0, 34.0 * scale, 35.0 * scale);
        boat.shapes.push(Shape::rect(seat, 7.0 * scale).stroke(Color::Edge, 1.0));
        if let Some(&(who, standing)) = desk.tickets.get(usize::from(index)) {
            boat.children.push(ticket(format!("seat-{index}-{}", who.row), seat, who, standing));
        }
    }
    boat.shape(figures::outline(area.at(pitch / 2.0, 0.0), scale, hull).fill(Color::WOOD))
}

fn ticket(key: String, seat: Rect, who: Passenger, standing: Ticket) -> Item {
    let scale = seat.width / 34.0;
    let color = if standing == Ticket::Ghost { Some(Color::Bad) } else { who.clerk.map(color_of) };
    let border = Shape::rect(seat, 7.0 * scale);
    let border = match color {
        Some(color) => border.tinted(color).stroke(color, 2.2 * scale),
        None => border.stroke(Color::Edge, 1.0),
    };
    let dash = if standing == Ticket::Valid { Dash::Solid } else { Dash::Dashed };
    let opacity = if matches!(standing, Ticket::Undone | Ticket::Ghost) { 0.4 } else { 1.0 };
    let head = figures::head(seat.center(), 0.72 * scale, who.row, Mood::Plain);
    let cross = Sign::Cross.shape(seat.center(), Color::Bad, 1.7 * scale);
    let cross = Item::new("cross", seat).shape(cross).backdrop();
    Item::new(key, seat)
        .shape(border.dash(dash))
        .child(Item { opacity, ..Item::new("head", seat).shapes(head) })
        .children((standing == Ticket::Undone).then_some(cross))
}
