//! The ticks of a node's own clock on its lane: at equal local intervals, so that they are bent
//! where the clock is.
//!
//! ```text
//! true      ┼────┼────┼────┼────┼────┼      under the lines of the axis
//! fast      ┼──┼──┼──┼──┼──┼──┼──┼──┼──     closer
//! set       ┼────┼──+2s┼────┼────┼────┼     a jump
//! paused    ┼────┼╌╌╌╌╌╌╌╌╌╌╌┼────┼────┼    a gap: the clock runs on and nobody looks at it
//! ```
//!
//! They are drawn where time matters, and only to scale: one step per event, equal distances would
//! not be equal times.

use super::Axis;
use super::layout::Plot;
use super::tags::{Placer, Space};
use crate::run::clocks::Piece;
use crate::run::trace::StretchKind;
use crate::sim::time::{LocalTime, NodeId, Span, TRUE_RATE_PPM, Time};
use crate::view::labels::{Face, SMALL, text_width};
use crate::view::shapes::{Anchor, Point, Shape};
use crate::view::svg::path::Stroke;

/// Between two long ticks there are so many short stretches.
const PARTS: i64 = 5;
/// Closer than this, short ticks are left out.
const APART: f64 = 3.0;
const SIZE: f64 = SMALL;
/// The class of by how much a clock was set.
const JUMP: &str = "local-time jump";
/// At most so many times are written at a lane.
const TIMES_MAX: usize = 24;

/// A tick of a clock.
struct Tick {
    x: f64,
    local: LocalTime,
    long: bool,
}

/// The most shapes that ticks and times of a lane become.
pub fn cost(plot: &Plot<'_>) -> usize {
    shown(plot).len() * 2 + shown(plot).iter().filter(|node| is_bent(plot, **node)).count() * 24
}

/// The nodes whose ticks are drawn.
fn shown(plot: &Plot<'_>) -> Vec<NodeId> {
    match plot.options.axis {
        Axis::Time => plot.lanes.all().filter(|node| plot.trace.dials.matters(*node)).collect(),
        Axis::Steps => Vec::new(),
    }
}

/// Whether the clock of a node is not true all along.
fn is_bent(plot: &Plot<'_>, node: NodeId) -> bool {
    plot.trace.dials.of(node).iter().any(|piece| !piece.is_true())
}

/// The ticks of every lane on which there are any: what is past, and what is to come.
pub fn ticks(plot: &Plot<'_>) -> Vec<Shape> {
    let high = (plot.gap * 0.12).clamp(2.0, 5.0);
    let mut shapes = Vec::new();
    for node in shown(plot) {
        let y = plot.lane(node);
        let mut paths = [Stroke::default(), Stroke::default()];
        for tick in of_node(plot, node) {
            let half = if tick.long { high } else { high * 0.5 };
            let path = &mut paths[usize::from(tick.x > plot.now)];
            *path = std::mem::take(path).moved(tick.x, y - half).down(2.0 * half);
        }
        for (path, class) in paths.into_iter().zip(["local-ticks", "local-ticks future"]) {
            if !path.is_empty() {
                shapes.push(Shape::path(path, class));
            }
        }
    }
    shapes
}

/// What clocks show that are not true, at long ticks and where they were set, where there is room.
pub fn times(plot: &Plot<'_>, placer: &mut Placer) -> Vec<Shape> {
    let mut shapes = Vec::new();
    if plot.rows == 0 {
        return shapes;
    }
    for node in shown(plot).into_iter().filter(|node| is_bent(plot, *node)) {
        let pieces = plot.trace.dials.of(node);
        let jumps = pieces.windows(2).map(|pair| (plot.scale.x(pair[1].since.0 as f64), &pair[1]));
        let jumps = jumps.zip(&pieces).filter_map(|((x, new), old)| Some((x, jump(old, new)?)));
        let told = of_node(plot, node).into_iter().filter(|tick| tick.long);
        let told = told.map(|tick| (tick.x, tick.local.to_string().replacen('-', "−", 1)));
        let future = |x: f64| if x > plot.now { " future" } else { "" };
        let mut all: Vec<(f64, String, &str)> = jumps.map(|(x, text)| (x, text, JUMP)).collect();
        all.extend(told.map(|(x, text)| (x, text, "local-time")));
        for (x, text, class) in all.into_iter().take(TIMES_MAX) {
            let half = text_width(&text, SIZE, Face::Sans) / 2.0;
            if x < plot.scale.left + half || x > plot.scale.right - half || x > plot.edge {
                continue;
            }
            let lane = plot.lane(node);
            let aside = (x + half + 6.0).min(plot.scale.right - half);
            let middles = [(x, -12.0), (x, 13.0), (aside, -12.0), (aside, 13.0), (x, 27.0)];
            let middles = middles.map(|(x, y)| Point::new(x, lane + y));
            // A time belongs to its tick; a jump is told wherever there is room.
            let middles = if class == JUMP { &middles[..] } else { &middles[..2] };
            let space = |at: &Point| Space::around(*at, 2.0 * half + 4.0, SIZE + 1.0);
            if let Some(place) = placer.place(middles.iter().map(space)) {
                let at = Point::new(middles[place].x, middles[place].y + 4.2);
                let class = format!("{class}{}", future(x));
                shapes.push(Shape::text(at, Anchor::Middle, text, class));
            }
        }
    }
    shapes
}

/// What setting a clock anew did to it: "+2s", "150%" or both.
fn jump(old: &Piece, new: &Piece) -> Option<String> {
    let at = new.since;
    let by = new.clock.local(at).0.saturating_sub(old.clock.local(at).0);
    let rate = (new.clock.rate_ppm() != old.clock.rate_ppm())
        .then(|| format!("{}%", f64::from(new.clock.rate_ppm()) / 10_000.0));
    let sign = if by < 0 { '−' } else { '+' };
    let by = (by != 0).then(|| format!("{sign}{}", Span(by.unsigned_abs())));
    match (by, rate) {
        (Some(by), Some(rate)) => Some(format!("{by}, {rate}")),
        (by, rate) => by.or(rate),
    }
}

/// The ticks of a node's clock that are within the window, from left to right.
fn of_node(plot: &Plot<'_>, node: NodeId) -> Vec<Tick> {
    let scale = &plot.scale;
    let (step, width) = scale.step();
    let (first, last) = (scale.value(scale.left).max(0.0), scale.value(scale.right).max(0.0));
    let away = away(plot, node);
    let mut ticks = Vec::new();
    for piece in plot.trace.dials.of(node) {
        let since = Time((first as u64).max(piece.since.0));
        let until = Time((last as u64 + 1).min(piece.until.map_or(u64::MAX, |until| until.0)));
        if since >= until {
            continue;
        }
        let rate = f64::from(piece.clock.rate_ppm()) / f64::from(TRUE_RATE_PPM);
        let fine = width / (rate * PARTS as f64) >= APART && step % PARTS == 0;
        let small = if fine { step / PARTS } else { step };
        let (from, to) = (piece.clock.local(since).0, piece.clock.local(until).0);
        let first = from.div_euclid(small) + i64::from(from.rem_euclid(small) > 0);
        for number in first..=to.div_euclid(small) {
            let local = LocalTime(number.saturating_mul(small));
            let time = piece.clock.reaches(local, since);
            let x = scale.x(time.0 as f64);
            let hidden = away.iter().any(|(from, to)| *from < x && x < *to);
            if time < until && !hidden && scale.shows(x) && x <= plot.edge {
                ticks.push(Tick { x, local, long: local.0.rem_euclid(step) == 0 });
            }
        }
    }
    ticks
}

/// From where to where a node does not look at its clock, because it is paused or down.
fn away(plot: &Plot<'_>, node: NodeId) -> Vec<(f64, f64)> {
    let gone = |kind: &StretchKind| match kind {
        StretchKind::Paused(who) | StretchKind::Down(who) => *who == node,
        _ => false,
    };
    let stretches = plot.trace.stretches.iter().filter(|stretch| gone(&stretch.kind));
    let x = |event: u32| plot.scale.x_event(plot.trace, event);
    stretches.map(|it| (x(it.from), it.to.map_or(f64::INFINITY, x))).collect()
}
