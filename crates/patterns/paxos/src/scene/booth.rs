//! Draws the car in the wall between the two booths, and the arms that spray it.

use super::View;
use super::paint::{DARK, coat};
use crate::engine::ballot::{FIRST_CAR, Paint};
use crate::engine::cast::{MIA, ROBOTS, person};
use crate::story::facts::round::Round;
use lesson::draw::{Color, Item, Point, Rect, Shape, Sign, things};
use sim::{NodeId, Span};

const REAR: &str = "M0-108H-58q-14 0-23 11l-26 32-28 5q-15 3-15 17v17q0 8 8 8H0z";
const FRONT: &str = "M0-108H26q14 0 24 10l33 33 47 8q20 4 20 20v11q0 8-8 8H0z";
const GLASS: &str = "M-13-98H-56q-9 0-15 7l-20 25H-13zM13-98H25q9 0 16 7l25 25H13z\
                     M132-49q13 1 14 11h-14z";
const HANDLES: &str = "M-28-54h14M14-54h14";
const WALL: &str = "M-6-144h12V0H-6z";
const JOINTS: &str = "M-6-126h12M-6-108h12M-6-90h12M-6-72h12M-6-54h12M-6-36h12M-6-18h12";
const NOZZLE: &str = "M-12-9h34l14 6v6l-14 6h-34z";
const TANK: &str = "M-14-6v-26q0-6 6-6h16q6 0 6 6v26z";

/// The angle by which a spray gun points downward, in degrees.
const TILT: f64 = 20.0;
/// The point at which the spray leaves the gun, and the ends of its jets, relative to the wrist.
const SPRAY_START: Point = Point::new(36.0, 13.0);
const SPRAY_ENDS: [Point; 4] = [
    Point::new(112.0, 20.0),
    Point::new(98.0, 34.0),
    Point::new(80.0, 41.0),
    Point::new(60.0, 45.0),
];
const DROPS_PER_JET: u32 = 7;
const SPRAY_TIME: Span = Span::ms(50);

pub(super) fn items(view: &View<'_>) -> Vec<Item> {
    let floor = view.layout.floor;
    let scale = view.layout.scale;
    let platform = Rect::around(floor.offset(0.0, 4.0), 400.0 * scale, 7.0);
    let slab = Shape::rect(platform, 3.5).fill(Color::ROOF).stroke(Color::ThinLine, 1.2);
    let mut items = vec![Item::new("platform", platform).shape(slab).into_backdrop()];
    items.extend(ROBOTS.map(|robot| arm(view, robot)));
    let mut car = car(floor, scale, view.history.halves);
    if view.history.is_ruined() {
        // An outline in this color makes the car's highlight red.
        car = car.shape(Shape::rect(platform, 3.5).tinted(Color::Bad));
    }
    items.push(car);
    items.extend(signs(view));
    items
}

/// Returns the car that stands on `floor`. A half without paint is bare metal.
pub(super) fn car(floor: Point, scale: f64, halves: [Option<Paint>; 2]) -> Item {
    let part = |outline: &'static str| Shape::path(floor, outline).scaled(scale);
    let [rear, front] = halves.map(|half| half.map_or(Color::METAL, coat));
    let wheel = |x: f64| {
        let hub = floor.offset(x * scale, -22.0 * scale);
        [
            Shape::circle(hub, 22.0 * scale).fill(DARK),
            Shape::circle(hub, 9.0 * scale).flat_fill(Color::ThinLine),
        ]
    };
    let bounds = Rect::around(floor.offset(0.0, -55.0 * scale), 304.0 * scale, 110.0 * scale);
    Item::new("car", bounds)
        .shapes([part(REAR).fill(rear), part(FRONT).fill(front), part(GLASS).fill(Color::Panel)])
        .shape(part(HANDLES).stroke(Color::Ink, 2.5 * scale))
        .shapes(wheel(-92.0))
        .shapes(wheel(92.0))
        .shapes([part(WALL).fill(Color::ROOF), part(JOINTS).stroke(Color::Ink, 1.0)])
}

/// Returns the car's number if it is not the first, and the result once both halves are painted.
fn signs(view: &View<'_>) -> Vec<Item> {
    let rise = 110.0 * view.layout.scale + if view.layout.is_narrow() { 14.0 } else { 19.0 };
    let left = view.layout.floor.offset(-50.0, -rise);
    let right = view.layout.floor.offset(62.0, -rise);
    let mut signs = Vec::new();
    if view.car != FIRST_CAR {
        signs.push(things::chip(
            "number",
            left,
            &format!("car {}", view.car),
            Color::MutedText,
            None,
        ));
    }
    if view.layout.is_narrow() {
        return signs;
    }
    if view.history.is_ruined() {
        signs.push(things::chip("ruined", right, "ruined", Color::Bad, Some(Sign::Cross)));
    } else if view.history.is_finished() {
        signs.push(things::chip("finished", right, "one color", Color::Answer, Some(Sign::Check)));
    }
    signs
}

/// Returns the arm of `robot`, whose tank holds the color that it proposes or has painted.
fn arm(view: &View<'_>, robot: NodeId) -> Item {
    let scale = view.layout.scale;
    let joints = view.layout.arm.map(|joint| view.layout.on_side_of(robot, joint));
    let [_, elbow, wrist] = joints;
    let color = view.half(robot).or(view.round(robot).map(Round::color));
    let tilt = if robot == MIA { TILT } else { -TILT };
    let aim = if robot == MIA { tilt } else { 180.0 + tilt };
    let part = |outline: &'static str| Shape::path(wrist, outline).scaled(scale);
    Item::new(format!("arm-{}", person(robot)), Rect::around(wrist, 72.0 * scale, 72.0 * scale))
        .shapes([
            Shape::line(&joints).stroke(Color::Ink, 15.0 * scale),
            Shape::line(&joints).stroke(Color::METAL, 15.0 * scale - 3.0),
            Shape::circle(elbow, 11.0 * scale),
            part(TANK).rotated(tilt).fill(color.map_or(Color::Panel, coat)),
            part(NOZZLE).rotated(aim).fill(Color::Panel),
        ])
        .children(spray(view, robot))
        .into_backdrop()
}

/// Returns the spray of `robot` for a moment after it has painted.
fn spray(view: &View<'_>, robot: NodeId) -> Option<Item> {
    let color = view.half(robot)?;
    let painted = view.shot.trace.record(view.round(robot)?.painted?).time;
    if view.shot.now().since(painted) > SPRAY_TIME {
        return None;
    }
    let scale = view.layout.scale;
    let [.., wrist] = view.layout.arm;
    let place = |it: Point| view.layout.on_side_of(robot, wrist.offset(it.x * scale, it.y * scale));
    let mut spray = Item::new("spray", Rect::around(place(SPRAY_START), 0.0, 0.0)).into_backdrop();
    for end in SPRAY_ENDS {
        for step in 1..=DROPS_PER_JET {
            let center = place(SPRAY_START.toward(end, f64::from(step) / f64::from(DROPS_PER_JET)));
            spray = spray.shape(Shape::circle(center, 2.3 * scale).flat_fill(coat(color)));
        }
    }
    Some(spray)
}
