//! The illustrations on the cards of the ring view: a patient's chart, a heart with likes, money
//! with a padlock, crates, a price, a gauge, a database, and a heartbeat line with a suspicion bar.
//!
//! Each illustration shows a node's state, and is scaled to the space available on the node's card.

use crate::labels::{FONT_SIZE_MIN, Face, text_width, truncate_to_width};
use crate::ring::RingContext;
use crate::shapes::{Anchor, Dial, Group, Point, Shape, Track};
use crate::svg::path::PathData;
use lesson::Picture;
use sim::time::NodeId;
use std::f64::consts::{PI, TAU};

const NOTE_SIZE: f64 = 13.0;
/// Font size and CSS class of a number on a full card, on a compact card and on a tag (the small
/// box that replaces a card if space is short).
const SIZES: [(f64, &str); 3] =
    [(28.0, "node-number"), (20.0, "node-number low"), (15.0, "node-number small")];

/// The box available for an illustration, given by its top left corner and size.
#[derive(Copy, Clone, Debug)]
pub struct Area {
    pub at: Point,
    pub width: f64,
    pub height: f64,
}

impl Area {
    pub fn middle(&self) -> Point {
        Point::new(self.at.x + self.width / 2.0, self.at.y + self.height / 2.0)
    }

    fn right(&self) -> f64 {
        self.at.x + self.width
    }

    fn bottom(&self) -> f64 {
        self.at.y + self.height
    }

    /// Whether there is room for a second line of text.
    fn has_two_lines(&self) -> bool {
        self.height >= 42.0
    }

    fn is_tag(&self) -> bool {
        self.width < 100.0
    }
}

/// Draws the illustration of `node`.
pub fn draw(stage: &RingContext<'_>, node: NodeId, picture: &Picture, area: Area) -> Vec<Shape> {
    match picture {
        Picture::Chart { note: text, is_blank } => {
            let height = if area.has_two_lines() { 30.0 } else { area.height.min(26.0) };
            vec![note(
                (text, *is_blank),
                Point::new(area.at.x, area.bottom() - height),
                area.width,
                height,
            )]
        }
        Picture::Likes { count } => likes(*count, area),
        Picture::Money { amount, change, is_locked } => {
            money((amount, change.as_deref()), *is_locked, area)
        }
        Picture::Pulse { missed, level, alert } => pulse(*missed, *level, *alert, area),
        Picture::Crates { piles } => crates(piles, area),
        Picture::Price { price, time } => price_tag(stage, node, (price, time.as_deref()), area),
        Picture::Gauge { .. } => gauge(picture, area.middle(), area.height.min(30.0) / 2.0),
        Picture::Data { value, about } => data((value, about), area),
    }
}

/// The largest font size that a number may have.
#[derive(Copy, Clone)]
enum MaxSize {
    /// The first entry of `SIZES`.
    Large,
    /// The second entry of `SIZES`.
    Medium,
}

/// Draws a number in the largest font that `max` allows and that fits into `max_width`.
fn numeral(text: &str, at: Point, max_width: f64, max: MaxSize, anchor: Anchor) -> Shape {
    let sizes = match max {
        MaxSize::Large => &SIZES[..],
        MaxSize::Medium => &SIZES[1..],
    };
    let fits = |(size, _): &&(f64, &str)| text_width(text, *size, Face::Sans) * 1.06 <= max_width;
    let (size, class) = sizes.iter().find(fits).unwrap_or(&SIZES[2]);
    let text = truncate_to_width(text, max_width, *size, Face::Sans);
    Shape::text(Point::new(at.x, at.y + size * 0.36), anchor, text, *class)
}

/// Draws the clip of a clipboard. `half` is half its width.
pub fn clipboard_clip(top: f64, half: f64) -> Vec<Shape> {
    vec![Shape::Rect {
        at: Point::new(-half, top - 5.0),
        width: 2.0 * half,
        height: 10.0,
        r: 3.0,
        class: "chart-clip".into(),
    }]
}

pub fn person(at: Point) -> Vec<Shape> {
    vec![
        Shape::Circle { at: Point::new(at.x, at.y - 3.0), r: 4.5, class: "chart-person".into() },
        Shape::Rect {
            at: Point::new(at.x - 8.5, at.y + 3.0),
            width: 17.0,
            height: 8.0,
            r: 4.0,
            class: "chart-person".into(),
        },
    ]
}

/// Draws the allergy note of a patient's chart. An allergy gets a warning sign if both fit. If even
/// the text does not fit, only the sign is drawn.
fn note((note, is_blank): (&str, bool), at: Point, width: f64, height: f64) -> Shape {
    const SIGN: f64 = 24.0;
    let size = if width > 100.0 { NOTE_SIZE } else { FONT_SIZE_MIN };
    let max_width = width - 12.0;
    let text_length = text_width(note, size, Face::Sans);
    let text = if is_blank && text_length > max_width {
        // Shorten "allergies: none" to "none" if it does not fit.
        note.rsplit(": ").next().unwrap_or(note).to_string()
    } else {
        truncate_to_width(note, max_width, size, Face::Sans)
    };
    let is_icon_only = !is_blank && text_length > max_width;
    let has_icon = is_icon_only || !is_blank && text_length + SIGN <= max_width;
    let text = if is_icon_only { String::new() } else { text };
    let (middle, baseline) = (width / 2.0, height / 2.0 + size * 0.36);
    let frame =
        Shape::Rect { at: Point::default(), width, height, r: 5.0, class: "note-box".into() };
    let mut shapes = vec![frame];
    if has_icon {
        let x = if is_icon_only { middle } else { 16.0 };
        shapes.extend(warning(Point::new(x, height / 2.0)));
    }
    let shift = if has_icon { SIGN / 2.0 - 2.0 } else { 0.0 };
    let text_at = Point::new(middle + shift, baseline);
    shapes.push(Shape::text(text_at, Anchor::Middle, text, "node-line"));
    Shape::Group(Group {
        at,
        class: if is_blank { "note blank" } else { "note" }.into(),
        label: Some(note.to_string()),
        shapes,
        ..Group::default()
    })
}

/// Draws a heart with the number of likes beside it.
fn likes(count: i64, area: Area) -> Vec<Shape> {
    let (middle, heart_size) = (area.middle(), (area.height * 0.78).clamp(22.0, 30.0));
    let number = count.to_string().replace('-', "−");
    let (size, number_class) =
        if heart_size > 24.0 { (28.0, "node-number") } else { (20.0, "node-number low") };
    let total_width = heart_size + 8.0 + text_width(&number, size, Face::Sans);
    let (heart, scale) = (middle.x - total_width / 2.0 + heart_size / 2.0, heart_size / 13.0);
    let at = |x: f64, y: f64| Point::new(heart + x * scale, middle.y + (y + 1.0) * scale);
    let (tip, dent) = (at(0.0, 5.0), at(0.0, -4.5));
    let path = PathData::default()
        .move_to(tip.x, tip.y)
        .curve(at(-9.0, -2.0), at(-5.0, -9.0), dent)
        .curve(at(5.0, -9.0), at(9.0, -2.0), tip)
        .closed();
    let class = if count > 0 { "heart liked" } else { "heart" };
    let beside = Point::new(middle.x + total_width / 2.0, middle.y + size * 0.36);
    vec![Shape::path(path, class), Shape::text(beside, Anchor::End, number, number_class)]
}

/// Draws an amount of money, its pending change, and a padlock while it is locked.
fn money((amount, change): (&str, Option<&str>), is_locked: bool, area: Area) -> Vec<Shape> {
    const LOCK: f64 = 20.0;
    let change = change.filter(|_| area.has_two_lines());
    let middle = area.middle().y - if change.is_some() { 8.0 } else { 0.0 };
    // On a tag, the padlock is above the amount, at the end of the line with the node's code.
    let is_above = area.is_tag();
    let max_width = area.width - if is_locked && !is_above { LOCK + 4.0 } else { 0.0 };
    let mut shapes = vec![numeral(
        amount,
        Point::new(area.at.x, middle),
        max_width,
        MaxSize::Medium,
        Anchor::Start,
    )];
    if let Some(change) = change {
        let text = truncate_to_width(change, max_width, FONT_SIZE_MIN, Face::Mono);
        let at = Point::new(area.at.x, area.bottom() - 4.0);
        shapes.push(Shape::text(at, Anchor::Start, text, "thing-note"));
    }
    if is_locked {
        let y = if is_above { area.at.y - 9.0 } else { area.middle().y + 3.0 };
        shapes.extend(lock(Point::new(area.right() - LOCK / 2.0, y)));
    }
    shapes
}

fn lock(at: Point) -> Vec<Shape> {
    let (left, right, top) = (at.x - 5.5, at.x + 5.5, at.y - 2.0);
    let up = top - 12.0;
    let bow = PathData::default()
        .move_to(left, top)
        .line_to(left, top - 4.0)
        .curve(Point::new(left, up), Point::new(right, up), Point::new(right, top - 4.0))
        .line_to(right, top);
    let body = Point::new(at.x - 9.0, top);
    vec![
        Shape::path(bow, "lock-bow"),
        Shape::Rect { at: body, width: 18.0, height: 13.0, r: 2.5, class: "lock-body".into() },
    ]
}

/// Draws the last four expected heartbeats, with the missed ones flat, above a bar for the
/// suspicion level. `level` and `alert` are percentages of the threshold at which the monitor
/// suspects the node. The bar has a mark at `alert` and one at 100.
fn pulse(missed: u8, level: u16, alert: Option<u8>, area: Area) -> Vec<Shape> {
    const BEATS: u8 = 4;
    const BAR: f64 = 6.0;
    let line = area.at.y + (area.height - BAR - 4.0) * 0.62;
    let (step, up) = (area.width / f64::from(BEATS), (line - area.at.y).min(16.0));
    let mut stroke = PathData::default().move_to(area.at.x, line);
    for part in 0..BEATS - missed.min(BEATS) {
        let x = area.at.x + step * (f64::from(part) + 0.35);
        stroke =
            stroke.line_to(x, line).line_to(x + 3.5, line - up).line_to(x + 7.0, line + up * 0.5);
        stroke = stroke.line_to(x + 10.0, line);
    }
    let low = area.bottom() - BAR;
    let tone = match (level, alert) {
        (100.., _) => "level-fill tone-bad",
        (level, Some(alert)) if level >= u16::from(alert) => "level-fill tone-warn",
        _ => "level-fill",
    };
    let bar = |width: f64, class: &'static str| Shape::Rect {
        at: Point::new(area.at.x, low),
        width,
        height: BAR,
        r: 1.0,
        class: class.into(),
    };
    let mut shapes = vec![
        Shape::path(stroke.line_to(area.right(), line), "pulse"),
        bar(area.width, "level-track"),
        bar(area.width * f64::from(level.min(100)) / 100.0, tone),
    ];
    let mark = |at: f64| {
        let x = area.at.x + area.width * at / 100.0;
        Shape::line(Point::new(x, low - 3.0), Point::new(x, low + BAR + 1.0), "level-mark")
    };
    shapes.extend(alert.map(|alert| mark(f64::from(alert))));
    shapes.push(mark(100.0));
    shapes
}

/// Draws stock as crates, with one pile for each conflicting version. A crate stands for ten items,
/// or for a higher power of ten if the crates would not fit otherwise.
fn crates(piles: &[i64], area: Area) -> Vec<Shape> {
    const SIDE: f64 = 9.0;
    const STEP: f64 = SIDE + 1.5;
    let is_single = piles.len() < 2;
    let number = match piles {
        [stock] => stock.to_string().replace('-', "−"),
        _ => String::new(),
    };
    let size = if area.is_tag() { 15.0 } else { 20.0 };
    let taken = if is_single { text_width(&number, size, Face::Sans) * 1.06 + 8.0 } else { 0.0 };
    let gap = if is_single { 0.0 } else { 12.0 };
    let count = piles.len().max(1) as f64;
    let pile_width = (area.width - taken - gap * (count - 1.0)) / count;
    let (max_columns, max_rows) =
        ((pile_width / STEP).floor().max(1.0), (area.height / STEP).floor().max(1.0));
    let max_stock = piles.iter().copied().max().unwrap_or(0).max(0);
    let mut per_crate = 10;
    while (max_stock + per_crate - 1) / per_crate > (max_columns * max_rows) as i64 {
        per_crate *= 10;
    }
    let mut shapes = Vec::new();
    for (pile, stock) in piles.iter().enumerate() {
        let left = area.at.x + pile as f64 * (pile_width + gap);
        if pile > 0 {
            let x = left - gap / 2.0;
            let (from, to) = (Point::new(x, area.at.y), Point::new(x, area.bottom()));
            shapes.push(Shape::line(from, to, "thing-line"));
        }
        // Fill the rows from the bottom up.
        let crates = (stock.max(&0) + per_crate - 1) / per_crate;
        let per_row = max_columns.min(7.0) as i64;
        let per_row = if crates > per_row * max_rows as i64 { max_columns as i64 } else { per_row };
        for index in 0..crates {
            let (x, y) = ((index % per_row) as f64 * STEP, (index / per_row + 1) as f64 * STEP);
            let at = Point::new(left + x, area.bottom() - y);
            let class = "crate".into();
            shapes.push(Shape::Rect { at, width: SIDE, height: SIDE, r: 1.5, class });
        }
    }
    if is_single {
        let at = Point::new(area.right(), area.bottom() - size * 0.36 - 1.0);
        shapes.push(numeral(&number, at, taken, MaxSize::Medium, Anchor::End));
    }
    shapes
}

/// Draws a price. If the caption `time` is given, also draws a countdown bar. The bar shows how
/// long the node may still change the price.
fn price_tag(
    stage: &RingContext<'_>,
    node: NodeId,
    (price, time): (&str, Option<&str>),
    area: Area,
) -> Vec<Shape> {
    // If there is only one line, the price takes it and the bar has no label.
    let is_thin = area.is_tag() || !area.has_two_lines();
    let bar = if is_thin { 6.0 } else { 13.0 };
    let with_bar = time.is_some();
    let price_height = if with_bar { area.height - bar - 1.0 } else { area.height };
    let at = Point::new(area.at.x, area.at.y + price_height / 2.0);
    let max_size = if price_height > 36.0 { MaxSize::Large } else { MaxSize::Medium };
    let mut shapes = vec![numeral(price, at, area.width, max_size, Anchor::Start)];
    let Some(time) = time else { return shapes };
    let at = Point::new(area.at.x, area.bottom() - bar);
    let track = "level-track".into();
    shapes.push(Shape::Rect { at, width: area.width, height: bar, r: 2.0, class: track });
    if let Some(wait) = stage.trace.countdown(node, stage.cursor) {
        let now = stage.now();
        let countdown = Dial {
            track: Track::Line,
            at: Point::new(at.x, at.y + bar / 2.0),
            r: area.width / TAU,
            start: wait.start,
            due: wait.due,
            now,
            class: if is_thin { "fuse low" } else { "fuse" }.into(),
        };
        shapes.push(Shape::Group(Group {
            label: Some(wait.describe(now)),
            shapes: vec![Shape::Dial(countdown)],
            ..Group::default()
        }));
    }
    if !is_thin {
        let text = truncate_to_width(time, area.width - 8.0, FONT_SIZE_MIN, Face::Sans);
        let at = Point::new(at.x + 5.0, at.y + bar - 2.5);
        shapes.push(Shape::text(at, Anchor::Start, text, "fuse-text"));
    }
    shapes
}

/// Draws a gauge: an arc with a needle. The part of the arc above the limit is red.
pub fn gauge(picture: &Picture, middle: Point, r: f64) -> Vec<Shape> {
    let Picture::Gauge { value, limit, words } = picture else { return Vec::new() };
    /// The arc runs from the lower left over the top to the lower right.
    const FROM: f64 = 0.85 * PI;
    const TO: f64 = 2.15 * PI;
    let angle = |percent: u8| FROM + (TO - FROM) * f64::from(percent.min(100)) / 100.0;
    let point_at = |angle: f64, r: f64| {
        Point::new(middle.x + r * libm::cos(angle), middle.y + r * libm::sin(angle))
    };
    let arc = |from: f64, to: f64| {
        const STEPS: i32 = 12;
        let at = |step: i32| point_at(from + (to - from) * f64::from(step) / f64::from(STEPS), r);
        PathData::through(&(0..=STEPS).map(at).collect::<Vec<Point>>())
    };
    let (limit, needle) = (angle(*limit), point_at(angle(*value), r * 0.72));
    vec![Shape::Group(Group {
        label: Some(words.clone()),
        shapes: vec![
            Shape::path(arc(FROM, limit), "gauge"),
            Shape::path(arc(limit, TO), "gauge hot"),
            Shape::line(middle, needle, "needle"),
            Shape::Circle { at: middle, r: 2.2, class: "hub".into() },
        ],
        ..Group::default()
    })]
}

/// Draws a database cylinder with its value and the value's age.
fn data((value, about): (&str, &str), area: Area) -> Vec<Shape> {
    let r = (area.height * 0.42).clamp(10.0, 17.0);
    let at = Point::new(area.at.x + r, area.middle().y);
    let left = area.at.x + 2.0 * r + 8.0;
    let max_width = area.right() - left;
    let mut shapes = cylinder(at, r);
    let both = !value.is_empty() && !about.is_empty() && area.height >= 30.0;
    let lines = match (both, value.is_empty()) {
        (true, _) => vec![(value, "thing-value", -3.0), (about, "thing-note", 13.0)],
        (false, true) => vec![(about, "thing-note", 4.0)],
        (false, false) => vec![(value, "thing-value", 4.0)],
    };
    for (text, class, down) in lines {
        let text = truncate_to_width(text, max_width, FONT_SIZE_MIN, Face::Mono);
        shapes.push(Shape::text(Point::new(left, at.y + down), Anchor::Start, text, class));
    }
    shapes
}

/// Draws a cylinder of height `2 * r`.
fn cylinder(at: Point, r: f64) -> Vec<Shape> {
    let (half_width, rim) = (r * 0.92, r * 0.36);
    let (top, low) = (at.y - r + rim, at.y + r - rim);
    let point_at = |x: f64, y: f64| Point::new(at.x + x * half_width, y);
    // Returns the two Bézier control points of a half ellipse. `start_x` is −1 to start on the
    // left, and 1 to start on the right.
    let controls = |start_x: f64, y: f64, bulge: f64| {
        (point_at(start_x, y + bulge), point_at(-start_x, y + bulge))
    };
    let bulge = rim * 4.0 / 3.0;
    let (up, down, foot) =
        (controls(-1.0, top, -bulge), controls(1.0, top, bulge), controls(1.0, low, bulge));
    let lid = PathData::default()
        .move_to(at.x - half_width, top)
        .curve(up.0, up.1, point_at(1.0, top))
        .curve(down.0, down.1, point_at(-1.0, top));
    let side = PathData::default()
        .move_to(at.x + half_width, top)
        .line_to(at.x + half_width, low)
        .curve(foot.0, foot.1, point_at(-1.0, low))
        .line_to(at.x - half_width, top);
    vec![Shape::path(lid.append(side), "drum")]
}

/// A triangle with an exclamation mark.
fn warning(at: Point) -> Vec<Shape> {
    let frame = PathData::default().move_to(at.x, at.y - 7.5).line_to(at.x + 8.0, at.y + 6.0);
    let frame = frame.line_to(at.x - 8.0, at.y + 6.0).closed();
    let mark = PathData::default().move_to(at.x, at.y - 2.5).down(4.5).move_to(at.x, at.y + 3.6);
    vec![Shape::path(frame, "note-sign"), Shape::path(mark.down(0.6), "note-sign")]
}
