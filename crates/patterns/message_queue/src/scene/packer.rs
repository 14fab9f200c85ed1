//! Draws a packer behind its bench, with its state and the order that it holds.

use super::icons::{self, Stamp};
use super::{View, packer_color};
use crate::engine::message::{Order, PackerId};
use crate::engine::packer::{Job, Stage};
use crate::engine::protocol::Cluster;
use lesson::draw::things::{self, Mood};
use lesson::draw::{Color, Item, Rect, Shape, Sign};
use pieces::scene::{Icon, Tile, casing};
use sim::Status;

const OPEN_BOX: &str = "M-27 0v-12l-5-7 5 7h54l5-7-5 7v12z";

/// The label on a bench.
pub(crate) struct State {
    pub(crate) word: &'static str,
    /// The word for the narrow layout.
    short: &'static str,
    color: Color,
    sign: Option<Sign>,
}

impl State {
    fn new(word: &'static str, color: Color, sign: Option<Sign>) -> State {
        State { word, short: word, color, sign }
    }

    fn or_short(self, short: &'static str) -> State {
        State { short, ..self }
    }
}

pub(crate) fn item(view: &View<'_>, packer: PackerId, frame: Rect) -> Item {
    let node = view.settings.node_of(packer);
    let status = view.shot.status(node);
    let state = state(view, packer);
    let height = frame.height - view.layout.bench_height;
    let left = frame.sub_rect(0.0, 0.0, frame.width * 0.47, height);
    let right = frame.sub_rect(left.width, 0.0, frame.width - left.width, height);

    let mood = if state.color == Color::Bad { Mood::Sad } else { Mood::Plain };
    let figure = icons::worker(left.at(left.width / 2.0, height), packer, mood, height / 57.0);
    let opacity = if status == Status::Up { 1.0 } else { 0.5 };
    let held = view.shot.world.job(node).map(|job| held(job.order, right));
    let outage = things::outage_label(status).map(|(word, color, sign)| {
        Item::new(word, right).shape(sign.shape(right.center(), color, height / 30.0))
    });
    let table = frame.sub_rect(0.0, height, frame.width, view.layout.bench_height);
    let color = match state.color {
        Color::Bad if view.layout.is_narrow() => Color::Bad,
        _ => things::outage_label(status).map_or(packer_color(packer), |(_, color, _)| color),
    };
    let item = Item::new(format!("packer-{}", packer.0), frame)
        .node(node)
        .shape(casing(Shape::rect(table, 6.0).tinted(color), status))
        .child(Item { opacity, ..Item::new("figure", left).shapes(figure) })
        .children(held.or(outage));
    if view.layout.is_narrow() {
        let label = format!("{}: {}", packer.0, state.short);
        return item.shape(Shape::centered_label(table.center(), label, 14.0).fill(color));
    }
    let name = table.at(table.width / 2.0, table.height / 2.0 - 12.0);
    item.shape(Shape::centered_label(name, packer.to_string(), 14.0).fill(color))
        .child(chip(&state, table))
}

fn chip(state: &State, table: Rect) -> Item {
    let center = table.at(table.width / 2.0, table.height - 14.5);
    let frame = Rect::around(center, things::chip_width(state.word, state.sign) - 2.0, 22.0);
    let icon = state.sign.map_or(Icon::Blank, Icon::Sign);
    let mut chip = Tile::new(icon, &[state.word], state.color).item("state", frame);
    chip.shapes[0].fill = Some(Color::Panel);
    chip
}

/// Draws an order on the bench, in an open box if `area` is high enough.
fn held(order: Order, area: Rect) -> Item {
    let has_box = area.height > 50.0;
    let bottom = area.at(area.width / 2.0, area.height);
    let lift = if has_box { 12.0 } else { 0.0 };
    let height = (area.height - lift - 4.0).min(52.0);
    let frame = Rect::around(bottom.offset(0.0, -lift - height / 2.0), 48.0, height);
    let open_box = has_box.then(|| Shape::path(bottom, OPEN_BOX).fill(Color::WOOD));
    icons::slip(order, Stamp::Open, frame).shapes(open_box)
}

fn state(view: &View<'_>, packer: PackerId) -> State {
    let node = view.settings.node_of(packer);
    if let Some((word, color, sign)) = things::outage_label(view.shot.status(node)) {
        return State::new(word, color, Some(sign));
    }
    if let Some(job) = view.shot.world.job(node) {
        return work(view, job);
    }
    match view.shot.world.broker() {
        None => State::new("waiting", Color::MutedText, None),
        Some(broker) if broker.load(packer) > 0 => State::new("polling", Color::MutedText, None),
        Some(_) => State::new("no partition", Color::Warn, Some(Sign::Alert)).or_short("idle"),
    }
}

/// Returns the state of a packer's job.
pub(crate) fn work(view: &View<'_>, job: Job) -> State {
    let partition =
        view.shot.world.broker().map(|it| &it.partitions[job.position.partition as usize]);
    if let Some(lost) = partition.filter(|it| job.position.generation < it.since) {
        let fate = if lost.owner.is_some() { "replaced" } else { "removed" };
        return State::new(fate, Color::Bad, Some(Sign::Alert));
    }
    if job.failures > 0 {
        return State::new("bad address", Color::Bad, Some(Sign::Cross)).or_short("failed");
    }
    match job.stage {
        Stage::Packing => State::new("packing", Color::Request, Some(Sign::Wait)),
        Stage::Shipping => State::new("shipping", Color::Request, None),
        Stage::Committing => State::new("committing", Color::Request, None).or_short("commits"),
    }
}
