//! The grid as the table of a saved picture.

use super::Layout;
use crate::measure::all_values::figures::{Figures, Shared};
use session::charts::values::marked;
use view::handout::{Block, Cell, Table};

/// Returns the heading, the caption and the table. `labels` are those of the two settings.
pub fn blocks(figures: &Shared<Figures>, labels: &[&'static str]) -> [Block; 3] {
    let (sheet, layout) = (&figures.sheet, Layout::new(figures, labels, f64::INFINITY));
    let ([width, height], [below, beside]) = (layout.size, &layout.along);
    let (is_inside, caption) = sheet.picture.grid_boundary.clone().unzip();
    let heading = |column: &usize| Cell::heading(sheet.columns[*column].label);
    let figure = |cell: usize, column: usize| {
        let is_frail = layout.survives_none(cell, column);
        Cell::new(figures.text(cell, column)).with_class(is_frail.then_some("frail"))
    };
    let square = |cell: usize| {
        let shade = figures.share(cell, 0);
        let is_inside = is_inside.map(|is_inside| is_inside(&sheet.cells[cell].values));
        let own = Cell { shade, is_inside, is_bold: shade > 0.0, ..figure(cell, 0) };
        marked(figures, cell, own).with_class(layout.is_frail(cell).then_some("frail"))
    };
    let mut head = vec![Cell::default()];
    head.extend((0..width).map(|x| Cell::heading(layout.name(x, 0))));
    head.extend(beside.iter().map(heading));
    let mut rows = vec![head];
    for first in (0..height).rev().map(|y| y * width) {
        let mut row = vec![Cell::heading(layout.name(first, 1))];
        row.extend((first..first + width).map(square));
        row.extend(beside.iter().map(|column| figure(first, *column)));
        rows.push(row);
    }
    for column in below {
        let figures = (0..width).map(|x| figure(x, *column));
        rows.push([heading(column)].into_iter().chain(figures).collect());
    }
    let title = sheet.columns.first().map_or("", |column| column.label);
    [
        Block::Heading(title.to_string()),
        Block::Paragraph(caption.unwrap_or_default()),
        Block::Table(Table(rows)),
    ]
}
