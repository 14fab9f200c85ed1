//! Draws shopping carts with their numbers, singly or in rows, and as small tags where space is
//! short. A flame marks the hot (most requested) cart. The large cart on the shopper's phone is in
//! `shopper.rs`.

use crate::engine::placement::Key;
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{Color, Dash, Item, Point, Rect, Shape};

#[derive(Copy, Clone, PartialEq, Eq)]
pub(super) enum Style {
    Plain,
    /// The cart that the story is about, or one that has moved.
    Filled,
    /// A cart that is on its way, or missing.
    Dashed,
}

#[derive(Copy, Clone, PartialEq, Eq)]
pub(super) enum Size {
    Full,
    Tag,
}

#[derive(Copy, Clone)]
pub(super) struct Cart {
    pub(super) key: Key,
    pub(super) color: Color,
    pub(super) style: Style,
}

impl Cart {
    /// Returns the width and height of the cart.
    pub(super) fn extent(self, size: Size) -> (f64, f64) {
        let digits = text::width(&self.key.max(10).to_string(), MIN_FONT_SIZE);
        match size {
            Size::Full => (digits + 17.0, 32.0),
            Size::Tag => (digits + 5.0, 17.0),
        }
    }

    pub(super) fn item(self, center: Point, size: Size) -> Item {
        let Cart { key, color, style } = self;
        let (width, height) = self.extent(size);
        let frame = Rect::around(center, width, height);
        let paint = |shape: Shape| match style {
            Style::Plain => shape.tinted(color),
            Style::Filled => shape.tinted(color).fill(color),
            Style::Dashed => shape.tinted(color).fill(Color::Panel).dash(Dash::Dashed),
        };
        let ink = if style == Style::Filled { Color::TextOnFill } else { color };
        let label = |at| Shape::centered_label(at, key.to_string(), MIN_FONT_SIZE).fill(ink);
        if size == Size::Tag {
            let tag = paint(Shape::rect(frame, 4.0).stroke(color, 1.1));
            return Item::new(format!("tag-{key}"), frame).shapes([tag, label(center)]);
        }
        // Give the basket's path relative to the frame. When the cart moves in an animation, the
        // basket then moves together with its number.
        let right = width.round() as u32;
        let basket = format!("M4 4H{}l-3 20H7z", right - 1);
        let wheel = |x| Shape::circle(frame.at(x, 29.0), 2.4).flat_fill(color);
        Item::new(format!("cart-{key}"), frame).shapes([
            paint(Shape::path(frame.at(0.0, 0.0), basket)),
            Shape::path(frame.at(0.0, 0.0), "M0 0h3l1 4").stroke(color, 1.5),
            wheel(11.0),
            wheel(width - 8.0),
            label(center.offset(1.5, -2.0)),
        ])
    }
}

/// Arranges `carts` in rows within `area`, in the first of `sizes` that fits, if any.
pub(super) fn arrange_in_grid(carts: &[Cart], sizes: &[Size], area: Rect) -> Option<Vec<Item>> {
    sizes.iter().find_map(|&size| {
        let (width, height) = carts.iter().max_by_key(|cart| cart.key)?.extent(size);
        let (across, down) = (width + if size == Size::Tag { 1.5 } else { 0.0 }, height + 2.0);
        let columns = (area.width / across) as usize;
        let rows = carts.len().div_ceil(columns.max(1));
        if columns == 0 || rows as f64 * down > area.height + 2.0 {
            return None;
        }
        let across = area.width / columns as f64;
        let top = (area.height - rows as f64 * down) / 2.0;
        let place = |(index, cart): (usize, &Cart)| {
            let (column, row) = ((index % columns) as f64 + 0.5, (index / columns) as f64 + 0.5);
            cart.item(area.at(column * across, top + row * down), size)
        };
        Some(carts.iter().enumerate().map(place).collect())
    })
}

/// Returns the flame that marks the hot cart.
pub(super) fn flame(center: Point) -> Item {
    const OUTLINE: &str = "M0 9c-9 0-10-9-5-14 1 3 2 3 3 3-1-5 1-9 5-11 0 6 6 8 6 14 0 5-4 8-9 8z";
    let flame = Shape::path(center.offset(0.0, 2.0), OUTLINE).fill(Color::GOLD);
    Item::new("flame", Rect::around(center, 18.0, 24.0)).shape(flame).into_backdrop()
}
