//! Draws the whiteboard's boxes and zones. The current sentence's parts are blue, its problems are
//! red, and the boxes of later sentences are faint outlines.

use super::grid::Grid;
use super::{Kind, Node, Whiteboard, Zone, arrows};
use lesson::draw::things::{Mood, Outfit, person};
use lesson::draw::{Anchor, Color, Dash, Geometry, Point, Rect, Shape, Sign};
use view::format_length;

/// The font size of notes and labels.
pub(super) const SMALL_TEXT: f64 = 13.0;
/// Distance by which a cluster's rear drum sticks out, upward and to the right.
pub(super) const STACK: f64 = 7.0;

/// Returns all shapes, back to front.
pub(super) fn shapes(board: &Whiteboard, grid: &Grid) -> Vec<Shape> {
    // Nodes keep their order, so the cells after theirs are still empty.
    let coming = board.final_cells.iter().skip(board.nodes.len());
    let mut all: Vec<Shape> =
        coming.map(|cell| outline(grid.frame(*cell), Color::ThinLine, 0.8)).collect();
    all.extend(board.zones.iter().flat_map(|it| zone(it, grid)));
    all.extend(board.nodes.iter().flat_map(|it| node(it, grid)));
    all.extend(board.arrows.iter().flat_map(|it| arrows::line(board, it, grid)));
    if !grid.is_upright {
        let labels = board.arrows.iter().flat_map(|it| arrows::label(board, it, grid));
        all.extend(labels.flat_map(on_plate));
    }
    all
}

fn outline(frame: Rect, color: Color, width: f64) -> Shape {
    Shape::rect(frame, 12.0).hollow().stroke(color, width).dash(Dash::Dashed)
}

/// Puts a background behind a text, so that no line runs through it.
fn on_plate(text: Shape) -> [Shape; 2] {
    let bounds = text.as_text().map(|it| it.bounds().grown(1.4)).unwrap_or_default();
    [Shape::rect(bounds, 4.0).flat_fill(Color::Panel), text]
}

fn zone(zone: &Zone, grid: &Grid) -> [Shape; 3] {
    let cells = grid.frame(zone.first).union(grid.frame(zone.last));
    let margin = if grid.is_upright { 8.0 } else { 16.0 };
    let frame = cells.sub_rect(-margin, -13.0, cells.width + 2.0 * margin, cells.height + 22.0);
    let name = Shape::text(frame.at(12.0, 4.0), zone.name, SMALL_TEXT).bold().fill(Color::Id(0));
    let [plate, name] = on_plate(name);
    [outline(frame, Color::Id(0), 1.2), plate, name]
}

fn ink(node: &Node) -> Color {
    match node.problem {
        Some(_) => Color::Bad,
        None if node.is_marked => Color::Request,
        None => Color::Ink,
    }
}

fn fill(node: &Node) -> Color {
    match node.kind {
        _ if node.problem.is_some() => Color::Bad.tint(),
        Kind::User => Color::Panel,
        Kind::Service => Color::METAL,
        Kind::Store | Kind::Cluster => Color::Answer.tint(),
        Kind::Cache => Color::Warn.tint(),
    }
}

fn node(node: &Node, grid: &Grid) -> Vec<Shape> {
    let frame = grid.frame(node.cell);
    let mut all = Vec::new();
    if node.played_by.is_some() || node.problem.is_some() {
        all.push(Shape::rect(frame.grown(7.0), 13.0).flat_fill(ink(node).tint()));
    }
    let width = if node.is_marked { 2.2 } else { 1.5 };
    let paint = |shape: Shape| shape.fill(fill(node)).stroke(ink(node), width);
    all.extend(body(node.kind, frame).into_iter().map(paint));
    if node.kind == Kind::User {
        all.extend(small_person(frame.at(0.2 * frame.width, frame.height / 2.0 + 15.0)));
    }
    if node.kind == Kind::Cache && !grid.is_upright {
        all.push(Sign::Wait.shape(frame.at(16.0, frame.height / 2.0), Color::Warn, 1.0));
    }
    all.extend(texts(node, grid));
    if node.problem.is_some() {
        let corner = frame.at(frame.width - 2.0, 0.0);
        all.push(Shape::circle(corner, 9.5).flat_fill(Color::Bad));
        all.push(Sign::Cross.shape(corner, Color::TextOnFill, 0.7));
    }
    all
}

fn body(kind: Kind, frame: Rect) -> Vec<Shape> {
    match kind {
        Kind::User => vec![Shape::rect(frame, frame.height / 2.0)],
        Kind::Service | Kind::Cache => vec![Shape::rect(frame, 7.0)],
        Kind::Store => vec![drum(frame, 0.0)],
        Kind::Cluster => vec![drum(frame, STACK), drum(frame, STACK / 2.0), drum(frame, 0.0)],
    }
}

/// Returns a database's cylinder, moved up and to the right by `shift`.
fn drum(frame: Rect, shift: f64) -> Shape {
    let arc = format!("a{} 5 0 0 1", format_length(frame.width / 2.0));
    let width = format_length(frame.width);
    let side = format_length(frame.height - 3.0);
    let path = format!("M0 0{arc} {width} 0v{side}{arc} -{width} 0zM{width} 0{arc} -{width} 0");
    Shape::path(frame.at(shift, 2.0 - shift), path)
}

fn small_person(feet: Point) -> Vec<Shape> {
    const SCALE: f64 = 0.56;
    let shrink = |mut shape: Shape| {
        if let Geometry::Rect(head, _) = &mut shape.geometry {
            *head = Rect::around(feet, 0.0, 0.0).toward(*head, SCALE);
        }
        shape.stroke_width *= SCALE;
        shape.scaled(SCALE)
    };
    let figure = person("", feet, "", (Color::Id(3), Outfit::Casual), Mood::Plain);
    figure.shapes.into_iter().filter(|it| it.as_text().is_none()).map(shrink).collect()
}

/// Returns a node's name, and below it its problem or its note.
pub(super) fn texts(node: &Node, grid: &Grid) -> Vec<Shape> {
    let center = grid.frame(node.cell).center();
    let center = match node.kind {
        Kind::User => center.offset(13.0, 0.0),
        Kind::Store | Kind::Cluster => center.offset(0.0, 3.5),
        Kind::Service | Kind::Cache => center,
    };
    let size = if grid.is_upright { 14.0 } else { 15.0 };
    let name = |dy| Shape::centered_label(center.offset(0.0, dy), node.name, size).fill(ink(node));
    let below =
        |text: &str| Shape::text(center.offset(0.0, 13.5), text, SMALL_TEXT).anchor(Anchor::Middle);
    match node.problem {
        Some(problem) => vec![name(-7.5), below(problem).bold().fill(Color::Bad)],
        None if node.note.is_empty() => vec![name(0.0)],
        None => vec![name(-7.5), below(node.note).fill(Color::MutedText)],
    }
}
