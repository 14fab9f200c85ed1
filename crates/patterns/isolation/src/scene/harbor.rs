//! Draws the real boat and the pier. Customers stand on the pier while they buy, after they are
//! turned away, or with a raised ticket if the boat has no seat for them.

use super::desk::Desk;
use super::layout::River;
use super::{View, figures};
use crate::checks::boat::Passenger;
use crate::engine::protocol::code;
use crate::engine::rows::{Party, SEATS};
use lesson::draw::text::MIN_FONT_SIZE;
use lesson::draw::things::{self, Mood};
use lesson::draw::{Color, Item, Point, Rect, Shape};
use lesson::pluralize;

/// The height of the deck and of the pier, relative to the waterline.
const DECK: f64 = -20.0;
/// The room between an end of the boat and the middle of the nearest seat.
const OVERHANG: f64 = 50.0;
/// The unscaled length of pier that a group of two customers needs.
const GROUP_LENGTH: f64 = 98.0;
/// The unscaled room between the bow and the pier.
const MOORING: f64 = 12.0;

/// Customers who are on the pier for one reason.
struct Group {
    people: Vec<Passenger>,
    /// The words after their number, and a shorter label without it.
    labels: [&'static str; 2],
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
    let bounds =
        Rect::new(river.left, top, river.area.right() - river.left, river.area.height - top);
    let mut harbor = Harbor { river, item: Item::new("harbor", bounds), drawn: Vec::new() };
    let passengers = &view.history.boat.passengers;
    let (seated, overbooked) = passengers.split_at(passengers.len().min(SEATS.into()));
    let is_wasted = has_wasted_seats(view);
    harbor.add_seats(seated, if is_wasted { Color::Bad } else { Color::ThinLine });
    harbor.add_hull(view.history.boat.tickets());
    let group = |labels, color, people| Group { people, labels, color, has_tickets: false };
    let refusal = if is_wasted { Color::Bad } else { Color::MutedText };
    let seatless = group(["too many", "no seat"], Color::Bad, overbooked.to_vec());
    let mut groups = vec![
        Group { has_tickets: true, ..seatless },
        group(["turned away", "refused"], refusal, customers(view, |desk| &desk.turned_away)),
        group(["buying"; 2], Color::MutedText, customers(view, |desk| &desk.buying)),
    ];
    groups.retain(|group| !group.people.is_empty());
    let length = (river.bow.x - river.left) / river.scale - MOORING;
    groups.truncate((length / GROUP_LENGTH) as usize);
    let mut label_end = river.bow.x - 4.0;
    for (index, group) in groups.iter().enumerate() {
        let share = length / groups.len() as f64;
        harbor.add_group(group, -MOORING - share * index as f64, share);
        let label = label(river, group, label_end);
        label_end = label.bounds.x - 4.0;
        harbor.item.children.push(label.into_backdrop());
    }
    vec![water(river), harbor.item]
}

/// Whether a misled clerk has turned away a party that the boat has room for.
fn has_wasted_seats(view: &View<'_>) -> bool {
    let misled = view.desks.iter().filter(|desk| desk.is_misled);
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
    let surface = |path: String| Shape::path(Point::new(area.x, river.bow.y), path).scaled(scale);
    let end = river.at(-MOORING, DECK);
    let planks = Rect::new(area.x + 1.0, end.y, end.x - area.x - 1.0, 11.0 * river.scale);
    let posts = (2..).map(|index| river.rect(-130.0 * f64::from(index), -10.0, 10.0, 26.0));
    let timbers = posts.take_while(|post| post.x > area.x).chain([planks]);
    let body = surface(format!("M0 0{waves}v{}H0z", (depth / scale) as u32));
    Item::new("water", Rect::new(area.x, river.bow.y, area.width, depth))
        .into_backdrop()
        .shape(body.flat_fill(Color::Request.tint()))
        .shape(surface(format!("M0 0{waves}")).stroke(Color::Request, 0.5))
        .shapes(timbers.map(|it| Shape::rect(it, 0.0).fill(Color::ROOF)))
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
            let color = if who.is_some() { Color::ThinLine } else { empty_color };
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
        let size = (15.0 * river.scale).max(MIN_FONT_SIZE);
        self.item.shapes.extend([
            figures::outline(mast, river.scale, "M0 0v-54l22 8-22 8").fill(Color::GOLD),
            Shape::path(river.bow, hull).scaled(river.scale).fill(Color::WOOD),
            Shape::centered_label(river.at(length / 2.0, -2.0), words, size),
        ]);
    }

    /// Adds as many people of `group` as fit into `length`, left of `right`. Both are unscaled.
    fn add_group(&mut self, group: &Group, right: f64, length: f64) {
        let river = self.river;
        let pitch = if group.has_tickets { 49.0 } else { 38.0 };
        let is_wronged = group.color == Color::Bad;
        let mut left = right;
        for &who in group.people.iter().take((length / pitch) as usize) {
            left -= pitch;
            let x = left + 20.0;
            let mut person = self.person(who, x, if is_wronged { Mood::Sad } else { Mood::Plain });
            if group.has_tickets {
                let ticket = figures::raised_ticket(river.at(x, DECK), river.scale, who);
                person.children.push(Item::new("ticket", person.bounds).shapes(ticket));
            }
            self.item.children.push(person);
        }
    }
}

/// Returns the label below a group, which ends at `right`. A short pier has room for one word.
fn label(river: &River, group: &Group, right: f64) -> Item {
    let [long, short] = group.labels;
    let words = format!("{} {long}", group.people.len());
    let width = things::chip_width(&words, None);
    if right - width < river.area.x {
        let center = Point::new(river.left.midpoint(river.bow.x), river.area.height - 8.0);
        return Item::of_text(
            long,
            Shape::centered_label(center, short, MIN_FONT_SIZE).fill(group.color),
        );
    }
    let center = Point::new(right - width / 2.0, river.area.height - 14.0);
    things::chip(long, center, &words, group.color, None)
}
