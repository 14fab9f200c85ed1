//! The picture of two numbers: a shaded square for each pair of values. The figures that depend on
//! only one of them stand beside the rows and below the columns.
//!
//! Everything is placed in one CSS grid. Its first row has the headings, and its first column has
//! the names of the rows.

pub mod handout;

use super::figures::{Figures, Shared, bar, on_keys};
use crate::widgets::size::use_size;
use session::trade_offs::{FigureUnit, MeasuredFigure, Statistic};
use yew::prelude::*;

/// Below this width in CSS pixels, the first column has only numbers.
const NARROW_PX: f64 = 500.0;
/// Below this width of a square, the units move from the figures to their headings.
const TIGHT_PX: f64 = 60.0;
/// Below this width, the title also needs the room above the first column.
const TITLE_PX: f64 = 575.0;
/// Below this width or height of a square, its text is smaller. Container queries would do the
/// same, but double the time of each redraw's layout.
const CRAMPED_PX: (f64, f64) = (47.0, 35.0);
/// Below this width of a square, its text is smaller still.
const TINY_PX: f64 = 33.0;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub figures: Shared<Figures>,
    /// The labels of the settings of the columns and of the rows.
    pub labels: Vec<&'static str>,
}

struct Layout<'l> {
    figures: &'l Shared<Figures>,
    labels: &'l [&'static str],
    /// Number of squares in a row and in a column.
    size: [usize; 2],
    /// The sheet's columns that depend only on the first setting, and only on the second.
    along: [Vec<usize>; 2],
    is_narrow: bool,
    is_tight: bool,
}

#[component]
pub fn Grid(Props { figures, labels }: &Props) -> Html {
    let (root, sheet) = (use_node_ref(), &figures.sheet);
    let pixels = use_size(&root).0;
    let squares = use_node_ref();
    let room = use_size(&squares);
    let layout = Layout::new(figures, labels, pixels);
    let Layout { size: [width, height], is_narrow, is_tight, .. } = layout;
    let (beside, below) = (layout.along[1].len(), layout.along[0].len());
    let mut class = classes!("values-grid", is_narrow.then_some("narrow"));
    class.push(is_tight.then_some("tight"));
    class.push((pixels < TITLE_PX || width < 4).then_some("small"));
    let square = (room.0 / width as f64, room.1 / height as f64);
    class.push((square.0 <= CRAMPED_PX.0 || square.1 <= CRAMPED_PX.1).then_some("cramped"));
    class.push((square.0 <= TINY_PX).then_some("tiny"));
    let style = format!("--x:{width};--y:{height};--beside:{beside};--below:{below}");
    html! {
        <div {class} {style} ref={root}>
            { layout.heading() }{ layout.squares(squares) }{ layout.margin(1) }{ layout.margin(0) }
            if let Some(cell) = sheet.current_cell {
                <p class="hidden" data-test="all-figures">
                    { figures.describe(cell, &layout.full_name(cell)) }</p>
            }
        </div>
    }
}

/// Returns the style that places an element at a row and a column of the CSS grid.
fn area(row: usize, column: usize) -> String {
    format!("grid-area:{row}/{column}")
}

impl<'l> Layout<'l> {
    /// Lays out the grid for a width in CSS pixels.
    fn new(figures: &'l Shared<Figures>, labels: &'l [&'static str], pixels: f64) -> Layout<'l> {
        let (sheet, cells) = (&figures.sheet, &figures.sheet.cells);
        let width =
            cells.iter().take_while(|it| it.settings[1] == cells[0].settings[1]).count().max(1);
        let along = [0, 1].map(|axis| {
            let is_along = |at: &usize| {
                sheet.columns[*at].only_relevant_setting == Some(sheet.setting_names[axis])
            };
            (0..sheet.columns.len()).filter(is_along).collect::<Vec<_>>()
        });
        let (height, beside) = (cells.len() / width, along[1].len());
        let is_narrow = pixels < NARROW_PX;
        let others = if is_narrow { 24 + 42 * beside } else { 76 + 64 * beside };
        let is_tight = (pixels - others as f64) / (width as f64) < TIGHT_PX;
        Layout { figures, labels, size: [width, height], along, is_narrow, is_tight }
    }

    /// Returns the position of a cell along both settings.
    fn position(&self, cell: usize) -> [usize; 2] {
        [cell % self.size[0], cell / self.size[0]]
    }

    /// Returns the label of an axis. Of one such as "Promises (Q1)", only the symbol fits.
    fn symbol(&self, axis: usize) -> &'static str {
        let label = self.labels[axis];
        label.split(['(', ')']).nth(1).unwrap_or(label)
    }

    fn name(&self, cell: usize, axis: usize) -> String {
        let value = &self.figures.sheet.cells[cell].settings[axis].1;
        format!("{}\u{a0}=\u{a0}{value}", self.symbol(axis))
    }

    fn full_name(&self, cell: usize) -> String {
        format!("{}, {}", self.name(cell, 0), self.name(cell, 1))
    }

    /// Returns the label of a square: its own figure, and the first one of each margin.
    fn label(&self, cell: usize) -> String {
        let margins = self.along.iter().filter_map(|columns| columns.first().copied());
        let own = (0..self.figures.sheet.columns.len()).take(1);
        self.figures.describe_briefly(cell, &self.full_name(cell), own.chain(margins))
    }

    fn heading(&self) -> Html {
        let (figures, sheet) = (self.figures, &self.figures.sheet);
        let [x, y] = self.position(sheet.current_cell.unwrap_or(0));
        let distance = |cell| {
            let [other_x, other_y] = self.position(cell);
            x.abs_diff(other_x).pow(2) + y.abs_diff(other_y).pow(2)
        };
        let show_one = figures.nearest_failure(0, distance).and_then(|cell| {
            let place = format!(" at {}", self.full_name(cell));
            figures.show_one(cell, 0, if sheet.current_cell == Some(cell) { "" } else { &place })
        });
        html! {
            <div class="grid-title">
                <h2>{ for sheet.columns.first().map(|column| column.label) }</h2>
                { for show_one }
                <p>{ for sheet.picture.grid_boundary.as_ref().map(|(_, caption)| caption.clone()) }
                    </p>
            </div>
        }
    }

    /// Whether this column counts what a value survives, and the cell survives nothing.
    fn survives_none(&self, cell: usize, column: usize) -> bool {
        matches!(self.figures.sheet.columns[column].statistic, Statistic::PassingStreak(_))
            && self.figures.value(cell, column) == Some(0.0)
    }

    /// Whether the cell survives nothing by some count.
    fn is_frail(&self, cell: usize) -> bool {
        self.along.iter().flatten().any(|column| self.survives_none(cell, *column))
    }

    fn squares(&self, node: NodeRef) -> Html {
        let (figures, [width, height]) = (self.figures, self.size);
        let square = |cell: usize| {
            let (mark, share) = (figures.mark(cell), figures.share(cell, 0));
            let is_frail = self.is_frail(cell);
            let shade = match figures.reading(cell, 0) {
                Some(it) if it.is_final && it.value.is_none() => Some("missing"),
                _ if share > 0.0 => Some("shaded"),
                _ => is_frail.then_some("frail"),
            };
            let (click, drag) = (figures.clone(), figures.clone());
            let onpointerenter = move |event: PointerEvent| {
                if event.buttons() == 1 && event.pointer_type() == "mouse" {
                    drag.set(cell);
                }
            };
            html! {
                <button class={classes!(shade, mark.map(|it| it.0), figures.rough(cell, 0))}
                    role="radio"
                    aria-checked={(figures.sheet.current_cell == Some(cell)).to_string()}
                    aria-label={self.label(cell)} style={format!("--share:{share:.2}")}
                    tabindex={if cell == figures.asked() { "0" } else { "-1" }} data-test="value"
                    data-cell={cell.to_string()} {onpointerenter}
                    onclick={move |_: MouseEvent| click.set(cell)}>
                    <span>{ figures.written(cell, 0, MeasuredFigure::short_text) }</span>
                    <small>{ for mark.map(|it| it.1) }</small>
                    <span class="marks-of-needs">{ figures.badges(cell) }</span>
                </button>
            }
        };
        let cells = (0..height).rev().flat_map(|y| (0..width).map(move |x| y * width + x));
        html! {
            <div class="squares" role="radiogroup"
                aria-label={format!("Measure: {}", self.labels.join(" and "))}
                onkeydown={on_keys(figures, width, 1)} ref={node}>
                { for cells.map(square) }
                <svg viewBox={format!("0 0 {width} {height}")} preserveAspectRatio="none"
                    aria-hidden="true"><path d={self.boundary()} /></svg>
            </div>
        }
    }

    /// Returns the path between the squares that meet the picture's condition and the others.
    fn boundary(&self) -> String {
        let (sheet, [width, height]) = (&self.figures.sheet, self.size);
        let Some((is_inside, _)) = &sheet.picture.grid_boundary else { return String::new() };
        let mut path = String::new();
        for cell in 0..width * height {
            let [x, y] = self.position(cell);
            let [own, right, above] = [cell, cell + 1, cell + width]
                .map(|at| sheet.cells.get(at).map(|it| is_inside(&it.values)));
            if x + 1 < width && own != right {
                path += &format!("M{} {}v-1", x + 1, height - y);
            }
            if y + 1 < height && own != above {
                path += &format!("M{x} {}h1", height - y - 1);
            }
        }
        path
    }

    /// Returns the unit that a column's heading names instead of its figures, with its divisor.
    fn shared_unit(&self, column: usize) -> Option<(&'static str, f64)> {
        let is_long = |it: &MeasuredFigure| it.value.is_some_and(|ms| ms >= 1_000.0);
        match self.figures.sheet.columns[column].figure.unit {
            _ if !self.is_tight && !self.is_narrow => None,
            FigureUnit::Count(_, many) => Some((many, 1.0)),
            FigureUnit::Millis if self.figures.column(column).any(is_long) => Some(("s", 1_000.0)),
            FigureUnit::Millis => Some(("ms", 1.0)),
            _ => None,
        }
    }

    /// Draws the values of one setting and their figures: below the squares for the first setting,
    /// and beside them for the second. A screen reader finds the chosen square's after the grid.
    fn margin(&self, axis: usize) -> Html {
        let (figures, sheet, [width, height]) = (self.figures, &self.figures.sheet, self.size);
        let cell = |at: usize| if axis == 0 { at } else { at * width };
        let now = sheet.current_cell.map(|now| self.position(now)[axis]);
        // Line 0 has the values, and each further line a figure.
        let place = |line: usize, at: usize| match (axis, line) {
            (0, _) => area(height + 2 + line, at + 2),
            (_, 0) => area(height + 1 - at, 1),
            _ => area(height + 1 - at, width + 1 + line),
        };
        let is_short = self.is_narrow || self.is_tight && axis == 0;
        let value = |at: usize| {
            let text = &sheet.cells[cell(at)].settings[axis].1;
            html! {
                <span class={classes!("axis", (now == Some(at)).then_some("is-own"))}
                    style={place(0, at)} aria-hidden="true">
                    { if is_short { text.clone() } else { self.name(cell(at), axis) } }</span>
            }
        };
        // A narrow grid has the headings of the lower lines on the right.
        let corner = |row: usize| format!("{}/auto/-1", area(row, width + 2));
        let lower = |row: usize| if self.is_narrow { corner(row) } else { area(row, 1) };
        let line = |(index, column): (usize, &usize)| {
            let (column, line, unit) = (*column, index + 1, self.shared_unit(*column));
            let is_count = matches!(sheet.columns[column].statistic, Statistic::PassingStreak(_));
            let write = |it: &MeasuredFigure| match unit.zip(it.value) {
                Some(((_, divisor), value)) => FigureUnit::Number.short_text(Some(value / divisor)),
                None => it.short_text(),
            };
            let figure = |at: usize| {
                let class = classes!(
                    "figure",
                    (now == Some(at)).then_some("is-own"),
                    self.survives_none(cell(at), column).then_some("frail"),
                    figures.rough(cell(at), column),
                );
                html! {
                    <span {class} style={place(line, at)} aria-hidden="true">
                        <span>{ figures.written(cell(at), column, write) }</span>
                        if index == 0 && !is_count { { bar(figures.share(cell(at), column)) } }
                    </span>
                }
            };
            let row = height + 2 + line;
            let (heading, button) = match axis {
                0 if self.is_narrow => (lower(row), corner(height + 3 + self.along[0].len())),
                0 => (lower(row), corner(row)),
                _ => (area(1, width + 1 + line), corner(height + 2)),
            };
            let show_one = sheet.current_cell.and_then(|now| figures.show_one(now, column, ""));
            html! {
                <>
                    <b class={is_count.then_some("count")} style={heading} aria-hidden="true">
                        { sheet.columns[column].label }
                        <small>{ for unit.map(|(unit, _)| format!(" ({unit})")) }</small>
                    </b>
                    { for (0..self.size[axis]).map(figure) }
                    if sheet.columns[column].failure_demo.is_some() {
                        <span class="offer" style={button}>{ for show_one }</span>
                    }
                </>
            }
        };
        let label = if axis == 0 { lower(height + 2) } else { area(1, 1) };
        html! {
            <div class={if axis == 0 { "by-columns" } else { "by-rows" }}>
                { for (0..self.size[axis]).map(value) }
                if is_short {
                    <b class="axis" style={label} aria-hidden="true">{ self.symbol(axis) }</b>
                }
                { for self.along[axis].iter().enumerate().map(line) }
            </div>
        }
    }
}
