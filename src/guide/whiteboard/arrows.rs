//! Draws the whiteboard's arrows as straight lines, and places their labels.

use super::drawing::{SMALL_TEXT, STACK};
use super::grid::{Cell, Grid};
use super::{Arrow, Flow, Kind, Node, Whiteboard};
use lesson::draw::{Anchor, Color, Dash, Point, Shape, Sign};

const LINE_HEIGHT: f64 = 14.5;

fn color(arrow: &Arrow, unmarked: Color) -> Color {
    match arrow.flow {
        Flow::Fails => Color::Bad,
        _ if arrow.is_marked => Color::Request,
        _ => unmarked,
    }
}

/// Returns the point at which the line toward `other` leaves `node`.
fn exit(node: &Node, other: &Node, grid: &Grid) -> Point {
    let frame = grid.frame(node.cell);
    let from = frame.center();
    let to = grid.frame(other.cell).center();
    let stack = if node.kind == Kind::Cluster { STACK } else { 0.0 };
    let across = frame.width / 2.0 + 3.0 + if to.x > from.x { stack } else { 0.0 };
    let down = frame.height / 2.0 + 5.0 + if to.y < from.y { stack } else { 0.0 };
    from.toward(to, f64::min(across / (to.x - from.x).abs(), down / (to.y - from.y).abs()))
}

/// Returns the two ends of an arrow's line.
pub(super) fn span(board: &Whiteboard, arrow: &Arrow, grid: &Grid) -> [Point; 2] {
    let [from, to] = board.ends(arrow);
    [exit(from, to, grid), exit(to, from, grid)]
}

/// Returns an arrow's line with its heads, or with a cross if it fails.
pub(super) fn line(board: &Whiteboard, arrow: &Arrow, grid: &Grid) -> Vec<Shape> {
    let [tail, tip] = span(board, arrow, grid);
    let width = if arrow.is_marked { 2.4 } else { 1.6 };
    let stroke =
        |points: &[Point]| Shape::line(points).stroke(color(arrow, Color::MutedText), width);
    let shaft = stroke(&[tail, tip]);
    match arrow.flow {
        Flow::OneWay => vec![shaft, stroke(&head(tail, tip))],
        Flow::BothWays => vec![shaft, stroke(&head(tail, tip)), stroke(&head(tip, tail))],
        Flow::Fails => {
            let end = head_base(tail, tip);
            let shaft = Shape::line(&[tail, end]).stroke(Color::Bad, 0.75 * width);
            vec![shaft.dash(Dash::Dashed), Sign::Cross.shape(end, Color::Bad, 1.0)]
        }
    }
}

fn head_base(tail: Point, tip: Point) -> Point {
    tip.toward(tail, 7.5 / tip.distance(tail))
}

fn head(tail: Point, tip: Point) -> [Point; 3] {
    let base = head_base(tail, tip);
    let dx = 0.62 * (tip.y - base.y);
    let dy = 0.62 * (base.x - tip.x);
    [base.offset(dx, dy), tip, base.offset(-dx, -dy)]
}

/// Returns the lines of an arrow's label.
pub(super) fn label(board: &Whiteboard, arrow: &Arrow, grid: &Grid) -> Vec<Shape> {
    let [from, to] = board.ends(arrow).map(|node| node.cell);
    let middle = grid.frame(from).center().toward(grid.frame(to).center(), 0.5);
    let height = LINE_HEIGHT * arrow.label.len() as f64;
    let (center, anchor) = if from.row.abs_diff(to.row) != 1 {
        (middle, Anchor::Middle)
    } else if from.column == to.column {
        let [tail, tip] = span(board, arrow, grid);
        (tail.toward(tip, 0.5).offset(10.0, 0.0), Anchor::Start)
    } else if let Some(cell) = empty_corner(board, from, to) {
        beside(middle, grid.frame(cell).center(), height)
    } else {
        (middle, Anchor::Middle)
    };
    // A level arrow runs between the lines of its label.
    let (top, step) = if from.row == to.row {
        (-14.0, 27.0)
    } else {
        ((LINE_HEIGHT - height) / 2.0, LINE_HEIGHT)
    };
    let line = |(at, text): (usize, &&str)| {
        let shape =
            Shape::centered_label(center.offset(0.0, top + step * at as f64), *text, SMALL_TEXT);
        shape.anchor(anchor).fill(color(arrow, Color::Ink))
    };
    arrow.label.iter().enumerate().map(line).collect()
}

/// Returns a cell beside a slanted arrow that stays empty. An outer row has fewer arrows, so it is
/// preferred.
fn empty_corner(board: &Whiteboard, from: Cell, to: Cell) -> Option<Cell> {
    let corners = [Cell { row: to.row, ..from }, Cell { row: from.row, ..to }];
    let empty = corners.into_iter().filter(|cell| !board.final_cells.contains(cell));
    empty.min_by_key(|cell| cell.row == 1)
}

/// Places a label of this height next to `middle`, on the side of `space`.
fn beside(middle: Point, space: Point, height: f64) -> (Point, Anchor) {
    let dy = (height / 2.0 + 1.0).copysign(space.y - middle.y);
    if space.x > middle.x {
        (middle.offset(10.0, dy), Anchor::Start)
    } else {
        (middle.offset(-10.0, dy), Anchor::End)
    }
}
