//! Draws the small labels beside the events of the space-time diagram: chips, flags and logical
//! clocks. A chip summarizes the node's new state (its badge). A flag shows what the node
//! announced. Long chips and flags are truncated.
//!
//! Labels are placed greedily, so that none overlap. A label that finds no room is omitted.

use super::layout::{CHIP_ROW_HEIGHT, Plot};
use crate::label_placement::{BoundingBox, Placer};
use crate::labels::{self, FONT_SIZE_MIN, Face, text_width, truncate_to_width};
use crate::shapes::{Anchor, Group, Point, Shape, Target};
use crate::svg::path::PathData;
use lesson::Tone;
use sim::time::NodeId;

const TEXT_SIZE: f64 = FONT_SIZE_MIN;
const CHIP_HEIGHT: f64 = 17.0;
const CHIP_TEXT_WIDTH: f64 = 90.0;
/// A vector is useless without its last entries, so it gets more room.
const VECTOR_TEXT_WIDTH: f64 = 170.0;
const FLAG_TEXT_WIDTH: f64 = 112.0;
/// Distance from a lane up to the center of the first row of chips and flags.
const FIRST_ROW: f64 = 14.5;
/// Distance from a lane down to the center of a clock.
const CLOCK_ROW: f64 = 14.5;
const CLOCK_HEIGHT: f64 = 13.0;
/// Minimum lane spacing for clocks. With less, they would cover the next lane.
const CLOCK_GAP_MIN: f64 = 26.0;

/// Draws the chip and the flags of event `at` where there is room.
pub fn draw_chip_and_flags(plot: &Plot<'_>, at: u32, placer: &mut Placer, out: &mut Vec<Shape>) {
    let record = plot.trace.record(at);
    let x = plot.scale.x_event(plot.trace, at);
    if plot.chip_rows == 0 || !plot.scale.contains(x) {
        return;
    }
    // The chip picks its position first. It is drawn last, to cover any flag pole behind it.
    let chip = record.badge.as_ref().zip(record.node).and_then(|((text, tone), node)| {
        chip(plot, at, Point::new(x, plot.lane_y(node)), (text, *tone), placer)
    });
    let ids = (0..).map(NodeId).take(plot.trace.cast.len());
    for node in ids {
        let flags = record.notes.iter().filter(|note| note.node == node);
        let mut texts: Vec<&str> = flags.filter_map(|note| note.flag_label.as_deref()).collect();
        texts.dedup();
        if !texts.is_empty() {
            let base = Point::new(x, plot.lane_y(node));
            let mut tones = record.notes.iter().filter(|note| note.node == node).map(|it| it.tone);
            let tone = tones.find(|tone| *tone != Tone::Plain).unwrap_or_default();
            out.extend(flag(plot, at, base, (&texts.join(" · "), tone), placer));
        }
    }
    out.extend(chip);
}

/// Whether the text of a chip is a vector, such as `[2, 0, 0]`.
pub fn is_vector(text: &str) -> bool {
    text.starts_with('[')
}

fn chip(
    plot: &Plot<'_>,
    at: u32,
    base: Point,
    (text, tone): (&str, Tone),
    placer: &mut Placer,
) -> Option<Shape> {
    let text = if is_vector(text) && text_width(text, TEXT_SIZE, Face::Mono) > CHIP_TEXT_WIDTH {
        truncate_to_width(&text.replace(", ", ","), VECTOR_TEXT_WIDTH, TEXT_SIZE, Face::Mono)
    } else {
        truncate_to_width(text, CHIP_TEXT_WIDTH, TEXT_SIZE, Face::Mono)
    };
    if text.is_empty() {
        return None;
    }
    let width = text_width(&text, TEXT_SIZE, Face::Mono) + 11.0;
    // A vector may move aside, as long as one end stays above its event.
    let shifts = [0.0, width / 2.0 - 4.0, 4.0 - width / 2.0];
    let shifts = &shifts[..if is_vector(&text) { shifts.len() } else { 1 }];
    let middle = |shift: f64, row: u32| {
        // At the edges of the plot, shift the chip inward to keep it visible.
        let x = (base.x + shift).max(plot.scale.left + width / 2.0);
        let x = x.min(plot.scale.right - width / 2.0);
        Point::new(x, base.y - FIRST_ROW - f64::from(row) * CHIP_ROW_HEIGHT)
    };
    let rows = |shift: &f64| (0..plot.chip_rows).map(|row| middle(*shift, row)).collect::<Vec<_>>();
    let candidates: Vec<Point> = shifts.iter().flat_map(rows).collect();
    let boxes = candidates.iter().map(|middle| BoundingBox::around(*middle, width, CHIP_HEIGHT));
    let middle = candidates[placer.place(boxes)?];
    let shapes = vec![
        Shape::Rect {
            at: Point::new(-width / 2.0, -CHIP_HEIGHT / 2.0),
            width,
            height: CHIP_HEIGHT,
            r: 4.0,
            class: "chip-box".into(),
        },
        Shape::text(Point::new(0.0, 4.2), Anchor::Middle, text, "chip-text"),
    ];
    let class = format!("chip {}", labels::tone_class(tone));
    Some(tag(plot, at, middle, class, shapes))
}

fn flag(
    plot: &Plot<'_>,
    at: u32,
    base: Point,
    (text, tone): (&str, Tone),
    placer: &mut Placer,
) -> Option<Shape> {
    let text = truncate_to_width(text, FLAG_TEXT_WIDTH, TEXT_SIZE, Face::Mono);
    if text.is_empty() {
        return None;
    }
    let width = text_width(&text, TEXT_SIZE, Face::Mono) + 14.0;
    let height = |row: u32| FIRST_ROW + f64::from(row) * CHIP_ROW_HEIGHT;
    let sides = [1.0, -1.0];
    let inside = |side: &f64| plot.scale.contains(base.x + side * width);
    let candidates: Vec<(u32, f64)> = (0..plot.chip_rows)
        .flat_map(|row| sides.into_iter().filter(inside).map(move |side| (row, side)))
        .collect();
    let boxes = candidates.iter().map(|(row, side)| {
        let middle = Point::new(base.x + side * width / 2.0, base.y - height(*row));
        BoundingBox::around(middle, width, CHIP_HEIGHT)
    });
    let (row, side) = candidates[placer.place(boxes)?];
    let (top, low) = (-CHIP_HEIGHT / 2.0, CHIP_HEIGHT / 2.0);
    let (tip, notch) = (side * width, side * (width - 5.0));
    let pole = height(row) - 5.0;
    let banner = PathData::default()
        .move_to(0.0, pole)
        .line_to(0.0, top)
        .line_to(tip, top)
        .line_to(notch, 0.0);
    let banner = banner.line_to(tip, low).line_to(0.0, low);
    let anchor = if side > 0.0 { Anchor::Start } else { Anchor::End };
    let shapes = vec![
        Shape::path(banner, "flag-cloth"),
        Shape::text(Point::new(side * 5.0, 4.2), anchor, text, "flag-text"),
    ];
    let banner_position = Point::new(base.x, base.y - height(row));
    Some(tag(plot, at, banner_position, format!("flag {}", labels::tone_class(tone)), shapes))
}

/// Draws the logical clock of event `at` below its lane or else above it, if there is room.
pub fn logical_clock_label(plot: &Plot<'_>, at: u32, placer: &mut Placer) -> Option<Shape> {
    let node = plot.trace.record(at).node?;
    let x = plot.scale.x_event(plot.trace, at);
    if plot.lane_spacing < CLOCK_GAP_MIN || !plot.scale.contains(x) {
        return None;
    }
    let text = plot.trace.clock_text(at)?;
    let width = text_width(&text, TEXT_SIZE, Face::Mono) + 4.0;
    let (lane, half) = (plot.lane_y(node), width / 2.0);
    // First try below the event's marker: centered, then shifted right and left so that one end
    // stays under the marker. Then try the rows above the lane.
    let mut candidates: Vec<Point> =
        [0.0, half - 6.0, 6.0 - half].map(|aside| Point::new(x + aside, lane + CLOCK_ROW)).into();
    candidates.extend(
        (0..plot.chip_rows)
            .map(|row| Point::new(x, lane - FIRST_ROW - f64::from(row) * CHIP_ROW_HEIGHT)),
    );
    let (left, right) = (plot.scale.left + half, plot.scale.right - half);
    if left > right {
        return None;
    }
    for position in &mut candidates {
        position.x = position.x.clamp(left, right);
    }
    let boxes =
        candidates.iter().map(|position| BoundingBox::around(*position, width, CLOCK_HEIGHT));
    let middle = candidates[placer.place(boxes)?];
    let text = Shape::text(Point::new(0.0, 4.2), Anchor::Middle, text, "clock-text");
    Some(tag(plot, at, middle, "clocked".to_string(), vec![text]))
}

fn tag(plot: &Plot<'_>, at: u32, position: Point, mut class: String, shapes: Vec<Shape>) -> Shape {
    let target = Target::Event(at);
    plot.push_state_classes(&mut class, target, at, plot.relation(at));
    Shape::Group(Group {
        at: position,
        class: class.into(),
        target: Some(target),
        shapes,
        ..Group::default()
    })
}
