//! Draws the warehouse with its status, such as "No order yet" or "Repeat skipped", and up to
//! three shipped parcels.

use super::{View, icons};
use crate::engine::message::Note;
use crate::engine::protocol::{self, WAREHOUSE};
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{Color, Item, Rect, Shape, things};
use lesson::pluralize;
use pieces::scene::casing;
use sim::Status;

/// Maximum number of parcels that are drawn.
pub(crate) const PARCELS_MAX: u32 = 3;

pub(super) fn item(view: &View<'_>) -> Item {
    let (frame, is_narrow) = (view.layout.warehouse, view.layout.is_narrow());
    let status = view.shot.status(WAREHOUSE);
    let edge = if view.is_parcel_missing() { Color::Bad } else { Color::Ink };
    let (roof, base) = if is_narrow { (22.0, 0.0) } else { (44.0, 8.0) };
    let walls = frame.sub_rect(8.0, roof, frame.width - 16.0, frame.height - roof - base);
    let [width, rise] = [frame.width, 2.0 * roof].map(|length| length as i32);
    let arch = Shape::path(frame.at(0.0, roof), format!("M0 0q{} -{rise} {width} 0z", width / 2));
    let name = frame.at(frame.width / 2.0, if is_narrow { 13.5 } else { roof - 16.0 });
    let mut item = Item::new("warehouse", frame).node(WAREHOUSE).shapes([
        casing(Shape::rect(walls, 0.0).stroke(edge, 1.5).fill(Color::Panel), status),
        casing(arch.fill(Color::ROOF), status),
        Shape::centered_label(name, "Warehouse", if is_narrow { MIN_FONT_SIZE } else { 15.0 }),
    ]);
    let (wordings, color) = caption(view);
    let wording = text::first_fitting(&wordings, MIN_FONT_SIZE, walls.width - 4.0);
    let caption = |y: f64| {
        let label = Shape::centered_label(walls.at(walls.width / 2.0, y), wording, MIN_FONT_SIZE);
        Item::of_text(wording, label.fill(color))
    };
    let shipped = view.shipped();
    if !is_narrow {
        let shelf = walls.sub_rect(4.0, 38.0, walls.width - 8.0, walls.height - 44.0);
        item = item.shape(
            Shape::rect(frame.sub_rect(0.0, frame.height - base, frame.width, base), 3.0)
                .fill(Color::WALL),
        );
        item.child(caption(22.0)).children(parcels(view, shelf, shipped))
    } else if status == Status::Up && (1..=PARCELS_MAX).contains(&shipped) {
        item.children(parcels(view, walls.grown(-2.0), shipped))
    } else {
        item.child(caption(walls.height / 2.0))
    }
}

fn caption(view: &View<'_>) -> (Vec<String>, Color) {
    let shipped = view.shipped();
    let is_repeat = |(event, _, note): &(u32, _, Note)| {
        *event == view.shot.event && matches!(note, Note::Skips(_))
    };
    let (label, color) = match things::outage_label(view.shot.status(WAREHOUSE)) {
        Some((word, color, _)) => (word, color),
        None if view.shot.notes().last().is_some_and(is_repeat) => {
            return (
                ["Known ID: skipped", "Repeat skipped"].map(String::from).into(),
                Color::Answer,
            );
        }
        None if shipped == 0 && view.is_parcel_missing() => ("Nothing shipped", Color::Bad),
        None if shipped == 0 => ("No order yet", Color::MutedText),
        None if shipped <= PARCELS_MAX && !view.settings.has_crowd() => {
            ("Shipped to Ana", Color::MutedText)
        }
        None => {
            let count = pluralize(shipped, "parcel");
            return (vec![format!("{count} shipped"), count], Color::MutedText);
        }
    };
    (vec![label.to_string()], color)
}

fn parcels(view: &View<'_>, shelf: Rect, shipped: u32) -> Vec<Item> {
    let count = shipped.clamp(1, PARCELS_MAX);
    let scale = (shelf.height / 24.0).min(shelf.width / (36.0 * f64::from(count.max(2)))).min(2.1);
    let slot = |index: u32| {
        let shift = f64::from(index) - f64::from(count - 1) / 2.0;
        Rect::around(shelf.center().offset(36.0 * scale * shift, 0.0), 30.0 * scale, 24.0 * scale)
    };
    if shipped == 0 {
        let outline = icons::missing_parcel(shelf.center(), scale);
        return Vec::from_iter(
            view.is_parcel_missing().then(|| Item::new("missing", slot(0)).shapes(outline)),
        );
    }
    let purchases =
        protocol::phones(view.shot.world).map(|(_, it)| it.purchases.len() as u32).sum();
    let parcel = |index: u32| {
        let shapes =
            icons::parcel(slot(index).center(), scale, icons::outline_color(index, purchases));
        Item::new(format!("parcel-{index}"), slot(index)).shapes(shapes)
    };
    (0..count).map(parcel).collect()
}
