//! Draws a stock as a pile of crates, with the legend "1 crate = … items". A pile has a maximum
//! number of crates, so a larger stock puts more items in each crate. If a record shows more items
//! than really exist, the excess is drawn as dashed outlines.

use super::SceneContext;
use super::labels::caption;
use lesson::draw::{Color, Dash, Item, Point, Rect, Shape};
use lesson::kit::words::pluralize;

/// Maximum number of crates in one pile.
const CAPACITY: u64 = 20;

/// Returns the smallest round number of items per crate that lets every amount fit into one pile. A
/// pile must also hold 1.5 times the opening stock. Round numbers are 1, 2, 5, 10, 20 and so on.
pub(super) fn items_per_crate(opening: i64, amounts: impl Iterator<Item = i64>) -> i64 {
    let most = amounts.chain([opening * 3 / 2]).map(i64::unsigned_abs).max().unwrap_or(0);
    let mut units = (0..18).flat_map(|power| [1, 2, 5].map(|digit| digit * 10_i64.pow(power)));
    units.find(|unit| unit.unsigned_abs() >= most.div_ceil(CAPACITY)).unwrap_or(i64::MAX)
}

/// A pile of crates that fills its rows from the bottom left.
pub(super) struct Pile {
    /// The bottom left corner.
    pub(crate) corner: Point,
    /// The distance from one crate to the next.
    pub(crate) pitch: f64,
    pub(crate) columns: u32,
    /// Number of items per crate.
    pub(crate) unit: i64,
}

impl Pile {
    /// Draws a pile. `items` is the recorded stock, and `existing` is the real stock. The excess is
    /// drawn as dashed red outlines. A partly full crate is drawn shorter.
    pub(crate) fn item(&self, items: i64, existing: i64) -> Item {
        let in_crates = |items: i64| (items as f64 / self.unit as f64).min(CAPACITY as f64);
        let (all, real) = (in_crates(items), in_crates(existing.clamp(0, items.max(0))));
        let mut pile = Item::new("crates", Rect::around(self.corner, 0.0, 0.0)).into_backdrop();
        for index in (0_u32..).take_while(|index| f64::from(*index) < all) {
            let (column, row) = (f64::from(index % self.columns), f64::from(index / self.columns));
            let foot = self.corner.offset(column * self.pitch, -row * self.pitch);
            let size = self.pitch - 1.5;
            let frame = |level: f64| {
                let height = ((level - f64::from(index)).min(1.0) * size).max(2.0);
                Rect::new(foot.x, foot.y - height, size, height)
            };
            if real < all && real < f64::from(index + 1) {
                let outline = Shape::rect(frame(all), 2.0).tinted(Color::Bad);
                let outline = outline.stroke(Color::Bad, 1.3).dash(Dash::Dashed);
                let missing = Item::new(format!("missing-{index}"), frame(all));
                pile = pile.child(missing.shape(outline).into_backdrop());
            }
            if real > f64::from(index) {
                let item = Item::new(format!("crate-{index}"), frame(real));
                pile = pile.child(item.shapes(crate_shapes(frame(real))).into_backdrop());
            }
        }
        pile
    }
}

/// Returns one crate with its tape.
pub(super) fn crate_shapes(frame: Rect) -> [Shape; 2] {
    let tape = frame.sub_rect(frame.width / 2.0 - 1.1, 0.0, 2.2, frame.height * 0.4);
    [
        Shape::rect(frame, 2.0).fill(Color::WOOD).stroke(Color::Ink, 1.1),
        Shape::rect(tape, 0.0).flat_fill(Color::Ink),
    ]
}

/// Returns the legend that gives the items per crate, if the warehouses show crates.
pub(super) fn legend(ctx: &SceneContext<'_>) -> Option<Item> {
    let stage = ctx.layout.stage;
    let label = format!("= {}", pluralize(ctx.items_per_crate.unsigned_abs(), "item"));
    let label = if label.len() > 16 { "= many items" } else { &label };
    let label = &format!("1 crate {label}");
    let text = caption(stage.at(stage.width / 2.0 + 10.0, 10.0), label);
    let bounds = text.as_text()?.bounds();
    let icon = Rect::new(bounds.x - 20.0, stage.y + 3.0, 14.0, 14.0);
    let legend = Item::new("legend", bounds.union(icon)).shapes(crate_shapes(icon)).shape(text);
    ctx.layout.is_large().then_some(legend)
}
