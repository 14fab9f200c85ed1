//! The curves as the drawing of a saved picture, with the parts that are HTML on the page.

use super::{AXIS_PX, HEADING_PX, Layout, group, text};
use crate::measure::all_values::figures::Figures;
use view::handout::{Handout, badge};
use view::{Anchor, Drawing, Point};

/// The height of a curve without its heading.
const CURVE_PX: f64 = 116.0;

/// `label` is the name of the setting.
pub fn drawing(figures: &Figures, label: &str) -> Drawing {
    let columns = figures.sheet.columns.len();
    let (width, height) = (Handout::WIDTH, columns as f64 * (HEADING_PX + CURVE_PX) + AXIS_PX);
    let layout = Layout::new(figures, (width, height));
    let mut shapes = layout.shapes(label);
    for (column, declared) in figures.sheet.columns.iter().enumerate() {
        let (title, at) = (declared.label, layout.band * column as f64);
        let title = format!("{title}{}", layout.noun(column));
        let title = text("heading", Anchor::Start, (0.0, at + HEADING_PX / 2.0), &title);
        shapes.push(group(format!("hue-{column}"), vec![title]));
    }
    for (cell, x) in layout.xs.iter().enumerate() {
        let at = |place: usize| Point::new(x + 16.0 * place as f64, layout.track - 19.0);
        shapes.extend(figures.needs(cell).enumerate().map(|(place, need)| badge(need, at(place))));
    }
    Drawing { width, height, shapes: vec![group("values-curves", shapes)], ..Drawing::default() }
}
