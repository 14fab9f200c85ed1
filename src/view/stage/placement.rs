//! Places the menu of a clicked node or message in a scene, where it covers the least. Also finds
//! the nodes on each side of the line that the user draws across a scene to split the network.

use crate::draw::{Point, Rect, Scene, Subject};
use crate::sim::NodeId;
use crate::sim::sorted::sort_by_key;

/// The gap between a menu and its subject.
const GAP: f64 = 8.0;

/// Returns the nodes on the left and on the right of the infinite line from `a` to `b`, as seen
/// from `a` facing `b`.
pub fn sides_of_line(scene: &Scene, a: Point, b: Point) -> (Vec<NodeId>, Vec<NodeId>) {
    let (mut left, mut right) = (Vec::new(), Vec::new());
    for item in &scene.items {
        let Some(Subject::Node(node)) = item.subject else { continue };
        let at = item.bounds.center();
        let turn = (b.x - a.x) * (at.y - a.y) - (b.y - a.y) * (at.x - a.x);
        if turn <= 0.0 { &mut left } else { &mut right }.push(node);
    }
    sort_by_key(&mut left, |node| *node);
    sort_by_key(&mut right, |node| *node);
    (left, right)
}

/// Returns the top left corner for the context menu of `subject`: inside `frame`, clear of the
/// subject, near it, and covering as little else as possible.
pub fn menu_position(scene: &Scene, subject: Rect, size: (f64, f64), frame: Rect) -> Point {
    let (width, height) = size;
    let center = subject.center();
    let columns = [center.x - width / 2.0, subject.right() + GAP, subject.x - width - GAP];
    let (above, below) = (subject.y - height - GAP, subject.bottom() + GAP);
    let rows = [below, above, center.y - height / 2.0, frame.y, frame.bottom()];
    let inside = |x: f64, y: f64| {
        let x = x.min(frame.right() - width - 4.0).max(frame.x + 4.0);
        Rect::new(x, y.min(frame.bottom() - height - 4.0).max(frame.y + 4.0), width, height)
    };
    let cost = |menu: &Rect| {
        let solid = scene.items.iter().filter(|item| !item.is_backdrop);
        let covered: f64 = solid.map(|item| item.bounds.overlap(*menu)).sum();
        1_000.0 * subject.overlap(*menu) + covered + 8.0 * menu.center().distance(center)
    };
    let candidates = columns.into_iter().flat_map(|x| rows.map(|y| inside(x, y)));
    candidates.min_by(|a, b| cost(a).total_cmp(&cost(b))).unwrap_or_default().at(0.0, 0.0)
}
