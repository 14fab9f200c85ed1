//! Draws the factory machine and its sensors. The machine has gears, and an icon for each state. A
//! sensor shows its last request and the number of tries. An hourglass means that it is waiting for
//! the reply.

use super::factory_state::{Condition, FactoryState};
use super::{GUIDED, SceneContext, cue};
use crate::engine::machine::{Action, Quantity};
use crate::text::names;
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{Color, Dash, Item, Point, Rect, Shape, Sign, things};

/// SVG path of a gear of radius 10.
const GEAR: &str = "\
M0.3 -10 1.9 -9.8 3.4 -6.6 4.4 -5.9 8 -6 8.9 -4.6 7.3 -1.4 7.4 -0.2 9.7 2.6 9.2 4 5.6 4.8 4.8 \
5.6 4 9.2 2.6 9.7 -0.2 7.4 -1.4 7.3 -4.6 8.9 -6 8 -5.9 4.4 -6.6 3.4 -9.8 1.9 -10 0.3 -7.2 -1.9 \
-6.8 -3 -7.6 -6.5 -6.5 -7.6 -3 -6.8 -1.9 -7.2z";
const OCTAGON: &str = "M3.8-9.2l5.4 5.4v7.6l-5.4 5.4h-7.6l-5.4-5.4v-7.6l5.4-5.4z";
const STRIPES: &str = "\
M-62 44l7-12h6l-7 12zm16 0l7-12h6l-7 12zm16 0l7-12h6l-7 12zm16 0l7-12h6l-7 12zm16 0l7-12h6l-7 12z\
m16 0l7-12h6l-7 12z";
const RIVETS: &str = "M-56-26v.1M24-26v.1M-56 22v.1M24 22v.1M40 24v.1M55 24v.1M70 24v.1";
const HEAT: &str = "M-7-81c-6-6 6-12 0-18M5-81c-6-6 6-12 0-18M17-81c-6-6 6-12 0-18";

pub(super) fn items(ctx: &SceneContext<'_>) -> Vec<Item> {
    let layout = &ctx.layout;
    let drawing = body(layout.machine, layout.machine_scale, &ctx.factory);
    let label = condition_label("state", layout.machine_label, ctx.factory.condition());
    let machine = Item::new("machine", drawing.bounds.union(label.bounds));
    let x = layout.machine.x - 36.0 * layout.machine_scale;
    let ends = layout.sensors.iter().map(|frame| frame.center().y);
    let (top, bottom) = ends
        .fold((layout.machine.y, layout.machine.y), |(top, bottom), y| (y.min(top), y.max(bottom)));
    let cable =
        Shape::line(&[Point::new(x, top), Point::new(x, bottom)]).stroke(Color::MutedText, 2.0);
    let mut items = vec![
        Item::new("cable", machine.bounds).shape(cable).into_backdrop(),
        machine.children([drawing, label]),
    ];
    items.extend((1..).zip(&layout.sensors).map(|(number, frame)| sensor(ctx, number, *frame)));
    items
}

/// Returns the drawing of the machine, 142 × 144 units at scale 1.
pub(super) fn body(at: Point, scale: f64, factory: &FactoryState) -> Item {
    let condition = factory.condition();
    let part = |d: &'static str| Shape::path(at, d).scaled(scale);
    let spot = |x: f64, y: f64| at.offset(x * scale, y * scale);
    let (casing, gears) = match condition {
        Condition::Running => (Color::METAL, Color::GOLD),
        Condition::Slowed => (Color::Warn.tint(), Color::GOLD),
        Condition::Overheating => (Color::Bad.tint(), Color::Bad),
        Condition::ShutDown => (Color::METAL, Color::ThinLine),
    };
    let gear = |center: Point, size: f64, angle: f64| {
        let teeth = Shape::path(center, GEAR).scaled(size * scale).rotated(angle).fill(gears);
        [teeth, Shape::circle(center, 2.8 * size * scale)]
    };
    let corner = spot(-64.0, -100.0);
    let bounds = Rect::new(corner.x, corner.y, 142.0 * scale, 144.0 * scale);
    let effect = match condition {
        Condition::Overheating => Some(vec![part(HEAT).stroke(Color::Bad, 2.4 * scale)]),
        Condition::ShutDown => {
            Some(condition_icon(condition, spot(-16.0, -6.0), 1.9 * scale).to_vec())
        }
        Condition::Running | Condition::Slowed => None,
    };
    Item::new("body", bounds)
        .shapes([
            part("M-4-44v-24h-4v-8h26v8h-4v24zM38 18h34a6 6 0 0 1 0 12h-34a6 6 0 0 1 0-12z")
                .fill(Color::WALL),
            part("M-64 44v-76l12-12h72l12 12v76z").fill(casing),
            Shape::circle(spot(-16.0, -6.0), 33.0 * scale),
            part("M-64 32h96v12h-96z").fill(Color::GOLD),
            part(STRIPES).flat_fill(Color::Ink),
            part("M46-2h22v20h-22z").fill(Color::WOOD),
            part("M40 30v14M68 30v14M57-2v7"),
            part(RIVETS).stroke(Color::MutedText, 3.6 * scale),
        ])
        .shapes(gear(spot(-25.0, -13.0), 1.8, factory.angle))
        .shapes(gear(spot(-2.0, 7.0), 1.3, -factory.angle))
        .children(effect.map(|shapes| Item::new(condition.word(), bounds).shapes(shapes)))
}

/// Returns the icon for a state of the machine.
pub(super) fn condition_icon(condition: Condition, at: Point, scale: f64) -> [Shape; 2] {
    let color = condition.color();
    let part = |d: &'static str| Shape::path(at, d).scaled(scale);
    let hole = |d: &'static str, width: f64| part(d).stroke(Color::Panel, width * scale);
    match condition {
        Condition::Running => [part(GEAR).flat_fill(color), hole("M0 0v.1", 6.4)],
        Condition::Slowed => [part(GEAR).flat_fill(color), hole("M-3.5-2L0 2.5 3.5-2", 2.2)],
        Condition::ShutDown => [part(OCTAGON).flat_fill(color), hole("M-4.5 0h9", 2.8)],
        Condition::Overheating => {
            [part("M0-9L10 8H-10z").flat_fill(color), hole("M0-3v4M0 5v.1", 2.0)]
        }
    }
}

/// Returns a label for a state of the machine, with its icon if there is room.
pub(super) fn condition_label(key: &str, frame: Rect, condition: Condition) -> Item {
    let (color, has_sign) = (condition.color(), frame.width > 110.0);
    let center = frame.center().offset(if has_sign { 11.0 } else { 0.0 }, 0.0);
    let label = Shape::centered_label(center, condition.word(), 15.0).fit_text(frame.width - 36.0);
    let icon = condition_icon(condition, frame.at(18.0, frame.height / 2.0), 0.9);
    Item::new(key, frame)
        .shapes([Shape::rect(frame, 6.0).tinted(color), label.fill(color)])
        .shapes(icon.into_iter().filter(|_| has_sign))
}

fn sensor(ctx: &SceneContext<'_>, number: u16, frame: Rect) -> Item {
    let id = ctx.raft.sensor(number);
    let (request, outage) =
        (ctx.factory.last_request[id.index()], things::outage_label(ctx.shot.status(id)));
    let (value, color) = match (outage, request) {
        (Some((word, color, _)), _) => (word.to_string(), color),
        (None, Some(Action::Alert)) => (names::request(Action::Alert), Color::Bad),
        (None, Some(action)) => (names::request(action), Color::Ink),
        (None, None) => ("no reading".to_string(), Color::MutedText),
    };
    let indent = if ctx.layout.is_narrow() { 5.0 } else { 34.0 };
    let (start, spread) = (frame.at(indent, frame.height / 2.0), frame.height / 5.0 + 0.8);
    let name =
        Shape::text(start.offset(0.0, 4.6 - spread), format!("Sensor {number}"), MIN_FONT_SIZE);
    let max_width = frame.width - indent - 3.0;
    let tries = ctx.factory.tries[id.index()];
    let retried = match ctx.shot.world.node(id).client() {
        Some(client) if ctx.shot.has_cue(cue::SAME_ID) => format!("{value} ID {}", client.sequence),
        _ => format!("{value} try {tries}"),
    };
    let wordings = [retried.as_str(), &value, "reading"];
    let skipped = usize::from(tries < 2 || outage.is_some());
    let value = text::first_fitting(&wordings[skipped..], MIN_FONT_SIZE, max_width).to_string();
    let value = Shape::text(start.offset(0.0, 4.6 + spread), value, 15.0);
    let value = if color == Color::MutedText {
        value.fit_text(0.0)
    } else {
        value.bold().fit_text(max_width)
    };
    let dash = if outage.is_some() { Dash::Dashed } else { Dash::Solid };
    let mut item = Item::new(format!("sensor-{number}"), frame).node(id).shapes([
        Shape::rect(frame, 9.0).tinted(color).dash(dash),
        name.fill(Color::MutedText),
        value.fill(color),
    ]);
    if !ctx.layout.is_narrow() {
        let at = frame.at(18.0, frame.height / 2.0);
        let probe = Shape::path(at, sensor_icon(request)).stroke(color, 1.6);
        item = item.shape(outage.map_or(probe, |(.., sign)| sign.shape(at, color, 1.0)));
    }
    let is_pending = ctx.shot.world.node(id).client().is_some_and(|client| client.open.is_some());
    let hourglass = Sign::Wait.shape(frame.at(frame.width - 12.0, 11.0), Color::Warn, 0.85);
    let waiting = Item::new("waiting", frame).shape(hourglass).into_backdrop();
    // The first chapter does not speak of replies to sensors.
    let is_explained = ctx.is_replicated() || !ctx.shot.has_cue(GUIDED);
    item.children((is_pending && is_explained && !ctx.is_down(id)).then_some(waiting))
}

/// Returns the icon for the quantity that a sensor measured last.
fn sensor_icon(request: Option<Action>) -> &'static str {
    match request {
        Some(Action::Reading(Quantity::Vibration, _)) => "M-10 0h3l3-8 5 16 4-12 2 4h3",
        Some(Action::Reading(Quantity::Energy, _)) => {
            "M-4-10v5M4-10v5M-7-5h14v4a7 7 0 0 1-14 0zM0 6v5"
        }
        Some(_) => "M-3 2v-10a3 3 0 0 1 6 0v10a5.5 5.5 0 1 1-6 0zM0 7V-4",
        None => "M-9 5a9 9 0 1 1 18 0zM0 3l4-7",
    }
}
