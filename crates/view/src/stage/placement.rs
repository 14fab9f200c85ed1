//! Geometry for clicks and drags on a scene. Places the menu of a clicked node or message where it
//! hides the least. When the user draws a line to split the network, finds the nodes on each side.

use super::obstacles::distance;
use lesson::draw::{Capsule, Item, Point, Rect, Scene, Subject};
use sim::NodeId;
use sim::sorted::sort_by_key;

/// The gap between a menu and its subject, the node or message that was clicked.
const GAP: f64 = 8.0;
/// A menu may also be placed beside other nodes and messages within this distance of its subject.
const REACH: f64 = 200.0;
/// Maximum number of nodes and messages that yield candidate positions. The number of positions
/// grows with the square of this number.
const OBSTACLES_MAX: usize = 12;

/// Returns the nodes on the left and on the right of the infinite line from `a` to `b`, as seen
/// from `a` facing `b`.
pub fn sides_of_line(scene: &Scene, a: Point, b: Point) -> (Vec<NodeId>, Vec<NodeId>) {
    let (mut left, mut right) = (Vec::new(), Vec::new());
    for item in &scene.items {
        let Some(Subject::Node(node)) = item.click_target else { continue };
        let at = item.bounds.center();
        let turn = (b.x - a.x) * (at.y - a.y) - (b.y - a.y) * (at.x - a.x);
        if turn <= 0.0 { &mut left } else { &mut right }.push(node);
    }
    sort_by_key(&mut left, |node| *node);
    sort_by_key(&mut right, |node| *node);
    (left, right)
}

/// Chooses a size and a position for the context menu of `subject`. Returns the index into `sizes`
/// and the top left corner.
///
/// The menu is inside `frame`. Above all, it avoids covering the subject, and next the other nodes.
/// After that, it should be near the subject, cover little else and have few rows.
pub fn menu_position(
    scene: &Scene,
    subject: Rect,
    sizes: &[(f64, f64)],
    frame: Rect,
) -> (usize, Point) {
    let center = subject.center();
    let is_node = |item: &&Item| matches!(item.click_target, Some(Subject::Node(_)));
    let nodes = scene.items.iter().filter(is_node).map(|item| item.bounds);
    let messages: Vec<Rect> = scene.visible_capsules().map(Capsule::bounds).collect();
    let nearby = nodes.chain(messages.iter().copied()).filter(|it| distance(*it, subject) < REACH);
    let obstacles: Vec<Rect> = [subject].into_iter().chain(nearby).take(OBSTACLES_MAX).collect();
    let mut best = (f64::INFINITY, 0, frame.at(0.0, 0.0));
    for (index, &(width, height)) in sizes.iter().enumerate() {
        let columns = obstacles.iter().flat_map(|it| [it.right() + GAP, it.x - width - GAP]);
        let rows = obstacles.iter().flat_map(|it| [it.bottom() + GAP, it.y - height - GAP]);
        for x in columns.chain([center.x - width / 2.0]) {
            let x = x.min(frame.right() - width - 4.0).max(frame.x + 4.0);
            for y in rows.clone().chain([center.y - height / 2.0, frame.y, frame.bottom()]) {
                let y = y.min(frame.bottom() - height - 4.0).max(frame.y + 4.0);
                let cost = cost(scene, &messages, subject, Rect::new(x, y, width, height));
                if cost < best.0 {
                    best = (cost, index, Point::new(x, y));
                }
            }
        }
    }
    (best.1, best.2)
}

/// Returns the penalty for placing a menu at `menu`. Covering an ordinary item, such as a panel,
/// costs 1 per unit of area. The other weights are relative to that.
fn cost(scene: &Scene, messages: &[Rect], subject: Rect, menu: Rect) -> f64 {
    let covered = |item: &Item| match (item.bounds.overlap_area(menu), item.click_target) {
        // With the constant 40,000, even a thin strip of a node costs more than a whole panel.
        (area, Some(Subject::Node(_))) if area > 0.0 => 40_000.0 + 10.0 * area,
        _ if item.is_backdrop => 0.0,
        (area, _) => area,
    };
    1_000.0 * subject.overlap_area(menu)
        + scene.items.iter().map(covered).sum::<f64>()
        + 5.0 * messages.iter().map(|message| message.overlap_area(menu)).sum::<f64>()
        + 200.0 * distance(menu, subject)
        + 8.0 * menu.center().distance(subject.center())
        + 100.0 * menu.height
}

#[cfg(test)]
mod tests {
    use super::*;
    use lesson::draw::Room;

    const SUBJECT: Rect = Rect::new(400.0, 160.0, 220.0, 120.0);
    /// The sizes of a menu in one row and in four rows.
    const SIZES: [(f64, f64); 2] = [(330.0, 38.0), (190.0, 128.0)];

    /// Returns the menu of the middle one of three stacked nodes, which have `others` around them.
    fn menu_among(others: &[Item]) -> Rect {
        let mut scene = Scene::new(Room::Wide);
        for (id, y) in (0..).zip([20.0, SUBJECT.y, 300.0]) {
            scene.add(Item::new("node", Rect { y, ..SUBJECT }).node(NodeId(id)));
        }
        scene.items.extend_from_slice(others);
        let (index, at) = menu_position(&scene, SUBJECT, &SIZES, Room::Wide.area());
        let menu = Rect::new(at.x, at.y, SIZES[index].0, SIZES[index].1);
        let mut nodes = scene.items.iter().filter(|item| item.click_target.is_some());
        assert!(nodes.all(|node| !node.bounds.overlaps(menu)), "{menu:?}");
        assert!(Room::Wide.area().contains(menu) && distance(menu, SUBJECT) < 2.0 * GAP);
        menu
    }

    fn column(x: f64, width: f64) -> Item {
        Item::new("column", Rect::new(x, 0.0, width, 440.0))
    }

    #[test]
    fn a_menu_keeps_one_row_where_there_is_room() {
        assert_eq!(menu_among(&[]).height, SIZES[0].1);
    }

    #[test]
    fn a_menu_covers_a_panel_rather_than_a_node() {
        let menu = menu_among(&[column(0.0, 390.0).node(NodeId(3)), column(630.0, 410.0)]);
        assert!(menu.x >= SUBJECT.right());
    }

    #[test]
    fn a_menu_wraps_to_fit_between_nodes() {
        let walls = [column(0.0, 190.0).node(NodeId(3)), column(700.0, 340.0).node(NodeId(4))];
        assert_eq!(menu_among(&walls).width, SIZES[1].0);
    }
}
