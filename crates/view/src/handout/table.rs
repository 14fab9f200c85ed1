//! Draws a table of a handout. Texts wrap between words, and the table grows if that is not enough.

use super::layout::{Font, badge, rect};
use crate::shapes::{Anchor, Drawing, Group, Point, Shape};

/// The space between the edge of a cell and its content.
const PADDING: f64 = 8.0;
const BAR_HEIGHT: f64 = 5.0;
const BADGE_WIDTH: f64 = 18.0;
/// A text up to this width stays on one line.
const UNBROKEN_WIDTH: f64 = 84.0;
/// A text that is wider than this wraps before the table grows, even within a word.
const WORD_WIDTH_MAX: f64 = 220.0;
/// Number of the darkest shade in `style.css`.
const SHADES: f64 = 6.0;

/// Rows of equal length. The first has the headings of the columns.
#[derive(Default)]
pub struct Table(pub Vec<Vec<Cell>>);

#[derive(Clone, Default)]
pub struct Cell {
    pub text: String,
    pub is_bold: bool,
    /// A word in small print below the text, such as "Now".
    pub remark: &'static str,
    /// Its classes in `style.css`: `is-now`, `was`, `frail`, `tone-…` and `hue-…`.
    pub classes: Vec<String>,
    /// The length of a bar below the text, from 0 to 1.
    pub bar: Option<f64>,
    /// The strength of its red background, from 0 to 1.
    pub shade: f64,
    /// The indexes of its [badges](badge).
    pub badges: Vec<usize>,
    /// In a grid, whether it meets the condition. A line separates those that do from the others.
    pub is_inside: Option<bool>,
}

impl Cell {
    pub fn new(text: impl Into<String>) -> Cell {
        Cell { text: text.into(), ..Cell::default() }
    }

    pub fn heading(text: impl Into<String>) -> Cell {
        Cell { is_bold: true, ..Cell::new(text) }
    }

    pub fn with_class(mut self, class: Option<impl Into<String>>) -> Cell {
        self.classes.extend(class.map(Into::into));
        self
    }

    fn font(&self) -> Font {
        if self.is_bold { Font::STRONG } else { Font::BODY }
    }

    /// Returns the width beside the text.
    fn margins(&self) -> f64 {
        2.0 * PADDING + self.badges.len() as f64 * BADGE_WIDTH
    }

    /// Returns its width with as many lines as possible, and with one.
    fn widths(&self) -> [f64; 2] {
        let whole = self.font().width(&self.text);
        let words = self.text.split(' ').map(|word| self.font().width(word));
        let least = words.fold(whole.min(UNBROKEN_WIDTH), f64::max).min(WORD_WIDTH_MAX);
        [least, whole]
            .map(|it| it.max(Font::SMALL.width(self.remark)).ceil() + self.margins() + 1.0)
    }

    /// Draws the content from the origin, and returns its height.
    fn content(&self, width: f64) -> (Vec<Shape>, f64) {
        let (mut shapes, inner) = (Vec::new(), width - self.margins());
        let below = |y| (Point::new(PADDING, y), Anchor::Start);
        let mut y = self.font().write(&mut shapes, &self.text, below(PADDING - 2.0), inner);
        if let Some(share) = self.bar {
            let size = (share * (width - 2.0 * PADDING), BAR_HEIGHT);
            shapes.push(rect(Point::new(PADDING, y + 1.0), size, 2.0, "handout-bar".into()));
            y += BAR_HEIGHT + 2.0;
        }
        y = Font::SMALL.write(&mut shapes, self.remark, below(y), inner);
        for (place, index) in self.badges.iter().rev().enumerate() {
            shapes.push(badge(*index, Point::new(width - 14.0 - place as f64 * BADGE_WIDTH, 15.0)));
        }
        (shapes, y + PADDING - 2.0)
    }

    fn draw(&self, at: Point, (width, height): (f64, f64)) -> Shape {
        let class = format!("handout-cell shade-{}", (self.shade * SHADES).ceil());
        let mut shapes = vec![rect(Point::new(1.5, 1.5), (width - 3.0, height - 3.0), 4.0, class)];
        shapes.extend(self.content(width).0);
        Shape::Group(Group { at, class: self.classes.join(" ").into(), shapes, ..Group::default() })
    }
}

impl Table {
    /// Returns the least and the natural width of each column.
    fn columns(&self) -> Vec<[f64; 2]> {
        let widest = |column: usize| {
            let all = self.0.iter().filter_map(|row| Some(row.get(column)?.widths()));
            all.fold([0.0_f64; 2], |most, it| [most[0].max(it[0]), most[1].max(it[1])])
        };
        (0..self.0.first().map_or(0, Vec::len)).map(widest).collect()
    }

    pub(super) fn least_width(&self) -> f64 {
        self.columns().iter().map(|it| it[0]).sum()
    }

    /// Divides `width` among the columns. It first goes to those whose texts would wrap.
    fn widths(&self, width: f64) -> Vec<f64> {
        let columns = self.columns();
        let [least, natural] = [0, 1].map(|at| columns.iter().map(|it| it[at]).sum::<f64>());
        let of_column = |[own_least, own_natural]: &[f64; 2]| {
            if natural <= width {
                own_natural + (width - natural) / columns.len() as f64
            } else {
                own_least + (own_natural - own_least) * (width - least) / (natural - least)
            }
        };
        columns.iter().map(of_column).collect()
    }

    /// Draws the table at a `width` that is not below its least.
    pub(super) fn draw(&self, width: f64) -> Drawing {
        let (widths, mut shapes, mut lines) = (self.widths(width), Vec::new(), Vec::new());
        let mut at = Point::default();
        for (index, row) in self.0.iter().enumerate() {
            let heights = row.iter().zip(&widths).map(|(cell, width)| cell.content(*width).1);
            let (height, mut cells) = (heights.fold(0.0, f64::max), Vec::new());
            for (column, (cell, width)) in row.iter().zip(&widths).enumerate() {
                cells.push(cell.draw(at, (*width, height)));
                let corner = Point::new(at.x + width, at.y + height);
                let under = self.0.get(index + 1).and_then(|next| next.get(column));
                for (other, from) in [
                    (row.get(column + 1), Point::new(corner.x, at.y)),
                    (under, Point::new(at.x, corner.y)),
                ] {
                    let sides = cell.is_inside.zip(other.and_then(|it| it.is_inside));
                    if sides.is_some_and(|(own, other)| own != other) {
                        lines.push(Shape::line(from, corner, "handout-boundary"));
                    }
                }
                at.x = corner.x;
            }
            let class = if index == 0 { "handout-head" } else { "handout-row" }.into();
            shapes.push(Shape::Group(Group { class, shapes: cells, ..Group::default() }));
            at = Point::new(0.0, at.y + height);
        }
        shapes.append(&mut lines);
        Drawing { width, height: at.y, shapes, ..Drawing::default() }
    }
}
