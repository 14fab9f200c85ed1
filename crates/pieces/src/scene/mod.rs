//! Parts of a scene: connections with their messages, tiles that fit their own text, grids and
//! panels. A pattern chooses their positions.

mod connection;
mod grid;
mod parcel;
mod tile;

pub use connection::{Connection, merge};
pub use grid::Grid;
pub use parcel::{missing_parcel, parcel};
pub use tile::{Icon, Tile};

use lesson::Shot;
use lesson::draw::{Color, Dash, Item, Rect, Room, Shape, things};
use sim::{NodeId, Protocol, Status};

/// Returns an empty panel with a title, and the area below that title. The border is thin if it is
/// [`Color::ThinLine`].
pub fn panel(key: &str, frame: Rect, room: Room, title: &str, border: Color) -> (Item, Rect) {
    let (top, bottom) = if room == Room::Narrow { (26.0, 3.0) } else { (36.0, 10.0) };
    let body = frame.sub_rect(12.0, top, frame.width - 24.0, frame.height - top - bottom);
    (things::titled_panel(key, frame, title, border), body)
}

/// Returns the outline of a node, dashed and colored while the node is not running.
pub fn casing(shape: Shape, status: Status) -> Shape {
    match things::outage_label(status) {
        Some((_, color, _)) => shape.tinted(color).dash(Dash::Dashed),
        None => shape,
    }
}

/// Returns a sentence for each of `nodes` that is not running, to append to a scene's summary:
/// " Cache: crashed."
pub fn outages<P: Protocol>(shot: &Shot<'_, P>, nodes: impl IntoIterator<Item = NodeId>) -> String {
    let sentence = |node: NodeId| {
        let (word, ..) = things::outage_label(shot.status(node))?;
        Some(format!(" {}: {word}.", shot.trace.name(node)))
    };
    nodes.into_iter().filter_map(sentence).collect()
}
