//! Draws the real boat and the pier. Customers stand on the pier while they buy, after they are
//! turned away, or with a raised ticket if the boat has no seat for them.

use super::desk::Desk;
use super::layout::River;
use super::{View, figures};
use crate::checks::boat::Passenger;
use crate::draw::text::MIN_SIZE;
use crate::draw::things::{self, Mood};
use crate::draw::{Color, Item, Point, Rect, Shape, Sign};
use crate::engine::protocol::code;
use crate::engine::rows::{Party, SEATS};
use crate::lesson::pluralize;

/// The height of the deck and of the pier, relative to the waterline.
const DECK: f64 = -20.0;
/// The room between an end of the boat and the middle of the nearest seat.
const OVERHANG: f64 = 50.0;
/// At most this many customers stand on the pier.
const STANDING_MAX: usize = 4;

/// Customers who are on the pier for one reason.
struct Group {
    people: Vec<Passenger>,
    label: &'static str,
    color: Color,
    has_tickets: bool,
}

/// The boat and the pier under construction. They are one item, so that customers walk aboard.
struct Harbor<'r> {
    river: &'r River,
    item: Item,
    drawn: Vec<Passenger>,
}

pub(super) fn items(view: &View<'_>, river: &River) -> Vec<Item> {
    let top = river.at(0.0, -82.0).y;
    let bounds = Rect::new(0.0, top, river.area.width, river.area.height - top);
    let mut harbor = Harbor { river, item: Item::new("harbor", bounds), drawn: Vec::new() };
    let passengers = &view.history.boat.passengers;
    let (seated, overbooked) = passengers.split_at(passengers.len().min(SEATS.into()));
    let is_wasted = has_wasted_seats(view);
    harbor.add_seats(seated, if is_wasted { Color::Bad } else { Color::Edge });
    harbor.add_hull(view.history.boat.tickets());
    let group = |label, color, people| Group { people, label, color, has_tickets: false };
    let refusal = if is_wasted { Color::Bad } else { Color::Soft };
    let mut groups = vec![
        Group { has_tickets: true, ..group("too many", Color::Bad, overbooked.to_vec()) },
        group("turned away", refusal, customers(view, |desk| &desk.turned_away)),
        group("buying", Color::Soft, customers(view, |desk| &desk.buying)),
    ];
    groups.retain(|group| !group.people.is_empty());
    groups.truncate(if river.is_small() { 1 } else { 2 });
    let mut right = -20.0;
    for group in &groups {
        right = harbor.add_group(group, right, STANDING_MAX / groups.len());
    }
    vec![water(river), harbor.item]
}

/// Whether a misled clerk has turned away a party that the boat has room for.
fn has_wasted_seats(view: &View<'_>) -> bool {
    let misled = view.desks.iter().filter(|desk| desk.tone == Color::Bad);
    let mut parties = misled.flat_map(|desk| &desk.turned_away);
    parties.any(|party| view.history.boat.tickets() + u32::from(party.size) <= u32::from(SEATS))
}

fn customers(view: &View<'_>, parties: fn(&Desk) -> &Vec<Party>) -> Vec<Passenger> {
    let mut all = Vec::new();
    for desk in &view.desks {
        for &Party { row, size } in parties(desk) {
            all.extend((0..size).map(|_| Passenger { row, clerk: Some(desk.clerk) }));
        }
    }
    all
}

/// Returns the water and the pier.
fn water(river: &River) -> Item {
    let area = river.area;
    let depth = area.height - river.bow.y;
    let count = (area.width / 40.0).round();
    let scale = area.width / (40.0 * count);
    let waves = "q10-7 20 0t20 0".repeat(count as usize);
    let surface = |path: String| Shape::path(Point::new(0.0, river.bow.y), path).scaled(scale);
    let post = |x| Shape::rect(river.rect(x, -10.0, 10.0, 30.0), 0.0).fill(Color::ROOF);
    let end = river.at(-12.0, DECK);
    let planks = Rect::new(1.0, end.y, end.x - 1.0, 11.0 * river.scale);
    Item::new("water", Rect::new(0.0, river.bow.y, area.width, depth)).backdrop().shapes([
        surface(format!("M0 0{waves}v{}H0z", (depth / scale) as u32)).solid(Color::Request.tint()),
        surface(format!("M0 0{waves}")).stroke(Color::Request, 0.5),
        post(-36.0),
        post(-96.0),
        Shape::rect(planks, 0.0).fill(Color::ROOF),
    ])
}

impl River {
    /// Returns the point at an unscaled offset from the bow.
    fn at(&self, x: f64, y: f64) -> Point {
        self.bow.offset(x * self.scale, y * self.scale)
    }

    fn rect(&self, x: f64, y: f64, width: f64, height: f64) -> Rect {
        let corner = self.at(x, y);
        Rect::new(corner.x, corner.y, width * self.scale, height * self.scale)
    }

    /// Whether the pier is too short to have a label beside the customers.
    fn is_small(&self) -> bool {
        self.bow.x < 200.0
    }
}

impl Harbor<'_> {
    /// Returns a passenger, whose key is the same on the pier and aboard.
    fn person(&mut self, who: Passenger, x: f64, mood: Mood) -> Item {
        let number = self.drawn.iter().filter(|other| **other == who).count();
        self.drawn.push(who);
        let key = format!("{}-{}{number}", who.row, who.clerk.map_or("", code));
        figures::passenger(key, self.river.at(x, DECK), self.river.scale, who, mood)
    }

    fn add_seats(&mut self, seated: &[Passenger], empty_color: Color) {
        for index in 0..SEATS {
            let x = OVERHANG + self.river.pitch * f64::from(index);
            let who = seated.get(usize::from(index));
            let color = if who.is_some() { Color::Edge } else { empty_color };
            let seat = self.river.rect(x - 20.0, -52.0, 40.0, 38.0);
            self.item.shapes.push(Shape::rect(seat, 8.0 * self.river.scale).tinted(color));
            let person = who.map(|who| self.person(*who, x, Mood::Glad));
            self.item.children.extend(person);
        }
    }

    fn add_hull(&mut self, tickets: u32) {
        let river = self.river;
        let length = 2.0 * OVERHANG + river.pitch * f64::from(SEATS - 1);
        let deck_end = length as u32 - 30;
        let hull = format!("M0-26q14 6 30 6H{deck_end}q16 0 30-6q-8 40-46 42H46q-38-2-46-42z");
        let mast = river.at(length - 20.0, DECK);
        let words = format!("{}, 6 seats", pluralize(tickets, "ticket"));
        let size = (15.0 * river.scale).max(MIN_SIZE);
        self.item.shapes.extend([
            figures::outline(mast, river.scale, "M0 0v-54l22 8-22 8").fill(Color::GOLD),
            Shape::path(river.bow, hull).scaled(river.scale).fill(Color::WOOD),
            Shape::label(river.at(length / 2.0, -2.0), words, size),
        ]);
    }

    /// Adds the label and at most `most` people of `group`, leftward from the unscaled position
    /// `right`. Returns the position for the next group.
    fn add_group(&mut self, group: &Group, right: f64, most: usize) -> f64 {
        let river = self.river;
        let pitch = if group.has_tickets { 53.0 } else { 42.0 };
        let is_wronged = group.color == Color::Bad;
        let mut left = right;
        for &who in group.people.iter().take(most) {
            left -= pitch;
            let x = left + 20.0;
            let mut person = self.person(who, x, if is_wronged { Mood::Sad } else { Mood::Plain });
            if group.has_tickets {
                let ticket = figures::raised_ticket(river.at(x, DECK), river.scale, who);
                person.children.push(Item::new("ticket", person.bounds).shapes(ticket));
            }
            self.item.children.push(person);
        }
        let label = format!("{} {}", group.people.len(), group.label);
        let sign = (is_wronged && !river.is_small()).then_some(Sign::Alert);
        let width = things::chip_width(&label, sign);
        let center = if river.is_small() {
            Point::new(2.0 + width / 2.0, river.area.height - 15.0)
        } else {
            river.at(left - 6.0, -44.0).offset(-width / 2.0, 0.0)
        };
        self.item.children.push(things::chip(group.label, center, &label, group.color, sign));
        left - 16.0 - width / river.scale
    }
}
