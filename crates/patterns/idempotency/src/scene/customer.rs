//! Draws the customer Ana, her speech bubble ("Did it go through?"), her payment card and her
//! phone. The phone shows a status such as "Timed out". Also draws the crowd of other customers,
//! and the pattern's picture on the home page.

use super::{ANA_COLOR, View};
use crate::engine::message::PRICE;
use crate::engine::phone::Phase;
use crate::engine::protocol::{self, ANA, CROWD};
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::things::{self, Mood, Outfit, Tail};
use lesson::draw::{Anchor, Color, Item, Point, Rect, Shape, Sign};
use lesson::kit::words::dollars;
use lesson::live::LIVE_SCENE_CUE;
use pieces::scene::{Icon, Tile, casing};
use sim::Status;

pub(super) fn items(view: &View<'_>) -> Vec<Item> {
    let below = if view.settings.has_crowd() { crowd(view) } else { card(view, view.layout.card) };
    let [ana, bubble] = person_with_bubble(view, view.layout.feet, view.layout.bubble);
    if !view.shot.has_cue(LIVE_SCENE_CUE) {
        return vec![ana.with_click_node(ANA), bubble, phone(view), below];
    }
    // Only top-level items get clicks, and only backdrops may overlap. So the phone is a backdrop
    // under its key, and an empty item keeps labels out of its area.
    let area = Item::new("area-phone", view.layout.phone);
    vec![
        ana.with_click_node(ANA),
        bubble,
        area,
        phone(view).into_backdrop(),
        key_switch(view),
        below,
    ]
}

/// Returns the picture for the home page: Ana, and what her card was charged.
pub(super) fn poster(view: &View<'_>) -> Vec<Item> {
    let mut items =
        person_with_bubble(view, Point::new(40.0, 88.0), Rect::new(78.0, 28.0, 94.0, 52.0))
            .to_vec();
    items.push(card(view, Rect::new(180.0, 28.0, 124.0, 78.0)));
    items
}

fn person_with_bubble(view: &View<'_>, feet: Point, slot: Rect) -> [Item; 2] {
    let (text, mood) = speech(view);
    let color = if mood == Mood::Sad { Color::Bad } else { Color::Ink };
    [
        things::person("ana", feet, "Ana", (ANA_COLOR, Outfit::Casual), mood),
        things::bubble("speech", slot, &text, color, Tail::Left),
    ]
}

pub(super) fn speech(view: &View<'_>) -> (String, Mood) {
    if view.shot.status(ANA) != Status::Up && !view.is_overcharged() {
        return ("My phone\nhas stopped.".to_string(), Mood::Sad);
    }
    let Some(purchase) = view.purchase else {
        return ("I’d like those\nheadphones.".to_string(), Mood::Plain);
    };
    if let Some((_, all)) = view.rush() {
        let count = |phase| all.iter().filter(|it| it.phase == phase).count();
        let (paid, has_given_up) = (count(Phase::Paid), count(Phase::Unknown) > 0);
        let mood = if has_given_up { Mood::Sad } else { Mood::Plain };
        return (format!("{paid} of my {}\nwent through.", all.len()), mood);
    }
    let charges = view.charges().len() as u32;
    let (text, mood) = match purchase.phase {
        _ if charges > 1 => return (format!("I paid once.\nWhy ${}?", charges * PRICE), Mood::Sad),
        Phase::Paid if view.is_parcel_missing() => ("I paid. Where are\nmy headphones?", Mood::Sad),
        Phase::Paid => ("It went through.", Mood::Glad),
        Phase::Unknown => ("Have I paid\nor not?", Mood::Sad),
        Phase::Waiting if purchase.request.attempt == 1 => ("I’m paying $40.", Mood::Plain),
        Phase::Waiting | Phase::Sleeping => ("Did it go through?", Mood::Plain),
    };
    (text.to_string(), mood)
}

fn phone(view: &View<'_>) -> Item {
    let frame = view.layout.phone;
    let (scale, middle) = (frame.height / 212.0, frame.width / 2.0);
    let at = |y: f64| frame.at(middle, y * scale);
    let rim = rim(view);
    let screen = frame.sub_rect(rim, 16.0 * scale, frame.width - 2.0 * rim, 186.0 * scale);
    let cup = |x: f64| Rect::around(at(64.0).offset(x * scale, 0.0), 14.0 * scale, 24.0 * scale);
    let status = Rect::around(at(140.0), screen.width - rim * 2.0, 28.0 * scale.max(0.8));
    let has_key = view.settings.keys && !view.shot.has_cue(LIVE_SCENE_CUE);
    let key = view.purchase.filter(|_| has_key).map(|purchase| purchase.request.key.to_string());
    let key = key.map(|key| key_row(view, format!("key-{key}"), &key, Color::Ink));
    Item::new("phone", frame)
        .shapes([
            casing(Shape::rect(frame, 18.0 * scale).fill(Color::METAL), view.shot.status(ANA)),
            Shape::rect(screen, 10.0 * scale).stroke(Color::ThinLine, 1.0),
            Shape::path(at(8.0), "M-12 0h24").scaled(scale).stroke(Color::MutedText, 2.5 * scale),
            Shape::path(at(60.0), "M-22 0v-8a22 22 0 0 1 44 0v8")
                .scaled(scale)
                .stroke(Color::Ink, 4.0 * scale),
            Shape::rect(cup(-22.0), 6.0 * scale).fill(ANA_COLOR),
            Shape::rect(cup(22.0), 6.0 * scale).fill(ANA_COLOR),
            Shape::centered_label(at(100.0), "$40", (22.0 * scale).max(15.0)),
        ])
        .child(status_entry(view).item("status", status))
        .children(key)
        .node(ANA)
}

/// Returns the width of the phone's casing on each side of its screen.
fn rim(view: &View<'_>) -> f64 {
    if view.layout.is_narrow() { 3.0 } else { 7.0 }
}

/// Returns the bottom row of the phone's screen: a key and `text`.
fn key_row(view: &View<'_>, name: String, text: &str, color: Color) -> Item {
    let frame = view.layout.phone;
    let (scale, width) = (frame.height / 212.0, frame.width - 2.0 * rim(view));
    let at = |y: f64| frame.at(frame.width / 2.0, y * scale);
    let rule = [-0.5, 0.5].map(|side| at(166.0).offset(side * width, 0.0));
    Item::new(name, Rect::around(at(184.0), width, 20.0))
        .shape(Shape::line(&rule).stroke(Color::ThinLine, 1.0))
        .shape(Sign::Key.shape(at(184.0).offset(-18.0, 0.0), color, 1.0))
        .shape(Shape::centered_label(at(184.0), text, 14.0).anchor(Anchor::Start))
}

/// Returns the key's row in free play. It is always there, because a click on it switches keys.
fn key_switch(view: &View<'_>) -> Item {
    let (text, color) = match view.purchase {
        _ if !view.settings.keys => ("off".to_string(), Color::Bad),
        Some(purchase) => (purchase.request.key.to_string(), Color::Ink),
        None => ("on".to_string(), Color::Ink),
    };
    key_row(view, "key".to_string(), &text, color).into_backdrop()
}

fn status_entry(view: &View<'_>) -> Tile {
    if let Some((word, color, sign)) = things::outage_label(view.shot.status(ANA)) {
        return Tile::new(Icon::Sign(sign), &[word], color);
    }
    let countdown = view.shot.trace.countdown(ANA, view.shot.event);
    let countdown_icon =
        Icon::Countdown(countdown.map_or(0.0, |wait| wait.fraction_left(view.shot.now())));
    match view.purchase.map(|purchase| purchase.phase) {
        None => Tile::text(&["Pay"], Color::Request),
        Some(Phase::Waiting) => Tile::new(Icon::Sign(Sign::Wait), &["Paying"], Color::Warn),
        Some(Phase::Sleeping) => Tile::new(countdown_icon, &["Timed out", "Waits"], Color::Warn),
        Some(Phase::Unknown) => Tile::text(&["Result unknown", "Unknown"], Color::Bad),
        Some(Phase::Paid) => Tile::new(Icon::Sign(Sign::Check), &["Paid"], Color::Answer),
    }
}

fn card(view: &View<'_>, frame: Rect) -> Item {
    let is_overcharged = view.is_overcharged();
    let (ink, fill) =
        if is_overcharged { (Color::Bad, Color::Bad) } else { (Color::Ink, ANA_COLOR) };
    // "$0" would read as the card's balance.
    let (amount, size) = match view.service.charges.len() as i64 {
        0 => ("no charge".to_string(), 16.0),
        count => (dollars(-i64::from(PRICE) * count), 28.0),
    };
    let (chip, name, amount) = if frame.height < 40.0 {
        let name = Shape::text(frame.at(38.0, 19.0), "Ana’s card", MIN_FONT_SIZE);
        let amount = Shape::text(frame.at(frame.width - 8.0, 20.5), amount, 18.0).fit_text(80.0);
        (frame.sub_rect(8.0, 6.0, 22.0, 16.0), name, amount)
    } else {
        let right = |y: f64| frame.at(frame.width - 10.0, y);
        let name = Shape::text(right(25.0), "Ana’s card", MIN_FONT_SIZE).anchor(Anchor::End);
        let amount =
            Shape::text(right(frame.height - 13.0), amount, size).fit_text(frame.width - 24.0);
        (frame.sub_rect(11.0, 11.0, 24.0, 18.0), name, amount)
    };
    Item::new("card", frame).with_click_node(ANA).shapes([
        Shape::rect(frame, 10.0).fill(fill.tint()).stroke(ink, 1.5),
        Shape::rect(chip, 4.0).fill(Color::GOLD).stroke(Color::Ink, 1.2),
        name.fill(Color::MutedText),
        amount.bold().anchor(Anchor::End).fill(ink),
    ])
}

pub(super) fn crowd_progress(view: &View<'_>) -> String {
    let paid = protocol::phone(view.shot.world, CROWD).paid_count();
    format!("{paid} of {} paid", view.settings.customers - 1)
}

/// Draws one small figure for each other customer, colored by the state of the purchase.
fn crowd(view: &View<'_>) -> Item {
    let (frame, count) = (view.layout.card, view.settings.customers - 1);
    let paid = protocol::phone(view.shot.world, CROWD).paid_count();
    let (label, short, ink) = match things::outage_label(view.shot.status(CROWD)) {
        Some((word, color, _)) => (word.to_string(), word.to_string(), color),
        None => (crowd_progress(view), format!("{paid}/{count} paid"), Color::Ink),
    };
    let candidates = [format!("Crowd: {label}"), label, short];
    let label = text::first_fitting(&candidates, MIN_FONT_SIZE, frame.width - 6.0);
    let item = Item::new("crowd", frame).node(CROWD).shapes([
        casing(Shape::rect(frame, 10.0), view.shot.status(CROWD)),
        Shape::centered_label(frame.at(frame.width / 2.0, 14.0), label, MIN_FONT_SIZE).fill(ink),
    ]);
    if view.layout.is_narrow() {
        return item;
    }
    let area = frame.sub_rect(6.0, 25.0, frame.width - 12.0, frame.height - 29.0);
    let rows = (1..4).find(|rows| count <= 4 * rows * rows).unwrap_or(4);
    let columns = count.div_ceil(rows);
    let (across, down) = (area.width / f64::from(columns), area.height / f64::from(rows));
    let purchases = &protocol::phone(view.shot.world, CROWD).purchases;
    item.shapes((0..count).map(|index| {
        let (column, row) = (f64::from(index % columns), f64::from(index / columns));
        let color = match purchases.get(index as usize).map(|it| it.phase) {
            None => Color::ThinLine,
            Some(Phase::Waiting | Phase::Sleeping) => Color::GOLD,
            Some(Phase::Unknown) => Color::Bad,
            Some(Phase::Paid) => Color::Answer,
        };
        let center = area.at(across * (column + 0.5), down * (row + 0.5));
        let figure = Shape::path(center, "M-4 5c0-6 8-6 8 0zM0-5a2.4 2.4 0 1 0 .01 0z");
        figure.scaled((across / 9.0).min(down / 11.0).min(3.0)).flat_fill(color)
    }))
}
