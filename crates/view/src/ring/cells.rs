//! The cells on a node's card in the ring view: a row of small boxes, each with one labeled value
//! and a tooltip. Changed cells are marked, and "+N" stands for those that do not fit. A crashed
//! node shows only its durable cells.

use super::cards::PAD;
use crate::labels::{self, FONT_SIZE_MIN, Face, text_width, truncate_to_width};
use crate::shapes::{Anchor, Group, Point, Shape};
use crate::svg::path::PathData;
use lesson::inspect::{CellDiff, diff_cells};
use lesson::{Card, Cell, Durability, Tone};
use sim::world::Status;

pub(super) const LABEL_SIZE: f64 = FONT_SIZE_MIN;
pub(super) const VALUE_SIZE: f64 = FONT_SIZE_MIN;
const CELL_HEIGHT: f64 = 20.0;
const CELL_PAD: f64 = 5.0;
const CELL_GAP: f64 = 3.0;
/// Maximum width of a cell.
pub(super) const CELL_WIDTH_MAX: f64 = 112.0;

/// The widths of the widest cell label and the widest cell value in a run.
#[derive(Copy, Clone, Debug, PartialEq)]
pub struct CellWidths {
    pub(super) label: f64,
    pub(super) value: f64,
    /// The largest number of cells on one card.
    pub(super) cell_count: usize,
}

impl CellWidths {
    fn width(&self) -> f64 {
        let label = if self.label > 0.0 { self.label + 4.0 } else { 0.0 };
        2.0 * CELL_PAD + label + self.value
    }

    /// Returns the number of cells that fit into `max_width`.
    fn fitting_count(&self, max_width: f64) -> usize {
        ((max_width + CELL_GAP) / (self.width() + CELL_GAP)) as usize
    }

    /// Returns the total width of the longest row of cells.
    fn row_width(&self) -> f64 {
        self.cell_count as f64 * (self.width() + CELL_GAP) - CELL_GAP
    }

    /// Returns the card width that the cells need, up to `max`. The width includes the cells'
    /// labels if they fit. If the cells do not fit even without labels, the result is `max`, and
    /// some cells are hidden.
    pub(super) fn card_width(&self, max: f64) -> f64 {
        let widths = [self.row_width(), CellWidths { label: 0.0, ..*self }.row_width()];
        let mut widths = widths.into_iter().map(|width| width + 2.0 * PAD + 1.0);
        widths.find(|width| *width <= max).unwrap_or(max)
    }

    /// Drops the labels if the cells fit into `max_width` only without them.
    pub(super) fn fit_to(self, max_width: f64) -> CellWidths {
        let bare = CellWidths { label: 0.0, ..self };
        if self.fitting_count(max_width) < self.cell_count
            && bare.fitting_count(max_width) >= self.cell_count
        {
            bare
        } else {
            self
        }
    }
}

/// Pairs a card's cells with their previous values. A crashed node shows only its durable cells.
pub fn visible_cells<'c>(card: &'c Card, old: &'c [Cell], status: Status) -> Vec<CellDiff<'c>> {
    let mut all = diff_cells(old, &card.cells);
    all.retain(|one| {
        one.after.is_some_and(|cell| status != Status::Down || cell.keep == Durability::Durable)
    });
    all
}

/// Draws a row of cells. If there are too many, only the last ones are drawn.
pub(super) fn cells(
    row: CellWidths,
    max_width: f64,
    top_left: Point,
    all: &[CellDiff<'_>],
) -> Vec<Shape> {
    let cell_width = row.width();
    let mut x = top_left.x;
    let mut shapes = Vec::new();
    let hidden = hidden(row, max_width, all.len());
    if hidden > 0 {
        let text = more(hidden);
        let width = more_width(hidden);
        let changed = all[..hidden].iter().any(CellDiff::changed);
        let at = Point::new(x, top_left.y + 13.0);
        let class = if changed { "cells-more changed" } else { "cells-more" };
        shapes.push(Shape::text(at, Anchor::Start, text, class));
        x += width;
    }
    for one in &all[hidden..] {
        let Some(is) = one.after else { continue };
        shapes.push(Shape::Group(cell(row, Point::new(x, top_left.y), is, one)));
        x += cell_width + CELL_GAP;
    }
    shapes
}

/// Returns the number of cells to hide, allowing for the width of the "+N" label.
fn hidden(row: CellWidths, max_width: f64, count: usize) -> usize {
    let fitting = |max_width: f64| row.fitting_count(max_width).max(1);
    if count <= fitting(max_width) {
        return 0;
    }
    count - fitting(max_width - more_width(count)).min(count)
}

fn more(hidden: usize) -> String {
    format!("+{hidden}")
}

fn more_width(hidden: usize) -> f64 {
    text_width(&more(hidden), VALUE_SIZE, Face::Mono) + 4.0
}

fn cell(row: CellWidths, at: Point, cell: &Cell, diff: &CellDiff<'_>) -> Group {
    let cell_width = row.width();
    let mut class = match cell.keep {
        Durability::Durable => format!("cell durable {}", labels::tone_class(cell.tone)),
        Durability::Volatile => format!("cell volatile {}", labels::tone_class(cell.tone)),
    };
    let mut shapes = vec![Shape::Rect {
        at: Point::default(),
        width: cell_width,
        height: CELL_HEIGHT,
        r: 4.0,
        class: "cell-box".into(),
    }];
    if diff.changed() {
        class.push_str(" changed");
        let corner = PathData::default()
            .move_to(cell_width - 7.0, 0.0)
            .line_to(cell_width, 0.0)
            .line_to(cell_width, 7.0);
        shapes.push(Shape::path(corner.closed(), "cell-new"));
    }
    let base = CELL_HEIGHT / 2.0 + 4.0;
    if row.label > 0.0 {
        let text = truncate_to_width(&cell.label, row.label + 0.01, LABEL_SIZE, Face::Sans);
        shapes.push(Shape::text(Point::new(CELL_PAD, base), Anchor::Start, text, "cell-label"));
    }
    let value = truncate_to_width(&cell.value, row.value + 0.01, VALUE_SIZE, Face::Mono);
    let end = Point::new(cell_width - CELL_PAD, base);
    if !value.is_empty() {
        shapes.push(Shape::text(end, Anchor::End, value, "cell-value"));
    }
    if cell.tone != Tone::Plain {
        // Do not rely on color alone: the underline is thick, thin, dashed or dotted.
        let (from, to) =
            (Point::new(3.0, CELL_HEIGHT - 2.5), Point::new(cell_width - 3.0, CELL_HEIGHT - 2.5));
        shapes.push(Shape::line(from, to, "cell-foot"));
    }
    let label = Some(cell_label(diff));
    Group { at, class: class.into(), label, shapes, ..Group::default() }
}

/// Returns a cell's accessible label, including how this step changed it.
pub fn cell_label(diff: &CellDiff<'_>) -> String {
    let Some(cell) = diff.after.or(diff.before) else { return String::new() };
    let group = cell.group.map_or(String::new(), |group| format!(" ({group})"));
    let step = match (diff.before, diff.after) {
        _ if !diff.changed() => String::new(),
        (_, None) => ", cut off in this step".to_string(),
        (Some(was), _) if was.value != cell.value => format!(", in this step from {}", was.value),
        (Some(_), _) => ", changed in this step".to_string(),
        (None, _) => ", new in this step".to_string(),
    };
    let about = if cell.about.is_empty() { String::new() } else { format!(". {}", cell.about) };
    format!("{}{group}: {}{step}{about}", cell.label, cell.value)
}
