//! The geometry of the curves: the two scales, and places for labels that neither collide nor clip.

/// Approximate width of a character of a label, in CSS pixels.
const CHARACTER_PX: f64 = 7.4;
const LINE_PX: f64 = 16.0;

pub type Point = (f64, f64);

pub fn text_width(text: &str) -> f64 {
    text.chars().count() as f64 * CHARACTER_PX
}

/// Returns the position from 0 to 1 of each of the ascending `amounts`. The scale is logarithmic if
/// that spreads them more evenly. Then 0 gets a place of its own, as `off` (`None`) always does.
pub fn positions(amounts: &[Option<i64>]) -> Vec<f64> {
    let numbers: Vec<f64> = amounts.iter().flatten().map(|amount| *amount as f64).collect();
    let positive = numbers.strip_prefix(&[0.0]).unwrap_or(&numbers);
    let is_logarithmic = match positive {
        [least, .., most] => {
            let mean = positive.iter().sum::<f64>() / positive.len() as f64;
            *least > 0.0 && most / least >= 10.0 && mean - least < 0.42 * (most - least)
        }
        _ => false,
    };
    let scaled = |amount: f64| if is_logarithmic { libm::log(amount) } else { amount };
    let spread = if is_logarithmic { positive } else { &numbers };
    let [from, to] = [spread.first(), spread.last()].map(|it| it.map_or(0.0, |it| scaled(*it)));
    let gap = if to > from { (to - from) / 7.0 } else { 1.0 };
    let place = |amount: &Option<i64>| match amount {
        Some(0) if is_logarithmic => from - gap,
        Some(amount) => scaled(*amount as f64),
        None => to + gap,
    };
    let all: Vec<f64> = amounts.iter().map(place).collect();
    let [first, last] = [all.first(), all.last()].map(|it| it.copied().unwrap_or_default());
    all.iter().map(|it| if last > first { (it - first) / (last - first) } else { 0.5 }).collect()
}

/// Returns up to four round ticks, from 0 or below, that span `values`. They are at least `step`
/// apart.
pub fn ticks(values: &[f64], step: f64) -> Vec<f64> {
    let (least, most) = values.iter().fold((0.0, 0.0), |(a, b), it| (it.min(a), it.max(b)));
    let rough = ((most - least) / 3.3).max(step);
    let magnitude = libm::pow(10.0, libm::floor(libm::log10(rough)));
    let steps = [1.0, 2.0, 5.0].map(|factor| factor * magnitude);
    let step = steps.into_iter().find(|it| *it >= rough * 0.999).unwrap_or(magnitude * 10.0);
    // A value may exceed the last tick a little, so that 41 does not need a tick at 60.
    let (first, last) = (libm::floor(least / step), libm::ceil(most / step - 0.3).max(0.0));
    let last = if most > 0.0 { last.max(1.0) } else { last };
    (first as i32..=last as i32).map(|index| f64::from(index) * step).collect()
}

/// A rectangle, by its top left and bottom right corners.
#[derive(Copy, Clone)]
pub struct Area(pub Point, pub Point);

impl Area {
    pub fn around((x, y): Point, radius: f64) -> Area {
        Area((x - radius, y - radius), (x + radius, y + radius))
    }

    pub fn overlaps(&self, Area(from, to): &Area) -> bool {
        self.0.0 < to.0 && from.0 < self.1.0 && self.0.1 < to.1 && from.1 < self.1.1
    }
}

/// Returns the area inside `room` for a label of `dot`. It is close to the dot, and overlaps the
/// `obstacles` with the least total weight.
pub fn label_area(text: &str, dot: Point, room: Area, obstacles: &[(Area, u32)]) -> Area {
    let width = text_width(text);
    let area = |(x, y): Point| {
        let x = (dot.0 + x).min(room.1.0 - width).max(room.0.0);
        let y = (dot.1 + y).min(room.1.1 - LINE_PX).max(room.0.1);
        Area((x, y), (x + width, y + LINE_PX))
    };
    let lifts = [-23.0, 7.0, -8.0, -40.0, 24.0].into_iter();
    let all = lifts.flat_map(|y| [(12.0, y), (-12.0 - width, y)]).map(area).zip(0..);
    let cost = |(area, rank): &(Area, u32)| {
        rank + obstacles.iter().filter(|it| it.0.overlaps(area)).map(|it| it.1).sum::<u32>()
    };
    all.min_by_key(cost).map_or(room, |(area, _)| area)
}
