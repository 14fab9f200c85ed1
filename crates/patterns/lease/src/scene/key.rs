//! Draws the lease as a door key. The head of the key shows the lease's fencing token, and a ring
//! around the head counts down the remaining time.

use lesson::draw::{Color, Dash, Item, Point, Rect, Shape};

const LONG: &str = "M19-6H66V16H57V6H50V13H42V6H19A20 20 0 1 1 19-6z";
const SHORT: &str = "M19-6H50V15H42V6H19A20 20 0 1 1 19-6z";

/// The state of the lease, as a key shows it.
#[derive(Copy, Clone, Debug, PartialEq)]
pub(super) enum Key {
    Missing,
    /// Held by no node. The key is drawn at the coordinator, ready to be granted.
    Free,
    /// Held by a node. `share` is the fraction of the lease's time that is left, from 0 to 1.
    Held {
        token: u32,
        share: f64,
    },
    Expired {
        token: u32,
    },
}

impl Key {
    /// Draws the key with its bow (its head) on `center`. A small key has a shorter shaft.
    pub(super) fn item(self, center: Point, scale: f64, color: Color) -> Item {
        let outline = Shape::path(center, if scale < 0.7 { SHORT } else { LONG }).scaled(scale);
        let bounds = Rect::around(center, 60.0 * scale, 60.0 * scale);
        let number = |token: u32| {
            Shape::centered_label(center, token.to_string(), 18.0).fit_text(27.0 * scale)
        };
        let item = match self {
            Key::Missing => Item::new("no-key", bounds)
                .shape(outline.stroke(Color::ThinLine, 1.5).dash(Dash::Dashed)),
            Key::Free => Item::new("free-key", bounds).shapes([
                outline.fill(Color::GOLD),
                Shape::circle(center, 8.0 * scale).fill(Color::Panel),
            ]),
            Key::Expired { token } => Item::new(format!("expired-{token}"), bounds).shapes([
                outline.tinted(Color::Bad).dash(Dash::Dashed),
                number(token).fill(Color::Bad),
            ]),
            Key::Held { token, share } => {
                let (radius, width) = (27.0 * scale, 5.0 * scale);
                let ring = Shape::circle(center, radius).hollow();
                let left = Shape::arc(center, radius, (360.0 * (1.0 - share), 360.0));
                Item::new(format!("key-{token}"), bounds).shapes([
                    ring.stroke(Color::METAL, width),
                    left.stroke(color, width),
                    outline.fill(Color::GOLD),
                    Shape::circle(center, (15.0 * scale).max(10.0)).flat_fill(Color::Panel),
                    number(token),
                ])
            }
        };
        // Mark the key as a backdrop, which other items may overlap. The node's status text can
        // then use the empty corner of the key's bounds, below the shaft.
        item.into_backdrop()
    }
}
